"""Collects the status of a running cluster, and passes it to the diagnostic rules."""

import asyncio
import contextlib
import time

from quorate.admin.doctor.cluster import diagnose, diagnose_connection
from quorate.admin.doctor.findings import Examination, Finding, FindingCode
from quorate.admin.doctor.pbft import diagnose_byzantine
from quorate.store.api.errors import RequestFailed
from quorate.store.api.messages import MONITORING_ID_MIN, Info, Query, Range, Status
from quorate.store.api.status_report import Report
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.transports.native.admin import (
    STATUS_TIMEOUT_S,
    reports_in,
    send_request,
    status,
    survey_cluster,
    survey_members,
)
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.pbft.config_fetch import fetch_config
from quorate.store.transports.replica_status import ReplicaStatus
lazy from quorate.store.transports.pbft.client_auth import ClientAuth
lazy from quorate.store.transports.pbft.inspector import Inspector

SCRUB_WAIT_S = 10.0
"""How long to wait for replicas to verify their files. Later findings appear in the next run."""
REQUEST_S = 5.0
"""How long to wait for the replicas of a PBFT cluster to execute a request."""
SAMPLE_KEYS = 100
POLL_INTERVAL_S = 0.1
RECONNECT_S = 1.5
"""How long replicas that have just started may take to connect to each other."""


async def examine_replicas(target: ConnectionString, *, verifies: bool = True) -> Examination:
    """Return the problems of a cluster. With `verifies`, each replica first verifies its files."""
    earlier = await survey_cluster(target)
    await asyncio.gather(
        *(
            _scrub(status.endpoint, target.credentials)
            for status in earlier
            if verifies and status.report and not status.via
        )
    )
    if any(finding.code is FindingCode.BROKEN_LINKS for finding in diagnose(earlier)):
        await asyncio.sleep(RECONNECT_S)
    statuses = await survey_cluster(target)
    findings = [*diagnose(statuses, earlier), *diagnose_connection(target, statuses)]
    return _examination(findings, reports_in(statuses))


async def examine_pbft(target: ConnectionString) -> Examination:
    """Examine a PBFT cluster: submit one ordered request, and compare the replicas' results."""
    endpoints = target.endpoints
    credentials = target.credentials
    try:
        members = await fetch_config(endpoints, credentials, ask_all=True)
    except RequestFailed as error:
        return _examination(list(diagnose([ReplicaStatus(endpoints[0], error=error)])), [])
    earlier = await survey_members(members, credentials)
    running = {report.node for report in reports_in(earlier)}
    auth = ClientAuth(members, endpoints, ClusterPin(target))
    await auth.renew()
    async with Inspector(auth) as inspector:
        await inspector.wait_for_links(running, STATUS_TIMEOUT_S)
        results = await inspector.ask(
            [  # with these ids, the reads do not count as the traffic of programs
                Query(MONITORING_ID_MIN, [Info()]),
                Query(MONITORING_ID_MIN + 1, [Range(b"", b"", limit=SAMPLE_KEYS)]),
            ],
            lambda responded: responded >= running and len(responded) > members.faults_max,
            REQUEST_S,
        )
    statuses = await survey_members(members, credentials)
    findings = list(diagnose_byzantine(members, statuses, earlier, results))
    reports = reports_in(statuses)
    # A primary that has lost its quorum still leads, and checks of the jobs would only time out.
    is_available = any(it.leads for it in reports) and len(results) > members.faults_max
    keys = {node: replica.key for node, replica in members.replicas.items()}
    return Examination(findings, is_available, reports, keys=keys)


def _examination(findings: list[Finding], reports: list[Report]) -> Examination:
    return Examination(findings, any(report.leads for report in reports), reports)


async def _scrub(endpoint: str, credentials: Credentials) -> None:
    """Ask a replica to verify its files, and wait up to SCRUB_WAIT_S for that and any repair."""
    deadline = time.monotonic() + SCRUB_WAIT_S
    with contextlib.suppress(RequestFailed):  # the next survey reports it
        await send_request(endpoint, Status(scrub=True), STATUS_TIMEOUT_S, credentials=credentials)
        while time.monotonic() < deadline:
            scrub = (await status(endpoint, credentials=credentials)).scrub
            if not (scrub.running or scrub.damaged):
                return
            await asyncio.sleep(POLL_INTERVAL_S)
