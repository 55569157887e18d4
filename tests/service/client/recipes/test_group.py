"""Groups, on simulated hosts that fail."""

from __future__ import annotations

import asyncio
import math

import pytest

from quorate.errors import UsageError
from quorate.service.client.async_client import AsyncClient
from quorate.testing import World, simulate
from support.service.simulated import ENDPOINTS, start_replicas

TTL_S = 1.0


@pytest.mark.slow
@simulate(seeds=2)
async def test_a_member_exists_as_long_as_its_process(world: World) -> None:
    start_replicas(world)

    async def serve(name: str) -> None:
        async with (
            AsyncClient(ENDPOINTS, timeout=TTL_S) as client,
            client.join_group("web", {"url": name}, ttl=TTL_S),
        ):
            await asyncio.sleep(20)

    async with AsyncClient(ENDPOINTS) as client:

        async def members() -> set[str]:
            return {member["url"] for member in await client.members("web")}

        for name in ("a", "b", "c"):
            world.host(name).run(serve, name)
        await asyncio.sleep(2)
        assert await members() == {"a", "b", "c"}
        world.host("a").crash()
        world.host("b").pause()
        await asyncio.sleep(TTL_S + 0.5)
        assert await members() == {"c"}
        world.host("b").resume()
        await asyncio.sleep(0.5)
        assert await members() == {"b", "c"}
        await asyncio.sleep(20)
        assert await members() == set()


@simulate(seeds=1)
async def test_a_membership_cannot_last_forever(world: World) -> None:
    start_replicas(world)
    async with AsyncClient(ENDPOINTS) as client:
        with pytest.raises(UsageError, match="ttl"):
            await client.join_group("web", "me", ttl=math.inf).__aenter__()
