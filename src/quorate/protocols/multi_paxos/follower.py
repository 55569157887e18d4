"""The follower of Multi-Paxos: promises, accepts, and learns the decided values."""

from __future__ import annotations

import enum

from quorate.kernel import Actor, Ballot, Context, Flexible, Lazy, Map, NodeId, Stable
from quorate.properties.log import Decided, Installed
from quorate.protocols.multi_paxos.messages import (
    Accept,
    Accepted,
    CatchUp,
    Heartbeat,
    HeartbeatAck,
    InstallSnapshot,
    Learn,
    Nack,
    Prepare,
    Promise,
    Snapshot,
    Truncate,
    Vote,
)

ELECTION_MS = (300, 600)
BACKOFF_MAX = 8
LEARN_MAX = 256
LEARN_BYTES_MAX = 1 << 20


class ReplicaState(enum.Enum):
    """The role of a replica besides acceptor and learner."""

    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"


class Follower(Actor):
    """Acceptor and learner for all slots; starts an election when the leader is silent."""

    quorums: Flexible
    rounds_max: int = 0
    promised: Stable[Ballot] = Ballot()  # otherwise it could break its promise
    votes: Stable[Map[int, Vote]] = Map()  # otherwise a new leader could miss a chosen value
    snapshot: Stable[Snapshot] = Snapshot()  # otherwise the truncated slots would be lost
    decided: Lazy[int] = 0  # not forced: if it is lost, the replica catches up
    state: ReplicaState = ReplicaState.FOLLOWER
    leader: NodeId = ""
    attempts: int = 0

    def on_start(self, ctx: Context, recovered: bool) -> None:
        # Decisions lost with a lazy write are learned again, except those in the snapshot.
        self.decided = max(self.decided, self.snapshot.slot)
        if self.snapshot.slot:
            ctx.output(Installed(self.snapshot.slot, self.snapshot.state))
        for slot in range(self.snapshot.slot + 1, self.decided + 1):
            self.deliver(ctx, slot, self.votes[slot].value)
        self.reset_election_timer(ctx)

    def reset_election_timer(self, ctx: Context) -> None:
        backoff = min(1 + self.attempts, BACKOFF_MAX)
        ctx.set_timer("election", (ELECTION_MS[0] * backoff, ELECTION_MS[1] * backoff))

    def follow(self, ctx: Context, leader: NodeId) -> None:
        """Become a follower, of `leader` if it is known."""
        self.state, self.leader = ReplicaState.FOLLOWER, leader
        self.reset_election_timer(ctx)

    # Acceptor: one promise for all slots, and a vote in each.

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if m.ballot < self.promised:
            return ctx.send(src, Nack(m.ballot, self.promised))
        if m.ballot == self.promised:
            return ctx.ignore("already promised")
        if m.after < self.snapshot.slot:
            # The votes in truncated slots are gone, so that it sends its snapshot instead of a
            # promise.
            return ctx.send(src, InstallSnapshot(self.snapshot.slot, self.snapshot.state))
        self.promised = m.ballot
        self.follow(ctx, "")
        votes = tuple((slot, vote) for slot, vote in self.votes.sorted() if slot > m.after)
        ctx.send(src, Promise(m.ballot, votes))

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        if self.accept_leader(ctx, src, m.ballot):
            if m.slot > self.snapshot.slot:
                self.votes = self.votes.put(m.slot, Vote(m.ballot, m.value))
            ctx.send(src, Accepted(m.ballot, m.slot))
            self.learn(ctx, m.ballot, m.decided)

    def accept_leader(self, ctx: Context, src: NodeId, ballot: Ballot) -> bool:
        """Follow the leader of `ballot`; return False if a higher ballot was promised."""
        if ballot != self.promised or self.leader != ballot.proposer:
            if ballot < self.promised:
                ctx.send(src, Nack(ballot, self.promised))
                return False
            self.promised = ballot
            self.follow(ctx, ballot.proposer)
        return True

    # Learner: decisions arrive with the leader's next message; missing ones are requested.

    def decide(self, ctx: Context, slot: int, vote: Vote) -> None:
        if vote.ballot > self.promised:  # or an earlier leader could still have its value accepted
            self.promised = vote.ballot
            self.follow(ctx, "")
        if self.votes.get(slot) != vote:
            self.votes = self.votes.put(slot, vote)
        self.decided = slot
        self.deliver(ctx, slot, vote.value)

    def deliver(self, ctx: Context, slot: int, value: bytes) -> None:
        ctx.output(Decided(slot, value))

    def learn(self, ctx: Context, ballot: Ballot, decided: int) -> None:
        """Decide the slots up to `decided` that were accepted at `ballot`."""
        while self.decided < decided:
            vote = self.votes.get(self.decided + 1)
            if vote is None or vote.ballot != ballot:
                return  # a vote at a lower ballot need not be the chosen value
            self.decided += 1
            self.deliver(ctx, self.decided, vote.value)

    def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
        if not self.accept_leader(ctx, src, m.ballot):
            return
        self.attempts = 0
        self.reset_election_timer(ctx)
        ctx.send(src, HeartbeatAck(m.ballot, m.probe))
        self.learn(ctx, m.ballot, m.decided)
        if self.decided < m.decided:
            self.catch_up(ctx, src)

    def catch_up(self, ctx: Context, src: NodeId) -> None:
        ctx.send(src, CatchUp(self.decided))

    def on_catch_up(self, ctx: Context, src: NodeId, m: CatchUp) -> None:
        if m.after < self.snapshot.slot:
            ctx.send(src, InstallSnapshot(self.snapshot.slot, self.snapshot.state))
        first = max(m.after, self.snapshot.slot) + 1
        values, room = [], LEARN_BYTES_MAX
        for slot in range(first, min(self.decided + 1, first + LEARN_MAX)):
            values.append((slot, self.votes[slot].value))
            room -= len(values[-1][1])
            if room < 0:
                break
        ctx.send(src, Learn(self.promised, tuple(values), self.decided))

    def on_learn(self, ctx: Context, src: NodeId, m: Learn) -> None:
        before = self.decided
        for slot, value in m.values:
            if slot == self.decided + 1:
                self.decide(ctx, slot, Vote(m.ballot, value))
        if before < self.decided < m.decided:
            ctx.send(src, CatchUp(self.decided))

    # Snapshots: the host provides the state after a prefix of the log, which is truncated.

    def on_truncate(self, ctx: Context, src: NodeId, m: Truncate) -> None:
        if not self.snapshot.slot < m.slot <= self.decided:
            return ctx.ignore("nothing to truncate")
        self.use_snapshot(Snapshot(m.slot, m.state))

    def on_install_snapshot(self, ctx: Context, src: NodeId, m: InstallSnapshot) -> None:
        if m.slot <= self.decided:
            return ctx.ignore("nothing new in this state")
        self.use_snapshot(Snapshot(m.slot, m.state))
        self.decided = m.slot
        ctx.output(Installed(m.slot, m.state))

    def use_snapshot(self, snapshot: Snapshot) -> None:
        self.snapshot = snapshot
        self.votes = self.votes.drop([slot for slot in self.votes if slot <= snapshot.slot])
