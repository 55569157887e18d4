"""Asks the leader of a cluster to change its members, also while leaders come and go."""

from __future__ import annotations

import asyncio
import time

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.service.api.errors import (
    Code,
    OutcomeUnknown,
    RequestFailed,
    TlsError,
    Unauthenticated,
    Unavailable,
    Unsupported,
)
from quorate.service.api.messages import Done, ErrorResponse, MemberAction, Reconfigure, Report
from quorate.service.client.rpc.admin import ReplicaStatus, reports_in, send_request, survey_cluster
from quorate.service.client.rpc.cluster_pin import ClusterPin, WrongCluster
from quorate.service.connection_string import ConnectionString
from quorate.service.location import Where, resolve

CHANGE_TIMEOUT_S = 30.0
LEADER_TIMEOUT_S = 10.0
"""How long a change waits for a leader, for example while another replica takes over."""
POLL_INTERVAL_S = 1.0
"""The interval between checks for a new leader, while a change waits for the old one's answer."""


async def reports_by_node(where: Where) -> dict[str, Report]:
    """Return the status of each replica that answers. Of two with one name, the leader counts.

    Raises UsageError as `_survey_one_cluster` does.
    """
    reports = reports_in(await _survey_one_cluster(resolve(where)))
    return {report.node: report for report in sorted(reports, key=lambda it: it.leads)}


async def _survey_one_cluster(target: ConnectionString) -> list[ReplicaStatus]:
    """Return the answers of the cluster that `target` names, or else of the only one there.

    Raises:
        UsageError: If only other clusters answer, or it is not clear which one is meant.
        RequestFailed: If none accepts the credentials.
    """
    answers = await survey_cluster(target)
    names = sorted({report.cluster for report in reports_in(answers)})
    if len(names) > 1:
        raise UsageError(
            f"these addresses belong to different clusters, {' and '.join(names)}: correct them, "
            f"or say which one you mean, as in {names[0]}@{target.endpoints[0]}"
        )
    for answer in answers:
        if not names and isinstance(answer.error, WrongCluster | TlsError | Unauthenticated):
            raise answer.error
    return [answer for answer in answers if answer.report]


async def reconfigure(where: Where, request: Reconfigure) -> None:
    """Ask the leader for a change, and the next leader if it steps down or dies meanwhile.

    Raises:
        UsageError: If the change is impossible, or the cluster is the wrong one. Nothing changes.
        Unsupported: If the cluster is a Byzantine one.
        Unavailable: If there is no leader, or too few members answer. Nothing changes.
        OutcomeUnknown: If the change may have been made, or may yet be.
    """
    target = resolve(where)
    if target.credentials.operator:  # a faulty replica might claim to have done it
        raise Unsupported("the members of a Byzantine cluster are fixed: see `quorate recover`")
    change = _MemberChange(target, request)
    try:
        await change.make()
    except (UsageError, RequestFailed) as error:
        if change.is_in_doubt:  # a later refusal says nothing about an earlier attempt
            raise change.outcome_unknown(str(error)) from error
        raise


class _MemberChange:
    """The attempts to make one change.

    Attributes:
        is_in_doubt: Whether a leader has been asked, and has not ruled out that it takes effect.
    """

    def __init__(self, target: ConnectionString, request: Reconfigure) -> None:
        self.is_in_doubt = False
        self._target = target
        self._request = request
        self._name = f"{request.action} {request.node}"

    def outcome_unknown(self, why: str) -> OutcomeUnknown:
        """Return the error for a change that is in doubt."""
        return OutcomeUnknown(
            f"the outcome of `{self._name}` is unknown, and it may yet take effect ({why}): see "
            "`quorate member list`"
        )

    async def make(self) -> None:
        """Ask one leader after another. Raises as `reconfigure` does, for the last attempt."""
        deadline = time.monotonic() + LEADER_TIMEOUT_S
        while answers := await _survey_one_cluster(self._target):
            self._target = replace(self._target, cluster=reports_in(answers)[0].cluster)
            if found := _find_leader(answers):
                route, leader = found
                if self.is_in_doubt and _is_applied(self._request, leader):
                    return
                reply = await self._ask_until_replaced(route, leader)
                if reply is None:
                    self.is_in_doubt = True
                    continue
                if not isinstance(reply, ErrorResponse):
                    return
                self._handle_refusal(reply, is_late=time.monotonic() > deadline)
            if time.monotonic() > deadline:
                break
            await asyncio.sleep(0.1)
        raise Unavailable(f"there is no leader at {','.join(self._target.endpoints)}")

    def _handle_refusal(self, refusal: ErrorResponse, is_late: bool) -> None:
        """Raise the error for a refusal, unless the next leader should be asked."""
        if refusal.code is Code.OUTCOME_UNKNOWN:
            self.is_in_doubt = True
            if is_late:
                raise self.outcome_unknown(refusal.message)
        elif refusal.code is Code.UNAVAILABLE:
            raise Unavailable(f"{self._name}: {refusal.message}")
        elif refusal.code is not Code.NOT_LEADER:
            raise UsageError(f"{self._name}: {refusal.message}")

    async def _ask_until_replaced(
        self, route: ReplicaStatus, leader: Report
    ) -> Report | Done | ErrorResponse | None:
        """Return the leader's reply, or None if it hangs and another replica has taken over."""
        asking = asyncio.ensure_future(self._ask(route))
        while not (await asyncio.wait((asking,), timeout=POLL_INTERVAL_S))[0]:
            match _find_leader(await survey_cluster(self._target)):
                case (_, current) if current.node != leader.node:
                    asking.cancel()
                    return None
        return asking.result()

    async def _ask(self, route: ReplicaStatus) -> Report | Done | ErrorResponse:
        try:
            return await send_request(
                route.via or route.endpoint,
                self._request,
                CHANGE_TIMEOUT_S,
                relay=bool(route.via),
                pin=ClusterPin(self._target),
                credentials=self._target.credentials,
            )
        except Unavailable as error:  # the request may have arrived nevertheless
            return ErrorResponse.of(self._request, OutcomeUnknown(str(error)))


def _find_leader(answers: list[ReplicaStatus]) -> tuple[ReplicaStatus, Report] | None:
    return next(((it, it.report) for it in answers if it.report and it.report.leads), None)


def _is_applied(request: Reconfigure, leader: Report) -> bool:
    """Return whether a change that was sent to a former leader has taken effect."""
    if request.action is MemberAction.LEAD:
        return leader.node == request.node
    return (request.node in leader.members) is (request.action is MemberAction.ADD)
