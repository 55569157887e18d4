"""Examines a running cluster: has its replicas check their files, and diagnoses their reports."""

from __future__ import annotations

import asyncio
import contextlib
import time

from quorate.service.admin.doctor.cluster import BrokenLinks, Finding, diagnose
from quorate.service.admin.doctor.jobs import diagnose_jobs
from quorate.service.admin.doctor.pbft import diagnose_byzantine
from quorate.service.api.errors import RequestFailed
from quorate.service.api.messages import Info, Query, Range, Report, Status
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.rpc.admin import (
    STATUS_TIMEOUT_S,
    ReplicaStatus,
    reports_in,
    send_request,
    status,
    survey_cluster,
    survey_roster,
)
from quorate.service.client.rpc.cluster_pin import ClusterPin
from quorate.service.client.rpc.pbft.config_fetch import fetch_roster
from quorate.service.connection_string import ConnectionString, Credentials
from quorate.service.location import Where, resolve

SCRUB_WAIT_S = 10.0
"""How long to wait for replicas that check their files. Later findings show in the next run."""
REQUEST_S = 5.0
"""How long the replicas of a Byzantine cluster may take to answer a request."""
SAMPLE_KEYS = 100
POLL_INTERVAL_S = 0.1
RECONNECT_S = 1.5
"""How long replicas that have just started may take to reach each other."""


async def examine(where: Where) -> tuple[list[Finding], list[Report]]:
    """Return the problems of a cluster, and the status of each replica that answers."""
    target = resolve(where)
    if target.credentials.operator:
        return await _examine_byzantine(target)
    earlier = await survey_cluster(target)
    await asyncio.gather(
        *(_scrub(it.endpoint, target.credentials) for it in earlier if it.report and not it.via)
    )
    if any(isinstance(finding, BrokenLinks) for finding in diagnose(earlier)):
        await asyncio.sleep(RECONNECT_S)
    answers = await survey_cluster(target)
    return list(diagnose(answers, earlier)), reports_in(answers)


async def _examine_byzantine(target: ConnectionString) -> tuple[list[Finding], list[Report]]:
    """Also have one request ordered, and compare what the replicas answer to it."""
    from quorate.service.client.rpc.pbft.client_auth import ClientAuth  # these load the protocol
    from quorate.service.client.rpc.pbft.inspector import Inspector

    endpoints = target.endpoints
    credentials = target.credentials
    try:
        roster = await fetch_roster(endpoints, credentials, ask_all=True)
    except RequestFailed as error:
        return list(diagnose([ReplicaStatus(endpoints[0], error=error)])), []
    earlier = await survey_roster(roster, credentials)
    running = {report.node for report in reports_in(earlier)}
    passport = ClientAuth(roster, endpoints, ClusterPin(target))
    await passport.renew()
    async with Inspector(passport) as probe:
        await probe.wait_for_links(running, STATUS_TIMEOUT_S)
        results = await probe.ask(
            [Query(1, [Info()]), Query(2, [Range(b"", b"", limit=SAMPLE_KEYS)])],
            lambda answered: answered >= running and len(answered) > roster.liars_max,
            REQUEST_S,
        )
    answers = await survey_roster(roster, credentials)
    findings = list(diagnose_byzantine(roster, answers, earlier, results))
    return findings, reports_in(answers)


async def examine_jobs(where: Where) -> list[Finding]:
    """Return the problems of the jobs in a store."""
    try:
        async with AsyncClient(where) as client:
            return list(diagnose_jobs(await client.jobs.list()))
    except RequestFailed as error:
        return [Finding(f"the jobs could not be checked: {error}", "try `quorate jobs`")]


async def _scrub(endpoint: str, credentials: Credentials) -> None:
    """Let a replica check its files, and wait a while for that and for any repair."""
    deadline = time.monotonic() + SCRUB_WAIT_S
    with contextlib.suppress(RequestFailed):  # the next survey reports it
        await send_request(endpoint, Status(scrub=True), STATUS_TIMEOUT_S, credentials=credentials)
        while time.monotonic() < deadline:
            scrub = (await status(endpoint, credentials=credentials)).scrub
            if not (scrub.running or scrub.damaged):
                return
            await asyncio.sleep(POLL_INTERVAL_S)
