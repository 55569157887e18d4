"""Atomic broadcast by consensus: agree, one batch after the other, on which messages come next.

All nodes deliver the same messages in the same order (uniform total order). Each batch is decided
by an instance of Chandra-Toueg consensus of its own.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, section 7.

Differences: a sender repeats its message until it has delivered it, where the paper has all nodes
relay it; a node that received nothing asks which batch was decided; nodes recover from crashes,
and then repeat their latest deliveries, with the same numbers. As in the paper, the group is fixed
and every node delivers everything. So decisions are kept for as long as a node is down, and a node
that has lost its disk cannot return: it stops with `StateLost` when it notices.
"""

import msgspec

from quorate._util.type_preparation import prepared
from quorate.errors import StateLost
from quorate.kernel import (
    Actor,
    CancelTimer,
    Context,
    Event,
    Ignore,
    Majority,
    Map,
    Message,
    NodeId,
    Receive,
    Send,
    SetTimer,
    Stable,
    Start,
    Timeout,
    Timer,
    World,
)
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least, require_member
from quorate.properties.delivery import (
    Delivered,
    Multicast,
    delivered,
    delivery,
    no_creation,
    no_duplication,
    uniform_delivery,
    uniform_total_order,
)
from quorate.properties.progress import Blocked
from quorate.protocols import Protocol
from quorate.protocols.consensus import chandra_toueg
from quorate.protocols.consensus.chandra_toueg import Ack, Decide, Estimate, Nack, Propose
from quorate.protocols.groups.views import Say

TELL_MS = (80, 120)
ASK_MS = (200, 400)
VIEW = 1
"""The group never changes, so that there is a single view."""
SLOTS_KEPT = 16
"""Nodes report their progress, and discard what all have delivered, once in this many slots."""
BEHIND_SLOTS = 4
"""A node that is further behind gets up to CATCH_UP_SLOTS decisions in one message."""
CATCH_UP_SLOTS = 256
BLOCKED_RETRIES = 20
"""After this many retries without a decision, a sender reports that it is blocked."""

Entry = tuple[NodeId, int, str]
"""A message with its sender and its number, which identify it. Texts may be equal."""


def encode_batch(entries: frozenset[Entry]) -> str:
    """A batch as a value of consensus; "" if it is empty."""
    return msgspec.json.encode(sorted(entries)).decode()[1:-1]


def decode_batch(batch: str) -> list[Entry]:
    """The messages of a batch, in the order of delivery."""
    return msgspec.json.decode(f"[{batch}]", type=prepared(list[Entry]))


class Tell(Message, frozen=True):
    """Orderer → orderers: its first messages that are still to be delivered."""

    entries: tuple[Entry, ...]


class InSlot(Message, frozen=True):
    """Orderer → orderer: a message of the instance of consensus that decides this slot."""

    slot: int
    content: Estimate | Propose | Ack | Nack | Decide


class Decisions(Message, frozen=True):
    """Orderer → orderer that is far behind: the batches from this slot on, the first that is kept
    of those that it asked for."""

    slot: int
    batches: tuple[str, ...]


class Reached(Message, frozen=True):
    """Orderer → orderers: it has delivered all slots before this one."""

    slot: int


class Position(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """A point in the order: the next slot, and how many messages of each sender precede it."""

    slot: int = 1
    counts: Map[NodeId, int] = Map()


class Invoke(Message, frozen=True):
    """Orderer → its instance, within the node: proposes a batch; an empty batch asks the instance
    to find out whether a decision exists."""

    batch: str


class Instance(chandra_toueg.Node):
    """One node's part in one instance of Chandra-Toueg, started by the first proposal."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.initial_value or self.estimate or self.decided is not None:
            super().on_start(ctx, recovered)

    def on_wish(self, ctx: Context, src: NodeId, m: Invoke) -> None:
        if self.estimate or self.decided is not None:
            return ctx.ignore("already begun")
        if not m.batch:
            return ctx.set_timer("ask", ASK_MS)
        self.initial_value = m.batch
        ctx.cancel_timer("ask")
        self.on_start(ctx, False)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "ask":
            ctx.broadcast(self.others, Estimate(0, "", 0))
            ctx.set_timer("ask", ASK_MS)
        else:
            super().on_timer(ctx, timer)

    def on_estimate(self, ctx: Context, src: NodeId, m: Estimate) -> None:
        if not self.estimate and self.decided is None:
            return ctx.ignore("nothing to propose yet")
        super().on_estimate(ctx, src, m)

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        if not self.estimate and self.decided is None:
            return ctx.ignore("nothing to propose yet")
        super().on_propose(ctx, src, m)

    def on_decide(self, ctx: Context, src: NodeId, m: Decide) -> None:
        ctx.cancel_timer("ask")
        super().on_decide(ctx, src, m)


class Orderer(Actor):
    """Multicasts its own messages, and delivers the batches that consensus decides.

    `messages`: those to multicast at the start; `window`: the most of its own in one batch;
    `slots_max`: 0 is unlimited; `template`: what each new instance is copied from; `told`: messages
    received and not yet delivered; `start`: the position before which slots are discarded.
    """

    nodes: tuple[NodeId, ...]
    messages: tuple[str, ...] = ()
    window: int = 64
    slots_max: int = 0
    template: Instance = msgspec.field(default_factory=lambda: Instance("", Majority(()), ""))

    said: Stable[int] = 0  # otherwise a new message could be taken for a delivered one
    outbox: Stable[Map[int, str]] = Map()  # otherwise a lost message would leave a gap
    told: frozenset[Entry] = frozenset()
    slot: int = 1
    counts: Map[NodeId, int] = Map()  # how many messages of each sender are delivered
    delivered: int = 0
    retries: int = 0

    instances: Map[int, Instance] = Map()
    votes: Stable[Map[int, tuple[int, str, int, str | None]]] = Map()  # otherwise they forget
    start: Stable[Position] = Position()  # otherwise it would wait for discarded slots
    reached: Map[NodeId, int] = Map()

    def __post_init__(self) -> None:
        require_member(self.me, self.nodes)
        require_at_least(2, nodes=len(self.nodes))
        require_at_least(1, window=self.window)
        require_at_least(0, slots_max=self.slots_max)
        self.template = msgspec.structs.replace(
            self.template, me=self.me, quorum=Majority(self.nodes)
        )

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if not self.said:
            self.outbox = Map(enumerate(self.messages, start=1))
            self.said = len(self.messages)
        self.slot = self.start.slot
        self.counts = self.start.counts
        self.delivered = sum(self.counts.values())
        for slot, (round, estimate, stamp, decided) in self.votes.sorted():
            restored = msgspec.structs.replace(
                self.instance(slot), round=round, estimate=estimate, stamp=stamp, decided=decided
            )
            self.instances = self.instances.put(slot, restored)
            self.run(ctx, slot, Start(recovered))
        self.advance(ctx)

    # Multicast.

    def on_say(self, ctx: Context, src: NodeId, m: Say) -> None:
        self.said += 1
        self.outbox = self.outbox.put(self.said, m.message)
        if len(self.outbox) == 1:  # otherwise it is sent after the next decision
            self.advance(ctx)

    def tell(self, ctx: Context) -> None:
        """Multicast this node's next messages, and repeat them until they are delivered here."""
        if not self.outbox:
            return ctx.cancel_timer("tell")
        numbers = range(self.said - len(self.outbox) + 1, self.said + 1)[: self.window]
        mine = tuple((self.me, number, self.outbox[number]) for number in numbers)
        for _, number, message in sorted({*mine} - self.told):
            ctx.output(Multicast(message, number))
        self.told |= {*mine}
        ctx.broadcast(tuple(node for node in self.nodes if node != self.me), Tell(mine))
        ctx.set_timer("tell", TELL_MS)

    def on_timer(self, ctx: Context, timer: Timer) -> None:
        if timer == "tell":
            self.tell(ctx)
            self.retries += not self.slots_max  # a bounded world must have finitely many states
            if self.retries == BLOCKED_RETRIES:
                ctx.output(Blocked(f"{self.me} waits for a majority: start or reconnect nodes"))
        else:
            self.run(ctx, int(timer[1]), Timeout(timer[0]))

    def on_tell(self, ctx: Context, src: NodeId, m: Tell) -> None:
        if src not in self.nodes:
            return ctx.ignore("an unknown node")
        new = {entry for entry in m.entries if entry[1] > (self.counts.get(src) or 0)} - self.told
        if not new:
            return ctx.ignore("already known")
        self.told |= new
        self.propose(ctx)

    # The reduction.

    def propose(self, ctx: Context) -> None:
        """Propose all undelivered messages in the first undecided instance."""
        if not 0 < self.slots_max < self.slot:
            self.run(ctx, self.slot, Receive(self.me, Invoke(encode_batch(self.told))))

    def advance(self, ctx: Context) -> None:
        """Deliver the decided batches in the order of their slots, and go on with the next."""
        while (batch := self.instance(self.slot).decided) is not None:
            self.deliver_batch(ctx, decode_batch(batch))
            self.slot += 1
            self.retries = 0
            if self.slot % SLOTS_KEPT == 0:
                # Also to itself: a slot may be discarded only after its outputs have left the node.
                ctx.broadcast(self.nodes, Reached(self.slot))
        self.tell(ctx)
        self.propose(ctx)

    def deliver_batch(self, ctx: Context, batch: list[Entry]) -> None:
        self.told -= {*batch}
        for sender, number, message in batch:
            if sender == self.me:
                if number > self.said or self.outbox.get(number, message) != message:
                    raise self.lost()
                self.outbox = self.outbox.drop([number])
            self.counts = self.counts.put(sender, number)
            self.delivered += 1
            ctx.output(Delivered(VIEW, self.delivered, message, sender))

    # The instances of consensus.

    def instance(self, slot: int) -> Instance:
        return self.instances.get(slot) or self.template

    def run(self, ctx: Context, slot: int, event: Event) -> None:
        """Let an instance take a step, and label its messages and timers with its slot."""
        before = self.instance(slot)
        after, effects = before.step(event)
        if after != before:
            self.instances = self.instances.put(slot, after)
            self.votes = self.votes.put(slot, after.stable())
        for effect in effects:
            match effect:
                case Send(to, Estimate() | Propose() | Ack() | Nack() | Decide() as content):
                    ctx.send(to, InSlot(slot, content))
                case SetTimer(str(name), after_ms):
                    ctx.set_timer((name, str(slot)), after_ms)
                case CancelTimer(str(name)):
                    ctx.cancel_timer((name, str(slot)))
                case Ignore(reason):
                    ctx.ignore(reason)

    def on_in_slot(self, ctx: Context, src: NodeId, m: InSlot) -> None:
        if src not in self.nodes:
            return ctx.ignore("an unknown node")
        # A discarded slot must not get a new instance, which would have forgotten its votes.
        if m.slot < max(self.start.slot, self.slot - BEHIND_SLOTS):
            slots = range(max(m.slot, self.start.slot), self.slot)[:CATCH_UP_SLOTS]
            batches = tuple(self.instances[slot].decided or "" for slot in slots)
            return ctx.send(src, Decisions(slots.start, batches))
        self.run(ctx, m.slot, Receive(src, m.content))
        if self.instance(self.slot).decided is not None:
            self.advance(ctx)

    # Catching up, and discarding what is stable.

    def on_decisions(self, ctx: Context, src: NodeId, m: Decisions) -> None:
        if src not in self.nodes:
            return ctx.ignore("an unknown node")
        if m.slot > self.slot:
            raise self.lost()
        if m.slot + len(m.batches) <= self.slot:
            return ctx.ignore("already known")
        for slot, batch in enumerate(m.batches[self.slot - m.slot :], start=self.slot):
            self.run(ctx, slot, Receive(src, Decide(batch)))
        self.advance(ctx)

    def on_reached(self, ctx: Context, src: NodeId, m: Reached) -> None:
        self.reached = self.reached.put(src, m.slot)
        stable = range(self.start.slot, min(self.reached.get(node) or 0 for node in self.nodes))
        for slot in stable:
            batch = decode_batch(self.instances[slot].decided or "")
            latest = {sender: number for sender, number, _ in batch}
            self.start = Position(slot + 1, self.start.counts.update(latest))
        self.instances = self.instances.drop(stable)
        self.votes = self.votes.drop(stable)

    def lost(self) -> StateLost:
        return StateLost(
            f"{self.me} has taken part in this group before, but has lost its votes and messages: "
            "leave it stopped, or start a new group, with new directories"
        )


PROPERTIES = (
    no_duplication,
    no_creation,
    uniform_total_order,
    uniform_delivery,
    delivery,
    delivered,
)


def world(
    nodes: int = 3, messages: int = 3, senders: int = 0, rounds: int = 0, crashes: int = 0
) -> World:
    """Nodes n1…, of which the first `senders` multicast `messages` each, one after the other; 0
    senders: all nodes. `rounds`: of each instance; 0: unlimited."""
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    senders = senders or nodes
    template = Instance("", Majority(()), "", rounds)
    processes = []
    for index, name in enumerate(names):
        count = messages if index < senders else 0
        mine = tuple(f"{name}.{i}" for i in range(1, count + 1))
        processes.append(Orderer(name, names, mine, 1, senders * messages, template))
    return World(
        processes=tuple(processes),
        properties=PROPERTIES,
        crashes=crashes,
        bounds=(f"each node stops after round {rounds}",) if rounds else (),
    )


def small(
    nodes: int = 2, messages: int = 1, senders: int = 2, rounds: int = 1, crashes: int = 0
) -> World:
    """Few messages and rounds, so that the checker can explore all states."""
    return world(nodes, messages, senders, rounds, crashes)


def equal(nodes: int = 3, messages: int = 18, window: int = 1) -> World:
    """All messages have the same text, and are so many that slots are discarded."""
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    processes = tuple(Orderer(name, names, ("+1",) * messages, window) for name in names)
    return World(processes=processes, properties=PROPERTIES)


def cost(nodes: int) -> Cost:
    """for a message, until all have delivered it"""
    return Cost(messages=5 * (nodes - 1), delays=5, forced_writes=2 * nodes + 1, write_delays=5)


PROTOCOL = Protocol(
    __name__,
    model="that of the consensus it runs: here, Chandra-Toueg",
    quorum="that of the consensus it runs: here, a majority of nodes",
    roles=(Orderer, Instance),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "equal": equal},
    simulated=("main", "equal"),
    cost=cost,
    failure_free={"messages": 1, "senders": 1},
)
