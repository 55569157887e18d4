"""Timers fire in the order of their deadlines."""

import asyncio

from quorate.runtime.timers import Timers
from support.simulator import World, simulate
from support.waiting import eventually


def test_postponed_and_extended_timers_keep_their_order_after_a_pause() -> None:
    async def pause() -> None:
        timers = Timers(lambda _role, timer: fired.append(timer))
        timers.extensions["c"] = lambda: 2500
        for timer, after_s in [("b", 600), ("c", 500), ("a", 1000), ("b", 2000), ("d", 4000)]:
            timers.set("node", timer, (after_s * 1000, after_s * 1000))
        loop = asyncio.get_running_loop()
        time = loop.time
        loop.time = lambda: time() + 5000
        await eventually(lambda: len(fired) == 4)

    fired: list[str] = []
    asyncio.run(pause())
    assert fired == list("abcd")


@simulate(seeds=1)
async def test_a_postponed_timer_waits_for_its_new_deadline(world: World) -> None:
    fired = asyncio.Event()
    timers = Timers(lambda *_: fired.set())
    for after_ms in (1000, 5000):
        timers.set("node", "a", (after_ms, after_ms))
    await fired.wait()
    assert round(world.now) == 5


@simulate(seeds=1)
async def test_a_timer_that_expires_early_fires_once(world: World) -> None:
    """The timer a is set for one second, and b is not set."""
    fired: list[str] = []
    timers = Timers(lambda _role, timer: fired.append(timer))
    timers.set("node", "a", (1000, 1000))
    for timer in "ab":
        timers.expire("node", timer)
    assert fired == ["a"]
    await asyncio.sleep(2)
    assert fired == ["a"]
