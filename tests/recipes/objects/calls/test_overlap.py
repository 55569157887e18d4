"""A read function that a commit overlaps is ended and runs again, whatever it does about that."""

import contextlib
from collections.abc import Callable, MutableMapping
from multiprocessing.pool import ThreadPool
from typing import Any

import pytest

from quorate import UsageError
from quorate.recipes.objects.calls.thread_reads import ThreadReader
from support.interrupts import TimeLimit, raise_time_limit
from support.recipes.boards import COUNT, Process, board_of, count_notes, warm
from support.waiting import HANG_S

LAST = COUNT - 1


def raise_points(board: Any) -> None:
    for task in board.tasks.values():
        task.points += 1
    board.motto += "x"


class Reader:
    """Reads a board in this thread. `commit` gives each task a point, but only the first time."""

    def __init__(self, container: Any = MutableMapping) -> None:
        self.process = warm(container)
        self._reader = ThreadReader(self.process.runner, self.process.document)
        self._commits = [raise_points]

    def commit(self) -> None:
        if self._commits:
            self.process.call(self._commits.pop())

    def read(self, function: Callable[[Any], Any]) -> Any:
        return self._reader.read(function, (), {}).unwrap()


@pytest.mark.parametrize(
    "load",
    [
        pytest.param(lambda tasks, *_: tasks[LAST], id="item"),
        pytest.param(lambda tasks, *_: COUNT in tasks, id="absence"),
        pytest.param(lambda tasks, *_: len(tasks), id="length"),
        pytest.param(lambda _, keys, __: next(keys), id="next key"),
        pytest.param(lambda _, __, values: next(values), id="next value"),
    ],
)
def test_a_run_ends_when_it_next_loads_data(load: Any) -> None:
    """The first run does not get past its load, so only the second one reaches its end."""

    def function(board: Any) -> int:
        keys, values = iter(board.tasks), iter(board.tasks.values())
        next(keys), next(values)
        reader.commit()
        load(board.tasks, keys, values)
        ends.append(board.motto)
        return board.tasks[0].points

    reader, ends = Reader(), []
    assert (reader.read(function), ends) == (1, ["x"])


@pytest.mark.parametrize("last", [2, 5])
def test_a_scan_of_cached_items_ends_although_it_decodes_nothing(last: int) -> None:
    """A scan loads its first 6 of 200 items one by one, and then the rest at once. The commit
    changes no item, but another thread may have cached the items of the later state."""

    def function(board: Any) -> None:
        for number, _ in enumerate(board.tasks.values()):
            if not board.motto:
                seen.append(number)
                if number == last:
                    reader.process.call(lambda board: setattr(board, "motto", "x"))

    reader, seen = Reader(), []
    reader.read(count_notes)
    reader.read(function)
    assert seen[-1] == last


def test_a_scan_ends_if_a_commit_arrives_while_its_cache_is_updated() -> None:
    """The commit deletes a task, so nothing is decoded. The scan would get the shorter list."""

    def delete_last(board: Any) -> None:
        del board.tasks[LAST]
        board.motto = "x"

    def commit_and_ask(name: str) -> int | None:
        del document.cacheable_version
        reader.process.call(delete_last)
        return document.cacheable_version(name)

    def function(board: Any) -> None:
        seen.append((board.motto, sum(1 for _ in board.tasks.values())))

    reader, seen = Reader(), []
    reader.read(count_notes)
    document = reader.process.document
    document.cacheable_version = commit_and_ask
    reader.read(function)
    assert seen == [("x", COUNT - 1)]


def test_a_loop_does_not_see_that_a_later_commit_has_emptied_its_mapping() -> None:
    """An empty mapping has no item, at whose loading the run could end."""

    def empty(board: Any) -> None:
        board.tasks, board.motto = {}, "x"

    def function(board: Any) -> None:
        if not board.motto:
            reader.process.call(empty)
        seen.append((board.motto, next(iter(board.tasks), None)))

    reader, seen = Reader(), []
    reader.read(function)
    assert seen == [("x", None)]


def test_the_variables_of_an_ended_run_are_released_before_the_next_run() -> None:
    """A suspended generator may hold a lock, for which the next run would wait forever."""

    def locked_keys() -> Any:
        events.append("acquire")
        try:
            yield LAST
        finally:
            events.append("release")

    def function(board: Any) -> None:
        keys = locked_keys()
        for key in keys:
            reader.commit()
            board.tasks[key]

    reader, events = Reader(), []
    reader.read(function)
    assert events == ["acquire", "release"] * 2


def test_a_run_does_not_begin_with_the_fields_of_two_states() -> None:
    """The commit comes after the tasks have been loaded, and before the motto."""

    def commit_and_load(name: str) -> Any:
        if name == "motto":
            del document.json
            reader.commit()
        return type(document).json(document, name)

    reader, seen = Reader(dict), []
    document = reader.process.document
    document.json = commit_and_load
    reader.read(lambda board: seen.append((board.tasks[0].points, board.motto)))
    assert seen == [(1, "x")]


def with_default(load: Callable[[], int]) -> int:
    with contextlib.suppress(Exception):
        return load()
    raise SystemExit("the function has taken the end of its run for an error")


def with_retries(load: Callable[[], int]) -> int:
    for _ in range(100):
        with contextlib.suppress(BaseException):
            return load()
    raise SystemExit("the function would retry forever")


def wrapping(load: Callable[[], int]) -> int:
    try:
        return load()
    except BaseException as error:
        raise LookupError from error


def grouping(load: Callable[[], int]) -> int:
    try:
        return load()
    except BaseException as error:
        raise BaseExceptionGroup("as in a task group", [error]) from None


def in_a_pool(load: Callable[[], int]) -> int:
    """A thread of this pool would die of a BaseException, and would never deliver a result."""
    with ThreadPool(1) as pool:
        return pool.apply_async(load).get(HANG_S)


def in_a_generator(load: Callable[[], int]) -> int:
    return sum(load() for _ in range(1))


def in_another_read(load: Callable[[], int]) -> int:
    return Reader().read(lambda _board: load())


@pytest.mark.parametrize(
    "run",
    [with_default, with_retries, wrapping, grouping, in_a_pool, in_a_generator, in_another_read],
)
def test_the_caller_gets_the_result_of_one_state(run: Any) -> None:
    """In every committed state, the last task has 199 points more than the first."""

    def function(board: Any) -> int:
        first = board.tasks[0].points
        reader.commit()
        return run(lambda: board.tasks[LAST].points) - first

    reader = Reader()
    assert reader.read(function) == LAST


@pytest.mark.parametrize("interrupt", [KeyboardInterrupt, TimeLimit])
def test_the_end_of_a_run_does_not_replace_an_interrupt(interrupt: type[BaseException]) -> None:
    """The function's cleanup loads data while the interrupt of its first run passes through."""

    def function(board: Any) -> None:
        try:
            if not board.motto:
                reader.commit()
                if interrupt is TimeLimit:
                    raise_time_limit()
                raise interrupt
        finally:
            len(board.tasks)

    reader = Reader()
    with pytest.raises(interrupt):
        reader.read(function)


def test_a_run_that_was_ended_leaves_no_changed_item_in_a_cache() -> None:
    """The first run changes two cached items, of which it has kept one from an earlier read."""

    def keep(board: Any) -> None:
        count_notes(board)
        kept.append(board.tasks[LAST])

    def function(board: Any) -> None:
        if not board.motto:
            for number in range(40):  # more than 32 items come from the cache
                task = board.tasks[number]
            task.notes.clear(), kept[0].notes.clear()
            process.call(lambda board: setattr(board, "motto", "x"))
            len(board.tasks)

    process, kept = Process(board_of(MutableMapping)), []
    reader = ThreadReader(process.runner, process.document)
    reader.read(keep, (), {}).unwrap()
    reader.read(function, (), {}).unwrap()
    cached = reader._shared.by_name["tasks"].by_text.values()
    assert {len(item.value.notes) for item in cached} == {1}


def test_a_mapping_that_outlives_its_run_is_closed() -> None:
    """Its later use is a mistake of the program, and must not look like the end of a run."""
    reader, kept = Reader(), []
    reader.read(lambda board: kept.append(board.tasks))
    reader.commit()
    with pytest.raises(UsageError, match="only while"):
        kept[0][0]
