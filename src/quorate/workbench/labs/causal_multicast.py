"""The lab on causal multicast."""

from quorate.kernel import (
    Actor,
    Context,
    Message,
    NodeId,
    Output,
    Process,
    World,
    instance,
    sometimes,
)
from quorate.properties import delivery
from quorate.workbench.labs.fault_models import lossy, no_faults
from quorate.workbench.labs.harness import limited
from quorate.workbench.labs.lab import Lab, Roles
from quorate.workbench.labs.outages import Outages
from quorate.workbench.labs.sockets import OnSockets
from quorate.workbench.labs.stages import Case, Exhaustive, MessageCost, Simulated, Walks

HANDOUT = """
    In a group chat, a reply must never appear before the message that it replies
    to. Build a multicast that delivers every message to every member, in an order
    that respects causality.

    ## Interface

    Each of the nodes n1, n2 and n3 runs an application, which is part of the lab,
    and your `Member`. Your actors are called "n1.cast", "n2.cast" and "n3.cast".

    - `Member.members` has the names of all members, including this one, in the
      same order on every node.
    - The application asks for a multicast with the message `Multicast(text)`. This
      message is local, so it arrives exactly once.
    - A member delivers a text with `ctx.output(Deliver(text))`. Every member
      delivers every text, including its own. Texts may be equal: a text that is
      multicast twice, by one member or by two, must be delivered twice.

    ## Fault model

    Messages between nodes may be lost, duplicated, reordered and delayed for any
    time, and the network may be partitioned. In the end, messages get through
    again. Nodes do not crash. Without faults, a message takes at most 2 ms.

    ## Properties

    - **no creation** (invariant): a delivered text was multicast.
    - **no duplication** (invariant): no member delivers a text more often than it
      was multicast.
    - **causal order** (invariant): a text is delivered only after every text that
      its sender had multicast or delivered before it multicast this one.
    - **delivery** (liveness): every member delivers every text.

    ## Hints

    A vector clock counts the texts of each member. Attach it to a text, and hold
    the text back until everything that it depends on has been delivered. One
    delivery may release several texts. Retransmit as in the lab on reliable links.
"""

SKELETON = """
    from quorate.workbench import Actor, Context, Map, Message, NodeId
    from quorate.workbench.labs.causal_multicast import LAB, Deliver, Multicast


    class Data(Message, frozen=True):
        text: str


    class Member(Actor):
        members: tuple[NodeId, ...]

        def on_start(self, ctx: Context, recovered: bool) -> None:
            pass

        def on_multicast(self, ctx: Context, src: NodeId, m: Multicast) -> None:
            pass  # Send m.text to self.members.

        def on_data(self, ctx: Context, src: NodeId, m: Data) -> None:
            pass  # Deliver a text with ctx.output(Deliver(text)).

        def on_timer(self, ctx: Context, timer: str) -> None:
            pass


    WORLDS = LAB.solution(member=Member)
"""

NODES = ("n1", "n2", "n3")
MULTICAST_MS = (0, 400)
PROPERTIES = (
    delivery.no_creation,
    delivery.no_duplication,
    delivery.causal_order,
    delivery.delivery,
)


class Multicast(Message, frozen=True):
    """Application → member, within a node: a text for the group."""

    text: str


class Deliver(Output, frozen=True):
    """The member hands a text to its application."""

    text: str


class Chatter(Actor):
    """The application, which multicasts texts at random times and numbers the deliveries."""

    texts: int
    repeats: bool = False
    sent: int = 0
    delivered: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.texts:
            ctx.set_timer("multicast", MULTICAST_MS)

    def on_timer(self, ctx: Context, timer: str) -> None:
        self.sent += 1
        text = "+1" if self.repeats else f"{self.me}-{self.sent}"
        ctx.output(delivery.Multicast(text, self.sent))
        ctx.send(instance(self.me, "cast"), Multicast(text))
        if self.sent < self.texts:
            ctx.set_timer("multicast", MULTICAST_MS)

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Deliver):
            return ctx.ignore(f"expected the output Deliver, got {output!r}")
        self.delivered += 1
        ctx.output(delivery.Delivered(1, self.delivered, output.text))


_someone_is_reached = sometimes(
    "n3 delivers a text",
    lambda state: any(node == "n3" for node, _ in state.outputs(delivery.Delivered)),
)


def _member(roles: Roles, node: NodeId) -> Actor:
    members = tuple(instance(name, "cast") for name in NODES)
    return roles.create("member", instance(node, "cast"), members=members)


def world(roles: Roles, texts: int = 4, repeats: bool = False) -> World:
    """Three members each multicast `texts` texts. With `repeats`, all texts are equal."""
    nodes = (Process(name, (Chatter(name, texts, repeats), _member(roles, name))) for name in NODES)
    return World(processes=tuple(nodes), properties=PROPERTIES, crashable=frozenset())


def small(roles: Roles) -> World:
    """n1 multicasts two texts and n2 one, for the checker."""
    nodes = (
        Process(name, (Chatter(name, texts), limited(_member(roles, name), timeouts=1)))
        for name, texts in zip(NODES, (2, 1, 0), strict=True)
    )
    return World(
        processes=tuple(nodes),
        properties=(*PROPERTIES[:-1], _someone_is_reached),
        crashable=frozenset(),
        bounds=("one timeout for each member",),
    )


LAB = Lab(
    name="causal_multicast",
    title="Causal multicast",
    chapter="Coordination and consensus",
    protocol="causal_multicast",
    handout=HANDOUT,
    skeleton=SKELETON,
    roles=("member",),
    worlds={"main": world, "small": small},
    stages=(
        Simulated(
            name="no-faults",
            summary="Each member multicasts four texts. Every message arrives once, but a message "
            "may overtake one that was sent just before it.",
            faults=no_faults,
            runs=10,
        ),
        Simulated(
            name="loss",
            summary="Messages are lost, duplicated, delayed and reordered.",
            faults=lossy,
            runs=80,
        ),
        Outages(starts_ms=(0, 500), isolated=("n3",)),
        Simulated(
            name="repeats",
            summary='The faults of the stage loss, and every text is "+1".',
            cases=(Case(settings={"repeats": True}),),
            faults=lossy,
            runs=10,
        ),
        Walks(
            name="walks",
            summary="Messages and timers come in any order.",
            walks=200,
        ),
        Exhaustive(
            name="model-check",
            summary="n1 multicasts two texts, and n2 one.",
            cases=(Case("small"),),
        ),
        MessageCost(name="cost", summary="Twelve texts and no faults.", messages_max=200),
        OnSockets(name="sockets", summary="The same actors run in real time."),
    ),
)
