"""Calls that affect the whole store. These scenarios run after the others."""

import contextlib

import pytest

from quorate import Compacted, Key, Unsupported
from support.system.conformance.backends import Feature
from support.system.conformance.stage import Stage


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
