"""A job says what its failure means, with `GiveUp` and `RetryAfter`."""

import asyncio
import math
import pickle
from collections.abc import Callable
from datetime import timedelta
from itertools import pairwise
from typing import Any

import pytest

from quorate import AsyncClient, GiveUp, InvalidType, InvalidValue, JobRun, RetryAfter
from support.recipes.jobs.shards import Fleet
from support.recipes.jobs.workers import Workers
from support.simulator import World, simulate
from support.waiting import eventually


@pytest.mark.parametrize(
    ("wait", "seconds"), [(2, 2), (timedelta(minutes=2), 120), (0, 0), (-5, 0), (-math.inf, 0)]
)
def test_a_wait_is_a_number_of_seconds_that_survives_pickling(wait: Any, seconds: float) -> None:
    error = RetryAfter(wait)
    copy = pickle.loads(pickle.dumps(error))
    assert (type(copy), copy.seconds, str(copy)) == (RetryAfter, seconds, str(error))


@pytest.mark.parametrize("wait", ["120", None, True])
def test_a_wait_of_another_type_is_rejected(wait: Any) -> None:
    with pytest.raises(InvalidType):
        RetryAfter(wait)


@pytest.mark.parametrize("wait", [math.nan, math.inf, 10**400, 1_800_000_000, timedelta.max])
def test_a_wait_that_would_never_end_is_rejected(wait: Any) -> None:
    """1,800,000,000 is a Unix timestamp, as some services send in place of a duration."""
    with pytest.raises(InvalidValue):
        RetryAfter(wait)


class Rejected(GiveUp):
    pass


class Throttled(RetryAfter):
    """A subclass that does not call the constructor of its base."""

    def __init__(self, seconds: Any) -> None:
        self.seconds = seconds


def group(*errors: Exception) -> Exception:
    return ExceptionGroup("in a task group", [ExceptionGroup("nested", errors)])


class Job:
    """A job with three attempts and a backoff of one second, which is triggered once."""

    def __init__(self, world: World, work: Callable[[JobRun], Any], **options: Any) -> None:
        self.starts: list[float] = []
        self.will_retry: list[bool] = []
        self.workers = Workers(world)
        self.jobs = self.workers.operator.jobs

        async def report(run: JobRun) -> None:
            self.starts.append(world.now)
            await work(run)

        async def note(run: JobRun, error: BaseException) -> None:
            self.will_retry.append(run.will_retry)

        def define(client: AsyncClient, host: str) -> None:
            client.every(10**9, attempts=3, on_failure=note, **options)(report)

        self.start = lambda *hosts: self.workers.start_with(define, *hosts)

    async def trigger(self) -> None:
        await eventually(self.jobs.list)
        await self.jobs.trigger("report")

    async def waits(self) -> list[int]:
        """Return the whole seconds between the attempts, once the run has failed."""
        await eventually(lambda: False in self.will_retry)
        assert [run.outcome for run in await self.jobs.runs("report")] == ["failed"]
        assert self.will_retry == [True] * (len(self.starts) - 1) + [False]
        return [round(later - earlier) for earlier, later in pairwise(self.starts)]


@pytest.mark.parametrize(
    ("error", "waits"),
    [
        (OSError(), [1, 2]),
        (Rejected("no such customer"), []),
        (RetryAfter(5), [5, 5]),
        (RetryAfter(0), [1, 2]),  # the backoff still applies
        (Throttled(5), [5, 5]),
        (Throttled("5"), [1, 2]),
        (group(GiveUp(), GiveUp()), []),
        (group(GiveUp(), RetryAfter(3), RetryAfter(5), OSError()), [5, 5]),
    ],
    ids=repr,
)
@simulate(seeds=1)
async def test_a_failure_decides_whether_and_when_the_next_attempt_is_made(
    world: World, error: Exception, waits: list[int]
) -> None:
    async def work(run: JobRun) -> None:
        raise error

    job = Job(world, work)
    job.start("w1", "w2")
    await job.trigger()
    assert await job.waits() == waits


@pytest.mark.parametrize("reason", ["time limit", "shutdown"])
@simulate(seeds=1)
async def test_a_function_can_give_up_while_it_is_being_stopped(world: World, reason: str) -> None:
    async def work(run: JobRun) -> None:
        try:
            await asyncio.sleep(60)
        except asyncio.CancelledError:
            raise GiveUp("half of the money has been sent") from None

    job = Job(world, work, time_limit=2 if reason == "time limit" else None)
    job.start("w1")
    await job.trigger()
    await eventually(lambda: job.starts)
    if reason == "shutdown":
        world.host("w1").terminate()
        job.start("w2")
    assert await job.waits() == []


@simulate(seeds=1)
async def test_a_worker_that_starts_does_not_cut_the_wait_short(world: World) -> None:
    async def work(run: JobRun) -> None:
        raise RetryAfter(10)

    job = Job(world, work, run_at_start=True)
    job.start("w1")
    await eventually(lambda: job.will_retry)
    await asyncio.sleep(2)
    job.start("w2")
    await eventually(lambda: job.starts[1:])
    assert round(job.starts[1] - job.starts[0]) == 10


@pytest.mark.parametrize("shards", [0, 1], ids=["singleton", "shard"])
@pytest.mark.parametrize(("error", "least_s"), [(RetryAfter(9), 9), (GiveUp(), 0.9)], ids=repr)
@simulate(seeds=1)
async def test_a_singleton_or_a_shard_waits_as_asked_but_always_restarts(
    world: World, shards: int, error: Exception, least_s: float
) -> None:
    """The backoff is 1 s and then 2 s. A second failure passes a shard to the other worker."""

    async def work(run: object) -> None:
        raise error

    fleet = Fleet(world)
    fleet.work = work
    fleet.start("w1", "w2", shards=shards)
    await eventually(lambda: len(fleet.calls) >= 3)
    for earlier, later in pairwise(fleet.calls[:3]):
        assert least_s - 0.1 <= later.started - earlier.started < least_s + 5
