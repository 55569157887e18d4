"""The part of the dashboard that comes from the reports of the replicas, and needs no leader."""

from __future__ import annotations

import math
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from quorate.admin.store_admin import admin_of
from quorate.client.async_client import AsyncClient, core_of
from quorate.store.api.messages import Latency, MemberRole, Report
from quorate.store.config.location import Where
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in
from quorate.store.transports.replica_status import ReplicaStatus
from quorate.store.transports.target import StoreTarget
from quorate.store.transports.untrusted_status import reached_by_a_correct_one

EVENTS_SHOWN = 100
STATUS_INTERVAL_S = 5.0
"""How long the status of a database is reused. Each query opens a connection."""


class ClusterPoller:
    """Polls all replicas for their status, and remembers the names of unresponsive ones."""

    def __init__(self, where: Where, client: AsyncClient) -> None:
        self._where = where
        self._timeout_s = core_of(client).timeout
        self._names: dict[str, str] = {}
        self._status: dict[str, Any] = {}
        self._status_expires = -math.inf

    async def read(self) -> dict[str, Any]:
        """The replicas, their leader, and their warnings and events."""
        target = find_target(self._where)  # each time, because the files that it reads may change
        if not target.has_replicas:
            return await self._read_status(target)
        await target.start(self._timeout_s)
        statuses = await target.replicas()
        reports = reports_in(statuses)
        for report in reports:
            self._names |= {endpoint: node for node, endpoint in report.endpoints.items()}
        faults_max = max((status.faults_max for status in statuses), default=0)
        newest = reached_by_a_correct_one([report.applied for report in reports], faults_max)
        replicas = [_replica(status, self._names, newest) for status in statuses]
        rejections = (status.rejection for status in statuses if status.rejection)
        return {
            "name": target.title(next((report.cluster for report in reports), "")),
            "leader": _leader(reports),
            "replicas": sorted(replicas, key=lambda replica: replica["node"]),
            "rejection": next(rejections, ""),
            "warnings": sorted({report.warning for report in reports if report.warning}),
            "events": _events(reports),
        }

    async def _read_status(self, target: StoreTarget) -> dict[str, Any]:
        """What `quorate status` shows, for a store that has no replicas."""
        if time.monotonic() >= self._status_expires:
            status = await admin_of(target).status()
            self._status = {
                "name": target.name,
                "available": status.is_available,
                "servers": [dict(zip(status.headings, row, strict=True)) for row in status.rows],
                "warnings": status.warnings,
            }
            self._status_expires = time.monotonic() + STATUS_INTERVAL_S
        return self._status


def _leader(reports: Sequence[Report]) -> str:
    """Return the leader, or "". A partitioned leader may not know yet that it was replaced."""
    followers = Counter(report.leader for report in reports)
    claimants = [report.node for report in reports if report.leads]
    return max(claimants, key=followers.__getitem__, default="")


def _replica(status: ReplicaStatus, names: Mapping[str, str], newest: int) -> dict[str, Any]:
    report = status.report
    if report is None:
        node = names.get(status.endpoint, "")
        return {"node": node, "endpoint": status.endpoint, "error": str(status.error)}
    is_learner = report.members.get(report.node) is MemberRole.LEARNER
    return {
        "node": report.node,
        "endpoint": status.endpoint,
        "role": MemberRole.LEARNER if is_learner else report.role,
        "lag": max(newest - report.applied, 0),
        "revision": report.revision,
        "clients": report.clients,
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
