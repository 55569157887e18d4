"""Worlds in which the checker tests the agreed clock of PBFT against a Byzantine primary.

The worlds are as small as the rules permit. The clock skew, the message delay and the term of a
lease are 1 ms each. r2 has the true time, r3 is ahead by the skew, and r4 is silent.
"""

from collections.abc import Iterable
from itertools import product

import msgspec

from quorate.kernel import (
    Authenticated,
    Clocks,
    Context,
    Map,
    Message,
    NodeId,
    Output,
    Signed,
    World,
    always,
    at_rest,
    sometimes,
)
from quorate.properties.replication import Committed, request_committed
from quorate.protocols.byzantine.pbft.checkpoint_votes import CheckpointVotes
from quorate.protocols.byzantine.pbft.client import Client
from quorate.protocols.byzantine.pbft.clock import TICK, Clock
from quorate.protocols.byzantine.pbft.messages import Commit, PrePrepare, Request, Tick, group_of
from quorate.protocols.byzantine.pbft.replica import Replica, TimedReplica
from quorate.protocols.byzantine.pbft.state import BATCH_MAX, Batch, Operation, Stamp, batch_digest

CLOCK = Clock(skew_ms=1, delay_ms=1)
TTL_MS = 1
GROUP = msgspec.structs.replace(group_of(4, True, 4, 4, 1, False), clock=CLOCK)
AHEAD_MS = {"r2": 0, "r3": CLOCK.skew_ms}


class Expired(Output, frozen=True):
    """The replica has expired the lease. `at_ms` is the true time."""

    at_ms: int


class Trusted(Output, frozen=True):
    """The replica has restarted its view-change timer. `at_ms` is the true time."""

    at_ms: int


class Suspected(Output, frozen=True):
    """The replica suspects the primary, and would start a view change."""


class ExecutedWithStamp(Output, frozen=True):
    """This replica executes the first batch with this stamp."""

    stamp: Stamp


class Proposed(Output, frozen=True):
    """This primary has proposed a batch while a tick was pending."""

    has_tick: bool


class LeaseReplica(TimedReplica):
    """A replica that grants a lease with the first batch, and expires it as the service does.

    The replica has no view-change timer.
    """

    expires_ms: int | None = None

    def now_ms(self, ctx: Context) -> int:
        return ctx.at_ms + AHEAD_MS[self.me]

    def start_timer(self, ctx: Context) -> None:
        pass

    def execute_batch(self, ctx: Context, chosen: bytes) -> None:
        stamp = self.stamps[chosen]
        if self.expires_ms is None:
            self.expires_ms = stamp.time_ms + TTL_MS
        elif self.expires_ms <= stamp.time_ms - stamp.margin_ms:
            ctx.output(Expired(ctx.at_ms))
        Replica.execute_batch(self, ctx, chosen)


class TickRequester(TimedReplica):
    """A replica that requests a tick when it starts, as if a lease were due to expire.

    The replica reports when it trusts or suspects the primary, but never changes its view.
    """

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_tick(ctx, self.me, Tick())

    def restart_timer(self, ctx: Context) -> None:
        ctx.output(Trusted(ctx.at_ms))
        Replica.restart_timer(self, ctx)

    def start_view_change(self, ctx: Context, view: int) -> None:
        ctx.output(Suspected())


class BackupWithRequest(TickRequester):
    """A backup that starts with a client's request, and ignores pre-prepares at time 0."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_request(ctx, "c1", Request(Signed("c1", Operation("c1", 1, b"a"))))

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if ctx.at_ms:
            Replica.on_pre_prepare(self, ctx, src, m)


class BackupWithQueue(BackupWithRequest):
    """A backup that starts with two pending requests, of which the primary orders the second."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        BackupWithRequest.on_start(self, ctx, recovered)
        self.on_request(ctx, "r1", Request(Signed("r1", Operation("r1", 1, b"a"))))


class BackupWithShortQueue(BackupWithQueue):
    """A backup whose clock stops before its requests have waited too long.

    The simulator's time does not end, and a correct backup does not tolerate a longer queue.
    """

    def now_ms(self, ctx: Context) -> int:
        return min(ctx.at_ms, CLOCK.queue_ms)


class TimestampReporter(LeaseReplica):
    """A replica that reports the timestamp of each batch that it executes."""

    def execute_batch(self, ctx: Context, chosen: bytes) -> None:
        ctx.output(ExecutedWithStamp(self.stamps[chosen]))
        Replica.execute_batch(self, ctx, chosen)


class BusyPrimary(TickRequester):
    """A primary that begins with a full batch of requests, and then requests a tick."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for client in (f"c{i}" for i in range(BATCH_MAX)):
            self.add_pending(ctx, Signed(client, Operation(client, 1, b"a")))
        TickRequester.on_start(self, ctx, recovered)

    def pre_prepare(self, ctx: Context, seq: int, batch: Batch, stamp: Stamp | None = None) -> None:
        ctx.output(Proposed(any(sealed.content.op == TICK for sealed in batch)))


class Backup(Replica):
    """A replica without a view-change timer. A request that is never ordered stays pending."""

    def start_timer(self, ctx: Context) -> None:
        pass


class FrozenBackup(Backup):
    """A `Backup` in a group with a clock. Its clock stands still, and it sets no timers."""

    def now_ms(self, ctx: Context) -> int:
        return 0

    def start_period(self, ctx: Context) -> None:
        pass


no_early_expiry = always(
    "no lease ends early",
    lambda state: all(ended.at_ms >= TTL_MS for _, ended in state.outputs(Expired)),
)
some_expiry = sometimes("a lease ends", lambda state: bool(state.outputs(Expired)))
no_starvation = always(
    "no request starves",
    lambda state: all(
        trusted.at_ms <= CLOCK.wait_limit_ms for _, trusted in state.outputs(Trusted)
    ),
)
no_overtaking = always("no request is overtaken for long", lambda state: not state.outputs(Trusted))
no_false_blame = at_rest(
    "no backup waits for a correct primary in vain",
    lambda state: not any(replica.pending for replica in state.roles(Replica)),
    reads_actors=True,
)
some_progress = sometimes("another client is served", lambda state: bool(state.outputs(Trusted)))
time_passes = at_rest(
    "a primary that stops the time is suspected",
    lambda state: {node for node, _ in state.outputs(Suspected)} == AHEAD_MS.keys(),
)
short_queue = always("no queue is endless", lambda state: not state.outputs(Trusted))
queue_tolerated = always(
    "serving a queue in order is progress",
    lambda state: len(state.outputs(Committed)) == len(state.outputs(Trusted)),
)
ticks_first = always(
    "no tick queues behind requests",
    lambda state: all(proposed.has_tick for _, proposed in state.outputs(Proposed)),
)
some_proposal = sometimes("a batch is proposed", lambda state: bool(state.outputs(Proposed)))
no_blame_from_behind = always(
    "a replica that is behind keeps its view", lambda state: not state.outputs(Suspected)
)
one_stamp = always(
    "a batch has one time",
    lambda state: len({executed.stamp for _, executed in state.outputs(ExecutedWithStamp)}) < 2,
)
true_settings = always(
    "a batch has the settings of the correct replicas",
    lambda state: all(
        executed.stamp.settings == CLOCK.settings
        for _, executed in state.outputs(ExecutedWithStamp)
    ),
)


def early_expiry(start_ms: int = -CLOCK.lag_ms, margin_ms: int = CLOCK.margin_ms) -> World:
    """Build a world in which the primary tries to make a lease expire early.

    The lease is requested at time 0. The primary gives the request the timestamp `start_ms`, which
    by default is the earliest time that r2 accepts. The next batch gets the earliest timestamp that
    expires the lease.
    """
    first = Stamp(start_ms, margin_ms)
    second = Stamp(start_ms + TTL_MS + margin_ms, margin_ms)
    is_acceptable = CLOCK.accepts(first, 0, 0)
    return World(
        processes=tuple(LeaseReplica(name, GROUP) for name in GROUP.nodes),
        properties=(no_early_expiry, some_expiry) if is_acceptable else (no_early_expiry,),
        byzantine={"r1": (*_proposals(1, [first]), *_proposals(2, [second])), "r4": ()},
        clocks=Clocks(tick_ms=TTL_MS, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "two sequence numbers"),
    )


def ignored_ticks() -> World:
    """Build a world in which the primary ignores the ticks that the backups request at time 0.

    The primary may still serve a client, either at once or after the wait limit has passed.
    """
    late_ms = CLOCK.wait_limit_ms + 1
    return World(
        processes=tuple(TickRequester(name, GROUP) for name in GROUP.nodes),
        properties=(no_starvation, some_progress, time_passes),
        byzantine={"r1": _proposals(1, map(CLOCK.stamp, (0, late_ms))), "r4": ()},
        clocks=Clocks(tick_ms=late_ms, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def starved_request() -> World:
    """Build a world in which the primary never orders a request that arrived at time 0.

    The primary may order another request, which arrives much later.
    """
    late_ms = CLOCK.wait_limit_ms + 1
    return World(
        processes=tuple(BackupWithRequest(name, GROUP) for name in GROUP.nodes),
        properties=(no_overtaking,),
        byzantine={"r1": _proposals(1, [CLOCK.stamp(late_ms)]), "r4": ()},
        clocks=Clocks(tick_ms=late_ms, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def queueing(late_ms: int = CLOCK.queue_ms) -> World:
    """Build a world in which two requests arrive at time 0, and one is ordered at `late_ms`."""
    is_too_late = late_ms > CLOCK.queue_ms
    backup = BackupWithQueue if is_too_late else BackupWithShortQueue
    return World(
        processes=tuple(backup(name, GROUP) for name in GROUP.nodes),
        properties=(short_queue if is_too_late else queue_tolerated, request_committed),
        byzantine={"r1": _proposals(1, [CLOCK.stamp(late_ms)]), "r4": ()},
        clocks=Clocks(tick_ms=late_ms, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def tick_behind_full_batch() -> World:
    """Build a world in which a correct primary has a full batch of requests, and then a tick."""
    return World(
        processes=tuple(BusyPrimary(name, GROUP) for name in GROUP.nodes),
        properties=(ticks_first, some_proposal),
        byzantine=dict.fromkeys(GROUP.nodes[1:], ()),
        clocks=Clocks(tick_ms=1, ticks=0, drift_ppm=0),
        bounds=("one sequence number",),
    )


def straggler() -> World:
    """Build a world in which r2 requests a tick, but lacks a checkpoint and cannot execute."""
    others = "r1", "r3", "r4"
    claims = CheckpointVotes(Map.fromkeys(others, ((GROUP.interval, b"state"),)))
    return World(
        processes=tuple(
            TickRequester(name, GROUP, checkpoint_votes=claims) for name in GROUP.nodes
        ),
        properties=(no_blame_from_behind,),
        byzantine=dict.fromkeys(others, ()),
        clocks=Clocks(tick_ms=GROUP.timeout_ms, ticks=2, drift_ppm=0),
        bounds=("view 0 alone",),
    )


def tampering() -> World:
    """Build a world in which the primary tampers with the timestamp of a batch.

    The primary proposes the batch with a correct timestamp, or with one that names different
    settings. It may also send r3 the digest of the correct proposal together with a different time.
    """
    stamps = CLOCK.stamp(0), Stamp(0, CLOCK.margin_ms, "other")
    batch = (Signed("r1", Operation("r1", 1, b"a")),)
    swapped = PrePrepare(0, 1, batch_digest(batch, stamps[0]), batch, CLOCK.stamp(1))
    return World(
        processes=tuple(TimestampReporter(name, GROUP) for name in GROUP.nodes),
        properties=(one_stamp, true_settings, request_committed),
        byzantine={"r1": (*_proposals(1, stamps), ("r3", swapped)), "r4": ()},
        clocks=Clocks(tick_ms=1, ticks=0, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def unverifiable_request() -> World:
    """Build a world in which a client sends r2 a request that the correct primary cannot verify."""
    group = msgspec.structs.replace(group_of(4, False, 4, 4, 1, False), clock=CLOCK)
    request = Request(Authenticated("c1", Operation("c1", 1, b"a"), ("r2",)))
    return World(
        processes=(*(FrozenBackup(name, group) for name in group.nodes), Client("c1", group, 0)),
        properties=(no_false_blame,),
        byzantine={"c1": (("r2", request),)},
        bounds=("view 0 alone",),
    )


def _proposals(seq: int, stamps: Iterable[Stamp]) -> tuple[tuple[NodeId, Message], ...]:
    """Return the messages with which r1 can order its own request under any of `stamps`."""
    batch = (Signed("r1", Operation("r1", seq, b"a")),)
    said: list[tuple[NodeId, Message]] = []
    for to, stamp in product(AHEAD_MS, stamps):
        name = batch_digest(batch, stamp)
        said += [(to, PrePrepare(0, seq, name, batch, stamp)), (to, Commit(0, seq, name))]
    return tuple(said)
