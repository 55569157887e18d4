"""The workers of a relay: tasks in virtual time, and a thread that the test drives itself."""

import asyncio
import contextlib
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Iterator, Sequence
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate._util import greenlets, threads
from quorate._util.clock import utc_now
from quorate.recipes.jobs.hooks import CallWrappers, Hooks
from quorate.recipes.jobs.running.failure import Failure
from quorate.sql import OutboxMessage
from quorate.sql.connection import run_blocking
from quorate.sql.outbox import worker_pool
from quorate.sql.outbox.worker_pool import (
    PENDING_MAX_S,
    PREFETCH_S,
    TaskWorkerPool,
    ThreadWorkerPool,
    WorkerPool,
)
from support.sql.outbox.shop import in_virtual_time
from support.waiting import HANG_S


def messages(*ids: str) -> list[OutboxMessage]:
    """Messages such as `a1` and `a2` have the key `a`. Those such as `1` have none."""
    return [OutboxMessage(id, id[:-1] or None, {}, utc_now(), 0, None, "") for id in ids]


def results(pool: WorkerPool) -> dict[str, list[str]]:
    """The ids in each list of the results that is not empty."""
    taken = pool.take_results()
    taken.failed = [message for message, _ in taken.failed]
    return {name: [each.id for each in found] for name, found in vars(taken).items() if found}


class Tasks:
    """A pool of tasks, with a handler whose calls last until the test ends them."""

    def __init__(self, concurrency: int) -> None:
        self.run: Any = SimpleNamespace(name="mail", should_stop=False)
        self.pool = TaskWorkerPool(self._handle, concurrency, self.run, Hooks(), HANG_S)
        self.running: list[str] = []
        self._ends: dict[str, asyncio.Future[None]] = defaultdict(asyncio.Future)

    async def submit(self, *ids: str) -> None:
        self.pool.submit(messages(*ids))
        await asyncio.sleep(0.001)

    async def end(self, id: str, error: Exception | None = None) -> None:
        self._ends[id].set_exception(error) if error else self._ends[id].set_result(None)
        await asyncio.sleep(0.001)

    async def _handle(self, message: OutboxMessage) -> None:
        self.running.append(message.id)
        try:
            await self._ends[message.id]
        finally:
            self.running.remove(message.id)


@in_virtual_time
async def test_a_worker_takes_the_oldest_message_whose_key_is_free() -> None:
    tasks = Tasks(concurrency=3)
    await tasks.submit("a1", "a2", "1")
    await tasks.submit("2", "b1")
    assert tasks.running == ["a1", "1", "2"]
    await tasks.end("1")
    await tasks.end("a1")
    assert tasks.running == ["2", "b1", "a2"]
    assert [results(tasks.pool), results(tasks.pool)] == [{"delivered": ["1", "a1"]}, {}]


@in_virtual_time
async def test_a_failure_releases_the_later_messages_of_its_key_and_no_others() -> None:
    tasks = Tasks(concurrency=1)
    await tasks.submit("a1", "1", "a2", "2", "b1")
    await tasks.end("a1", OSError())
    await tasks.end("1", OSError())
    await tasks.end("2")
    assert tasks.running == ["b1"]
    assert results(tasks.pool) == {"delivered": ["2"], "failed": ["a1", "1"], "released": ["a2"]}
    assert tasks.pool._submitted_s == {}


@in_virtual_time
async def test_a_message_that_has_waited_too_long_is_released_and_never_started() -> None:
    tasks = Tasks(concurrency=1)
    await tasks.submit("1", "2")
    await asyncio.sleep(0.6 * PENDING_MAX_S)
    await tasks.submit("3")
    await asyncio.sleep(0.6 * PENDING_MAX_S)
    assert results(tasks.pool) == {"released": ["2"]}
    await asyncio.sleep(0.6 * PENDING_MAX_S)
    await tasks.end("1")
    assert (tasks.running, results(tasks.pool)) == ([], {"delivered": ["1"], "released": ["3"]})


@in_virtual_time
async def test_a_relay_that_is_stopping_gets_the_pending_messages_back() -> None:
    tasks = Tasks(concurrency=1)
    await tasks.submit("1", "2")
    tasks.run.should_stop = True
    assert results(tasks.pool) == {"released": ["2"]}


@in_virtual_time
async def test_the_demand_is_the_free_workers_and_as_many_as_the_handler_is_quick_to_deliver() -> (
    None
):
    tasks = Tasks(concurrency=2)
    await tasks.submit("a1", "a2")
    assert tasks.pool.demand() == 1
    await tasks.end("a1")
    assert tasks.pool.demand() == 2
    await tasks.submit("b1")
    assert tasks.pool.demand() == 0
    await tasks.end("b1")
    await asyncio.sleep(3 * PREFETCH_S)
    assert tasks.pool.demand() == 3  # time in which the relay reserves nothing does not count
    await tasks.end("a2")
    assert tasks.pool.demand() == 2
    tasks.pool.note_transaction(PREFETCH_S)
    assert tasks.pool.demand() == 5


@in_virtual_time
async def test_the_relay_is_woken_by_a_worker_that_has_results_and_no_work() -> None:
    tasks = Tasks(concurrency=1)
    await tasks.submit("1")
    asyncio.get_running_loop().call_later(1, tasks._ends["1"].set_result, None)
    assert [await tasks.pool.wait(0.6), await tasks.pool.wait(0.6)] == [False, True]
    tasks.pool.take_results()
    tasks.pool.reset_wakeup()
    tasks.pool.submit(messages("2"))
    tasks.run.should_stop = True
    assert results(tasks.pool) == {"released": ["2"]}
    assert not await tasks.pool.wait(1)


@in_virtual_time
async def test_close_cancels_the_handlers_and_leaves_no_task() -> None:
    await Tasks(concurrency=1).pool.close(1)
    tasks, before = Tasks(concurrency=2), asyncio.all_tasks()
    await tasks.submit("1", "2")
    await tasks.end("1")
    assert len(asyncio.all_tasks() - before) == 3  # two workers and one handler
    await tasks.pool.close(1)
    assert (tasks.running, asyncio.all_tasks()) == ([], before)


async def with_overdue_call() -> Tasks:
    """A pool of one worker, whose call for message 1 is overdue and goes on as in a thread."""
    tasks = Tasks(concurrency=1)
    await tasks.submit("1")
    await asyncio.sleep(2)
    with mock.patch.object(tasks.pool, "_time_limit_s", 1):
        assert [call.message.id for call in tasks.pool.replace_overdue()] == ["1"]
    return tasks


@in_virtual_time
async def test_a_replacement_exceeds_the_concurrency_only_until_the_overdue_call_ends() -> None:
    tasks = await with_overdue_call()
    await tasks.submit("2")
    before = asyncio.all_tasks()
    await tasks.submit("3")
    assert (tasks.running, asyncio.all_tasks()) == (["1", "2"], before)
    await tasks.end("1")
    assert tasks.running == ["2"]


@in_virtual_time
async def test_an_overdue_call_that_a_stopping_relay_abandons_has_only_one_result() -> None:
    tasks = await with_overdue_call()
    tasks.run.should_stop = True
    assert [results(tasks.pool), results(tasks.pool)] == [{"failed": ["1"]}, {}]
    await tasks.end("1")
    assert results(tasks.pool) == {}
    assert not any(task.done() for task in tasks.pool._tasks)  # the worker has not crashed


@in_virtual_time
async def test_close_does_not_cancel_the_cleanup_of_an_overdue_call() -> None:
    """The time limit cancels the handler after 1 s. Its cleanup lasts from then until 4 s."""
    saved = []

    async def handle(message: OutboxMessage) -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(3)
            saved.append(message.id)

    run: Any = SimpleNamespace(name="mail", should_stop=False)
    pool = TaskWorkerPool(handle, 1, run, Hooks(), 1)
    pool.submit(messages("1"))
    await asyncio.sleep(2)
    assert pool.replace_overdue()
    await pool.close(10)
    assert saved == ["1"]


@in_virtual_time
async def test_a_task_whose_wrapper_hangs_after_a_failure_is_replaced() -> None:
    """Django's wrapper waits for a query that has outlasted its handler, which was cancelled."""
    query = asyncio.Event()

    @contextlib.asynccontextmanager
    async def wrapper() -> AsyncIterator[None]:
        yield
        await query.wait()

    async def handle(message: OutboxMessage) -> None:
        if message.id == "1":
            await query.wait()

    run: Any = SimpleNamespace(name="mail", should_stop=False)
    pool = TaskWorkerPool(handle, 1, run, Hooks(), 1)
    with mock.patch.object(worker_pool, "call_wrappers", CallWrappers([], [wrapper])):
        pool.submit(messages("1"))
        await asyncio.sleep(2)
        assert [call.message.id for call in pool.replace_overdue()] == ["1"]
        pool.submit(messages("2"))
        await asyncio.sleep(0.001)
        assert results(pool) == {"delivered": ["2"]}
        query.set()
        await asyncio.sleep(0.001)
        assert results(pool) == {"failed": ["1"]}
        await pool.close(1)


@pytest.mark.parametrize("error", [None, OSError()], ids=repr)
@pytest.mark.parametrize("then", ["take", "close", "end after close", "end after abandonment"])
@in_virtual_time
async def test_the_pool_logs_only_a_failure_that_the_relay_will_not_record(
    then: str, error: Exception | None
) -> None:
    tasks = await with_overdue_call()
    with mock.patch.object(Failure, "log", autospec=True) as log:
        if then == "end after abandonment":
            tasks.run.should_stop = True
            tasks.pool.take_results()
        if then == "end after close":
            with mock.patch.object(tasks.pool, "_join"):  # as with a thread, the call goes on
                await tasks.pool.close(0)
        await tasks.end("1", error)
        if then == "take":
            tasks.pool.take_results()
        if then != "end after close":
            await tasks.pool.close(1)
    expected = [error] if error and then != "take" else []
    assert [call.args[0].error for call in log.mock_calls] == expected


@pytest.mark.parametrize("is_suppressed", [False, True])
@in_virtual_time
async def test_close_ends_a_cleanup_that_outlasts_its_timeout_and_logs_nothing(
    is_suppressed: bool,
) -> None:
    """The first cancellation starts the cleanup. The handler may suppress the second."""

    async def handle(message: OutboxMessage) -> None:
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.Event().wait()
        with contextlib.suppress(*[asyncio.CancelledError] * is_suppressed):
            await asyncio.Event().wait()
        await asyncio.sleep(0.1)

    run: Any = SimpleNamespace(name="mail", should_stop=False)
    pool, before = TaskWorkerPool(handle, 1, run, Hooks(), HANG_S), asyncio.all_tasks()
    pool.submit(messages("1"))
    await asyncio.sleep(0.001)
    [call] = pool._calls
    with mock.patch.object(Failure, "log") as log:
        await pool.close(1)
        await asyncio.sleep(1)
    assert (call.ended.done(), pool._calls, asyncio.all_tasks()) == (True, {}, before)
    assert [task.cancelled() for task in pool._tasks] == [True]
    assert not log.called


@in_virtual_time
async def test_close_ends_a_worker_whose_wrapper_hangs() -> None:
    @contextlib.asynccontextmanager
    async def wrapper() -> AsyncIterator[None]:
        await asyncio.Event().wait()
        yield

    tasks = Tasks(concurrency=1)
    with mock.patch.object(worker_pool, "call_wrappers", CallWrappers([], [wrapper])):
        await tasks.submit("1")
    await tasks.pool.close(1)
    await asyncio.sleep(0.001)
    assert [task.cancelled() for task in tasks.pool._tasks] == [True]


@in_virtual_time
async def test_a_task_stays_in_its_wrappers_and_enters_them_again_after_a_failure() -> None:
    events: list[str] = []

    @contextlib.asynccontextmanager
    async def wrapper() -> AsyncIterator[None]:
        events.append("(")
        yield
        events.append(")")

    async def handle(message: OutboxMessage) -> None:
        events.append(message.id)
        if message.id == "2":
            raise OSError

    run: Any = SimpleNamespace(name="mail", should_stop=False)
    pool = TaskWorkerPool(handle, 1, run, Hooks(), HANG_S)
    with mock.patch.object(worker_pool, "call_wrappers", CallWrappers([], [wrapper])):
        pool.submit(messages("1", "2", "3"))
        await asyncio.sleep(0.001)
    assert results(pool) == {"delivered": ["1", "3"], "failed": ["2"]}
    await pool.close(1)
    assert "".join(events) == "(12)(3)"


class Thread:
    """A pool of one thread, whose work the test does by calling `work`."""

    def __init__(self, handler: Callable[[OutboxMessage], object] = lambda _: None) -> None:
        self.events: list[str] = []
        self.wrappers = CallWrappers([self._wrapper], [])
        self._handler = handler
        run: Any = SimpleNamespace(name="mail", should_stop=False)
        self.pool = ThreadWorkerPool(self._handle, 1, run, Hooks(), HANG_S)

    def work(self, *ids: str, at_timeout: Sequence[str] = ()) -> None:
        """Deliver messages. Each timed wait times out, and the pool is closed during any other.

        The messages `at_timeout` are submitted just after the first wait has timed out.
        """
        late = messages(*at_timeout)

        def wait(event: threads.Event, timeout_s: float | None) -> bool:
            if timeout_s is None:
                assert self.pool._idle == [event]
                run_blocking(self.pool.close(0))
                assert event.is_set()
                return True
            self.pool.submit(late)
            late.clear()
            return False

        with (
            mock.patch.object(threads, "start_thread") as start_thread,
            mock.patch.object(threads.Event, "wait", wait),
            mock.patch.object(worker_pool, "PENDING_MAX_S", HANG_S),
            mock.patch.object(worker_pool, "call_wrappers", self.wrappers),
        ):
            self.pool.submit(messages(*ids))
            start_thread.call_args.args[0]()

    def _handle(self, message: OutboxMessage) -> object:
        self.events.append(message.id)
        return self._handler(message)

    @contextlib.contextmanager
    def _wrapper(self) -> Iterator[None]:
        self.events.append("(")
        yield
        self.events.append(")")


@pytest.mark.parametrize(("wrapped_s", "expected"), [(HANG_S, "(12)(3)"), (-1, "(1)(2)(3)")])
def test_a_thread_leaves_its_wrappers_after_a_failure_after_a_time_and_when_idle(
    wrapped_s: float, expected: str
) -> None:
    thread = Thread(lambda message: 1 / (message.id != "2"))
    with mock.patch.object(worker_pool, "WRAPPED_S", wrapped_s):
        thread.work("1", "2", "3")
    assert "".join(thread.events) == expected
    assert results(thread.pool) == {"delivered": ["1", "3"], "failed": ["2"]}


def test_a_thread_whose_wait_has_timed_out_takes_a_message_for_which_it_was_woken() -> None:
    thread = Thread()
    with mock.patch.object(worker_pool, "WRAPPED_S", HANG_S):
        thread.work("1", at_timeout=["2"])
    assert "".join(thread.events) == "(12)"


def test_the_error_of_a_thread_wrapper_is_raised_in_the_relay() -> None:
    thread = Thread()
    thread.wrappers.of_threads.append(mock.Mock(side_effect=ConnectionResetError))
    thread.work("1")
    with pytest.raises(ConnectionResetError):
        thread.pool.take_results()


@pytest.mark.parametrize("error", [SystemExit(), OSError()], ids=repr)
@pytest.mark.parametrize("has_gevent", [False, True])
def test_only_under_gevent_does_an_exit_in_a_handler_reach_the_main_greenlet(
    error: BaseException, has_gevent: bool
) -> None:
    thread = Thread(mock.Mock(side_effect=error))
    with (
        mock.patch.object(greenlets, "is_patched", return_value=has_gevent),
        mock.patch.object(greenlets, "pass_to_main") as pass_to_main,
    ):
        thread.work("1")
    assert pass_to_main.called is (has_gevent and isinstance(error, SystemExit))
    assert results(thread.pool) == {"failed": ["1"]}


def test_close_waits_for_a_running_handler_until_its_timeout() -> None:
    def close_after(timeout_s: float) -> float:
        """Return the seconds that `close` has slept."""
        with (
            mock.patch.object(time, "sleep") as sleep,
            mock.patch.object(time, "monotonic", side_effect=lambda: 0.01 * sleep.call_count),
        ):
            run_blocking(thread.pool.close(timeout_s))
        return sum(call.args[0] for call in sleep.mock_calls)

    slept_s = []
    thread = Thread(lambda _: slept_s.append(close_after(1)))
    thread.work("1")
    assert [*slept_s, close_after(1)] == [pytest.approx(1), 0]
