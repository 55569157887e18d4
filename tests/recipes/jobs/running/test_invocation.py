"""Plain functions as jobs, in real threads and with a real store."""

import asyncio
import contextlib
import contextvars
import inspect
import sys
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import pytest

from quorate import AsyncClient, JobRun, JobStatus, RunOutcome, SingletonRun
from quorate.recipes.jobs.hooks import CallWrappers, Wrapper
from quorate.recipes.jobs.running import invocation
from quorate.recipes.jobs.running.invocation import AFTER_GRACE_S, JobInvocation
from support.simulator import World, simulate

NEVER = "0 0 29 2 */7"  # these jobs are triggered: 29 February is rarely a Sunday
TENANT = contextvars.ContextVar[str]("tenant")


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("store")


async def status_when(
    client: AsyncClient, name: str, condition: Callable[[JobStatus], object]
) -> JobStatus:
    async with asyncio.timeout(60):
        while True:
            for status in await client.jobs.list():
                if status.name == name and condition(status):
                    return status
            await asyncio.sleep(0.02)


@contextlib.asynccontextmanager
async def triggered(client: AsyncClient, name: str) -> AsyncIterator[None]:
    async with client.lifespan():
        await status_when(client, name, lambda status: status.workers)
        await client.jobs.trigger(name)
        yield


def test_a_thread_has_wrappers_but_no_context_and_cannot_end_the_program(folder: Path) -> None:
    client = AsyncClient(folder, timeout=60)
    seen: list[object] = []

    @contextlib.contextmanager
    def wrapper(_: object) -> Iterator[None]:
        seen.append(threading.current_thread())
        yield

    @client.cron(NEVER, attempts=1)
    def exits() -> None:
        seen.extend([threading.current_thread(), TENANT.get("none")])
        sys.exit(3)

    async def body() -> None:
        TENANT.set("shop")
        client.add_hook(wrapper)
        async with triggered(client, "exits"):
            status = await status_when(client, "exits", lambda status: status.last_run)
        assert status.last_run is not None
        assert status.last_run.reason == "SystemExit: 3"

    asyncio.run(body())
    assert seen[0] is not threading.main_thread()
    assert seen == [seen[0], seen[0], "none"]


@pytest.mark.parametrize("asks", [False, True])
def test_a_function_that_was_told_to_stop_is_not_done(folder: Path, asks: bool) -> None:
    """One that never asks keeps its lock beyond the grace period, and is done when it returns."""
    client = AsyncClient(folder, timeout=60)
    name = f"asks-{asks}"
    entered = threading.Event()
    may_end = threading.Event()

    @client.cron(NEVER, name=name)
    def job(run: JobRun) -> None:
        entered.set()
        may_end.wait(60)
        if asks:
            run.sleep(60)

    async def body() -> JobStatus:
        async with triggered(client, name):
            await asyncio.to_thread(entered.wait, 60)
            await client._scheduler.stop(0)
            assert (await status_when(client, name, lambda status: not status.workers)).holder
            may_end.set()
            return await status_when(client, name, lambda status: not status.holder)

    last_run = asyncio.run(body()).last_run
    assert (last_run and last_run.outcome) == (None if asks else RunOutcome.DONE)


def test_a_thread_beyond_its_time_limit_is_visible_and_told_to_stop(folder: Path) -> None:
    client = AsyncClient(folder, timeout=60)
    may_end = threading.Event()

    @client.cron(NEVER, time_limit=0.05, attempts=1)
    def hangs(run: JobRun) -> None:
        may_end.wait(60)
        run.sleep(60)

    async def body() -> JobStatus:
        async with triggered(client, "hangs"):
            assert (await status_when(client, "hangs", lambda status: status.overdue)).holder
            may_end.set()
            return await status_when(client, "hangs", lambda status: status.last_run)

    last_run = asyncio.run(body()).last_run
    assert last_run is not None
    assert last_run.reason.startswith("TimeoutError")
    assert "0.05 s" in last_run.reason


def test_a_blocking_singleton_stops_when_its_lock_is_broken(folder: Path) -> None:
    client = AsyncClient(folder, timeout=60)
    tokens: list[int] = []

    @client.singleton("import", ttl=3)
    def work(run: SingletonRun) -> None:
        tokens.append(run.token)
        run.sleep(600)

    async def body() -> None:
        async with client.lifespan():
            await status_when(client, "import", lambda _: tokens)
            assert await client.break_lock("import")
            await status_when(client, "import", lambda _: len(tokens) > 1)

    asyncio.run(body())
    assert tokens[0] < tokens[1]


def error_of(function: Callable[[], object], *wrappers: Wrapper) -> BaseException | None:
    async def invoke() -> BaseException | None:
        call = JobInvocation(function, wrappers)
        await asyncio.wait({call.ended})
        return call.failure and call.failure.error

    return asyncio.run(invoke())


@pytest.mark.parametrize("is_decorated", [False, True])
def test_an_exit_in_a_coroutine_is_a_failure_that_its_wrappers_see(is_decorated: bool) -> None:
    async def exits() -> None:
        sys.exit(3)

    wrapper = mock.MagicMock()
    error = error_of(mock.Mock(side_effect=exits) if is_decorated else exits, wrapper)
    assert isinstance(error, SystemExit)
    assert wrapper().__exit__.call_args.args[-2] is error


@pytest.mark.parametrize("kind", [GeneratorExit, StopAsyncIteration, asyncio.CancelledError])
@pytest.mark.parametrize("place", ["thread", "coroutine", "future"])
def test_any_exception_is_a_failure_with_the_exception_itself(kind: type, place: str) -> None:
    """asyncio treats each of them specially, above all if it is the exception of a future."""

    def thread() -> None:
        raise kind

    async def coroutine() -> None:
        thread()

    async def future() -> None:
        failed = asyncio.get_running_loop().create_future()
        asyncio.get_running_loop().call_soon(failed.set_exception, kind())
        await failed

    assert type(error_of(locals()[place])) is kind


def test_the_text_of_an_error_is_made_in_the_thread_that_has_raised_it() -> None:
    """Its `__str__` may query the database, which Django forbids on an event loop."""
    threads = []
    error = type("Lazy", (Exception,), {"__str__": lambda _: threads.append(threading.get_ident())})
    error_of(mock.Mock(side_effect=error))
    assert len(threads) == 1
    assert threads != [threading.get_ident()]


def test_a_keyboard_interrupt_ends_the_program_only_in_the_main_thread() -> None:
    async def interrupted() -> None:
        raise KeyboardInterrupt

    with ThreadPoolExecutor(1) as pool:
        in_thread = pool.submit(error_of, interrupted)
    assert in_thread.exception() is None
    assert isinstance(in_thread.result(), KeyboardInterrupt)
    with pytest.raises(KeyboardInterrupt):
        error_of(interrupted)


@pytest.mark.parametrize(
    ("has_gevent", "error", "is_passed"),
    [(True, SystemExit, True), (True, StopIteration, False), (False, SystemExit, False)],
)
def test_an_exit_reaches_the_main_greenlet_under_gevent(
    has_gevent: bool, error: type[BaseException], is_passed: bool
) -> None:
    with mock.patch.object(invocation, "greenlets", is_patched=lambda: has_gevent) as greenlets:
        assert isinstance(error_of(mock.Mock(side_effect=error)), error)
    assert greenlets.pass_to_main.called == is_passed


def test_a_hook_that_cannot_start_fails_the_run_even_if_another_suppresses_its_error() -> None:
    function = mock.Mock()
    error = error_of(function, lambda: contextlib.suppress(OSError), mock.Mock(side_effect=OSError))
    assert (type(error), function.called) == (RuntimeError, False)


@simulate(seeds=1)
async def test_a_decorated_coroutine_can_be_cancelled_once_it_has_left_its_thread(
    world: World,
) -> None:
    call = JobInvocation(lambda: asyncio.sleep(10))
    await asyncio.sleep(1)
    assert call.cancel()
    await asyncio.wait({call.ended})
    assert call.failure.is_cancellation


def test_only_a_coroutine_inherits_context_variables() -> None:
    """A blocking job starts like a plain thread, and sees only what a hook sets. A coroutine keeps
    asyncio's rule, also behind a decorator that is a plain `def`."""
    seen = []

    def blocking() -> None:
        seen.append(TENANT.get("none"))

    async def coroutine() -> None:
        blocking()

    async def body() -> None:
        TENANT.set("shop")
        for hooks in [], [lambda: contextlib.nullcontext(TENANT.set("hook"))]:
            for function in blocking, coroutine, lambda: coroutine():
                await JobInvocation(function, hooks).ended

    asyncio.run(body())
    assert seen == ["none", "shop", "shop", "hook", "hook", "hook"]


@contextlib.asynccontextmanager
async def slow_exit(exits: list[str], error: Exception | None = None) -> AsyncIterator[None]:
    """A framework's wrapper, which takes 5 s to close its connections."""
    try:
        yield
    finally:
        await asyncio.sleep(5)
        exits.append("closed")
        if error:
            raise error


@pytest.mark.parametrize("has_returned", [False, True])
@simulate(seeds=1)
async def test_the_wrappers_of_a_function_that_has_ended_are_not_cancelled(
    world: World, has_returned: bool
) -> None:
    """The function returns at once, or ends with the first of the two cancellations."""

    async def work() -> None:
        await asyncio.sleep(0 if has_returned else 60)

    exits: list[str] = []
    call = JobInvocation(work, (), CallWrappers([], [lambda: slow_exit(exits)]))
    await asyncio.sleep(1)
    assert (call.cancel(), call.end_grace()) == (not has_returned, not has_returned)
    await call.ended
    assert (exits, call.failure is None) == (["closed"], has_returned)


@pytest.mark.parametrize("error", [None, KeyError])
@simulate(seeds=1)
async def test_the_error_of_a_wrapper_is_the_failure_or_is_logged_after_one(
    world: World, error: type | None
) -> None:
    wrappers = CallWrappers([], [lambda: slow_exit([], OSError())])
    with mock.patch.object(invocation.Failure, "log", autospec=True) as log:
        call = JobInvocation(mock.AsyncMock(side_effect=error, return_value=None), (), wrappers)
        await call.ended
    assert type(call.failure.error) is (error or OSError)
    assert [type(each.args[0].error) for each in log.mock_calls] == ([OSError] if error else [])


@simulate(seeds=1)
async def test_a_decorated_coroutine_is_not_awaited_after_a_wrapper_has_failed(
    world: World,
) -> None:
    wrapper = mock.MagicMock(**{"return_value.__exit__.side_effect": OSError})
    pending = asyncio.get_running_loop().create_future()
    call = JobInvocation(lambda: pending, (), CallWrappers([wrapper], []))
    await asyncio.sleep(1)
    assert (call.ended.done(), type(call.failure.error)) == (True, OSError)


@pytest.mark.parametrize("cause", ["thread's wrapper", "task's wrapper", "cancellation"])
@simulate(seeds=1)
async def test_the_hooks_of_a_decorated_coroutine_end_even_if_it_never_starts(
    world: World, cause: str
) -> None:
    """The hooks were entered in a thread, and stay open until the coroutine has been awaited.

    Something fails in between. The hooks must see that error, in the context in which they began.
    """

    @contextlib.contextmanager
    def hook() -> Iterator[None]:
        token = TENANT.set("acme")
        try:
            yield
        except BaseException as error:
            TENANT.reset(token)  # raises in any other context
            seen.append(error)
            raise

    seen: list[BaseException] = []
    failing = mock.MagicMock()
    failing().__exit__.side_effect = failing().__aenter__.side_effect = OSError
    wrappers = CallWrappers(
        [failing] * (cause == "thread's wrapper"), [failing] * (cause == "task's wrapper")
    )
    work = asyncio.sleep(5)
    call = JobInvocation(lambda: work, [hook], wrappers)
    if cause == "cancellation":  # after the thread has ended, and before the task's first step
        start_task = call._start_task
        call._start_task = lambda *arguments: (start_task(*arguments), call.cancel())
    await call.ended
    assert type(call.failure.error) is (
        asyncio.CancelledError if cause == "cancellation" else OSError
    )
    assert seen == [call.failure.error]
    assert inspect.getcoroutinestate(work) == inspect.CORO_CLOSED


@simulate(seeds=1)
async def test_a_decorated_coroutine_exits_once_and_only_at_its_end(world: World) -> None:
    exits = []
    await JobInvocation(lambda: asyncio.sleep(5), on_exit=lambda _: exits.append(world.now)).ended
    assert exits == [pytest.approx(5, abs=0.1)]


@pytest.mark.parametrize("was_cancelled", [False, True])
@simulate(seeds=1)
async def test_the_end_of_the_grace_period_cancels_only_a_cleanup_that_has_begun_before(
    world: World, was_cancelled: bool
) -> None:
    async def work() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(5)

    call = JobInvocation(work)
    await asyncio.sleep(1)
    if was_cancelled:
        call.cancel()
    await asyncio.sleep(1)
    assert call.end_grace()
    await call.ended
    assert world.now == pytest.approx(1 + AFTER_GRACE_S if was_cancelled else 2 + 5, abs=0.1)


@simulate(seeds=1)
async def test_a_late_report_is_made_once_and_only_with_the_outcome(world: World) -> None:
    call, early, late = JobInvocation(lambda: asyncio.sleep(5)), mock.Mock(), mock.Mock()
    call.report_late(early)
    assert not early.called
    await call.ended
    call.report_late(late)
    assert (early.call_count, late.call_count) == (1, 1)


def test_a_thread_that_cannot_be_started_is_a_failure() -> None:
    error = RuntimeError("can't start new thread")
    with mock.patch.object(invocation, "THREADS", submit=mock.Mock(side_effect=error)):
        assert error_of(bool) is error


def test_an_interrupt_cancels_the_call_without_waiting_for_its_wrappers() -> None:
    async def start() -> None:
        function = mock.AsyncMock(side_effect=KeyboardInterrupt)
        calls.append(JobInvocation(function, (), CallWrappers([], [wrapper])))
        await calls[0].ended

    calls: list[JobInvocation] = []
    wrapper = mock.MagicMock()
    with asyncio.Runner() as runner:
        with pytest.raises(KeyboardInterrupt):
            runner.run(start())
        assert (calls[0].is_cancelled, wrapper().__aexit__.called) == (True, False)


@pytest.mark.parametrize("is_in_loop", [False, True])
def test_the_collection_of_a_pending_coroutine_is_no_failure(is_in_loop: bool) -> None:
    """The garbage collector closes a coroutine in whichever thread or task happens to run."""

    async def start() -> JobInvocation:
        call = JobInvocation(asyncio.Event().wait)
        await asyncio.sleep(0)
        if is_in_loop:
            call._task.get_coro().close()
        return call

    with asyncio.Runner() as runner:
        call = runner.run(start())
        call._task.get_coro().close()
        assert call.failure is None


@simulate(seeds=1)
async def test_a_function_that_was_cancelled_with_all_tasks_is_not_cancelled_again(
    world: World,
) -> None:
    saved = []

    async def work() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(5)
            saved.append(True)

    async def call_and_stop() -> None:
        call = JobInvocation(work)
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.Event().wait()
        await asyncio.sleep(1)
        assert call.cancel()
        await call.ended

    caller = asyncio.create_task(call_and_stop())
    await asyncio.sleep(1)
    for task in asyncio.all_tasks() - {asyncio.current_task()}:
        task.cancel()
    await caller
    assert saved


def test_a_decorated_coroutine_is_called_once_within_hooks_that_are_entered_once() -> None:
    function, hook = mock.Mock(side_effect=lambda: asyncio.sleep(0)), mock.MagicMock()
    assert error_of(function, hook) is None
    assert (function.call_count, hook.call_count, hook().__exit__.call_count) == (1, 1, 1)
