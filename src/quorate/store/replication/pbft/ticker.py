"""Requests a tick when a lease is due, because the agreed time advances only with requests.

A tick is an empty operation. The primary is the first to request a tick. A backup does so only if
the lease is still there a while later, and then runs its view timer as for any request. That way, a
faulty primary cannot keep a dead holder's lock alive by ordering nothing. While no lease is due,
nothing is sent or written.
"""

import asyncio
import math
import time
from collections.abc import Callable

from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.store.state.state_machine import StateMachine

REPEAT_MS = 100
"""The minimum time between two ticks. Several are needed if many leases expire at once."""
SLEEP_MAX_MS = 30_000
"""The maximum sleep while there are leases, because the wall clock may be set in the meantime."""


def time_of_day_ms() -> int:
    """Return this host's wall clock, in milliseconds since the epoch."""
    return int(time.time() * 1000)


class Ticker:
    """Requests a tick when this host's clock shows that a lease is due to expire.

    Args:
        clock: What the replicas assume about time.
        machine: The store.
        leads: Whether this replica is the primary.
        on_due: Called when this replica should request a tick.
    """

    def __init__(
        self,
        clock: Clock,
        machine: StateMachine,
        leads: Callable[[], bool],
        on_due: Callable[[], None],
    ) -> None:
        self._clock = clock
        self._machine = machine
        self._leads = leads
        self._on_due = on_due
        self._timer: asyncio.Handle | None = None
        self._timer_at = math.inf
        self._next_tick_at = 0.0  # no tick before this time of the event loop
        self._ticked_for_ms = 0  # the expiry that the latest tick was for

    def schedule(self) -> None:
        """Set the timer for the next expiry of a lease. Call this after the store has changed."""
        if not self._machine.leases:
            return
        loop = asyncio.get_running_loop()
        late_ms = self._late_ms()
        # A backup also wakes when the primary is due, because it may be the primary by then.
        wait_ms = -late_ms if late_ms < 0 else self.grace_ms() - late_ms
        at = max(loop.time() + min(wait_ms + 1, SLEEP_MAX_MS) / 1000, self._next_tick_at)
        if at < self._timer_at:
            self.stop()
            self._timer = loop.call_at(at, self._on_timer)
            self._timer_at = at

    def stop(self) -> None:
        """Cancel the timer."""
        if self._timer is not None:
            self._timer.cancel()
        self._timer = None
        self._timer_at = math.inf

    def grace_ms(self) -> int:
        """Return the delay between a lease becoming due and this replica requesting a tick.

        A backup waits until any timestamp that a correct replica would accept for the tick is late
        enough to expire the lease.
        """
        return 0 if self._leads() else self._clock.lag_ms + self._clock.skew_ms

    def has_due_lease(self) -> bool:
        """Return whether a lease has expired by this host's clock, but is still in the store."""
        return bool(self._machine.leases) and self._late_ms() >= 0

    def _late_ms(self) -> int:
        """Return the time since the earliest lease was due to expire, allowing for the margin.

        The result is negative if no lease is due to expire yet.
        """
        return time_of_day_ms() - self._machine.leases.next_expiry_ms - self._clock.margin_ms

    def _on_timer(self) -> None:
        self.stop()
        if self._machine.leases and self._late_ms() >= self.grace_ms():
            expiry_ms = self._machine.leases.next_expiry_ms
            # If the last tick had no effect, this host's clock may be ahead. Back off.
            delay_ms = max(REPEAT_MS, self.grace_ms() if expiry_ms == self._ticked_for_ms else 0)
            self._ticked_for_ms = expiry_ms
            self._next_tick_at = asyncio.get_running_loop().time() + delay_ms / 1000
            self._on_due()
        self.schedule()
