"""The `ttl` of `update` and of a transaction's `put` applies once, and never restarts."""

import asyncio
from collections.abc import Awaitable, Callable

import pytest

from quorate import AsyncClient, AsyncTransaction, InvalidArgument
from quorate.recipes.keys.core import ClientCore
from support.recipes.objects import Site, on_site

TTL_S = 10


def writers(client: AsyncClient, ttl: float = TTL_S) -> list[Callable[[str], Awaitable[object]]]:
    @client.atomic
    async def read_and_put(t: AsyncTransaction, key: str) -> None:
        t.put(key, await t.get(key, 0) + 1, ttl=ttl)

    @client.atomic
    async def only_put(t: AsyncTransaction, key: str) -> None:
        t.put(key, 1, ttl=ttl)

    return [lambda key: client.update(key, lambda n: n + 1, 0, ttl=ttl), read_and_put, only_put]


@on_site
async def test_a_key_expires_after_its_first_write_however_busy_it_is(site: Site) -> None:
    """Writes come after 0 s and 8 s. With a restart, the key would still exist after 12 s."""
    for write in writers(site.client):
        await write("key")
        await asyncio.sleep(8)
        await write("key")
        assert (await site.client.get("key")).version == 2
        await asyncio.sleep(4)
        assert await site.client.get("key") is None


@on_site
async def test_a_permanent_key_gets_the_ttl_and_a_leased_key_keeps_its_lease(site: Site) -> None:
    client = site.client
    async with client.lease(60) as lease:
        for write in writers(client):
            await client.put("permanent", "1")
            await client.put("leased", "1", lease=lease)
            await asyncio.gather(write("permanent"), write("leased"))
            await asyncio.sleep(TTL_S + 2)
            assert [(item.key, item.lease) for item in await client.range()] == [
                (b"leased", lease.id)
            ]


@on_site
async def test_a_key_whose_lease_is_removed_during_an_update_still_expires(site: Site) -> None:
    """Between the read and the write, another client puts the same value without a `ttl`."""

    async def read_then_replace(get: Callable[[], Awaitable[object]]) -> object:
        item = await get()
        await site.client.put("key", "1")
        return item

    await site.client.put("key", "1", ttl=TTL_S)
    site.intercept_once(ClientCore, "get", read_then_replace)
    assert await site.client.update("key", lambda n: n + 1, 0, ttl=TTL_S) == 2
    assert (await site.client.get("key")).lease


@on_site
async def test_deleting_a_key_first_restarts_its_time(site: Site) -> None:
    @site.client.atomic
    async def restart(t: AsyncTransaction) -> None:
        value = await t.get("key", 0)
        t.delete("key")
        t.put("key", value, ttl=60)

    await site.client.put("key", "1", ttl=TTL_S)
    await restart()
    await asyncio.sleep(TTL_S + 2)
    assert await site.client.get("key")


@on_site
async def test_the_ttl_of_a_failed_nested_function_is_dropped_with_its_write(site: Site) -> None:
    @site.client.atomic
    async def inner(t: AsyncTransaction) -> None:
        t.put("key", 1, ttl=TTL_S)
        raise LookupError

    @site.client.atomic
    async def outer(t: AsyncTransaction) -> None:
        with pytest.raises(LookupError):
            await inner()
        t.put("key", 2)

    await outer()
    assert not (await site.client.get("key")).lease


@on_site
async def test_a_ttl_of_zero_is_rejected_before_anything_is_written(site: Site) -> None:
    for write in writers(site.client, ttl=0):
        with pytest.raises(InvalidArgument, match="ttl"):
            await write("key")
    assert await site.client.get("key") is None
