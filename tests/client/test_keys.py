"""Ranges, revisions, transactions and leases through the asyncio client, on simulated hosts."""

import asyncio
import inspect
from annotationlib import Format
from datetime import timedelta
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate import AsyncClient, Client, Key, KeyRange, RangeResult, nested_txn
from quorate.recipes.keys.core import ClientCore
from quorate.store.api import limits
from quorate.store.state import keyspace, work_limit
from support.simulator import World, simulate, start_service


def keys_of(items: Any) -> list[str]:
    return [item.key.decode() for item in items]


@simulate(seeds=1)
async def test_keys_are_read_counted_and_deleted_by_prefix(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        for key in ("a", "b/1", "b/2", "b/3", "c"):
            before = await client.put(key, key)
        assert keys_of(await client.range(prefix="b/", reverse=True, limit=2)) == ["b/3", "b/2"]
        assert await client.delete_range(prefix="b/", limit=1) == 1
        assert await client.delete_range(prefix="b/") == 2
        left = await client.range()
        assert (keys_of(left), left.revision) == (["a", "c"], before + 2)
        assert await client.count(prefix="b/", revision=before) == 3
        assert await client.get("b/1", revision=before) is not None
        with pytest.raises(TypeError, match="prefix"):
            await client.delete_range()
        with pytest.raises(quorate.InvalidArgument) as raised:
            await client.get("a", revision=before + 3)
        assert raised.value.code is quorate.Code.FUTURE_REVISION
        await client.compact(before + 1)
        with pytest.raises(quorate.Compacted):
            await client.range(revision=before)


@pytest.mark.parametrize("reverse", [False, True])
@pytest.mark.parametrize("compacts", [False, True])
@simulate(seeds=1)
async def test_a_range_of_several_pages_is_one_snapshot(
    world: World, reverse: bool, compacts: bool
) -> None:
    start_service(world)
    names = [f"k{number}" for number in range(7)]
    read_page = ClientCore.page
    rounds = 0

    async def page_and_rewrite(*args: Any) -> RangeResult:
        nonlocal rounds
        page = await read_page(*args)
        rounds += 1
        result = await client.txn(then=[Key(name).put(str(rounds)) for name in names])
        if compacts and rounds == 1:
            await client.compact(result.revision)
        return page

    async with AsyncClient() as client:
        await client.txn(then=[Key(name).put("0") for name in names])
        with (
            mock.patch.object(keyspace, "PAGE_MAX", 2),
            mock.patch.object(ClientCore, "page", page_and_rewrite),
        ):
            items = await client.range(reverse=reverse)
        assert keys_of(items) == sorted(names, reverse=reverse)
        assert {item.value for item in items} == {b"1" if compacts else b"0"}


@simulate(seeds=1)
async def test_a_transaction_takes_one_branch_in_one_revision(world: World) -> None:
    start_service(world)
    owner = Key("owner")
    async with AsyncClient() as client:
        first = await client.put("jobs/1", "old")
        jobs = KeyRange(prefix="jobs/")
        inner = nested_txn(jobs.mod_revision <= first, then=[jobs.delete(previous=True)])
        won: Any = await client.txn(owner.version == 0, then=[owner.put("a"), inner])
        assert (won.succeeded, won.revision) == (True, first + 1)
        assert keys_of(won.results[1].results[0].previous) == ["jobs/1"]
        lost: Any = await client.txn(
            owner.value != "a", then=[owner.delete()], otherwise=[owner.get()]
        )
        assert (lost.succeeded, lost.revision) == (False, first + 1)
        assert lost.results[0].items[0].value == b"a"
        with pytest.raises(quorate.LeaseExpired):
            await client.txn(then=[owner.delete(), Key("b").put("", lease=5)])
        assert (await client.swap("owner", "b")) == lost.results[0].items[0]
        assert keys_of([await client.pop("owner")]) == ["owner"]


@simulate(seeds=1)
async def test_a_result_that_lacks_items_raises_although_the_write_happened(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        await client.put("big", bytes(limits.VALUE_BYTES_MAX))
        with pytest.raises(quorate.ResultTruncated) as caught:
            await client.txn(then=[Key("done").put(""), *[Key("big").get()] * 3])
        assert caught.value.result.succeeded
        assert await client.get("done") is not None


@simulate(seeds=1)
async def test_a_write_for_another_store_has_no_effect(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        await client.put("a", "1")
        here = (await client.range()).store_id
        assert here == (await client.info()).store_id == (await client.txn()).store_id
        for call in (
            client.put("a", "2", store_id=here + 1),
            client.swap("a", "2", store_id=here + 1),
            client.delete("a", store_id=here + 1),
            client.pop("a", store_id=here + 1),
            client.delete_range(prefix="", store_id=here + 1),
            client.txn(then=[Key("a").delete()], store_id=here + 1),
        ):
            with pytest.raises(quorate.WrongStore):
                await call
        assert await client.delete("a", store_id=here) == 2


@simulate(seeds=1)
async def test_commands_that_exceed_the_budget_of_an_entry_are_only_delayed(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        await client.txn(then=[Key(f"{a}/{b}").put("") for a in range(9) for b in range(5)])
        with mock.patch.object(work_limit, "ENTRY_WORK", 5):
            deletes = [client.delete_range(prefix=f"{a}/") for a in range(9)]
            assert await asyncio.gather(*deletes) == [5] * 9


@simulate(seeds=1)
async def test_a_key_lives_for_its_latest_ttl_and_leaves_no_lease(world: World) -> None:
    start_service(world)
    async with AsyncClient(timeout=timedelta(seconds=5)) as client:
        await client.put("a", "", ttl=1)
        await client.put("a", "", ttl=timedelta(seconds=3))
        await client.put("b", "", ttl=1)
        await client.put("b", "")
        assert (await client.info()).leases == 1
        await asyncio.sleep(2)
        assert keys_of(await client.range()) == ["a", "b"]
        await asyncio.sleep(2)
        assert keys_of(await client.range()) == ["b"]
        with pytest.raises(quorate.InvalidArgument, match="ttl"):
            await client.put("a", "", ttl=0)


@simulate(seeds=1)
async def test_a_lease_outlives_its_keys_and_ends_unless_it_is_renewed(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        lease = client.lease(10)
        with pytest.raises(quorate.UsageError, match=r"grant\(\)"):
            await client.put("a", "", lease=lease)
        await lease.grant()
        await client.put("a", "", lease=lease)
        await client.delete("a")
        await asyncio.sleep(6)
        assert await lease.time_to_live() == pytest.approx(4, abs=0.5)
        await client.lease(10, id=lease.id).keep_alive()
        await client.put("a", "", lease=lease.id)
        await asyncio.sleep(9)
        assert await client.count() == 1
        await asyncio.sleep(2)
        assert (await client.count(), await lease.time_to_live()) == (0, None)
        with pytest.raises(quorate.LeaseExpired):
            await lease.keep_alive()
        assert not await lease.revoke()


@simulate(seeds=2)
async def test_a_block_keeps_its_lease_through_crashes_and_reports_its_loss(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        async with client.lease(6) as lease:
            await client.put("a", "", lease=lease)
            for name in ("n1", "n2", "n3"):
                world.host(name).restart()
                await asyncio.sleep(3)
            assert await client.count() == 1
        assert await client.count() == 0
        with pytest.raises(quorate.LeaseExpired):
            async with client.lease(6) as lease:
                await client.lease(6, id=lease.id).revoke()
        async with client.lease(6) as lease:
            await lease.revoke()


@simulate(seeds=1)
async def test_the_limits_are_those_of_every_replica(world: World) -> None:
    start_service(world)
    async with AsyncClient() as client:
        await client.set_limits(quota_bytes=1000, history_changes=0)
        await client.put("a", bytes(1000))
        for name in ("n1", "n2", "n3"):
            world.host(name).restart()
            with pytest.raises(quorate.StoreFull):
                await client.put("b", "")
            await asyncio.sleep(2)
        await client.delete("a")
        revision = await client.put("b", "")
        assert (await client.info()).compacted == revision


def test_a_condition_cannot_be_mistaken_for_a_truth_value() -> None:
    with pytest.raises(TypeError, match=r"txn\(\)"):
        bool(Key("a").version == 0)
    with pytest.raises(TypeError, match=r"conditions.*bool"):
        nested_txn(True)  # type: ignore[arg-type]
    with pytest.raises(TypeError, match=r"then=\["):
        nested_txn(then=Key("a").delete())  # type: ignore[arg-type]


def test_options_are_keyword_only_and_durations_take_a_timedelta() -> None:
    subjects = {"endpoints", "start", "end", "prefix", "app"}  # they may be left out
    offenders = [
        f"{kind.__name__}.{name}({parameter.name})"
        for kind in (AsyncClient, Client, quorate.AsyncLease, quorate.Lease)
        for name, method in inspect.getmembers(kind, inspect.isfunction)
        if name == "__init__" or not name.startswith("_")
        for parameter in inspect.signature(
            method, annotation_format=Format.STRING
        ).parameters.values()
        if "float" in str(parameter.annotation)
        or (
            parameter.default is not parameter.empty
            and parameter.kind is not parameter.KEYWORD_ONLY
            and parameter.name not in subjects
        )
    ]
    assert offenders == []


@simulate(seeds=1)
async def test_a_number_that_cannot_be_sent_fails_only_its_own_call(world: World) -> None:
    async with AsyncClient(start_service(world)) as client:
        other = asyncio.create_task(client.put("other", ""))
        with pytest.raises(quorate.InvalidValue, match="lease"):
            await client.put("key", "", lease=1 << 64)
        assert await other


@simulate(seeds=1)
async def test_one_key_alone_is_not_a_range(world: World) -> None:
    """`watch("b/")` takes a prefix, so a lone key must not silently be taken for a start."""
    start_service(world)
    async with AsyncClient() as client:
        for key in ("a", "b/1", "c"):
            await client.put(key, key)
        for call in client.range, client.count, client.delete_range:
            with pytest.raises(quorate.InvalidType, match="prefix='b/'"):
                await call("b/")
        for mistake in (
            lambda: KeyRange("b/"),
            lambda: KeyRange("a", "b", "c"),
            lambda: KeyRange("a", "b", end="c"),
            lambda: KeyRange("a", start="b"),
            lambda: KeyRange(prefix=None).delete(),
            lambda: KeyRange("", "").delete(),
        ):
            with pytest.raises(quorate.InvalidType):
                mistake()
        assert keys_of(await client.range(start="b/")) == ["b/1", "c"]
        assert keys_of(await client.range("b/", "")) == ["b/1", "c"]
        assert keys_of(await client.range("a", end="c")) == ["a", "b/1"]


@simulate(seeds=1)
async def test_a_deletion_spares_reserved_keys_unless_it_begins_among_them(world: World) -> None:
    """The plain keys lie on both sides of `quorate/`, and a proposal lies among the reserved."""
    start_service(world)
    plain = ["a", "q1", "quorate0", "y"]
    async with AsyncClient() as client:
        await client.propose("leader", "ada")
        for arguments, deleted in [
            ({"prefix": ""}, plain),
            ({"prefix": "q"}, plain[1:3]),
            ({"start": "a", "end": "z"}, plain),
            ({"end": "quorate/z"}, plain[:2]),
            ({"start": "b", "limit": 2}, plain[1:3]),  # one key from each side
            ({"start": "a", "limit": 1}, plain[:1]),
            ({"start": "q2", "limit": 1}, plain[2:3]),
        ]:
            await client.txn(then=[Key(key).put("") for key in plain])
            assert await client.delete_range(**arguments) == len(deleted)
            left = keys_of(await client.range())
            assert [key for key in plain if key not in left] == deleted
            assert await client.count(prefix="quorate/") == 1

        await client.txn(then=[Key(key).put("") for key in plain])
        clear = nested_txn(
            Key("a").version == 0, otherwise=[KeyRange("a", "z").delete(previous=True)]
        )
        inner, count = (await client.txn(then=[clear, KeyRange(prefix="").count()])).results
        [deletion] = inner.results
        assert (deletion.deleted, keys_of(deletion.previous), count.count) == (4, plain, 1)
        assert not (await client.txn(then=[KeyRange("a", "z").delete()])).results[0]
        assert await client.delete_range(prefix="quorate/") == 1


@simulate(seeds=1)
async def test_a_limited_deletion_returns_0_only_if_no_key_is_left(world: World) -> None:
    """The key before `quorate/` takes the whole limit of 1, but another client deletes it between
    the count and the deletion. A loop that ends at 0 must still reach the key after `quorate/`."""
    start_service(world)
    async with AsyncClient() as client, AsyncClient() as other:
        await client.txn(then=[Key("a").put(""), Key("z").put("")])
        page = ClientCore.page

        async def page_and_delete(*arguments: Any) -> Any:
            counted = await page(*arguments)
            await other.delete("a")
            return counted

        with mock.patch.object(ClientCore, "page", page_and_delete):
            assert [await client.delete_range(prefix="", limit=1) for _ in range(2)] == [1, 0]
        assert await client.delete_range(end="quorate/z", limit=1) == await client.count() == 0


@simulate(seeds=1)
async def test_a_transaction_is_true_only_if_its_conditions_held(world: World) -> None:
    """Two users claim one name with `if client.txn(…):`, and only the first gets it."""
    start_service(world)
    async with AsyncClient() as client:
        name = Key("names/ada")
        claims = [await client.txn(name.version == 0, then=[name.put(user)]) for user in "12"]
    assert list(map(bool, claims)) == [True, False]


@pytest.mark.parametrize("read", [Key("a").get, KeyRange(prefix="a").get, KeyRange().count])
def test_revision_zero_is_rejected(read: Any) -> None:
    """A user of etcd means the latest revision by 0, but would read an empty store."""
    with pytest.raises(quorate.InvalidValue, match="revision"):
        read(revision=0)
    assert read(revision=1).revision == 1
