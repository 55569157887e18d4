"""Ranges, pages, the history of changes, and digests."""

import random
from typing import Any
from unittest import mock

import pytest

from quorate.store.api.items import Item
from quorate.store.api.limits import PAGE_BYTES, PAGE_MAX
from quorate.store.api.messages import Delete, Put, Range
from quorate.store.state import history
from quorate.store.state.keyspace import Keyspace
from support.store.state.machines import keys, opened, page, paged, reloaded, run, store_of, write


def test_a_range_is_in_key_order_and_excludes_its_end() -> None:
    store = opened()
    write(store, 2, *(Put(key, key) for key in (b"b", b"d", b"a", b"c")))
    assert keys(page(store)) == [b"a", b"b", b"c", b"d"]
    assert keys(page(store, b"b", b"d")) == [b"b", b"c"]
    assert keys(page(store, b"b", limit=2)) == [b"b", b"c"]
    assert page(store, b"d", b"b") == []


@pytest.mark.parametrize(("value", "most"), [(b"", PAGE_MAX), (bytes(PAGE_BYTES // 4), 4)])
def test_a_long_range_comes_in_pages(value: bytes, most: int) -> None:
    store = opened()
    every = [b"%05d" % number for number in range(most + 1)]
    write(store, 2, *(Put(key, value) for key in every))
    first, more = paged(store, b"", b"", 0)
    assert (keys(first), more) == (every[:most], True)
    rest, more = paged(store, every[most], b"", 0)
    assert (keys(rest), more) == (every[most:], False)
    assert paged(store, b"", every[most], 0) == (first, False)


def test_changes_are_reported_in_order_from_any_remembered_revision(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(history, "HISTORY_MAX", 3)
    store = opened()
    write(store, 2, Put(b"a", b"1"), Put(b"b", b"2"), Delete(b"a"))
    assert store.keyspace.history.after(0) == [
        (b"a", (b"1", 1, 1, 1, 0), 1, None),
        (b"b", (b"2", 2, 2, 1, 0), 2, None),
        (b"a", None, 3, (b"1", 1, 1, 1, 0)),
    ]
    assert store.keyspace.history.after(2) == [(b"a", None, 3, (b"1", 1, 1, 1, 0))]
    write(store, 5, Put(b"c", b""))
    assert store.keyspace.history.compacted == 1
    assert store.keyspace.history.after(3) == [(b"c", (b"", 4, 4, 1, 0), 4, None)]
    restored = reloaded(store)
    assert restored.keyspace.history.after(1) == store.keyspace.history.after(1)


def test_changes_are_forgotten_when_they_take_too_much_memory(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(history, "HISTORY_BYTES_MAX", 15_000)
    store = opened()
    write(store, 2, *[Put(b"a", bytes(10_000))] * 2)
    assert store.keyspace.history.compacted == 0  # it holds one value, and the keyspace the other
    write(store, 4, Delete(b"a"))
    assert store.keyspace.history.compacted == 2
    assert store.keyspace.history.after(2) == [(b"a", None, 3, (bytes(10_000), 1, 2, 2, 0))]


def test_stores_that_differ_in_a_value_or_a_key_have_different_digests() -> None:
    digests = set()
    for command in (Put(b"a", b"1"), Put(b"a", b"2"), Put(b"b", b"1"), Put(b"a1", b"")):
        store = opened()
        write(store, 2, command)
        digests.add(store.keyspace.digest)
    assert len(digests) == 4


def test_the_digest_tells_a_deletion_from_an_empty_value_and_remembers_the_past() -> None:
    digests = set()
    for first, second in ((b"1", Delete(b"a")), (b"2", Delete(b"a")), (b"1", Put(b"a", b""))):
        store = opened()
        write(store, 2, Put(b"a", first), second)
        digests.add(store.keyspace.digest)
    assert len(digests) == 3


def test_resuming_a_watch_costs_no_more_than_the_new_changes() -> None:
    """Thousands may be resumed at once after an election, which must not block the leader."""
    machine = store_of(1000)
    unread: Any = [None] * 400
    machine.keyspace.history._changes[:400] = unread
    (change,) = machine.keyspace.history.after(machine.revision - 1)
    assert change[0] == b"999"


def test_a_key_is_found_by_its_distance_from_another() -> None:
    keyspace = store_of(3).keyspace
    assert [keyspace.key_before(b"2", distance) for distance in (1, 2, 3)] == [b"1", b"0", None]


def test_a_range_of_the_past_has_its_revision_and_excludes_its_end() -> None:
    store = store_of(3)
    run(store, Delete(b"1"), Delete(b"2"))
    result = store.read_range(Range(b"0", b"2", revision=3), PAGE_BYTES)
    assert (keys(list(result.items)), result.revision) == ([b"0", b"1"], 3)


def test_reads_of_the_past_agree_with_copies_of_each_revision(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Blocks of 4 changes are sorted, reused and discarded while 12 keys change at random."""
    monkeypatch.setattr(history, "BLOCK_CHANGES", 4)
    monkeypatch.setattr(history, "HISTORY_MAX", 50)
    keyspace, rng, names = Keyspace(), random.Random(1), [b"%02d" % n for n in range(12)]
    copies = {0: []}
    for _ in range(300):
        for key in rng.sample(names, rng.randint(1, 3)):
            if keyspace.get(key) and rng.random() < 0.5:
                keyspace.delete(key)
            else:
                keyspace.put(key, rng.randbytes(2))
        keyspace.commit()
        copies[keyspace.revision] = [Item(key, *item) for key, item in keyspace.items()]
        revision = rng.randint(keyspace.history.compacted, keyspace.revision)
        start, end, reverse = rng.choice(names), rng.choice([b"", *names]), rng.random() < 0.5
        expected = [it for it in copies[revision] if start <= it.key and (not end or it.key < end)]
        query = Range(start, end, reverse=reverse, revision=revision)
        assert keyspace.page(query, PAGE_BYTES) == (expected[:: -1 if reverse else 1], False)
        assert keyspace.count(query) == len(expected)
    assert 0 < len(keyspace.history._sorted_blocks) <= 50 // 4


def test_the_pages_of_a_past_revision_do_not_scan_the_history_again() -> None:
    """The first page sorts 8 full blocks. The other 19 handle only changes to their own range."""
    keyspace = Keyspace()
    names = [b"%05d" % number for number in range(8 * history.BLOCK_CHANGES)]
    for value in b"old", b"new":
        for key in names:
            keyspace.put(key, value)
        keyspace.commit()
    with mock.patch.object(history, "_by_key", wraps=history._by_key) as sort:
        for first in range(0, 2000, 100):
            items, _ = keyspace.page(Range(names[first], b"", limit=100, revision=1), PAGE_BYTES)
            assert [it[:2] for it in items] == [(key, b"old") for key in names[first : first + 100]]
    assert sort.call_count == 8
