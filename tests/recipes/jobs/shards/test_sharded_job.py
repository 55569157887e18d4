"""Sharded jobs on simulated hosts: how shards move, fail and stop, and what an operator sees."""

import asyncio
import contextlib
import re
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from quorate import (
    AsyncClient,
    Client,
    HealthReason,
    InvalidType,
    InvalidValue,
    LocalCluster,
    LockLost,
    RunOutcome,
    ShardRun,
    UsageError,
)
from quorate.cli.service.jobs import _job_row
from quorate.client.async_client import core_of
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.operations.summary import summarize
from quorate.recipes.jobs.running import failure
from quorate.recipes.jobs.shards import sharded_job
from quorate.recipes.jobs.shards.sharded_job import ShardedJob
from quorate.recipes.jobs.storage.state import Definition
from quorate.recipes.locks.fencing.tokens import layout_in
from quorate.store.api import messages
from quorate.store.api.items import Change
from support.recipes.jobs.shards import JOB, Fleet
from support.simulator import World, simulate
from support.waiting import HANG_S, eventually, wait_until

SETTLED_S = 5.0
"""A new worker asks for shards after 2 s. The rest is a margin."""


async def stop_slowly(run: ShardRun) -> None:
    """Take three seconds to stop, as a function does that has a batch to finish."""
    while not run.should_stop:
        await asyncio.sleep(0.1)
    await asyncio.sleep(3)


def layout_token(run: ShardRun) -> int:
    layout = layout_in(run)
    assert layout is not None
    return layout.token


@simulate(seeds=1)
async def test_with_256_shards_and_20_workers_an_event_moves_at_most_14(world: World) -> None:
    """Each worker has 12 or 13 shards. A 21st needs 12, and a crash frees one worker's share."""
    fleet = Fleet(world)
    fleet.start(*(f"w{number}" for number in range(20)), shards=256)
    await asyncio.sleep(2 * SETTLED_S)
    assert fleet.loads == 4 * [12] + 16 * [13]

    before = len(fleet.calls)
    fleet.start("new", shards=256)
    await asyncio.sleep(SETTLED_S)
    assert (fleet.loads, len(fleet.calls) - before) == (17 * [12] + 4 * [13], 12)

    for host, end in ("w3", fleet.crash), ("w4", fleet.stop):
        before, share = len(fleet.calls), sum(call.host == host for call in fleet.running)
        end(host)
        await asyncio.sleep(10 + SETTLED_S)
        assert (sum(fleet.loads), fleet.loads[-1] - fleet.loads[0]) == (256, 1)
        assert len(fleet.calls) - before == share <= 14


@simulate(seeds=1)
async def test_a_moving_shard_starts_right_after_its_former_owner_has_stopped(world: World) -> None:
    fleet = Fleet(world)
    fleet.work = stop_slowly
    fleet.start("a", shards=4)
    await eventually(lambda: fleet.loads == [4])
    fleet.start("b", shards=4)
    await eventually(lambda: len(fleet.calls) == 6)
    ends = {call.run.shard: call.ended for call in fleet.calls[:4] if call.ended}
    assert (fleet.loads, len(ends)) == ([2, 2], 2)
    assert all(0 < call.started - ends[call.run.shard] < 0.1 for call in fleet.calls[4:])


@simulate(seeds=1)
async def test_idle_shards_write_nothing(world: World) -> None:
    fleet = Fleet(world)
    fleet.start("a", "b", shards=4)
    await asyncio.sleep(SETTLED_S)
    before = (await fleet.operator.info()).revision
    await asyncio.sleep(30)
    assert (fleet.loads, (await fleet.operator.info()).revision) == ([2, 2], before)


@simulate(seeds=1)
async def test_a_worker_that_takes_nothing_interrupts_nobody_and_orphans_nothing(
    world: World,
) -> None:
    """The worker "stuck" stays registered. The plan gives it shards before and after a crash."""
    follow_plan = ShardedJob._follow_plan

    def unless_stuck(job: ShardedJob) -> float | None:
        return None if job._worker.spec.lock.ttl_s == 11 else follow_plan(job)

    with mock.patch.object(ShardedJob, "_follow_plan", unless_stuck):
        fleet = Fleet(world)
        fleet.start("a", "b", shards=6)
        await asyncio.sleep(SETTLED_S)
        before = len(fleet.calls)
        fleet.start("stuck", shards=6, ttl=11)
        await asyncio.sleep(20)
        assert (fleet.loads, len(fleet.calls)) == ([3, 3], before)
        fleet.crash("b")
        await asyncio.sleep(10 + SETTLED_S)
        assert fleet.loads == [6]


@simulate(seeds=1)
async def test_a_shard_that_fails_everywhere_backs_off_and_is_reported(world: World) -> None:
    """Shard 1 fails at once, and changes its worker after each failure but the first. Each worker
    has its own backoff, so the shard starts after 0, 1, 2 and 6 s, and next after 8 s."""
    failing, failures = {1}, []

    async def work(run: ShardRun) -> None:
        if run.shard in failing:
            tokens.append(run.token)
            raise ConnectionError("no index")
        await asyncio.Event().wait()

    tokens: list[int] = []
    fleet = Fleet(world)
    fleet.work = work
    fleet.start("a", "b", shards=5, on_failure=lambda run, error: failures.append(run.shard))
    await eventually(lambda: tokens)
    await asyncio.sleep(7)
    host, *hosts = [call.host for call in fleet.calls if call.run.shard == 1]
    assert [each == host for each in hosts] == [True, False, True]
    assert (tokens, failures) == (sorted(set(tokens)), [1, 1, 1, 1])
    status = await fleet.status()
    assert (status.failures, status.error) == (4, "shard 1: ConnectionError: no index")
    assert _job_row(status)[1:3] == ("5 shards", "running\nfailed 4×\n4 of 5 running")
    runs = await fleet.operator.jobs.runs(JOB)
    assert [(run.outcome, run.reason) for run in runs] == 4 * [(RunOutcome.FAILED, status.error)]
    (problem,) = fleet.clients[host].health().problems
    assert (problem.subject, problem.reason) == ("job 'indexer'", HealthReason.SINGLETON_FAILING)

    before = len(fleet.calls)
    failing.clear()
    await fleet.operator.jobs.trigger(JOB)
    await asyncio.sleep(1)
    assert (sum(fleet.loads), len(fleet.calls)) == (5, before + 1)
    await asyncio.sleep(20)
    assert not summarize(await fleet.status()).is_failing
    assert not fleet.clients[host].health().problems


@simulate(seeds=1)
async def test_a_shard_that_has_returned_starts_again_only_after_a_trigger(world: World) -> None:
    fleet = Fleet(world)
    fleet.work = lambda run: asyncio.sleep(0)
    fleet.start("a", shards=3)
    await asyncio.sleep(20)
    (group,) = summarize(await fleet.status()).shard_groups
    assert (len(fleet.calls), group.label.text, group.shards) == (3, "idle", "0-2")
    await fleet.operator.jobs.trigger(JOB)
    await asyncio.sleep(20)
    assert len(fleet.calls) == 6


@simulate(seeds=1)
async def test_a_pause_outlasts_a_change_of_the_number_and_forget_leaves_no_key(
    world: World,
) -> None:
    fleet = Fleet(world)
    jobs = fleet.operator.jobs
    fleet.start("old", shards=4)
    await eventually(lambda: fleet.loads == [4])
    await jobs.pause(JOB)
    await eventually(lambda: not fleet.running)
    fleet.start("new", shards=6)
    await asyncio.sleep(10)
    status = await fleet.status()
    assert (len(fleet.calls), status.paused, len(status.shards)) == (4, True, 6)
    assert [problem.subject for problem in fleet.clients["new"].health().problems] == [
        "job 'indexer'"
    ]
    await jobs.resume(JOB)
    await eventually(lambda: fleet.loads == [6])
    with pytest.raises(UsageError):
        await jobs.forget(JOB)
    fleet.stop("old")
    fleet.stop("new")
    await asyncio.sleep(1)
    await jobs.forget(JOB)
    assert await fleet.operator.range(prefix="quorate/") == []


@pytest.mark.parametrize(("old", "new"), [(4, 6), (6, 4), (0, 4), (4, 0)])
def test_another_number_starts_only_after_all_shards_of_the_former_have_stopped(
    old: int, new: int
) -> None:
    """A deployment, and then its rollback. A job with 0 shards is a singleton."""

    async def scenario(world: World) -> None:
        fleet = Fleet(world)
        fleet.work = stop_slowly
        fleet.start("old", shards=old)
        await eventually(lambda: fleet.loads == [old or 1])
        fleet.start("new", shards=new)
        await asyncio.sleep(SETTLED_S)
        if not old:  # a running singleton stops only with its process
            assert [call.host for call in fleet.running] == ["old"]
            fleet.stop("old")
            await asyncio.sleep(SETTLED_S)
        assert [call.host for call in fleet.running] == (new or 1) * ["new"]
        fleet.start("rollback", shards=old)
        await asyncio.sleep(1)
        fleet.stop("new")
        await asyncio.sleep(2 * SETTLED_S)
        assert sum(fleet.loads) == (old or 1)
        for call in fleet.calls:
            if call.host == "new":
                others = [other for other in fleet.calls if other.host != "new"]
                assert call.ended
                assert all(
                    other.started > call.ended or (other.ended and other.ended < call.started)
                    for other in others
                )

    simulate(scenario, seeds=1)


@simulate(seeds=1)
async def test_a_shard_looks_for_another_number_after_it_has_got_its_lock(world: World) -> None:
    """A worker of another number queues late, after this worker has found the way clear."""
    fleet = Fleet(world)
    fleet.start("a", shards=2, ttl=2)
    await eventually(lambda: fleet.loads == [2])
    async with fleet.operator.lock("indexer/shards-3/0"):
        await fleet.operator.break_lock("indexer/shards-2/0")
        await asyncio.sleep(12)
        assert len(fleet.calls) == 2
        (problem,) = fleet.clients["a"].health().problems
        assert "indexer/shards-3/0" in problem.cause
        assert "indexer/shards-3/0" in (await fleet.status()).cause
    await eventually(lambda: fleet.loads == [2])
    assert not fleet.clients["a"].health().problems


@simulate(seeds=1)
async def test_all_shards_share_one_layout_which_rises_with_the_number_the_store_and_a_pause(
    world: World,
) -> None:
    fleet = Fleet(world)
    layouts = []

    async def note_layout(shards: int) -> None:
        await asyncio.sleep(15)
        assert sum(fleet.loads) == shards
        (token,) = {layout_token(call.run) for call in fleet.running}
        layouts.append(token)

    fleet.start("a", shards=4)
    await note_layout(4)
    fleet.start("b", shards=4)
    await note_layout(4)
    fleet.start("c", shards=3)
    await note_layout(3)
    await core_of(fleet.operator).write(messages.RaiseTokens(layouts[-1] + 10**12))
    await fleet.operator.break_lock("indexer/shards-3/0")  # as after the fence has rejected it
    await note_layout(3)
    assert layouts[0] == layouts[1] < layouts[2] < layouts[3] - 10**12
    await fleet.operator.jobs.pause(JOB)
    await eventually(lambda: not fleet.running)
    async with fleet.operator.lock(JOB) as maintenance:  # it may pass a fence with this token
        token = maintenance.token
    await fleet.operator.jobs.resume(JOB)
    await note_layout(3)
    assert layouts[-1] > token


@simulate(seeds=1)
async def test_a_fenced_write_depends_on_the_lock_of_its_own_shard(world: World) -> None:
    outcomes: dict[int, str] = {}

    async def work(run: ShardRun) -> None:
        if run.shard not in outcomes:
            with contextlib.suppress(LockLost), run.fenced():
                outcomes[run.shard] = "rejected"
                if run.shard == 0:
                    await fleet.clients["a"].break_lock(run.name)
                await fleet.clients["a"].put(f"written/{run.shard}", "1")
        await asyncio.Event().wait()

    fleet = Fleet(world)
    fleet.work = work
    fleet.start("a", shards=2)
    await asyncio.sleep(SETTLED_S)
    assert [item.key for item in await fleet.operator.range(prefix="written/")] == [b"written/1"]


@simulate(seeds=1)
async def test_a_shard_that_does_not_stop_keeps_its_lock_and_is_reported(world: World) -> None:
    hangs = True

    async def work(run: ShardRun) -> None:
        while hangs:
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.sleep(1)
        await asyncio.sleep(0 if run.should_stop else 3600)

    fleet = Fleet(world)
    fleet.work = work
    fleet.start("a", shards=2, ttl=2)
    await eventually(lambda: fleet.loads == [2])
    fleet.start("b", shards=2, ttl=2)
    try:
        await asyncio.sleep(15)
        (problem,) = fleet.clients["a"].health().problems
        assert (fleet.loads, problem.reason) == ([2], HealthReason.RUN_OVERDUE)
        assert "--break indexer/shards-2/1" in problem.remedy
    finally:
        hangs = False
    await eventually(lambda: fleet.loads == [1, 1])
    assert not fleet.clients["a"].health().problems


@pytest.mark.parametrize(
    ("name", "shards", "function", "error"),
    [
        ("job", 0, lambda run: None, InvalidValue),
        ("job", 1025, lambda run: None, InvalidValue),
        ("job", "16", lambda run: None, InvalidType),
        ("job", 16, lambda: None, InvalidType),
        ("job", 16, lambda run, shard: None, InvalidType),
    ],
)
def test_a_sharded_job_that_cannot_work_is_rejected_when_it_is_defined(
    name: str, shards: Any, function: Any, error: type[Exception]
) -> None:
    with pytest.raises(error):
        AsyncClient("127.0.0.1:1").sharded(name, shards=shards)(function)


def test_a_role_needs_the_job_and_the_names_below_it(tmp_path: Path) -> None:
    """With only the job's name, a worker is told what it lacks, and a viewer does not see 0.
    With both, it may also note that a shard has returned, as shard 0 does."""
    with (
        LocalCluster(tmp_path, nodes=1, port=0, secure=True) as cluster,
        cluster.client(timeout=HANG_S) as root,
        contextlib.ExitStack() as clients,
    ):

        def worker(user: str, *patterns: str) -> Client:
            root.users.set_role(user, lock=patterns)
            root.users.set(user, roles=[user])
            secret = root.users.create_token(user).secret
            where = re.sub("//.*@", f"//{secret}@", cluster.connection_string)
            client = clients.enter_context(Client(where, timeout=HANG_S))
            client.sharded(JOB, shards=2, ttl=HANG_S)(lambda run: run.shard and run.sleep(3600))
            client.start()
            return client

        narrow = worker("narrow", JOB)
        wait_until(lambda: "indexer/*" in str(narrow.health().problems))
        wide = worker("wide", JOB, f"{JOB}/*")
        wait_until(lambda: all(it.holder for job in wide.jobs.list() for it in job.shards))
        wait_until(
            lambda: [summarize(job).progress for job in wide.jobs.list()] == ["1 of 2 running"]
        )
        summary = summarize(narrow.jobs.list()[0])
        assert ([label.text for label in summary.labels], summary.progress) == (
            ["workers unknown"],
            "",
        )


@simulate(seeds=1)
async def test_a_failure_of_a_shard_is_logged_and_a_return_is_recorded(world: World) -> None:
    error = OSError("no index")
    fleet = Fleet(world)
    fleet.work = mock.AsyncMock(side_effect=[error, None])
    with mock.patch.object(failure.Failure, "log", autospec=True) as log:
        fleet.start("a", shards=1)
        await asyncio.sleep(SETTLED_S)
    assert [call.args[0].error for call in log.mock_calls] == [error]
    outcomes = [record.outcome for record in await fleet.operator.jobs.runs(JOB)]
    assert outcomes == [RunOutcome.DONE, RunOutcome.FAILED]


def scripted_job() -> Any:
    """A sharded job whose worker is a mock, and which neither follows nor joins a queue."""
    worker = mock.Mock(stopping=asyncio.Event())
    worker.spec.configure_mock(name=JOB, definition=Definition.sharded(1), **{"lock.ttl_s": 10})
    with mock.patch.object(sharded_job, "Admission", return_value=mock.AsyncMock()):
        job: Any = ShardedJob(worker, mock.Mock())
    job._follow_queues = job._admission.maintain = asyncio.Event().wait
    return job


@pytest.mark.parametrize("cancels_all", [False, True])
@simulate(seeds=1)
async def test_a_cancelled_job_stops_each_shard_and_cancels_it_only_once(
    world: World, cancels_all: bool
) -> None:
    """After `sys.exit`, `asyncio.run` has cancelled the shard too, which then has its grace."""

    async def cleans_up() -> None:
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(1)

    job, shard = scripted_job(), mock.Mock()
    task = asyncio.create_task(cleans_up())
    job._shards[0] = shard, task
    running = asyncio.create_task(job.run_once())
    await asyncio.sleep(1)
    for each in [task, running] if cancels_all else [running]:
        each.cancel()
    await asyncio.sleep(2)
    assert (running.cancelled(), task.cancelling()) == (True, 1)
    shard.stop.assert_called_once_with(StopReason.SHUTDOWN)


@simulate(seeds=1)
async def test_a_change_of_a_queue_causes_a_check_of_health(world: World) -> None:
    """A script may take the lock of a shard while the state of the job stays the same."""
    job = scripted_job()
    with pytest.raises(StopAsyncIteration):
        await job._keep_reading(mock.Mock(next=mock.AsyncMock(side_effect=[Change(1, ())])))
    job._worker.on_queued.assert_called_once()
