"""Isolation levels, with the cycles and the reads that each forbids.

Source: Adya 1999, chapter 3 (PL-1, PL-2, PL-2.99, PL-3); for snapshot isolation, whose cycles have
two adjacent rw edges, Cerone and Gotsman, Analysing Snapshot Isolation, PODC 2016; for sessions and
real time, Daudjee and Salem, Lazy Database Replication with Snapshot Isolation, VLDB 2006.
"""

from __future__ import annotations

import msgspec

from quorate.properties.history.isolation.dependency_graph import PROCESS, REALTIME, RW, WR, WW

UNCOMMITTED = ("duplicate-elements", "garbage-read")
COMMITTED = (
    *UNCOMMITTED,
    "G1a",
    "G1b",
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

    @property
    def is_atomic(self) -> bool:
        """Whether all reads of a transaction must come from one state of the database."""
        return RW in self.kinds

    def guarantees(self) -> dict[str, bool]:
        """What some level guarantees, for people, and whether this one does."""
        return {
            "reads return written values": True,
            "writes form no cycle": True,
            "reads return committed values": WR in self.kinds,
            "each transaction sees one snapshot and its own writes": self.is_atomic,
            "no update is lost": self.is_atomic,
            "a serial order explains all reads": self.is_atomic and not self.apart,
            "the order of each process is kept": PROCESS in self.kinds,
            "the order of real time is kept": REALTIME in self.kinds,
        }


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
