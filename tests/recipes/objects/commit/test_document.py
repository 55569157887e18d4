"""The check for conflicts, the queue of writers, large transactions and snapshots."""

import hashlib
import random
from collections.abc import Callable
from typing import Any
from unittest import mock

import pytest
from msgspec import msgpack

from quorate.errors import BadMessage
from quorate.recipes.objects.commit import document, workspace
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.transactions import (
    WHOLE_OBJECT,
    FieldRead,
    ObjectTransaction,
    SetValue,
    TransactionPart,
    UpdateTable,
)
from quorate.recipes.state_machines.log import OBJECT_FORMAT
from support.recipes.documents import Script, commit, prepare, run_on


def filled() -> Document:
    state = Document()
    run_on(state, lambda it: it.items.update(a=1, b=1, long="x" * 100))
    return state


def setting(key: str, value: Any = 2) -> Callable[[Script], None]:
    return lambda it: it.items.update({key: value})


@pytest.mark.parametrize(
    ("read", "other", "conflicts"),
    [
        (lambda it: it.items["a"], setting("a"), True),
        (lambda it: it.items["a"], setting("b"), False),
        (lambda it: it.items["a"], setting("new"), False),
        (lambda it: it.items["a"], lambda it: it.items.pop("a"), True),
        (lambda it: it.items["long"], setting("long", "x" * 99 + "y"), True),
        (lambda it: "new" in it.items, setting("new"), True),
        (lambda it: len(it.items), setting("new"), True),
        (lambda it: len(it.items), setting("a"), False),
        (lambda it: list(it.items), lambda it: it.items.update(a=it.items.pop("a")), True),
        (lambda it: it.count, lambda it: setattr(it, "count", 1), True),
        (lambda it: None, lambda it: it.items.clear(), False),
        (lambda it: it.items.clear(), setting("new"), True),
    ],
)
def test_a_transaction_conflicts_with_changes_of_what_it_has_read(
    read: Callable[[Script], Any], other: Callable[[Script], Any], conflicts: bool
) -> None:
    state = filled()
    transaction = prepare(state, read, setting("result"))
    run_on(state, other)
    assert commit(state, transaction) != conflicts
    assert (state.item("items", "result") is None) == conflicts


def test_an_absent_item_conflicts_with_a_field_that_is_no_longer_a_table() -> None:
    state = filled()
    transaction = prepare(state, setting("new"))
    assert commit(state, ObjectTransaction(1, {}, {"items": SetValue(b"null")}))
    assert not commit(state, transaction)


def test_many_reads_of_items_become_one_read_of_the_table(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(workspace, "ITEM_READS_MAX", 2)
    state = filled()
    transaction = prepare(state, lambda it: [it.items.get(key) for key in "abcd"])
    assert transaction.reads["items"] == FieldRead(state.version)


def test_a_rejected_writer_keeps_later_ones_from_its_items_until_it_commits() -> None:
    state = filled()
    stale = prepare(state, setting("a", 3))
    run_on(state, setting("a"))
    assert not commit(state, stale, writer=1)
    assert not commit(state, prepare(state, setting("a", 4)), writer=2)
    assert commit(state, prepare(state, setting("b")), writer=3)
    assert commit(state, prepare(state, setting("a", 3)), writer=1, queues_again=True)
    assert list(state.queue) == [2, 1]
    assert commit(state, prepare(state, setting("a", 4)), writer=2)
    assert not commit(state, None, writer=1)
    assert not state.queue


def test_a_place_counts_towards_the_size_until_a_request_removes_it() -> None:
    state = filled()
    size = state.size
    for index in range(3):
        commit(state, TransactionPart(1, index, False, bytes(1000)), 1, intent={"items": None})
    assert 3000 < state.size - size < 3300
    assert commit(state, prepare(state, setting("a")), expired=[1])
    assert state.size == size


def test_the_meaning_of_the_log_is_that_of_its_format() -> None:
    """If this fails, two versions of Quorate would diverge. See docs/project/formats.md."""
    state, draw = Document(), random.Random(1)
    for version in range(1, 300):
        key, writer = draw.choice("abé"), draw.randint(1, 3)
        seen = state.item("items", draw.choice([key, "a"])) or b""
        if len(seen) >= 16:
            seen = hashlib.blake2b(seen, digest_size=16).digest()
        reads = {"items": FieldRead(items={key: seen})}
        writes = {"items": UpdateTable({key: b"1" * draw.randint(14, 18)})}
        options = {"queues_again": version % 5 == 0, "expired": [draw.randint(1, 9)]}
        commit(state, ObjectTransaction(version, reads, writes), writer, **options)
    assert (OBJECT_FORMAT, state.state_checksum().hex()) == (1, "54e839aff617f753")


def parts_of(transaction: ObjectTransaction) -> list[TransactionPart]:
    data = msgpack.encode(transaction)
    pieces = data[:10], data[10:20], data[20:]
    return [
        TransactionPart(transaction.version, n, n == 2, piece) for n, piece in enumerate(pieces)
    ]


def test_only_consecutive_parts_of_one_transaction_are_joined() -> None:
    state = filled()
    one, other = (parts_of(prepare(state, setting(key))) for key in "ab")
    assert not commit(state, one[1], writer=1)
    assert commit(state, one[0], writer=1)
    assert not commit(state, other[1], writer=1)
    assert not commit(state, one[2], writer=1)
    assert commit(state, one[1], writer=1)
    assert state.item("items", "a") == b"1"
    assert commit(state, one[2], writer=1)
    assert (state.item("items", "a"), state.queue) == (b"2", {})


def test_a_snapshot_has_the_state_and_the_queue_from_when_it_began(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(document, "FRAME_ITEMS", 2)
    state, loaded = filled(), Document()
    first, *rest = parts_of(prepare(state, setting("a")))
    commit(state, first, writer=1)
    chunks = state.snapshot()
    assert all(commit(state, part, writer=1) for part in rest)
    loaded.restore(b"".join(chunks))
    assert loaded.item("items", "a") == b"1"
    assert all(commit(loaded, part, writer=1) for part in rest)
    assert (loaded.fields, loaded.size, loaded.history) == (
        state.fields,
        state.size,
        state.history,
    )
    with pytest.raises(BadMessage):
        loaded.restore(b"".join(state.snapshot())[:-1])
    assert loaded.fields == state.fields


def test_a_field_can_turn_from_a_table_into_a_value_and_back() -> None:
    state = Document()
    for write, json, size in (
        (UpdateTable({"a": b"1"}), b'{"a":1}', document.item_size("a", b"1")),
        (SetValue([b"12"]), b"12", 2),
        (UpdateTable({"b": b"1"}), b'{"b":1}', document.item_size("b", b"1")),
    ):
        assert commit(state, ObjectTransaction(1, {}, {"field": write}))
        assert (state.json("field"), state.size) == (json, size)
        assert state.is_table("field") == isinstance(write, UpdateTable)


def test_readers_can_tell_that_a_commit_or_a_snapshot_has_changed_the_state() -> None:
    state, listener = Document(), mock.Mock()
    state.listeners.add(listener)
    transaction = prepare(state, setting("a"))
    assert commit(state, transaction)
    listener.on_commit.assert_called_once_with(transaction)
    state.restore(None)
    assert (state.sequence, state.reloads) == (4, 1)


@pytest.mark.parametrize("name", ["absent", "count"])
def test_a_snapshot_with_items_of_something_that_is_no_table_is_damaged(name: str) -> None:
    snapshot = b"".join(filled().snapshot()) + document._frame(document._Items(name, {}))
    with pytest.raises(BadMessage, match="unknown table"):
        Document().restore(snapshot)


def test_a_snapshot_is_encoded_a_few_items_at_a_time(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(document, "FRAME_ITEMS", 2)
    state = Document()
    run_on(state, lambda it: it.items.update(dict.fromkeys("abcde", "marker")))
    assert [frame.count(b"marker") for frame in state.snapshot()] == [0, 2, 2, 1]


def test_the_object_has_the_latest_version_and_nothing_is_cacheable_during_a_commit() -> None:
    commit(state := Document(), ObjectTransaction(7, {}, {"count": SetValue(b"1")}))
    assert state.version_of(WHOLE_OBJECT) == state.cacheable_version("count") == 7
    state.sequence += 1
    assert state.cacheable_version("count") is None


def test_loading_a_snapshot_of_the_present_state_is_not_a_reload() -> None:
    commit(state := Document(), ObjectTransaction(7, {}, {"count": SetValue(b"1")}))
    state.restore(b"".join(state.snapshot()))
    assert state.reloads == 0
