"""Mutants of view-synchronous multicast."""

from collections.abc import Collection
from functools import partial

from quorate.kernel import Context, NodeId
from quorate.protocols.groups.views import (
    PROPERTIES,
    Agree,
    Change,
    Data,
    Log,
    Payload,
    Pledge,
    Propose,
    Report,
    Talker,
    Wedge,
    Welcome,
)
from quorate.workbench import mutants
from quorate.workbench.mutants.groups.causal_multicast import group_world_maker

LARGE = {
    "members": 3,
    "messages": 1,
    "speakers": 3,
    "views": 0,
    "rounds": 0,
    "beats": True,
    "crashing": 1,
}

mutant = partial(
    mutants.mutant,
    world=group_world_maker(Talker, PROPERTIES),
    members=2,
    messages=0,
    speakers=1,
    uniform=True,
    views=2,
    at_large=LARGE,
)


@mutant(breaks="no duplication", messages=1, uniform=False, views=1)
class IgnoresSequenceNumbers(Talker):
    """A duplicate message is taken as the next one."""

    def on_data(self, ctx: Context, src: NodeId, m: Data[Payload]) -> None:
        Talker.on_data(self, ctx, src, Data(m.view, self.held_of(src).count + 1, m.payload))


@mutant(breaks="uniform agreement", messages=1, members=3)
class DeliversBeforeStable(Talker):
    """A member delivers its own messages before all members have them."""

    def pass_next_up(self, ctx: Context) -> bool:
        undelivered = self.held_of(self.me).without(self.passed.get(self.me) or 0).messages
        if not undelivered:
            return Talker.pass_next_up(self, ctx)
        self.pass_up(ctx, self.me, undelivered[0])
        return True


@mutant(breaks="virtual synchrony", messages=1, uniform=False)
class SendsDuringFlush(Talker):
    """A member that has reported its messages for the next view sends more in the old one."""

    def pump(self, ctx: Context) -> None:
        pledge = self.pledge
        self.pledge = Pledge()
        Talker.pump(self, ctx)
        self.pledge = pledge


@mutant(breaks="view agreement")
class InstallsViewWithoutMajority(Talker):
    """Half of the members are enough for the next view."""

    def may_continue(self, stay: Collection[NodeId], left: Collection[NodeId] = ()) -> bool:
        assert self.view is not None
        return 2 * len(stay) >= len(self.view.members)


@mutant(breaks="view agreement", members=3)
class ForgetsVotes(Talker):
    """A member does not report proposals that it has accepted."""

    def promise(self, m: Wedge) -> Report[Payload]:
        self.pledge = Pledge()
        return Talker.promise(self, m)


@mutant(breaks="view agreement", members=3)
class AcceptsAnyBallot(Talker):
    """A member accepts proposals of earlier leaders."""

    def on_propose(self, ctx: Context, src: NodeId, m: Propose[Payload]) -> None:
        self.pledge = Pledge()
        Talker.on_propose(self, ctx, src, m)


@mutant(breaks="view agreement", members=3, crashing=1)
class ForgetsAcceptedViewInCrash(Talker):
    """The proposal that a member has accepted does not survive a crash."""

    pledge: Pledge[Payload] = Pledge()


@mutant(breaks="view agreement", views=3)
class CountsVotesOfOldViews(Talker):
    """Votes on the end of an earlier view count."""

    def answers_ballot(self, m: Report[Payload] | Agree) -> bool:
        if isinstance(m, Agree):
            return self.leads and m.ballot == self.ballot
        return Talker.answers_ballot(self, m)


@mutant(breaks="virtual synchrony", messages=1, uniform=False)
class SkipsTheFlush(Talker):
    """Members begin a view without messages that others received in the previous one."""

    def install(self, ctx: Context, change: Change[Payload]) -> None:
        assert self.view is not None
        mine = tuple(self.held_of(member) for member in self.view.members)
        Talker.install(self, ctx, Change(mine, change.view))


@mutant(breaks="virtual synchrony", messages=1, crashing=1)
class ReusesIncarnation(Talker):
    """A restarted node reuses its incarnation number, so the group does not notice the crash."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.incarnation -= recovered
        Talker.on_start(self, ctx, recovered)

    def require_held(self, sender: NodeId, count: int) -> None:
        pass  # in some runs, this check for an empty disk would stop the node first


@mutant(breaks="no duplication", messages=1, uniform=False)
class TransfersCurrentState(Talker):
    """A joining node receives the current state and also the messages of the view."""

    def welcome(self, ctx: Context, nodes: tuple[NodeId, ...]) -> None:
        self.entry = self.state()
        Talker.welcome(self, ctx, nodes)


@mutant(breaks="view order", views=3)
class JoinsEarlierView(Talker):
    """A node joins a view although it has been in a later one."""

    def on_welcome(self, ctx: Context, src: NodeId, m: Welcome[Log]) -> None:
        self.view = None
        self.pledge = Pledge()
        Talker.on_welcome(self, ctx, src, m)


@mutant(
    breaks="fifo order",
    found_by="seeds",
    uniform=False,
    at_large=LARGE | {"messages": 12, "crashing": 0},
)
class KeepsOldOutbox(Talker):
    """A node that joins again sends messages that were pending before."""

    def on_welcome(self, ctx: Context, src: NodeId, m: Welcome[Log]) -> None:
        outbox = self.outbox
        Talker.on_welcome(self, ctx, src, m)
        for payload in outbox:
            self.multicast(ctx, payload)
