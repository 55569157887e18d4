"""The memory limits of the replicas lower the quota and shorten the history."""

import pytest

from quorate import Code
from quorate.store.api.limits import STORE_BYTES_MAX
from quorate.store.api.messages import Delete, Info, Put, SetLimits
from quorate.store.state.capacity import capacity_of
from quorate.store.state.log_entry import EntryKind, Stamp, decode_entry, encode_entry
from quorate.store.state.rules import CAPACITY_BYTES_MIN, HISTORY_BYTES_MAX
from quorate.store.state.state_machine import StateMachine
from quorate.store.state.usage import users_at_quota, users_near_quota
from support.store.state.machines import encoded, reloaded, run, with_users

TINY = 1  # has the minimum capacity: 3 MiB, and a history of 1 MiB
VALUE = bytes(500_000)


def limited() -> StateMachine:
    store = with_users()
    store.set_memory_limits({"n2": TINY, "n1": 1 << 30})
    return store


@pytest.mark.parametrize(
    ("memory", "quota", "history"), [(256, 38.4, 12.8), (1024, 294.4, 64), (4096, 1523.2, 64)]
)
def test_the_capacities_are_those_of_the_reference(
    memory: int, quota: float, history: float
) -> None:
    capacity = capacity_of(memory << 20, HISTORY_BYTES_MAX)
    assert round(capacity.quota_bytes / 2**20, 1) == quota
    assert round(min(capacity.history_bytes, HISTORY_BYTES_MAX) / 2**20, 1) == history


@pytest.mark.parametrize("is_reloaded", [False, True])
def test_puts_are_rejected_beyond_the_capacity_of_the_smallest_replica(is_reloaded: bool) -> None:
    store = reloaded(limited()) if is_reloaded else limited()
    results = [run(store, Put(b"%d" % number, VALUE)) for number in range(9)]
    assert results.index(Code.STORE_FULL) == 7
    assert run(store, Delete(b"0")).succeeded
    assert run(store, Put(b"0", b"")).succeeded


@pytest.mark.parametrize("is_reloaded", [False, True])
def test_the_history_stays_within_the_capacity(is_reloaded: bool) -> None:
    store = reloaded(limited()) if is_reloaded else limited()
    for _ in range(10):
        run(store, Put(b"k", VALUE))
    assert 0 < store.keyspace.history.size_bytes <= CAPACITY_BYTES_MIN // 4


def test_a_new_limit_trims_the_history_at_once() -> None:
    store = StateMachine()
    for _ in range(10):
        run(store, Put(b"k", VALUE))
    store.set_memory_limits({"n1": TINY})
    assert store.keyspace.history.size_bytes <= CAPACITY_BYTES_MIN // 4


def test_a_smaller_history_leaves_more_to_the_quota() -> None:
    store = limited()
    run(store, SetLimits(history_bytes=0))
    assert store.active_quota_bytes == CAPACITY_BYTES_MIN


def test_info_shows_the_limits_that_are_enforced() -> None:
    info = limited().read(Info())
    assert (info.quota_bytes, info.history_bytes) == (3 << 20, 1 << 20)


def test_the_quota_returns_when_the_limits_are_gone() -> None:
    removed, restored = limited(), limited()
    removed.set_memory_limits({"n1": 0, "n2": 0})
    restored.detach_from_original(1)
    assert removed.active_quota_bytes == restored.active_quota_bytes == STORE_BYTES_MAX
    assert encoded(removed) == encoded(with_users())


def test_the_default_quota_of_a_user_follows_the_capacity() -> None:
    store = limited()
    run(store, Put(b"b", b""), user="bob")
    results = [run(store, Put(b"%d" % number, VALUE), user="alice") for number in range(4)]
    assert results.index(Code.QUOTA_EXCEEDED) == 3
    assert users_at_quota(store) == ["alice"]
    assert users_near_quota(store) == []


def test_a_reloaded_store_still_knows_the_limit_of_each_replica() -> None:
    store = reloaded(limited())
    store.set_memory_limits({"n1": 2 << 30})
    assert store.active_quota_bytes == limited().active_quota_bytes


def test_a_new_limit_also_applies_to_the_user_who_has_written_last() -> None:
    store = with_users()
    for number in range(4):
        assert run(store, Put(b"%d" % number, VALUE), user="alice").succeeded
    store.set_memory_limits({"n1": TINY})
    assert run(store, Put(b"k", b""), user="alice") is Code.QUOTA_EXCEEDED


def test_an_entry_of_the_log_sets_the_limits() -> None:
    store = with_users()
    entry = encode_entry(EntryKind.MEMORY_LIMITS, 0, 0, Stamp(0), memory_limits={"n2": TINY})
    store.apply(decode_entry(entry))
    assert store.active_quota_bytes == limited().active_quota_bytes


def test_a_user_who_exactly_fills_its_quota_may_write_and_is_not_reported() -> None:
    store = limited()
    run(store, Put(b"a", VALUE), Put(b"b", b""), user="alice")
    room = (store.quota_of("alice") or 0) - store.used_bytes_of("alice")
    assert users_near_quota(store) == []
    run(store, Put(b"b", bytes(room)), user="alice")
    assert users_near_quota(store) == ["alice"]
    assert (store.used_bytes_of("alice"), users_at_quota(store)) == (store.quota_of("alice"), [])
    assert run(store, Put(b"c", b""), user="alice").succeeded
