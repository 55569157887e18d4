"""Keys, transactions, leases, watches and locks on a real etcd."""

import asyncio
from typing import Any
from unittest import mock

import pytest

import quorate
import quorate.sql
from quorate import Key, KeyRange
from quorate.store.transports import watch
from quorate.store.transports.etcd import kv
from support.servers.etcd import Etcd
from support.simulator import World, run_seed, start_service
from support.store.transports.etcd.tools import connect, run
from support.waiting import eventually

pytestmark = pytest.mark.external


async def exercise(client: quorate.AsyncClient) -> list[Any]:
    """The results of many calls, with revisions counted from the first."""
    base = await client.put("k/a", "1")
    seen: list[Any] = [await client.put("k/b", "2") - base, await client.get("")]
    seen.append((await client.swap("k/a", "3")).value)  # type: ignore[union-attr]
    seen.append(await client.compare_and_set("k/a", "1", "4"))
    seen.append(await client.compare_and_set("k/c", None, b"\xff" * 400_000) - base)
    seen.append([(it.key, len(it.value), it.version) for it in await client.range(prefix="k/")])
    seen.append([it.key for it in await client.range("k/", "l", limit=2, reverse=True)])
    seen.append([it.value for it in await client.range(prefix="k/", revision=base)])
    seen.append([await client.count(prefix="k/"), await client.count("", b"\0")])
    a = Key("k/a")
    for condition in (
        a.version >= 2,
        a.version >= 3,
        a.version <= 2,
        a.value <= "3",
        a.value < "3",
    ):
        for store_id in (None, (await client.range(prefix="none")).store_id):
            result = await client.txn(
                condition,
                then=[KeyRange(prefix="k/").count()],
                otherwise=[Key("k/d").put("5"), Key("k/none").delete()],
                store_id=store_id,
            )
            counts = [getattr(each, "count", None) for each in result.results]
            seen.append((result.succeeded, result.revision - base, counts))
    seen.append((await client.pop("k/b")).value)  # type: ignore[union-attr]
    seen.append([await client.delete("k/b"), await client.delete_range(prefix="k/")])
    return seen


@run
async def test_calls_have_the_same_results_as_on_our_own_store(etcd: Etcd) -> None:
    async def on_our_own(world: World) -> list[Any]:
        async with quorate.AsyncClient(start_service(world, ("n1",))) as client:
            return await exercise(client)

    expected = (await asyncio.to_thread(run_seed, on_our_own, 0)).result
    with mock.patch.object(kv, "PAGE_KEYS", 2):
        async with connect(etcd.url) as client:
            assert await exercise(client) == expected


@run
async def test_calls_that_etcd_cannot_carry_out_are_rejected(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        for call in (
            client.info(),
            client.users.list(),
            client.set_limits(quota_bytes=1),
            client.delete_range(prefix="a", limit=1),
            client.txn(Key("a").value >= "b"),
        ):
            with pytest.raises(quorate.Unsupported):
                await call
        with pytest.raises(quorate.InvalidArgument, match="max-txn-ops"):
            await client.txn(then=[Key(f"k{n}").put("") for n in range(129)])
        with pytest.raises(quorate.WrongStore):
            await client.txn(Key("a").version == 9, otherwise=[Key("a").put("")], store_id=7)
        with pytest.raises(quorate.Unsupported):
            quorate.sql.Coordinator(client, {})
        assert await client.get("a") is None


@run
async def test_a_lease_lasts_whole_seconds_and_takes_its_keys_along(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        async with client.lease(100.2) as lease:
            await client.put("a", "1", lease=lease)
            await lease.keep_alive()
            assert "TTL(101s)" in etcd.ctl("lease", "timetolive", f"{lease.id:x}")
            assert await lease.time_to_live()
        assert await client.get("a") is None
        assert await lease.time_to_live() is None
        with pytest.raises(quorate.LeaseExpired):
            await client.put("a", "1", lease=lease)
        await client.put("b", "1", ttl=0.1)

        async def is_gone() -> bool:
            return await client.get("b") is None

        await eventually(is_gone)


@run
async def test_a_watch_resumes_with_whole_revisions_after_its_reader_lagged(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        await client.put("w/0", "")
        changes = client.watch("w/", previous=True)
        first = await anext(changes)
        assert first.is_snapshot
        assert [event.key for event in first.events] == [b"w/0"]
        with mock.patch.object(watch, "UNREAD_BYTES_MAX", 0):
            for n in range(10):
                await client.txn(then=[Key(f"w/{n + 1}").put(""), Key(f"w/{n}").delete()])
            for n in range(10):
                change = await anext(changes)
                assert change.revision == first.revision + n + 1
                shown = [(bool(event.item), bool(event.previous)) for event in change.events]
                assert shown == [(True, False), (False, True)]


@run
async def test_a_watch_learns_of_compaction(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:
        since = await client.put("w/a", "1")
        await client.put("w/b", "2")
        deleted = await client.delete("w/a")
        await client.compact(deleted)
        for revision in (since, deleted - 1):  # etcd itself would hide the deletion from the last
            with pytest.raises(quorate.Compacted):
                await anext(client.watch("w/", since=revision))
        change = await anext(client.watch("w/", since=since, resync=True))
        assert change.is_snapshot
        assert [event.key for event in change.events] == [b"w/b"]
        await client.put("w/c", "3")
        assert (await anext(client.watch("w/", since=deleted))).events[0].key == b"w/c"


@run
async def test_a_holder_notices_that_its_key_was_deleted(etcd: Etcd) -> None:
    async with connect(etcd.url) as client:

        async def hold() -> None:
            async with client.lock("a", ttl=3600):
                await client.delete_range(prefix="quorate/locks/")
                await asyncio.Event().wait()

        with pytest.raises(quorate.LockLost):
            await hold()


def test_the_blocking_client_follows_the_environment(
    etcd: Etcd, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as patch:
        client = quorate.Client(timeout=60)
        patch.setenv("QUORATE", etcd.url)
        with client, client.lock("a", ttl=60), client.join_group("g", 7, ttl=60):
            assert client.update("n", lambda n: n + 1, 0) == 1
            assert client.members("g") == [7]
    assert etcd.ctl("get", "n").split() == ["n", "1"]
