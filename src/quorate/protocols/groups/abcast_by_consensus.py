"""Atomic broadcast by consensus: agree, one batch after the other, on which messages come next.

All nodes deliver the same messages in the same order (uniform total order). Each batch is decided
by an instance of Chandra-Toueg consensus of its own.

Source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)
1996, section 7.

Differences: a sender repeats its message until it has delivered it, where the paper has all nodes
relay it; a node that received nothing asks which batch was decided; nodes recover from crashes.
"""

from __future__ import annotations

from quorate.kernel import (
    Actor,
    Context,
    Majority,
    Map,
    Message,
    NodeId,
    Output,
    Process,
    World,
    instance,
)
from quorate.kernel.cost import Cost
from quorate.properties.consensus import Decided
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
from quorate.protocols import Protocol
from quorate.protocols.consensus import chandra_toueg
from quorate.protocols.consensus.chandra_toueg import Decide, Estimate, Propose

TELL_MS = (80, 120)
ASK_MS = (200, 400)
VIEW = 1
"""The group never changes, so that there is a single view."""


class Tell(Message, frozen=True):
    """Orderer → orderers: a message to be delivered."""

    message: str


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

    `slots`: its part in each instance of consensus, in the order of use; `told`: messages received
    and not yet delivered.
    """

    others: tuple[NodeId, ...]
    slots: tuple[NodeId, ...]
    messages: tuple[str, ...]
    told: frozenset[str] = frozenset()
    log: tuple[str, ...] = ()
    slot: int = 0
    decided: Map[NodeId, str] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.tell(ctx)
        self.propose(ctx)

    def tell(self, ctx: Context) -> None:
        """Multicast this node's next message, and repeat it until it is delivered here."""
        mine = next((message for message in self.messages if message not in self.log), None)
        if mine is None:
            return ctx.cancel_timer("tell")
        ctx.output(Multicast(mine))
        self.told |= {mine}
        ctx.broadcast(self.others, Tell(mine))
        ctx.set_timer("tell", TELL_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.tell(ctx)

    def on_tell(self, ctx: Context, src: NodeId, m: Tell) -> None:
        if m.message in self.told or m.message in self.log:
            return ctx.ignore("already known")
        self.told |= {m.message}
        self.propose(ctx)

    def propose(self, ctx: Context) -> None:
        """Propose all undelivered messages in the first undecided instance."""
        if self.slot < len(self.slots):
            ctx.send(self.slots[self.slot], Invoke(" ".join(sorted(self.told))))

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Decided):
            return
        self.decided = self.decided.put(role, output.value)
        before = self.slot
        while self.slot < len(self.slots) and self.slots[self.slot] in self.decided:
            for message in sorted(self.decided[self.slots[self.slot]].split()):
                self.deliver(ctx, message)
            self.slot += 1
        if self.slot > before:
            self.tell(ctx)
            self.propose(ctx)

    def deliver(self, ctx: Context, message: str) -> None:
        self.told -= {message}
        self.log = (*self.log, message)
        ctx.output(Delivered(VIEW, len(self.log), message))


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
    slots = range(1, senders * messages + 1)
    processes = []
    for index, name in enumerate(names):
        mine = tuple(f"{name}.{i}" for i in range(1, messages + 1)) if index < senders else ()
        parts = tuple(instance(name, str(slot)) for slot in slots)
        orderer = Orderer(name, tuple(n for n in names if n != name), parts, mine)
        instances = (
            Instance(part, Majority(tuple(instance(n, str(slot)) for n in names)), "", rounds)
            for slot, part in zip(slots, parts, strict=True)
        )
        processes.append(Process(name, (orderer, *instances)))
    return World(
        processes=tuple(processes),
        properties=PROPERTIES,
        crashes=crashes,
        bounds=(f"each node takes part in rounds 1 to {rounds}",) if rounds else (),
    )


def small(
    nodes: int = 2, messages: int = 1, senders: int = 2, rounds: int = 1, crashes: int = 0
) -> World:
    """Few messages and rounds, so that the checker can explore all states."""
    return world(nodes, messages, senders, rounds, crashes)


def cost(nodes: int) -> Cost:
    """for a message, until all have delivered it"""
    return Cost(messages=5 * (nodes - 1), delays=5, forced_writes=2 * nodes + 1, write_delays=5)


PROTOCOL = Protocol(
    __name__,
    model="that of the consensus it runs: here, Chandra-Toueg",
    quorum="that of the consensus it runs: here, a majority of nodes",
    roles=(Orderer, Instance),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"messages": 1, "senders": 1},
)
