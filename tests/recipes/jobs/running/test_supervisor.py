"""A background task is restarted after a failure, unless it is cancelled or denied access."""

import asyncio
from itertools import pairwise
from unittest import mock

import pytest

from quorate import PermissionDenied, Unavailable
from quorate.recipes.jobs.running.supervisor import RETRY_MAX_S, RETRY_S, JobSupervisor, supervise
from support.simulator import World, simulate


@pytest.mark.parametrize(
    ("error", "duration_s", "delays"),
    [
        (Unavailable, 0, [1, 1, 1]),
        (KeyError, 0, [1, 2, 4]),
        (asyncio.CancelledError, 0, [1, 2, 4]),
        (KeyError, RETRY_MAX_S + 1, [1, 1, 1]),
    ],
)
@simulate(seeds=1)
async def test_the_delay_grows_only_while_an_unexpected_error_recurs_quickly(
    world: World, error: type[BaseException], duration_s: float, delays: list[int]
) -> None:
    starts: list[float] = []

    async def work() -> None:
        starts.append(world.now)
        await asyncio.sleep(duration_s)
        if len(starts) <= len(delays):
            raise error("it failed")

    with mock.patch("random.uniform", max):
        await supervise(work, mock.Mock(), "cannot work")
    assert [round((b - a - duration_s) / RETRY_S) for a, b in pairwise(starts)] == delays


@simulate(seeds=1)
async def test_work_that_turns_its_cancellation_into_an_error_is_not_restarted(
    world: World,
) -> None:
    async def work() -> None:
        try:
            await asyncio.sleep(10)
        except asyncio.CancelledError:
            raise Unavailable("cannot clean up") from None

    task = JobSupervisor().spawn(work, mock.Mock(), "cannot work")
    await asyncio.sleep(1)
    task.cancel()
    await asyncio.wait({task})
    assert task.cancelled()


@simulate(seeds=1)
async def test_denied_work_is_not_retried_and_the_first_denial_is_kept(world: World) -> None:
    supervisor = JobSupervisor()
    errors = [PermissionDenied("first"), PermissionDenied("second")]
    for error in errors:
        await supervisor.spawn(mock.AsyncMock(side_effect=[error, None]), mock.Mock(), "")
    assert supervisor.denial.result() is errors[0]
