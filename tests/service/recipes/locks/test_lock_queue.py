"""What locks cost: when nobody else wants them, and when a crowd does."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, LocalCluster, Unavailable
from quorate.service.api import messages
from quorate.service.store import keyspace
from quorate.testing import World, simulate, start_service
from support.service.profiling import CallCounter
from support.service.simulated import ENDPOINTS, NAMES, start_replicas


@contextlib.contextmanager
def frames() -> Iterator[list[tuple[type, int]]]:
    """The type and size of each frame that clients and replicas send to each other."""
    sent: list[tuple[type, int]] = []
    encode = messages.encode

    def record(message: Any) -> bytes:
        frame = encode(message)
        sent.append((type(message), len(frame)))
        return frame

    with mock.patch.object(messages, "encode", record):
        yield sent


async def serve_crowd(client: AsyncClient, size: int, permits: int = 1) -> None:
    """Let a crowd ask for one lock at the same moment, and check that it is served in order."""
    served = []

    async def take(number: int) -> None:
        async with client.semaphore("migrate", permits) as lock:
            served.append((number, lock.token))

    await asyncio.gather(*map(take, range(size)))
    tokens = [token for _, token in sorted(served)]
    assert tokens == sorted(set(tokens))
    assert all(number < turn + permits for turn, (number, _) in enumerate(served))


async def cancel_crowd(client: AsyncClient, size: int, permits: int = 1) -> None:
    """Let a crowd that shares one object wait through a renewal, and then cancel all of it."""
    gate = client.semaphore("migrate", permits)

    async def take() -> None:
        async with gate:
            await asyncio.Event().wait()

    tasks = [asyncio.create_task(take()) for _ in range(size)]
    await asyncio.sleep(5)
    for task in tasks:
        task.cancel()
    await asyncio.wait(tasks)
    assert await client.locks() == []


@pytest.mark.parametrize("permits", [1, 3])
@pytest.mark.parametrize("crowd", [serve_crowd, cancel_crowd])
def test_a_waiter_costs_the_same_in_any_crowd(crowd: Any, permits: int) -> None:
    async def scenario(world: World) -> None:
        async with AsyncClient(start_service(world, ["n1"])) as client:
            await client.put("the session", "is open")
            costs = []
            for size in (50, 150):
                with frames() as sent, CallCounter() as calls:
                    await crowd(client, size, permits)
                costs.append((sum(length for _, length in sent) / size, calls.count / size))
        (few_bytes, few_calls), (many_bytes, many_calls) = costs
        assert many_bytes < 1.25 * few_bytes
        assert many_calls < 1.25 * few_calls

    simulate(scenario, seeds=1)


@pytest.mark.nightly
def test_five_thousand_waiters_are_served_in_order_with_default_timeouts(tmp_path: Path) -> None:
    async def main(endpoints: list[str]) -> None:
        async with AsyncClient(endpoints) as client:
            await serve_crowd(client, 5_000)

    with LocalCluster(tmp_path / "cluster", 1, 0) as cluster:
        asyncio.run(main(list(cluster.endpoints)))


@simulate(seeds=1)
async def test_a_free_lock_takes_one_round_trip_and_so_does_its_release(world: World) -> None:
    async with AsyncClient(start_service(world, ["n1"])) as client:
        await client.put("the session", "is open")
        with frames() as sent:
            async with client.lock("a"):
                pass
    kinds = [kind for kind, _ in sent]
    assert kinds == [messages.Write, messages.Written, messages.Write, messages.ReleaseOrdered]


@simulate(seeds=1)
async def test_a_semaphore_may_have_more_permits_than_a_page_has_items(world: World) -> None:
    async with AsyncClient(start_service(world, ["n1"])) as client:
        holders = [client.semaphore("a", 5) for _ in range(5)]
        for holder in holders:
            assert not await holder.locked()
            await holder.acquire()
        with mock.patch.object(keyspace, "PAGE_MAX", 2):
            waiting = asyncio.create_task(client.semaphore("a", 5).acquire())
            await asyncio.sleep(1)
            assert not waiting.done()
            assert await holders[0].locked()
            await holders[0].release()
            await asyncio.wait_for(waiting, 1)


@simulate(seeds=1)
async def test_a_waiter_that_is_cancelled_before_any_response_leaves_no_key(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        await client.put("the session", "is open")
        waiting = asyncio.create_task(client.lock("a", ttl=600).acquire())
        for _ in range(3):  # until the request has been sent
            await asyncio.sleep(0)
        waiting.cancel()
        await asyncio.wait({waiting})
    async with AsyncClient(ENDPOINTS) as other:
        assert await other.locks() == []


@simulate(seeds=1)
async def test_a_request_for_a_lock_whose_outcome_was_unknown_is_undone(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        await client.put("the session", "is open")
        for name in NAMES:
            world.link(name, "scenario").partition(one_way=True)
        with pytest.raises(Unavailable):
            await client.lock("a", ttl=600).acquire()
        world.heal()
        await asyncio.sleep(10)
        assert await client.locks() == []
        assert await client.put("next", "") == 4, "the key was created, and then deleted"


@simulate(seeds=1)
async def test_waiters_keep_their_places_in_an_outage_that_their_leases_outlast(
    world: World,
) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS, timeout=1) as client:
        holder = client.lock("a", ttl=60)
        await holder.acquire()
        with frames() as sent:
            waiting = asyncio.create_task(client.lock("a", ttl=60).acquire())
            while messages.Written not in dict(sent):
                await asyncio.sleep(0.0001)
        for name in NAMES:
            world.host(name).pause()
        await asyncio.sleep(5)
        for name in NAMES:
            world.host(name).resume()
        await asyncio.sleep(5)
        await holder.release()
        await asyncio.wait_for(waiting, 5)
