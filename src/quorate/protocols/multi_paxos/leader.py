"""The leader of Multi-Paxos: elections, decisions, and linearizable reads."""

from __future__ import annotations

import msgspec

from quorate.kernel import Ballot, Context, Map, NodeId
from quorate.protocols.multi_paxos.follower import BACKOFF_MAX, Follower, ReplicaState
from quorate.protocols.multi_paxos.messages import (
    Accept,
    Accepted,
    Chosen,
    Heartbeat,
    HeartbeatAck,
    InstallSnapshot,
    Leading,
    Learn,
    Nack,
    Prepare,
    Promise,
    Propose,
    ReadIndex,
    ReadIndexReady,
    SteppedDown,
    Vote,
)

HEARTBEAT_MS = (50, 50)


class InFlight(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """An undecided slot of the leader: its value, the client that proposed it, the replicas that
    accepted it."""

    value: bytes
    client: NodeId
    accepted: frozenset[NodeId] = frozenset()


class Replica(Follower):
    """Acceptor and learner for all slots, and leader once a quorum has promised."""

    ballot: Ballot = Ballot()
    nacked_round: int = 0
    promises: frozenset[NodeId] = frozenset()
    reported: Map[int, Vote] = Map()
    in_flight: tuple[InFlight, ...] = ()  # the slots after `decided`, in order
    barrier: int = 0
    active: frozenset[NodeId] = frozenset()
    probe: int = 0
    probe_acks: frozenset[NodeId] = frozenset()
    probed_reads: tuple[int, ...] = ()
    queued_reads: tuple[int, ...] = ()

    @property
    def others(self) -> tuple[NodeId, ...]:
        return tuple([node for node in self.quorums.phase1.nodes if node != self.me])

    @property
    def next_round(self) -> int:
        return max(self.promised.round, self.ballot.round, self.nacked_round) + 1

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "heartbeat":
            self.send_heartbeat(ctx)
        elif self.state is not ReplicaState.LEADER:
            self.campaign(ctx)
        elif self.quorums.phase2.won(self.active | {self.me}):
            self.active = frozenset()
            self.reset_election_timer(ctx)
        else:
            self.follow(ctx, "")  # cut off from a quorum: clients have to find another leader

    def follow(self, ctx: Context, leader: NodeId) -> None:
        if self.state is ReplicaState.LEADER:
            ctx.output(SteppedDown(leader))
            ctx.cancel_timer("heartbeat")
        self.reported = Map()
        self.promises = self.active = self.probe_acks = frozenset()
        self.in_flight = self.probed_reads = self.queued_reads = ()
        Follower.follow(self, ctx, leader)

    # Phase 1, once for all undecided slots.

    def campaign(self, ctx: Context) -> None:
        """Start an election, at an unused ballot.

        The candidate promises its own ballot only together with a quorum: if it hears from the
        leader before that, it follows again, so that a replica that was cut off does not depose the
        leader when it returns.
        """
        round = self.next_round
        if self.rounds_max and round > self.rounds_max:
            return ctx.ignore("no rounds left")
        self.attempts = min(self.attempts + 1, BACKOFF_MAX)
        self.follow(ctx, "")
        self.ballot, self.state = Ballot(round, self.me), ReplicaState.CANDIDATE
        self.promises = frozenset({self.me})
        self.reported = Map((s, v) for s, v in self.votes.items() if s > self.decided)
        ctx.broadcast(self.others, Prepare(self.ballot, self.decided))
        self.lead_if_promised(ctx)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.state is ReplicaState.CANDIDATE and m.ballot < self.ballot:
            return ctx.send(src, Nack(m.ballot, self.ballot))  # otherwise both could give way
        Follower.on_prepare(self, ctx, src, m)

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        if m.ballot != self.ballot or self.state is not ReplicaState.CANDIDATE:
            return ctx.ignore("not the current round")
        self.promises |= {src}
        for slot, vote in m.votes:
            known = self.reported.get(slot)
            if known is None or known < vote:
                self.reported = self.reported.put(slot, vote)
        self.lead_if_promised(ctx)

    def lead_if_promised(self, ctx: Context) -> None:
        if not self.quorums.phase1.won(self.promises):
            return
        self.promised = self.ballot
        reported, self.reported = self.reported, Map()
        self.state, self.leader, self.attempts = ReplicaState.LEADER, self.me, 0
        self.barrier = max((self.decided, *reported))
        ctx.output(Leading(self.promised))
        for slot in range(self.decided + 1, self.barrier + 1):
            vote = reported.get(slot)
            self.accept(ctx, vote.value if vote else b"", "")
        self.send_heartbeat(ctx)

    # Phase 2: one round trip for each slot, any number in parallel.

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        if self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the leader")
        self.accept(ctx, m.value, src if src != self.me else "")

    def accept(self, ctx: Context, value: bytes, client: NodeId) -> None:
        self.in_flight = (*self.in_flight, InFlight(value, client))
        slot = self.decided + len(self.in_flight)
        # It sends the message to itself as well, so that its write is concurrent with the others'.
        ctx.broadcast((*self.others, self.me), Accept(self.promised, slot, value, self.decided))

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        at = m.slot - self.decided - 1
        if m.ballot != self.promised or not 0 <= at < len(self.in_flight):
            return ctx.ignore("not an open slot")
        entry = self.in_flight[at]
        entry = InFlight(entry.value, entry.client, entry.accepted | {src})
        self.in_flight = (*self.in_flight[:at], entry, *self.in_flight[at + 1 :])
        if at == 0:
            self.decide_in_order(ctx)

    def decide_in_order(self, ctx: Context) -> None:
        while self.in_flight and self.quorums.phase2.won(self.in_flight[0].accepted):
            entry = self.in_flight[0]
            self.decide(ctx, self.decided + 1, Vote(self.promised, entry.value))
            if entry.client:
                ctx.send(entry.client, Chosen(self.decided, entry.value))

    def decide(self, ctx: Context, slot: int, vote: Vote) -> None:
        Follower.decide(self, ctx, slot, vote)
        self.in_flight = self.in_flight[1:]

    def on_install_snapshot(self, ctx: Context, src: NodeId, m: InstallSnapshot) -> None:
        before = self.decided
        Follower.on_install_snapshot(self, ctx, src, m)
        self.in_flight = self.in_flight[self.decided - before :]
        self.decide_in_order(ctx)

    def on_learn(self, ctx: Context, src: NodeId, m: Learn) -> None:
        Follower.on_learn(self, ctx, src, m)
        self.decide_in_order(ctx)  # all may have accepted the next slot before

    def on_nack(self, ctx: Context, src: NodeId, m: Nack) -> None:
        if m.ballot != self.ballot or self.state is ReplicaState.FOLLOWER:
            return ctx.ignore("not the current round")
        self.nacked_round = max(self.nacked_round, m.promised.round)
        self.follow(ctx, "")

    def send_heartbeat(self, ctx: Context) -> None:
        """Send a heartbeat, and resend the first undecided value."""
        ctx.set_timer("heartbeat", HEARTBEAT_MS)
        ctx.broadcast(self.others, Heartbeat(self.promised, self.decided, self.probe))
        if self.in_flight:
            self.resend(ctx, self.in_flight[0])

    def resend(self, ctx: Context, entry: InFlight) -> None:
        """Send the first undecided value to those that have not accepted it."""
        silent = tuple(node for node in self.others if node not in entry.accepted)
        ctx.broadcast(silent, Accept(self.promised, self.decided + 1, entry.value, self.decided))

    # Reads: a quorum that answers a heartbeat sent after the read shows that there is no newer
    # leader.

    def on_read_index(self, ctx: Context, src: NodeId, m: ReadIndex) -> None:
        if self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the leader")
        self.queued_reads += (m.tag,)
        if not self.probed_reads:
            self.begin_probe(ctx)

    def begin_probe(self, ctx: Context) -> None:
        self.probed_reads, self.queued_reads = self.queued_reads, ()
        self.probe, self.probe_acks = self.probe + 1, frozenset({self.me})
        ctx.broadcast(self.others, Heartbeat(self.promised, self.decided, self.probe))
        self.answer_reads(ctx)

    def on_heartbeat_ack(self, ctx: Context, src: NodeId, m: HeartbeatAck) -> None:
        if m.ballot != self.promised or self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the current round")
        self.active |= {src}
        if self.probed_reads and m.probe == self.probe:
            self.probe_acks |= {src}
            self.answer_reads(ctx)

    def answer_reads(self, ctx: Context) -> None:
        if not self.quorums.phase2.won(self.probe_acks):
            return
        # Values chosen under earlier leaders, up to the barrier, may be undecided here.
        for tag in self.probed_reads:
            ctx.output(ReadIndexReady(tag, max(self.decided, self.barrier)))
        self.probed_reads = ()
        if self.queued_reads:
            self.begin_probe(ctx)
