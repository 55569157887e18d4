"""The limits of an atomic function. This takes seconds, so it runs apart from the suite."""

import itertools

import pytest

from quorate import AsyncTransaction, InvalidArgument, Key
from support.system.conformance.stage import Stage
from support.waiting import HANG_S


async def a_range_is_checked_or_rejected(stage: Stage) -> None:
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
