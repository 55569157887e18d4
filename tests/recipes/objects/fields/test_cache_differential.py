"""Random commands and mutating reads act as on an ordinary instance, with and without the cache."""

import contextlib
import functools
import operator
import random
from collections import defaultdict, deque
from collections.abc import Callable, MutableMapping
from copy import deepcopy
from decimal import Decimal
from itertools import islice
from typing import Any

import pytest

from quorate import UsageError
from quorate.recipes.codec.change_detection import Check
from quorate.recipes.objects.calls import instance
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.fields import (
    alignment,
    decoded_items,
    lazy_mapping,
    loaded_fields,
    mapping_field,
)
from quorate.recipes.objects.fields.item_cache import ItemCache
from quorate.recipes.objects.fields.lazy_mapping import LazyMapping
from support.recipes.boards import (
    ALL_CONTAINERS,
    RECORDS,
    Process,
    Task,
    board_of,
    notes_of,
    tasks_of,
)
from support.recipes.documents import commit

ROUNDS = 25
NUMBERS = 1, True, 1.0, 0.0, -0.0
"""Values that `==` does not tell apart."""
ERRORS = AttributeError, LookupError, ZeroDivisionError


def change_notes(notes: list[Any], draw: random.Random) -> None:
    value = draw.choice([*NUMBERS, Decimal("1.0"), Decimal("1.00")])
    last = notes[-1] if notes else None
    if isinstance(last, dict):
        key = draw.choice("ab")
        last[key] = draw.choice([value, last.pop(key)])
    elif isinstance(last, set):
        last.clear(), last.add(value)
    elif isinstance(last, deque | list):
        last[-1] = value
    elif isinstance(last, tuple):
        last[0][0] = value
    else:
        notes[-1:] = [
            draw.choice([value, value, {"a": 1, "b": 1}, {1}, deque([1]), [1] * 6, ([1],)])
        ]


def replace_during_a_loop(board: Any, position: int, new: Any, draw: random.Random) -> None:
    """Change each task in a loop, and replace the last task when the loop is at `position`."""
    tasks = board.tasks
    last = -1 if type(tasks) is list else next(reversed(tasks))
    for index, task in enumerate(tasks_of(board)):
        if index == position:
            tasks[last] = new
        change_notes(notes_of(task), draw)


def act(board: Any, record: Any, seed: int) -> str:
    """Take a few random steps, and return what they have seen."""
    draw, seen = random.Random(seed), []
    for _ in range(draw.randint(1, 3)):
        tasks, key, other = board.tasks, draw.randrange(4), draw.randrange(8)
        new = record(points=draw.choice(NUMBERS), notes=[1])
        if type(tasks) is not list and key not in tasks:
            tasks[key] = new
            continue
        match draw.randrange(17):
            case 0 | 1:
                seen.append(repr(list(tasks_of(board))))
            case 2 | 3:
                assign = operator.setitem if type(new) is dict else setattr
                assign(tasks[key], "points", draw.choice(NUMBERS))
            case 4 | 5:
                change_notes(notes_of(tasks[key]), draw)
            case 6:
                for task in tasks_of(board):
                    change_notes(notes_of(task), draw)
            case 7 if type(tasks) is list:
                tasks.insert(other, new)
            case 7:
                tasks[other] = new
            case 8:
                board.spare = tasks.pop(key)
            case 9 if not isinstance(tasks, defaultdict):
                tasks[key], tasks[other] = tasks[other], tasks[key]
            case 10 if type(tasks) is list:
                board.tasks = tasks[::-1]
            case 10:
                board.tasks = tasks.copy()
                board.tasks[key] = board.tasks.pop(key)
            case 11:
                raise ZeroDivisionError
            case 12 | 13:
                found = next(islice(tasks_of(board), key, None), new)
                change_notes(notes_of(found), draw)
                seen.append(repr(list(tasks_of(board))))
            case 14 | 15:
                replace_during_a_loop(board, key, new, draw)
    return repr(seen)


def outcome_of(function: Callable[..., Any], *args: Any) -> Any:
    try:
        return function(*args)
    except ERRORS as error:
        return type(error)


def compare(container: Any, record: Any, seed: int) -> None:
    draw, cls = random.Random(seed), board_of(container, record, count=6)
    expected, first = cls(), Process(cls)
    processes = first, Process(cls, first.document)

    def step() -> Callable[[Any], str]:
        return functools.partial(act, record=record, seed=draw.getrandbits(32))

    for _ in range(ROUNDS):
        # Both processes run a batch on the same state, so the second may have to be discarded.
        batches = []
        for process in draw.sample(processes, 2):
            workspace, steps = Workspace(first.document), [step(), step()]
            outcomes = [outcome_of(process.runner.call, workspace, it, (), {}) for it in steps]
            batches.append((process.transaction(workspace), steps, outcomes))
        for transaction, steps, outcomes in batches:
            if not commit(first.document, transaction):
                continue
            for function, outcome in zip(steps, outcomes, strict=True):
                changed = deepcopy(expected)
                assert outcome == outcome_of(function, changed)
                if isinstance(outcome, str):
                    expected = changed
        reader, function = draw.choice(processes), step()
        with contextlib.suppress(UsageError):
            assert outcome_of(reader.read, function) == outcome_of(function, deepcopy(expected))
        assert reader.read(repr) == repr(expected)


def set_caching(patch: pytest.MonkeyPatch, *, is_cached: bool) -> None:
    limit = 1 if is_cached else 1 << 30
    patch.setattr(instance, "CACHED_FIELD_BYTES", limit)
    patch.setattr(mapping_field, "UNCACHED_ITEMS_MAX", limit)
    patch.setattr(alignment, "CHUNK_LENGTH", 4)
    patch.setattr(loaded_fields, "SINGLE_WRITE_COST", 1)  # or a dict of 6 is mostly written whole
    for module in lazy_mapping, mapping_field:  # a loop gets 2 of the 6 tasks one by one
        patch.setattr(module, "FULL_SCAN_DIVISOR", 3)


@pytest.mark.parametrize("is_cached", [True, False], ids=["cached", "uncached"])
@pytest.mark.parametrize("record", RECORDS)
@pytest.mark.parametrize("container", ALL_CONTAINERS)
def test_results_and_states_are_those_of_an_instance(
    container: Any, record: Any, is_cached: bool, monkeypatch: pytest.MonkeyPatch, seeds: Any
) -> None:
    set_caching(monkeypatch, is_cached=is_cached)
    for seed in range(min(seeds(1), 20)):
        compare(container, record, seed * len(RECORDS) + RECORDS.index(record))


@pytest.mark.parametrize("container", ALL_CONTAINERS)
def test_a_control_that_compares_with_equality_fails(
    container: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    def observe_a_copy(values: Any, observations: list[Any]) -> None:
        if isinstance(values[0], Task):
            observations.append((check, values[0], deepcopy(values[0])))

    set_caching(monkeypatch, is_cached=True)
    monkeypatch.setattr(decoded_items, "observe", observe_a_copy)
    check = Check(1, ["repr(part) != repr(seen0)"])
    compare(container, Task, seed=0)  # so the control fails only because of its operator
    check = Check(1, ["part != seen0"])
    with pytest.raises(AssertionError):
        compare(container, Task, seed=0)


def evict_the_commands_own_changes(patch: pytest.MonkeyPatch) -> None:
    """A search takes an item that an earlier search has returned for one that has leaked."""
    evict_changed = ItemCache.evict_changed

    def keeping_nothing(*args: Any, is_read: bool, keep: object = ()) -> Any:
        return evict_changed(*args, is_read=is_read)

    patch.setattr(ItemCache, "evict_changed", keeping_nothing)


def forget_what_a_search_has_returned(patch: pytest.MonkeyPatch) -> None:
    """The items that a search takes at once do not count as loaded, and so are never written."""
    load_all = mapping_field.MappingField.load_all

    def forgetting(field: Any) -> Any:
        loaded, cache = field._loaded, load_all(field)
        field._loaded = loaded
        return cache

    patch.setattr(mapping_field.MappingField, "load_all", forgetting)


def ignore_assignments_during_a_loop(patch: pytest.MonkeyPatch) -> None:
    """A loop returns an item that has been replaced, so the command changes the wrong one."""
    patch.setattr(LazyMapping, "_interrupt_loops", lambda _: None)


@pytest.mark.parametrize(
    "plant",
    [
        evict_the_commands_own_changes,
        forget_what_a_search_has_returned,
        ignore_assignments_during_a_loop,
    ],
)
def test_a_control_that_loses_a_change_in_a_search_fails(
    plant: Callable[[pytest.MonkeyPatch], None], monkeypatch: pytest.MonkeyPatch
) -> None:
    """The seeds are those with which the comparison above always runs: one for each record."""

    def compare_all() -> None:
        for seed, record in enumerate(RECORDS):
            compare(MutableMapping, record, seed)

    set_caching(monkeypatch, is_cached=True)
    plant(monkeypatch)
    with pytest.raises(AssertionError):
        compare_all()
