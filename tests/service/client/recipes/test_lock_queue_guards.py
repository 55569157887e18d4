"""`acquire` returns only while the lock is really held."""

from __future__ import annotations

import asyncio
from typing import Any
from unittest import mock

from quorate import AsyncClient
from quorate.service.client.core import ClientCore
from quorate.service.client.recipes.lock_queue import evict_holders
from quorate.testing import World, simulate, start_service

TTL_S = 2.0


@simulate(seeds=1)
async def test_a_waiter_whose_lease_expires_as_it_reaches_the_front_queues_again(
    world: World,
) -> None:
    """The response that shows an empty queue arrives after the waiter's lease has been revoked."""
    read_queue = ClientCore.read_queue

    async def delayed(store: ClientCore, *arguments: Any) -> Any:
        page = await read_queue(store, *arguments)
        if len(page.items) == 1:
            patch.stop()
            assert await evict_holders(store, "a", None)
            await asyncio.sleep(TTL_S)
        return page

    async with AsyncClient(start_service(world, ["n1"])) as client:
        first, second = client.lock("a", ttl=TTL_S), client.lock("a", ttl=TTL_S)
        await first.acquire()

        async def acquire() -> bool:
            await second.acquire()
            return second.held

        waiting = asyncio.create_task(acquire())
        await asyncio.sleep(0.1)
        patch = mock.patch.object(ClientCore, "read_queue", delayed)
        patch.start()
        try:
            await first.release()
            assert await waiting
        finally:
            patch.stop()
