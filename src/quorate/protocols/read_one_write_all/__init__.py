"""Available copies: read one replica, write all that are available, as in Coda.

Files can be read and written while any replica is reachable. Under a partition, replicas on both
sides accept writes; version vectors detect the conflict. With quorum voting there is none.

Source: Satyanarayanan et al., Coda: A Highly Available File System for a Distributed Workstation
Environment, IEEE Trans. Computers 39(4) 1990; Bernstein, Hadzilacos and Goodman, Concurrency
Control and Recovery in Database Systems, 1987, chapter 8; voting: Gifford, Weighted Voting for
Replicated Data, SOSP 1979.

Differences: replicas answer a query with the file itself, where Coda fetches it from one of them;
entries of a version vector are numbers of writes, not counts; of conflicting versions the later one
is kept and the client is informed, where Coda makes the file inaccessible until it is repaired; a
version overwritten before its vector is known may be reported as a conflict.
"""

from __future__ import annotations

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Network, Threshold, World
from quorate.kernel.cost import Cost
from quorate.properties.linearizable import History
from quorate.properties.register import atomic, finished, seen, undisputed
from quorate.protocols import Protocol
from quorate.protocols.read_one_write_all.client import Client, Phase, Task
from quorate.protocols.read_one_write_all.replica import (
    Copy,
    Latest,
    Query,
    Replica,
    Settle,
    Store,
    Stored,
    in_conflict,
)

__all__ = [
    "Client", "Copy", "Latest", "Phase", "Query", "Replica", "Settle", "Store", "Stored", "Task",
    "in_conflict",
]  # fmt: skip


PROPERTIES = (atomic, undisputed, seen, finished)


def world(tasks: str = "wrwr wrwr rrrr", replicas: int = 3, votes: int = 1) -> World:
    """Replicas s1…, and a client c1… for each word of `tasks`: w for a write, r for a read.

    `votes`: the replicas that an operation needs: 1 for available copies, a majority for quorum
    voting.
    """
    names = tuple(f"s{i}" for i in range(1, replicas + 1))
    quorum = Threshold(names, votes)
    clients = []
    for index, word in enumerate(tasks.split(), start=1):
        if set(word) - {"w", "r"}:
            raise UsageError(f"tasks has {word!r}: a client's tasks are w and r, such as wrw")
        mine = tuple(
            ("x", f"c{index}.{number}" if letter == "w" else None)
            for number, letter in enumerate(word, start=1)
        )
        clients.append(Client(f"c{index}", quorum, mine))
    return World(
        processes=(*clients, *(Replica(name) for name in names)),
        observers=(History("history"),),
        properties=PROPERTIES,
        crashable=frozenset(names),
        synchronous=2 * votes <= replicas,
    )


def small(tasks: str = "wr r", replicas: int = 2, votes: int = 1) -> World:
    """Few operations, so that the checker can explore all states."""
    base = world(tasks, replicas, votes)
    network = Network.ROUNDS if base.synchronous else Network.SET
    return msgspec.structs.replace(base, network=network)


def cost(replicas: int) -> Cost:
    """until a write returns"""
    return Cost(
        messages=4 * replicas,
        delays=4,
        forced_writes=replicas,
        write_delays=1,
        counted=(Query, Latest, Store, Stored),
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "synchronous: a silent replica has failed; with quorum voting: asynchronous; "
        "crash-recovery; fair-loss links"
    ),
    quorum=(
        "the available replicas, two sets of which need not intersect; with quorum voting, a "
        "majority"
    ),
    roles=(Client, Replica),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"tasks": "w"},
)
