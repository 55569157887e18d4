"""Tasks wake when their condition holds, at their deadline, or when the copy stops."""

import asyncio

import pytest

from quorate import Unavailable
from quorate.recipes.state_machines.waiters import Waiters
from support.recipes.objects import Site, on_site


@on_site
async def test_the_clock_stands_still_while_a_thread_uses_the_machine(site: Site) -> None:
    waiters = Waiters()
    began_at = waiters.clock()
    with waiters.paused():
        await asyncio.sleep(5)
        assert not waiters.is_readable()
        assert waiters.clock() == pytest.approx(began_at, abs=0.1)
    await asyncio.sleep(1)
    assert waiters.is_readable()
    assert waiters.clock() == pytest.approx(began_at + 1, abs=0.1)


@on_site
async def test_a_waiter_ends_with_its_condition_its_deadline_or_an_error(site: Site) -> None:
    waiters, events = Waiters(), []
    satisfied = asyncio.create_task(waiters.wait(lambda: events))
    failed = asyncio.create_task(waiters.wait(lambda: False))
    assert not await asyncio.wait_for(waiters.wait(lambda: False, waiters.clock() + 1), 2)
    events.append("event")
    for _ in range(2):
        waiters.notify()
    assert await asyncio.wait_for(satisfied, 1)
    waiters.fail(Unavailable("stopped"))
    with pytest.raises(Unavailable, match="stopped"):
        await asyncio.wait_for(failed, 1)
    assert not waiters._conditions


@on_site
async def test_a_waiter_that_ends_early_leaves_no_timer(site: Site) -> None:
    waiters, loop = Waiters(), asyncio.get_running_loop()
    waiting = asyncio.create_task(waiters.wait(lambda: False, waiters.clock() + 1e6))
    await asyncio.sleep(0)
    (timer,) = (timer for timer in loop._scheduled if timer.when() > loop.time() + 9e5)
    waiting.cancel()
    await asyncio.wait([waiting])
    assert timer.cancelled()
