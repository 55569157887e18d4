"""The `ttl` of `update` applies once, and that of `put` starts anew, also in a transaction."""

import asyncio
import inspect
import itertools
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

import pytest

from quorate import AsyncClient, AsyncTransaction, InvalidArgument
from quorate.recipes.keys.core import ClientCore
from support.recipes.objects import Site, on_site

TTL_S = 10


def writers(client: AsyncClient, ttl: float = TTL_S) -> list[Callable[[str], Awaitable[object]]]:
    @client.atomic
    async def update(t: AsyncTransaction, key: str) -> None:
        await t.update(key, lambda n: n + 1, 0, ttl=ttl)

    return [lambda key: client.update(key, lambda n: n + 1, 0, ttl=ttl), update]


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
async def test_steps_in_a_transaction_leave_a_key_as_those_of_the_client_do(site: Site) -> None:
    """Each sequence of up to two steps runs on a key that is missing, permanent or has 10 s left.

    A put asks for 30 s and an update for 50 s, so the time of the expiry shows which has applied.
    """
    client = site.client
    steps = {
        "get": lambda it, key: it.get(key) if it is client else it.get(key, 0),
        "put": lambda it, key: it.put(key, "5"),
        "put for 30": lambda it, key: it.put(key, "5", ttl=30),
        "update": lambda it, key: it.update(key, lambda n: n + 1, 0),
        "update for 50": lambda it, key: it.update(key, lambda n: n + 1, 0, ttl=50),
        "delete": lambda it, key: it.delete(key),
    }

    async def run(it: Any, key: str, names: list[str]) -> None:
        for name in names:
            if inspect.isawaitable(result := steps[name](it, key)):
                await result

    async def compare(start: str, *names: str) -> None:
        for prefix, runner in ("client", partial(run, client)), ("atomic", client.atomic(run)):
            key = f"{prefix}/{start}: {names}"
            if start != "missing":
                await client.put(key, "1", ttl=TTL_S if start == "expiring" else None)
            await runner(key, names)

    async def values(prefix: str) -> dict[bytes, bytes]:
        return {it.key[len(prefix) :]: it.value for it in await client.range(prefix=prefix)}

    cases = itertools.product(["missing", "permanent", "expiring"], steps, steps)
    await asyncio.gather(*itertools.starmap(compare, cases))
    counts = []
    for _ in range(4):  # after 0, 20, 40 and 60 s
        expected = await values("client")
        assert await values("atomic") == expected
        counts.append(len(expected))
        await asyncio.sleep(20)
    assert counts[0] > counts[1] > counts[2] > counts[3] > 0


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
        await t.update("key", lambda n: n + 2, 0)

    await outer()
    assert not (await site.client.get("key")).lease


@on_site
async def test_a_ttl_of_zero_is_rejected_before_anything_is_written(site: Site) -> None:
    for write in writers(site.client, ttl=0):
        with pytest.raises(InvalidArgument, match="ttl"):
            await write("key")
    assert await site.client.get("key") is None
