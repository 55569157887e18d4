"""The part of the dashboard that comes from the reports of the replicas, and needs no leader."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from msgspec.structs import replace

from quorate.admin.dashboard.health import Examiner, health_of
from quorate.client.async_client import AsyncClient, core_of
from quorate.store.api.status_report import Latency, MemberRole, ReplicaRole, Report
from quorate.store.config.location import Where
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.native.target import NativeTarget
from quorate.store.transports.replica_status import ReplicaStatus
from quorate.store.transports.target import StoreTarget
from quorate.store.transports.untrusted_status import reached_by_a_correct_one

EVENTS_SHOWN = 100
_PBFT_ROLES = ReplicaRole.PRIMARY, ReplicaRole.BACKUP, ReplicaRole.CHANGING_VIEW


class ClusterPoller:
    """Polls all replicas for their status, and remembers their names and addresses."""

    def __init__(self, where: Where, client: AsyncClient) -> None:
        self._where = where
        self._timeout_s = core_of(client).timeout
        self._examiner = Examiner(client)
        self._names: dict[str, str] = {}
        self._cluster = ""
        self._members: list[str] = []

    async def read(self) -> dict[str, Any]:
        """Return the store's health, its replicas, their leader, and their events."""
        target = find_target(self._where)  # each time, because the files that it reads may change
        if not isinstance(target, NativeTarget):
            return await self._read_database(target)
        await target.start(self._timeout_s)
        reached, statuses = await self._survey(target)
        reports = reports_in(statuses)
        faults_max = max((status.faults_max for status in statuses), default=0)
        newest = reached_by_a_correct_one([report.applied for report in reports], faults_max)
        is_byzantine = faults_max > 0 or any(report.role in _PBFT_ROLES for report in reports)
        replicas = [_replica(status, self._names, newest, is_byzantine) for status in statuses]
        # Without a quorum, replicas keep changing their roles. That must not restart each check.
        roles = frozenset(report.node for report in reports), _leader(reports)
        health = health_of(await self._examiner.latest(reached, roles))
        for replica in replicas:
            replica["caught_at"] = self._examiner.caught_at(replica["node"])
        if not reports and any(status.rejection for status in statuses):
            health = replace(health, word="Rejected", tone="bad")
        return {
            "name": target.title(self._cluster),
            "health": health,
            "leader": _leader(reports),
            "replicas": sorted(replicas, key=lambda replica: replica["node"]),
            "events": _events(reports),
            "is_byzantine": is_byzantine,
        }

    def close(self) -> None:
        """Stop the work in the background."""
        self._examiner.stop()

    async def _survey(self, target: NativeTarget) -> tuple[NativeTarget, list[ReplicaStatus]]:
        """Query the replicas. If none of the given ones responds, ask the members seen last."""
        statuses = await target.replicas()
        if not reports_in(statuses) and not {*self._members} <= {*target.endpoints}:
            target = target.at(self._members, self._cluster)
            statuses = await target.replicas()
        if reports := reports_in(statuses):
            names = {at: node for report in reports for node, at in report.endpoints.items()}
            self._names |= names
            self._cluster = reports[0].cluster
            self._members = [it.endpoint for it in statuses if it.report or it.endpoint in names]
        return target, statuses

    async def _read_database(self, target: StoreTarget) -> dict[str, Any]:
        """Return the health and the row of `quorate status`, for a store that has no replicas."""
        examination = await self._examiner.latest(target)
        return {
            "name": target.name,
            "health": health_of(examination),
            "servers": examination.servers if examination else [],
        }


def _leader(reports: Sequence[Report]) -> str:
    """Return the leader, or "". A partitioned leader may not know yet that it was replaced."""
    followers = Counter(report.leader for report in reports)
    leaders = [report.node for report in reports if report.leads]
    return max(leaders, key=followers.__getitem__, default="")


def _replica(
    status: ReplicaStatus, names: Mapping[str, str], newest: int, is_byzantine: bool
) -> dict[str, Any]:
    report = status.report
    if report is None:
        node = names.get(status.endpoint, "")
        state = "rejected" if status.rejection else "no response"
        return {
            "node": node,
            "endpoint": status.endpoint,
            "state": state,
            "error": str(status.error),
        }
    is_learner = report.members.get(report.node) is MemberRole.LEARNER
    return {
        "node": report.node,
        "endpoint": status.endpoint,
        "role": MemberRole.LEARNER if is_learner else report.role,
        "lag": max(newest - report.applied, 0),
        "revision": report.revision,
        # On the client port, the connection that has asked for this report is no client.
        "clients": report.pbft_clients if is_byzantine else report.clients - 1,
        "clock": report.clock,
        "disk_free": report.disk_free,
        "traffic": {
            "writes": _counters(report.writes, report.write_latency),
            "reads": _counters(report.reads, report.read_latency),
        },
    }


def _counters(count: int, latency: Latency) -> dict[str, float]:
    return {"count": count, "timed": latency.count, "seconds": latency.sum_s}


def _events(reports: Sequence[Report]) -> list[dict[str, Any]]:
    """The latest events of all replicas, newest first."""
    events = [(event, report.node) for report in reports for event in report.events]
    events.sort(key=lambda pair: pair[0].time, reverse=True)
    return [
        {"time": event.time, "node": node, "text": event.text}
        for event, node in events[:EVENTS_SHOWN]
    ]
