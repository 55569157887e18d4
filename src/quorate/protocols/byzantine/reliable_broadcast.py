"""Bracha's reliable broadcast: all correct nodes deliver the same value, although the sender may
lie.

Either all correct nodes deliver the same value, or none delivers anything.

Source: Bracha, Asynchronous Byzantine Agreement Protocols, Information and Computation 75(2) 1987,
section 2, figure 1.

Differences: messages are logged, and repeated periodically.
"""

from quorate.kernel import (
    Actor,
    Byzantine,
    Context,
    Map,
    Message,
    NodeId,
    QuorumSystem,
    Stable,
    Threshold,
    World,
)
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.reliable_broadcast import (
    Broadcast,
    Delivered,
    consistency,
    delivery,
    integrity,
    totality,
)
from quorate.protocols import Protocol

RETRY_MS = (500, 1_000)


class Initial(Message, frozen=True):
    """Sender → nodes: the value to deliver."""

    value: str


class Echo(Message, frozen=True):
    """Node → nodes: the value it received from the sender."""

    value: str


class Ready(Message, frozen=True):
    """Node → nodes: no correct node will deliver another value."""

    value: str


class Node(Actor):
    """Echoes the sender's value, becomes ready for it, and delivers it.

    `quorum`: the nodes, a quorum of which has to echo a value; `value`: the value to broadcast, at
    the sender; `echoes`, `readies`: the first message of each kind from each node.
    """

    quorum: Byzantine
    sender: NodeId
    value: str | None = None
    echoed: Stable[str | None] = None  # otherwise it could echo two values
    ready: Stable[str | None] = None  # otherwise it could be ready for two values
    delivered: Stable[str | None] = None  # otherwise it could deliver twice
    echoes: Map[NodeId, str] = Map()
    readies: Map[NodeId, str] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.value is not None:
            ctx.output(Broadcast(self.value))
        if self.delivered is not None:
            ctx.output(Delivered(self.delivered))  # it may have crashed before this was emitted
        self.resend(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.resend(ctx)

    def resend(self, ctx: Context) -> None:
        ctx.set_timer("again", RETRY_MS)
        if self.value is not None:
            ctx.broadcast(self.quorum.nodes, Initial(self.value))
        if self.echoed is not None:
            self.say(ctx, Echo(self.echoed))
        if self.ready is not None:
            self.say(ctx, Ready(self.ready))

    def say(self, ctx: Context, m: Echo | Ready) -> None:
        """Send a message to all others, and count it here."""
        ctx.broadcast(tuple(node for node in self.quorum.nodes if node != self.me), m)
        if isinstance(m, Echo):
            self.echoes = self.echoes.put(self.me, m.value)
        else:
            self.readies = self.readies.put(self.me, m.value)

    def on_initial(self, ctx: Context, src: NodeId, m: Initial) -> None:
        if src != self.sender or self.echoed is not None:
            return ctx.ignore("not from the sender, or not its first")
        self.echoed = m.value
        self.say(ctx, Echo(m.value))
        self.weigh(ctx, m.value)

    def on_echo(self, ctx: Context, src: NodeId, m: Echo) -> None:
        if src in self.echoes:
            return ctx.ignore("already echoed")
        self.echoes = self.echoes.put(src, m.value)
        self.weigh(ctx, m.value)

    def on_ready(self, ctx: Context, src: NodeId, m: Ready) -> None:
        if src in self.readies:
            return ctx.ignore("already ready")
        self.readies = self.readies.put(src, m.value)
        self.weigh(ctx, m.value)

    def weigh(self, ctx: Context, value: str) -> None:
        """Become ready for a value, and deliver it, once enough nodes support it."""
        if self.ready is None and (
            self.quorum.won(said(self.echoes, value))
            or self.some_correct.won(said(self.readies, value))
        ):
            self.ready = value
            self.say(ctx, Ready(value))
        if self.delivered is None and self.most_correct.won(said(self.readies, value)):
            self.delivered = value
            ctx.output(Delivered(value))

    @property
    def some_correct(self) -> QuorumSystem:
        return Threshold(self.quorum.nodes, self.quorum.faults + 1)

    @property
    def most_correct(self) -> QuorumSystem:
        return Threshold(self.quorum.nodes, 2 * self.quorum.faults + 1)


def said(votes: Map[NodeId, str], value: str) -> frozenset[NodeId]:
    """The nodes that sent a value."""
    return frozenset(node for node, vote in votes.items() if vote == value)


PROPERTIES = (consistency, integrity, delivery, totality)


def lies(
    nodes: tuple[NodeId, ...], sender: NodeId, traitor: NodeId
) -> tuple[tuple[NodeId, Initial | Echo | Ready], ...]:
    """All messages that a traitor can send: either of two values in each kind of message, to
    anyone."""
    kinds = (Initial, Echo, Ready) if traitor == sender else (Echo, Ready)
    others = (node for node in nodes if node != traitor)
    return tuple((to, kind(v)) for to in others for kind in kinds for v in ("a", "b"))


def world(nodes: int = 4, faults: int = 1, traitors: str = "p1") -> World:
    """Nodes p1…, of which p1 broadcasts "a". `traitors`: their names, separated by commas;
    `faults`: the number of traitors to tolerate."""
    require_at_least(1, nodes=nodes)
    names = tuple(f"p{i}" for i in range(1, nodes + 1))
    sender, *rest = names
    quorum = Byzantine(names, faults)
    liars = tuple(filter(None, traitors.split(",")))
    return World(
        processes=(
            Node(sender, quorum, sender, "a"),
            *(Node(name, quorum, sender) for name in rest),
        ),
        properties=PROPERTIES,
        byzantine={liar: lies(names, sender, liar) for liar in liars},
    )


def cost(nodes: int) -> Cost:
    """until all have delivered"""
    return Cost(
        messages=nodes - 1 + 2 * nodes * (nodes - 1),
        delays=3,
        forced_writes=2 * nodes,
        write_delays=2,
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "asynchronous; more than 3·faults nodes, at most faults of them Byzantine, and others may"
        " crash and recover; fair-loss authenticated links"
    ),
    quorum="⌈(n + f + 1)/2⌉ echoes or f + 1 readies to become ready; 2f + 1 readies to deliver",
    roles=(Node,),
    properties=PROPERTIES,
    worlds={"main": world},
    cost=cost,
    failure_free={"traitors": ""},
)
