"""The lab on reliable FIFO links."""

from quorate.kernel import Actor, Context, Map, Message, NodeId, Output, Process, World, instance
from quorate.kernel.process import runner_of
from quorate.properties import link
from quorate.workbench.labs.fault_models import lossy, no_faults
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.outages import Outages
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import Case, Exhaustive, MessageCost, Simulated, Walks

HANDOUT = """
    Networks lose, duplicate and reorder messages. Build a link that hides this, as
    TCP does: every item that an application sends arrives exactly once, and in
    order.

    ## Interface

    Each of the nodes s1 and s2 runs an application and your `Sender`. The node r
    runs an application and your `Receiver`. The applications are part of the lab.
    Your actors are called "s1.link", "s2.link" and "r.link".

    - `Sender.receiver` is the name of the receiver.
    - The application hands its sender one item at a time, in the message
      `Submit(item)`. This message is local, so it arrives exactly once. The next
      one may come before the previous item has been delivered. Items may be equal:
      an item that is submitted twice must be delivered twice.
    - The receiver delivers an item with `ctx.output(Deliver(sender, item))`, where
      `sender` is the name of the actor that sent it.

    ## Fault model

    Messages between nodes may be lost, duplicated, reordered and delayed for any
    time, and the network may be partitioned. In the end, messages get through
    again. Nodes do not crash. Without faults, a message takes at most 2 ms.

    ## Properties

    - **no creation** (invariant): a delivered item was submitted by that sender.
    - **no duplication** (invariant): no item is delivered more often than it was
      submitted.
    - **fifo order** (invariant): the items of each sender are delivered in the
      order in which they were submitted.
    - **delivery** (liveness): every submitted item is delivered.

    ## Hints

    Number the items, acknowledge them, and retransmit after a timeout. An
    acknowledgement can be lost or duplicated too, and an old copy of a message can
    arrive at any time.
"""

SKELETON = """
    from quorate.workbench import Actor, Context, Map, Message, NodeId
    from quorate.workbench.labs.reliable_link import LAB, Deliver, Submit


    class Data(Message, frozen=True):
        item: str


    class Sender(Actor):
        receiver: NodeId

        def on_submit(self, ctx: Context, src: NodeId, m: Submit) -> None:
            pass  # Send m.item to self.receiver.

        def on_timer(self, ctx: Context, timer: str) -> None:
            pass


    class Receiver(Actor):
        def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
            pass  # Deliver an item with ctx.output(Deliver(src, item)).


    WORLDS = LAB.solution(sender=Sender, receiver=Receiver)
"""

SUBMIT_MS = (0, 60)
REPEATED = ("ok", "ok", "no")


class Submit(Message, frozen=True):
    """Application → sender, within a node: an item to send."""

    item: str


class Deliver(Output, frozen=True):
    """The receiver hands an item of `sender` to its application."""

    sender: NodeId
    item: str


class Producer(Actor):
    """The sending application, which submits its items at random times."""

    items: int
    repeats: bool
    submitted: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.set_timer("submit", SUBMIT_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.submitted += 1
        item = f"{self.me}-{self.submitted}"
        if self.repeats:
            item = REPEATED[self.submitted % len(REPEATED)]
        ctx.output(link.Sent("r", self.submitted, item))
        ctx.send(instance(self.me, "link"), Submit(item))
        if self.submitted < self.items:
            ctx.set_timer("submit", SUBMIT_MS)

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        ctx.ignore("only the receiver delivers")


class Consumer(Actor):
    """The receiving application. It numbers deliveries, so that properties see repeated ones."""

    counts: Map[NodeId, int] = Map()

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Deliver):
            return ctx.ignore(f"expected the output Deliver, got {output!r}")
        node = runner_of(output.sender) or output.sender
        self.counts = self.counts.put(node, (self.counts.get(node) or 0) + 1)
        ctx.output(link.Delivered(node, self.counts[node], output.item))


def world(roles: Roles, senders: int = 2, items: int = 10, repeats: bool = False) -> World:
    """The senders s1, s2, … each send `items` items to r. With `repeats`, many items are equal."""
    receiver = instance("r", "link")
    nodes = []
    for name in (f"s{number}" for number in range(1, senders + 1)):
        sender = roles.create("sender", instance(name, "link"), receiver=receiver)
        nodes.append(Process(name, (Producer(name, items, repeats), sender)))
    return World(
        processes=(*nodes, Process("r", (Consumer("r"), roles.create("receiver", receiver)))),
        properties=(link.no_creation, link.no_duplication, link.fifo_order, link.delivery),
        crashable=frozenset(),
    )


def small(roles: Roles, items: int = 4) -> World:
    """One sender with few items, for the checker."""
    return world(roles, 1, items)


LAB = Lab(
    name="reliable_link",
    title="A reliable link",
    chapter="Nodes, messages and networks",
    protocol="reliable_link",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("sender", "receiver"),
    worlds={"main": world, "small": small},
    stages=(
        Simulated(
            name="no-faults",
            summary="Two senders with ten items each. Every message arrives once, but a message "
            "may overtake one that was sent just before it.",
            faults=no_faults,
            runs=10,
        ),
        Simulated(
            name="loss",
            summary="Messages are lost, duplicated, delayed and reordered.",
            faults=lossy,
            runs=150,
        ),
        Outages(cases=(Case(settings={"senders": 1}),), starts_ms=(0, 100, 200)),
        Simulated(
            name="repeats",
            summary="The faults of the stage loss, with 40 items for each sender, of which many "
            "are equal.",
            cases=(Case(settings={"items": 40, "repeats": True}),),
            faults=lossy,
            runs=20,
        ),
        Walks(
            name="walks",
            summary="Messages and timers come in any order.",
            walks=150,
        ),
        Exhaustive(
            name="model-check",
            summary="One sender with four items.",
            cases=(Case("small"),),
            liveness=True,
        ),
        MessageCost(
            name="cost",
            summary="Twenty items and no faults. Stop retransmitting what has arrived.",
            messages_max=60,
            during_ms=5_000,
        ),
        OnSockets(name="sockets", summary="The same actors run in real time."),
    ),
)
