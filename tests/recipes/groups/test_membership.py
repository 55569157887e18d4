"""Groups, on simulated hosts that fail."""

import asyncio
import dataclasses
import math
from collections.abc import Container
from unittest import mock

import pytest

from quorate._util import clock
from quorate.client.async_client import AsyncClient
from quorate.errors import UsageError
from quorate.recipes.groups.membership import RETRY_S, Presence, encode_info, membership
from quorate.store.api.errors import PermissionDenied, Unavailable
from support.client.helpers import spy
from support.recipes.scripted_core import ScriptedCore, scripted_core
from support.simulator import World, simulate
from support.system.simulated import ENDPOINTS, start_replicas

TTL_S = 1.0


def test_the_advice_for_an_info_that_is_a_dataclass_can_be_followed() -> None:
    """`info` has no annotation in which the class could be named, so it must be converted."""
    agent = dataclasses.make_dataclass("Agent", ["cpus"])(4)
    with pytest.raises(UsageError, match=r"Agent.*dataclasses\.asdict"):
        encode_info({"agent": agent})
    assert encode_info(dataclasses.asdict(agent)) == b'{"cpus":4}'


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


@pytest.mark.parametrize(
    ("error", "attempts"), [(Unavailable, range(3, 7)), (PermissionDenied, [1])]
)
@simulate(seeds=1)
async def test_a_member_retries_joining_with_a_delay_unless_access_is_denied(
    world: World, error: type[Exception], attempts: Container[int]
) -> None:
    core = scripted_core()
    async with membership(core, "web", "me", TTL_S):
        core.keep_alive.return_value = False
        core.grant_error = error("scripted")
        core.grant_s = 0.01
        with spy(ScriptedCore, "enqueue") as enqueue:
            await asyncio.sleep(TTL_S / 2 + 2.25 * RETRY_S)
        assert enqueue.call_count in attempts


@simulate(seeds=1)
async def test_a_member_that_leaves_while_rejoining_has_revoked_both_leases(world: World) -> None:
    core = scripted_core()
    async with membership(core, "web", "me", TTL_S):
        core.keep_alive.return_value = False
        core.grant_s = 2 * TTL_S
        await asyncio.sleep(TTL_S)
        assert core.revoke.call_count == 1, "the old lease is revoked before the member rejoins"
    assert core.revoke.call_count == 2


@simulate(seeds=1)
async def test_a_presence_knows_when_it_last_had_no_key(world: World) -> None:
    presence = Presence(mock.Mock(remaining_s=1))
    assert (presence.rejoined_at, presence.rejoins) == (-math.inf, 0)
    presence.lease = mock.Mock(remaining_s=0)
    lost_at = pytest.approx(clock.now(), abs=0.1)
    assert presence.rejoined_at == lost_at
    presence.replace(mock.Mock(remaining_s=1))
    await asyncio.sleep(5)
    assert (presence.rejoined_at, presence.rejoins) == (lost_at, 1)
