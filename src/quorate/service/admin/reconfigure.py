"""Asks the leader of a cluster to change its members, also while leaders come and go."""

from __future__ import annotations

import asyncio
import contextlib
import time

from quorate.errors import UsageError
from quorate.service.api.errors import Code, RequestFailed, ServiceError, Unavailable
from quorate.service.api.messages import Done, MemberAction, Reconfigure, Refused, Report
from quorate.service.client.rpc.admin import ReplicaStatus, send_request, survey_cluster
from quorate.service.config import check_same_cluster, locate, resolve_endpoints

CHANGE_TIMEOUT_S = 30.0
LEADER_TIMEOUT_S = 10.0
"""How long a change waits for a leader, for example while another replica takes over."""
POLL_INTERVAL_S = 1.0
"""The interval between checks for a new leader, while a change waits for the old one's answer."""


async def reports_by_node(endpoints: list[str]) -> dict[str, Report]:
    """Return the status of each replica that answers. Of two with one name, the leader counts."""
    reports = [answer.report for answer in await survey_cluster(endpoints) if answer.report]
    return {report.node: report for report in sorted(reports, key=lambda it: it.leads)}


async def reconfigure(endpoints: str, request: Reconfigure) -> None:
    """Ask the leader for a change, and the next leader if it steps down or dies meanwhile.

    Raises:
        UsageError: If the leader refuses the change.
        Unavailable: If there is no leader, and none was asked.
        ServiceError: With the code OUTCOME_UNKNOWN, if one was asked, but none is left to answer.
    """
    was_sent = False
    deadline = time.monotonic() + LEADER_TIMEOUT_S
    while answers := [it for it in await survey_cluster(resolve_endpoints(endpoints)) if it.report]:
        if found := _find_leader(answers):
            route, leader = found
            check_same_cluster(locate(endpoints), leader.cluster)
            if was_sent and _is_applied(request, leader):
                return
            was_sent = True
            with contextlib.suppress(RequestFailed):
                reply = await _ask_until_replaced(route, leader, request, endpoints)
                if reply is None:
                    continue
                if not isinstance(reply, Refused):
                    return
                if reply.code is not Code.NOT_LEADER:
                    raise UsageError(f"{request.action} {request.node}: {reply.message}")
        if time.monotonic() > deadline:
            break
        await asyncio.sleep(0.1)
    no_leader = f"there is no leader at {endpoints}"
    if was_sent:
        change = f"{request.action} {request.node}"
        raise ServiceError(f"{no_leader}; {change} may yet be made", code=Code.OUTCOME_UNKNOWN)
    raise Unavailable(f"{no_leader}; nothing was changed")


def _find_leader(answers: list[ReplicaStatus]) -> tuple[ReplicaStatus, Report] | None:
    return next(((it, it.report) for it in answers if it.report and it.report.leads), None)


async def _ask_until_replaced(
    route: ReplicaStatus, leader: Report, request: Reconfigure, endpoints: str
) -> Report | Done | Refused | None:
    """Return the leader's reply, or None if it hangs and another replica has taken over."""
    asking = asyncio.ensure_future(
        send_request(route.via or route.endpoint, request, CHANGE_TIMEOUT_S, relay=bool(route.via))
    )
    while not (await asyncio.wait((asking,), timeout=POLL_INTERVAL_S))[0]:
        match _find_leader(await survey_cluster(resolve_endpoints(endpoints))):
            case (_, current) if current.node != leader.node:
                asking.cancel()
                return None
    return asking.result()


def _is_applied(request: Reconfigure, leader: Report) -> bool:
    """Return whether a change that was sent to a former leader has taken effect."""
    if request.action is MemberAction.LEAD:
        return leader.node == request.node
    return (request.node in leader.members) is (request.action is MemberAction.ADD)
