"""Calls the handler for the messages that a relay has reserved, in several threads or tasks.

A worker takes the oldest message whose key no other worker has. Workers never use the relay's
connection: they leave their results here, and the relay records them.

A call that exceeds its time limit is *overdue*. A coroutine is cancelled then. A thread cannot be,
so another worker takes its place, and its message stays reserved until the call ends.
"""

import abc
import asyncio
import contextlib
import functools
import inspect
import itertools
import math
import time
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from quorate._util import threads
from quorate._util.deferred_bodies import finished
from quorate._util.tasks import wait_for_event
from quorate.errors import InvalidType
from quorate.recipes.jobs.context import SingletonRun
from quorate.recipes.jobs.hooks import Hooks, call_wrappers
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.invocation import JobInvocation, call_blocking, entered
from quorate.sql.connection import run_blocking
from quorate.sql.outbox.message import OutboxMessage

BATCH_MAX = 100
PREFETCH_S = 0.2
"""The relay reserves ahead as many messages as the handler delivers in this time. With more, a
crash would cause more duplicates and suspects; with none, each fast delivery would wait for a
commit."""
PREFETCH_TRANSACTIONS = 4
"""With a distant database, a batch lasts as long as this many of the relay's transactions."""
PREFETCH_MAX_S = 2.0
OVERDUE_MAX = 100
"""How many overdue calls get a replacement. A receiver that hangs must not exhaust the threads."""
PENDING_MAX_S = 1.0
"""A message that no worker has started in this time, or in that of two batches, is released. It may
have been cancelled."""
WRAPPED_S = 1.0
"""How long a worker stays within the `call_wrappers`, and so keeps its Django connections."""


class Delivery(NamedTuple):
    """A call of the handler that is in progress."""

    message: OutboxMessage
    started_s: float


@dataclass
class Results:
    """What has become of reserved messages. The `released` ones were not passed to the handler."""

    delivered: list[OutboxMessage] = field(default_factory=list)
    failed: list[tuple[OutboxMessage, Failure]] = field(default_factory=list)
    released: list[OutboxMessage] = field(default_factory=list)

    def __bool__(self) -> bool:
        return bool(self.delivered or self.failed or self.released)

    def ids(self) -> list[str]:
        """Return the ids of the messages of all three kinds."""
        failed = [message for message, _ in self.failed]
        return [message.id for message in (*self.delivered, *failed, *self.released)]


def log_unrecorded(outbox: str, message: OutboxMessage, failure: Failure) -> None:
    """Log the failure of a handler that its relay can no longer record."""
    if not failure.is_cancellation:
        template = "outbox %r: the handler failed on message %s while its relay was stopping: %s"
        failure.log(template, outbox, message.id, failure.text)


class WorkerPool(abc.ABC):
    """The reserved messages of one relay, and the workers that deliver them. It is thread-safe.

    Attributes:
        worker_error: The error of a wrapper that has ended a worker, if any.
    """

    def __init__(
        self,
        function: Callable[[OutboxMessage], object],
        concurrency: int,
        run: SingletonRun,
        hooks: Hooks,
        time_limit_s: float,
    ) -> None:
        self._function = function
        self._concurrency = concurrency
        self._run = run
        self._hooks = hooks
        self._time_limit_s = time_limit_s
        self._prefetch_s = PREFETCH_S
        self._mutex = threads.native_mutex()
        self._pending: list[OutboxMessage] = []
        self._submitted_s: dict[str, float] = {}  # of each pending message
        self._running: dict[str, Delivery] = {}
        self._overdue: dict[str, Delivery] = {}
        self._results = Results()
        self._durations_s = deque[float](maxlen=BATCH_MAX)  # of the latest calls, newest first
        self._workers = 0
        self._idle: list[Any] = []  # the event for which each idle worker waits
        self._out_of_work = self._new_event()
        self._is_closed = False
        self.worker_error: BaseException | None = None

    # For the relay.

    def submit(self, messages: Sequence[OutboxMessage]) -> None:
        """Deliver these messages, after those that were submitted before."""
        with self._mutex:
            self._pending += messages
            self._submitted_s |= dict.fromkeys(
                (message.id for message in messages), time.monotonic()
            )
            wanted = len(self._startable())
            woken = [self._idle.pop() for _ in range(min(wanted, len(self._idle)))]
            vacancies = max(self._concurrency + len(self._overdue) - self._workers, 0)
            new = min(wanted - len(woken), vacancies)
            self._workers += new
        for event in woken:
            event.set()
        for _ in range(new):
            self._start_worker()

    def demand(self) -> int:
        """Return how many messages the relay should reserve: none while every worker has work."""
        with self._mutex:
            free = self._concurrency - len(self._running) - len(self._startable())
            # Only the handler's own time counts. By the clock on the wall, a relay whose
            # transactions are slow would see few deliveries, reserve few, and so stay slow.
            budget_s = self._prefetch_s * self._concurrency
            ahead = sum(total_s <= budget_s for total_s in itertools.accumulate(self._durations_s))
        return min(free + ahead, BATCH_MAX) if free > 0 else 0

    def note_transaction(self, duration_s: float) -> None:
        """Adapt the size of a batch to the time that the relay has needed to reserve one."""
        self._prefetch_s = min(max(PREFETCH_TRANSACTIONS * duration_s, PREFETCH_S), PREFETCH_MAX_S)

    def replace_overdue(self) -> list[Delivery]:
        """Replace the workers whose calls have exceeded the limit. Return all replaced calls."""
        limit_s = time.monotonic() - self._time_limit_s
        with self._mutex:
            late = [call for call in self._running.values() if call.started_s < limit_s]
            for message, _ in late[: OVERDUE_MAX - len(self._overdue)]:
                self._overdue[message.id] = self._running.pop(message.id)
                # From now on, only the reservation in the database blocks this key. A later message
                # of the key that stayed pending would overtake the overdue one.
                self._hold_back(message.key)
            overdue = list(self._overdue.values())
        if late:
            self.submit([])
        return overdue

    def held_ids(self) -> set[str]:
        """Return the ids of the submitted messages whose results have not been taken."""
        with self._mutex:
            return {*self._submitted_s, *self._running, *self._overdue, *self._results.ids()}

    def take_results(self) -> Results:
        """Return the results since the last call. A relay that is stopping gets the rest back."""
        if self.worker_error is not None:
            raise self.worker_error
        with self._mutex:
            self._release_stale()
            if self._run.should_stop:
                self._abandon_overdue()
            results, self._results = self._results, Results()
        return results

    def oldest_delivery(self) -> Delivery | None:
        """Return the longest-running call of the handler that occupies a worker."""
        with self._mutex:
            return next(iter(self._running.values()), None)

    def reset_wakeup(self) -> None:
        """Let `wait` ignore what has happened so far. Call this before looking at the state."""
        with self._mutex:
            self._out_of_work = self._new_event()

    async def wait(self, timeout_s: float) -> bool:
        """Return True as soon as a worker has run out of work since `reset_wakeup`."""
        return await self._wait(self._out_of_work, timeout_s)

    async def close(self, timeout_s: float) -> None:
        """End the workers. Tasks are cancelled; threads get `timeout_s` to finish their calls."""
        with self._mutex:
            self._is_closed = True
            idle, self._idle = self._idle, []
            failed = self._results.failed.copy()
        for message, failure in failed:
            log_unrecorded(self._run.name, message, failure)
        for event in idle:
            event.set()
        await self._join(timeout_s)

    # For the workers.

    def _startable(self) -> list[OutboxMessage]:
        """Return the first pending message of each key that is not being delivered."""
        taken = {delivery.message.key for delivery in self._running.values()}
        found = []
        for message in self._pending:
            if message.key is None or message.key not in taken:
                taken.add(message.key)
                found.append(message)
                if len(found) == self._concurrency:
                    break
        return found

    async def _next(self, timeout_s: float | None = None) -> OutboxMessage | None:
        """Wait for a message, and mark it as running. Return None on a timeout or after `close`."""
        while True:
            with self._mutex:
                if self._is_closed:
                    return None
                self._release_stale()
                if len(self._running) < self._concurrency and (startable := self._startable()):
                    message = startable[0]
                    self._pending.remove(message)
                    del self._submitted_s[message.id]
                    self._running[message.id] = Delivery(message, time.monotonic())
                    return message
                self._idle.append(event := self._new_event())
                has_news, out_of_work = bool(self._results), self._out_of_work
            if has_news:
                out_of_work.set()
            if not await self._wait(event, timeout_s):
                with self._mutex:
                    if event in self._idle:  # otherwise `submit` is counting on this worker
                        self._idle.remove(event)
                        return None

    def _finish(self, message: OutboxMessage, failure: Failure | None) -> None:
        with self._mutex:
            delivery = self._running.pop(message.id, None) or self._overdue.pop(message.id, None)
            is_wanted = delivery is not None and not self._is_closed
            if delivery is not None:  # otherwise it was abandoned
                self._durations_s.appendleft(time.monotonic() - delivery.started_s)
                if failure is None:
                    self._results.delivered.append(message)
                else:
                    self._results.failed.append((message, failure))
                    self._hold_back(message.key)
        if failure is not None and not is_wanted:
            log_unrecorded(self._run.name, message, failure)

    async def _work(self) -> None:
        """Deliver messages until the pool is closed."""
        try:
            while message := await self._next():
                async with contextlib.AsyncExitStack() as stack:
                    await self._enter_wrappers(stack)
                    deadline = time.monotonic() + WRAPPED_S
                    # A failure also ends the block, since a broken connection may have caused it.
                    while message and await self._deliver(message, stack):
                        if time.monotonic() >= deadline:
                            break
                        message = await self._next(WRAPPED_S)
        except asyncio.CancelledError, GeneratorExit:
            raise
        except BaseException as error:  # from a wrapper
            self.worker_error = error

    def _abandon_overdue(self) -> None:
        """Count the overdue calls as failed, so that the relay can stop with none reserved."""
        for delivery in self._overdue.values():
            self._results.failed.append((delivery.message, self._timeout(None)))
        self._overdue.clear()

    def _timeout(self, raised: Failure | None) -> Failure:
        message = f"the handler exceeded its time_limit of {self._time_limit_s:g} s"
        return Failure.of_time_limit(message, raised)

    def _hold_back(self, key: str | None) -> None:
        """Give back the pending messages of a key, which must not overtake one that has failed."""
        if key is not None:
            self._release(lambda message: message.key == key)

    def _release_stale(self) -> None:
        # The pending messages of a key were submitted together, so they are released together.
        wait_s = max(PENDING_MAX_S, 2 * self._prefetch_s)
        limit_s = math.inf if self._run.should_stop else time.monotonic() - wait_s
        if self._pending and self._submitted_s[self._pending[0].id] < limit_s:
            self._release(lambda message: self._submitted_s[message.id] < limit_s)

    def _release(self, is_selected: Callable[[OutboxMessage], bool]) -> None:
        released = [message for message in self._pending if is_selected(message)]
        self._pending = [message for message in self._pending if not is_selected(message)]
        self._results.released += released
        for message in released:
            del self._submitted_s[message.id]

    @abc.abstractmethod
    def _new_event(self) -> Any: ...
    @abc.abstractmethod
    async def _wait(self, event: Any, timeout_s: float | None) -> bool: ...
    @abc.abstractmethod
    def _start_worker(self) -> None: ...
    @abc.abstractmethod
    async def _enter_wrappers(self, stack: contextlib.AsyncExitStack) -> None: ...
    @abc.abstractmethod
    async def _deliver(self, message: OutboxMessage, wrappers: contextlib.AsyncExitStack) -> bool:
        """Call the handler, and pass the outcome to `_finish`. Returns whether it succeeded."""

    @abc.abstractmethod
    async def _join(self, timeout_s: float) -> None: ...


class TaskWorkerPool(WorkerPool):
    """Delivers to an `async def` handler, on the relay's event loop."""

    @functools.cached_property
    def _tasks(self) -> set[asyncio.Task[Any]]:
        return set()

    @functools.cached_property
    def _calls(self) -> dict[JobInvocation, OutboxMessage]:
        return {}

    def _new_event(self) -> asyncio.Event:
        return asyncio.Event()

    async def _wait(self, event: asyncio.Event, timeout_s: float | None) -> bool:
        return await wait_for_event(event, timeout_s)

    def _start_worker(self) -> None:
        self._tasks.add(asyncio.create_task(self._work()))

    async def _enter_wrappers(self, stack: contextlib.AsyncExitStack) -> None:
        for wrapper in call_wrappers.of_tasks:
            await stack.enter_async_context(wrapper())

    async def _deliver(self, message: OutboxMessage, wrappers: contextlib.AsyncExitStack) -> bool:
        handler = functools.partial(self._function, message)
        call = JobInvocation(handler, self._hooks.wrappers_for(message))
        self._calls[call] = message
        call.ended.add_done_callback(lambda _: self._calls.pop(call))
        try:
            _, late = await asyncio.wait([call.ended], timeout=self._time_limit_s)
            if late:
                call.cancel()
                await asyncio.wait(late)
        except asyncio.CancelledError:
            call.report_late(lambda: self._log_late_error(message, call))
            raise
        # A handler that suppresses its cancellation returns without having done its work. If
        # that counted as a delivery, the message would be lost.
        failure = self._timeout(call.failure) if late else call.failure
        try:
            # Django's wrapper waits for a query that has outlasted its cancelled handler. The call
            # must count as running until then, or nobody would replace this worker.
            if failure is not None:
                await wrappers.aclose()
        finally:
            self._finish(message, failure)
        return failure is None

    def _log_late_error(self, message: OutboxMessage, call: JobInvocation) -> None:
        if call.failure is not None:
            log_unrecorded(self._run.name, message, call.failure)

    async def _join(self, timeout_s: float) -> None:
        for call in self._calls:
            call.cancel()
        try:
            if self._tasks:
                ends = [call.ended for call in self._calls]
                await asyncio.wait([*self._tasks, *ends], timeout=timeout_s)
        finally:
            for call in self._calls:
                call.give_up()
            for task in self._tasks:
                task.cancel()


class ThreadWorkerPool(WorkerPool):
    """Delivers to a blocking handler. Its coroutines block, and never suspend."""

    def _new_event(self) -> threads.Event:
        return threads.Event()

    async def _wait(self, event: threads.Event, timeout_s: float | None) -> bool:
        return event.wait(timeout_s)

    def _start_worker(self) -> None:
        threads.start_thread(lambda: run_blocking(self._work()))

    async def _enter_wrappers(self, stack: contextlib.AsyncExitStack) -> None:
        stack.enter_context(entered(call_wrappers.of_threads))

    async def _deliver(self, message: OutboxMessage, wrappers: contextlib.AsyncExitStack) -> bool:
        failures: list[Failure] = []

        def call() -> None:
            with entered(self._hooks.wrappers_for(message)):
                if inspect.isawaitable(result := self._function(message)):
                    raise InvalidType("handler returned an awaitable; define it with `async def`")
                finished(result, "for the message")

        call_blocking(call, lambda error: failures.append(Failure(error)))
        self._finish(message, failures[0] if failures else None)
        return not failures

    async def _join(self, timeout_s: float) -> None:
        deadline = time.monotonic() + timeout_s
        while self._running and time.monotonic() < deadline:
            time.sleep(0.01)
