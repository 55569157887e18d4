"""Bayou: write to any reachable replica; all replicas converge on one order of the writes.

Users can read and write as long as they can reach one replica, even if that replica is disconnected
from the others. Writes are tentative until the primary commits them; conflicts are found by
dependency checks and resolved by merge procedures. Session guarantees hide the replicas'
differences from a client.

Source: Terry et al., Managing Update Conflicts in Bayou, a Weakly Connected Replicated Storage
System, SOSP 1995; Petersen et al., Flexible Update Propagation for Weakly Consistent Replication,
SOSP 1997; Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994.

Differences: a merge procedure is a list of changes, each with its check; anti-entropy is pulled,
from all others at once; an update is one message; a write repeated at another replica takes effect
once; the primary never changes. As in the papers, tentative writes are kept for as long as the
primary is unreachable, and a replica that has lost its disk needs a new name: under the old one, it
stops with `StateLost` when it notices. A restarted session is a new session.
"""

from collections.abc import Sequence

import msgspec

from quorate.errors import UsageError
from quorate.kernel import NodeId, World
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.convergence import (
    Dot,
    converged,
    for_good,
    moved,
    no_gaps,
    one_order,
    placed,
    reordered,
    same,
)
from quorate.properties.linearizable import History
from quorate.properties.register import atomic, finished, seen
from quorate.properties.sessions import (
    Sessions,
    anomaly,
    monotonic_reads,
    monotonic_writes,
    read_your_writes,
    writes_follow_reads,
)
from quorate.protocols import Protocol
from quorate.protocols.replication.bayou.log import Base, Change, Have, Log, Update, Vector, Write
from quorate.protocols.replication.bayou.replica import Accepted, Get, Got, Put, Refused, Replica
from quorate.protocols.replication.bayou.session import ALL, Guarantees, Session, Task

__all__ = [
    "Accepted", "Base", "Change", "Dot", "Get", "Got", "Guarantees", "Have", "Log", "Put",
    "Refused", "Replica", "Session", "Task", "Update", "Vector", "Write", "atomic", "placed",
]  # fmt: skip


REPLICAS = one_order, for_good, no_gaps, same
SESSIONS = read_your_writes, monotonic_reads, writes_follow_reads, monotonic_writes
PROPERTIES = (*REPLICAS, *SESSIONS, seen, reordered, finished, converged)


def world(
    tasks: str = "wrwrwr wrwrwr wrwrwr",
    replicas: int = 3,
    near: int = 0,
    keep: int = 4,
    batch: int = 8,
    ryw: bool = True,
    mr: bool = True,
    wfr: bool = True,
    mw: bool = True,
) -> World:
    """Build replicas s1…, of which s1 is the primary, and one session for each word of `tasks`.

    In a word, w is a write and r is a read. All operations use the same key. A session uses its
    `near` nearest replicas, or all replicas if `near` is 0. `Replica` describes `keep` and `batch`.

    `ryw`, `mr`, `wfr` and `mw` select the session guarantees: read your writes, monotonic reads,
    writes follow reads, and monotonic writes. A guarantee that is not selected is violated in some
    run.
    """
    words = enumerate(tasks.split(), start=1)
    sessions = tuple(_tasks(f"c{index}", word) for index, word in words)
    return store(sessions, replicas, near, keep, batch, Guarantees(ryw, mr, wfr, mw))


def small(
    tasks: str = "wr w",
    replicas: int = 2,
    near: int = 1,
    keep: int = 4,
    batch: int = 1,
    ryw: bool = True,
    mr: bool = True,
    wfr: bool = True,
    mw: bool = True,
) -> World:
    """Few operations, so that the checker can explore all states."""
    return world(tasks, replicas, near, keep, batch, ryw, mr, wfr, mw)


def _tasks(name: NodeId, word: str) -> tuple[Task, ...]:
    if set(word) - {"w", "r"}:
        raise UsageError(f"tasks must consist of the letters w and r, got {word!r}")
    return tuple(
        Task("x", (Change("x", f"{name}.{number}"),) if letter == "w" else ())
        for number, letter in enumerate(word, start=1)
    )


def rooms(
    sessions: int = 2, replicas: int = 3, hours: int = 3, near: int = 0, merge: bool = True
) -> World:
    """Sessions book a meeting room at nine, or at the next free hour; without `merge`, at nine or
    not at all."""
    require_at_least(1, sessions=sessions)
    tasks = []
    for me in (f"c{i}" for i in range(1, sessions + 1)):
        slots = [f"{hour}:00" for hour in range(9, 9 + hours)]
        changes = tuple(Change(slot, me, query=slot) for slot in slots)
        tasks.append((Task("9:00", changes if merge else changes[:1]),))
    base = store(tasks, replicas, near)
    merging = (moved,) if merge else ()
    properties = (*REPLICAS, *merging, finished, converged, placed)
    return msgspec.structs.replace(base, properties=properties)


def equal(sessions: int = 2, replicas: int = 3, keep: int = 1, batch: int = 2) -> World:
    """All sessions write the same value, again and again."""
    require_at_least(1, sessions=sessions)
    write = Task("x", (Change("x", "+1"),))
    tasks = [(write, write, Task("x")) * 2] * sessions
    return store(tasks, replicas, keep=keep, batch=batch, drains=True)


def store(
    tasks: Sequence[tuple[Task, ...]],
    replicas: int = 3,
    near: int = 0,
    keep: int = 4,
    batch: int = 8,
    guarantees: Guarantees = ALL,
    drains: bool = False,
) -> World:
    """A world with a session for each of these lists of tasks."""
    require_at_least(2, replicas=replicas)
    names = tuple(f"s{i}" for i in range(1, replicas + 1))
    processes: list[Replica | Session] = []
    for name in names:
        peers = tuple(other for other in names if other != name)
        processes.append(
            Replica(name, peers, name == names[0], keep, batch, drains, tells_each_change=True)
        )
    for index, mine in enumerate(tasks):
        turned = names[index % replicas :] + names[: index % replicas]
        processes.append(Session(f"c{index + 1}", turned[: near or None], mine, guarantees))
    asked = zip(SESSIONS, msgspec.structs.astuple(guarantees), strict=True)
    promises = tuple(guarantee if is_asked else anomaly(guarantee) for guarantee, is_asked in asked)
    return World(
        processes=tuple(processes),
        observers=(History("history"), Sessions("sessions")),
        properties=(*REPLICAS, *promises, seen, reordered, finished, converged),
        crashable=frozenset(names),
    )


def cost() -> Cost:
    """until a write returns"""
    return Cost(messages=2, delays=2, forced_writes=1, write_delays=1, counted=(Put, Accepted))


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links",
    quorum="none: one replica answers; the primary commits",
    roles=(Replica, Session),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "equal": equal, "rooms": rooms},
    simulated=("main", "equal", "rooms"),
    cost=cost,
    failure_free={"tasks": "w"},
)
