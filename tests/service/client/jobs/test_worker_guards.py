"""A worker starts a job only while it holds the lock, and keeps the lock while the job runs."""

from __future__ import annotations

import asyncio
import contextlib
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from unittest import mock

import pytest

from quorate import JobKind, RunOutcome
from quorate.service.client.core import ClientCore
from quorate.service.client.jobs import worker as worker_module
from quorate.service.client.jobs.hooks import Hooks
from quorate.service.client.jobs.repository import JobRepository
from quorate.service.client.jobs.state import Attempt, Definition, JobState
from quorate.service.client.jobs.worker import JobSpec, Worker
from quorate.service.client.recipes.lock_queue import Contender, evict_holders
from quorate.testing import World, simulate
from service.client.jobs.office import PERIOD_S, TTL_S, Office
from waiting import HANG_S, eventually


@contextlib.contextmanager
def after_first_acquire(action: Callable[[ClientCore], Awaitable[object]]) -> Iterator[None]:
    """Run `action` when a worker has got the lock, and has not looked at the job's state yet."""
    acquire = Contender.acquire

    async def acquire_and_act(self: Contender) -> None:
        await acquire(self)
        patch.undo()
        await action(self.spec.store)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Contender, "acquire", acquire_and_act)
        yield


@simulate(seeds=1)
async def test_a_worker_that_has_lost_the_lock_does_not_use_up_an_attempt(world: World) -> None:
    office = Office(world)

    async def lose_the_lock(store: ClientCore) -> None:
        assert await evict_holders(store, "report", None)
        await asyncio.sleep(TTL_S / 2)

    with after_first_acquire(lose_the_lock):
        office.hire("a", attempts=1, catch_up=5)
        await asyncio.sleep(2 * PERIOD_S)
    assert {record.outcome for record in await office.records()} == {RunOutcome.DONE}


@simulate(seeds=1)
async def test_a_worker_does_not_take_a_run_from_a_later_holder(world: World) -> None:
    """The worker still believes in its lease, as after an eviction that it has not heard of."""
    office = Office(world)
    taken_over: list[bool] = []

    def begin_as_successor(state: JobState) -> None:
        state.collect(time.time())
        state.begin(state.runs[0], Attempt(2**62, "successor", time.time()))

    async def take_over(store: ClientCore) -> None:
        await JobRepository(store, "report").update(begin_as_successor)
        taken_over.append(True)

    with after_first_acquire(take_over):
        office.hire("a", attempts=3)
        await asyncio.sleep(2 * PERIOD_S)
    assert taken_over
    assert office.started == []


def test_the_lock_is_not_released_while_the_thread_of_the_job_runs() -> None:
    """A thread cannot be cancelled, so it runs on when the worker's event loop shuts down."""
    started, may_end = threading.Event(), threading.Event()
    contender = mock.AsyncMock()
    contender.lease.expired = asyncio.Event()

    def job() -> None:
        started.set()
        may_end.wait(HANG_S)

    async def hold_and_call() -> None:
        spec = JobSpec.checked(
            mock.Mock(namespace=""), "job", Definition(JobKind.SINGLETON), job, TTL_S, None, False
        )
        worker = Worker(spec, mock.Mock(), Hooks())
        async with worker.hold_lock() as hold:
            await worker.call(hold, mock.Mock())

    async def main() -> None:
        working = asyncio.create_task(hold_and_call())
        await eventually(lambda: started.is_set() or working.done())
        assert not working.done()

    try:
        with mock.patch.object(worker_module, "Contender", return_value=contender):
            asyncio.run(main())
    finally:
        may_end.set()
    contender.release.assert_not_called()
