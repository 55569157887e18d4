"""The Multi-Paxos replica: acceptor, learner and, once elected, leader.

The examples in the comments use three replicas, n1 to n3.
"""

import enum

import msgspec

from quorate.kernel import Actor, Ballot, Context, Flexible, Lazy, Map, NodeId, Stable
from quorate.properties.log import Decided, Installed
from quorate.protocols.paxos.multi_paxos.messages import (
    Accept,
    Accepted,
    CatchUp,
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
    Snapshot,
    SteppedDown,
    Truncate,
    Vote,
)

HEARTBEAT_MS = 50
ELECTION_MS = 300
"""The minimum election timeout. Each timeout is random, between this value and twice this value."""
BACKOFF_MAX = 8
"""The largest factor by which failed elections stretch the election timeout."""
LEARN_MAX = 256
"""The maximum number of values in one `Learn`."""
LEARN_BYTES_MAX = 1 << 20
NO_OP = b""
"""The value with which a new leader fills a gap in the log."""


class ReplicaState(enum.Enum):
    """Whether a replica follows, seeks election or leads. It is always acceptor and learner too."""

    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"


class InFlight(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """A value that the leader has proposed and not yet decided."""

    value: bytes
    client: NodeId  # notified when the value is chosen; "" if nobody waits for that
    accepted: frozenset[NodeId] = frozenset()


class Replica(Actor):
    """Acceptor and learner for all slots, and leader once a quorum has promised."""

    quorums: Flexible
    rounds_max: int = 0  # bounds the state space for the checker; 0: unlimited

    # As acceptor and learner. The promise and the votes are on disk before they are announced.
    #
    # Suppose that n3 promises ballot 2 to n2, which learns from it that slot 1 is free. If n3
    # forgot the promise in a crash, it could accept n1's value for slot 1 at ballot 1, and then
    # n2's at ballot 2: both would be chosen. Likewise, if n3 forgot the vote with which n1's value
    # was chosen, n2 could be elected by n3 without hearing of that value, and overwrite it.
    promised: Stable[Ballot] = Ballot()
    votes: Stable[Map[int, Vote]] = Map()
    snapshot: Stable[Snapshot] = Snapshot()  # replaces the votes of the truncated slots
    decided: Lazy[int] = 0  # needs no fsync: if it is lost, the replica catches up
    state: ReplicaState = ReplicaState.FOLLOWER
    leader: NodeId = ""

    # As candidate.
    attempts: int = 0  # elections since there last was a leader
    ballot: Ballot = Ballot()
    nacked_round: int = 0  # the highest round that a Nack has reported
    promises: frozenset[NodeId] = frozenset()
    reported: Map[int, Vote] = Map()  # the highest vote that the promises report for each slot

    # As leader.
    in_flight: tuple[InFlight, ...] = ()  # the slots after `decided`, in order
    barrier: int = 0  # the last slot in which an earlier leader may have had a value chosen
    active: frozenset[NodeId] = frozenset()  # have responded since the last election timeout
    probe: int = 0  # numbers the rounds of heartbeats that confirm reads
    probe_acks: frozenset[NodeId] = frozenset()
    probed_reads: tuple[int, ...] = ()  # the tags of the reads that the current probe confirms
    queued_reads: tuple[int, ...] = ()  # arrived after the probe was sent, so need the next one

    @property
    def acceptor(self) -> NodeId:
        """The id under which this replica proposes ballots, and under which quorums count its
        responses. As long as each replica keeps its disk, its name can serve as that id."""
        return self.me

    @property
    def others(self) -> tuple[NodeId, ...]:
        """The voting replicas other than this replica."""
        return tuple([node for node in self.quorums.phase1.nodes if node != self.me])

    @property
    def next_round(self) -> int:
        """A round higher than any that this replica has heard of."""
        return max(self.promised.round, self.ballot.round, self.nacked_round) + 1

    @property
    def quorum_is_active(self) -> bool:
        """Whether a quorum has responded to this leader since the last election timeout."""
        return self.quorums.phase2.won(self.active | {self.acceptor})

    def on_start(self, ctx: Context, recovered: bool) -> None:
        # Decisions lost with a lazy write are learned again, except those in the snapshot.
        self.decided = max(self.decided, self.snapshot.slot)
        if self.snapshot.slot:
            ctx.output(Installed(self.snapshot.slot, self.snapshot.state))
        for slot in range(self.snapshot.slot + 1, self.decided + 1):
            self.deliver(ctx, slot, self.votes[slot].value)
        self.reset_election_timer(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "heartbeat":
            self.send_heartbeat(ctx)
        elif self.state is not ReplicaState.LEADER:
            self.campaign(ctx)
        elif self.quorum_is_active:
            self.active = frozenset()
            self.reset_election_timer(ctx)
        else:
            self.follow(ctx, "")  # cut off from a quorum: clients have to find another leader

    def reset_election_timer(self, ctx: Context) -> None:
        """Restart the timer. Failed elections lengthen it, so that rival candidates drift apart."""
        shortest = ELECTION_MS * min(1 + self.attempts, BACKOFF_MAX)
        ctx.set_timer("election", (shortest, 2 * shortest))

    def follow(self, ctx: Context, leader: NodeId) -> None:
        """Become a follower of `leader`, or of nobody if that is ""."""
        if self.state is ReplicaState.LEADER:
            ctx.output(SteppedDown(leader))
            ctx.cancel_timer("heartbeat")
        self.state = ReplicaState.FOLLOWER
        self.leader = leader
        self.promises = frozenset()
        self.reported = Map()
        self.in_flight = ()
        self.active = frozenset()
        self.probe_acks = frozenset()
        self.probed_reads = ()
        self.queued_reads = ()
        self.reset_election_timer(ctx)

    # Phase 1, once for all undecided slots.

    def campaign(self, ctx: Context) -> None:
        """Try to become the leader, because no leader was heard from for an election timeout."""
        self.start_election(ctx)

    def start_election(self, ctx: Context) -> None:
        """Ask for promises at an unused ballot.

        The candidate promises its own ballot only once a quorum has. If it hears from the leader
        before that, it becomes a follower again, so a replica that was partitioned does not depose
        the leader when it returns.
        """
        round = self.next_round
        if self.rounds_max and round > self.rounds_max:
            return ctx.ignore("no rounds left")
        self.attempts = min(self.attempts + 1, BACKOFF_MAX)
        self.follow(ctx, "")
        self.state = ReplicaState.CANDIDATE
        self.ballot = Ballot(round, self.acceptor)
        self.promises = frozenset({self.acceptor})
        self.reported = Map(
            (slot, vote) for slot, vote in self.votes.items() if slot > self.decided
        )
        ctx.broadcast(self.others, Prepare(self.ballot, self.decided))
        self.lead_if_promised(ctx)

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.state is ReplicaState.CANDIDATE and m.ballot < self.ballot:
            # Otherwise two candidates could each yield to the other, and neither would be elected.
            return ctx.send(src, Nack(m.ballot, self.ballot))
        if m.ballot < self.promised:
            return ctx.send(src, Nack(m.ballot, self.promised))
        if m.ballot == self.promised:
            return ctx.ignore("already promised")
        if m.after < self.snapshot.slot:
            # The votes of truncated slots are gone, so a promise could not report them. If n1 and
            # n3 had chosen a value for slot 1 and n3 had truncated it, n2 would take n3's silence
            # to mean that slot 1 is free. The candidate has to catch up first.
            return ctx.send(src, InstallSnapshot(self.snapshot.slot, self.snapshot.state))
        self.promised = m.ballot
        self.follow(ctx, "")
        # Report every slot that the candidate has not decided, including those decided here.
        votes = tuple((slot, vote) for slot, vote in self.votes.sorted() if slot > m.after)
        ctx.send(src, Promise(m.ballot, votes, self.acceptor))

    def on_promise(self, ctx: Context, src: NodeId, m: Promise) -> None:
        # A promise counts only for its own ballot. n3's promise for n1's ballot 1 reports no votes,
        # and is delayed. In the meantime n2 has a value chosen with n3's vote. If n1 counted the
        # old promise for its next ballot, it would lead without knowing of that value.
        if m.ballot != self.ballot or self.state is not ReplicaState.CANDIDATE:
            return ctx.ignore("not the current round")
        self.promises |= {m.acceptor}
        for slot, vote in m.votes:
            known = self.reported.get(slot)
            if known is None or known < vote:
                self.reported = self.reported.put(slot, vote)
        self.lead_if_promised(ctx)

    def lead_if_promised(self, ctx: Context) -> None:
        """Become leader if a quorum has promised, and re-propose whatever may have been chosen."""
        if not self.quorums.phase1.won(self.promises):
            return
        ctx.require(self.ballot >= self.promised, "the promised ballot never decreases")
        reported = self.reported
        self.reported = Map()
        self.promised = self.ballot
        self.state = ReplicaState.LEADER
        self.leader = self.me
        self.attempts = 0
        self.barrier = max((self.decided, *reported))
        ctx.output(Leading(self.promised))
        # The previous leader may have had a value chosen, told its client, and crashed before any
        # other replica learned of it. A quorum has voted for that value, so one of the promises
        # reports it, and no vote at a higher ballot has another value. Proposing the highest vote
        # of each slot therefore preserves everything that was chosen.
        for slot in range(self.decided + 1, self.barrier + 1):
            vote = reported.get(slot)
            self.propose(ctx, vote.value if vote else NO_OP)
        self.send_heartbeat(ctx)

    def on_nack(self, ctx: Context, src: NodeId, m: Nack) -> None:
        if m.ballot != self.ballot or self.state is ReplicaState.FOLLOWER:
            return ctx.ignore("not the current round")
        self.nacked_round = max(self.nacked_round, m.promised.round)
        self.follow(ctx, "")

    # Phase 2: one round trip for each slot, any number in parallel.

    def on_propose(self, ctx: Context, src: NodeId, m: Propose) -> None:
        if self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the leader")
        self.propose(ctx, m.value, src if src != self.me else "")

    def propose(self, ctx: Context, value: bytes, client: NodeId = "") -> None:
        """Ask the voters to accept `value` in the next free slot."""
        ctx.require(self.state is ReplicaState.LEADER, "only the leader proposes values")
        self.in_flight = (*self.in_flight, InFlight(value, client))
        slot = self.decided + len(self.in_flight)
        # The leader votes by a message to itself, so that its fsync runs alongside the others'.
        ctx.broadcast((*self.others, self.me), Accept(self.promised, slot, value, self.decided))

    def on_accept(self, ctx: Context, src: NodeId, m: Accept) -> None:
        if not self.accept_leader(ctx, src, m.ballot):
            return
        if m.slot > self.snapshot.slot:
            self.votes = self.votes.put(m.slot, Vote(m.ballot, m.value))
        ctx.send(src, Accepted(m.ballot, m.slot, self.acceptor))
        self.learn(ctx, m.ballot, m.decided)

    def accept_leader(self, ctx: Context, src: NodeId, ballot: Ballot) -> bool:
        """Follow the leader of `ballot`, or send a Nack and return False if `ballot` is too low."""
        if ballot == self.promised and self.leader == src:
            return True
        # n2 was elected with this replica's promise, and saw that slot 5 was free. If the deposed
        # n1 could still get a vote for slot 5 here, its value and n2's could both be chosen.
        if ballot < self.promised:
            ctx.send(src, Nack(ballot, self.promised))
            return False
        self.promised = ballot
        self.follow(ctx, src)
        return True

    def on_accepted(self, ctx: Context, src: NodeId, m: Accepted) -> None:
        index = m.slot - self.decided - 1
        if m.ballot != self.promised or not 0 <= index < len(self.in_flight):
            return ctx.ignore("not an open slot")
        entry = self.in_flight[index]
        entry = InFlight(entry.value, entry.client, entry.accepted | {m.acceptor})
        self.in_flight = (*self.in_flight[:index], entry, *self.in_flight[index + 1 :])
        if index == 0:
            self.decide_in_order(ctx)

    def decide_in_order(self, ctx: Context) -> None:
        """Decide the values in flight, up to the first one that lacks a quorum."""
        while self.in_flight and self.quorums.phase2.won(self.in_flight[0].accepted):
            entry = self.in_flight[0]
            self.decide(ctx, self.decided + 1, Vote(self.promised, entry.value))
            if entry.client:
                ctx.send(entry.client, Chosen(self.decided, entry.value))

    # Learning: decisions arrive with the leader's next message, and missing ones are requested.

    def decide(self, ctx: Context, slot: int, vote: Vote) -> None:
        """Record that `vote` was chosen in `slot`, the first undecided one."""
        ctx.require(slot == self.decided + 1, "slots are decided in order")
        # A replica can learn a value from a leader that it has promised nothing. Unless it raised
        # its promise, a delayed Accept from an earlier leader would overwrite the decided value.
        if vote.ballot > self.promised:
            self.promised = vote.ballot
            self.follow(ctx, "")
        if self.votes.get(slot) != vote:
            self.votes = self.votes.put(slot, vote)
        self.decided = slot
        self.deliver(ctx, slot, vote.value)
        self.in_flight = self.in_flight[1:]

    def deliver(self, ctx: Context, slot: int, value: bytes) -> None:
        """Hand a decided value to the host."""
        ctx.output(Decided(slot, value))

    def learn(self, ctx: Context, ballot: Ballot, decided: int) -> None:
        """Decide the slots up to `decided` that were accepted at `ballot`."""
        while self.decided < decided:
            vote = self.votes.get(self.decided + 1)
            # The leader announces only how far the log is decided, not the values. If n1 got this
            # replica's vote for A in slot 5 and was deposed, and n2 had B chosen there without this
            # replica, then "slot 5 is decided" refers to B. Only a vote at the leader's own ballot
            # is known to have the leader's value; the others are fetched with `CatchUp`.
            if vote is None or vote.ballot != ballot:
                return
            self.decided += 1
            self.deliver(ctx, self.decided, vote.value)

    def catch_up(self, ctx: Context, src: NodeId) -> None:
        """Ask `src` for the decided values that this replica lacks."""
        ctx.send(src, CatchUp(self.decided))

    def on_catch_up(self, ctx: Context, src: NodeId, m: CatchUp) -> None:
        if m.after < self.snapshot.slot:
            ctx.send(src, InstallSnapshot(self.snapshot.slot, self.snapshot.state))
        first = max(m.after, self.snapshot.slot) + 1
        values = []
        size = 0
        for slot in range(first, min(self.decided + 1, first + LEARN_MAX)):
            value = self.votes[slot].value
            values.append((slot, value))
            size += len(value)
            if size > LEARN_BYTES_MAX:
                break
        ctx.send(src, Learn(self.promised, tuple(values), self.decided))

    def on_learn(self, ctx: Context, src: NodeId, m: Learn) -> None:
        before = self.decided
        for slot, value in m.values:
            if slot == self.decided + 1:
                self.decide(ctx, slot, Vote(m.ballot, value))
        # Asking again without progress would bring the same response, as fast as the link allows.
        if before < self.decided < m.decided:
            ctx.send(src, CatchUp(self.decided))
        self.decide_in_order(ctx)  # a quorum may have accepted the next slot already

    # Heartbeats.

    def reset_heartbeat_timer(self, ctx: Context) -> None:
        """Schedule the next heartbeat."""
        ctx.set_timer("heartbeat", (HEARTBEAT_MS, HEARTBEAT_MS))

    def send_heartbeat(self, ctx: Context) -> None:
        """Send a heartbeat, and resend the first undecided value."""
        self.reset_heartbeat_timer(ctx)
        ctx.broadcast(self.others, Heartbeat(self.promised, self.decided, self.probe))
        if self.in_flight:
            self.resend(ctx, self.in_flight[0])

    def resend(self, ctx: Context, entry: InFlight) -> None:
        """Send the first undecided value to the replicas that have not accepted it."""
        silent = tuple(node for node in self.others if node not in entry.accepted)
        ctx.broadcast(silent, Accept(self.promised, self.decided + 1, entry.value, self.decided))

    def on_heartbeat(self, ctx: Context, src: NodeId, m: Heartbeat) -> None:
        if not self.accept_leader(ctx, src, m.ballot):
            return
        self.attempts = 0
        self.reset_election_timer(ctx)
        ctx.send(src, HeartbeatAck(m.ballot, m.probe, self.acceptor))
        self.learn(ctx, m.ballot, m.decided)
        if self.decided < m.decided:
            self.catch_up(ctx, src)

    def on_heartbeat_ack(self, ctx: Context, src: NodeId, m: HeartbeatAck) -> None:
        if m.ballot != self.promised or self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the current round")
        self.active |= {m.acceptor}
        if self.probed_reads and m.probe == self.probe:
            self.probe_acks |= {m.acceptor}
            self.release_reads(ctx)

    # Read index. A leader cannot serve a read from its own state alone: n1 may be partitioned and
    # still believe that it leads, while n2 has been elected and has acknowledged newer writes. If a
    # quorum acknowledges a heartbeat that was sent after the read arrived, there was no newer
    # leader at the time of the read. An earlier heartbeat proves nothing, so a read that arrives
    # during a probe waits for the next one.

    def on_read_index(self, ctx: Context, src: NodeId, m: ReadIndex) -> None:
        if self.state is not ReplicaState.LEADER:
            return ctx.ignore("not the leader")
        self.queued_reads += (m.tag,)
        if not self.probed_reads:
            self.begin_probe(ctx)

    def begin_probe(self, ctx: Context) -> None:
        """Send heartbeats to confirm that this replica still leads, as the queued reads require."""
        self.probed_reads = self.queued_reads
        self.queued_reads = ()
        self.probe += 1
        self.probe_acks = frozenset({self.acceptor})
        ctx.broadcast(self.others, Heartbeat(self.promised, self.decided, self.probe))
        self.release_reads(ctx)  # the leader may be the only voter

    def release_reads(self, ctx: Context) -> None:
        """Let waiting reads proceed if a quorum has acknowledged the heartbeats sent for them."""
        if not self.quorums.phase2.won(self.probe_acks):
            return
        # The previous leader may have acknowledged a write that this one has proposed again but
        # not yet decided. A read at `decided` would miss that write, so it waits for the barrier.
        for tag in self.probed_reads:
            ctx.output(ReadIndexReady(tag, max(self.decided, self.barrier)))
        self.probed_reads = ()
        if self.queued_reads:
            self.begin_probe(ctx)

    # Snapshots: the host provides the state after a prefix of the log, which is then truncated.

    def on_truncate(self, ctx: Context, src: NodeId, m: Truncate) -> None:
        if not self.snapshot.slot < m.slot <= self.decided:
            return ctx.ignore("nothing to truncate")
        self.use_snapshot(Snapshot(m.slot, m.state))

    def on_install_snapshot(self, ctx: Context, src: NodeId, m: InstallSnapshot) -> None:
        if m.slot <= self.decided:
            return ctx.ignore("nothing new in this state")
        self.skip_to(ctx, Snapshot(m.slot, m.state))
        ctx.output(Installed(m.slot, m.state))

    def skip_to(self, ctx: Context, snapshot: Snapshot) -> None:
        """Install a snapshot from another replica, and treat all slots in it as decided."""
        assert snapshot.slot > self.decided, "a snapshot never takes back a decision"
        # n1 proposes A for slot 5, and only n2 votes for it. Of five replicas, the other three
        # depose n1, choose B, and send n1 a snapshot. A snapshot has no ballot, so n1 cannot tell
        # whose values it contains. If n1 kept leading and announced that slot 5 is decided, n2
        # would decide its vote at n1's ballot, which is A.
        if self.state is ReplicaState.LEADER:
            self.follow(ctx, "")
        self.decided = snapshot.slot
        self.use_snapshot(snapshot)

    def use_snapshot(self, snapshot: Snapshot) -> None:
        """Store a snapshot in place of the votes that it covers."""
        self.snapshot = snapshot
        self.votes = self.votes.drop([slot for slot in self.votes if slot <= snapshot.slot])
