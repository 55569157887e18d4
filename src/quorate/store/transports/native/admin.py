"""Administrative requests, which need no session: replica status and membership changes."""

import asyncio
import math
import time
from collections.abc import Coroutine, Iterable, Sequence
from typing import Any

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.store.api import messages, status_report
from quorate.store.api.errors import (
    RequestFailed,
    ServiceError,
    Unavailable,
)
from quorate.store.config.addresses import Address, client_address
from quorate.store.config.connection_string import NO_CREDENTIALS, ConnectionString, Credentials
from quorate.store.config.files import Members
from quorate.store.transports import untrusted_status
from quorate.store.transports.native.cluster_pin import ClusterPin, WrongCluster
from quorate.store.transports.native.connection import (
    CONNECT_ERRORS,
    Link,
    OtherReplica,
    connect,
    version_mismatch,
)
from quorate.store.transports.native.replica_names import WrongReplica, with_checked_names
from quorate.store.transports.replica_status import ReplicaStatus

STATUS_TIMEOUT_S = 2.0
AGREEMENT_S = 1.0
"""Clocks agree if their readings differ by at most this."""


def reports_in(statuses: Iterable[ReplicaStatus]) -> list[status_report.Report]:
    """Return the reports of the replicas that responded."""
    return [status.report for status in statuses if status.report]


async def status(
    endpoint: str, timeout_s: float = STATUS_TIMEOUT_S, *, credentials: Credentials = NO_CREDENTIALS
) -> status_report.Report:
    """Query the status of the replica at `endpoint`. Raises Unavailable if it does not respond."""
    report = await send_request(endpoint, messages.Status(), timeout_s, credentials=credentials)
    if isinstance(report, messages.ErrorResponse):
        raise report.error()
    if not isinstance(report, status_report.Report):
        raise Unavailable(f"{endpoint} sent an unexpected response to a status request")
    return report


async def collect_reports(
    endpoints: Iterable[str], timeout_s: float, *, credentials: Credentials = NO_CREDENTIALS
) -> list[status_report.Report]:
    """Query these replicas concurrently, and return the reports of those that respond."""
    requests = (status(endpoint, timeout_s, credentials=credentials) for endpoint in endpoints)
    responses = await asyncio.gather(*requests, return_exceptions=True)
    return [response for response in responses if isinstance(response, status_report.Report)]


async def survey_cluster(connection: ConnectionString) -> list[ReplicaStatus]:
    """Query the replicas that `connection` names, and all others that those report.

    This trusts each replica; see `survey_members` for PBFT. If `connection` names a cluster, a
    replica of another cluster gets the error WrongCluster. One that answers at another's address,
    or under a name that is taken, gets WrongReplica.
    """
    cluster, credentials = connection.cluster, connection.credentials
    found: dict[Address, ReplicaStatus] = {}
    reports: list[status_report.Report] = []
    unasked = list(connection.endpoints)
    while unasked:
        statuses = await asyncio.gather(
            *(_probe(endpoint, cluster, credentials) for endpoint in unasked)
        )
        found |= {client_address(status.endpoint): status for status in statuses}
        reports = reports_in(with_checked_names([*found.values()]))
        # Do not query a replica again under another address: a container's address differs
        # inside and outside of its network.
        responded = {(report.cluster, report.node) for report in reports}
        known = {
            endpoint
            for report in reports
            for node, endpoint in report.endpoints.items()
            if (report.cluster, node) not in responded
        }
        unasked = sorted(endpoint for endpoint in known if client_address(endpoint) not in found)
    if not any(report.leads for report in reports):
        leader = await _leader_through(
            [status.endpoint for status in found.values() if status.report], credentials
        )
        if leader is not None:
            former = found.get(client_address(leader.endpoint), leader)
            found[client_address(leader.endpoint)] = replace(leader, endpoint=former.endpoint)
    return with_checked_names([*found.values()])


async def survey_members(
    members: Members, credentials: Credentials, timeout_s: float = STATUS_TIMEOUT_S
) -> list[ReplicaStatus]:
    """Query each replica of a PBFT cluster, and sanitize the reports for display."""
    # Require this configuration's epoch, so that a key which has been replaced is rejected.
    credentials = replace(credentials, epoch=members.epoch)
    requests = (_probe_member(node, members, credentials, timeout_s) for node in members.clients())
    statuses = await asyncio.gather(*requests)
    reports = reports_in(statuses)
    responding = {status.report.node: status.endpoint for status in statuses if status.report}
    for status in statuses:
        if isinstance(status.error, WrongReplica):
            status.error.twin = responding.get(status.error.node, "")
    return [
        replace(
            status,
            report=status.report
            and untrusted_status.confirmed(status.report, reports, members.faults_max),
            faults_max=members.faults_max,
        )
        for status in statuses
    ]


async def agreed_clocks(
    endpoints: Iterable[str], quorum: int, cluster: str, credentials: Credentials, timeout_s: float
) -> list[float]:
    """Read the clocks of these replicas. Stop waiting for the rest once `quorum` of them agree."""
    return await _until_agreed(
        (_probe(endpoint, cluster, credentials, timeout_s) for endpoint in endpoints), quorum
    )


async def agreed_member_clocks(
    members: Members, quorum: int, credentials: Credentials, timeout_s: float
) -> list[float]:
    """Like `agreed_clocks`, for the replicas that `survey_members` would query."""
    credentials = replace(credentials, epoch=members.epoch)
    return await _until_agreed(
        (_probe_member(node, members, credentials, timeout_s) for node in members.clients()), quorum
    )


async def _until_agreed(
    probes: Iterable[Coroutine[Any, Any, ReplicaStatus]], quorum: int
) -> list[float]:
    tasks = [asyncio.create_task(probe) for probe in probes]
    readings: dict[str, float] = {}  # by node, because a replica may have several addresses
    try:
        async for task in asyncio.as_completed(tasks):
            report = None if task.exception() else task.result().report
            if report is not None and math.isfinite(report.clock):
                readings.setdefault(report.node, report.clock)
                ordered = sorted(readings.values())
                ranges = zip(ordered, ordered[quorum - 1 :], strict=False)
                if any(latest - earliest <= AGREEMENT_S for earliest, latest in ranges):
                    break
    finally:
        for task in tasks:
            task.cancel()
    return list(readings.values())


async def _probe_member(
    node: str, members: Members, credentials: Credentials, timeout_s: float
) -> ReplicaStatus:
    endpoint = members.replicas[node].client
    try:
        probed = await _probe(endpoint, "", credentials, timeout_s)
    except ServiceError as error:  # a faulty replica may respond with any error code
        probed = ReplicaStatus(endpoint, error=error)
    name = probed.report.node if probed.report else node
    name = probed.error.node if isinstance(probed.error, OtherReplica) else name
    if name != node:
        name = untrusted_status.printable(name)
        return ReplicaStatus(endpoint, error=WrongReplica(endpoint, name, node))
    if probed.report is None:
        if probed.error is not None:
            probed.error.args = (untrusted_status.printable(str(probed.error)),)
        return probed
    report = untrusted_status.sanitized(probed.report, members)
    ahead_s = probed.ahead_s if report.clock == probed.report.clock else report.clock - time.time()
    return replace(probed, report=report, ahead_s=ahead_s)


async def _probe(
    endpoint: str, cluster: str, credentials: Credentials, timeout_s: float = STATUS_TIMEOUT_S
) -> ReplicaStatus:
    wall_time = time.time()
    began = time.monotonic()
    try:
        report = await status(endpoint, timeout_s, credentials=credentials)
    except (RequestFailed, UsageError) as error:
        return ReplicaStatus(endpoint, error=error)
    if cluster not in ("", report.cluster):
        return ReplicaStatus(endpoint, error=WrongCluster(endpoint, report.cluster, cluster))
    half_s = (time.monotonic() - began) / 2
    return ReplicaStatus(
        endpoint, report, ahead_s=report.clock - wall_time - half_s, uncertainty_s=half_s
    )


async def _leader_through(others: Sequence[str], credentials: Credentials) -> ReplicaStatus | None:
    """Query the status of a leader that can be reached only through other replicas."""
    requests = (
        send_request(via, messages.Status(), STATUS_TIMEOUT_S, relay=True, credentials=credentials)
        for via in others
    )
    responses = await asyncio.gather(*requests, return_exceptions=True)
    for via, report in zip(others, responses, strict=True):
        if isinstance(report, status_report.Report) and report.leads:
            # A leader that has just been removed has no address any more.
            endpoint = report.endpoints.get(report.node, report.node)
            return ReplicaStatus(endpoint, report, via=via, uncertainty_s=math.inf)
    return None


async def send_request(
    endpoint: str,
    message: messages.Status | messages.Reconfigure | messages.Bootstrap,
    timeout_s: float,
    relay: bool = False,
    pin: ClusterPin | None = None,
    *,
    credentials: Credentials = NO_CREDENTIALS,
) -> status_report.Report | messages.Done | messages.ErrorResponse:
    """Send one request to one replica, and return the response.

    `timeout_s` is the time that the replica gets for each step, apart from the measured round trip.
    With `relay`, the replica relays the connection to the leader, which responds.

    Raises:
        Unavailable: If there is no response. The request may still have been received.
        IncompatibleVersion: If the replica speaks another version of the protocol.
        WrongCluster: If the replica is not in the cluster of `pin`. The request was not sent.
    """
    loop = asyncio.get_running_loop()
    response: asyncio.Future[Any] = loop.create_future()

    def received(_: Link, message: Any) -> None:
        if not response.done():
            response.set_result(message)

    try:
        address = client_address(endpoint)
        link = await connect(received, address, timeout_s, pin=pin, credentials=credentials)
    except CONNECT_ERRORS as error:
        # For a refused connection, asyncio's message only repeats the address.
        is_refused = isinstance(error, ConnectionRefusedError)
        reason = "connection refused" if is_refused else str(error) or "timed out"
        raise Unavailable(f"cannot connect to {endpoint} ({reason})") from error
    try:
        if relay and not await link.request_relay(timeout_s):
            raise Unavailable(f"{endpoint} cannot reach the leader")
        if (mismatch := version_mismatch(link.hello, address)) is not None:
            raise mismatch
        link.write(message)
        lost = loop.create_task(link.lost.wait())
        timeout_s += link.round_trip_s
        await asyncio.wait((response, lost), timeout=timeout_s, return_when="FIRST_COMPLETED")
    finally:  # even if this task is cancelled
        link.close()
    if not response.done():
        raise Unavailable(f"{endpoint} did not respond")
    return response.result()  # type: ignore[no-any-return]
