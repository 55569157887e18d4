"""Which thread or task sees, releases and waits for each acquisition of a lock."""

import asyncio
import contextvars
import threading
import tracemalloc
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate import UsageError
from quorate.recipes.locks.lock_ownership import Hold, Holds, Watchdog, outer_holds, record_holder
from support.client.helpers import on_a_loop
from support.system.profiling import CallCounter

HOLDER, OTHER = threading.Thread(), threading.Thread()


def holds_of(*acquisitions: Hold) -> Holds:
    holds = Holds(mock.Mock())
    for hold in acquisitions:
        holds.add(hold)
    return holds


def hold(*, in_block: bool, token: int = 1) -> Hold:
    return Hold(mock.Mock(token=token), HOLDER, in_block)


class Acquisition:
    """What a record needs of a contender."""

    held = token = True


def recorded(name: str) -> Any:
    """An exclusive lock that the caller has just acquired."""
    contender: Any = Acquisition()
    contender.spec = SimpleNamespace(name=name, shared=False)
    record_holder(contender)
    return contender


def own_holds(name: str, *, blocks_thread: bool) -> list[Any]:
    spec: Any = SimpleNamespace(name=name, shared=False)
    return list(dict.fromkeys(outer_holds(spec, blocks_thread=blocks_thread)[0]))


def test_a_helper_thread_sees_the_hold_unless_it_has_tried_to_acquire_the_lock() -> None:
    assert holds_of().seen_by(OTHER) is None
    holds = holds_of(acquired := hold(in_block=True))
    assert holds.seen_by(OTHER) is acquired
    holds.note_caller(OTHER)
    assert holds.seen_by(OTHER) is None


def test_a_thread_releases_only_its_own_hold_and_only_once() -> None:
    holds = holds_of(acquired := hold(in_block=False), hold(in_block=True, token=0))
    with pytest.raises(UsageError):
        holds.find_for_release(OTHER)
    assert holds.find_for_release(HOLDER) is acquired
    holds.discard(acquired)
    with pytest.raises(UsageError):
        holds.find_for_release(HOLDER)


def test_the_end_of_a_block_takes_only_the_hold_of_a_block_and_only_once() -> None:
    holds = holds_of(block := hold(in_block=True), hold(in_block=False))
    assert holds.take_for_exit(HOLDER) is block
    with pytest.raises(UsageError):
        holds.take_for_exit(HOLDER)


def test_a_watchdog_cancels_once_and_only_for_an_expired_lease() -> None:
    lease, task = mock.Mock(expired=asyncio.Event()), mock.Mock()
    Watchdog(lease, task)
    lease.on_end()
    task.cancel.assert_not_called()
    lease.expired.set()
    lease.on_end()
    lease.on_end()
    task.cancel.assert_called_once()


def test_a_thread_would_deadlock_only_on_its_own_live_leases_of_that_lock() -> None:
    def scenario() -> None:
        live, lost, _ = map(recorded, "aab")
        lost.held = False
        assert own_holds("a", blocks_thread=True) == [live]
        with ThreadPoolExecutor(1) as pool:  # as `asyncio.to_thread` does, pass the context on
            run = contextvars.copy_context().run
            assert pool.submit(run, own_holds, "a", blocks_thread=True).result() == []

    contextvars.Context().run(scenario)


@on_a_loop
async def test_blocking_the_event_loop_would_deadlock_on_the_leases_of_all_its_tasks() -> None:
    async def acquire() -> list[Any]:
        return [recorded("held by a task"), recorded("another")]

    leases = await asyncio.create_task(acquire())
    assert own_holds("held by a task", blocks_thread=False) == []
    assert own_holds("held by a task", blocks_thread=True) == leases[:1]


@on_a_loop
async def test_a_task_may_wait_for_a_lock_of_the_task_that_created_it() -> None:
    async def look() -> list[Any]:
        return own_holds("of the parent", blocks_thread=False)

    lease = recorded("of the parent")
    assert (await look(), await asyncio.create_task(look())) == ([lease], [])


def test_a_lease_of_another_request_or_a_stopped_loop_does_not_block_a_thread() -> None:
    async def acquire() -> Any:
        return recorded("of a task")

    async def look() -> list[Any]:
        return own_holds("of a request", blocks_thread=True)

    leases = [asyncio.run(acquire()), contextvars.Context().run(recorded, "of a request")]
    assert own_holds("of a task", blocks_thread=True) == asyncio.run(look()) == []
    assert all(lease.held for lease in leases)


def test_a_record_does_not_keep_its_acquisition_alive() -> None:
    def scenario() -> None:
        recorded("a")
        live = recorded("a")
        assert own_holds("a", blocks_thread=True) == [live]

    contextvars.Context().run(scenario)


@on_a_loop
async def test_taking_a_lock_costs_the_same_however_many_are_held() -> None:
    leases, calls = {}, []
    for first in range(0, 3000, 500):
        with CallCounter() as counter:
            for name in map(str, range(first, first + 500)):
                assert own_holds(name, blocks_thread=True) == []
                leases[name] = recorded(name)
        calls.append(counter.count)
    assert calls[-1] < 1.1 * calls[1]
    assert all(own_holds(name, blocks_thread=False) == [it] for name, it in leases.items())


def test_the_records_of_released_locks_do_not_accumulate() -> None:
    def scenario() -> int:
        tracemalloc.start()
        try:
            for number in range(5000):
                recorded(str(number))
            return tracemalloc.get_traced_memory()[0]
        finally:
            tracemalloc.stop()

    assert contextvars.Context().run(scenario) < 200_000


def test_an_acquisition_can_be_discarded_again_after_an_interrupt() -> None:
    holds = holds_of(acquired := hold(in_block=True))
    for _ in range(2):
        holds.discard(acquired)
        assert holds.seen_by(HOLDER) is None


@pytest.mark.parametrize("earlier", ["failed acquire", "failed entry", "finished block"])
def test_only_a_failed_entry_keeps_a_caller_from_ending_another_block(earlier: str) -> None:
    holds = holds_of(block := hold(in_block=True))
    holds.note_attempt(Hold(mock.Mock(), OTHER, in_block=earlier != "failed acquire"))
    if earlier == "finished block":
        holds.add(own := Hold(mock.Mock(), OTHER, in_block=True))
        assert holds.take_for_exit(OTHER) is own
    if earlier == "failed entry":
        with pytest.raises(UsageError):
            holds.take_for_exit(OTHER)
    else:
        assert holds.take_for_exit(OTHER) is block


def test_nobody_ends_the_statement_of_another_thread() -> None:
    holds = holds_of(Hold(mock.Mock(), HOLDER, in_block=True, has_statement=True))
    with pytest.raises(UsageError):
        holds.take_for_exit(OTHER)
