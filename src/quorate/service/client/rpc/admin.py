"""Requests outside of sessions: for the status of replicas, and to change the members."""

from __future__ import annotations

import asyncio
import math
import time
from collections.abc import Iterable, Sequence
from typing import Any

import msgspec
from msgspec.structs import astuple, replace

from quorate.errors import QuorateError, UsageError
from quorate.service.addresses import Address, client_address
from quorate.service.api import messages
from quorate.service.api.errors import (
    IncompatibleVersion,
    RequestFailed,
    ServiceError,
    TlsError,
    Unauthenticated,
    Unavailable,
)
from quorate.service.client.rpc.cluster_pin import ClusterPin, WrongCluster
from quorate.service.client.rpc.connection import CONNECT_ERRORS, Link, connect, version_mismatch
from quorate.service.client.rpc.pbft import untrusted_status
from quorate.service.client.rpc.pbft.config_fetch import fetch_roster
from quorate.service.config import Members
from quorate.service.connection_string import NO_CREDENTIALS, Credentials
from quorate.service.location import Where, resolve

STATUS_TIMEOUT_S = 2.0


class ReplicaStatus(msgspec.Struct, frozen=True):
    """The status of one replica, or why there is none.

    Attributes:
        endpoint: Its address.
        report: Its status, if it has answered.
        error: Otherwise, the reason.
        via: The replica that relayed the request, if this one was not reached directly.
        ahead_s: How far its clock is ahead of the one here.
        uncertainty_s: The uncertainty of `ahead_s`.
        liars_max: How many replicas of its cluster may lie.
    """

    endpoint: str
    report: messages.Report | None = None
    error: QuorateError | None = None
    via: str = ""
    ahead_s: float = 0.0
    uncertainty_s: float = 0.0
    liars_max: int = 0

    @property
    def refusal(self) -> str:
        """The error of a replica that does answer, but cannot be asked; otherwise ""."""
        is_refusal = isinstance(
            self.error, UsageError | IncompatibleVersion | TlsError | Unauthenticated
        )
        return str(self.error) if is_refusal else ""


def reports_in(answers: Iterable[ReplicaStatus]) -> list[messages.Report]:
    """The reports of the replicas that have answered."""
    return [answer.report for answer in answers if answer.report]


async def status(
    endpoint: str, timeout_s: float = STATUS_TIMEOUT_S, *, credentials: Credentials = NO_CREDENTIALS
) -> messages.Report:
    """The status of the replica at `endpoint`. Raises Unavailable if it does not answer."""
    report = await send_request(endpoint, messages.Status(), timeout_s, credentials=credentials)
    if isinstance(report, messages.ErrorResponse):
        raise report.error()
    if not isinstance(report, messages.Report):
        raise Unavailable(f"{endpoint} has answered with something other than its status")
    return report


async def collect_reports(
    endpoints: Iterable[str], timeout_s: float, *, credentials: Credentials = NO_CREDENTIALS
) -> list[messages.Report]:
    """The status of each of these replicas that answers."""
    asked = (status(endpoint, timeout_s, credentials=credentials) for endpoint in endpoints)
    answers = await asyncio.gather(*asked, return_exceptions=True)
    return [answer for answer in answers if isinstance(answer, messages.Report)]


async def survey_cluster(where: Where) -> list[ReplicaStatus]:
    """The status of the replicas that `where` names, and of all others that they know.

    If it names a cluster, replicas of other clusters count as not answering. Raises UsageError if
    an endpoint is not an address.
    """
    endpoints, cluster, credentials = astuple(resolve(where))
    if credentials.operator:
        try:
            roster = await fetch_roster(endpoints, credentials, ask_all=True)
        except RequestFailed as error:
            return [ReplicaStatus(endpoint, error=error) for endpoint in endpoints]
        return await survey_roster(roster, credentials)
    found: dict[Address, ReplicaStatus] = {}
    reports: list[messages.Report] = []
    unasked = list(endpoints)
    while unasked:
        answers = await asyncio.gather(
            *(_probe(endpoint, cluster, credentials) for endpoint in unasked)
        )
        found |= {client_address(answer.endpoint): answer for answer in answers}
        reports = reports_in(found.values())
        # Do not ask a replica again under another address: containers have their own.
        answered = {(report.cluster, report.node) for report in reports}
        known = {
            endpoint
            for report in reports
            for node, endpoint in report.endpoints.items()
            if (report.cluster, node) not in answered
        }
        unasked = sorted(endpoint for endpoint in known if client_address(endpoint) not in found)
    if not any(report.leads for report in reports):
        leader = await _leader_through(
            [each.endpoint for each in found.values() if each.report], credentials
        )
        if leader is not None:
            former = found.get(client_address(leader.endpoint), leader)
            found[client_address(leader.endpoint)] = replace(leader, endpoint=former.endpoint)
    return list(found.values())


async def survey_roster(
    roster: Members, credentials: Credentials, timeout_s: float = STATUS_TIMEOUT_S
) -> list[ReplicaStatus]:
    """The status of each replica of a Byzantine cluster, in a form that is safe to show."""
    credentials = replace(credentials, epoch=roster.epoch)  # nobody with a replaced key is heard
    asked = (_probe_member(node, roster, credentials, timeout_s) for node in roster.clients())
    answers = await asyncio.gather(*asked)
    reports = reports_in(answers)
    return [
        replace(
            answer,
            report=answer.report
            and untrusted_status.with_confirmed_role(answer.report, reports, roster.liars_max),
            liars_max=roster.liars_max,
        )
        for answer in answers
    ]


async def _probe_member(
    node: str, roster: Members, credentials: Credentials, timeout_s: float
) -> ReplicaStatus:
    endpoint = roster.replicas[node].client
    try:
        answer = await _probe(endpoint, "", credentials, timeout_s)
    except ServiceError as error:  # a liar may refuse with any code
        answer = ReplicaStatus(endpoint, error=error)
    if answer.report is None:
        if answer.error is not None:
            answer.error.args = (untrusted_status.printable(str(answer.error)),)
        return answer
    if answer.report.node != node:
        return ReplicaStatus(endpoint, error=Unavailable(f"{endpoint} does not answer as {node}"))
    report = untrusted_status.sanitized(answer.report, roster)
    ahead_s = answer.ahead_s if report.clock == answer.report.clock else report.clock - time.time()
    return replace(answer, report=report, ahead_s=ahead_s)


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
    """The answer of a leader that can be reached only through other replicas."""
    asked = (
        send_request(via, messages.Status(), STATUS_TIMEOUT_S, relay=True, credentials=credentials)
        for via in others
    )
    answers = await asyncio.gather(*asked, return_exceptions=True)
    for via, report in zip(others, answers, strict=True):
        if isinstance(report, messages.Report) and report.leads:
            # A leader that has just been removed has no address any more.
            endpoint = report.endpoints.get(report.node, report.node)
            return ReplicaStatus(endpoint, report, via=via, uncertainty_s=math.inf)
    return None


async def send_request(
    endpoint: str,
    message: messages.Status | messages.Reconfigure,
    timeout_s: float,
    relay: bool = False,
    pin: ClusterPin | None = None,
    *,
    credentials: Credentials = NO_CREDENTIALS,
) -> messages.Report | messages.Done | messages.ErrorResponse:
    """Send one request to one replica, and return its answer.

    With `relay`, the replica passes the connection on to the leader, which answers. Raises
    Unavailable or IncompatibleVersion; and WrongCluster, before anything is sent, if the replica
    does not belong to the cluster of `pin`.
    """
    loop = asyncio.get_running_loop()
    answer: asyncio.Future[Any] = loop.create_future()

    def received(_: Link, message: Any) -> None:
        if not answer.done():
            answer.set_result(message)

    try:
        link = await connect(received, client_address(endpoint), timeout_s, False, pin, credentials)
    except CONNECT_ERRORS as error:
        raise Unavailable(f"{endpoint} does not answer ({str(error) or 'timeout'})") from error
    try:
        if relay and not await link.request_relay(timeout_s):
            raise Unavailable(f"{endpoint} cannot reach the leader")
        if (mismatch := version_mismatch(link.hello, client_address(endpoint))) is not None:
            raise mismatch
        link.write(message)
        lost = loop.create_task(link.lost.wait())
        await asyncio.wait((answer, lost), timeout=timeout_s, return_when="FIRST_COMPLETED")
    finally:  # even if this task is cancelled
        link.close()
    if not answer.done():
        raise Unavailable(f"{endpoint} does not answer")
    return answer.result()  # type: ignore[no-any-return]
