"""An atomic function may call helpers that read and write through the client."""

import itertools

import pytest

from quorate import Key, UsageError, nested_txn
from support.recipes.objects import on_site


async def put_twice(client):
    await client.put("key", "1")
    await client.put("key", "2")


READS = {
    "get": lambda client: client.get("key"),
    "range": lambda client: client.range(prefix="k"),
    "count": lambda client: client.count(prefix="k"),
    "txn": lambda client: client.txn(then=[Key("key").get()]),
}
WRITES = {
    "put": lambda client: client.put("key", "1", ttl=600),
    "swap": lambda client: client.swap("key", "1"),
    "compare_and_set": lambda client: client.compare_and_set("key", "0", "1"),
    "update": lambda client: client.update("key", lambda n: n + 1, 0),
    "txn": lambda client: client.txn(then=[nested_txn(then=[Key("key").put("1")])]),
    "twice": put_twice,
    "delete": lambda client: client.delete("key"),
    "pop": lambda client: client.pop("key"),
}


@on_site
async def test_a_write_of_the_function_itself_causes_no_retry(site):
    """A helper reads and then writes a key. The transaction writes that key, or another one."""
    client = site.client

    @client.atomic
    async def change(t, read, write, target):
        attempts.append(1)
        await read(client)
        await write(client)
        t.put(target, 7)

    pairs = [*itertools.product(READS.values(), WRITES.values())]
    pairs.append((READS["get"], lambda _: client.delete_range(prefix="k")))
    for (read, write), target in itertools.product(pairs, ["key", "other"]):
        attempts = []
        await client.put("key", "0")
        await change(read, write, target)
        assert (len(attempts), (await client.get(target)).value) == (1, b"7")


@on_site
async def test_a_write_of_a_key_that_the_transaction_has_read_is_rejected(site):
    """The write would fail the commit of each attempt. It is rejected before it is sent."""
    client = site.client

    @client.atomic
    async def bypass(t, write):
        await t.get("key", 0)
        await write(client)

    await client.put("key", "0")
    for write in WRITES.values():
        with pytest.raises(UsageError, match=r"t\.put"):
            await bypass(write)
    assert (await client.get("key")).version == 1


@on_site
async def test_a_balance_that_a_helper_has_created_loses_no_deposit(site):
    """A rival deposits 50 after the helper has opened the account with 100."""
    client, rival = site.client, site.new_client()

    @client.atomic
    async def deposit(t, read, rivals):
        await read(client)
        if rivals:
            await client.put("key", str(balance := 100))
            await rivals.pop().put("key", "150")
        else:
            balance = int((await client.get("key")).value)
        t.put("key", balance + 1)

    for read in READS.values():
        await deposit(read, [rival])
        assert (await client.pop("key")).value == b"151"


@on_site
async def test_only_a_read_after_the_write_of_a_cache_is_checked(site):
    """A rival replaces the cache. If that always caused a retry, two helpers that write the key
    in every attempt could keep each other from committing."""
    client, rival = site.client, site.new_client()

    @client.atomic
    async def convert(t, reads_again, rivals):
        seen.append(await client.get("rate"))
        await client.put("rate", "3")
        if reads_again:
            await client.get("rate")
        if rivals:
            await rivals.pop().put("rate", "4")
        t.put("balance", 15)

    for reads_again, attempts in (False, 1), (True, 2):
        seen = []
        await convert(reads_again, [rival])
        assert len(seen) == attempts
