"""Threads share decoded items, see only committed states, and leave the event loop alone."""

import threading
from collections.abc import Iterator, MutableMapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

import pytest

import quorate
from quorate._util.threads import Event
from quorate.recipes.codec.records import RecordConverter
from quorate.recipes.objects.calls import thread_reads
from quorate.recipes.objects.calls.thread_reads import ThreadReader
from quorate.recipes.objects.commit import document
from quorate.recipes.objects.fields.decoded_items import DecodedItem
from quorate.testing import temporary_store
from support.client.helpers import spy
from support.interrupts import TimeLimit, raise_time_limit
from support.recipes.boards import (
    CONTAINERS,
    COUNT,
    Process,
    board_of,
    count_notes,
    tasks_of,
    warm,
)
from support.waiting import HANG_S

TOTAL = sum(range(COUNT))
TRANSFERS = 20


def transfer(board: Any) -> None:
    board.tasks[0].points -= 1
    board.tasks[COUNT - 1].points += 1
    board.motto += "x"


def audit(board: Any) -> tuple[int, int]:
    return sum(task.points for task in tasks_of(board)), board.tasks[0].points + len(board.motto)


def reader_of(process: Process) -> Any:
    reader = ThreadReader(process.runner, process.document)
    return lambda function: reader.read(function, (), {}).unwrap()


@pytest.fixture(scope="module")
def client() -> Iterator[quorate.Client]:
    with temporary_store(), quorate.Client(timeout=HANG_S) as client:
        yield client


@pytest.mark.parametrize("container", CONTAINERS)
def test_threads_see_no_torn_state_and_decode_only_the_changes(
    client: quorate.Client, container: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    def read_until_done() -> set[Any]:
        seen = {board.read_local(audit)}
        while not is_done.wait(0.001):
            seen.add(board.read_local(audit))
        return seen

    monkeypatch.setattr(thread_reads, "STALL_S", HANG_S)
    cls, is_done = board_of(container), threading.Event()
    with client.replicated(container.__name__, cls) as board, ThreadPoolExecutor(4) as pool:
        board.call(cls.run, transfer), board.call(cls.run, audit), board.read_local(audit)
        with spy(RecordConverter, "load") as load:
            readers = [pool.submit(read_until_done) for _ in range(4)]
            try:
                for _ in range(TRANSFERS):
                    board.call(cls.run, transfer)
            finally:
                is_done.set()
            assert [reader.result() for reader in readers] == [{(TOTAL, 0)}] * 4
    assert load.call_count < COUNT


def test_a_blocked_read_holds_up_neither_calls_nor_other_threads(
    client: quorate.Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    def change_and_wait(board: Any) -> None:
        board.tasks[7].points = -1
        has_changed.set()
        assert may_return.wait(HANG_S)

    monkeypatch.setattr(thread_reads, "STALL_S", 0.01)
    cls, has_changed, may_return = board_of(dict), threading.Event(), threading.Event()
    with client.replicated("blocked", cls) as board, ThreadPoolExecutor(1) as pool:
        board.call(cls.run, transfer)
        blocked = pool.submit(board.read_local, change_and_wait)
        assert has_changed.wait(HANG_S)
        seen: list[int] = []
        board.call(cls.run, transfer)
        for read in (board.read, board.read_local):
            read(lambda board: seen.append(board.tasks[7].points))
        may_return.set()
        assert seen == [7, 7]
        assert isinstance(blocked.exception(), quorate.UsageError)


@pytest.mark.parametrize(("use", "runs"), [(count_notes, 2), (id, 3)], ids=["search", "lookup"])
def test_a_read_that_every_commit_overlaps_ends_on_a_clone(use: Any, runs: int) -> None:
    def overlapped(board: Any) -> int:
        first = board.tasks[0].points
        use(board)
        process.call(transfer)
        return first + board.tasks[COUNT - 1].points

    process = warm(MutableMapping)
    assert reader_of(process)(overlapped) == COUNT - 1
    assert process.read(lambda board: len(board.motto)) == runs


def test_a_clone_that_a_commit_overlaps_is_not_read(monkeypatch: pytest.MonkeyPatch) -> None:
    def torn_clone() -> document.Document:
        del process.document.clone
        clone = process.document.clone()
        process.call(transfer)
        clone.fields["motto"] = process.document.fields["motto"]
        return clone

    monkeypatch.setattr(thread_reads, "DIRECT_ATTEMPTS_MAX", 0)
    process = warm(dict)
    process.document.clone = torn_clone
    assert reader_of(process)(audit) == (TOTAL, 0)


@pytest.mark.parametrize("is_finished", [True, False])
def test_a_table_that_changes_while_it_is_fetched_does_not_get_the_old_version(
    is_finished: bool,
) -> None:
    def commit_and_fetch(name: str) -> Any:
        del state.table
        writer.call(transfer)
        if not is_finished:
            state.sequence += 1
            state.fields[name].version = before.version_of(name)
        return state.table(name)

    process = Process(board_of(dict))
    state, writer = process.document, Process(board_of(dict), process.document)
    before = state.clone()
    state.table = commit_and_fetch
    process.read(audit)
    assert process.runner.read(before, audit, (), {}) == (TOTAL, 0)


def test_a_table_that_is_replaced_during_a_scan_is_not_cached_under_the_new_version() -> None:
    def keep_first_tasks(board: Any) -> None:
        board.tasks = {number: board.tasks[number] for number in range(kept)}
        board.tasks[kept - 1].notes *= 20 * COUNT  # a table that shrank would lose its cache

    def count_tasks(board: Any) -> int:
        tasks = iter(board.tasks.values())
        next(tasks)
        while commits:
            writer.call(commits.pop())
        return 1 + len(list(tasks))

    kept, commits = COUNT // 3, [keep_first_tasks]
    process = Process(board_of(MutableMapping))
    writer, read = Process(board_of(MutableMapping), process.document), reader_of(process)
    assert read(count_notes) == COUNT
    assert read(count_tasks) == kept


def test_an_interrupted_read_discards_the_cache_and_releases_it() -> None:
    def interrupted(board: Any) -> None:
        raise KeyboardInterrupt(count_notes(board))

    read = reader_of(warm(dict))
    with pytest.raises(KeyboardInterrupt):
        read(interrupted)
    with spy(RecordConverter, "load") as load:
        assert read(count_notes) == read(count_notes) == COUNT
    assert load.call_count == COUNT


def test_an_interrupt_ends_a_read_and_spares_the_caches_that_it_has_not_used() -> None:
    process = warm(MutableMapping)
    reader = ThreadReader(process.runner, process.document)
    reader.read(count_notes, (), {})
    with pytest.raises(TimeLimit):
        reader.read(raise_time_limit, (), {})
    with spy(RecordConverter, "load") as load:
        assert reader.read(count_notes, (), {}).unwrap() == COUNT
    assert load.call_count == 0


def test_a_read_waits_for_the_end_of_a_commit(monkeypatch: pytest.MonkeyPatch) -> None:
    def finish_commit(_seconds: float) -> None:
        process.document.sequence += 1

    process = Process(board_of(dict, count=1))
    process.document.sequence += 1
    monkeypatch.setattr(thread_reads, "time", mock.Mock(sleep=finish_commit))
    assert reader_of(process)(count_notes) == 1


@pytest.mark.parametrize(
    "make_progress",
    [
        lambda shared: shared.unlock(shared._queue[0]),
        lambda shared: shared.acquire("tasks", b"").add(DecodedItem("a", "a", b"1", 1)),
    ],
    ids=["other reads", "decoding"],
)
def test_a_thread_waits_for_the_caches_while_others_make_progress(make_progress: Any) -> None:
    def wait(_timeout: float) -> bool:
        make_progress(shared)
        if ticket.wait.call_count == len(ahead):
            for other in ahead:
                shared.unlock(other)
        return ticket.set.called

    shared, ahead = thread_reads._SharedCaches(), [Event() for _ in range(3)]
    shared._queue += ahead
    ticket = mock.Mock(**{"wait.side_effect": wait})
    assert shared.lock(ticket)
    assert ticket.set.called


def test_a_thread_gives_up_behind_a_stalled_one_but_takes_a_free_lock(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(thread_reads, "STALL_S", 0)
    shared = thread_reads._SharedCaches()
    stalled = Event()
    assert shared.lock(stalled)
    assert not shared.lock(Event())
    latecomer = mock.Mock(**{"wait.return_value": False})
    assert not shared.lock(latecomer)
    latecomer.wait.assert_not_called()
    shared.unlock(stalled)
    assert shared.lock(Event())


def test_a_read_of_two_fields_locks_the_caches_once() -> None:
    shared = thread_reads._SharedCaches()
    caches = thread_reads._CachesOfRead(shared)
    assert {name: caches.acquire(name, b"") for name in "ab"} == shared.by_name
    caches.release()
    assert shared.lock(Event())
