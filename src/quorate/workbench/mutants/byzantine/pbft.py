"""Mutants of PBFT, with a Byzantine primary and client.

Two real systems did not check the checkpoint that a new view starts from (indy-plenum 1506, Fabric
1111). Seeds too rarely reach a state in which that matters, so test vectors cover it.
"""

from functools import partial
from itertools import product

from msgspec.structs import replace

from quorate.kernel import Byzantine, Context, Map, Message, NodeId, Signed, Threshold, World
from quorate.protocols.byzantine import pbft
from quorate.protocols.byzantine.pbft import Client
from quorate.protocols.byzantine.pbft.checkpoint_votes import CheckpointId
from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.protocols.byzantine.pbft.forwarding import Decisions
from quorate.protocols.byzantine.pbft.host import Host
from quorate.protocols.byzantine.pbft.messages import (
    Commit,
    FetchDecisions,
    Group,
    Prepare,
    PrePrepare,
    Read,
    Rekeyed,
    Reply,
    Request,
    Tick,
    ViewChange,
    ViewChangeBody,
    ViewStart,
    ViewStarted,
)
from quorate.protocols.byzantine.pbft.new_view import ViewChangeBodies, checkpoint
from quorate.protocols.byzantine.pbft.pending import Pending
from quorate.protocols.byzantine.pbft.reading import Reading
from quorate.protocols.byzantine.pbft.replica import Replica, Votes
from quorate.protocols.byzantine.pbft.state import (
    Operation,
    Sealed,
    Snapshot,
    Stamp,
    Vote,
    batch_digest,
    digest,
)
from quorate.protocols.byzantine.pbft.view_changes import ViewChanges
from quorate.workbench import mutants
from quorate.workbench.mutants.byzantine.pbft_clock_worlds import (
    CLOCK,
    Backup,
    FrozenBackup,
    TickRequester,
    TimestampReporter,
    early_expiry,
    ignored_ticks,
    queueing,
    starved_request,
    straggler,
    tampering,
    tick_behind_full_batch,
    unverifiable_request,
)
from quorate.workbench.mutants.byzantine.pbft_key_worlds import (
    KeyTheftVictim,
    ViewChanger,
    Voter,
    forged_new_view,
    missed_view,
    primary_without_disk,
    stolen_keys,
)
from quorate.workbench.mutants.byzantine.pbft_read_worlds import (
    TrustingReplica,
    isolation,
    stale_reads,
    versions,
)
from quorate.workbench.mutants.byzantine.pbft_request_worlds import (
    ReplyReporter,
    Sender,
    false_view_in_reply,
    partial_mac,
    replayed_request,
)
from quorate.workbench.mutants.byzantine.pbft_state_worlds import (
    Hosted,
    early_read,
    false_checkpoint,
    status_flood,
    superseded_checkpoint,
)

GENESIS = (0, digest(Snapshot()))
A, B, C2 = (
    Signed("c1", Operation(c, 1, op)) for c, op in (("c1", b"a"), ("c1", b"b"), ("c2", b"x"))
)
Batch = tuple[bytes, tuple[Sealed, ...]]


def batch(request: Sealed, name: bytes = b"") -> Batch:
    """Return a digest and a batch of one request. A non-empty `name` replaces the true digest."""
    return name or batch_digest((request,)), (request,)


def lies(nodes: int, batches: tuple[Batch, ...]) -> tuple[tuple[NodeId, Message], ...]:
    """Return the messages that the Byzantine replica r1 may send, each with its receiver.

    r1 may propose any of `batches` as the primary of view 0, vote for it in views 0 and 1, and
    claim in a view change to have prepared it. r1 may also send c2 a false result.
    """
    said: list[tuple[NodeId, Message]] = [("c2", Reply(0, 1, b"77"))]
    for to in [f"r{i}" for i in range(2, nodes + 1)]:
        for name, requests in batches:
            said += [(to, PrePrepare(0, 1, name, requests))]
            said += [(to, kind(view, 1, name)) for kind in (Prepare, Commit) for view in (0, 1)]
            votes = ((1, Vote(0, name)),)
            said.append(
                (to, ViewChange(Signed("r1", ViewChangeBody(1, 0, (GENESIS,), votes, votes))))
            )
    return tuple(said)


def with_byzantine_primary(
    nodes: int = 4, batches: tuple[Batch, ...] = (batch(A), batch(B))
) -> World:
    """Build a world in which the primary r1 and the client c1 are Byzantine.

    The correct client c2 makes one request.
    """
    base = pbft.world(nodes, clients=2, operations=1, signed=True)
    return replace(base, byzantine={"r1": lies(nodes, batches), "c1": ()})


def with_byzantine_backup(tentative: bool = False) -> World:
    """Build a world in which the backup r4 is Byzantine.

    r4 votes for every request, denies its votes when the view changes, and sends the clients every
    result that another replica might send.
    """
    base = pbft.world(operations=2, signed=True, tentative=tentative)

    said: list[tuple[NodeId, Message]] = []
    for client, number in product(("c1", "c2"), (1, 2)):
        said += [(client, Reply(0, number, result)) for result in (b"0", b"1", b"2")]
    for to, client, seq in product(("r1", "r2", "r3"), ("c1", "c2"), (1, 2)):
        name = batch_digest((Signed(client, Operation(client, 1, f"{client}.1".encode())),))
        said += [(to, Prepare(0, seq, name)), (to, Commit(0, seq, name))]
        said.append((to, ViewChange(Signed("r4", ViewChangeBody(1, 0, (GENESIS,), (), ())))))

    byzantine = {"r4": tuple(dict.fromkeys(said))}
    return replace(base, byzantine=byzantine)


mutant = partial(mutants.mutant, world=with_byzantine_primary, found_by="seeds")
without_traitors = partial(mutants.mutant, world=pbft.world, operations=2, found_by="seeds")


@mutant(breaks="replica agreement")
class AcceptsConflictingPrePrepare(Replica):
    """A backup accepts a second digest for the same view and sequence number."""

    def accepted(self, seq: int) -> bytes | None:
        votes = self.pre_prepared.get(seq) or ()
        return next((vote.digest for vote in reversed(votes) if vote.view == self.view), None)

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if m.view == self.view and self.leaving is None and self.accepted(m.seq) != m.digest:
            votes = self.pre_prepared.get(m.seq) or ()
            kept = tuple(vote for vote in votes if vote.view != self.view)
            self.pre_prepared = self.pre_prepared.put(m.seq, kept)
        Replica.on_pre_prepare(self, ctx, src, m)


@mutant(breaks="replica agreement")
class CountsVotesForAnyDigest(Replica):
    """Votes count whatever their digest."""

    def voters(self, votes: Votes, seq: int, vote: Vote) -> frozenset[NodeId]:
        cast = ((node, votes.get((seq, node))) for node in self.group.nodes)
        return frozenset(node for node, other in cast if other and other.view == vote.view)


@mutant(breaks="replica agreement", nodes=5)
class QuorumTooSmall(Byzantine, frozen=True, tag=True):
    """A quorum is 2f + 1 replicas, even in a group of more than 3f + 1."""

    def holds(self, voters: frozenset[NodeId]) -> bool:
        return len(voters) >= 2 * self.faults + 1


@mutant(breaks="one order", batches=(batch(A), batch(B, batch_digest((A,)))))
class SkipsDigestCheck(Replica):
    """A replica does not check that a batch matches its digest."""

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if m.view == self.view == 0 and src == "r1" and self.accepted(m.seq) is None:
            self.batches = self.batches.put(m.digest, m.batch)
            return self.vote(ctx, m.seq, m.digest)
        Replica.on_pre_prepare(self, ctx, src, m)


@mutant(breaks="request validity", batches=(batch(C2),))
class SkipsClientSignatureCheck(Replica):
    """A replica does not check that a request is signed by its client."""

    def is_authentic(self, sealed: Sealed) -> bool:
        return True

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        own = tuple(Signed(sealed.content.client, sealed.content) for sealed in m.batch)
        Replica.on_pre_prepare(self, ctx, src, PrePrepare(m.view, m.seq, m.digest, own))


@mutant(breaks="true results")
class BelievesOneReply(Client):
    """A client accepts the reply of a single replica."""

    def on_reply(self, ctx: Context, src: NodeId, m: Reply) -> None:
        for node in self.group.nodes:
            Client.on_reply(self, ctx, node, m)


@without_traitors(breaks="exactly once", clients=1)
class ForgetsLastReplies(Replica):
    """The latest replies are not part of the replicated state."""

    def execute_batch(self, ctx: Context, chosen: bytes) -> None:
        self.state = replace(self.state, latest=())
        Replica.execute_batch(self, ctx, chosen)


@mutant(breaks="replica agreement")
class NewViewSkipsConditionA1(Replica):
    """A new view adopts a request although another was prepared in the same view (condition A1)."""

    def choose_start(self, bodies: ViewChangeBodies) -> ViewStart | None:
        free = {
            node: replace(body, prepared=())
            if body.prepared and body.prepared != max(p.prepared for p in bodies.values())
            else body
            for node, body in bodies.items()
        }
        return Replica.choose_start(self, free)


@mutant(
    breaks="every request has its result",
    batches=(batch(A), batch(A, b"of a request that nobody has")),
)
class NewViewSkipsConditionA2(Replica):
    """A new view adopts a request that a single replica claims is pre-prepared (condition A2)."""

    def choose_start(self, bodies: ViewChangeBodies) -> ViewStart | None:
        claims = {claim for body in bodies.values() for claim in body.prepared}
        vouched = tuple(sorted(claims))
        return Replica.choose_start(
            self,
            {n: replace(p, pre_prepared=vouched) for n, p in bodies.items()},
        )


@without_traitors(breaks="replica agreement")
class IgnoresVotes(Replica):
    """A new view starts from a checkpoint alone, without the requests prepared since."""

    def choose_start(self, bodies: ViewChangeBodies) -> ViewStart | None:
        start = checkpoint(self.group, bodies)
        return None if start is None else ViewStart(*start)


@without_traitors(breaks="replica agreement")
class ForgetsVotes(Replica):
    """A replica's votes (P and Q) do not survive a crash."""

    pre_prepared: Map[int, tuple[Vote, ...]] = Map()
    prepared: Map[int, Vote] = Map()


@without_traitors(breaks="every request has its result", operations=4)
class ForgetsCheckpoints(Replica):
    """A replica's checkpoints do not survive a crash."""

    checkpoints: Map[int, Snapshot] = Map({0: Snapshot()})


@mutant(breaks="true results", world=with_byzantine_backup, tentative=True)
class AcceptsTooFewTentativeReplies(Client):
    """A client accepts f + 1 tentative replies."""

    def is_enough(self, same: dict[NodeId, Reply]) -> bool:
        return self.group.weak.won(frozenset(same))


# Reads that are not ordered, and forwarding of decisions.


@mutants.mutant(breaks="linearizable counter", world=stale_reads)
class AcceptsTooFewReadReplies(Reading, frozen=True):
    """A client accepts f + 1 equal replies to a read."""

    def is_quorum(self, group: Group, agreeing: frozenset[NodeId]) -> bool:
        return group.weak.won(agreeing)


@mutants.mutant(breaks="linearizable counter", world=stale_reads)
class ReadsBeforeExecutingPrepared(TrustingReplica):
    """A replica serves a read before it has executed what it has prepared."""

    def read_barrier(self) -> int:
        return 0


@mutants.mutant(breaks="a result holds at its version", world=versions)
class BelievesOneVersion(Reading, frozen=True):
    """A client accepts a version that a single replica names."""

    def is_true(self, group: Group, version: int, versions: dict[NodeId, int]) -> bool:
        return True


@mutants.mutant(breaks="a version is not stale", world=versions)
class BelievesOldVersions(Reading, frozen=True):
    """A client accepts a version that f + 1 replicas report, although the others are newer."""

    def is_fresh(self, group: Group, version: int, versions: dict[NodeId, int]) -> bool:
        return True


@mutants.mutant(breaks="every request has its result", world=isolation, unlimited_faults=False)
class DoesNotForwardDecisions(TrustingReplica):
    """Replicas do not forward decisions, although clients need a quorum of replies."""

    def on_fetch_decisions(self, ctx: Context, src: NodeId, m: FetchDecisions) -> None:
        pass


@mutants.mutant(breaks="replica agreement", world=isolation, unlimited_faults=False)
class BelievesOneForwardedDecision(Decisions, frozen=True):
    """A replica executes a batch that a single other one reports as committed."""

    def is_convincing(self, weak: Threshold, reporters: frozenset[NodeId]) -> bool:
        return True


# The agreed clock.

ends_early = partial(mutants.mutant, breaks="no lease ends early", world=early_expiry)


@ends_early(start_ms=-CLOCK.lag_ms - 1)
class AcceptsOldTimestamps(Clock, frozen=True):
    """A backup accepts a time however far it is behind its clock."""

    def is_behind(self, stamp: Stamp, arrived_ms: int) -> bool:
        return False


@ends_early()
class AcceptsFutureTimestamps(Clock, frozen=True):
    """A backup accepts a time however far it is ahead of its clock."""

    def is_ahead(self, stamp: Stamp, now_ms: int) -> bool:
        return False


@ends_early(margin_ms=0)
class AcceptsAnyExpiryMargin(Clock, frozen=True):
    """A backup accepts a timestamp that lets leases expire without a safety margin."""

    def accepts(self, stamp: Stamp, arrived_ms: int, now_ms: int) -> bool:
        return Clock.accepts(self, self.stamp(stamp.time_ms), arrived_ms, now_ms)


@ends_early(margin_ms=CLOCK.lag_ms + CLOCK.skew_ms)
class MarginOmitsSkewBetweenBackups(Clock, frozen=True):
    """The margin does not allow for two stamps being checked by different replicas."""

    @property
    def margin_ms(self) -> int:
        return self.lag_ms + self.skew_ms


@mutants.mutant(
    breaks="a primary that stops the time is suspected", world=ignored_ticks, unlimited_faults=False
)
class BackupsRequestNoTicks(TickRequester):
    """Backups leave it to the primary to notice that a lease is due."""

    def on_tick(self, ctx: Context, src: NodeId, m: Tick) -> None:
        if self.leads:
            Replica.on_tick(self, ctx, src, m)


@mutants.mutant(breaks="no request starves", world=ignored_ticks, unlimited_faults=False)
class AnyRequestRestartsTimer(Pending, frozen=True):
    """Any request that is executed restarts the timeout, however long another has waited."""

    def is_starving(self, group: Group, clock: Clock, served_ms: int, now_ms: int) -> bool:
        return False


@mutants.mutant(
    breaks="no request is overtaken for long", world=starved_request, unlimited_faults=False
)
class LetsClientRequestsStarve(Pending, frozen=True):
    """A backup lets a client's request be overtaken indefinitely, as long as no tick waits."""

    def is_starving(self, group: Group, clock: Clock, served_ms: int, now_ms: int) -> bool:
        return Pending.is_starving(self, group, clock, 0, now_ms)


@mutants.mutant(breaks="no backup waits for a correct primary in vain", world=unverifiable_request)
class StartsTimerForUnsignedRequest(FrozenBackup):
    """A backup times a request that the primary may be unable to verify."""

    def may_time(self, sealed: Sealed) -> bool:
        return True


@mutants.mutant(
    breaks="no queue is endless", world=queueing, unlimited_faults=False, late_ms=CLOCK.queue_ms + 1
)
class AllowsUnboundedQueueing(Clock, frozen=True):
    """A request may wait indefinitely behind other requests that are at least as old."""

    @property
    def queue_ms(self) -> int:
        return 1 << 62


@mutants.mutant(
    breaks="serving a queue in order is progress", world=queueing, unlimited_faults=False
)
class SuspectsPrimaryForQueueing(Pending, frozen=True):
    """A backup counts a long wait against the primary, although nothing was overtaken."""

    def is_starving(self, group: Group, clock: Clock, served_ms: int, now_ms: int) -> bool:
        return Pending.is_starving(self, group, clock, now_ms, now_ms)


@mutants.mutant(breaks="no tick queues behind requests", world=tick_behind_full_batch)
class DoesNotPrioritizeTicks(Pending, frozen=True):
    """A primary orders ticks like other requests."""

    def is_tick(self, group: Group, client: NodeId) -> bool:
        return False


@mutants.mutant(breaks="a replica that is behind keeps its view", world=straggler)
class SuspectsPrimaryWhileLagging(TickRequester):
    """A replica suspects the primary although it is itself behind the others."""

    def is_catching_up(self) -> bool:
        return False


@mutants.mutant(breaks="a batch has one time", world=tampering)
class SkipsTimestampDigestCheck(TimestampReporter):
    """A backup does not check that the digest of a batch covers its stamp."""

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if m.stamp and self.accepted(m.seq) is None and self.is_timely(ctx, m):
            self.batches = self.batches.put(m.digest, m.batch)
            self.stamps = self.stamps.put(m.digest, m.stamp)
            self.vote(ctx, m.seq, m.digest)


@mutants.mutant(breaks="a batch has the settings of the correct replicas", world=tampering)
class AcceptsMismatchedSettings(Clock, frozen=True):
    """A backup accepts a timestamp whose settings differ from the backup's own settings."""

    def accepts(self, stamp: Stamp, arrived_ms: int, now_ms: int) -> bool:
        own = replace(stamp, settings=self.settings)
        return Clock.accepts(self, own, arrived_ms, now_ms)


# The state of a host.


@mutants.mutant(breaks="only true states are restored", world=false_checkpoint)
class RestoresUncertifiedCheckpoint(Hosted):
    """A replica restores a checkpoint that a single replica claims."""

    def lacks(self, checkpoint: CheckpointId) -> bool:
        return self.state.seq < checkpoint[0] and bool(self.holders(checkpoint))


@mutants.mutant(
    breaks="each batch finds the state before it",
    world=superseded_checkpoint,
    unlimited_faults=False,
)
class ExecutesWhileRestoring(Host, frozen=True):
    """A replica gives its host the next batch before the host has the state."""

    def is_ready(self) -> bool:
        return self.running is None


@mutants.mutant(
    breaks="each batch finds the state before it",
    world=superseded_checkpoint,
    unlimited_faults=False,
)
class ResumesAfterOutdatedRestore(Host, frozen=True):
    """A replica resumes execution although its host has restored an outdated checkpoint."""

    def is_current(self, request_id: int) -> bool:
        return True


@mutants.mutant(breaks="f + 1 correct replicas have each stable checkpoint", world=false_checkpoint)
class CountsUnfetchedCheckpoint(Hosted):
    """A replica counts itself among those that have a checkpoint while it still fetches it."""

    def is_stable_without_me(self, checkpoint: CheckpointId) -> bool:
        return True


@mutants.mutant(
    breaks="a replica keeps its view while it restores",
    world=superseded_checkpoint,
    unlimited_faults=False,
)
class SuspectsPrimaryWhileRestoring(Hosted):
    """A replica suspects the primary while it is waiting for its own host."""

    def awaits_host(self) -> bool:
        return False


@mutants.mutant(breaks="resending is bounded", world=status_flood)
class ResendsWithoutLimit(Hosted):
    """A replica resends as often as it is asked to."""

    def may_send(self, to: NodeId, size_bytes: int) -> bool:
        return True


@mutants.mutant(
    breaks="each read finds the state of the last batch", world=early_read, unlimited_faults=False
)
class ReadsWhileRestoring(Hosted):
    """A replica gives its host a read before the host has the state."""

    def on_read(self, ctx: Context, src: NodeId, m: Read) -> None:
        if self.read_barrier() <= self.state.seq:
            self.serve_read(ctx, src, m)


# Requests and replies.


@mutants.mutant(
    breaks="a correct primary takes no request that it cannot have executed", world=partial_mac
)
class AcceptsUnsignedRequests(Backup):
    """A group that requires signatures also accepts requests that have only MACs."""

    def is_authentic(self, sealed: Sealed) -> bool:
        return sealed.author == sealed.content.client and sealed.convinces(self.me)


@mutants.mutant(breaks="requests go to the primary", world=false_view_in_reply)
class AdoptsViewOfOneReply(Sender):
    """A client turns to the primary of the highest view that any reply names."""

    def finish(self, ctx: Context, timestamp: int, result: bytes) -> None:
        self.view = max(reply.view for reply in self.replies.values())
        Client.finish(self, ctx, timestamp, result)


@mutants.mutant(breaks="only its client has a result sent again", world=replayed_request)
class ResendsReplyOnReplayedRequest(ReplyReporter):
    """A replica resends its reply for each copy of a request, even a copy from another node."""

    def on_request(self, ctx: Context, src: NodeId, m: Request) -> None:
        self.asker = src
        Replica.on_request(self, ctx, m.sealed.author, m)


# Views that a replica has missed, and new keys.

contradicts = partial(mutants.mutant, breaks="no vote contradicts a committed batch")
is_deceived = partial(
    mutants.mutant, breaks="lies under an old key do not count", world=stolen_keys
)


@contradicts(world=missed_view)
class JoinsViewOnOneReport(ViewChanges, frozen=True):
    """A replica enters a view that a single other one claims to have entered."""

    def is_confirmed(self, group: Group, m: ViewStarted) -> bool:
        return True


@contradicts(world=missed_view)
class JoinsViewOnConflictingReports(ViewChanges, frozen=True):
    """A replica enters a view that f + 1 others have entered, although they name different
    starts."""

    def is_confirmed(self, group: Group, m: ViewStarted) -> bool:
        entered = frozenset(node for node, start in self.started.items() if start.view == m.view)
        return group.weak.won(entered)


@contradicts(world=missed_view)
class JoinsViewWithoutItsBatches(ViewChanger):
    """A replica enters a view without the batches that were carried over into that view."""

    def enter_view(self, ctx: Context, view_start: ViewStart) -> None:
        Replica.enter_view(self, ctx, self.view_start)


@mutants.mutant(breaks="no vote in a view that was left", world=missed_view)
class JoinsEarlierViews(ViewChanger):
    """A replica returns to a view that it has left, because f + 1 others are in it."""

    def may_join(self, view: int) -> bool:
        return self.group.primary(view) != self.me


@contradicts(world=primary_without_disk)
class LeadsForgottenView(Voter):
    """A replica leads a view that it knows only from others, and so proposes a second time."""

    def may_join(self, view: int) -> bool:
        return view >= self.next_view


@is_deceived()
class KeepsViewStartsOfOldKey(KeyTheftVictim):
    """A replica still counts the start of a view that was named under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.view_changes.started
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.view_changes = replace(self.view_changes, started=kept)


@is_deceived()
class KeepsCheckpointsOfOldKey(KeyTheftVictim):
    """A replica still counts the checkpoints that were claimed under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.checkpoint_votes
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.checkpoint_votes = kept


@is_deceived()
class KeepsDecisionsOfOldKey(KeyTheftVictim):
    """A replica still counts the decisions that were forwarded under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.decisions
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.decisions = kept


@is_deceived()
class KeepsPrePreparesOfOldKey(KeyTheftVictim):
    """A replica still counts an unverified pre-prepare that was sent under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.unverified
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.unverified = kept


@is_deceived()
class KeepsCommitsOfOldKey(KeyTheftVictim):
    """A replica still counts the commits that were sent under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.commits
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.commits = kept


@is_deceived(world=forged_new_view)
class KeepsViewChangesOfOldKey(KeyTheftVictim):
    """A replica still counts a view change that was sent under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.view_changes.latest
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.view_changes = replace(self.view_changes, latest=kept)


@is_deceived(world=forged_new_view)
class KeepsAcksOfOldKey(KeyTheftVictim):
    """A replica still counts the acknowledgements that were sent under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.view_changes.acks
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.view_changes = replace(self.view_changes, acks=kept)


@is_deceived(world=forged_new_view)
class KeepsNewViewOfOldKey(KeyTheftVictim):
    """A replica still counts an unverified new view that was sent under a replaced key."""

    def on_rekeyed(self, ctx: Context, src: NodeId, m: Rekeyed) -> None:
        kept = self.new_view
        KeyTheftVictim.on_rekeyed(self, ctx, src, m)
        self.new_view = kept
