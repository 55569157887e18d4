"""A replica's view of the store's time, by which leases end.

The store's time may fall behind real time, which prolongs leases. It must never gain on it, because
a lease would end while its holder relies on it. So it is advanced only by time that has certainly
passed since the latest entry of the log, as measured on the boot clock of one machine.
"""

from __future__ import annotations

import asyncio
import hashlib
import math
import secrets
from collections.abc import Callable

from quorate._util import clock
from quorate.kernel import NodeId
from quorate.service.store.log_entry import Stamp
from quorate.service.store.state_machine import StateMachine

CHECKPOINT_MS = 1_000
"""While there are leases, the time is written into the log at least this often. A replica that has
to start counting again, as after a reboot, loses no more of the time that a leader had counted."""
TIMER_MARGIN_S = 0.001
"""Added to the timer, so that the time in whole milliseconds has reached the expiry."""


class LeaseClock:
    """Continues the store's time from the latest entry, on followers as well as on the leader.

    Args:
        me: The name of this replica.
        machine: The store.
        leads: Whether this replica leads. That may be so before `start` is called, because the
            protocol's outputs wait for the disk.
        on_due: Called when the leader must write the time into the log.
    """

    def __init__(
        self,
        me: NodeId,
        machine: StateMachine,
        leads: Callable[[], bool],
        on_due: Callable[[], None],
    ) -> None:
        self._id = _clock_id(me)
        self._machine = machine
        self._leads = leads
        self._on_due = on_due
        self._zero_ms = _boot_ms()  # the reading of the boot clock at the store's time 0
        self._started_ms = 0  # its reading when this replica began to lead
        self._timer: asyncio.Handle | None = None
        # Kept here because uvloop returns a plain Handle, without when(), for a time that is past.
        self._timer_at = math.inf

    def synchronize(self) -> None:
        """Count from the store's time, after an entry was applied or a snapshot installed."""
        stamp = self._machine.stamp
        if stamp.clock == self._id:  # even if an earlier process wrote it, hours ago
            self._zero_ms = stamp.zero_ms
        else:
            # An earlier estimate may be further ahead, but it would shorten the leases that the
            # entry has renewed.
            self._zero_ms = _boot_ms() - self._machine.now_ms

    def read(self) -> tuple[int, Stamp]:
        """The time for the next entry, and how it was measured."""
        return self._now_ms(), Stamp(self._machine.slot + 1, self._id, self._zero_ms)

    def _now_ms(self) -> int:
        return _boot_ms() - self._zero_ms

    def start(self) -> None:
        """Note that this replica has become the leader."""
        self._started_ms = _boot_ms()
        self.schedule()

    @property
    def has_overdue_leases(self) -> bool:
        """Whether the store still has leases that were due before this replica began to lead."""
        leases = self._machine.leases
        return 0 < leases.next_expiry_ms <= self._started_ms - self._zero_ms and bool(leases)

    def schedule(self) -> None:
        """As the leader, set the timer for the next expiry or checkpoint."""
        if not (self._machine.leases and self._leads()):
            return
        loop = asyncio.get_running_loop()
        at = loop.time() + max(self._due_in_ms(), 0) / 1000 + TIMER_MARGIN_S
        if at >= self._timer_at:
            return
        if self._timer is not None:
            self._timer.cancel()  # a shorter lease was granted since
        self._timer = loop.call_at(at, self._on_timer)
        self._timer_at = at

    def _due_in_ms(self) -> int:
        machine = self._machine
        return min(machine.leases.next_expiry_ms, machine.now_ms + CHECKPOINT_MS) - self._now_ms()

    def _on_timer(self) -> None:
        self._timer = None
        self._timer_at = math.inf
        if self._machine.leases and self._leads() and self._due_in_ms() <= 0:
            self._on_due()
        else:
            self.schedule()


def _boot_ms() -> int:
    return int(clock.now() * 1000)


def _clock_id(me: NodeId) -> int:
    """A number that stays the same as long as readings of this replica's boot clock are comparable.

    It depends on the replica's name, because clones of a virtual machine share their boot id.
    """
    boot = clock.boot_id() or secrets.token_hex()
    return int.from_bytes(hashlib.blake2b(f"{me} {boot}".encode(), digest_size=8).digest())
