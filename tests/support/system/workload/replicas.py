"""An operator who changes the members, and checks that all replicas end in the same state."""

import asyncio
import contextlib
from collections.abc import Callable

from quorate import ServiceError
from quorate.admin.members.reconfigure import reconfigure, reports_by_node
from quorate.errors import UsageError
from quorate.store.api.messages import MemberAction, Reconfigure
from quorate.store.api.status_report import MemberRole, Report
from support.system.workload.setting import Setting, Violated

POLL_S = 0.2


async def _reports(setting: Setting) -> dict[str, Report]:
    return await reports_by_node(setting.admin)


async def leader_report(setting: Setting) -> Report | None:
    """The status of a replica that believes that it leads."""
    reports = await _reports(setting)
    return next((report for report in reports.values() if report.leads), None)


async def add_member(setting: Setting, node: str, peer: str, client: str) -> None:
    """Add a replica that is running, and wait until it votes."""
    request = Reconfigure(MemberAction.ADD, node, peer, client)
    await _change(setting, request, lambda it: it.members.get(node) is MemberRole.VOTER)


async def remove_member(setting: Setting, node: str) -> None:
    """Remove a member."""
    request = Reconfigure(MemberAction.REMOVE, node)
    await _change(setting, request, lambda it: node not in it.members)


async def transfer_leadership(setting: Setting, node: str) -> None:
    """Ask once that a member take over. Faults may prevent that."""
    with contextlib.suppress(ServiceError, UsageError):
        await reconfigure(setting.admin, Reconfigure(MemberAction.LEAD, node))


async def _change(
    setting: Setting, request: Reconfigure, is_made: Callable[[Report], bool]
) -> None:
    deadline_s = setting.now() + 2 * setting.wait_max_s
    while True:
        problem: object = request
        try:
            await reconfigure(setting.admin, request)
        except (ServiceError, UsageError) as error:  # perhaps an earlier attempt has succeeded
            problem = error
        leader = await leader_report(setting)
        if leader is not None and is_made(leader):
            setting.counts[f"member {request.action}"] += 1
            return
        if setting.now() > deadline_s:
            setting.check_patience("the operator", problem)
        await asyncio.sleep(POLL_S)


async def converged(setting: Setting) -> list[Report]:
    """Wait until all members are in the same state, and return their reports."""
    deadline_s = setting.now() + 2 * setting.wait_max_s
    while True:
        reports = await _reports(setting)
        for report in reports.values():
            if report.warning:
                raise Violated("replicas", report.warning)
        leader = next((report for report in reports.values() if report.leads), None)
        if leader is not None and leader.members.keys() <= reports.keys():
            members = [reports[node] for node in leader.members]
            if len({(report.applied, report.revision) for report in members}) == 1:
                return members
        if setting.now() > deadline_s:
            applied = {node: (report.applied, report.role) for node, report in reports.items()}
            raise Violated("replicas", f"some are down, or their states still differ: {applied}")
        await asyncio.sleep(POLL_S)
