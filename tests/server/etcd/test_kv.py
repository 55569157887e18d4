"""etcd's KV service, and the keys that its clients must not change."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate.server.etcd import kv_commands, proxy_sessions, range_reader
from quorate.store.api import limits
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.grpc import GrpcError, StatusCode
from quorate.store.etcd.schema import CompareTarget, Method, SortOrder, SortTarget
from quorate.store.state import keyspace
from quorate.store.state.leases import Leases
from support.server.etcd_api import (
    EVERYTHING,
    Etcd,
    delete_op,
    put_op,
    range_op,
    refused,
    run,
    simulated,
    txn_op,
)


@pytest.mark.parametrize("leads", [True, False])
def test_both_kinds_of_clients_see_the_same_revisions(leads: bool) -> None:
    async def body(etcd: Etcd) -> None:
        assert (await etcd.call(Method.RANGE, key=b"a")).header.revision == 1
        async with etcd.native() as client:
            assert await client.put("a", "1") == 2
            replaced = await etcd.put(b"a", b"2", prev_kv=True)
            assert replaced.header.revision == 3
            assert replaced.prev_kv == schema.KeyValue(
                key=b"a", value=b"1", create_revision=2, mod_revision=2, version=1
            )
            assert await client.get("a") == (b"a", b"2", 2, 3, 2, 0)
        past = await etcd.call(Method.RANGE, key=b"a", revision=2)
        assert (past.header.revision, past.kvs[0].value) == (3, b"1")
        with refused(EtcdError.FUTURE):
            await etcd.keys(revision=4)
        await etcd.call(Method.COMPACT, revision=3)
        assert await etcd.keys(revision=3) == [b"a"]
        with refused(EtcdError.COMPACTED):
            await etcd.keys(revision=2)
        with refused(EtcdError.COMPACTED):
            await etcd.call(Method.COMPACT, revision=3)

    run(body, leads=leads)


BY_CREATE: dict[str, Any] = {"sort_target": SortTarget.CREATE}
DOWN: dict[str, Any] = {"sort_order": SortOrder.DESCEND}
READS: list[tuple[dict[str, Any], bytes, bool]] = [
    ({}, b"abcde", False),
    ({"limit": 3}, b"abc", True),
    ({"limit": 5}, b"abcde", False),
    ({"limit": 3, **DOWN}, b"edc", True),
    ({"count_only": True, "limit": 1}, b"", False),
    (BY_CREATE, b"ebdac", False),
    ({"limit": 1, "sort_order": SortOrder.ASCEND, **BY_CREATE}, b"e", True),
    ({"limit": 1, **BY_CREATE}, b"b", True),  # without an order, etcd sorts only the first keys
    ({"limit": 1, "max_create_revision": 4, **BY_CREATE, **DOWN}, b"d", True),
    ({"sort_target": SortTarget.VERSION, **DOWN}, b"bacde", False),
    ({"sort_target": SortTarget.VALUE, "keys_only": True}, b"edacb", False),
    ({"min_mod_revision": 5, "max_mod_revision": 6, "limit": 2}, b"ac", False),
]


@simulated()
async def test_ranges_are_whole_sorted_and_counted_also_in_transactions(etcd: Etcd) -> None:
    for number, key in enumerate(b"ebdacb"):
        await etcd.put(bytes([key]), b"%d" % number)
    with mock.patch.object(keyspace, "PAGE_MAX", 2):
        for fields, keys, more in READS:
            alone = await etcd.call(Method.RANGE, **EVERYTHING, **fields)
            txn = await etcd.call(Method.TXN, success=[range_op(**EVERYTHING, **fields)])
            for response in (alone, txn.responses[0].response_range):
                assert b"".join(kv.key for kv in response.kvs) == keys, fields
                assert (response.more, response.count) == (more, 5), fields
                assert all(bool(kv.value) != ("keys_only" in fields) for kv in response.kvs)


@simulated()
async def test_a_large_response_is_whole_or_an_error(etcd: Etcd) -> None:
    keys = [b"a", b"b", b"c", b"d"]
    for key in keys:
        await etcd.put(key, bytes(100))
    with (
        mock.patch.object(range_reader, "RESPONSE_BYTES_MAX", 1000),
        refused(EtcdError.RESPONSE_TOO_LARGE),
    ):
        await etcd.keys()
    with mock.patch.object(limits, "PAGE_BYTES", 150):
        steps = [range_op(**EVERYTHING), put_op(b"d", prev_kv=True), range_op(**EVERYTHING)]
        before, put, after = (await etcd.call(Method.TXN, success=steps)).responses
        assert [len(kv.value) for kv in before.response_range.kvs] == [100] * 4
        assert len(put.response_put.prev_kv.value) == 100
        assert [len(kv.value) for kv in after.response_range.kvs] == [100, 100, 100, 0]
        with refused(EtcdError.INCOMPLETE):
            await etcd.call(Method.TXN, success=[put_op(b"c"), steps[0], put_op(b"d")])
        await etcd.put(b"c", bytes(100))
        deleted = await etcd.call(Method.DELETE_RANGE, **EVERYTHING, prev_kv=True)
        assert (deleted.deleted, [kv.key for kv in deleted.prev_kvs]) == (4, keys)


@simulated()
async def test_large_reads_share_a_limit_that_small_ones_do_not_feel(etcd: Etcd) -> None:
    keys = [b"a", b"b", b"c", b"d"]
    for key in keys:
        await etcd.put(key, bytes(100))
    with (
        mock.patch.object(keyspace, "PAGE_MAX", 2),
        mock.patch.object(proxy_sessions, "HELD_BYTES_MAX", 3000),
    ):
        reads = [etcd.keys() for _ in range(30)]
        *large, small = await asyncio.gather(
            *reads, etcd.keys(range_end=b"b"), return_exceptions=True
        )
        assert small == [b"a"]
        assert 0 < large.count(keys) < 10
        errors = {it.message for it in large if isinstance(it, GrpcError)}
        assert errors == {EtcdError.TOO_MANY_REQUESTS.text}
        assert await etcd.keys() == keys


@simulated()
async def test_a_write_whose_response_is_too_large_says_that_it_has_happened(etcd: Etcd) -> None:
    with mock.patch.object(range_reader, "RESPONSE_BYTES_MAX", 10), refused(EtcdError.INCOMPLETE):
        await etcd.call(Method.TXN, success=[put_op(b"a"), range_op(**EVERYTHING)])
    assert await etcd.keys() == [b"a"]


@simulated()
async def test_a_nested_transaction_is_one_revision(etcd: Etcd) -> None:
    lease = await etcd.grant()
    await etcd.put(b"a", b"old", lease=lease)
    is_absent = schema.Compare(key=b"b", target=CompareTarget.CREATE)
    is_other = schema.Compare(key=b"a", target=CompareTarget.VALUE, value=b"other")
    inner = txn_op(compare=[is_other], failure=[put_op(b"a", ignore_value=True, ignore_lease=True)])
    steps = [range_op(key=b"a"), put_op(b"b"), inner, range_op(key=b"a", revision=2)]
    txn = await etcd.call(Method.TXN, compare=[is_absent], success=steps)
    first, _, nested, last = txn.responses
    assert (txn.succeeded, nested.response_txn.succeeded) == (True, False)
    assert (first.response_range.header.revision, last.response_range.header.revision) == (2, 3)
    (kept,) = (await etcd.call(Method.RANGE, key=b"a")).kvs
    assert (kept.value, kept.lease, kept.mod_revision) == (b"old", lease, 3)


@simulated()
async def test_faulty_requests_get_the_errors_of_etcd_and_change_nothing(etcd: Etcd) -> None:
    deep = put_op(b"a")
    for _ in range(limits.TRANSACTION_DEPTH_MAX):
        deep = txn_op(success=[deep])
    for refusal, steps in [
        (EtcdError.EMPTY_KEY, [put_op(b"")]),
        (EtcdError.VALUE_PROVIDED, [put_op(b"a", b"x", ignore_value=True)]),
        (EtcdError.LEASE_PROVIDED, [put_op(b"a", lease=1, ignore_lease=True)]),
        (EtcdError.KEY_NOT_FOUND, [put_op(b"b"), put_op(b"a", ignore_lease=True)]),
        (EtcdError.KEY_NOT_FOUND, [schema.RequestOp()]),
        (EtcdError.LEASE_NOT_FOUND, [put_op(b"b"), put_op(b"a", lease=1)]),
        (EtcdError.INVALID_SORT, [range_op(key=b"a", sort_order=9)]),
        (EtcdError.INVALID_COMPARISON, [txn_op(compare=[schema.Compare(key=b"a", target=9)])]),
        (EtcdError.DUPLICATE_KEY, [put_op(b"a"), txn_op(failure=[put_op(b"a")])]),
        (EtcdError.DUPLICATE_KEY, [put_op(b"b"), delete_op(key=b"a", range_end=b"c")]),
        (EtcdError.TOO_MANY_OPERATIONS, [range_op(key=b"a")] * 129),
        (EtcdError.TOO_LARGE, [put_op(b"a", bytes(limits.VALUE_BYTES_MAX + 1))]),
        (EtcdError.TOO_DEEP, [deep]),
    ]:
        with refused(refusal):
            await etcd.call(Method.TXN, success=steps)
    assert await etcd.keys() == []
    with pytest.raises(GrpcError) as raised:
        await etcd.call(Method.USER_GET)
    assert raised.value.status is StatusCode.UNIMPLEMENTED


async def attack_a_lock(etcd: Etcd) -> None:
    async with etcd.native() as client, client.lock("nightly"):
        await etcd.put(b"a")
        await etcd.put(b"z")
        (held,) = (await etcd.call(Method.RANGE, key=b"quorate/", range_end=b"quorate0")).kvs
        for step in (
            put_op(b"quorate/jobs/nightly/state"),
            delete_op(key=held.key),
            delete_op(key=b"quorate/", range_end=b"quorate0"),
            delete_op(key=b"a", range_end=b"quorate/m"),
        ):
            with refused(EtcdError.RESERVED_KEY):
                await etcd.call(Method.TXN, success=[txn_op(success=[step])])
        with refused(EtcdError.RESERVED_LEASE):
            await etcd.call(Method.LEASE_REVOKE, ID=held.lease)
        with refused(EtcdError.RESERVED_LEASE):
            await etcd.put(b"b", lease=held.lease)
        async with etcd.stream(Method.LEASE_KEEP_ALIVE) as stream:
            stream.requests.put_nowait(schema.LeaseKeepAliveRequest(ID=held.lease))
            with refused(EtcdError.RESERVED_LEASE):
                await asyncio.wait_for(stream.served, 5)
        assert (await etcd.call(Method.DELETE_RANGE, **EVERYTHING)).deleted == 2
        assert await etcd.keys() == [held.key]


def test_the_keys_and_leases_of_locks_cannot_be_changed() -> None:
    run(attack_a_lock)


@pytest.mark.parametrize(
    "removal",
    [
        mock.patch.multiple(kv_commands, _RESERVED_START=b"\xfe", _RESERVED_END=b"\xff"),
        mock.patch.object(Leases, "is_reserved", return_value=False),
    ],
    ids=["keys", "leases"],
)
def test_without_its_guard_they_can(removal: Any) -> None:
    with removal, pytest.raises(pytest.fail.Exception, match="DID NOT RAISE"):
        run(attack_a_lock)
