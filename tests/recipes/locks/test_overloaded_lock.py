"""More waiters with a limited `wait` arrive than a lock can serve."""

import asyncio
import contextlib
import itertools
import random
from unittest import mock

import pytest

from quorate import AsyncClient
from quorate._util import clock
from quorate.recipes.keys.lease import WATCH_AFTER_S
from quorate.recipes.locks.lock_queue import LONG_QUEUE, Contender
from quorate.recipes.locks.queue_waiter import Waiter
from support.recipes.simulated_stores import ETCD_API, simulated_store
from support.simulator import World, simulate

HOLD_S = 0.02


@simulate(seeds=1)
async def test_an_overloaded_lock_still_has_one_holder_after_another(world: World) -> None:
    """At a round trip of 20 ms, the lock serves up to 25 holders a second, and 200 arrive. After
    the first 0.25 s, the oldest waiter is always about to time out."""

    async def request() -> None:
        with contextlib.suppress(TimeoutError):
            async with client.lock("hot", wait=0.25) as lock:
                began_at = world.now
                await asyncio.sleep(HOLD_S)
                holds.append((began_at, world.now, lock.token))

    holds: list[tuple[float, float, int]] = []
    with simulated_store(world, "one replica") as running:
        world.link("scenario", running.hosts[0]).delay(0.009, 0.011)
        async with AsyncClient(running.where, timeout=30) as client:
            await client.put("ready", "")
            overloaded_at = world.now + 0.5
            async with asyncio.TaskGroup() as requests:
                while world.now < overloaded_at + 1:
                    requests.create_task(request())
                    await asyncio.sleep(random.expovariate(200))
    assert sum(0 < began_at - overloaded_at < 1 for began_at, *_ in holds) >= 10
    for (_, ended_at, token), (began_at, _, next_token) in itertools.pairwise(holds):
        assert ended_at <= began_at
        assert token < next_token


@pytest.mark.parametrize("store", ["one replica", "postgres", "pbft", ETCD_API])
@pytest.mark.parametrize(
    ("mishap", "acquires"),
    [("none", True), ("a holder stays", False), ("broken lock", False), ("pause", False)],
)
@simulate(seeds=1)
async def test_a_waiter_whose_time_is_up_acquires_only_a_lock_that_is_its_own(
    world: World, store: str, mishap: str, acquires: bool
) -> None:
    """The waiter joins a long queue, and misses the news that those ahead have left. The timeout of
    its client is no longer than its wait, and must not cut the last request short."""

    async def miss_the_news(*_: object) -> None:
        await asyncio.Event().wait()

    with simulated_store(world, store) as running:
        async with AsyncClient(running.where, timeout=1) as client:
            await client.put("ready", "", timeout=30)
            ahead = [client.semaphore("hot", LONG_QUEUE) for _ in range(LONG_QUEUE)]
            await asyncio.gather(*(holder.acquire() for holder in ahead))
            with mock.patch.object(Waiter, "wait_until_first", miss_the_news):
                waiter = Contender(client.lock("hot", wait=1)._spec)
                acquisition = asyncio.create_task(waiter.acquire())
                await asyncio.sleep(0.1)
            for holder in ahead[mishap == "a holder stays" :]:
                await holder._contender.release()
            if mishap == "broken lock":
                # Another contender follows, so that the queue is not empty.
                await client.break_lock("hot")
                await client.lock("hot").acquire()
            pauses = itertools.count(0, 1.1 * WATCH_AFTER_S if mishap == "pause" else 0)
            paused_clock = mock.Mock(now=lambda: clock.now() + next(pauses))
            with mock.patch("quorate.recipes.locks.queue_waiter.clock", paused_clock):
                (outcome,) = await asyncio.gather(acquisition, return_exceptions=True)
            assert (waiter.held, isinstance(outcome, TimeoutError)) == (acquires, not acquires)
