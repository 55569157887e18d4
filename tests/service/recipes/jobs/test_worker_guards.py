"""A worker starts a job only while it holds the lock, and keeps the lock while the job runs."""

from __future__ import annotations

import asyncio
import contextlib
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from unittest import mock

import pytest

from quorate import JobKind, RangeResult, RunOutcome
from quorate._util import clock
from quorate.service.api.etcd_queue_keys import QueueKey, queue_of
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.jobs import worker as worker_module
from quorate.service.recipes.jobs.hooks import Hooks
from quorate.service.recipes.jobs.repository import JobRepository
from quorate.service.recipes.jobs.spec import JobSpec
from quorate.service.recipes.jobs.state import Attempt, Definition, JobState
from quorate.service.recipes.jobs.worker import Worker
from quorate.service.recipes.locks.lock_queue import Contender, evict_holders
from quorate.testing import World, simulate
from support.service.recipes.jobs.office import PERIOD_S, TTL_S, Office
from support.service.recipes.scripted_core import item
from support.waiting import HANG_S, eventually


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
        worker = Worker(spec, mock.Mock(), Hooks(), mock.Mock())
        async with worker.hold_lock() as hold:
            assert hold is not None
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


@simulate(seeds=1)
async def test_the_wait_for_the_lock_does_not_count_while_an_etcd_client_leads(
    world: World,
) -> None:
    async def read_queue(*_: object) -> RangeResult:
        await asyncio.sleep(1)
        return RangeResult((item(leader),))

    async def check_twice() -> tuple[int, float | None]:
        """The number of reads that this causes, and the start of the wait afterwards."""
        store.read_queue.reset_mock()
        worker.check_health()
        worker.check_health()
        await asyncio.sleep(2)
        return store.read_queue.call_count, worker._queued_at

    store = mock.Mock(namespace="", read_queue=mock.AsyncMock(side_effect=read_queue))
    definition = Definition(JobKind.SINGLETON)
    spec = JobSpec.checked(store, "job", definition, lambda: None, TTL_S, None, False)
    worker = Worker(spec, mock.Mock(), Hooks(), mock.Mock())
    worker.health = health = mock.Mock()
    leader = queue_of(b"job") + b"native"
    assert await check_twice() == (0, None)
    worker._queued_at = queued_at = clock.now()
    assert await check_twice() == (1, queued_at)
    leader = QueueKey(queue_of(b"job"), 1, 1).key
    assert await check_twice() == (1, pytest.approx(queued_at + 3, abs=0.1))
    worker.check_health()
    worker._queued_at = None  # the worker gets the lock before the response arrives
    assert await check_twice() == (1, None)
    worker._queued_at = queued_at
    health.may_have_foreign_leader.return_value = False
    assert await check_twice() == (0, queued_at)
    health.reset_mock()
    worker.stopping.set()
    worker.check_health()
    assert not health.mock_calls
