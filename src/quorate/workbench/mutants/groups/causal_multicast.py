"""Mutants of causal multicast."""

from functools import partial
from typing import Any

from quorate.kernel import Context, NodeId, Property, World, WorldMaker
from quorate.protocols.groups.causal_multicast import PROPERTIES, Member, Stamped
from quorate.protocols.groups.views import (
    Group,
    Speaker,
    View,
    crash_tolerant_votes,
    multicast_world,
)
from quorate.protocols.groups.views.messages import MODEL_TIMEOUT_MS
from quorate.workbench import mutants

CHANGING = {"messages": 3, "views": 0, "rounds": 0, "beats": True, "members": 3}
"""The simulator's settings for mutants that fail only when the view changes."""


def group_world_maker(role: type[Speaker[Any]], properties: tuple[Property, ...]) -> WorldMaker:
    """Return a function that builds a small group of `role`, for the mutants of multicast."""

    def world(
        nodes: int = 3,
        members: int = 3,
        messages: int = 1,
        speakers: int = 0,
        crashing: int = 0,
        uniform: bool = False,
        views: int = 1,
        rounds: int = 1,
        beats: bool = False,
    ) -> World:
        votes = crash_tolerant_votes(nodes, crashing)
        group = Group(
            votes,
            members,
            uniform,
            beats=beats,
            views=views,
            rounds=rounds,
            timeout_ms=MODEL_TIMEOUT_MS,
        )
        return multicast_world(role, properties, group, messages, speakers, crashing, crashing)

    return world


mutant = partial(
    mutants.mutant, world=group_world_maker(Member, PROPERTIES), at_large={"messages": 3}
)


@mutant(breaks="causal order")
class IgnoresDependencies(Member):
    """Messages are delivered before those that they depend on."""

    def is_ready(self, sender: NodeId, stamped: Stamped) -> bool:
        return True


@mutant(breaks="causal order")
class ChecksOneVectorEntry(Member):
    """A message waits only for its dependencies from the first member of the group."""

    def is_ready(self, sender: NodeId, stamped: Stamped) -> bool:
        return stamped.vector[0] <= self.vector[0]


@mutant(breaks="causal order")
class TimestampOmitsDependencies(Member):
    """A timestamp omits what its sender had received from others."""

    def say(self, ctx: Context, message: str) -> None:
        pairs = zip(self.members, self.vector, strict=True)
        own = tuple(count if node == self.me else 0 for node, count in pairs)
        self.multicast(ctx, Stamped(message, own))


@mutant(breaks="delivery")
class DropsEarlyMessages(Member):
    """Messages that arrive too early are dropped."""

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Stamped) -> None:
        if self.is_ready(src, payload):
            Member.handle_multicast(self, ctx, src, payload)


@mutant(breaks="delivery")
class NeverRechecksDelayedMessages(Member):
    """A delivery does not release messages that waited for it."""

    def handle_multicast(self, ctx: Context, src: NodeId, payload: Stamped) -> None:
        waiting = self.waiting
        self.waiting = ()
        Member.handle_multicast(self, ctx, src, payload)
        self.waiting += waiting


@mutant(breaks="causal order", views=2, crashing=2, at_large=CHANGING)
class FlushesDespiteLostDependencies(Member):
    """At the end of a view, messages are delivered although those that they depend on are lost."""

    def installed(self, ctx: Context, view: View) -> None:
        for sender, stamped in self.waiting:
            self.deliver(ctx, sender, stamped.message)
        Member.installed(self, ctx, view)
