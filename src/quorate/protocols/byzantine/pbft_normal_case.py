"""PBFT, normal case: replicas vote twice on the order that a primary gives to requests.

Even if the primary lies, correct replicas execute the same operations in the same order. To replace
such a primary takes a view change, which only the full protocol, `pbft`, has.

Source: Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999, sections 4.1 and 4.2.

Differences: one view, and no checkpoints, crashes or lost messages; each client requests one
operation, whose name stands for its digest; the result is its position in the order.
"""

from itertools import product

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.kernel import Actor, Byzantine, Context, Map, Message, Network, NodeId, Signed, World
from quorate.kernel.cost import Cost
from quorate.properties import ordering
from quorate.properties.ordering import Accepted, Executed, Prepared, Requested
from quorate.protocols import Protocol


class Operation(Message, frozen=True):
    """What a client signs, so that the primary cannot make up a request."""

    name: str


class Request(Message, frozen=True):
    """Client → primary: asks for an operation."""

    operation: Signed[Operation]


class PrePrepare(Message, frozen=True):
    """Primary → backups: gives a request a sequence number ("prepare" in the lecture)."""

    seq: int
    operation: Signed[Operation]


class Prepare(Message, frozen=True):
    """Backup → replicas: it accepts this operation at `seq` ("prepare-accept" in the lecture)."""

    seq: int
    name: str


class Commit(Message, frozen=True):
    """Replica → replicas: it has seen a quorum accept this operation at `seq`."""

    seq: int
    name: str


class Reply(Message, frozen=True):
    """Replica → client: the result of its operation."""

    result: int


class Replica(Actor):
    """Accepts, prepares, commits and executes requests. The first replica is the primary."""

    quorum: Byzantine
    clients: frozenset[NodeId]
    accepted: Map[int, Signed[Operation]] = Map()
    prepared: frozenset[int] = frozenset()
    votes: frozenset[tuple[NodeId, Prepare | Commit]] = frozenset()
    executed: int = 0

    @property
    def primary(self) -> NodeId:
        return self.quorum.nodes[0]

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        if self.me != self.primary or not self.is_valid(m.operation):
            return ctx.ignore("not a new request to the primary")
        seq = len(self.accepted) + 1
        self.accepted = self.accepted.put(seq, m.operation)
        ctx.broadcast(self.quorum.nodes[1:], PrePrepare(seq, m.operation))

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        # A lying primary may give one number to two requests. Two quorums share a correct replica,
        # which accepts only the first, so at most one of the requests is prepared anywhere.
        if src != self.primary or m.seq in self.accepted or not self.is_valid(m.operation):
            return ctx.ignore("not a new request and a new number from the primary")
        self.accepted = self.accepted.put(m.seq, m.operation)
        self.vote(ctx, Prepare(m.seq, m.operation.content.name))
        self.advance(ctx, m.seq)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if m.seq in self.prepared:
            return ctx.ignore("already prepared")
        self.votes |= {(src, m)}
        self.advance(ctx, m.seq)

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        if m.seq <= self.executed:
            return ctx.ignore("already executed")
        self.votes |= {(src, m)}
        self.advance(ctx, m.seq)

    def advance(self, ctx: Context, seq: int) -> None:
        if seq in self.accepted and seq not in self.prepared and self.is_prepared(seq):
            name = self.accepted[seq].content.name
            self.prepared |= {seq}
            self.discard(Prepare, seq)
            ctx.output(Prepared(seq, name))
            self.vote(ctx, Commit(seq, name))
        # Being prepared is not enough to execute. If only this replica were prepared, the quorum
        # that starts a new view could miss it, and give the number to another request.
        while self.executed + 1 in self.prepared and self.is_committed(self.executed + 1):
            self.executed += 1
            self.discard(Commit, self.executed)
            self.execute(ctx, self.executed)

    def execute(self, ctx: Context, seq: int) -> None:
        ctx.output(Executed(seq, self.accepted[seq].content.name))
        ctx.send(self.accepted[seq].signer, Reply(seq))

    def vote(self, ctx: Context, vote: Prepare | Commit) -> None:
        self.votes |= {(self.me, vote)}
        ctx.broadcast((node for node in self.quorum.nodes if node != self.me), vote)

    def discard(self, phase: type[Prepare | Commit], seq: int) -> None:
        self.votes -= {(node, v) for node, v in self.votes if type(v) is phase and v.seq == seq}

    def voters(self, vote: Prepare | Commit) -> frozenset[NodeId]:
        return frozenset(node for node, voted in self.votes if voted == vote)

    def is_valid(self, operation: Signed[Operation]) -> bool:
        return operation.signer in self.clients and operation not in self.accepted.values()

    def is_prepared(self, seq: int) -> bool:
        backups = self.voters(Prepare(seq, self.accepted[seq].content.name))
        return self.quorum.won(backups | {self.primary})  # its pre-prepare is the primary's vote

    def is_committed(self, seq: int) -> bool:
        return self.quorum.won(self.voters(Commit(seq, self.accepted[seq].content.name)))


class Client(Actor):
    """Requests one operation, and compares the replies."""

    quorum: Byzantine
    operation: str
    replies: Map[NodeId, int] = Map()
    result: int | None = None

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Requested(self.operation))
        ctx.send(self.quorum.nodes[0], Request(ctx.sign(Operation(self.operation))))

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        if self.result is not None or src not in self.quorum.nodes:
            return ctx.ignore("not an awaited reply")
        self.replies = self.replies.put(src, m.result)
        if [*self.replies.values()].count(m.result) > self.quorum.faults:  # one is correct
            self.result = m.result
            ctx.output(Accepted(m.result))


PROPERTIES = (*ordering.invariants(faults=1), ordering.executes, ordering.progress)


def world(nodes: int = 4, clients: int = 2) -> World:
    """Replicas r1…, and clients c1…, which request the operations op1…."""
    if nodes < 4:
        raise UsageError(f"PBFT requires at least 4 replicas, got {nodes}")
    quorum = Byzantine(tuple(f"r{i}" for i in range(1, nodes + 1)), (nodes - 1) // 3)
    requesters = [Client(f"c{i}", quorum, f"op{i}") for i in range(1, clients + 1)]
    names = frozenset(client.me for client in requesters)
    return World(
        processes=(*(Replica(name, quorum, names) for name in quorum.nodes), *requesters),
        properties=(*ordering.invariants(quorum.faults), ordering.executes, ordering.progress),
        network=Network.MULTISET,
        crashable=frozenset(),
    )


def small(numbers: int = 1) -> World:
    """A lying primary gives the sequence numbers up to `numbers` to either request, and votes for
    either. The clients are in league with it."""
    lies: list[Message] = []
    for seq, i in product(range(1, numbers + 1), (1, 2)):
        lies += [PrePrepare(seq, Signed(f"c{i}", Operation(f"op{i}"))), Commit(seq, f"op{i}")]
    return replace(
        world(),
        properties=PROPERTIES[:-1],
        network=Network.SET,
        byzantine={"r1": tuple(product(("r2", "r3", "r4"), lies)), "c1": (), "c2": ()},
        bounds=(f"sequence numbers up to {numbers}",),
    )


def cost(nodes: int) -> Cost:
    """for each request, until its client has the result"""
    return Cost(messages=2 * nodes**2 - nodes + 1, delays=5, forced_writes=0, write_delays=0)


PROTOCOL = Protocol(
    __name__,
    model=(
        "asynchronous; Byzantine faults; reliable authenticated links; n ≥ 3f + 1 replicas; "
        "blocks if the primary is faulty"
    ),
    quorum="⌈(n + f + 1)/2⌉ replicas, which is 2f + 1 of 3f + 1; f + 1 equal replies for a client",
    roles=(Replica, Client),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"clients": 1},
)
