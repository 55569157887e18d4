"""Multi-Paxos: a replicated log, with a leader that runs phase 1 once for all slots.

The replicas decide one value for each slot of a log, in order and without gaps. An elected leader
decides a value in one round trip.

Source: Lamport, Paxos Made Simple, SIGACT News 32(4) 2001, section 3; Chandra, Griesemer and
Redstone, Paxos Made Live, PODC 2007, section 5; reads: Ongaro, Consensus: Bridging Theory and
Practice, 2014, section 6.4.

Differences: acceptances are sent to the leader, which announces decisions with its next message.

Parts: `replica` is acceptor, learner and leader in one role, and `messages` holds what replicas
exchange with each other and with their host. The Quorate service runs the subclass in
`reconfigurable_paxos`.

Invariants: a replica's promise never decreases, and it accepts nothing below it. Promises and votes
are on disk before they are announced. A new leader proposes again the highest vote that a quorum
reports for each slot, so a chosen value never changes. Slots are decided in order. A read is served
only after a quorum has confirmed the leader, at a slot that covers the writes of earlier leaders.
"""

from quorate.kernel import (
    Actor,
    Context,
    Flexible,
    Majority,
    NodeId,
    Process,
    Threshold,
    World,
)
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.log import (
    Appended,
    Offered,
    log_agreement,
    log_growth,
    log_progress,
    log_validity,
)
from quorate.protocols import Protocol
from quorate.protocols.paxos.multi_paxos.messages import (
    Accept,
    Accepted,
    CatchUp,
    Chosen,
    Heartbeat,
    HeartbeatAck,
    InstallSnapshot,
    Leading,
    Learn,
    Nack,
    Prepare,
    Promise,
    Propose,
    ReadIndex,
    ReadIndexReady,
    Snapshot,
    SteppedDown,
    Truncate,
    Vote,
)
from quorate.protocols.paxos.multi_paxos.replica import InFlight, Replica, ReplicaState

__all__ = [
    "Accept",
    "Accepted",
    "CatchUp",
    "Chosen",
    "Client",
    "Heartbeat",
    "HeartbeatAck",
    "InFlight",
    "InstallSnapshot",
    "Leading",
    "Learn",
    "Nack",
    "Prepare",
    "Promise",
    "Propose",
    "ReadIndex",
    "ReadIndexReady",
    "Replica",
    "ReplicaState",
    "Snapshot",
    "SteppedDown",
    "Truncate",
    "Vote",
]  # fmt: skip

OFFER_MS = (200, 400)


class Client(Actor):
    """Proposes values, one at a time, and retries until each is chosen.

    A new value goes to the replica that responded last. A retry goes to all replicas, so the first
    retry after an election reaches the new leader. With `once`, the client never retries.
    """

    replicas: tuple[NodeId, ...]
    count: int
    truncate_every: int = 0
    once: bool = False
    done: int = 0
    leader_index: int = 0

    def value(self) -> bytes:
        return f"{self.me}.{self.done + 1}".encode()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.once:
            return ctx.set_timer("offer", OFFER_MS)  # no leader has been elected yet
        self.offer(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.offer(ctx, is_retry=not self.once)

    def offer(self, ctx: Context, *, is_retry: bool = False) -> None:
        """Propose the next value that has not been chosen, if any is left."""
        if self.done == self.count:
            return ctx.cancel_timer("offer")
        value = self.value()
        ctx.output(Offered(value))
        if is_retry:
            ctx.broadcast(self.replicas, Propose(value))
        else:
            ctx.send(self.replicas[self.leader_index], Propose(value))
        if not self.once:
            ctx.set_timer("offer", OFFER_MS)

    def on_chosen(self, ctx: Context, src: NodeId, m: Chosen) -> None:
        if m.value != self.value():
            return ctx.ignore("an earlier value")
        ctx.output(Appended(m.slot, m.value))
        self.done += 1
        self.leader_index = self.replicas.index(src)
        if self.truncate_every and self.done % self.truncate_every == 0:
            ctx.broadcast(self.replicas, Truncate(m.slot, b""))
        self.offer(ctx)


PROPERTIES = (log_agreement, log_validity, log_growth, log_progress)


def world(
    nodes: int = 3,
    clients: int = 2,
    values: int = 20,
    truncate: int = 8,
    rounds: int = 0,
    crashes: int = 0,
) -> World:
    """Replicas n1… and clients c1…, each of which proposes `values`, one after the other.

    `truncate`: values between truncations of the log.
    """
    require_at_least(1, nodes=nodes)
    quorum = Majority(tuple(f"n{i}" for i in range(1, nodes + 1)))
    replicas = [Replica(node, Flexible(quorum, quorum), rounds) for node in quorum.nodes]
    proposers = [Client(f"c{i}", quorum.nodes, values, truncate) for i in range(1, clients + 1)]
    return World(
        processes=(*replicas, *proposers),
        properties=PROPERTIES,
        crashes=crashes,
        crashable=frozenset(quorum.nodes),
        bounds=(f"no replica starts a round after round {rounds}",) if rounds else (),
    )


def rivals(
    role: type[Replica] = Replica,
    rounds: int = 1,
    second: tuple[NodeId, ...] = ("n2", "n3"),
    phase2: int = 2,
    truncate: int = 0,
    crashes: int = 0,
) -> World:
    """n1 and n2 compete for leadership, each with a client on its node; n3 accepts, and may crash.

    n1 leads up to `rounds` rounds, and n2 leads one. `second` names the replicas that n2 asks. A
    quorum consists of two of the asked replicas in phase 1, and of `phase2` of them in phase 2.
    """

    def replica(node: NodeId, asks: tuple[NodeId, ...], rounds: int) -> Replica:
        quorums = Flexible(Threshold(asks, 2), Threshold(asks, phase2))
        # A replica that must not lead starts as if it had used its only round.
        return role(node, quorums, max(rounds, 1), nacked_round=0 if rounds else 1)

    pair = ("n1", "n3")
    first = replica("n1", pair, rounds), Client("c1", pair, 1, truncate, True)
    other = replica("n2", second, 1), Client("c2", ("n2",), 1, 0, True)
    return World(
        processes=(Process("h1", first), Process("h2", other), replica("n3", pair, 0)),
        properties=(log_agreement, log_validity, log_growth),  # a single round need not succeed
        crashes=crashes,
        crashable=frozenset({"n3"}),
        bounds=(f"n1 starts no round after round {rounds}", "n2 starts only round 1"),
    )


def small(rounds: int = 1, truncate: int = 0, crashes: int = 0) -> World:
    """Two competing leaders with one value each, so that the checker can explore all states."""
    return rivals(Replica, rounds, truncate=truncate, crashes=crashes)


def cost(nodes: int) -> Cost:
    """for each value, once there is a leader"""
    return Cost(
        messages=2 * (nodes - 1),
        delays=2,
        forced_writes=nodes,
        write_delays=1,
        counted=(Accept, Accepted),
    )


PROTOCOL = Protocol(
    __name__,
    model="asynchronous; crash-recovery; fair-loss links; n = 2f + 1 replicas",
    quorum="a majority of replicas",
    roles=(Replica, Client),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"clients": 1, "values": 1, "truncate": 0},
)
