"""A function counts as interrupted only once it has seen a request to stop."""

from __future__ import annotations

import asyncio
import time
from unittest import mock

import pytest

from quorate import SingletonRun
from quorate.recipes.jobs.context import StopReason, StopSignal
from quorate.testing import World, simulate


def test_a_request_interrupts_a_function_when_it_is_read_and_the_first_reason_counts() -> None:
    signal = StopSignal(mock.Mock(held=True))
    run = SingletonRun(signal)
    assert (run.should_stop, signal.is_polled) == (False, True)
    signal.set(StopReason.TIME_LIMIT)
    signal.set(StopReason.SHUTDOWN)
    assert (run.interrupted, run.should_stop, run.interrupted) == (False, True, True)
    assert signal.reason is StopReason.TIME_LIMIT


def test_a_function_notices_a_lost_lock_without_the_event_loop() -> None:
    signal = StopSignal(mock.Mock(held=False))
    assert SingletonRun(signal).should_stop
    assert signal.reason is StopReason.LOCK_LOST


@pytest.mark.parametrize(("seconds", "is_complete"), [(1, True), (3, False)])
@simulate(seeds=1)
async def test_a_sleep_ends_early_only_for_a_request_to_stop(
    world: World, seconds: float, is_complete: bool
) -> None:
    lost_at = time.monotonic() + 2
    lock = mock.Mock()
    type(lock).held = property(lambda _: time.monotonic() < lost_at)
    assert await asyncio.to_thread(SingletonRun(StopSignal(lock)).sleep, seconds) == is_complete
    assert world.now == pytest.approx(min(seconds, 2), abs=0.1)
