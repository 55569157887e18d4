"""The replica of PBFT: its log, and what it does with each message.

Source: Castro and Liskov, TOCS 20(4) 2002. The comments name its sections.

The log is here because each durable field of an actor is written on its own, entry by entry. What
the replica only remembers is in values that have the rules for it:

- `pending`: the requests that it waits for, and whether the primary is fair to them;
- `host`: what it has asked of the service that executes them;
- `claims`: the checkpoints of the other replicas;
- `view_changes` and `new_view`: when to leave a view, and how the next one starts;
- `allowance`: how much it resends to others;
- `forwarding` and `pace`: two of the optimizations.

Three optimizations are off by default. `tentative` and `reads` are those of section 5.1, with the
corrections that make reads safe and live (see `reading` and `forwarding`). `tentative` requires the
built-in service, whose state is a value: tentative results are computed without changing it.
`paced` replaces a primary that is slow (see `pace`).
"""

from __future__ import annotations

from msgspec.structs import replace

from quorate.kernel import Actor, Context, Map, NodeId, Signed, Stable, Timed
from quorate.properties.replication import (
    Committed,
    Learned,
    Performed,
    Prepared,
    Proof,
    Tried,
    equivocation,
)
from quorate.protocols.pbft import allowance
from quorate.protocols.pbft.claims import Claim, Claims, claim_of, claims_of
from quorate.protocols.pbft.clock import TICK
from quorate.protocols.pbft.forwarding import FORWARDED_MAX, Decisions
from quorate.protocols.pbft.host import Host
from quorate.protocols.pbft.messages import (
    Answered,
    Checkpoint,
    Commit,
    Decision,
    Executed,
    Fetch,
    FetchDecisions,
    Group,
    MissingBatch,
    NewView,
    Ordered,
    Prepare,
    PrePrepare,
    Queried,
    Read,
    ReadReply,
    Rekeyed,
    Reply,
    Request,
    Restored,
    State,
    StateNeeded,
    Status,
    Tick,
    ViewChange,
    ViewChangeAck,
    ViewChangeBody,
    ViewStart,
    ViewStarted,
)
from quorate.protocols.pbft.new_view import (
    ViewChangeBodies,
    are_valid,
    bodies_of,
    choose,
    is_well_formed,
)
from quorate.protocols.pbft.pace import PERIOD_TIMEOUTS, Pace
from quorate.protocols.pbft.pending import Pending
from quorate.protocols.pbft.state import (
    NULL,
    Batch,
    Operation,
    Sealed,
    Snapshot,
    Stamp,
    Vote,
    batch_digest,
    batch_of,
    digest,
    own_digest,
)
from quorate.protocols.pbft.view_changes import ViewChanges

STATUS_MS = (150, 250)
DOUBLINGS_MAX = 6
"""How often the timeout of the primary doubles, at most."""
PIPELINE = 4
"""The most batches that a primary has ordered and not yet executed."""
OPERATION_BYTES_MAX = 4 << 20
"""The largest request. One that fits into no pre-prepare would depose every primary."""
TIMESTAMP_MAX = 1 << 62
"""A recovered replica counts its ticks on from the last one, which an attacker may have sent."""
READERS_MAX = 1_000
"""The most reads that wait. Further ones are ordered."""

Votes = Map[tuple[int, NodeId], Vote]
"""The latest vote of each replica for each sequence number."""


class Replica(Actor):
    """Executes requests in the order that the primary assigns, and replaces faulty primaries."""

    group: Group

    # The log, for the window above the stable checkpoint.
    view: Stable[int] = 0  # otherwise it could vote again in a view that it has left
    leaving: Stable[ViewChange | None] = None  # its view change, until the new view starts
    view_start: Stable[ViewStart] = ViewStart()  # the start of its view
    pre_prepared: Stable[Map[int, tuple[Vote, ...]]] = Map()  # otherwise it could vote twice
    prepared: Stable[Map[int, Vote]] = Map()  # otherwise a new view could miss a committed request
    batches: Stable[Map[bytes, Batch]] = Map()  # otherwise the requests of a new view could be lost
    stamps: Stable[Map[bytes, Stamp]] = Map()  # those of the batches, if the group has a clock
    checkpoints: Stable[Map[int, Snapshot]] = Map({0: Snapshot()})  # the stable one and later ones
    new_view: Stable[NewView | None] = None  # of this view, or of one that has yet to start

    # Execution.
    state: Snapshot = Snapshot()
    host: Host = Host()

    # What other nodes have sent.
    pending: Pending = Pending()
    unverified: Map[int, tuple[NodeId, PrePrepare]] = Map()  # not yet known to be authentic
    prepares: Votes = Map()
    commits: Votes = Map()
    claims: Claims = Claims()
    view_changes: ViewChanges = ViewChanges()
    spent: allowance.Spent = Map()  # what their statuses and fetches have cost

    # The timeout of the primary.
    timer_running: bool = False
    attempts: int = 0  # view changes since a request was last executed

    # Optimizations.
    tentative: tuple[int, Vote] | None = None  # the latest batch answered before it was committed
    readers: Map[NodeId, tuple[int, Read]] = Map()  # each read, with the batch that it waits for
    decisions: Decisions = Decisions()  # if the group forwards them
    pace: Pace = Pace()

    @property
    def others(self) -> tuple[NodeId, ...]:
        return tuple([node for node in self.group.nodes if node != self.me])

    @property
    def stable_seq(self) -> int:
        """The sequence number of the stable checkpoint: the low water mark."""
        return min(self.checkpoints)

    @property
    def last(self) -> int:
        """The highest sequence number used in this view."""
        descending = sorted(self.pre_prepared, reverse=True)
        highest = next((seq for seq in descending if self.accepted(seq) is not None), 0)
        return max(self.stable_seq, self.view_start.last, highest)

    @property
    def leads(self) -> bool:
        """Whether this replica is the primary of a view that has started."""
        return self.group.primary(self.view) == self.me and self.leaving is None

    @property
    def next_view(self) -> int:
        """The lowest view that can still start here."""
        return self.view if self.leaving else self.view + 1

    def is_in_window(self, seq: int) -> bool:
        """Return whether a sequence number is between the water marks."""
        return 0 < seq - self.stable_seq <= self.group.window

    def accepted(self, seq: int) -> bytes | None:
        """The digest pre-prepared at `seq` in this view."""
        votes = self.pre_prepared.get(seq) or ()
        return next((vote.digest for vote in votes if vote.view == self.view), None)

    def voters(self, votes: Votes, seq: int, vote: Vote) -> frozenset[NodeId]:
        """The replicas that sent this vote."""
        return frozenset(node for node in self.group.nodes if votes.get((seq, node)) == vote)

    def missing(self) -> tuple[bytes, ...]:
        """The digests of requests that must be executed but are not known here."""
        after = range(self.state.seq + 1, self.last + 1)
        wanted = (self.accepted(seq) for seq in after)
        return tuple(d for d in wanted if d and d not in self.batches)

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.restore(ctx, self.checkpoints[max(self.checkpoints)])
        # A vote on disk may not have been announced before the crash.
        for seq, vote in self.prepared.sorted():
            ctx.output(Prepared(vote.view, seq, vote.digest))
        for done in self.state.latest:
            ctx.output(done)
        if self.group.resends:
            self.send_status(ctx)
        if self.leaving:
            self.view_changes = self.view_changes.add(self.leaving)
        if self.group.paced:
            self.start_period(ctx)

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "status":
            if self.leaving:
                ctx.broadcast(self.others, self.leaving)
            return self.send_status(ctx)
        if timer == "pace":
            return self.check_pace(ctx)
        self.timer_running = False
        is_late_itself = self.awaits_host() or (self.group.clock and self.is_catching_up())
        if is_late_itself and not self.leaving:
            return self.start_timer(ctx)  # its requests wait for this replica, not for the primary
        self.start_view_change(ctx, self.view + 1)

    def stop_timer(self, ctx: Context) -> None:
        ctx.cancel_timer("view")
        self.timer_running = False

    def restart_timer(self, ctx: Context) -> None:
        self.stop_timer(ctx)
        self.start_timer(ctx)

    def start_timer(self, ctx: Context) -> None:
        """Start the timeout of the primary, which doubles with each view that made no progress."""
        if not self.timer_running and (self.leaving or self.pending):
            self.timer_running = True
            timeout_ms = self.group.timeout_ms * 2 ** min(self.attempts, DOUBLINGS_MAX)
            ctx.set_timer("view", (timeout_ms, timeout_ms))

    # Requests and pre-prepares (sections 4.1 and 4.2; batches: section 5.1.4).

    def is_authentic(self, sealed: Sealed) -> bool:
        """Return whether a request is from the client that it names, and of a bounded size."""
        if len(sealed.content.op) > OPERATION_BYTES_MAX or sealed.content.timestamp > TIMESTAMP_MAX:
            return False
        # MACs may convince only some replicas, so a group with signatures takes none.
        if not isinstance(sealed, Signed) and (
            self.group.signed or not {*sealed.receivers} <= {*self.group.nodes}
        ):
            return False
        return sealed.author == sealed.content.client and sealed.convinces(self.me)

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        if not self.is_authentic(m.sealed):
            return ctx.ignore("not from the client that it names")
        operation = m.sealed.content
        answer = self.state.answer(operation.client)
        if operation.timestamp <= answer.timestamp:
            if operation.timestamp < answer.timestamp:
                return ctx.ignore("the client has moved on")
            if self.group.served and src != operation.client:  # a result may be large
                return ctx.ignore("only the client can have its result sent again")
            return self.reply(ctx, answer)
        if (self.leads or self.may_time(m.sealed)) and not self.add_pending(ctx, m.sealed):
            return ctx.ignore("already pending")
        if self.leads:
            self.propose(ctx)
        elif src == operation.client:
            ctx.send(self.group.primary(self.view), m)

    def may_time(self, sealed: Sealed) -> bool:
        """Return whether a backup may blame the primary for not ordering a request."""
        is_own_tick = sealed.author == self.me
        return isinstance(sealed, Signed) or is_own_tick or not self.group.signs_appeals

    def add_pending(self, ctx: Context, sealed: Sealed) -> bool:
        """Keep a request pending until it is executed; return False if it is not new."""
        operation = sealed.content
        known = self.pending.requests.get(operation.client)
        if known is not None and known.content.timestamp >= operation.timestamp:
            self.accuse(ctx, known, sealed)
            if known.content == operation and self.may_time(sealed) and not self.may_time(known):
                self.pending = self.pending.put(sealed)  # to outlast the view
            return False
        if operation.timestamp > self.state.answer(operation.client).timestamp:
            self.pending = self.pending.put(sealed)
            if self.group.clock:
                self.pending = self.pending.arrive(operation.client, self.now_ms(ctx))
            if self.leaving is None:
                self.start_timer(ctx)
        return True

    def accuse(self, ctx: Context, one: Proof, other: Proof) -> None:
        """Emit evidence if these show that a node has sent contradictory content."""
        found = equivocation(one, other)
        if found is not None:
            ctx.output(found)

    def queue(self) -> list[Sealed]:
        """The pending requests, in the order in which they are proposed."""
        return self.pending.in_order(self.group)

    def propose(self, ctx: Context) -> None:
        """As the primary, assign the next sequence number to the pending requests."""
        if not self.leads:
            return
        seq = self.last + 1
        if seq > min(self.stable_seq + self.group.window, self.state.seq + PIPELINE):
            return
        open_seqs = range(self.state.seq + 1, seq)
        ordered = {
            sealed.content
            for digest in map(self.accepted, open_seqs)
            for sealed in self.batches.get(digest or b"") or ()
        }
        waiting = [sealed for sealed in self.queue() if sealed.content not in ordered]
        if waiting:
            batch = batch_of(waiting)
            stamp = self.new_stamp(ctx)
            proposal = PrePrepare(self.view, seq, batch_digest(batch, stamp), batch, stamp)
            ctx.broadcast(self.others, proposal)
            self.pre_prepare(ctx, seq, batch, stamp)

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if m.view != self.view or self.leaving or src != self.group.primary(m.view):
            return ctx.ignore("not from the primary of this view")
        if m.seq <= self.view_start.last or not self.is_in_window(m.seq):
            return ctx.ignore("outside the window")
        if not m.batch or batch_digest(m.batch, m.stamp) != m.digest:
            return ctx.ignore("does not match its digest")
        if self.accepted(m.seq) is not None:
            return ctx.ignore("already pre-prepared")
        if any(sealed.author != sealed.content.client for sealed in m.batch):
            return ctx.ignore("not from the clients that it names")
        self.unverified = self.unverified.put(m.seq, (src, m))
        self.pre_prepare_if_verified(ctx, m.seq)

    def pre_prepare_if_verified(self, ctx: Context, seq: int) -> None:
        """Pre-prepare a batch that is authentic and timely, or that f + 1 replicas vouch for by
        their votes: a correct one has then made or checked it."""
        if seq not in self.unverified:
            return
        src, m = self.unverified[seq]
        vouching = self.voters(self.prepares, seq, Vote(m.view, m.digest)) | {src}
        is_vouched_for = self.group.weak.won(vouching)
        if not (is_vouched_for or all(map(self.is_authentic, m.batch))):
            return
        for sealed in m.batch:  # even with a false stamp: the primary is then timed
            self.add_pending(ctx, sealed)
        if is_vouched_for or self.is_timely(ctx, m):
            self.unverified = self.unverified.drop([seq])
            self.pre_prepare(ctx, seq, m.batch, m.stamp)

    def pre_prepare(self, ctx: Context, seq: int, batch: Batch, stamp: Stamp | None = None) -> None:
        self.vote(ctx, seq, self.keep_batch(batch, stamp))

    def keep_batch(self, batch: Batch, stamp: Stamp | None) -> bytes:
        """Store a batch with its stamp, and return their digest."""
        name = batch_digest(batch, stamp)
        self.batches = self.batches.put(name, batch)
        if stamp is not None:
            self.stamps = self.stamps.put(name, stamp)
        return name

    def vote(self, ctx: Context, seq: int, digest: bytes) -> None:
        """Accept a digest for a sequence number in this view, and send a prepare as a backup."""
        vote = Vote(self.view, digest)
        earlier = [v for v in self.pre_prepared.get(seq) or () if v.digest != digest]
        self.pre_prepared = self.pre_prepared.put(seq, tuple(sorted((*earlier, vote))))
        if not self.leads:
            ctx.broadcast(self.others, Prepare(self.view, seq, digest))
        self.advance(ctx, seq)

    # Time (see `clock` and `pending`).

    def now_ms(self, ctx: Context) -> int:
        """This replica's clock."""
        return ctx.at_ms

    def new_stamp(self, ctx: Context) -> Stamp | None:
        """The stamp for a batch that is proposed now."""
        clock = self.group.clock
        return None if clock is None else clock.stamp(self.now_ms(ctx))

    def is_timely(self, ctx: Context, m: PrePrepare) -> bool:
        """Return whether the stamp of a batch agrees with this replica's clock."""
        clock = self.group.clock
        if clock is None or m.stamp is None:
            return clock is None and m.stamp is None
        now_ms = self.now_ms(ctx)
        return clock.accepts(m.stamp, self.pending.last_arrival_ms(m.batch, now_ms), now_ms)

    def remind_primary(self, ctx: Context) -> None:
        """Forward the oldest request again, so that one lost message costs no view change."""
        clock = self.group.clock
        if clock is None or self.leads or self.leaving:
            return
        if self.pending.waited_ms(self.now_ms(ctx)) > clock.delay_ms // 2:
            ctx.send(self.group.primary(self.view), Request(self.queue()[0]))

    def on_tick(self, ctx: Context, src: NodeId, m: Tick) -> None:
        if src != self.me or self.me in self.pending.requests:
            return ctx.ignore("not a new tick of its host")
        timestamp = self.state.answer(self.me).timestamp + 1
        request = Request(self.group.seal(ctx, Operation(self.me, timestamp, TICK)))
        self.on_request(ctx, self.me, request)

    # Prepares and commits.

    def on_prepare(self, ctx: Context, src: NodeId, m: Prepare) -> None:
        if self.is_new_vote(ctx, self.prepares, src, m):
            self.prepares = self.prepares.put((m.seq, src), Vote(m.view, m.digest))
            self.pre_prepare_if_verified(ctx, m.seq)
            self.advance(ctx, m.seq)

    def on_commit(self, ctx: Context, src: NodeId, m: Commit) -> None:
        if self.is_new_vote(ctx, self.commits, src, m):
            self.commits = self.commits.put((m.seq, src), Vote(m.view, m.digest))
            self.advance(ctx, m.seq)

    def is_new_vote(self, ctx: Context, votes: Votes, src: NodeId, m: Prepare | Commit) -> bool:
        """Return whether a vote is new: only the latest vote of each replica is kept."""
        known = votes.get((m.seq, src))
        if src not in self.group.nodes:
            ctx.ignore("not a replica")
        elif not self.is_in_window(m.seq):
            ctx.ignore("outside the window")
        elif known is not None and m.view <= known.view:
            ctx.ignore("already voted")
        else:
            return True
        return False

    def advance(self, ctx: Context, seq: int) -> None:
        """Send a commit for what is prepared, and execute what is committed."""
        accepted = self.accepted(seq)
        if accepted is None or self.leaving:
            return
        vote = Vote(self.view, accepted)
        if self.prepared.get(seq) != vote:
            both = {self.me, self.group.primary(self.view)}
            if not self.group.strong.won(self.voters(self.prepares, seq, vote) | both):
                return
            self.prepared = self.prepared.put(seq, vote)
            ctx.output(Prepared(self.view, seq, accepted))
            ctx.broadcast(self.others, Commit(self.view, seq, accepted))
        self.execute(ctx)
        self.reply_tentatively(ctx)
        self.propose(ctx)

    # Execution.

    def execute(self, ctx: Context) -> None:
        """Execute the committed requests that are next."""
        while self.host.is_ready():
            chosen = self.committed(self.state.seq + 1)
            if chosen is None or (chosen != NULL and chosen not in self.batches):
                break  # its status asks for a missing batch
            self.execute_batch(ctx, chosen)
        if self.readers and not self.host.restoring:
            self.answer_reads(ctx)

    def committed(self, seq: int) -> bytes | None:
        """The digest that is committed at `seq`, if this replica knows it."""
        if seq in self.decisions.known:
            return self.decisions.known[seq]
        return None if self.leaving else self.committed_in_view(seq)

    def committed_in_view(self, seq: int) -> bytes | None:
        """The digest that is prepared at `seq` in this view, if a quorum has sent its commit."""
        vote = self.prepared.get(seq)
        if vote is None or vote.view != self.view:
            return None
        voters = self.voters(self.commits, seq, vote) | {self.me}
        return vote.digest if self.group.strong.won(voters) else None

    def execute_batch(self, ctx: Context, chosen: bytes) -> None:
        """Execute the next batch, or have the host execute it."""
        seq = self.state.seq + 1
        operations = self.state.fresh(self.batches.get(chosen) or ())
        if seq in self.decisions.known:
            ctx.output(Learned(seq, chosen))
        else:
            ctx.output(Committed(self.view, seq, chosen, self.group.strong.faults))
        if self.group.forwards:
            self.pass_on(ctx, seq, chosen)
        due = seq % self.group.interval == 0
        if self.group.served and (operations or due):
            self.host = self.host.execute(operations)
            stamp = self.stamps.get(chosen)
            return ctx.output(Ordered(self.host.turn, seq, operations, due, stamp))
        self.finish_batch(ctx, operations, (), b"")

    def on_executed(self, ctx: Context, src: NodeId, m: Executed) -> None:
        if src != self.me or self.host.running is None or m.turn != self.host.turn:
            return ctx.ignore("not the answer that the host owes")
        self.finish_batch(ctx, self.host.running, m.results, m.digest)
        self.execute(ctx)
        self.propose(ctx)

    def finish_batch(
        self,
        ctx: Context,
        operations: tuple[Operation, ...],
        results: tuple[bytes, ...],
        service: bytes,
    ) -> None:
        """Record the results of the next batch, and reply to its clients. `service`: the digest of
        the host's checkpoint, if it took one."""
        self.host = self.host.executed()
        answered = self.replied_tentatively(self.state.seq + 1)
        self.state, done = self.state.after(operations, results, service or self.state.service)
        for each in done:
            ctx.output(each)
            if not answered:
                self.reply(ctx, each)
        self.drop_answered(ctx, done)
        self.take_checkpoint(ctx)

    def reply(self, ctx: Context, done: Performed) -> None:
        """Send a result to its client. A replica that has requested a tick takes no replies."""
        if done.client not in self.group.nodes:
            ctx.send(done.client, Reply(self.view, done.timestamp, done.result))

    def drop_answered(self, ctx: Context, done: tuple[Performed, ...]) -> None:
        """Drop answered requests from the pending ones, and restart the timer if there was
        progress. `done`: the latest ones, of which the state may not have room for all."""
        answered = self.pending.answered_by((*self.state.latest, *done))
        before = self.pending
        self.pending = before.drop(answered)
        if not done or (self.group.forwards and self.leaving):
            return  # the progress of a view that it has left says nothing about the next one
        if clock := self.group.clock:
            now_ms = self.now_ms(ctx)
            served_ms = before.first_arrival_ms(answered, now_ms)
            if self.pending.is_starving(self.group, clock, served_ms, now_ms):
                return
        self.attempts = 0
        self.restart_timer(ctx)

    # Checkpoints (section 4.3): the log is truncated once a quorum has the state.

    def take_checkpoint(self, ctx: Context) -> None:
        if self.state.seq % self.group.interval:
            return
        self.checkpoints = self.checkpoints.put(self.state.seq, self.state)
        ctx.broadcast(self.others, Checkpoint(*claim_of(self.state)))
        self.stabilize(ctx)

    def on_checkpoint(self, ctx: Context, src: NodeId, m: Checkpoint) -> None:
        if src not in self.group.nodes:
            return ctx.ignore("not a replica")
        self.claims = self.claims.add(self.group, src, m)
        self.stabilize(ctx)
        if m.seq > self.stable_seq + self.group.window:
            self.fetch(ctx)

    def claimants(self, claim: Claim) -> frozenset[NodeId]:
        """The replicas that have this checkpoint."""
        others = self.claims.claimants(claim)
        mine = self.checkpoints.get(claim[0])
        return others | {self.me} if mine is not None and own_digest(mine) == claim[1] else others

    def stabilize(self, ctx: Context) -> None:
        """Truncate the log at the highest checkpoint that a quorum shares with this replica."""
        if self.host.restoring and self.is_stable_without_me(claim_of(self.state)):
            # Its window moves at once, so that it has the later batches when its host is done.
            self.checkpoints = self.checkpoints.put(self.state.seq, self.state)
        own = claims_of(self.checkpoints)
        shared = [claim[0] for claim in own[1:] if self.group.strong.won(self.claimants(claim))]
        seq = max(shared, default=0)
        if seq > self.stable_seq:
            self.collect_garbage(seq)
            if not self.leaving:  # the window has moved
                self.vote_for_view_start(ctx)
                self.propose(ctx)

    def is_stable_without_me(self, claim: Claim) -> bool:
        """Return whether a checkpoint is stable, whether or not this replica has its data."""
        return self.group.strong.won(self.claimants(claim) - {self.me})

    def collect_garbage(self, stable: int) -> None:
        """Drop everything that the stable checkpoint at `stable` makes unnecessary."""
        self.checkpoints = self.checkpoints.drop([s for s in self.checkpoints if s < stable])
        self.pre_prepared = self.pre_prepared.drop([s for s in self.pre_prepared if s <= stable])
        self.prepared = self.prepared.drop([s for s in self.prepared if s <= stable])
        self.prepares = self.prepares.drop([key for key in self.prepares if key[0] <= stable])
        self.commits = self.commits.drop([key for key in self.commits if key[0] <= stable])
        used = {vote.digest for _, votes in self.pre_prepared.items() for vote in votes}
        self.decisions = self.decisions.above(stable)
        used.update(self.decisions.known.values())
        self.batches = self.batches.drop([d for d in self.batches if d not in used])
        self.stamps = self.stamps.drop([d for d in self.stamps if d not in used])

    # State transfer (section 4.6): any replica can send a state, since f + 1 vouch for its digest.

    def lacks(self, claim: Claim) -> bool:
        """Return whether this replica lacks a checkpoint that f + 1 replicas, or the new view,
        vouch for."""
        mine = self.checkpoints.get(claim[0])
        is_new = self.state.seq < claim[0] if mine is None else own_digest(mine) != claim[1]
        starts_view = claim == (self.view_start.seq, self.view_start.checkpoint)
        return is_new and (starts_view or self.group.weak.won(self.claimants(claim)))

    def is_catching_up(self) -> bool:
        """Return whether f + 1 replicas have a checkpoint that this one has not reached."""
        return any(map(self.lacks, self.claims.distinct()))

    def wants(self, claim: Claim) -> bool:
        """Return whether to fetch a checkpoint. A host's state is fetched only if the log will not
        lead there, and a transfer is not redirected by each checkpoint that the others take."""
        if not self.lacks(claim):
            return False
        if not self.group.served:
            return True
        is_far = claim[0] > max(self.stable_seq, self.state.seq) + self.group.window
        if not (is_far or self.host.is_stuck()):
            return False
        if self.host.restoring:
            return claim[0] >= self.state.seq and claim[1] != own_digest(self.state)
        return True

    def fetch(self, ctx: Context) -> None:
        """Request the highest state that this replica wants."""
        claims = self.claims.distinct() | {(self.view_start.seq, self.view_start.checkpoint)}
        seq, _ = max(filter(self.wants, claims), default=(0, NULL))
        if seq:
            ctx.broadcast(self.others, Fetch(seq))

    def on_fetch(self, ctx: Context, src: NodeId, m: Fetch) -> None:
        if src not in self.group.nodes:
            return ctx.ignore("not a replica")
        snapshot = self.checkpoints.get(m.seq)
        if snapshot is None:
            return ctx.ignore("no such checkpoint")
        if not self.may_send(src, allowance.snapshot_bytes(snapshot)):
            return ctx.ignore("has spent its allowance")
        ctx.send(src, State(snapshot))

    def on_state(self, ctx: Context, src: NodeId, m: State) -> None:
        if not self.wants(m.claim):
            return ctx.ignore("not a confirmed state, or not a new one")
        self.restore(ctx, m.snapshot)
        if self.host.restoring:
            # The state may have forgotten their answers. Clients ask again.
            self.pending = self.pending.drop(self.pending.requests.keys())
            return self.stabilize(ctx)
        self.drop_answered(ctx, self.state.latest)
        self.take_checkpoint(ctx)
        self.execute(ctx)

    def restore(self, ctx: Context, snapshot: Snapshot) -> None:
        """Continue from a checkpoint, and drop what the host is executing."""
        self.state = snapshot
        if snapshot.service == NULL:
            self.host = self.host.done()
        else:
            self.host = self.host.restore()
            ctx.output(StateNeeded(self.host.turn, snapshot.seq, snapshot.service))

    def on_restored(self, ctx: Context, src: NodeId, m: Restored) -> None:
        if src != self.me or not self.host.restoring or not self.host.is_current(m.turn):
            return ctx.ignore("not the answer that the host owes")
        self.host = self.host.done()
        # The time that this took, and the operations that it skipped, say nothing of the primary.
        self.pace = self.pace.skip_to(self.state.count)
        if self.group.clock:
            self.pending = self.pending.count_from(self.now_ms(ctx))
        if not self.leaving:
            self.restart_timer(ctx)
        self.take_checkpoint(ctx)
        self.execute(ctx)
        self.propose(ctx)

    def awaits_host(self) -> bool:
        """Return whether the host is restoring or writing a checkpoint, which no primary speeds."""
        is_due = (self.state.seq + 1) % self.group.interval == 0
        return self.host.restoring or (self.host.running is not None and is_due)

    def on_missing_batch(self, ctx: Context, src: NodeId, m: MissingBatch) -> None:
        if batch_digest(m.batch, m.stamp) not in self.missing():
            return ctx.ignore("not a missing batch")
        self.keep_batch(m.batch, m.stamp)
        self.execute(ctx)

    # View changes (section 4.5; their liveness: section 4.5.1).

    def start_view_change(self, ctx: Context, view: int) -> None:
        """Leave for a view: stop voting in earlier ones, and send a view change."""
        if self.group.views_max and view > self.group.views_max:
            return ctx.ignore("no views left")
        self.view = view
        self.new_view = None
        self.unverified = Map()
        self.attempts += 1
        self.leaving = ViewChange(self.group.seal(ctx, self.view_change_body()))
        self.view_changes = self.view_changes.add(self.leaving)
        self.stop_timer(ctx)
        ctx.broadcast(self.others, self.leaving)
        self.try_new_view(ctx)

    def view_change_body(self) -> ViewChangeBody:
        """The content of this replica's view change."""
        return ViewChangeBody(
            self.view,
            self.stable_seq,
            claims_of(self.checkpoints),
            tuple(self.prepared.sorted()),
            tuple((seq, vote) for seq, votes in self.pre_prepared.sorted() for vote in votes),
        )

    def on_view_change(self, ctx: Context, src: NodeId, m: ViewChange) -> None:
        body = m.sealed.content
        if src not in self.group.nodes or m.sealed.author != src or not m.sealed.convinces(self.me):
            return ctx.ignore("not from a replica")
        if not is_well_formed(self.group, body):
            return ctx.ignore("no correct replica would send this")
        known = self.view_changes.latest.get(src)
        if known is not None and known.sealed.content.view >= body.view:
            self.accuse(ctx, known.sealed, m.sealed)
            return ctx.ignore("already has a view change to this view or a later one")
        self.view_changes = self.view_changes.add(m)
        self.acknowledge(ctx, self.group.primary(body.view), m)
        if (view := self.view_changes.view_to_join(self.group, self.view)) is not None:
            return self.start_view_change(ctx, view)
        self.try_new_view(ctx)

    def acknowledge(self, ctx: Context, to: NodeId, m: ViewChange) -> None:
        """Vouch for the author of a view change, if it has a MAC, which others may be unable to
        verify."""
        if isinstance(m.sealed, Signed) or to in (self.me, m.sealed.author):
            return
        body = m.sealed.content
        ctx.send(to, ViewChangeAck(body.view, m.sealed.author, digest(body)))

    def on_view_change_ack(self, ctx: Context, src: NodeId, m: ViewChangeAck) -> None:
        known = self.view_changes.acks.get((m.origin, src))
        if not {src, m.origin} <= {*self.group.nodes}:
            return ctx.ignore("not a replica")
        if known is not None and known.view >= m.view:
            return ctx.ignore("already acknowledged")
        self.view_changes = self.view_changes.add_ack(src, m)
        self.try_new_view(ctx)

    # The new primary starts the view, and the backups verify its choice.

    def try_new_view(self, ctx: Context) -> None:
        """Start the new view if enough view changes have arrived."""
        self.enter_if_verified(ctx)
        if self.leaving is None:
            return
        primary = self.group.primary(self.view)
        if primary in self.view_changes.beyond(self.view):  # it will never start this view
            return self.start_view_change(ctx, self.view + 1)
        if self.view_changes.has_quorum(self.group, self.view):
            self.start_timer(ctx)
        if primary != self.me:
            return
        votes = self.view_changes.verifiable(self.group, self.view)
        view_start = self.choose_start(bodies_of(votes))
        if view_start is not None:
            self.new_view = NewView(self.view, votes, view_start)
            ctx.broadcast(self.others, self.new_view)
            self.enter_view(ctx, view_start)

    def choose_start(self, bodies: ViewChangeBodies) -> ViewStart | None:
        """Apply the primary's decision procedure. Mutants override this."""
        return choose(self.group, bodies)

    def on_new_view(self, ctx: Context, src: NodeId, m: NewView) -> None:
        if src != self.group.primary(m.view) or m.view < self.next_view:
            return ctx.ignore("not a later view, or not from its primary")
        if self.group.views_max and m.view > self.group.views_max:
            return ctx.ignore("no views left")
        bodies = bodies_of(m.votes)
        if not are_valid(self.group, bodies, m.view) or self.choose_start(bodies) != m.view_start:
            return ctx.ignore("not the state that the view must begin with")
        for vote in m.votes:
            known = self.view_changes.latest.get(vote.sealed.author)
            if known is not None:
                self.accuse(ctx, known.sealed, vote.sealed)
        self.new_view = m
        self.enter_if_verified(ctx)

    def enter_if_verified(self, ctx: Context) -> None:
        """Enter the new view once the author of each of its view changes is verified."""
        m = self.new_view
        if m is None or (m.view == self.view and not self.leaving):
            return
        if self.view_changes.verifies(self.group, self.me, m):
            self.view = m.view
            self.enter_view(ctx, m.view_start)

    def enter_view(self, ctx: Context, view_start: ViewStart) -> None:
        """Start the view that this replica has been waiting for."""
        self.leaving = None
        self.view_start = view_start
        self.pace = self.pace.next_view()
        if self.group.clock:
            self.pending = self.pending.count_from(self.now_ms(ctx))
        self.unverified = Map()
        untimed = [client for client, it in self.pending.requests.items() if not self.may_time(it)]
        self.pending = self.pending.drop(untimed)
        self.restart_timer(ctx)
        self.vote_for_view_start(ctx)
        self.fetch(ctx)
        self.propose(ctx)

    def vote_for_view_start(self, ctx: Context) -> None:
        """Vote for the requests that the view started with, as far as the window permits."""
        for seq, chosen in enumerate(self.view_start.digests, self.view_start.seq + 1):
            if self.is_in_window(seq) and self.accepted(seq) is None:
                self.vote(ctx, seq, chosen)

    # New keys (section 7). They void the proofs in a new view, so a replica that has missed it
    # takes the word of f + 1 others instead.

    def on_view_started(self, ctx: Context, src: NodeId, m: ViewStarted) -> None:
        if src not in self.group.nodes or not self.group.served:
            return ctx.ignore("not a replica")
        if not self.may_join(m.view):
            return ctx.ignore("not a later view, or one in which it has forgotten its proposals")
        self.view_changes = self.view_changes.add_start(src, m)
        if self.view_changes.is_confirmed(self.group, m):
            self.view = m.view
            self.new_view = None
            self.enter_view(ctx, m.view_start)

    def may_join(self, view: int) -> bool:
        """Return whether a view is yet to start here, with this replica as a backup."""
        return view >= self.next_view and self.group.primary(view) != self.me

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        """Forget what a replica has said. Its lies would add up with those of the next faulty
        replica, and claims about a far future would outrank all new ones."""
        if src != self.me:
            return ctx.ignore("not from its host")
        self.claims = self.claims.without(m.node)
        self.view_changes = self.view_changes.without(m.node)
        self.decisions = self.decisions.without(m.node)
        proposed = [seq for seq, (primary, _) in self.unverified.items() if primary == m.node]
        self.unverified = self.unverified.drop(proposed)
        if self.new_view and (self.leaving or self.new_view.view != self.view):
            self.new_view = None  # it is still unverified, and may rest on the old key
        self.prepares = self.prepares.drop([key for key in self.prepares if key[1] == m.node])
        self.commits = self.commits.drop([key for key in self.commits if key[1] == m.node])
        self.pending = self.pending.drop([m.node])  # a tick, which nobody can verify any more

    # Retransmission: a waiting replica reports its status, and others resend what it may have
    # missed. With a host it always reports: after an absence, it cannot know that others went on.

    def is_waiting(self) -> bool:
        """Return whether a view change, a request or a checkpoint is incomplete."""
        unexecuted = self.last > self.state.seq
        unstable = max(self.checkpoints) > self.stable_seq
        return bool(self.leaving or self.pending or unexecuted or unstable)

    def send_status(self, ctx: Context) -> None:
        """Report this replica's status if it may be missing something."""
        if self.group.served:
            self.end_period()
        if self.group.served or self.is_waiting():
            waits = self.leaving is not None
            status = Status(self.view, waits, self.stable_seq, self.reached(), self.missing())
            ctx.broadcast(self.others, status)
            self.fetch(ctx)
        if self.group.forwards:
            self.ask_if_stalled(ctx)
        self.remind_primary(ctx)
        ctx.set_timer("status", STATUS_MS)

    def end_period(self) -> None:
        """Renew the allowances, and note whether this replica is stuck behind a checkpoint."""
        self.spent = allowance.after_period(self.spent)
        is_behind = self.is_catching_up() or self.state.seq < self.view_start.seq
        self.host = self.host.after_period(is_behind)

    def reached(self) -> int:
        """The sequence number up to which this replica needs no votes: those that it has executed,
        and the committed ones that wait for its host."""
        seq = self.state.seq
        while not self.host.is_ready() and self.committed_in_view(seq + 1) is not None:
            seq += 1
        return seq

    def may_send(self, to: NodeId, size_bytes: int) -> bool:
        """Return whether a replica has allowance left for an answer, and charge it if so."""
        if not self.group.served or to not in self.group.nodes:
            return True
        if allowance.is_exhausted(self.spent, to):
            return False
        self.spent = allowance.charged(self.spent, to, size_bytes)
        return True

    def on_status(self, ctx: Context, src: NodeId, m: Status) -> None:
        if not self.may_send(src, allowance.ANSWER_BYTES):
            return ctx.ignore("has spent its allowance")
        self.resend_view_change(ctx, src, m)
        if src not in self.group.nodes:
            return ctx.ignore("not a replica")
        for seq, snapshot in self.checkpoints.sorted():
            if seq > m.stable:
                ctx.send(src, Checkpoint(seq, own_digest(snapshot)))
        for each in m.missing:
            if each in self.batches and self.may_send(src, self.resent_bytes(each)):
                ctx.send(src, MissingBatch(self.batches[each], self.stamps.get(each)))
        if m.view == self.view and not (m.waits or self.leaving):
            for seq in range(max(m.executed, self.stable_seq) + 1, self.last + 1):
                if not self.may_resend(src, seq, m):
                    break
                self.resend_votes(ctx, src, seq)

    def may_resend(self, to: NodeId, seq: int, status: Status) -> bool:
        """Return whether to repeat the votes for a sequence number, and charge for them if so."""
        if self.group.served and seq > status.stable + self.group.window:
            return False  # it would drop them
        return self.may_send(to, self.resent_bytes(self.accepted(seq) if self.leads else None))

    def resent_bytes(self, batch: bytes | None) -> int:
        """What a message counts for that carries the batch with this digest, if any."""
        return allowance.message_bytes(self.batches.get(batch or NULL) or ())

    def resend_view_change(self, ctx: Context, to: NodeId, status: Status) -> None:
        """Help a replica through a view change, unless both have started the same view."""
        is_behind = (status.view, not status.waits) < (self.view, not self.leaving)
        if to in self.group.nodes and is_behind:
            if self.leaving:
                ctx.send(to, self.leaving)
            elif self.leads and self.new_view is not None:
                ctx.send(to, self.new_view)
            if self.group.served and not self.leaving:
                ctx.send(to, ViewStarted(self.view, self.view_start))
        if status.view != self.view or status.waits or self.leaving:
            for _, change in self.view_changes.latest.sorted():
                if change.sealed.content.view in (status.view, self.view):
                    self.acknowledge(ctx, to, change)

    def resend_votes(self, ctx: Context, to: NodeId, seq: int) -> None:
        """Repeat the votes of this replica for a sequence number."""
        accepted = self.accepted(seq)
        if accepted is None:
            return
        if not self.leads:
            ctx.send(to, Prepare(self.view, seq, accepted))
        elif seq > self.view_start.last:
            batch = self.batches[accepted]
            ctx.send(to, PrePrepare(self.view, seq, accepted, batch, self.stamps.get(accepted)))
        if self.prepared.get(seq) == Vote(self.view, accepted):
            ctx.send(to, Commit(self.view, seq, accepted))

    # Forwarding of decisions (see `forwarding`).

    def ask_if_stalled(self, ctx: Context) -> None:
        """Ask for decisions if nothing was executed since the last call, but should have been."""
        seq = self.state.seq
        if seq != self.decisions.checked or not self.host.is_ready():
            self.decisions = replace(self.decisions, checked=seq)
        elif self.is_waiting() or any((seq + 1, node) in self.commits for node in self.others):
            self.ask_for_decisions(ctx, seq)

    def ask_for_decisions(self, ctx: Context, executed: int) -> None:
        self.decisions = replace(self.decisions, asked=executed + FORWARDED_MAX)
        ctx.broadcast(self.others, FetchDecisions(executed))

    def on_fetch_decisions(self, ctx: Context, src: NodeId, m: FetchDecisions) -> None:
        if src not in self.group.nodes or not self.group.forwards:
            return ctx.ignore("not a replica")
        self.decisions = self.decisions.asked_by(src, m.executed)
        for seq in range(m.executed + 1, m.executed + FORWARDED_MAX + 1):
            chosen = self.decisions.known.get(seq)
            if chosen is not None and self.may_send(src, self.resent_bytes(chosen)):
                ctx.send(src, self.decision(seq))

    def decision(self, seq: int) -> Decision:
        chosen = self.decisions.known[seq]
        return Decision(seq, self.batches.get(chosen) or (), self.stamps.get(chosen))

    def pass_on(self, ctx: Context, seq: int, chosen: bytes) -> None:
        """Keep the decision that is being executed, and forward it to those that have asked."""
        if seq not in self.decisions.known:
            self.decisions = self.decisions.decide(seq, chosen)
        elif seq == self.decisions.asked:  # it still depends on the others
            self.ask_for_decisions(ctx, seq)
        if askers := self.decisions.waiting_for(seq):
            ctx.broadcast(askers, self.decision(seq))

    def on_decision(self, ctx: Context, src: NodeId, m: Decision) -> None:
        if src not in self.group.nodes:
            return ctx.ignore("not a replica")
        if not self.state.seq < m.seq <= self.decisions.asked or m.seq in self.decisions.known:
            return ctx.ignore("not a decision that it waits for")
        name = batch_digest(m.batch, m.stamp)
        self.decisions = self.decisions.report(self.group.weak, src, m.seq, name)
        if m.seq in self.decisions.known:
            if m.batch and name not in self.batches:
                self.keep_batch(m.batch, m.stamp)
            self.execute(ctx)
            self.propose(ctx)

    # Tentative execution saves one message delay. A client waits for a quorum of tentative replies,
    # so that every later view includes the request.

    def reply_tentatively(self, ctx: Context) -> None:
        """Reply to a prepared batch if all earlier ones are committed."""
        seq = self.state.seq + 1
        vote = self.prepared.get(seq)
        if not self.group.tentative or self.group.served or self.tentative == (seq, vote):
            return
        if vote is None or vote.view != self.view or vote.digest not in self.batches:
            return
        self.tentative = seq, vote
        fresh = self.state.fresh(self.batches[vote.digest])
        for done in self.state.after(fresh, (), b"")[1]:
            ctx.output(Tried(done.client, done.timestamp, done.result))
            ctx.send(done.client, Reply(self.view, done.timestamp, done.result, True))

    def replied_tentatively(self, seq: int) -> bool:
        """Return whether clients have received replies to the batch that is now committed."""
        return self.tentative == (seq, self.prepared.get(seq))

    # Read-only operations save three message delays (see `reading`).

    def on_read(self, ctx: Context, src: NodeId, m: Read) -> None:
        if not self.group.reads or self.host.restoring:
            return ctx.send(src, ReadReply(m.timestamp, None))
        barrier = self.read_barrier()
        if barrier <= self.state.seq:
            return self.answer_read(ctx, src, m)
        if len(self.readers) >= READERS_MAX:
            return ctx.send(src, ReadReply(m.timestamp, None))
        self.readers = self.readers.put(src, (barrier, m))

    def read_barrier(self) -> int:
        """The last batch whose result a client may already have, as far as this replica has had a
        part in that. Batches that are prepared later do not delay a read."""
        return max(self.prepared, default=0)

    def answer_reads(self, ctx: Context) -> None:
        """Answer the reads that have waited long enough."""
        for client, (barrier, read) in tuple(self.readers.sorted()):
            if barrier <= self.state.seq:
                self.readers = self.readers.drop([client])
                self.answer_read(ctx, client, read)

    def answer_read(self, ctx: Context, client: NodeId, read: Read) -> None:
        if self.group.served:
            return ctx.output(Queried(client, read))
        result = str(self.state.count).encode()
        ctx.output(Tried(client, read.timestamp, result))
        ctx.send(client, ReadReply(read.timestamp, result))

    def on_answered(self, ctx: Context, src: NodeId, m: Answered) -> None:
        if src != self.me:
            return ctx.ignore("not the answer that the host owes")
        ctx.send(m.client, m.reply)

    # The pace of the primary (see `pace`).

    def start_period(self, ctx: Context) -> None:
        period_ms = PERIOD_TIMEOUTS * self.group.timeout_ms
        ctx.set_timer("pace", (period_ms, period_ms))

    def check_pace(self, ctx: Context) -> None:
        """End a period, and leave the view if the primary was too slow."""
        count = self.state.count
        is_pending = bool(self.pending)
        is_slow = not self.leaving and self.pace.is_missed(count, is_pending)
        if not self.leaving:
            self.pace = self.pace.adjust(count, is_pending)
        self.pace = self.pace.next_period(count, is_pending)
        self.start_period(ctx)
        if is_slow:
            self.start_view_change(ctx, self.view + 1)


class TimedReplica(Replica, Timed):
    """A replica that may read its clock, as those of a group with a `clock` do. The clocks of such
    a group have to count from the same moment, as the time of day does."""
