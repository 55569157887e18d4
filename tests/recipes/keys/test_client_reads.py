"""An atomic function may call helpers that read and write through the client."""

import asyncio
import contextlib
import itertools

import pytest

from quorate import Compacted, InvalidArgument, Key, KeyRange, Unavailable, UsageError, nested_txn
from quorate.recipes.keys.core import ClientCore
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


async def first_snapshot(client):
    async with client.watch("k") as changes:
        await anext(changes)


async def open_mirror(client):
    (await client.mirror("k", dict[str, int])).close()


async def rejected_update(client):
    with contextlib.suppress(ZeroDivisionError):
        await client.update("k2", lambda n: n // 0, 0)


K = KeyRange(prefix="k")
# The store has the keys k2, k4 and k6. Each read is listed with the digits of the keys that it
# depends on, among k1 to k7.
EXTENTS = {
    "get": (lambda client: client.get("k2"), "2"),
    "range": (lambda client: client.range(prefix="k"), "1234567"),
    "open range": (lambda client: client.range(start="k3"), "34567"),
    "bounded range": (lambda client: client.range("k2", "k6"), "2345"),
    "empty range": (lambda client: client.range("k3", "k4"), "3"),
    "inverted range": (lambda client: client.range("k6", "k2"), ""),
    "limit": (lambda client: client.range(prefix="k", limit=2), "1234"),
    "reversed limit": (lambda client: client.range(prefix="k", limit=2, reverse=True), "4567"),
    "unreached limit": (lambda client: client.range(prefix="k", limit=4), "1234567"),
    "count": (lambda client: client.count(prefix="k"), "1234567"),
    "past count": (lambda client: client.count(prefix="k", revision=1), ""),
    "past range": (lambda client: client.range(prefix="k", revision=1), ""),
    "txn count": (lambda client: client.txn(then=[K.count()]), "1234567"),
    "txn limit": (lambda client: client.txn(then=[K.get(limit=1)]), "1234"),  # `more` tells of k4
    "txn condition": (lambda client: client.txn(Key("k2").version > 0), "2"),
    "txn range condition": (lambda client: client.txn(K.version == 0), "1234567"),
    "writing txn": (lambda client: client.txn(then=[K.get(), Key("k4").put("1")]), "123567"),
    "failed compare_and_set": (lambda client: client.compare_and_set("k2", None, "1"), "2"),
    "failed update": (rejected_update, "2"),
    "empty pop": (lambda client: client.pop("k3"), "3"),
    "watch": (first_snapshot, "1234567"),
    "mirror": (open_mirror, "1234567"),
}


async def fill(client, keys):
    await client.txn(then=[Key(key).put("0") for key in keys])


async def attempts_of(client, read, interfere=None, *, writes=True):
    """Count the attempts of a function that reads. `interfere` runs before its first commit."""
    attempts = 0

    @client.atomic
    async def function(t):
        nonlocal attempts
        attempts += 1
        assert attempts < 9, "the function is repeated forever"
        await read(client)
        if interfere and attempts == 1:
            await interfere()
        if writes:
            t.put("done", 1)

    await function()
    return attempts


@pytest.mark.slow
@on_site
async def test_a_function_is_repeated_exactly_if_a_key_that_it_has_read_has_changed(site):
    """A rival puts or deletes one key. That repeats a function, whether it writes or not, if the
    key lies in what the function has read. A namespace must not move those bounds."""
    changes = [("put", digit) for digit in "1234567"] + [("delete", digit) for digit in "246"]
    for namespace, writes in ("", True), ("shop", False):
        client, rival = (site.new_client(namespace=namespace) for _ in range(2))
        for (name, (read, extent)), (verb, digit) in itertools.product(EXTENTS.items(), changes):
            await rival.delete_range(prefix="k")
            await fill(rival, ["k2", "k4", "k6"])
            key = Key(f"k{digit}")
            step = key.put("1") if verb == "put" else key.delete()
            attempts = await attempts_of(
                client, read, lambda step=step, rival=rival: rival.txn(then=[step]), writes=writes
            )
            assert attempts == 1 + (digit in extent), (namespace, name, verb, digit)


@on_site
async def test_a_key_that_appears_between_two_reads_causes_a_retry_although_it_is_gone(site):
    """The function has seen a key both absent and present, which no serial order explains."""
    client, rival = site.client, site.new_client()
    for read in READS.values():
        rivals = [rival]

        async def read_twice(client, read=read, rivals=rivals):
            await read(client)
            if rivals:
                await rivals.pop().put("key", "1")
            await read(client)

        assert await attempts_of(client, read_twice, lambda: rival.delete("key")) == 2


@on_site
async def test_a_deletion_that_finds_nothing_does_not_hide_the_deletion_of_a_rival(site):
    """Two workers have listed the same task. The one that comes too late to delete it is repeated.
    A deletion with a limit likewise leaves the keys that it has spared checked."""
    client, rival = site.client, site.new_client()
    for delete in lambda: client.delete("k2"), lambda: client.delete_range(prefix="k", limit=1):
        await fill(client, ["k1", "k2"])

        async def interfere(delete=delete):
            await rival.delete("k2")
            await delete()

        assert await attempts_of(client, READS["range"], interfere) == 2


@on_site
async def test_no_other_effect_of_the_function_itself_causes_a_retry(site):
    """Each function changes what it has read in every attempt, so a retry would never end."""

    async def in_a_lock(client):
        async with client.lock("all"):
            await client.range()

    async def in_a_lease(client):
        async with client.lease(60) as lease:
            await client.put("k1", "", lease=lease)
            await client.get("k1")
            await client.count(prefix="k")

    async def concurrently(client):
        async def delayed(send):
            page = await send()
            await asyncio.sleep(2)
            return page

        async def put_soon():  # after the count is read, but before its response has arrived
            await asyncio.sleep(1)
            await client.put("k1", "")

        site.intercept_once(ClientCore, "page", delayed)
        await asyncio.gather(client.count(prefix="k"), put_soon())

    async def emptied(client):
        await fill(client, ["k1", "k2"])
        await client.count(prefix="k")
        await client.delete_range(prefix="k")

    for function in in_a_lock, in_a_lease, concurrently, emptied:
        assert await attempts_of(site.client, function) == 1, function


@on_site
async def test_an_error_that_follows_an_outdated_count_causes_a_retry(site):
    """A rival adds a seat and its total between two reads, so the function's own check fails."""
    client, rivals = site.client, [site.new_client()]

    @client.atomic
    async def audit(t):
        seats = await client.count(prefix="k")
        if rivals:
            await rivals.pop().txn(then=[Key("k1").put(""), Key("total").put("1")])
        if seats != await t.get("total", 0):
            raise ValueError("the total is wrong")
        return seats

    assert await audit() == 1


@on_site
async def test_callers_that_conflict_on_a_range_take_turns(site):
    """If all 30 callers retried at once, they would make 465 attempts."""
    client, attempts = site.client, []

    @client.atomic
    async def book(t):
        attempts.append(1)
        t.put(f"k{await client.count(prefix='k')}", "")

    await asyncio.gather(*(book() for _ in range(30)))
    assert await client.count(prefix="k") == 30
    assert len(attempts) <= 4 * 30


@on_site
async def test_a_count_whose_keys_cannot_be_read_is_never_committed_unchecked(site):
    """The second request of a count fails. A compaction is retried, but not forever."""
    client = site.client
    real = ClientCore.page

    async def page(core, query, timeout=None):
        if query.revision is not None and errors:
            raise errors.pop()
        return await real(core, query, timeout)

    site.patch(ClientCore, "page", page)
    for error, times in (Unavailable, 1), (Compacted, 3):
        errors = [error("scripted")] * times
        with pytest.raises(error):
            await attempts_of(client, READS["count"])
        assert await client.get("done") is None
    errors = [Compacted("scripted")] * 2
    assert await attempts_of(client, READS["count"]) == 3


@on_site
async def test_an_invalid_write_is_not_blamed_on_the_reads(site):
    @site.client.atomic
    async def function(t):
        await site.client.count(prefix="k")
        t.put("", 1)

    with pytest.raises(InvalidArgument) as caught:
        await function()
    assert "counter" not in str(caught.value)
