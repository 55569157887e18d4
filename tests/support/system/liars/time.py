"""Primaries of a PBFT cluster that bend the time, or keep it from passing."""

from collections.abc import Callable

from msgspec.structs import asdict

from quorate.kernel import Context
from quorate.protocols.byzantine.pbft.clock import TICK
from quorate.protocols.byzantine.pbft.messages import Status
from quorate.protocols.byzantine.pbft.replica import TimedReplica
from quorate.protocols.byzantine.pbft.state import Sealed, Stamp
from quorate.server.replica import Server
from quorate.store.api.pbft.credentials import agreed_clock
from support.system.liars.forgery import instead, replicator_of

HOUR_MS = 3_600_000
INSIDE_MS = 50
"""How far a liar at the edges of the bounds stays inside them, for the delay of its messages."""


class Clinging(TimedReplica):
    """Never leaves a view that it leads, unless the others do."""

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer == "status" or not self.leads:
            TimedReplica.on_timer(self, ctx, timer)


def becomes(server: Server, kind: type[TimedReplica]) -> None:
    """Replace the replica of `server` by one of the class `kind`, with the same state."""
    server.node.actor = kind(**asdict(server.node.actor))


def _stamps(server: Server, time_ms: Callable[[int, bool], int], early_ms: int = 0) -> None:
    """Stamp batches with `time_ms(now_ms, is_tick)`, and request ticks `early_ms` too early."""

    class Bending(Clinging):
        def new_stamp(self, ctx: Context) -> Stamp:
            is_tick = all(sealed.content.op == TICK for sealed in self.pending.requests.values())
            assert self.group.clock is not None
            now_ms = self.now_ms(ctx)
            return self.group.clock.stamp(instead(now_ms, time_ms(now_ms, is_tick)))

    becomes(server, Bending)
    ticker = replicator_of(server).ticker
    late_ms = ticker._late_ms
    ticker._late_ms = lambda: late_ms() + early_ms  # type: ignore[method-assign]


def ahead(server: Server) -> None:
    """Ticks at once, with a time an hour from now."""
    _stamps(server, lambda now_ms, is_tick: now_ms + HOUR_MS * is_tick, early_ms=HOUR_MS)


def behind(server: Server) -> None:
    """Lets leases begin an hour ago."""
    _stamps(server, lambda now_ms, is_tick: now_ms - HOUR_MS * (not is_tick))


def frozen(server: Server) -> None:
    """Stamps all batches with the time of its first."""
    first: dict[str, int] = {}
    _stamps(server, lambda now_ms, _: first.setdefault("stamp", now_ms))


def at_the_edges(server: Server) -> None:
    """Stamps the requests of clients as early as the backups accept, and ticks as late."""
    clock = agreed_clock(server.config)
    early_ms = clock.lag_ms - INSIDE_MS
    late_ms = clock.skew_ms - INSIDE_MS
    _stamps(server, lambda now_ms, is_tick: now_ms + (late_ms if is_tick else -early_ms), late_ms)


def extended(server: Server) -> None:
    """Extends all leases by an hour, as if the cluster were that slow."""

    class Extending(Clinging):
        def new_stamp(self, ctx: Context) -> Stamp:
            assert self.group.clock is not None
            return self.group.clock.stamp(self.now_ms(ctx), instead(0, HOUR_MS))

    becomes(server, Extending)


def feigns_delays(server: Server) -> None:
    """Backdates its statuses and reports long delays, to lengthen the view timeout. Then it orders
    nothing."""

    class Feigning(Clinging):
        def send_status(self, ctx: Context) -> None:
            sent_ms = self.now_ms(ctx) - HOUR_MS
            status = Status(self.view, False, self.stable_seq, self.reached(), (), sent_ms, HOUR_MS)
            Clinging.send_status(self, ctx)
            ctx.broadcast(self.others, status)

        def queue(self) -> list[Sealed]:
            queue = Clinging.queue(self)
            return instead(queue, []) if self.leads else queue

    becomes(server, Feigning)


def no_ticks(server: Server) -> None:
    """Orders the requests of clients, but no tick."""

    class Timeless(Clinging):
        def queue(self) -> list[Sealed]:
            queue = Clinging.queue(self)
            if not self.leads:
                return queue
            return instead(queue, [it for it in queue if it.content.op != TICK])

    becomes(server, Timeless)


def starves(server: Server) -> None:
    """Serves the first client that writes once, and then only the others."""
    first: dict[str, str] = {}

    class Unfair(Clinging):
        def queue(self) -> list[Sealed]:
            queue = Clinging.queue(self)
            if not (self.leads and server.replicator.machine.revision and self.state.latest):
                return queue
            starved = first.setdefault("client", self.state.latest[-1].client)
            return instead(queue, [it for it in queue if it.content.client != starved])

    becomes(server, Unfair)


LIARS = {
    "time ahead": ahead,
    "time behind": behind,
    "time frozen": frozen,
    "time at the edges": at_the_edges,
    "no ticks": no_ticks,
    "starves a client": starves,
    "time extended": extended,
    "feigns delays": feigns_delays,
}
