"""Keys, ranges, transactions, leases, `update` and `atomic`."""

import asyncio
import itertools
import random
import time
from functools import partial

import pytest

from quorate import (
    AsyncClient,
    AsyncTransaction,
    Item,
    Key,
    KeyRange,
    LeaseExpired,
    WrongStore,
    nested_txn,
)
from support.system.conformance.stage import Stage
from support.waiting import HANG_S, eventually


async def a_key_has_a_version_and_revisions(stage: Stage) -> None:
    client = stage.client
    key = stage.prefix.encode() + b"\xff\0"
    assert await client.get(key) is None
    created = await client.put(key, "a")
    assert await client.swap(key, b"\xfe") == Item(key, b"a", created, created, 1)
    assert not await client.compare_and_set(key, "a", "c")
    assert not await client.compare_and_set(key, None, "c")
    changed = await client.compare_and_set(key, b"\xfe", "")
    assert changed > created
    assert await stage.rival.get(key) == Item(key, b"", created, changed, 3)
    assert await client.get(key, revision=created) == Item(key, b"a", created, created, 1)
    assert await client.pop(key) == Item(key, b"", created, changed, 3)
    assert not await client.delete(key)
    again = await client.compare_and_set(key, None, "d")
    assert await client.get(key) == Item(key, b"d", again, again, 1)
    assert await client.delete(key) > again


async def ranges_are_read_counted_and_deleted(stage: Stage) -> None:
    client, prefix = stage.client, stage.prefix

    async def values(*bounds: str, **options: object) -> bytes:
        return b"".join(item.value for item in await client.range(*bounds, **options))

    await client.put(stage.name, "outside")
    written = await client.txn(then=[Key(prefix + letter).put(letter) for letter in "dbeac"])
    assert await values(prefix=prefix) == b"abcde"
    assert await values(prefix + "b", prefix + "d") == b"bc"
    assert await values(prefix=prefix, limit=2, reverse=True) == b"ed"
    assert await client.delete_range(prefix + "b", prefix + "e") == 3
    assert await client.count(prefix=prefix) == 2
    assert await values(prefix=prefix, revision=written.revision) == b"abcde"
    assert await client.count(prefix=prefix, revision=written.revision) == 5
    assert await client.delete_range(prefix=prefix) == 2
    assert await client.get(stage.name)


async def a_transaction_takes_one_branch_in_one_revision(stage: Stage) -> None:
    client, prefix = stage.client, stage.prefix
    a, b, c = (Key(prefix + letter) for letter in "abc")
    revision = await client.put(prefix + "a", "1")

    result = await client.txn(
        a.value == "1",
        a.mod_revision <= revision,
        b.version == 0,
        then=[b.put("2"), c.put("3"), KeyRange(prefix=prefix).count()],
        otherwise=[a.delete()],
    )
    assert result.succeeded
    assert result.results[2].count == 3
    items = await client.range(prefix=prefix)
    assert [item.mod_revision for item in items] == [revision, result.revision, result.revision]

    inner = nested_txn(c.value > "2", then=[c.delete()], otherwise=[b.delete()])
    result = await client.txn(
        a.version >= 2, then=[a.put("wrong")], otherwise=[inner], store_id=items.store_id
    )
    assert not result.succeeded
    assert result.results[0].succeeded
    with pytest.raises(WrongStore):
        await client.put(prefix + "a", "wrong", store_id=items.store_id + 1)
    assert [item.value for item in await client.range(prefix=prefix)] == [b"1", b"2"]


async def keys_end_with_their_ttl_or_lease_and_not_before(stage: Stage) -> None:
    client, prefix = stage.client, stage.prefix
    asked_at = time.monotonic()
    await client.put(prefix + "ttl", "", ttl=1.5)

    async def is_gone() -> bool:
        return await client.get(prefix + "ttl") is None

    await eventually(is_gone)
    assert time.monotonic() >= asked_at + 1.5

    lease = client.lease(0.5)
    await lease.grant()

    async def has_ended() -> bool:
        return await lease.time_to_live() is None

    await stage.outage()
    await eventually(has_ended)
    with pytest.raises(LeaseExpired):
        await lease.keep_alive()
    with pytest.raises(LeaseExpired):
        await client.put(prefix + "late", "", lease=lease)


async def a_lease_outlasts_the_leader_and_its_keys_end_together(stage: Stage) -> None:
    client, prefix = stage.client, stage.prefix
    lease = client.lease(HANG_S)
    await lease.grant()
    for letter in "abc":
        await client.put(prefix + letter, "", lease=lease)
    await client.put(prefix + "c", "no longer leased")
    await stage.outage(lease.keep_alive)
    assert await lease.time_to_live()
    items = await client.range(prefix=prefix)
    assert [item.lease for item in items] == [lease.id, lease.id, 0]
    assert await lease.revoke()
    assert not await lease.revoke()
    change = await anext(client.watch(prefix, since=items.revision))
    assert sorted(change.events) == [(item.key, None, None) for item in items[:2]]


async def read_modify_write_keeps_the_lease_of_a_key(stage: Stage) -> None:
    client = stage.client
    lease = client.lease(10 * HANG_S)  # it is not renewed, and must outlast all steps
    await lease.grant()
    kept = [stage.prefix + letter for letter in "abcd"]
    replaced = [stage.prefix + letter for letter in "efg"]
    updated, compared, modified, timed = kept
    overwritten, recreated, created = replaced
    for key in updated, compared, modified, overwritten, recreated:
        await client.put(key, "0", lease=lease)
    await client.put(timed, "0", ttl=10 * HANG_S)
    leases = [item.lease for item in await client.range(prefix=stage.prefix)]

    @client.atomic
    async def change(t: AsyncTransaction) -> None:
        t.put(overwritten, await t.get(overwritten, 0) + 1)
        t.delete(recreated)
        for key in modified, created, recreated:
            await t.update(key, lambda n: n + 1, 0)

    await change()
    await client.compare_and_set(compared, "0", "1")
    for key in updated, timed:
        await client.update(key, lambda n: n + 1, 0)
    items = await client.range(prefix=stage.prefix)
    assert {item.value for item in items} == {b"1"}
    assert all(leases)
    assert [item.lease for item in items] == leases[: len(kept)] + [0] * len(replaced)
    assert await client.lease(10 * HANG_S, id=items[3].lease).revoke()
    assert await lease.revoke()
    assert [item.key.decode() for item in await client.range(prefix=stage.prefix)] == replaced


async def an_acknowledged_write_is_applied_exactly_once(stage: Stage) -> None:
    numbers = itertools.count()
    acknowledged = {}

    async def write(writer: AsyncClient, reader: AsyncClient) -> None:
        key = f"{stage.prefix}{next(numbers)}".encode()
        with stage.tolerating_unknown():
            acknowledged[key] = await writer.put(key, "")
            assert await reader.get(key), "a read has missed an earlier write"

    clients = stage.client, stage.rival
    await stage.outage(partial(write, *clients), partial(write, *reversed(clients)))
    items = await stage.client.range(prefix=stage.prefix)
    assert acknowledged
    assert acknowledged.items() <= {item.key: item.mod_revision for item in items}.items()
    assert {item.version for item in items} == {1}


async def concurrent_updates_are_neither_lost_nor_repeated(stage: Stage) -> None:
    counted = []

    async def count(client: AsyncClient) -> None:
        with stage.tolerating_unknown():
            counted.append(await client.update(stage.name, lambda n: n + 1, 0))

    await stage.outage(partial(count, stage.client), partial(count, stage.rival))
    item = await stage.client.get(stage.name)
    assert item
    assert len(set(counted)) == len(counted)
    assert max(counted) <= int(item.value) <= len(counted) + stage.unknown


async def atomic_transfers_keep_the_total(stage: Stage) -> None:
    accounts = [stage.prefix + letter for letter in "abc"]
    done = 0

    async def transfer(t: AsyncTransaction) -> None:
        payer, payee = random.sample(accounts, 2)
        amount = random.randrange(1, 1000)
        t.put(payer, await t.get(payer, 0) - amount)
        t.put(payee, await t.get(payee, 0) + amount)

    async def pay(client: AsyncClient) -> None:
        nonlocal done
        with stage.tolerating_unknown():
            await client.atomic(transfer)()
            done += 1

    @stage.rival.atomic
    async def total(t: AsyncTransaction) -> int:
        return sum([await t.get(account, 0) for account in accounts])

    async def pay_and_audit() -> None:
        await pay(stage.rival)
        assert await total() == 0

    await stage.outage(partial(pay, stage.client), pay_and_audit)
    items = await stage.client.range(prefix=stage.prefix)
    assert sum(int(item.value) for item in items) == 0
    assert 0 < 2 * done <= sum(item.version for item in items) <= 2 * (done + stage.unknown)


async def compare_and_set_gives_a_ttl_only_if_it_succeeds(stage: Stage) -> None:
    client, prefix = stage.client, stage.prefix
    await client.put(prefix + "kept", "old")
    await client.put(prefix + "replaced", "old", ttl=10 * HANG_S)
    assert not await client.compare_and_set(prefix + "kept", "other", "new", ttl=0.5)
    asked_at = time.monotonic()
    assert await client.compare_and_set(prefix + "created", None, "new", ttl=1.5)
    assert await client.compare_and_set(prefix + "replaced", "old", "new", ttl=1.5)

    async def have_expired() -> bool:
        return [(it.value, it.lease) for it in await client.range(prefix=prefix)] == [(b"old", 0)]

    await eventually(have_expired)
    assert time.monotonic() >= asked_at + 1.5


async def a_busy_counter_expires_and_begins_again(stage: Stage) -> None:
    """If each update restarted the time of 2 s, no update would ever return 1 again."""
    client, key = stage.client, stage.prefix + "requests"

    @client.atomic
    async def count_atomically(t: AsyncTransaction) -> int:
        return await t.update(key, lambda n: n + 1, 0, ttl=2)

    for count in partial(client.update, key, lambda n: n + 1, 0, ttl=2), count_atomically:
        await count()
        while await count() > 1:
            await asyncio.sleep(0.2)

    async def has_expired() -> bool:
        return await client.get(key) is None

    await eventually(has_expired)  # without any write, as for a caller who is being refused
