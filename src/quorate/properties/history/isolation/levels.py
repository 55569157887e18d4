"""Isolation levels, with the cycles and the reads that each forbids.

Source: Adya 1999, chapter 3 (PL-1, PL-2, PL-2.99, PL-3); for snapshot isolation, whose cycles have
two adjacent rw edges, Cerone and Gotsman, Analysing Snapshot Isolation, PODC 2016; for sessions and
real time, Daudjee and Salem, Lazy Database Replication with Snapshot Isolation, VLDB 2006.
"""

from __future__ import annotations

import msgspec

from quorate.properties.history.isolation.dependency_graph import PROCESS, REALTIME, RW, WR, WW

UNCOMMITTED = ("duplicate-elements",)
COMMITTED = (
    *UNCOMMITTED,
    "G1a",
    "G1b",
    "garbage-read",
    "incompatible-order",
    "future-read",
    "dirty-update",
)
ATOMIC = (*COMMITTED, "lost-update", "internal")


class Level(msgspec.Struct, frozen=True):
    """A level forbids anomalies with these names, and cycles of edges of these kinds.

    If `apart`, it only forbids cycles in which no rw edge follows another.
    """

    kinds: tuple[str, ...]
    forbids: tuple[str, ...]
    apart: bool = False


LEVELS: dict[str, Level] = {
    "read-uncommitted": Level((WW,), UNCOMMITTED),
    "read-committed": Level((WW, WR), COMMITTED),
    "repeatable-read": Level((WW, WR, RW), ATOMIC),
    "snapshot-isolation": Level((WW, WR, RW), ATOMIC, apart=True),
    "serializable": Level((WW, WR, RW), ATOMIC),
    "strong-session-snapshot-isolation": Level((WW, WR, RW, PROCESS), ATOMIC, apart=True),
    "strong-session-serializable": Level((WW, WR, RW, PROCESS), ATOMIC),
    "strong-snapshot-isolation": Level((WW, WR, RW, PROCESS, REALTIME), ATOMIC, apart=True),
    "strict-serializable": Level((WW, WR, RW, PROCESS, REALTIME), ATOMIC),
}
"""From weak to strong; some neighbours cannot be compared."""
STRICTEST = "strict-serializable"
