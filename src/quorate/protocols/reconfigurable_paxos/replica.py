"""The replica of Reconfigurable Multi-Paxos: members change through the log, and leaders stay."""

from __future__ import annotations

from quorate.kernel import Context, Map, NodeId, Stable
from quorate.protocols import multi_paxos
from quorate.protocols.multi_paxos import (
    Accept,
    CatchUp,
    Heartbeat,
    InFlight,
    InstallSnapshot,
    Prepare,
    Propose,
    ReadIndex,
    ReplicaState,
    Snapshot,
    Truncate,
)
from quorate.protocols.multi_paxos.follower import BACKOFF_MAX, ELECTION_MS
from quorate.protocols.reconfigurable_paxos.members import (
    CheckProgress,
    MembersChanged,
    PreVote,
    PreVoteGranted,
    SnapshotNeeded,
    SnapshotRestored,
    TimeoutNow,
    TransferLeadership,
    members_in,
    value_of,
)
from quorate.protocols.reconfigurable_paxos.seating import Seated

BEATS_MAX = 64
BEHIND_MAX = 16
"""The most slots that a candidate may lack. If it lacks more, another node should lead."""


class Replica(Seated):
    """A member: votes once its disk has a seat, and leads only if a majority misses the leader."""

    served: bool = False
    pre_votes: frozenset[NodeId] = frozenset()
    leader_late: bool = False
    backoff: int = 0
    backoff_max: int = 8
    last_change: Stable[int] = (
        0  # slot of the last change; otherwise members may wait for removed ones
    )
    retry_slot: int = -1
    retry_beats: int = 0

    def begin(self, ctx: Context, incarnation: str) -> None:
        Seated.begin(self, ctx, incarnation)
        if self.ready:  # it is the only voter
            self.campaign(ctx)

    # Leaders stay: a silent leader is replaced only if a majority misses it (Ongaro 2014, section
    # 9.6). The later heartbeats arrive, the more patient the followers become.

    def reset_election_timer(self, ctx: Context) -> None:
        backoff = 1 + min(self.attempts + self.backoff, BACKOFF_MAX)
        share = 2 if self.leader else 1  # after half of the time, the leader is noted as late
        least, most = ELECTION_MS
        ctx.set_timer("election", (least * backoff // share, most * backoff // share))

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "greet":
            return self.greet(ctx)
        if timer == "election":
            if self.state is ReplicaState.LEADER and self.quorums.phase2.won(
                self.active | {self.me}
            ):
                self.leader_in_touch()
            elif self.leader and not self.leader_late:
                self.leader_late = True
                return self.reset_election_timer(ctx)
        multi_paxos.Replica.on_timer(self, ctx, timer)

    def leader_in_touch(self) -> None:
        """Called when the leader is in touch. If it was late, be more patient from now on."""
        if self.leader_late:
            self.leader_late, self.backoff = False, min(self.backoff + 1, self.backoff_max)

    def campaign(self, ctx: Context) -> None:
        self.leader_late = False
        self.follow(ctx, "")
        if not self.ready:
            return self.ask_for_members(ctx)
        if self.next_round > self.rounds_max > 0:
            return ctx.ignore("no rounds left")
        self.pre_votes = frozenset({self.me})
        ctx.broadcast(self.others, PreVote(self.promised, self.decided))
        self.campaign_if_granted(ctx)

    def on_pre_vote(self, ctx: Context, src: NodeId, m: PreVote) -> None:
        if self.ready and not self.leader and self.decided <= m.decided + BEHIND_MAX:
            return ctx.send(src, PreVoteGranted(m.ballot))
        if self.decided == m.decided:
            return ctx.ignore("still hears from the leader")
        # Perhaps only the link between the leader and `src` is broken. Or `src` lacks so much that
        # another should lead, or it has not heard that this node no longer has a vote.
        self.on_catch_up(ctx, src, CatchUp(m.decided))

    def on_pre_vote_granted(self, ctx: Context, src: NodeId, m: PreVoteGranted) -> None:
        if m.ballot != self.promised or self.leader or self.state is not ReplicaState.FOLLOWER:
            return ctx.ignore("an earlier canvass")
        self.pre_votes |= {src}
        self.campaign_if_granted(ctx)

    def campaign_if_granted(self, ctx: Context) -> None:
        if self.quorums.phase1.won(self.pre_votes):
            multi_paxos.Replica.campaign(self, ctx)

    def on_transfer_leadership(self, ctx: Context, src: NodeId, m: TransferLeadership) -> None:
        if self.state is not ReplicaState.LEADER or m.to not in self.others:
            return ctx.ignore("not the leader, or not a voter")
        ctx.send(m.to, TimeoutNow(self.promised))

    def on_timeout_now(self, ctx: Context, src: NodeId, m: TimeoutNow) -> None:
        if not self.ready or m.ballot != self.promised or src != self.leader:
            return ctx.ignore("not from the leader")
        multi_paxos.Replica.campaign(self, ctx)

    # A node whose disk has no seat casts no votes, but learns.

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if not self.votes_now():
            return ctx.ignore("has no vote")
        if self.decided > m.after + BEHIND_MAX:  # the candidate was asked to take over
            return ctx.ignore("another should lead")
        if m.ballot > self.promised:  # a candidate with a slow disk needs time to win
            self.attempts = max(self.attempts, min(self.attempts + 1, self.backoff_max))
        multi_paxos.Replica.on_prepare(self, ctx, src, m)

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        if not self.votes_now():
            return ctx.ignore("has no vote")
        multi_paxos.Replica.on_accept(self, ctx, src, m)

    def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
        if m.ballot >= self.promised:
            if src == self.leader:
                self.leader_in_touch()
            self.leader_late = False
        if self.votes_now():
            return multi_paxos.Replica.on_heartbeat(self, ctx, src, m)
        if m.ballot < self.promised:
            return ctx.ignore("an earlier leader")
        self.promised = m.ballot  # before it may vote, since earlier leaders may still send Accept
        self.follow(ctx, src)
        if self.decided < m.decided:
            self.catch_up(ctx, src)

    def retry_due(self) -> bool:
        """Return whether to request or send the next slot again: less and less often, since it may
        take long to arrive, or find no room there."""
        if self.retry_slot != self.decided:
            self.retry_slot, self.retry_beats = self.decided, 0
        self.retry_beats += 1
        return self.retry_beats > 1 and not (
            self.retry_beats & (self.retry_beats - 1) and self.retry_beats % BEATS_MAX
        )

    def resend(self, ctx: Context, entry: InFlight) -> None:
        if self.retry_due():
            multi_paxos.Replica.resend(self, ctx, entry)

    # The log: missing slots are requested once at a time, and the host fetches states.

    def catch_up(self, ctx: Context, src: NodeId) -> None:
        if self.fetching:
            return ctx.ignore("its host is fetching a state")
        if not self.retry_due():
            return ctx.ignore("the missing slots may be on their way")
        multi_paxos.Replica.catch_up(self, ctx, src)

    def on_truncate(self, ctx: Context, src: NodeId, m: Truncate) -> None:
        if not self.served:  # the members are the only state
            if m.slot < self.last_change:
                return ctx.ignore("members have changed since")
            m = Truncate(m.slot, value_of(self.members))
        multi_paxos.Replica.on_truncate(self, ctx, src, m)

    def on_install_snapshot(self, ctx: Context, src: NodeId, m: InstallSnapshot) -> None:
        if not self.served:
            self.adopt(ctx, members_in(m.state))  # they decide the slots after it
            return multi_paxos.Replica.on_install_snapshot(self, ctx, src, m)
        if m.slot <= self.decided or self.fetching:
            return ctx.ignore("nothing new in this state")
        self.fetching = True
        ctx.output(SnapshotNeeded(m.slot, src))

    def on_snapshot_restored(self, ctx: Context, src: NodeId, m: SnapshotRestored) -> None:
        self.fetching = False
        if m.slot <= self.decided:
            return ctx.ignore("nothing new in this state")
        self.in_flight, self.decided = self.in_flight[m.slot - self.decided :], m.slot
        self.use_snapshot(Snapshot(m.slot, m.members))
        self.adopt(ctx, members_in(m.members))
        self.decide_in_order(ctx)

    def deliver(self, ctx: Context, slot: int, value: bytes) -> None:
        change = members_in(value)
        if change is not None:
            ctx.output(MembersChanged(slot, value))
            self.adopt(ctx, change)
            self.last_change, self.pending_members = slot, None
        multi_paxos.Replica.deliver(self, ctx, slot, b"" if change else value)

    # A new leader completes a change found in the log, then stands again before the new voters.

    def lead_if_promised(self, ctx: Context) -> None:
        changes = [s for s, v in self.reported.items() if s > self.decided and members_in(v.value)]
        if changes and self.quorums.phase1.won(self.promises):
            self.inherited_change = min(changes)
            self.reported = Map(
                (s, v) for s, v in self.reported.items() if s <= self.inherited_change
            )
        attempts = self.attempts
        multi_paxos.Replica.lead_if_promised(self, ctx)
        if self.state is ReplicaState.LEADER and self.votes_now():  # others may not know it yet
            self.backoff = min(self.backoff + attempts - 1, self.backoff_max)

    def decide_in_order(self, ctx: Context) -> None:
        multi_paxos.Replica.decide_in_order(self, ctx)
        if self.inherited_change and self.decided >= self.inherited_change:
            return multi_paxos.Replica.campaign(self, ctx)
        if self.state is ReplicaState.LEADER and not self.ready:  # it has removed itself
            ctx.broadcast(self.others, Heartbeat(self.promised, self.decided, self.probe))
            self.follow(ctx, "")

    def follow(self, ctx: Context, leader: NodeId) -> None:
        self.inherited_change, self.pending_members = 0, None
        if leader and leader != self.leader:
            # The new leader may be quicker than the last, unless elections have failed.
            backoff = self.backoff // (2 if self.attempts < 2 else 1)
            self.backoff = min(backoff + max(self.attempts - 1, 0), self.backoff_max)
        multi_paxos.Replica.follow(self, ctx, leader)

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        if self.inherited_change:
            return ctx.ignore("a change of members comes first")
        multi_paxos.Replica.on_propose(self, ctx, src, m)

    def on_read_index(self, ctx: Context, src: NodeId, m: ReadIndex) -> None:
        if self.inherited_change:
            return ctx.ignore("a change of members comes first")
        multi_paxos.Replica.on_read_index(self, ctx, src, m)

    def send_heartbeat(self, ctx: Context) -> None:
        multi_paxos.Replica.send_heartbeat(self, ctx)
        self.answer_reads(ctx)  # those that have not answered may no longer be members
        learners = tuple([n for n in self.members.names if n not in self.others and n != self.me])
        ctx.broadcast(learners, Heartbeat(self.promised, self.decided, self.probe))
        if self.pending_members is not None and self.target_slot >= 0:
            ctx.broadcast(self.pending_members.names, CheckProgress(self.target_slot))
