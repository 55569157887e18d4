"""The replica of Multi-Paxos with master leases."""

from __future__ import annotations

from quorate.kernel import Context, Message, NodeId, Timed
from quorate.properties.lease import Used, lease_ms
from quorate.protocols import multi_paxos
from quorate.protocols.multi_paxos import Accept, ReplicaState


class Get(Message, frozen=True):
    """Client → replica: reads the register."""

    tag: int


class Got(Message, frozen=True):
    """Leader → client: the value of the register."""

    tag: int
    value: bytes | None


class Replica(multi_paxos.Replica, Timed, kw_only=True):
    """A replica of Multi-Paxos that grants a master lease with each acceptance."""

    term_ms: int
    drift_ppm: int
    granted_ms: int = 0  # by its own clock: until then it helps no other leader
    until_ms: int = 0  # by its own clock: the end of its master lease
    asked_ms: int = 0
    asked_slot: int = 0  # the lease is renewed once this slot is decided
    gets: frozenset[tuple[NodeId, int]] = frozenset()

    # Granting: each acceptance grants a lease.

    def on_start(self, ctx: Context, recovered: bool) -> None:
        if recovered:  # the grant is forgotten, and may have up to a term left
            self.granted_ms = ctx.at_ms + self.term_ms
        multi_paxos.Replica.on_start(self, ctx, recovered)

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        multi_paxos.Replica.on_accept(self, ctx, src, m)
        if m.ballot == self.promised:
            self.granted_ms = ctx.at_ms + self.term_ms

    def grants(self, ctx: Context, candidate: NodeId) -> bool:
        """Return whether this replica's grants permit `candidate` to lead."""
        return ctx.at_ms >= self.granted_ms or candidate == self.promised.proposer

    def campaign(self, ctx: Context) -> None:
        if not self.grants(ctx, self.me):
            self.reset_election_timer(ctx)
            return ctx.ignore("granted to another")
        multi_paxos.Replica.campaign(self, ctx)

    def on_prepare(self, ctx: Context, src: NodeId, m: multi_paxos.Prepare) -> None:
        if not self.grants(ctx, m.ballot.proposer):
            return ctx.send(src, multi_paxos.Nack(m.ballot, self.promised))
        multi_paxos.Replica.on_prepare(self, ctx, src, m)

    # Acquiring: a quorum of acceptances gives the leader a lease from the time of its request.

    def renew(self, ctx: Context) -> None:
        if self.asked_slot <= self.decided:
            self.asked_slot, self.asked_ms = self.decided + len(self.in_flight) + 1, ctx.at_ms
            self.accept(ctx, b"", "")

    def decide_in_order(self, ctx: Context) -> None:
        before = self.decided
        multi_paxos.Replica.decide_in_order(self, ctx)
        if before < self.asked_slot <= self.decided:
            self.until_ms = self.asked_ms + lease_ms(self.term_ms, self.drift_ppm)
            gets, self.gets = self.gets, frozenset()
            for client, tag in sorted(gets):
                self.on_get(ctx, client, Get(tag))

    def follow(self, ctx: Context, leader: NodeId) -> None:
        self.until_ms, self.asked_slot, self.gets = 0, 0, frozenset()
        multi_paxos.Replica.follow(self, ctx, leader)

    # Reading: during the lease no other leader can decide anything.

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "election" and self.is_master(ctx):
            return self.reset_election_timer(ctx)  # it stays the master even if it is cut off
        multi_paxos.Replica.on_timer(self, ctx, timer)

    def is_master(self, ctx: Context) -> bool:
        return self.state is ReplicaState.LEADER and ctx.at_ms < self.until_ms

    def on_get(self, ctx: Context, src: NodeId, m: Get) -> None:
        if self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the leader")
        if self.is_master(ctx):
            ctx.output(Used(self.promised))
            ctx.send(src, Got(m.tag, self.register()))
        else:
            self.gets |= {(src, m.tag)}
        if ctx.at_ms >= self.until_ms - self.term_ms // 2:
            self.renew(ctx)

    def on_read_index(self, ctx: Context, src: NodeId, m: multi_paxos.ReadIndex) -> None:
        if self.is_master(ctx):
            return ctx.output(multi_paxos.ReadIndexReady(m.tag, self.decided))
        multi_paxos.Replica.on_read_index(self, ctx, src, m)

    def register(self) -> bytes | None:
        """The last value in the log; a duplicate of an earlier value has no effect."""
        slots = range(1, self.decided + 1)
        values = dict.fromkeys([None, *(self.votes[slot].value or None for slot in slots)])
        return list(values)[-1]
