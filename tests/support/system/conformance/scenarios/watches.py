"""Watches and mirrors."""

import contextlib
import itertools
import time
from dataclasses import dataclass

from quorate import Item, Key, KeyEvent
from support.system.conformance.stage import Stage
from support.waiting import eventually


async def a_watch_shows_a_snapshot_and_then_whole_revisions(stage: Stage) -> None:
    client, prefix = stage.client, stage.prefix
    a, b = (f"{prefix}{letter}".encode() for letter in "ab")
    created = await client.put(a, "1")
    old = Item(a, b"1", created, created, 1)
    async with contextlib.aclosing(stage.rival.watch(prefix, previous=True)) as changes:
        snapshot = await anext(changes)
        assert snapshot.is_snapshot
        assert snapshot.events == (KeyEvent(a, old),)
        await client.put(stage.name, "outside")
        moved = (await client.txn(then=[Key(b).put("2"), Key(a).delete()])).revision
        change = await anext(changes)
        assert (change.revision, change.is_snapshot) == (moved, False)
        assert change.events == (
            KeyEvent(b, Item(b, b"2", moved, moved, 1)),
            KeyEvent(a, None, old),
        )
    again = stage.rival.watch(prefix, since=created, store_id=change.store_id, previous=True)
    async with contextlib.aclosing(again):
        repeated = await anext(again)  # its store id differs after a restart of PostgreSQL
        assert (repeated.revision, repeated.events) == (change.revision, change.events)


async def a_watch_neither_omits_nor_repeats_a_change(stage: Stage) -> None:
    keys = [Key(stage.prefix + letter) for letter in "ab"]
    acknowledged = []

    async def write() -> None:
        with stage.tolerating_unknown():
            result = await stage.client.txn(then=[key.put("") for key in keys])
            acknowledged.append(result.revision)

    async with contextlib.aclosing(stage.rival.watch(stage.prefix)) as changes:
        assert (await anext(changes)).events == ()
        await stage.outage(write)
        version = 0
        while acknowledged:
            change = await anext(changes)
            version += 1
            assert [event.item.version for event in change.events] == [version, version]
            assert change.revision <= acknowledged[0]
            if change.revision == acknowledged[0]:
                del acknowledged[0]
    assert version


@dataclass
class _Pair:
    left: int = 0
    right: int = 0


async def a_mirror_follows_whole_transactions_and_knows_its_age(stage: Stage) -> None:
    numbers = itertools.count(1)
    mirror = await stage.rival.mirror(stage.prefix, _Pair)
    assert mirror.value == _Pair()

    async def write() -> None:
        number = str(next(numbers))
        puts = [Key(stage.prefix + side).put(number) for side in ("left", "right")]
        with stage.tolerating_unknown():
            await stage.client.txn(then=puts)
        assert mirror.value.left == mirror.value.right

    with contextlib.closing(mirror):
        await stage.outage(write)
        await stage.client.delete(stage.prefix + "left")
        written_at = time.monotonic()
        await eventually(lambda: time.monotonic() - mirror.age > written_at)
        right = await stage.client.get(stage.prefix + "right")
        assert right
        assert mirror.value == _Pair(0, int(right.value))
