"""Changes of members in Reconfigurable Multi-Paxos, as made by the leader."""

from __future__ import annotations

from quorate.kernel import Context, Majority, NodeId
from quorate.protocols import multi_paxos
from quorate.protocols.multi_paxos import ReplicaState
from quorate.protocols.reconfigurable_paxos.members import (
    AddLearner,
    CheckProgress,
    Member,
    Members,
    ProgressAck,
    RemoveMember,
    value_of,
)


class Changing(multi_paxos.Replica):
    """As the leader, changes the members through the log, one vote at a time. It proposes a change
    only when a majority of the new voters knows everything decided so far."""

    versions_max: int = 0  # of the members; 0: unlimited
    members: Members = Members()
    inherited_change: int = (
        0  # the slot of a change found by a new leader, which proposes nothing beyond it
    )
    pending_members: Members | None = None
    target_slot: int = 0
    caught_up: frozenset[NodeId] = frozenset()
    lag: int = 0  # how many slots were decided while a new voter last caught up

    def on_remove_member(self, ctx: Context, src: NodeId, m: RemoveMember) -> None:
        self.change(ctx, self.members.without(m.name))

    def on_add_learner(self, ctx: Context, src: NodeId, m: AddLearner) -> None:
        if self.members.get(m.name) is None:
            self.change(ctx, self.members.with_member(Member(m.name, "", False, m.address)))

    def change(self, ctx: Context, members: Members) -> None:
        """Propose `members` once a majority of them knows everything decided so far. Until then,
        a later change replaces this one, since a member that has yet to answer may have died.
        Answers already received count for the later change, too."""
        logged = self.pending_members is not None and self.target_slot < 0
        if (
            self.state is not ReplicaState.LEADER
            or self.inherited_change
            or logged
            or members == self.pending_members
        ):
            return ctx.ignore("not the leader, or changing members already")
        if members.version > self.versions_max > 0:
            return ctx.ignore("no changes left")
        if self.pending_members is None:
            self.target_slot, self.caught_up, self.lag = self.decided, frozenset(), 0
        self.pending_members = members
        ctx.broadcast(members.names, CheckProgress(self.target_slot))

    def on_check_progress(self, ctx: Context, src: NodeId, m: CheckProgress) -> None:
        if self.decided < m.slot:
            return ctx.ignore("lags behind")
        ctx.send(src, ProgressAck(m.slot))

    def on_progress_ack(self, ctx: Context, src: NodeId, m: ProgressAck) -> None:
        if self.pending_members is None or m.slot != self.target_slot:
            return ctx.ignore("no change is under way")
        self.caught_up |= {src}
        joining = frozenset(self.pending_members.voters) - frozenset(self.members.voters)
        if not (
            Majority(self.pending_members.voters).won(self.caught_up) and joining <= self.caught_up
        ):
            return
        lag = self.decided - self.target_slot
        if joining and lag and not self.lag <= lag <= 2 * self.lag:
            # Once the new voter counts, decisions may wait for it. So it catches up first, in
            # rounds that get shorter, and again if it has fallen far behind.
            self.target_slot, self.caught_up, self.lag = self.decided, frozenset(), lag
            return ctx.broadcast(self.pending_members.names, CheckProgress(self.target_slot))
        self.target_slot = -1
        self.accept(ctx, value_of(self.pending_members), "")
