"""An atomic function may call helpers that read through the client."""

import asyncio
import itertools
import logging
import re

import pytest

from quorate import Compacted, InvalidArgument, Key, KeyRange, Unavailable
from quorate.recipes.keys.core import ClientCore
from support.recipes.objects import on_site

READS = {
    "get": lambda client: client.get("key"),
    "range": lambda client: client.range(prefix="k"),
    "count": lambda client: client.count(prefix="k"),
    "txn": lambda client: client.txn(then=[Key("key").get()]),
}


async def first_snapshot(client):
    async with client.watch("k") as changes:
        await anext(changes)


async def open_mirror(client):
    (await client.mirror("k", dict[str, int])).close()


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
    "txn count": (lambda client: client.txn(then=[K.count()]), "1234567"),
    "txn limit": (lambda client: client.txn(then=[K.get(limit=1)]), "1234"),  # `more` tells of k4
    "txn condition": (lambda client: client.txn(Key("k2").version > 0), "2"),
    "txn range condition": (lambda client: client.txn(K.version == 0), "1234567"),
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
        else:
            await t.get("done", 0)  # a single read would need no check

    await function()
    return attempts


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
async def test_the_lock_and_the_lease_of_the_function_itself_cause_no_retry(site):
    """The function lists all keys while it holds a lock, which it releases before its commit."""

    async def in_a_lock(client):
        async with client.lock("all"), client.lease(60):
            await client.range()

    assert await attempts_of(site.client, in_a_lock) == 1


@on_site
async def test_a_single_read_without_a_write_is_never_repeated(site):
    """A rival changes the keys in each attempt. One request shows one state, whatever its parts."""
    client, rival = site.client, site.new_client()

    @client.atomic
    async def audit(t, read):
        attempts.append(1)
        assert len(attempts) == 1
        await (read(client) if read else t.get("k2", 0))
        await fill(rival, ["k2", "k3", "k4"])

    for read in None, *(read for read, _ in EXTENTS.values()), count_if_present:
        attempts = []
        await audit(read)


async def count_if_present(client):
    await client.txn(Key("k2").version > 0, then=[K.count(), Key("k4").get()])


@on_site
async def test_a_function_that_keeps_conflicting_names_the_key_or_range_once(site):
    """Each attempt takes a second, in which a rival writes. The function also reads a key that
    nobody changes, which must not be blamed. 15 conflicts are too few for a report, and 45 get one.
    """
    client, rival = site.client, site.new_client()
    lines = []
    site.patch(logging.getLogger("quorate"), "handlers", [handler := logging.Handler()])
    handler.emit = lambda record: lines.append(record.getMessage())

    @client.atomic
    async def slow_report(t, read, disturb, conflicts):
        await t.get("calm", 0)
        await read()
        await asyncio.sleep(1)
        if next(conflicts, False):
            await disturb()
        t.put("report", 1)

    def put():
        return rival.put("busy/1", "")

    def append_key():  # moves the start of a reversed page
        return rival.put(f"busy/{next(numbers)}", "")

    numbers = itertools.count(100)
    for read, disturb, named in (
        (lambda: client.get("busy/1"), put, "'busy/1'"),
        (lambda: client.count(prefix="busy/"), put, "'busy/' .*'busy0'"),
        (
            lambda: client.range(prefix="busy/", limit=1, reverse=True),
            append_key,
            "'busy/' .*'busy0'",
        ),
    ):
        await slow_report(read, disturb, itertools.repeat(True, 15))
        assert not lines
        await slow_report(read, disturb, itertools.repeat(True, 45))
        line = lines.pop()
        assert re.search(f"slow_report .*{named}", line)
        assert "calm" not in line
        assert not lines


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
    with pytest.raises(InvalidArgument) as direct:
        await site.client.put("", "1")
    assert str(caught.value) == str(direct.value)
