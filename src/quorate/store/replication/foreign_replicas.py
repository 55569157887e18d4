"""Remembers the replicas that were rejected for having another store, for logs and reports."""

import time
from collections.abc import Sequence

from quorate.store.api.status_report import EventKind, Report
from quorate.store.replication.operator_events import OperatorEvents

EXPIRY_S = 15.0
"""For how long a rejection counts. A replica that is still running is dialled again before that."""
REMEDY = (
    "stop the replica that has the wrong volume, and mount the right one; if that is lost, run "
    "`quorate member replace` on its host, or move an embedded replica's directory away"
)


def describe(foreign: str, other: str) -> str:
    """Say that two replicas have different stores."""
    return f"{foreign} has another store than {other}, or a copy that has diverged"


def problems_in(reports: Sequence[Report]) -> list[str]:
    """Describe the replicas that have another store than the leader, or else than each other."""
    witnesses = [report for report in reports if report.leads] or reports
    pairs = {
        frozenset((name, report.node)): describe(name, report.node)
        for report in witnesses
        for name in report.foreign
    }
    return sorted(pairs.values())


class ForeignReplicas:
    """The replicas whose connections the replica `me` has recently rejected."""

    def __init__(self, me: str, events: OperatorEvents) -> None:
        self._me = me
        self._events = events
        self._rejected_at: dict[str, float] = {}

    def add(self, peer: str) -> None:
        """Record a rejection, and log it unless it repeats a recent one."""
        if peer not in self.names():
            self._events.warn(EventKind.MEMBERS, f"{describe(peer, self._me)}; {REMEDY}")
        self._rejected_at[peer] = time.monotonic()

    def discard(self, peer: str) -> None:
        """Record that a replica has been accepted."""
        self._rejected_at.pop(peer, None)

    def names(self) -> list[str]:
        """Return the names of the replicas, sorted."""
        since = time.monotonic() - EXPIRY_S
        return sorted(peer for peer, at in self._rejected_at.items() if at > since)
