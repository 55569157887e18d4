"""Calls that affect or occupy the whole store. These scenarios run after the others."""

import contextlib
import itertools

import pytest

from quorate import AsyncTransaction, Compacted, InvalidArgument, Key, Unsupported
from support.system.conformance.backends import Feature
from support.system.conformance.stage import Stage
from support.waiting import HANG_S


async def compacted_revisions_can_be_neither_read_nor_watched(stage: Stage) -> None:
    client, prefix = stage.client, stage.prefix
    first = await client.put(prefix + "a", "1")
    await client.delete(prefix + "a")
    last = await client.put(prefix + "b", "2")
    await client.compact(last)
    with pytest.raises(Compacted):
        await client.range(prefix=prefix, revision=first)
    assert await client.count(prefix=prefix, revision=last) == 1
    with pytest.raises(Compacted):
        await anext(client.watch(prefix, since=first))
    async with contextlib.aclosing(client.watch(prefix, since=first, resync=True)) as changes:
        change = await anext(changes)
    assert change.is_snapshot
    assert [event.item.value for event in change.events] == [b"2"]


async def exactly_the_declared_calls_are_unsupported(stage: Stage) -> None:
    client = stage.client
    calls = {
        Feature.INFO: client.info,
        Feature.SET_LIMITS: lambda: client.set_limits(history_changes=50_000),
        Feature.DELETE_WITH_LIMIT: lambda: client.delete_range(prefix=stage.prefix, limit=1),
        Feature.VALUE_AT_LEAST: lambda: client.txn(Key(stage.name).value >= "a"),
    }
    refused = set()
    for feature in Feature:
        try:
            await calls[feature]()
        except Unsupported:
            refused.add(feature)
    assert refused == stage.differences.unsupported


async def an_atomic_function_checks_a_large_range_or_is_rejected(stage: Stage) -> None:
    """The function reads one range in three ways, and rewrites each key, all under a fence. Once
    the range is too large, only a function that does nothing but read it still works."""
    client, prefix = stage.client, stage.prefix
    fitting, too_many = stage.differences.range_keys, stage.differences.too_many_keys
    counts = []

    async def add(numbers: range) -> None:
        for batch in itertools.batched(numbers, fitting, strict=False):
            await client.txn(then=[Key(f"{prefix}{n}").put("0") for n in batch])

    @client.atomic
    async def rewrite(t: AsyncTransaction) -> None:
        counts.append(await client.count(prefix=prefix))
        await t.get(prefix + "0", 0)
        for item in (await client.range(prefix=prefix))[:fitting]:
            t.put(item.key, len(counts))
        if len(counts) == 1:
            await stage.rival.delete(prefix + "7")

    @client.atomic
    async def count(t: AsyncTransaction) -> int:
        return await client.count(prefix=prefix)

    await add(range(fitting + 1))
    async with client.lock(stage.name, ttl=HANG_S) as lock, lock.fenced():
        await rewrite()
    assert counts == [fitting + 1, fitting]
    await add(range(fitting + 1, too_many + 1))
    with pytest.raises(InvalidArgument, match=f"{too_many:,} keys.*counter"):
        await rewrite()
    assert (await client.get(prefix + "0")).value == b"2"
    assert await count() == too_many
