"""A release returns before it is durable, but is ordered, and is resent if a crash loses it."""

import asyncio
import random

from quorate import AsyncClient
from support.simulator import World, simulate, start_service

TTL_S = 600.0
"""Far longer than a run, so that only a release frees the lock."""
TIMEOUT_S = 30.0


def clients(world: World) -> tuple[AsyncClient, AsyncClient]:
    """Two clients of a single replica, which is what serves a folder."""
    endpoints = start_service(world, ["n1"])
    return AsyncClient(endpoints, timeout=TIMEOUT_S), AsyncClient(endpoints, timeout=TIMEOUT_S)


@simulate(seeds=6)
async def test_each_later_request_of_another_client_sees_the_release(world: World) -> None:
    holder, other = clients(world)
    async with holder, other:
        await other.put("ready", "")
        # With the slowest disk, the leader takes its rounds for stalled, and redirects its clients.
        world.host("n1").disk.slow(0.001, world.draw.choice((0.002, 0.05, 1.5)))
        for _ in range(8):
            async with holder.lock("it", ttl=TTL_S):
                busy = asyncio.gather(*(holder.put("busy", "") for _ in range(random.randrange(2))))
                await asyncio.sleep(random.choice((0, 0.001, 0.6)))
            lock = other.lock("it", ttl=TTL_S)
            if random.random() < 0.5:
                assert not await lock.locked()
            else:
                assert await lock.acquire(blocking=False)
                await lock.release()
            await busy


def test_a_release_that_a_power_failure_has_lost_is_resent_and_nothing_else_is_lost() -> None:
    async def scenario(world: World) -> int:
        holder, other = clients(world)
        replica, host = world.host("n1"), world.host("holder")
        replica.disk.slow(0.001, 0.02)
        host.run(asyncio.Event().wait)  # keeps its process alive
        tokens = []
        lost = 0
        for _ in range(5):
            lock, waiter = holder.lock("it", ttl=TTL_S), other.lock("it", ttl=TTL_S)
            await host.run(lock.acquire)
            tokens.append(lock.token)
            waiting = asyncio.create_task(waiter.acquire()) if random.random() < 0.5 else None
            await asyncio.sleep(0.1)
            await host.run(lock.release)
            written = await other.put("key", "") if random.random() < 0.3 else None
            await asyncio.sleep(random.choice((0, 0, 0.005, 0.02)))
            was_handed_over = waiter.held

            world.link("holder", "n1").partition()  # no resend until the other client has looked
            replica.lose_power()
            replica.restart()
            is_lost = any(entry.token == tokens[-1] for entry in await other.locks())
            lost += is_lost
            assert not (is_lost and (written or was_handed_over))
            if written:
                item = await other.get("key")
                assert item is not None
                assert item.mod_revision == written
            world.heal()

            await asyncio.wait_for(waiting or waiter.acquire(), TIMEOUT_S)
            tokens.append(waiter.token)
            await waiter.release()
        await host.run(holder.close)
        await other.close()
        assert tokens == sorted(set(tokens))
        return lost

    assert sum(run.result for run in simulate(scenario, seeds=6)) > 0
