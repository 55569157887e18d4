"""A changed value is logged by its difference, and comes back exactly."""

from collections.abc import Callable
from typing import Any

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.errors import BadMessage
from quorate.recipes.objects.commit.deltas import apply_delta, delta_between
from quorate.recipes.objects.commit.document import Document
from support.recipes.documents import run_on

BLOCKS = st.lists(st.integers(0, 9).map(lambda n: b"%d," % n * 50), max_size=20).map(b"".join)


@given(BLOCKS, BLOCKS)
def test_a_delta_gives_the_new_value(old: bytes, new: bytes) -> None:
    assert apply_delta(old, delta_between(old, new)) == new


@pytest.mark.parametrize(
    "change",
    [
        lambda notes: notes.append("new"),
        lambda notes: notes.insert(1000, "new"),
        lambda notes: notes.append(notes.pop(0)),
    ],
    ids=["append", "insert", "queue"],
)
def test_a_small_change_of_a_long_list_logs_little(change: Callable[[list[str]], None]) -> None:
    state, notes = Document(), [f"note {number}" for number in range(2000)]
    run_on(state, lambda it: (it.notes.extend(notes), it.items.update(a=list(notes))))
    assert run_on(state, lambda it: change(it.notes)) < 500
    assert run_on(state, lambda it: change(it.items["a"])) < 500
    change(notes)
    assert state.json("notes") == state.item("items", "a") == msgspec.json.encode(notes)


@pytest.mark.parametrize("pieces", [[(0, 3), (0, 3)], [(0, 4)], [(2, 1)]])
def test_a_delta_cannot_use_a_byte_twice_or_one_that_is_missing(pieces: list[Any]) -> None:
    with pytest.raises(BadMessage):
        apply_delta(b"old", pieces)


def test_a_delta_has_no_empty_pieces() -> None:
    assert delta_between(b"a" * 300, b"b" * 300) == [b"b" * 300]
    assert delta_between(b"a" * 400, b"a" * 300) == [(0, 300)]


def test_a_value_that_has_moved_from_the_start_is_found() -> None:
    moved = bytes(range(200))
    assert delta_between(moved + b"old", b"-" * 200 + moved) == [b"-" * 200, (0, 200)]
