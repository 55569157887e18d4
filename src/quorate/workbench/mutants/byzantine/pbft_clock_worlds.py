"""Worlds in which the checker tries the agreed clock of PBFT against a Byzantine primary.

They are as small as the rules permit. The skew, the delay and the term of a lease are 1 ms each.
r2 has the true time, r3 is ahead by the skew, and nothing arrives from r4.
"""

from __future__ import annotations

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
    """This replica has ended the lease, at this true time."""

    at_ms: int


class Trusted(Output, frozen=True):
    """This replica has given the primary a new timeout, at this true time."""

    at_ms: int


class Suspected(Output, frozen=True):
    """This replica would leave the view."""


class Dated(Output, frozen=True):
    """This replica executes the first batch with this stamp."""

    stamp: Stamp


class Proposed(Output, frozen=True):
    """This primary has proposed a batch while a tick was pending."""

    has_tick: bool


class Lessor(TimedReplica):
    """Grants a lease with the first batch, and ends it as the service does. It has no timeouts."""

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


class Waiter(TimedReplica):
    """Begins with a lease that is due. It only reports what it thinks of the primary."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_tick(ctx, self.me, Tick())

    def restart_timer(self, ctx: Context) -> None:
        ctx.output(Trusted(ctx.at_ms))
        Replica.restart_timer(self, ctx)

    def start_view_change(self, ctx: Context, view: int) -> None:
        ctx.output(Suspected())


class Advocate(Waiter):
    """Begins with the request of a client, and hears from the primary only later."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        self.on_request(ctx, "c1", Request(Signed("c1", Operation("c1", 1, b"a"))))

    def on_pre_prepare(self, ctx: Context, src: NodeId, m: PrePrepare) -> None:
        if ctx.at_ms:
            Replica.on_pre_prepare(self, ctx, src, m)


class Queuer(Advocate):
    """Also begins with the request that the primary will order."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        Advocate.on_start(self, ctx, recovered)
        self.on_request(ctx, "r1", Request(Signed("r1", Operation("r1", 1, b"a"))))


class Dater(Lessor):
    """Reports the stamp that it executes a batch with."""

    def execute_batch(self, ctx: Context, chosen: bytes) -> None:
        ctx.output(Dated(self.stamps[chosen]))
        Replica.execute_batch(self, ctx, chosen)


class Busy(Waiter):
    """A primary that begins with a full batch of requests, and then requests a tick."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        for client in (f"c{i}" for i in range(BATCH_MAX)):
            self.add_pending(ctx, Signed(client, Operation(client, 1, b"a")))
        Waiter.on_start(self, ctx, recovered)

    def pre_prepare(self, ctx: Context, seq: int, batch: Batch, stamp: Stamp | None = None) -> None:
        ctx.output(Proposed(any(sealed.content.op == TICK for sealed in batch)))


class Backup(Replica):
    """Has no timeouts, so that a request that it times in vain stays pending."""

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
    lambda state: len({dated.stamp for _, dated in state.outputs(Dated)}) < 2,
)
true_settings = always(
    "a batch has the settings of the correct replicas",
    lambda state: all(dated.stamp.settings == CLOCK.settings for _, dated in state.outputs(Dated)),
)


def early_expiry(start_ms: int = -CLOCK.lag_ms, margin_ms: int = CLOCK.margin_ms) -> World:
    """A lease is requested at time 0. The primary stamps it with `start_ms`, by default the
    earliest time that r2 accepts, and the next batch with the first time that ends the lease."""
    first = Stamp(start_ms, margin_ms)
    second = Stamp(start_ms + TTL_MS + margin_ms, margin_ms)
    is_acceptable = CLOCK.accepts(first, 0, 0)
    return World(
        processes=tuple(Lessor(name, GROUP) for name in GROUP.nodes),
        properties=(no_early_expiry, some_expiry) if is_acceptable else (no_early_expiry,),
        byzantine={"r1": (*_proposals(1, [first]), *_proposals(2, [second])), "r4": ()},
        clocks=Clocks(tick_ms=TTL_MS, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "two sequence numbers"),
    )


def neglect() -> World:
    """The backups request ticks at time 0. The primary orders none of them, but it may serve a
    client, at once or after the wait limit has passed."""
    late_ms = CLOCK.wait_limit_ms + 1
    return World(
        processes=tuple(Waiter(name, GROUP) for name in GROUP.nodes),
        properties=(no_starvation, some_progress, time_passes),
        byzantine={"r1": _proposals(1, map(CLOCK.stamp, (0, late_ms))), "r4": ()},
        clocks=Clocks(tick_ms=late_ms, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def unfairness() -> World:
    """A client's request reaches the backups at time 0. The primary never orders it, but may
    order one that comes much later."""
    late_ms = CLOCK.wait_limit_ms + 1
    return World(
        processes=tuple(Advocate(name, GROUP) for name in GROUP.nodes),
        properties=(no_overtaking,),
        byzantine={"r1": _proposals(1, [CLOCK.stamp(late_ms)]), "r4": ()},
        clocks=Clocks(tick_ms=late_ms, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def queueing(late_ms: int = CLOCK.queue_ms) -> World:
    """Two requests reach the backups at time 0. The primary orders one of them at `late_ms`."""
    return World(
        processes=tuple(Queuer(name, GROUP) for name in GROUP.nodes),
        properties=(
            short_queue if late_ms > CLOCK.queue_ms else queue_tolerated,
            request_committed,
        ),
        byzantine={"r1": _proposals(1, [CLOCK.stamp(late_ms)]), "r4": ()},
        clocks=Clocks(tick_ms=late_ms, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def rush() -> World:
    """The correct primary has more requests than fit into a batch, and the last one is a tick."""
    return World(
        processes=tuple(Busy(name, GROUP) for name in GROUP.nodes),
        properties=(ticks_first, some_proposal),
        byzantine=dict.fromkeys(GROUP.nodes[1:], ()),
        clocks=Clocks(tick_ms=1, ticks=0, drift_ppm=0),
        bounds=("one sequence number",),
    )


def straggler() -> World:
    """r2 requests a tick, but lacks a checkpoint that the others have, and so executes nothing."""
    others = "r1", "r3", "r4"
    claims = CheckpointVotes(Map.fromkeys(others, ((GROUP.interval, b"state"),)))
    return World(
        processes=tuple(Waiter(name, GROUP, checkpoint_votes=claims) for name in GROUP.nodes),
        properties=(no_blame_from_behind,),
        byzantine=dict.fromkeys(others, ()),
        clocks=Clocks(tick_ms=GROUP.timeout_ms, ticks=2, drift_ppm=0),
        bounds=("view 0 alone",),
    )


def tampering() -> World:
    """The primary proposes a batch with a true stamp, or with other settings. It also offers r3
    the digest of the first with another time."""
    stamps = CLOCK.stamp(0), Stamp(0, CLOCK.margin_ms, "other")
    batch = (Signed("r1", Operation("r1", 1, b"a")),)
    swapped = PrePrepare(0, 1, batch_digest(batch, stamps[0]), batch, CLOCK.stamp(1))
    return World(
        processes=tuple(Dater(name, GROUP) for name in GROUP.nodes),
        properties=(one_stamp, true_settings, request_committed),
        byzantine={"r1": (*_proposals(1, stamps), ("r3", swapped)), "r4": ()},
        clocks=Clocks(tick_ms=1, ticks=0, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def false_appeal() -> World:
    """The primary is correct. A client sends r2 a request whose MAC only r2 can verify."""
    group = msgspec.structs.replace(group_of(4, False, 4, 4, 1, False), clock=CLOCK)
    request = Request(Authenticated("c1", Operation("c1", 1, b"a"), ("r2",)))
    return World(
        processes=(*(FrozenBackup(name, group) for name in group.nodes), Client("c1", group, 0)),
        properties=(no_false_blame,),
        byzantine={"c1": (("r2", request),)},
        bounds=("view 0 alone",),
    )


def _proposals(seq: int, stamps: Iterable[Stamp]) -> tuple[tuple[NodeId, Message], ...]:
    """What r1 may say to order a request of its own with any of these stamps."""
    batch = (Signed("r1", Operation("r1", seq, b"a")),)
    said: list[tuple[NodeId, Message]] = []
    for to, stamp in product(AHEAD_MS, stamps):
        name = batch_digest(batch, stamp)
        said += [(to, PrePrepare(0, seq, name, batch, stamp)), (to, Commit(0, seq, name))]
    return tuple(said)
