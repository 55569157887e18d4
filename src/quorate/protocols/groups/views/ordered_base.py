"""The common base of the ordered multicasts: members that send messages and record deliveries."""

from typing import Any

from quorate.kernel import Context, Message, NodeId, Property, Timer, Weighted, World, WorldMaker
from quorate.kernel.parameters import require_at_least
from quorate.properties.delivery import (
    Delivered,
    Entered,
    Multicast,
    Rejected,
    Unconfirmed,
    delivered,
    delivery,
    uniform_agreement,
    uniform_total_order,
)
from quorate.properties.views import View, succeeded
from quorate.protocols.groups.views.member import Member
from quorate.protocols.groups.views.messages import MODEL_TIMEOUT_MS, Group

SAY_MS = (0, 2_000)
OUTBOX_MAX = 10_000
"""The most messages that wait for the end of a view change."""


class Say(Message, frozen=True):
    """Program → member, within the node: a message to multicast."""

    message: str


class Payload(Message, frozen=True):
    """An application message."""

    message: str


class Log(Message, frozen=True):
    """The state transferred to a new member: the latest messages, after `omitted` earlier ones."""

    messages: tuple[str, ...]
    omitted: int = 0


class Speaker[P: Message](Member[P, Log]):
    """A member that multicasts application messages. The ordered multicasts subclass this.

    Each subclass defines how a message is sent and when it is delivered.
    """

    messages: tuple[str, ...] = ()  # messages still to be sent
    leaves: bool = False
    keep: int | None = 32  # how many of the latest messages a new member gets; None: all
    log: tuple[str, ...] = ()
    omitted: int = 0  # delivered messages before those in the log
    said: int = 0
    joins: bool = False

    def __post_init__(self) -> None:
        super().__post_init__()
        require_at_least(0, keep=self.keep or 0)

    def on_say(self, ctx: Context, src: NodeId, m: Say) -> None:
        if reason := self.obstacle:
            ctx.output(Rejected(m.message, reason))
        elif len(self.outbox) >= OUTBOX_MAX:
            ctx.output(Rejected(m.message, f"{OUTBOX_MAX:,} messages wait for a view change"))
        else:
            self.accept(ctx, m.message)

    def accept(self, ctx: Context, message: str) -> None:
        self.said += 1
        ctx.output(Multicast(message, self.said))
        self.say(ctx, message)

    def say(self, ctx: Context, message: str) -> None:
        """Multicast a message."""
        raise NotImplementedError

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if self.messages or self.leaves:
            ctx.set_timer("say", SAY_MS)
        super().on_start(ctx, recovered)

    def on_timer(self, ctx: Context, timer: Timer) -> None:
        if timer != "say":
            return super().on_timer(ctx, timer)
        if self.view is None:
            return ctx.set_timer("say", SAY_MS)
        if not self.messages:
            return self.leave(ctx)
        message, *rest = self.messages
        self.messages = tuple(rest)
        if self.incarnation:
            message = f"{message}/{self.incarnation}"  # unlike those before the crash
        self.accept(ctx, message)
        if rest or self.leaves:
            ctx.set_timer("say", SAY_MS)

    def deliver(self, ctx: Context, sender: NodeId, message: str) -> None:
        assert self.view is not None
        self.log += (message,)
        ctx.output(Delivered(self.view.number, self.omitted + len(self.log), message, sender))
        if self.keep is not None and len(self.log) > self.keep:
            self.log = self.log[1:]
            self.omitted += 1

    def excluded(self, ctx: Context) -> None:
        if not self.group.beats:  # the checker's worlds: no property reads these outputs
            return
        for payload in self.held_of(self.me).messages:
            if isinstance(payload, Payload):
                ctx.output(Unconfirmed(payload.message))
        for payload in self.outbox:
            if isinstance(payload, Payload):
                ctx.output(Rejected(payload.message, f"the group has gone on without {self.me}"))

    def installed(self, ctx: Context, view: View) -> None:
        ctx.output(Entered(view.number, self.log, self.joins, self.omitted))
        self.joins = False

    def state(self) -> Log:
        return Log(self.log, self.omitted)

    def state_after_total_failure(self) -> Log:
        return Log(())

    def adopt(self, ctx: Context, state: Log) -> None:
        self.log = state.messages
        self.omitted = state.omitted
        self.joins = True


def crash_tolerant_votes(nodes: int, crashing: int) -> Weighted:
    """Assign votes to nodes n1… so that the first `crashing` of them may all crash.

    Together, those nodes have fewer votes than any other single node. Their crashes therefore leave
    a majority, and one of the other nodes has every message.
    """
    names = tuple(NodeId(f"n{i}") for i in range(1, nodes + 1))
    weights = tuple(1 if at < crashing else crashing + 1 for at in range(nodes))
    return Weighted(names, weights, sum(weights) - crashing)


def multicast_world(
    role: type[Speaker[Any]],
    properties: tuple[Property, ...],
    group: Group,
    messages: int,
    speakers: int,
    crashing: int,
    crashes: int = 0,
    leavers: int = 0,
    text: str = "",
) -> World:
    """Build a world in which some members multicast `messages` messages each.

    `speakers` selects the members that multicast. For example, 2 selects the first two members, -2
    selects the last two, and 0 selects all.

    The first `crashing` members may crash, and the first `leavers` members leave.

    If `text` is given, every message has that text. Otherwise all messages differ.
    """
    members = tuple(role(name, group, keep=None) for name in group.nodes)
    for member in members[:leavers]:
        member.leaves = True
    for member in members[:speakers] if speakers > 0 else members[speakers:]:
        member.messages = tuple(text or f"{member.me}.{i}" for i in range(1, messages + 1))
    broken = {succeeded.name} if group.views == 1 else set()
    if not (group.uniform and group.primary) and group.views != 1:
        # Each side of a partition is unaware of the other's deliveries.
        broken |= {uniform_agreement.name, uniform_total_order.name}
    if not group.beats and group.views != 1:
        broken.add(delivery.name)  # a member suspected by mistake never learns of it
    if group.views == 1 and group.members < len(group.nodes):
        broken |= {delivery.name, delivered.name}  # the other nodes would need a view to join
    return World(
        processes=members,
        properties=tuple(prop for prop in properties if prop.name not in broken),
        crashable=frozenset(group.nodes[:crashing]),
        crashes=crashes,
        synchronous=not group.beats and group.views == 1,  # there are no retransmissions
    )


def worlds(role: type[Speaker[Any]], properties: tuple[Property, ...]) -> dict[str, WorldMaker]:
    """Return the worlds of an ordered multicast: `main`, `small` for the checker, and `equal`."""

    def main(
        nodes: int = 3,
        messages: int = 5,
        speakers: int = 0,
        crashing: int = 1,
        uniform: bool = False,
        direct: bool = False,
        beats: bool = True,
        views: int = 0,
    ) -> World:
        votes = crash_tolerant_votes(nodes, crashing)
        group = Group(votes, nodes, uniform, direct, beats, views, timeout_ms=MODEL_TIMEOUT_MS)
        return multicast_world(role, properties, group, messages, speakers, crashing)

    def small(
        nodes: int = 3,
        members: int = 3,
        messages: int = 1,
        speakers: int = 0,
        uniform: bool = False,
        views: int = 1,
        crashing: int = 0,
        crashes: int = 0,
    ) -> World:
        votes = crash_tolerant_votes(nodes, crashing)
        group = Group(
            votes, members, uniform, beats=False, views=views, rounds=1, timeout_ms=MODEL_TIMEOUT_MS
        )
        return multicast_world(role, properties, group, messages, speakers, crashing, crashes)

    def equal(
        nodes: int = 3,
        messages: int = 8,
        speakers: int = 0,
        uniform: bool = True,
        beats: bool = True,
    ) -> World:
        """All messages have the same text. Without `beats`, there is one view and no crash."""
        crashing = 1 if beats else 0
        votes = crash_tolerant_votes(nodes, crashing)
        group = Group(
            votes, nodes, uniform, beats=beats, views=0 if beats else 1, timeout_ms=MODEL_TIMEOUT_MS
        )
        return multicast_world(role, properties, group, messages, speakers, crashing, text="+1")

    return {"main": main, "small": small, "equal": equal}
