"""A client whose program blocks its event loop, so that answers are read only in between."""

from __future__ import annotations

import asyncio

from service.client.test_async_client import Client


def test_a_leader_does_not_seem_silent_while_the_program_blocks_the_event_loop() -> None:
    skipped_s = 0.0

    async def body() -> None:
        nonlocal skipped_s
        loop = asyncio.get_running_loop()
        clock = loop.time
        loop.time = lambda: clock() + skipped_s  # type: ignore[method-assign]
        async with Client() as client:
            call = asyncio.ensure_future(client.put("a", "1"))
            replica = await client.replicas.get()
            replica.heard = 0.0
            await replica.asked.get()
            for _ in range(5):
                skipped_s += 0.7
                await asyncio.sleep(0)
            assert not replica.lost.is_set()
            call.cancel()

    asyncio.run(body())
