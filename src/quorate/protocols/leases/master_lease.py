"""Master lease: a Multi-Paxos leader that serves linearizable reads from its own copy.

A replica that accepts a value from a leader helps no other replica to lead for one term. So the
leader knows that no newer leader decides anything during that term.

Source: Chandra, Griesemer and Redstone, Paxos Made Live, PODC 2007, section 5.2.

Differences: the lease is acquired and renewed by reads, not continuously.
"""

from quorate.kernel import (
    Actor,
    Ballot,
    Clocks,
    Context,
    Flexible,
    Majority,
    Message,
    NodeId,
    Threshold,
    Timed,
    World,
)
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.lease import Ledger, Used, exclusion, held, lease_ms
from quorate.properties.linearizable import (
    Called,
    History,
    Returned,
    answered,
    linearizable_register,
)
from quorate.properties.log import Offered, log_agreement, log_validity
from quorate.protocols import Protocol
from quorate.protocols.paxos import multi_paxos
from quorate.protocols.paxos.multi_paxos import Accept, Accepted, Propose, ReplicaState
from quorate.protocols.paxos.multi_paxos.replica import NO_OP

RETRY_MS = (100, 200)
PAUSE_MS = (20, 500)


class Get(Message, frozen=True):
    """Client → replica: reads the register."""

    tag: int


class Got(Message, frozen=True):
    """Leader → client: the value of the register."""

    tag: int
    value: bytes | None


class Replica(multi_paxos.Replica, Timed, kw_only=True):
    """A replica of Multi-Paxos that grants a master lease with each acceptance."""

    term_ms: int
    drift_ppm: int
    granted_ms: int = 0  # by its own clock: until then it helps no other leader
    until_ms: int = 0  # by its own clock: the end of its master lease
    asked_ms: int = 0
    asked_slot: int = 0  # the lease is renewed once this slot is decided
    gets: frozenset[tuple[NodeId, int]] = frozenset()

    # Granting: each acceptance grants a lease.

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:  # the grant is forgotten, and may have up to a term left
            self.granted_ms = ctx.at_ms + self.term_ms
        super().on_start(ctx, recovered)

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        super().on_accept(ctx, src, m)
        if m.ballot == self.promised:
            self.granted_ms = ctx.at_ms + self.term_ms

    def grants(self, ctx: Context, candidate: NodeId) -> bool:
        """Return whether this replica's grants permit `candidate` to lead."""
        return ctx.at_ms >= self.granted_ms or candidate == self.promised.proposer

    def campaign(self, ctx: Context) -> None:
        if not self.grants(ctx, self.me):
            self.reset_election_timer(ctx)
            return ctx.ignore("granted to another")
        super().campaign(ctx)

    def on_prepare(self, ctx: Context, src: NodeId, m: multi_paxos.Prepare) -> None:
        if not self.grants(ctx, m.ballot.proposer):
            return ctx.send(src, multi_paxos.Nack(m.ballot, self.promised))
        super().on_prepare(ctx, src, m)

    # Acquiring: a quorum of acceptances gives the leader a lease from the time of its request.

    def renew(self, ctx: Context) -> None:
        if self.asked_slot <= self.decided:
            self.asked_slot = self.decided + len(self.in_flight) + 1
            self.asked_ms = ctx.at_ms
            self.propose(ctx, NO_OP)

    def decide_in_order(self, ctx: Context) -> None:
        before = self.decided
        super().decide_in_order(ctx)
        if before < self.asked_slot <= self.decided:
            self.until_ms = self.asked_ms + lease_ms(self.term_ms, self.drift_ppm)
            gets = self.gets
            self.gets = frozenset()
            for client, tag in sorted(gets):
                self.on_get(ctx, client, Get(tag))

    def follow(self, ctx: Context, leader: NodeId) -> None:
        self.until_ms = 0
        self.asked_slot = 0
        self.gets = frozenset()
        super().follow(ctx, leader)

    # Reading: during the lease no other leader can decide anything.

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "election" and self.is_master(ctx):
            return self.reset_election_timer(ctx)  # it stays the master even if it is cut off
        super().on_timer(ctx, timer)

    def is_master(self, ctx: Context) -> bool:
        return self.state is ReplicaState.LEADER and ctx.at_ms < self.until_ms

    def on_get(self, ctx: Context, src: NodeId, m: Get) -> None:
        if self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the leader")
        if self.is_master(ctx):
            ctx.output(Used(self.promised))
            ctx.send(src, Got(m.tag, self.register()))
        else:
            self.gets |= {(src, m.tag)}
        if ctx.at_ms >= self.until_ms - self.term_ms // 2:
            self.renew(ctx)

    def on_read_index(self, ctx: Context, src: NodeId, m: multi_paxos.ReadIndex) -> None:
        if self.is_master(ctx):
            return ctx.output(multi_paxos.ReadIndexReady(m.tag, self.decided))
        super().on_read_index(ctx, src, m)

    def register(self) -> bytes | None:
        """Return the last value in the log; a duplicate of an earlier value has no effect."""
        slots = range(1, self.decided + 1)
        values = dict.fromkeys([None, *(self.votes[slot].value or None for slot in slots)])
        return list(values)[-1]


class Client(Actor):
    """Reads a register, and writes it if it is a writer: one operation at a time."""

    replicas: tuple[NodeId, ...]
    calls: int
    writes: bool
    done: int = 0
    tries: int = 0

    def call(self) -> Propose | Get:
        """Return the open operation, or the next one."""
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
    require_at_least(1, nodes=nodes)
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
        clocks=Clocks(tick_ms=100, ticks=ticks, drift_ppm=clocks_ppm, assumed_ppm=drift_ppm),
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
