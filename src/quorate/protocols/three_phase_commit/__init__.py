"""Three-phase commit: atomic commit that does not block, provided that the network is synchronous.

All participants commit the transaction, or all abort it. Between the votes and the commit, the
coordinator announces the commit, so that no participant is uncertain while another has committed.

Source: Skeen, Nonblocking Commit Protocols, SIGMOD 1981; termination and recovery: Bernstein,
Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, section 7.5.

Differences: one coordinator for each rank; after a total failure all participants must recover, not
only the last that failed; the coordinator commits only if at least one participant has
acknowledged, so that they need not wait for it.
"""

from __future__ import annotations

from quorate.kernel import Actor, Network, World, placed
from quorate.kernel.cost import Cost
from quorate.protocols import Protocol, two_phase_commit
from quorate.protocols.three_phase_commit.roles import (
    Ack,
    Coordinator,
    Participant,
    PreCommit,
    Returned,
    Standing,
    State,
    StateReq,
)

__all__ = [
    "Ack", "Coordinator", "Participant", "PreCommit", "Returned", "Standing", "State", "StateReq",
]  # fmt: skip

PROPERTIES = two_phase_commit.PROPERTIES


def world(
    participants: int = 3,
    asks: bool = True,
    spontaneous: bool = False,
    colocated: bool = False,
    takes_over: bool = True,
) -> World:
    """Coordinator tm, and participants rm1…, of which the first prepares without a request.

    `asks`: a participant that takes over asks for the others' states; otherwise it decides by its
    own. `takes_over`: there is a termination protocol. `spontaneous`: all prepare without a
    request; `colocated`: tm shares a node with rm1.
    """
    names = tuple(f"rm{i}" for i in range(1, participants + 1))
    first = names if spontaneous else names[:1]
    works = (
        Participant(rm, "tm", rm in first, succession=names, asks=asks, takes_over=takes_over)
        for rm in names
    )
    asked = frozenset(names) - frozenset(first)
    roles: tuple[Actor, ...] = (Coordinator("tm", frozenset(names), asked), *works)
    return World(
        processes=placed(roles, two_phase_commit.beside) if colocated else roles,
        properties=PROPERTIES,
        synchronous=True,
        returning=True,
    )


def small(participants: int = 2, crashes: int = 3) -> World:
    """Recovery only: nobody takes over, all nodes recover, and the network may be asynchronous."""
    base = world(participants, takes_over=False)
    return World(processes=base.processes, properties=PROPERTIES, crashes=crashes)


def asynchronous(participants: int = 2, crashes: int = 0, asks: bool = True) -> World:
    """Timeouts may fire while messages are in transit, and agreement is violated.

    Its links are reliable; `--network set` makes them lose and reorder messages.
    """
    base = world(participants, asks)
    return World(
        processes=base.processes, properties=PROPERTIES, network=Network.FIFO, crashes=crashes
    )


def cost(participants: int, colocated: bool) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=5 * participants - 1 - 4 * colocated,
        delays=6 - colocated,
        forced_writes=2 * participants + 2,
        write_delays=5,
        spontaneous_write_delays=4,
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "synchronous; reliable links; crash-recovery of any number of nodes; after a total "
        "failure, participants wait until all have recovered"
    ),
    quorum=(
        "all participants to commit; all that have not failed to terminate; all after a total "
        "failure"
    ),
    roles=(Coordinator, Participant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "asynchronous": asynchronous},
    cost=cost,
)
