"""Connecting to a replica by the name of its host."""

from __future__ import annotations

import asyncio
import gc
import socket
from typing import Any
from unittest import mock

import pytest

from quorate._util import name_cache
from quorate.client.async_client import AsyncClient
from quorate.store.api.errors import Unavailable
from quorate.store.transports.native.admin import status
from support.simulator import World, simulate
from support.simulator.loop import Loop
from support.system.simulated import ENDPOINTS, NAMES, start_replicas


@simulate(seeds=1)
async def test_a_name_that_resolves_slowly_is_still_found(world: World) -> None:
    """All names resolve slowly while the first name server is down."""
    start_replicas(world)
    asked = []
    look_up = Loop.getaddrinfo

    async def slow(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host in NAMES:
            asked.append(host)
            await asyncio.sleep(5)
        return await look_up(loop, host, port, **kind)

    await asyncio.sleep(2)
    with mock.patch.object(Loop, "getaddrinfo", slow):
        async with AsyncClient(ENDPOINTS, timeout=15) as client:
            assert await client.put("key", "value") == 1
    assert len(asked) < 10


def test_a_failed_lookup_after_the_client_has_closed_is_not_reported() -> None:
    told = mock.Mock()

    async def give_up() -> None:
        loop = asyncio.get_running_loop()
        loop.set_exception_handler(told)
        answer = loop.create_future()
        with mock.patch.object(loop, "run_in_executor", return_value=answer):
            async with AsyncClient("missing", timeout=0.01) as client:
                with pytest.raises(Unavailable):
                    await client.get("key")
        await asyncio.sleep(0.01)
        answer.set_exception(socket.gaierror(-3, "no answer"))
        await asyncio.sleep(0.01)

    asyncio.run(give_up())
    name_cache._hosts.clear()
    gc.collect()
    assert not told.called


@simulate(seeds=1)
async def test_one_of_the_addresses_of_a_name_may_be_silent(world: World) -> None:
    """This happens when IPv6 packets are dropped on the way."""
    start_replicas(world)
    world.host("silent").isolate()
    look_up = Loop.getaddrinfo

    async def both(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        names = ("silent", host) if host in NAMES else (host,)
        return [found for name in names for found in await look_up(loop, name, port, **kind)]

    await asyncio.sleep(2)
    with mock.patch.object(Loop, "getaddrinfo", both):
        async with AsyncClient(ENDPOINTS) as client:
            assert await client.put("key", "value") == 1


@simulate(seeds=1)
async def test_the_address_of_a_host_that_has_moved_is_looked_up_again(world: World) -> None:
    """This holds even if the former address was never used, because it was found too late."""
    world.host("silent").isolate()
    look_up = Loop.getaddrinfo
    asked = list[str]()

    async def moved(loop: Loop, host: Any, port: Any, **kind: Any) -> Any:
        if host != "n1":
            return await look_up(loop, host, port, **kind)
        asked.append(host)
        if len(asked) == 1:
            await asyncio.sleep(5)
        return await look_up(loop, "silent" if len(asked) == 1 else host, port, **kind)

    with mock.patch.object(Loop, "getaddrinfo", moved):
        with pytest.raises(Unavailable):
            await status("n1")
        await asyncio.sleep(600)
        start_replicas(world)
        await asyncio.sleep(1)
        assert (await status("n1")).node == "n1"
