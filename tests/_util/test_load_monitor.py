"""When a server says that it is busy. Blocking a simulated event loop stands for work."""

import asyncio
import time
from unittest import mock

import pytest

from quorate._util.load_monitor import BUSY_S, LoadMonitor
from support.simulator import World, simulate


@pytest.mark.parametrize(
    ("steps_s", "is_busy"),
    [
        pytest.param([0.001] * 50, False, id="short steps"),
        pytest.param([2, 0.001], False, id="a single stall"),
        pytest.param([0.02] * 4, True, id="long steps"),
    ],
)
@simulate(seeds=1)
async def test_a_server_is_busy_while_its_timers_keep_being_late(
    world: World, steps_s: list[float], is_busy: bool
) -> None:
    """A batch of responses starts the timer of 10 ms, and the server then works in steps."""
    monitor = LoadMonitor()
    monitor.note_response(), monitor.note_response()
    await asyncio.sleep(1)  # an earlier timer has come and gone
    assert not any(monitor.note_response() for _ in range(3))
    for step_s in steps_s:
        time.sleep(step_s)
        await asyncio.sleep(0.001)
    assert monitor.note_response() == is_busy
    await asyncio.sleep(BUSY_S)
    assert not monitor.note_response()


@simulate(seeds=1)
async def test_single_calls_start_no_timer(world: World) -> None:
    """The responses are 20 ms apart. A client that waits for its turn is noticed regardless."""
    monitor = LoadMonitor()
    for has_waited in False, False, True:
        await asyncio.sleep(0.02)
        if has_waited:
            monitor.note_wait()
        with mock.patch.object(asyncio.get_running_loop(), "call_at", side_effect=AssertionError):
            assert monitor.note_response() == has_waited
