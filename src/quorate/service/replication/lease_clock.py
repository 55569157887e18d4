"""The leader's view of the store's time, by which leases end."""

from __future__ import annotations

import asyncio
import math
import time
from collections.abc import Callable

from quorate.service.store.state_machine import StateMachine

TIMER_MARGIN_S = 0.001
"""Added to the timer, so that the time in whole milliseconds has reached the expiry."""


class LeaseClock:
    """Continues the store's time on this replica's monotonic clock while it leads.

    Each entry of the log carries the time. A new leader goes on from the latest entry, so the time
    never jumps, even if a clock does, and stands still while there is no leader.

    Args:
        machine: The store.
        leads: Whether this replica leads. That may be so before `start` is called, because the
            protocol's outputs wait for the disk.
        on_due: Called when a lease is due to end. It must write the time into the log.
    """

    def __init__(
        self, machine: StateMachine, leads: Callable[[], bool], on_due: Callable[[], None]
    ) -> None:
        self._machine = machine
        self._leads = leads
        self._on_due = on_due
        self._zero_s = math.inf  # when the store's time was 0; infinite while the clock stands
        self._timer: asyncio.Handle | None = None
        # Kept here because uvloop returns a plain Handle, without when(), for a time that is past.
        self._timer_at = math.inf

    def start(self) -> None:
        """Let the time run on from that of the store."""
        self._zero_s = time.monotonic() - self._machine.now_ms / 1000
        self.schedule()

    def stop(self) -> None:
        """Let the time stand still."""
        self._zero_s = math.inf

    def catch_up(self) -> None:
        """Go on from the store's time if that is later, as after an entry of an earlier leader."""
        if self._leads():
            self._zero_s = min(self._zero_s, time.monotonic() - self._machine.now_ms / 1000)

    def now_ms(self) -> int:
        """The time for a new entry."""
        elapsed_s = max(time.monotonic() - self._zero_s, 0.0)
        return max(self._machine.now_ms, int(elapsed_s * 1000))

    def schedule(self) -> None:
        """As the leader, set the timer for the next lease that ends."""
        due_ms = self._machine.leases.next_expiry_ms
        if not (due_ms and self._leads()):
            return
        loop = asyncio.get_running_loop()
        at = loop.time() + max(due_ms - self.now_ms(), 0) / 1000 + TIMER_MARGIN_S
        if at >= self._timer_at:
            return
        if self._timer is not None:
            self._timer.cancel()  # a shorter lease was granted since
        self._timer = loop.call_at(at, self._on_timer)
        self._timer_at = at

    def _on_timer(self) -> None:
        self._timer = None
        self._timer_at = math.inf
        if self._leads() and 0 < self._machine.leases.next_expiry_ms <= self.now_ms():
            self._on_due()
        else:
            self.schedule()
