"""Items are decoded and encoded only when they change, and no function can affect another."""

import contextlib
import copy
import dataclasses
import functools
import gc
import heapq
import json
import math
from collections import Counter, OrderedDict, defaultdict
from collections.abc import Callable, Iterator, MutableMapping
from dataclasses import dataclass, field, make_dataclass
from itertools import islice
from typing import Any

import msgspec
import pydantic
import pytest

from quorate import IncompatibleVersion, InvalidType, UsageError
from quorate.recipes.codec.change_detection import SHORT_LENGTH_MAX
from quorate.recipes.codec.records import RecordConverter, TypedDictionary
from quorate.recipes.objects.commit import workspace as workspace_module
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.fields import item_cache, lazy_mapping, mapping_field, read_view
from quorate.recipes.objects.fields.item_cache import ItemCache
from quorate.recipes.objects.fields.mapping_field import MappingField
from quorate.recipes.objects.schema.stored_schema import SCHEMA_FIELD
from support.client.helpers import spy
from support.recipes.boards import (
    ALL_CONTAINERS,
    CONTAINERS,
    COUNT,
    RECORDS,
    AttrsTask,
    FrozenTask,
    ModelTask,
    Process,
    Task,
    TupleTask,
    board_of,
    count_notes,
    notes_of,
    tasks_of,
    warm,
)
from support.recipes.objects import Site, copy_of, on_site

Function = Callable[[Any], Any]


@dataclass
class NewerTask(Task):
    owner: str = ""


@contextlib.contextmanager
def converting(*, decoded: int, encoded: int) -> Iterator[None]:
    """Assert how many records a block decodes and encodes."""
    with (
        spy(RecordConverter, "load") as load,
        spy(RecordConverter, "dump") as dump,
        spy(TypedDictionary, "load") as load_dict,
        spy(TypedDictionary, "dump") as dump_dict,
    ):
        yield
    assert load.call_count + load_dict.call_count == decoded
    assert dump.call_count + dump_dict.call_count == encoded


def search_and_change(board: Any) -> None:
    min(map(notes_of, tasks_of(board)), key=len).append(2)


def rename_last_key(board: Any) -> None:
    board.tasks[-1] = board.tasks.pop(COUNT - 1)


def caches_of(process: Process) -> dict[str, ItemCache]:
    return process.runner._caches.by_name


def holding(**fields: tuple[Any, Callable[[], Any]]) -> Process:
    specs = [(name, hint, field(default_factory=make)) for name, (hint, make) in fields.items()]
    return Process(make_dataclass("Holder", specs))


def searching(process: Process | None = None) -> Process:
    """Return a process whose commands take all items of a `MutableMapping` at once.

    Each full search earns a credit of two thirds of the items, and more than all are needed.
    """
    process = process or warm(MutableMapping)
    process.call(count_notes), process.call(count_notes)
    return process


@contextlib.contextmanager
def checking(*, individually: int, all_at_once: int) -> Iterator[None]:
    """Assert how many single items a command checks before using them, and how often all."""
    with (
        spy(mapping_field, "changed_items") as single,
        spy(ItemCache, "update") as update,
    ):
        yield
    assert (single.call_count, update.call_count) == (individually, all_at_once)


# Costs.


FIRST = COUNT // lazy_mapping.FULL_SCAN_DIVISOR
"""How many items each loop loads one by one."""


@pytest.mark.parametrize(
    "search",
    [
        lambda tasks: list(tasks.values()),
        lambda tasks: list(tasks.items()),
        lambda tasks: [tasks[key] for key in tasks],
        lambda tasks: [list(tasks.values()) for _ in range(3)],
        lambda tasks: (tasks.update({-1: Task()}), list(tasks.values())),
    ],
)
def test_a_search_of_a_command_checks_only_its_first_items_individually(search: Function) -> None:
    """The other 194 of the 200 items are checked together, however often the command searches."""
    process = searching()
    with checking(individually=FIRST, all_at_once=1):
        process.call(lambda board: len(search(board.tasks)))


def test_a_search_of_a_command_runs_no_python_code_for_most_items() -> None:
    """Only the first items go through `load`, also if the command has changed them by then."""
    process = searching()
    with spy(MappingField, "load") as load:
        process.call(lambda board: [task.notes.append(2) for task in tasks_of(board)])
    assert load.call_count == FIRST
    assert process.read(count_notes) == 2 * COUNT


def test_commands_stop_loading_all_items_if_their_searches_end_early() -> None:
    """Ten full searches earn the most credit, which is 400.

    A search that ends after 20 items costs 200 // 3 - 20 = 46 of it, so five bring it below 200.
    Loops that end among the first items never load all items, and leave the credit alone.
    """

    def visit(count: int) -> None:
        process.call(lambda board: len(list(islice(board.tasks.values(), count))))

    process = warm(MutableMapping)
    for count in [COUNT] * 10 + [FIRST] * 10:
        visit(count)
    for _ in range(5):
        with checking(individually=FIRST, all_at_once=1):
            visit(20)
    for count in (
        20,
        20,
        20,
        20,
        COUNT,
        20,
    ):  # once the credit is gone, a single long search is not enough
        with checking(individually=count, all_at_once=0):
            visit(count)


@pytest.mark.parametrize(
    "change",
    [search_and_change, lambda board: board.tasks.update({7: Task(), COUNT: Task()})],
)
def test_a_dict_whose_keys_stay_in_place_is_written_as_single_items(change: Function) -> None:
    """The workspace gets no new table, which it would have to compare with the stored one."""
    process, expected = warm(dict), board_of(dict)()
    with spy(workspace_module, "_patch_between") as compare:
        process.call(change), change(expected)
    assert not compare.called
    assert process.read(repr) == repr(expected)


@pytest.mark.parametrize("record", RECORDS)
@pytest.mark.parametrize("container", ALL_CONTAINERS)
def test_only_the_changed_record_is_encoded_and_decoded(container: Any, record: Any) -> None:
    process = warm(container, record)
    with converting(decoded=0, encoded=1):
        process.call(search_and_change)
    with converting(decoded=1, encoded=0):
        assert process.read(count_notes) == process.call(count_notes) == COUNT + 1


@pytest.mark.parametrize("container", CONTAINERS)
def test_records_with_unknown_fields_are_cached_and_keep_them(container: Any) -> None:
    old = warm(container)
    new = Process(board_of(container, NewerTask), old.document)
    new.call(lambda board: [setattr(task, "owner", "ada") for task in tasks_of(board)])
    old.read(count_notes), new.read(count_notes)
    with converting(decoded=1, encoded=1):
        old.call(search_and_change)
        assert new.read(lambda board: {task.owner for task in tasks_of(board)}) == {"ada"}
    with pytest.raises(IncompatibleVersion, match=r"Task\.owner"):
        old.call(lambda board: count_notes(board) and board.tasks.__setitem__(5, Task()))
    with pytest.raises(InvalidType, match="got int"):
        old.call(lambda board: setattr(board, "tasks", 5))
    old.call(lambda board: count_notes(board) and setattr(board, "spare", board.tasks.pop(5)))
    assert new.read(lambda board: board.spare) == NewerTask(5, [1], "ada")


@pytest.mark.parametrize(
    "iterate",
    [
        lambda tasks: tasks.values(),
        lambda tasks: reversed(tasks.values()),
        lambda tasks: [task for _, task in tasks.items()],
        lambda tasks: [tasks[key] for key in tasks],
        lambda tasks: map(tasks.get, sorted(tasks.keys())),
        lambda tasks: dict(tasks).values(),
    ],
)
@pytest.mark.parametrize("container", [dict, MutableMapping])
def test_each_way_to_iterate_uses_the_cache(container: Any, iterate: Function) -> None:
    def total(board: Any) -> float:
        return sum(task.points for task in iterate(board.tasks))

    process = Process(board_of(container))
    process.read(total)
    with converting(decoded=0, encoded=0):
        assert process.read(total) == process.call(total) == sum(range(COUNT))


@pytest.mark.parametrize(
    ("container", "move"),
    [
        (list, lambda board: board.tasks.append(board.tasks.pop(0))),
        (list, lambda board: setattr(board, "tasks", board.tasks[::-2])),
        (dict, lambda board: board.tasks.pop(0)),
        (dict, lambda board: setattr(board, "tasks", dict(reversed(board.tasks.items())))),
        (tuple, lambda board: setattr(board, "motto", "new")),
    ],
)
def test_moving_and_deleting_records_converts_none(container: Any, move: Function) -> None:
    process, expected = warm(container), board_of(container)()
    move(expected)
    with converting(decoded=0, encoded=0):
        process.call(move)
        assert process.read(lambda board: list(tasks_of(board))) == list(tasks_of(expected))


@pytest.mark.parametrize("container", [dict, OrderedDict, defaultdict])
def test_a_lookup_in_a_dict_checks_one_item_and_compares_no_table(container: Any) -> None:
    process = warm(container)
    with spy(item_cache, "changed_items") as check, spy(item_cache, "align") as align:
        assert process.read(lambda board: len(board.tasks) + board.tasks[7].points) == COUNT + 7
    assert [item.key for item in check.call_args.args[0]] == [7]
    assert not align.called


@pytest.mark.parametrize("container", [list, tuple, dict])
def test_a_read_that_ignores_a_large_field_does_not_load_it(container: Any) -> None:
    process = Process(board_of(container))
    with converting(decoded=0, encoded=0):
        assert process.read(lambda board: board.motto) == ""


def test_a_mapping_is_cached_only_as_far_as_it_is_searched() -> None:
    process = Process(board_of(MutableMapping))
    process.call(lambda board: board.tasks[7].notes.append(2))
    process.read(lambda board: (list(board.tasks), next(iter(board.tasks.values()))))
    assert not caches_of(process)
    with converting(decoded=50, encoded=0):
        for _ in range(2):
            process.read(lambda board: len(list(islice(board.tasks.values(), 50))))


def test_a_deleted_tuple_leaves_the_cache() -> None:
    process = warm(list, TupleTask)
    process.call(lambda board: board.tasks.pop())
    process.read(count_notes)
    assert len(set(caches_of(process)["tasks"]._owners.values())) == COUNT - 1


def test_an_old_release_decodes_only_the_item_that_it_changes() -> None:
    old = Process(board_of(MutableMapping), Process(board_of(MutableMapping, NewerTask)).document)
    with converting(decoded=1, encoded=1):
        old.call(lambda board: board.tasks[7].notes.clear())
    assert not caches_of(old)


@pytest.mark.parametrize("container", CONTAINERS)
def test_deleted_records_leave_the_cache(container: Any) -> None:
    process = warm(container)
    process.call(lambda board: board.tasks.pop(7))
    process.read(count_notes)
    cache = caches_of(process)["tasks"]
    assert len(cache._owners) == sum(map(len, cache._observations.values())) == 2 * (COUNT - 1)
    process.call(lambda board: board.tasks.clear())
    process.read(id)
    assert not caches_of(process)


@on_site
async def test_following_the_changes_caches_nothing(site: Site) -> None:
    cls = board_of(MutableMapping)
    board = await site.open(cls)
    await board.call(cls.run, id)
    assert (await anext(board.changes())).state == cls()
    assert not copy_of(board).runner._caches.by_name


class OpenStruct(msgspec.Struct, dict=True, frozen=True):
    points: int
    notes: list[int]
    summary = functools.cached_property(lambda self: [self.points])


@pytest.mark.parametrize("record", [Task, AttrsTask, ModelTask, OpenStruct])
def test_a_cached_property_is_no_change_and_is_not_shared(record: Any) -> None:
    process = warm(dict, record)
    with converting(decoded=0, encoded=0):
        for use in (process.read, process.call, process.read):
            assert use(lambda board: board.tasks[7].summary.pop()) == 7


def test_an_unchanged_small_record_is_not_encoded() -> None:
    process = holding(task=(Task, Task))
    with converting(decoded=1, encoded=0):
        process.call(id)


# Reads.


def test_a_read_can_neither_rename_a_key_nor_replace_a_factory() -> None:
    with pytest.raises(UsageError, match=r"Board\.tasks"):
        warm(dict).read(rename_last_key)
    process = warm(defaultdict)
    process.read(lambda board: setattr(board.tasks, "default_factory", None))
    assert process.read(lambda board: board.tasks).default_factory is Task


@pytest.mark.parametrize(
    "change",
    [
        lambda tasks: setattr(tasks[1], "points", True),
        lambda tasks: delattr(tasks[1], "notes"),
        lambda tasks: setattr(tasks[1], "rank", 1),
        lambda tasks: setattr(tasks[1], "__class__", NewerTask),
        lambda tasks: tasks[1].notes.clear() or 1 / 0,
        lambda tasks: tasks.pop(1),
        lambda tasks: tasks.__setitem__(1, Task()),
    ],
)
@pytest.mark.parametrize("container", CONTAINERS)
def test_each_change_in_a_read_is_reported_and_undone(container: Any, change: Function) -> None:
    process = warm(container)
    before = process.read(repr)
    with pytest.raises(UsageError, match=r"Board\.tasks"):
        process.read(lambda board: count_notes(board) and change(board.tasks))
    assert process.read(repr) == before


@pytest.mark.parametrize(
    "reach",
    [
        lambda tasks: tasks.get(1),
        lambda tasks: tasks.setdefault(1),
        lambda tasks: tasks.copy()[1],
        lambda tasks: copy.copy(tasks)[1],
        lambda tasks: {**tasks}[1],
        lambda tasks: (tasks | {})[1],
        lambda tasks: ({} | tasks)[1],
        lambda tasks: dict(tasks.items())[1],
        lambda tasks: tasks.keys().mapping[1],
    ],
)
@pytest.mark.parametrize("record", [Task, TupleTask])
def test_each_way_to_reach_an_item_of_a_dict_is_noticed(record: Any, reach: Function) -> None:
    with pytest.raises(UsageError, match=r"Board\.tasks"):
        warm(dict, record).read(lambda board: reach(board.tasks).notes.clear())


def test_a_change_that_bypasses_the_view_is_repaired() -> None:
    process, changes = warm(dict), [lambda tasks: dict.__setitem__(tasks, 1, Task(-1))]
    process.read(lambda board: dict.get(board.tasks, 1).notes.clear())
    assert process.read(lambda board: board.tasks[1]) == Task(1, [1])
    with pytest.raises(UsageError, match=r"Board\.tasks"):
        process.read(lambda board: dict.clear(board.tasks))
    process.read(lambda board: changes.pop()(board.tasks))
    for _ in range(read_view.FULL_CHECK_INTERVAL_MIN + COUNT):
        process.read(lambda board: len(board.tasks))
    assert process.read(lambda board: board.tasks[1]) == Task(1, [1])


def test_a_read_cannot_change_a_heap_or_a_set() -> None:
    process = holding(
        heap=(list[int], lambda: list(range(500))), members=(set[int], lambda: set(range(500)))
    )
    for change in (lambda it: heapq.heapreplace(it.heap, 9), lambda it: it.members.pop()):
        with pytest.raises(UsageError, match="Holder"):
            process.read(change)
    assert process.read(lambda it: (it.heap[0], len(it.members))) == (0, 500)


@pytest.mark.parametrize("container", CONTAINERS)
def test_a_read_may_replace_a_part_by_an_equal_one(container: Any) -> None:
    def tidy(board: Any) -> int:
        board.tasks[1] = board.tasks[1]
        board.tasks[1].notes = sorted(board.tasks[1].notes)
        return count_notes(board)

    assert warm(container).read(tidy) == COUNT


@pytest.mark.parametrize("cls", [dict, OrderedDict, Counter])
def test_a_large_dict_works_with_encoders_and_its_copies_are_ordinary(cls: Any) -> None:
    counts = cls({str(number): number for number in range(500)})
    process = holding(counts=(cls, counts.copy))
    for use in (json.dumps, msgspec.json.encode, repr, pydantic.TypeAdapter(dict).dump_python):
        assert process.read(lambda it, use=use: use(it.counts)) == use(counts)
    assert process.read(lambda it: type(dataclasses.asdict(it)["counts"])) is cls
    result = process.read(lambda it: it.counts)
    assert (type(result), result) == (cls, counts)


def test_a_lookup_and_a_loop_give_the_same_instance() -> None:
    def rivals(board: Any) -> int:
        own = board.tasks[COUNT - 1]
        return sum(task is not own for task in board.tasks.values())

    process = warm(MutableMapping)
    assert process.read(rivals) == process.call(rivals) == COUNT - 1


@pytest.mark.parametrize("use", [Process.read, Process.call])
@pytest.mark.parametrize("container", [*CONTAINERS, tuple])
def test_a_leaked_item_that_changes_later_is_neither_shown_nor_stored(
    container: Any, use: Any
) -> None:
    process, leaked = warm(container), []
    use(process, lambda board: leaked.extend(tasks_of(board)))
    leaked[7].notes.clear()
    assert use(process, count_notes) == COUNT
    assert b"[]" not in process.document.json("tasks")


def test_a_read_is_not_blamed_for_a_second_leaked_item() -> None:
    process, leaked = warm(dict), []
    process.read(lambda board: leaked.extend(tasks_of(board)))
    leaked[7].points = leaked[8].points = 0
    assert process.read(lambda board: board.tasks[board.tasks[7].points + 1].points) == 8


@pytest.mark.parametrize("container", CONTAINERS)
def test_a_result_is_not_a_cached_item(container: Any) -> None:
    process = warm(container)
    first, second = (process.read(lambda it: count_notes(it) and it.tasks[7]) for _ in range(2))
    assert first is not second


def test_a_loop_of_a_read_sees_an_item_that_the_read_has_replaced_for_a_while() -> None:
    def count_without_the_last(board: Any) -> int:
        last, board.tasks[COUNT - 1] = board.tasks[COUNT - 1], Task()
        count = count_notes(board)
        board.tasks[COUNT - 1] = last
        return count

    assert warm(MutableMapping).read(count_without_the_last) == COUNT - 1


# Commands.


def replace_the_last_during_a_loop(board: Any) -> None:
    for key, task in board.tasks.items():
        if key == COUNT // 2:
            board.tasks[COUNT - 1] = Task()
        task.points += 1


@pytest.mark.parametrize(
    ("container", "command"),
    [
        (tuple, search_and_change),
        (dict, rename_last_key),
        (MutableMapping, lambda board: board.tasks.update({0: board.tasks.pop(0)})),
        (MutableMapping, replace_the_last_during_a_loop),
    ],
)
def test_a_change_of_cached_items_is_stored(container: Any, command: Function) -> None:
    process, expected = warm(container), board_of(container)()
    process.call(command), command(expected)
    assert process.read(repr) == repr(expected)


def test_a_search_neither_shows_nor_stores_a_leaked_item_but_keeps_the_commands_change() -> None:
    """Item 7 has leaked and changed before the command. The command itself changes item 8."""

    def change_and_search(board: Any) -> int:
        board.tasks[8].notes.append(2)
        return count_notes(board)

    process, leaked = searching(), []
    process.call(lambda board: leaked.extend(tasks_of(board)))
    leaked[7].notes.clear()
    assert process.call(change_and_search) == process.read(count_notes) == COUNT + 1


@pytest.mark.parametrize(
    ("modify", "remaining"),
    [
        (lambda tasks: tasks.pop(150), [key for key in range(101, COUNT) if key != 150]),
        (lambda tasks: tasks.clear(), []),
        (lambda tasks: tasks.update({-1: Task()}), list(range(101, COUNT))),
    ],
)
def test_all_running_loops_notice_a_modification(modify: Function, remaining: list[int]) -> None:
    """Two loops have passed key 100. Neither may skip or repeat an item that is still there."""

    def command(board: Any) -> None:
        values, items = iter(board.tasks.values()), iter(board.tasks.items())
        for loop in values, items:
            list(islice(loop, 101))
        modify(board.tasks)
        assert [task.points for task in values] == [key for key, _ in items] == remaining

    searching().call(command)


@pytest.mark.parametrize("use", [Process.read, Process.call])
def test_a_loop_cannot_go_on_after_its_function(use: Any) -> None:
    """The loop has stopped among the cached items. A change to the next one would be lost."""
    loops = []

    def begin_a_loop(board: Any) -> None:
        loops.append(iter(board.tasks.values()))
        list(islice(loops[0], 100))

    use(searching(), begin_a_loop)
    with pytest.raises(UsageError, match=r"Board\.tasks"):
        next(loops[0])


@pytest.mark.parametrize("target", [dict, MutableMapping])
def test_a_mapping_that_moves_to_another_field_keeps_its_changed_items(target: Any) -> None:
    """The command's loop ends at once, so only the copy for the other field visits all items."""

    def change_and_move(board: Any) -> None:
        board.tasks[next(reversed(board.tasks))].notes.append(2)
        board.done, board.tasks = board.tasks, {}

    process = holding(
        tasks=(MutableMapping[int, Task], lambda: board_of(dict)().tasks),
        done=(target[int, Task], dict),
    )
    process.call(count_notes)  # this fills the cache
    searching(process).call(change_and_move)
    assert process.read(lambda board: board.done[COUNT - 1].notes) == [1, 2]


def test_abandoned_loops_may_be_collected_during_a_modification() -> None:
    """Loops in a reference cycle end whenever the garbage collector runs.

    An assignment allocates fewer than 20 objects, and the collector runs after each in turn.
    """

    def assign(board: Any, allocations: int) -> None:
        gc.set_threshold(0)
        gc.collect(0)
        cycle: list[Any] = [iter(board.tasks.values()) for _ in range(5)]
        assert all(next(islice(loop, 150, None)) for loop in cycle)
        cycle.append(cycle)
        del cycle
        gc.set_threshold(gc.get_count()[0] + allocations)
        board.tasks[0] = Task(allocations)

    process, thresholds = searching(), gc.get_threshold()
    try:
        for allocations in range(20):
            process.call(functools.partial(assign, allocations=allocations))
            assert process.read(lambda board: board.tasks[0].points) == allocations
    finally:
        gc.set_threshold(*thresholds)


def test_an_old_release_may_delete_an_item_that_its_search_has_not_reached() -> None:
    """Item 150 has an owner, which the old release does not know, and cannot have copied."""

    def replace_unseen(board: Any) -> None:
        list(islice(board.tasks.values(), 100))
        del board.tasks[150]
        board.tasks[COUNT] = Task()

    old = warm(MutableMapping)
    new = Process(board_of(MutableMapping, NewerTask), old.document)
    new.call(lambda board: setattr(board.tasks[150], "owner", "ada"))
    searching(old).call(replace_unseen)
    assert new.read(lambda board: (150 in board.tasks, COUNT in board.tasks)) == (False, True)


@pytest.mark.parametrize("length", [1, SHORT_LENGTH_MAX, SHORT_LENGTH_MAX + 1])
@pytest.mark.parametrize(
    ("cls", "change"),
    [
        (list, lambda part: part.append(0)),
        (list, lambda part: part.pop()),
        (list, lambda part: part.append(float(part.pop()))),
        (set, lambda part: part.add(float(part.pop()))),
        (dict, lambda part: part.update({-1: 0})),
        (dict, lambda part: part.popitem()),
        (dict, lambda part: part.update({len(part) - 1: False})),
        (dict, lambda part: part.update({float(part.popitem()[0]): 0})),
    ],
)
def test_a_change_is_found_in_short_and_long_containers(
    cls: type, change: Function, length: int
) -> None:
    """The two have different checks. A number that is replaced by an equal one is a change too."""

    def make() -> Any:
        return dict.fromkeys(range(length), 0) if cls is dict else cls(range(length))

    process, expected = holding(part=(Any, make)), make()
    process.call(lambda it: change(it.part)), change(expected)
    assert process.read(lambda it: repr(it.part)) == repr(expected)


def test_a_large_record_can_be_changed_in_place() -> None:
    process = holding(task=(Task, lambda: Task(0, [0] * 1000)))
    process.call(lambda it: setattr(it.task, "points", 5))
    assert process.document.item("task", "points") == b"5"


def test_two_mappings_can_be_swapped() -> None:
    def swap(holder: Any) -> None:
        holder.one, holder.other = holder.other, holder.one

    tasks = MutableMapping[int, Task]
    process = holding(one=(tasks, lambda: {1: Task(1)}), other=(tasks, dict))
    process.call(swap)
    assert process.read(lambda it: (it.one, it.other)) == ({}, {1: Task(1)})


def test_the_factory_of_a_nested_defaultdict_must_not_change() -> None:
    process = holding(votes=(list[defaultdict[str, int]], lambda: [defaultdict(int)]))
    with pytest.raises(InvalidType, match="factory"):
        process.call(lambda it: setattr(it.votes[0], "default_factory", None))


def test_lookups_in_a_cached_mapping_do_not_conflict_with_a_change_of_another_item() -> None:
    """The 40 lookups are enough to use the cache, but the command has no loop over the mapping."""

    def look_up(board: Any) -> None:
        board.motto = str([board.tasks[key].points for key in range(40)])

    process = warm(MutableMapping)
    process.runner.call(workspace := Workspace(process.document), look_up, (), {})
    process.call(lambda board: board.tasks[100].notes.append(2))
    assert process.commit(workspace)


def test_changed_items_are_logged_in_the_order_of_their_stored_keys() -> None:
    """The changed items are a set, whose order depends on their addresses."""

    def change_all(board: Any) -> None:
        for task in tasks_of(board):
            task.notes.append(2)

    process = warm(MutableMapping)
    process.runner.call(workspace := Workspace(process.document), change_all, (), {})
    written = process.transaction(workspace).writes["tasks"].items
    assert list(written) == sorted(map(str, range(COUNT)))


@pytest.mark.parametrize("container", CONTAINERS)
def test_a_call_that_has_used_only_the_cache_still_conflicts(container: Any) -> None:
    process = warm(container)
    workspace = Workspace(process.document)
    process.runner.call(workspace, lambda it: setattr(it, "motto", str(count_notes(it))), (), {})
    process.call(search_and_change)
    assert not process.commit(workspace)


@pytest.mark.parametrize(
    "share",
    [
        lambda board: setattr(board, "spare", board.tasks[1]),
        lambda board: board.tasks.__setitem__(2, board.tasks[1]),
        lambda board: setattr(board.tasks[2], "notes", board.tasks[1].notes),
    ],
)
@pytest.mark.parametrize("searches", [count_notes, id])
@pytest.mark.parametrize("container", CONTAINERS)
def test_an_unchanged_item_must_not_be_stored_twice(
    container: Any, searches: Function, share: Function
) -> None:
    with pytest.raises(InvalidType, match="elsewhere"):
        warm(container).call(lambda board: searches(board) and share(board))


@pytest.mark.parametrize("make", [lambda: [(0,)] * 500, lambda: dict.fromkeys(range(500), 0)])
def test_a_large_container_must_not_be_stored_twice_or_change_its_class(make: Any) -> None:
    process = holding(one=(type(make()), make), other=(type(make()), make))
    with pytest.raises(InvalidType, match="elsewhere"):
        process.call(lambda it: setattr(it, "other", it.one))
    with pytest.raises(InvalidType, match="got Counter"):
        process.call(lambda it: setattr(it, "one", Counter(it.one)))


def test_a_large_dict_rejects_what_a_small_one_does() -> None:
    with pytest.raises(InvalidType, match="factory"):
        warm(defaultdict).call(lambda board: setattr(board.tasks, "default_factory", None))
    process = holding(one=(dict[float, int], lambda: dict.fromkeys(range(500), 0)))
    with pytest.raises(InvalidType, match="two keys"):
        process.call(lambda it: it.one.update({math.nan: 1, -math.nan: 2}))
    process.call(lambda it: it.one.update({0: 1}))
    process.document.table("one")["1.0"] = b"5"
    with pytest.raises(IncompatibleVersion, match="two keys"):
        process.read(repr)


def test_a_frozen_record_may_be_stored_twice_and_a_forced_change_is_kept() -> None:
    point = make_dataclass("Point", [("x", int)], frozen=True)
    process = holding(points=(list[point], lambda: list(map(point, range(200)))))
    process.call(lambda it: it.points.append(it.points[1]))
    process.call(lambda it: object.__setattr__(it.points[0], "x", 9))
    assert process.document.json("points").startswith(b'[{"x":9},{"x":1}')
    assert process.read(lambda it: it.points[-1]) == point(1)


@pytest.mark.parametrize("name", ["from", "reply-to"])
def test_a_field_need_not_have_the_name_of_a_variable(name: str) -> None:
    mail = pydantic.create_model("Mail", **{name: (str, "")})
    process = holding(mail=(mail, mail))
    process.call(lambda it: setattr(it.mail, name, "ada"))
    assert process.document.item("mail", name) == b'"ada"'


class _Spare:
    __slots__ = ("_rank",)


@dataclass(slots=True)
class SpareSlotTask(_Spare):
    points: int
    notes: list[int]


class OpenTask(ModelTask, extra="allow"):
    _rank: int = 0


@pytest.mark.parametrize(
    ("record", "name"),
    [(Task, "rank"), (SpareSlotTask, "_rank"), (OpenTask, "_rank"), (OpenTask, "rank")],
)
def test_an_attribute_that_would_be_lost_is_rejected(record: Any, name: str) -> None:
    with pytest.raises(InvalidType, match=name):
        warm(list, record).call(lambda board: setattr(board.tasks[1], name, 1))


def test_an_extra_value_of_a_model_is_rejected() -> None:
    class Extensible(pydantic.BaseModel, extra="allow"):
        pass

    process = holding(task=(Extensible, Extensible))
    with pytest.raises(InvalidType, match="rank"):
        process.call(lambda it: it.task.model_extra.update(rank=1))


# Data that this release cannot read.


@pytest.mark.parametrize("stored", ["x" * 2000, {"x" * 2000: {}}], ids=["value", "key"])
@pytest.mark.parametrize("container", CONTAINERS)
def test_a_large_field_of_another_shape_is_an_error(container: Any, stored: Any) -> None:
    process = warm(container)
    workspace = Workspace(process.document)
    workspace.set_field("tasks", msgspec.json.encode(stored))
    process.commit(workspace)
    with pytest.raises(IncompatibleVersion, match=r"Board\.tasks"):
        process.read(count_notes)


@pytest.mark.parametrize("container", CONTAINERS)
def test_an_item_that_does_not_fit_is_an_error_each_time_and_leaks_nothing(container: Any) -> None:
    process = Process(board_of(container, FrozenTask))
    workspace = Workspace(process.document)
    workspace.set_field("tasks", workspace.json("tasks").replace(b":199", b":null"))
    process.commit(workspace)
    for use in (process.read, process.call, process.read):
        with pytest.raises(IncompatibleVersion, match=r"tasks\[199\]"):
            use(count_notes)
    assert caches_of(process)["tasks"].size < process.document.size_of("tasks")
    if container is MutableMapping:
        assert process.read(lambda it: any(task.points == 150 for task in tasks_of(it)))


def test_another_schema_gives_cached_items_another_meaning() -> None:
    process = Process(board_of(dict, NewerTask), warm(dict).document)
    assert process.read(lambda board: board.tasks[1].owner) == ""
    workspace = Workspace(process.document)
    schema = workspace.json(SCHEMA_FIELD).replace(b'"default":""', b'"default":"ada"')
    workspace.set_field(SCHEMA_FIELD, schema)
    process.commit(workspace)
    assert process.read(lambda board: board.tasks[1].owner) == "ada"


@pytest.mark.parametrize(("columns", "cards"), [(1, 1000), (20, 50)])
def test_a_few_large_items_of_a_mapping_are_cached(columns: int, cards: int) -> None:
    card = make_dataclass("Card", [("points", int)])
    items = {column: [card(1) for _ in range(cards)] for column in range(columns)}
    declared = "columns", MutableMapping[int, list[card]], field(default_factory=items.copy)
    process = Process(make_dataclass("Board", [declared]))
    for decoded in 1000, 0:
        with converting(decoded=decoded, encoded=0):
            assert process.read(lambda board: sum(map(len, board.columns.values()))) == 1000


def test_a_change_between_two_scans_of_a_mapping_is_undone() -> None:
    def change_and_scan(board: Any) -> None:
        next(iter(board.tasks.values())).notes.clear()
        next(iter(board.tasks))

    process = warm(MutableMapping)
    with pytest.raises(UsageError, match=r"Board\.tasks"):
        process.read(change_and_scan)
    assert process.read(count_notes) == COUNT
