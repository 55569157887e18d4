"""Master lease: a Multi-Paxos leader that serves linearizable reads from its own copy.

A replica that accepts a value from a leader helps no other replica to lead for one term. So the
leader knows that no newer leader decides anything during that term.

Source: Chandra, Griesemer and Redstone, Paxos Made Live, PODC 2007, section 5.2.

Differences: the lease is acquired and renewed by reads, not continuously.
"""

from __future__ import annotations

import msgspec

from quorate.kernel import (
    Actor,
    Ballot,
    Clocks,
    Context,
    Flexible,
    Majority,
    NodeId,
    Property,
    Threshold,
    World,
)
from quorate.kernel.cost import Cost
from quorate.properties.lease import Ledger, exclusion, held
from quorate.properties.linearizable import (
    Called,
    History,
    Returned,
    answered,
    linearizable_register,
)
from quorate.properties.log import Offered, log_agreement, log_validity
from quorate.protocols import Protocol, multi_paxos
from quorate.protocols.master_lease.replica import Get, Got, Replica
from quorate.protocols.multi_paxos import Accept, Accepted, Propose, ReplicaState

__all__ = ["Client", "Get", "Got", "Replica"]

RETRY_MS = (100, 200)
PAUSE_MS = (20, 500)


class Client(Actor):
    """Reads a register, and writes it if it is a writer: one operation at a time."""

    replicas: tuple[NodeId, ...]
    calls: int
    writes: bool
    done: int = 0
    tries: int = 0

    def call(self) -> Propose | Get:
        """The open operation, or the next one."""
        number = self.done + 1
        if self.writes and number % 2 == 0:
            return Propose(f"{self.me}.{number}".encode())
        return Get(number)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("call", PAUSE_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        call = self.call()
        if timer == "again":
            self.tries = (self.tries + 1) % len(self.replicas)
        elif isinstance(call, Propose):
            ctx.output(Called("write", call.value))
            ctx.output(Offered(call.value))
        else:
            ctx.output(Called("read"))
        ctx.send(self.replicas[self.tries], call)
        ctx.set_timer("again", RETRY_MS)

    def on_chosen(self, ctx: Context, src: NodeId, m: multi_paxos.Chosen) -> None:
        self.end(ctx, Propose(m.value), None)

    def on_got(self, ctx: Context, src: NodeId, m: Got) -> None:
        self.end(ctx, Get(m.tag), m.value)

    def end(self, ctx: Context, call: Propose | Get, result: bytes | None) -> None:
        if call != self.call():
            return ctx.ignore("already answered")
        self.done += 1
        ctx.output(Returned(result))
        ctx.cancel_timer("again")
        if self.done < self.calls:
            ctx.set_timer("call", PAUSE_MS)


PROPERTIES = (log_agreement, log_validity, exclusion, held, linearizable_register, answered)


def world(
    nodes: int = 3,
    clients: int = 3,
    writers: int = 1,
    calls: int = 12,
    term_ms: int = 1_000,
    drift_ppm: int = 20_000,
) -> World:
    """Replicas n1… and clients c1…, of which the first `writers` also write.

    `calls`: operations of each client; `drift_ppm`: the maximum clock drift.
    """
    quorum = Majority(tuple(f"n{i}" for i in range(1, nodes + 1)))
    replicas = [
        Replica(node, Flexible(quorum, quorum), term_ms=term_ms, drift_ppm=drift_ppm)
        for node in quorum.nodes
    ]
    users = [Client(f"c{i}", quorum.nodes, calls, i <= writers) for i in range(1, clients + 1)]
    return World(
        processes=(*replicas, *users),
        observers=(Ledger("ledger"), History("history")),
        properties=PROPERTIES,
        crashable=frozenset(quorum.nodes),
    )


def small(drift_ppm: int = 250_000, clocks_ppm: int = 0, ticks: int = 1) -> World:
    """n1 leads, n2 may lead next, and n3 accepts from both; n1 and n2 have a client each that reads
    once. `clocks_ppm`: the actual clock drift; `drift_ppm`: the drift allowed for."""

    def replica(node: NodeId, rounds: int, state: ReplicaState = ReplicaState.FOLLOWER) -> Replica:
        asked = Threshold(("n2" if node == "n2" else "n1", "n3"), 2)
        return Replica(
            node,
            Flexible(asked, asked),
            rounds,
            promised=Ballot(1, "n1"),
            state=state,
            leader="n1",
            term_ms=100,
            drift_ppm=drift_ppm,
        )

    replicas = (replica("n1", 1, ReplicaState.LEADER), replica("n2", 2), replica("n3", 1))
    return World(
        processes=(*replicas, *(Client(f"c{i}", (f"n{i}",), 1, False) for i in (1, 2))),
        observers=(Ledger("ledger"),),
        properties=(exclusion, held),
        bounds=("n1 leads round 1, n2 round 2",),
        clocks=Clocks(tick_ms=100, ticks=ticks, drift_ppm=clocks_ppm),
    )


def cost(nodes: int) -> Cost:
    """for all reads of a term, once there is a leader"""
    return Cost(
        messages=2 * (nodes - 1),
        delays=2,
        forced_writes=nodes,
        write_delays=1,
        counted=(Accept, Accepted),
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "clocks of bounded drift, not synchronized; otherwise asynchronous; crash-recovery; "
        "fair-loss links; n = 2f + 1 replicas"
    ),
    quorum="a majority of replicas",
    roles=(Replica, Client),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"clients": 1, "calls": 3, "writers": 0, "term_ms": 5_000},
)
