"""Paxos Commit: atomic commit that does not block when a coordinator fails.

All participants commit the transaction, or all abort it. Each participant's vote is decided by an
instance of Paxos of its own, so that any leader can find out and complete the outcome.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006, sections 4 and 5.

Differences: one ballot covers all instances; acceptors do not answer lower ballots.
"""

from __future__ import annotations

from string import ascii_lowercase

from quorate.kernel import Actor, Majority, NodeId, World, placed
from quorate.kernel.cost import Cost
from quorate.protocols import Protocol, two_phase_commit
from quorate.protocols.paxos_commit.roles import (
    LEAD_MS,
    Accept,
    Accepted,
    Acceptor,
    Lead,
    Leader,
    Participant,
    Promise,
    Transaction,
    Value,
    Values,
    Vote,
)

__all__ = [
    "LEAD_MS", "Accept", "Accepted", "Acceptor", "Lead", "Leader", "Participant", "Promise",
    "Transaction", "Value", "Values", "Vote",
]  # fmt: skip

PROPERTIES = two_phase_commit.PROPERTIES


def world(
    participants: int = 3,
    faults: int = 1,
    leaders: int = 2,
    rounds: int = 0,
    faster: bool = False,
    colocated: bool = False,
    apart: bool = False,
    spontaneous: bool = False,
) -> World:
    """Participants rm1…, acceptors a1…, leaders l1…, of which l1 leads ballot 0.

    a1 and l1 share a node, and so on; `colocated`: with rm1, rm2…; `apart`: each role has its own
    node. `faster`: acceptors send their votes to the participants. `rounds`: the maximum; 0:
    unlimited. `spontaneous`: all participants prepare without a request, not only rm1.
    """
    rms = tuple(f"rm{i}" for i in range(1, participants + 1))
    acceptors = tuple(f"a{i}" for i in range(1, 2 * faults + 2))
    leads = tuple(f"l{i}" for i in range(1, leaders + 1))
    tx = Transaction(rms, Majority(acceptors), leads)
    begins, told = (rms, "") if spontaneous else (rms[:1], leads[0])
    roles: list[Actor] = [Participant(rm, told, rm in begins, True, tx=tx) for rm in rms]
    roles += [Acceptor(name, tx, rms if faster else leads[:1]) for name in acceptors]
    roles += [Leader(name, tx, rounds) for name in leads]
    return seated(roles, rounds, colocated, apart)


def seated(roles: list[Actor], rounds: int, colocated: bool, apart: bool) -> World:
    """A world with these roles on their nodes, by the number in their names; a role without a
    number is on the first node."""

    def node_of(role: NodeId) -> NodeId:
        alone = apart or (role.startswith("rm") and not colocated)
        return role if alone else "n" + (role.lstrip(ascii_lowercase) or "1")

    return World(
        processes=placed(roles, node_of),
        properties=PROPERTIES,
        bounds=(f"each leader leads ballots 1 to {rounds}",) if rounds else (),
    )


def small(faults: int = 1, rounds: int = 1, faster: bool = False) -> World:
    """Two participants and one leader with few ballots, so that the checker can explore all
    states."""
    return world(2, faults, 1, rounds, faster, apart=True)


def cost(participants: int, faults: int, faster: bool, colocated: bool) -> Cost:
    """until all participants have ended"""
    return Cost(
        messages=3 * participants
        - 1
        + participants * faults * (1 + faster)
        + faults * (1 - faster)
        - colocated * (2 + faults * (1 + faster)),
        delays=5 - (faster or not faults) - colocated,
        forced_writes=participants + faults + 1,
        write_delays=3,
        spontaneous_write_delays=2,
        exceptions=few(participants, faults, faster) if colocated else {},
    )


def few(participants: int, faults: int, faster: bool) -> dict[str, int]:
    """Exceptions to the cost formula if there are fewer participants than acceptors that vote: some
    acceptors share no node with one. With two of each, the second also waits for fewer messages."""
    alone = max(0, faults + 1 - participants)
    sooner = (participants, faults, faster) == (2, 1, False)
    return {"messages": alone * (1 + faster), "delays": -sooner}


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links; 2f + 1 acceptors",
    quorum="all participants to commit; a majority of acceptors for each instance",
    roles=(Participant, Acceptor, Leader),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
)
