"""When a replica of PBFT requests a tick for a lease that is due."""

import asyncio
import time
from unittest import mock

import pytest

from quorate.protocols.byzantine.pbft.clock import Clock
from quorate.store.api.messages import Grant
from quorate.store.replication.pbft import ticker
from quorate.store.replication.pbft.ticker import REPEAT_MS, SLEEP_MAX_MS, Ticker, time_of_day_ms
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import first_write
from support.virtual_time import in_virtual_time

CLOCK = Clock(skew_ms=200, delay_ms=400)
MARGIN_S = CLOCK.margin_ms / 1_000
GRACE_S = (CLOCK.lag_ms + CLOCK.skew_ms) / 1_000
REPEAT_S = REPEAT_MS / 1_000


class Replica:
    """A ticker whose ticks are recorded, and never executed."""

    def __init__(self, *, leads: bool) -> None:
        self.leads = leads
        self.machine = StateMachine()
        self.machine.now_ms = time_of_day_ms()
        self.ticker = Ticker(CLOCK, self.machine, lambda: self.leads, self._on_due)
        self._started_s = time.monotonic()
        self._ticks: list[float] = []

    def _on_due(self) -> None:
        self._ticks.append(time.monotonic() - self._started_s)

    def grant(self, due_s: float) -> None:
        """Add a lease that is due this long after the start."""
        grant = Grant(round(1_000 * (due_s - MARGIN_S)))
        self.machine.write(first_write(grant, session=len(self.machine.sessions) + 1))
        self.ticker.schedule()

    def expire(self) -> None:
        """Execute a batch with the current time."""
        self.machine.now_ms = time_of_day_ms()
        self.machine.expire_leases()
        self.ticker.schedule()

    async def ticks_until(self, end_s: float) -> object:
        """The times of all ticks, to within a few milliseconds."""
        await asyncio.sleep(self._started_s + end_s - time.monotonic())
        return pytest.approx(self._ticks, abs=0.01)


@in_virtual_time
async def test_the_primary_ticks_when_the_first_lease_is_due_and_then_repeats() -> None:
    primary = Replica(leads=True)
    for due_s in (9, 5, 7):
        primary.grant(due_s)
    assert await primary.ticks_until(5 + 2.5 * REPEAT_S) == [5, 5 + REPEAT_S, 5 + 2 * REPEAT_S]


@in_virtual_time
async def test_a_backup_ticks_after_a_grace_period_and_backs_off() -> None:
    backup = Replica(leads=False)
    backup.grant(5)
    first = 5 + GRACE_S
    expected = [first, first + REPEAT_S, first + REPEAT_S + GRACE_S]
    assert await backup.ticks_until(first + 2 * GRACE_S) == expected


@in_virtual_time
async def test_a_backup_that_has_become_the_primary_ticks_without_grace() -> None:
    replica = Replica(leads=False)
    replica.grant(5)
    await asyncio.sleep(4)
    replica.leads = True
    assert await replica.ticks_until(5 + REPEAT_S / 2) == [5]


@in_virtual_time
async def test_nothing_is_requested_for_a_lease_that_has_ended() -> None:
    primary = Replica(leads=True)
    primary.grant(5)
    await asyncio.sleep(4.5)
    primary.expire()
    assert await primary.ticks_until(60) == []


@in_virtual_time
async def test_a_stopped_ticker_has_no_timer_left() -> None:
    primary = Replica(leads=True)
    primary.grant(9)
    primary.grant(5)
    primary.ticker.stop()
    assert await primary.ticks_until(60) == []


@in_virtual_time
async def test_a_ticker_wakes_only_when_it_has_to() -> None:
    backup = Replica(leads=False)
    with mock.patch.object(backup.ticker, "_on_timer", wraps=backup.ticker._on_timer) as on_timer:
        backup.ticker.schedule()
        assert await backup.ticks_until(1) == []
        backup.grant(5)
        assert await backup.ticks_until(5 + GRACE_S + REPEAT_S / 2) == [5 + GRACE_S]
    assert on_timer.call_count == 2  # when the primary is due, and after the grace period


@in_virtual_time
async def test_a_ticker_notices_that_the_wall_clock_was_set_forward() -> None:
    primary = Replica(leads=True)
    primary.grant(3_600)
    sleep_s = SLEEP_MAX_MS / 1_000
    with mock.patch.object(
        ticker, "time_of_day_ms", side_effect=lambda: time_of_day_ms() + 3_600_000
    ):
        assert await primary.ticks_until(sleep_s + REPEAT_S / 2) == [sleep_s]


@in_virtual_time
async def test_a_lease_is_due_from_the_moment_at_which_a_batch_would_expire_it() -> None:
    primary = Replica(leads=True)
    assert not primary.ticker.has_due_lease()
    primary.grant(5)
    for after_ms, is_due in ((4_999, False), (5_000, True)):
        now_ms = primary.machine.now_ms + after_ms
        with mock.patch.object(ticker, "time_of_day_ms", return_value=now_ms):
            assert primary.ticker.has_due_lease() == is_due
