"""Asks the leader to change a cluster's membership, and retries across leader changes."""

import asyncio
import time

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.store.api.errors import (
    Code,
    OutcomeUnknown,
    RequestFailed,
    TlsError,
    Unauthenticated,
    Unavailable,
)
from quorate.store.api.messages import Done, ErrorResponse, MemberAction, Reconfigure
from quorate.store.api.status_report import Report
from quorate.store.config.connection_string import ConnectionString
from quorate.store.config.location import Where
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in, send_request
from quorate.store.transports.native.cluster_pin import ClusterPin, WrongCluster
from quorate.store.transports.replica_status import ReplicaStatus

CHANGE_TIMEOUT_S = 30.0
LEADER_TIMEOUT_S = 10.0
"""How long a change waits for a leader, for example while another replica takes over."""
POLL_INTERVAL_S = 1.0
"""How often to check for a new leader while waiting for the old leader's response."""


async def reports_by_node(where: Where) -> dict[str, Report]:
    """Return the status of each replica that responds. If two share a name, prefer the leader.

    Raises UsageError as `_survey_one_cluster` does.
    """
    reports = reports_in(await _survey_one_cluster(find_target(where).connection_string()))
    return {report.node: report for report in sorted(reports, key=lambda report: report.leads)}


async def _survey_one_cluster(target: ConnectionString) -> list[ReplicaStatus]:
    """Query the cluster that `target` names, or else the only cluster at its addresses.

    Raises:
        UsageError: If only other clusters respond, or it is ambiguous which one is meant.
        RequestFailed: If no replica accepts the credentials.
    """
    statuses = await find_target(target).replicas()
    names = sorted({report.cluster for report in reports_in(statuses)})
    if len(names) > 1:
        raise UsageError(
            f"addresses must belong to one cluster, got {' and '.join(names)}; correct them, or "
            f"select a cluster, as in {names[0]}@{target.endpoints[0]}"
        )
    for status in statuses:
        if not names and isinstance(status.error, WrongCluster | TlsError | Unauthenticated):
            raise status.error
    return [status for status in statuses if status.report]


async def reconfigure(where: Where, request: Reconfigure) -> None:
    """Ask the leader for a change. If that leader steps down or fails, retry with the next one.

    Raises:
        UsageError: If the change is invalid, or the cluster is the wrong one. Nothing changes.
        Unsupported: If this kind of store has no membership changes, such as a Byzantine cluster.
        Unavailable: If there is no leader, or too few members respond. Nothing changes.
        OutcomeUnknown: If the change may have been made, or may still be made.
    """
    target = find_target(where)
    target.check_reconfigurable()
    change = _MemberChange(target.connection_string(), request)
    try:
        await change.make()
    except (UsageError, RequestFailed) as error:
        # A later rejection says nothing about an earlier attempt. Leader n1 may have proposed the
        # change and crashed before responding; the next leader can still commit that proposal.
        # Reporting the rejection would tell the operator that nothing has changed.
        if change.is_in_doubt:
            raise change.outcome_unknown(str(error)) from error
        raise


class _MemberChange:
    """The attempts to make one membership change.

    Attributes:
        is_in_doubt: Whether an earlier attempt may have taken effect, or may still do so.
    """

    def __init__(self, target: ConnectionString, request: Reconfigure) -> None:
        self.is_in_doubt = False
        self._target = target
        self._request = request
        self._name = f"{request.action} {request.node}"

    def outcome_unknown(self, why: str) -> OutcomeUnknown:
        """Return the error for a change that is in doubt."""
        return OutcomeUnknown(
            f"the outcome of `{self._name}` is unknown, and it may still take effect ({why}); "
            "check with `quorate status`"
        )

    async def make(self) -> None:
        """Try one leader after another. Raises the last attempt's error; see `reconfigure`."""
        deadline = time.monotonic() + LEADER_TIMEOUT_S
        while statuses := await _survey_one_cluster(self._target):
            self._target = replace(self._target, cluster=reports_in(statuses)[0].cluster)
            if found := _find_leader(statuses):
                route, leader = found
                if self.is_in_doubt and _is_applied(self._request, leader):
                    return
                reply = await self._ask_until_replaced(route, leader)
                if reply is None:
                    self.is_in_doubt = True
                    continue
                if not isinstance(reply, ErrorResponse):
                    return
                self._handle_error(reply, is_late=time.monotonic() > deadline)
            if time.monotonic() > deadline:
                break
            await asyncio.sleep(0.1)
        raise Unavailable(f"no leader found at {','.join(self._target.endpoints)}")

    def _handle_error(self, response: ErrorResponse, is_late: bool) -> None:
        """Raise the error in a response, unless the change should be retried."""
        if response.code is Code.OUTCOME_UNKNOWN:
            self.is_in_doubt = True
            if is_late:
                raise self.outcome_unknown(response.message)
        elif response.code is Code.UNAVAILABLE:
            raise Unavailable(f"{self._name}: {response.message}")
        elif response.code is not Code.NOT_LEADER:
            raise UsageError(f"{self._name}: {response.message}")

    async def _ask_until_replaced(
        self, route: ReplicaStatus, leader: Report
    ) -> Report | Done | ErrorResponse | None:
        """Return the leader's reply, or None if it hangs and another replica has taken over."""
        asking = asyncio.ensure_future(self._ask(route))
        while not (await asyncio.wait((asking,), timeout=POLL_INTERVAL_S))[0]:
            match _find_leader(await find_target(self._target).replicas()):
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


def _find_leader(statuses: list[ReplicaStatus]) -> tuple[ReplicaStatus, Report] | None:
    return next(
        ((status, status.report) for status in statuses if status.report and status.report.leads),
        None,
    )


def _is_applied(request: Reconfigure, leader: Report) -> bool:
    """Return whether a change that was sent to a former leader has taken effect."""
    if request.action is MemberAction.LEAD:
        return leader.node == request.node
    return (request.node in leader.members) is (request.action is MemberAction.ADD)
