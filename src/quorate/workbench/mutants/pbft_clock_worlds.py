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
    Message,
    NodeId,
    Output,
    Signed,
    World,
    always,
    at_rest,
    sometimes,
)
from quorate.protocols.pbft.client import Client
from quorate.protocols.pbft.clock import Clock
from quorate.protocols.pbft.messages import Commit, PrePrepare, Request, Tick, group_of
from quorate.protocols.pbft.replica import Replica, TimedReplica
from quorate.protocols.pbft.state import Operation, Stamp, batch_digest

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


class Backup(Replica):
    """Has no timeouts, so that a request that it times in vain stays pending."""

    def start_timer(self, ctx: Context) -> None:
        pass


no_early_expiry = always(
    "no lease ends early",
    lambda view: all(ended.at_ms >= TTL_MS for _, ended in view.outputs(Expired)),
)
some_expiry = sometimes("a lease ends", lambda view: bool(view.outputs(Expired)))
no_starvation = always(
    "no request starves",
    lambda view: all(trusted.at_ms <= CLOCK.patience_ms for _, trusted in view.outputs(Trusted)),
)
no_overtaking = always("no request is overtaken for long", lambda view: not view.outputs(Trusted))
no_false_blame = at_rest(
    "no backup waits for a correct primary in vain",
    lambda view: not any(replica.pending for replica in view.roles(Replica)),
    reads_actors=True,
)
some_progress = sometimes("another client is served", lambda view: bool(view.outputs(Trusted)))
time_passes = at_rest(
    "a primary that stops the time is suspected",
    lambda view: {node for node, _ in view.outputs(Suspected)} == AHEAD_MS.keys(),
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
    client, at once or after their patience has run out."""
    late_ms = CLOCK.patience_ms + 1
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
    late_ms = CLOCK.patience_ms + 1
    return World(
        processes=tuple(Advocate(name, GROUP) for name in GROUP.nodes),
        properties=(no_overtaking,),
        byzantine={"r1": _proposals(1, [CLOCK.stamp(late_ms)]), "r4": ()},
        clocks=Clocks(tick_ms=late_ms, ticks=1, drift_ppm=0),
        bounds=("view 0 alone", "one sequence number"),
    )


def false_appeal() -> World:
    """The primary is correct. A client sends r2 a request whose MAC only r2 can verify."""
    group = msgspec.structs.replace(group_of(4, False, 4, 4, 1, False), signs_appeals=True)
    request = Request(Authenticated("c1", Operation("c1", 1, b"a"), ("r2",)))
    return World(
        processes=(*(Backup(name, group) for name in group.nodes), Client("c1", group, 0)),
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
