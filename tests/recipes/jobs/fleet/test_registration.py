"""One registration serves all jobs of a worker, and a version's definitions are stored once."""

import asyncio
import math
import time
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import (
    AsyncClient,
    HealthReason,
    Item,
    JobKind,
    PermissionDenied,
    Unavailable,
    UsageError,
)
from quorate.admin.doctor.jobs import diagnose_jobs
from quorate.client.async_client import core_of
from quorate.recipes.jobs.fleet import registration
from quorate.recipes.jobs.running.worker import Worker
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.storage.repository import decode_state
from quorate.recipes.jobs.storage.state import Definition, JobState
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.items import Change, KeyEvent
from support.client.helpers import spy
from support.recipes.jobs.workers import PERIOD_S, Workers
from support.simulator import World, simulate, start_service
from support.waiting import eventually
from system.test_users import ROOT_TOKEN, connect, start_secured

JOBS = [f"job-{number}" for number in range(70)]
NEVER_S = 10**9


async def schedules(client: AsyncClient) -> dict[str, tuple[str, int | None]]:
    return {job.name: (job.schedule, job.workers) for job in await client.jobs.list()}


@simulate(seeds=1)
async def test_a_worker_has_one_lease_and_one_watch_and_an_idle_job_costs_nothing(
    world: World,
) -> None:
    workers = Workers(world)
    begin_watch = mock.patch.object(
        ClientCore, "begin_watch", autospec=True, side_effect=ClientCore.begin_watch
    )
    with begin_watch as watches:
        workers.start("w1", jobs=JOBS, period_s=NEVER_S)
        assert await workers.writes_during(2) == 1 + 2  # the registration, and two transactions
        workers.start("w2", "w3", jobs=JOBS, period_s=NEVER_S)
        assert await workers.writes_during(4) == 2
    assert watches.call_count == len(await workers.keys("/workers/")) == 3
    assert len(await workers.keys("/versions/")) == len(JOBS)
    assert {job.workers for job in await workers.operator.jobs.list()} == {3}
    with mock.patch.object(Worker, "check_health") as check_health:
        assert await workers.writes_during(5) == 0
    assert not check_health.called
    assert all(client.health().ok for client in workers.clients.values())


@simulate(seeds=1)
async def test_the_registration_expires_with_the_shortest_ttl(world: World) -> None:
    def define(client: AsyncClient, host: str) -> None:
        for ttl in 2, 60:
            client.every(NEVER_S, name=f"job-{ttl}", ttl=ttl)(lambda: None)

    workers = Workers(world)
    workers.start_with(define, "w1")
    await asyncio.sleep(2)
    world.host("w1").crash()
    await asyncio.sleep(3)
    assert {job.workers for job in await workers.operator.jobs.list()} == {0}


@simulate(seeds=1)
async def test_workers_that_start_together_do_not_all_write_the_definitions(world: World) -> None:
    workers = Workers(world)
    commit = mock.patch.object(ClientCore, "commit", autospec=True, side_effect=ClientCore.commit)
    with commit as commits, mock.patch.object(registration, "WRITES_MAX", 4):
        workers.start(*(f"w{number}" for number in range(8)), jobs=JOBS[:20], period_s=NEVER_S)
        await asyncio.sleep(5)
    assert 10 <= commits.call_count <= 40
    assert {job.workers for job in await workers.operator.jobs.list()} == {8}


@simulate(seeds=3)
async def test_a_dead_worker_of_the_same_version_does_not_keep_a_rollback_waiting(
    world: World,
) -> None:
    workers = Workers(world)
    workers.start("w1", "w2", "w3", ttl=600)
    await asyncio.sleep(4)
    workers.start("new", period_s=7)
    await asyncio.sleep(1)
    for host in "w1", "w2":
        world.host(host).crash()
    world.host("new").terminate()
    await asyncio.sleep(3)
    assert await schedules(workers.operator) == {"report": ("every 4 s", 3)}
    assert len(await workers.keys("/versions/")) == 1


@simulate(seeds=1)
async def test_a_version_that_is_deployed_again_is_the_newest_despite_its_old_record(
    world: World,
) -> None:
    workers = Workers(world)
    workers.start("first")
    await asyncio.sleep(2)
    workers.start("second", period_s=7, ttl=600)
    await asyncio.sleep(2)
    world.host("second").pause()  # so that nobody removes the record of the first
    world.host("first").terminate()
    await asyncio.sleep(1)
    workers.start("again")
    await asyncio.sleep(1)
    assert await schedules(workers.operator) == {"report": ("every 4 s", 2)}


SENSELESS = JobState("a", Definition(JobKind.SCHEDULE, cron="never"), 0, 0.0, 0.0)


@pytest.mark.parametrize("state", [b"\xff", msgspec.json.encode(SENSELESS)])
@simulate(seeds=1)
async def test_a_bad_state_is_reported_and_stops_no_other_job(world: World, state: bytes) -> None:
    workers = Workers(world)
    await workers.operator.put("quorate/jobs/a/state", state)
    await workers.operator.put("quorate/jobs/b/versions/1", b"\xff")
    workers.start("w1", jobs="ab")
    await eventually(lambda: workers.hosts["b"])
    await asyncio.sleep(1)
    problems = workers.clients["w1"].health().problems
    assert {problem.subject for problem in problems} == {"job 'a'"}
    await workers.operator.delete("quorate/jobs/a/state")
    await eventually(lambda: workers.hosts["a"], 2 * PERIOD_S)
    await eventually(lambda: workers.clients["w1"].health().ok)


async def token_for(root: AsyncClient, *prefixes: str) -> str:
    name = "".join(prefixes)
    await root.users.set_role(name, lock=[f"{prefix}*" for prefix in prefixes])
    await root.users.set(name, roles=[name])
    return (await root.users.create_token(name)).secret


@asynccontextmanager
async def worker(token: str, jobs: str, period_s: float) -> AsyncIterator[AsyncClient]:
    client = connect(token)
    for name in jobs.split():
        client.every(period_s, name=name)(lambda: None)
    async with client.lifespan():
        await asyncio.sleep(2)
        yield client


@simulate(seeds=1)
async def test_a_user_with_several_prefixes_deploys_and_rolls_back(world: World) -> None:
    async with start_secured(world) as root:
        token = await token_for(root, "a", "b")
        async with worker(token, "b1", 100) as old:
            async with worker(token, "a1 b1", 200):
                assert (await schedules(old))["b1"] == ("every 200 s", 2)
            await asyncio.sleep(1)
            assert await schedules(old) == {"a1": ("every 200 s", 0), "b1": ("every 100 s", 1)}
        client = connect(token)
        for name in "a1", "c1":
            client.every(100, name=name)(lambda: None)
        async with client:
            with pytest.raises(PermissionDenied, match="c1"):
                await client.run()


@simulate(seeds=1)
async def test_a_worker_does_not_act_on_a_watch_that_is_ahead_of_another(world: World) -> None:
    async def lagging(self: registration.Registration, prefix: bytes) -> None:
        await (asyncio.Event().wait() if prefix.endswith(b"/a") else keep_reading(self, prefix))

    keep_reading = registration.Registration._keep_reading
    async with start_secured(world) as root:
        token = await token_for(root, "a", "b")
        with mock.patch.object(registration.Registration, "_keep_reading", lagging):
            async with worker(token, "b1", 100), worker(ROOT_TOKEN, "a1 b1", 200):
                state = await root.get("quorate/jobs/b1/state")
        assert state is not None
        assert state.version == 2  # created, and redefined once


@simulate(seeds=1)
async def test_workers_that_a_user_may_not_see_are_unknown_and_not_absent(world: World) -> None:
    async with start_secured(world) as root:
        token = await token_for(root, "b")
        async with worker(token, "b1", 100) as old, worker(ROOT_TOKEN, "a1 b1 b2", 200):
            revision = (await root.info()).revision
            await asyncio.sleep(8)
            assert (await root.info()).revision == revision  # the versions do not take turns
            assert await schedules(old) == {"b1": ("every 200 s", 1), "b2": ("every 200 s", None)}
            assert [it.reason for it in old.health().problems] == [HealthReason.VERSION_INACTIVE]
            assert all(it.is_warning for it in diagnose_jobs(await old.jobs.list()))
            with pytest.raises(UsageError, match="cannot tell whether"):
                await old.jobs.forget("b2")


@simulate(seeds=1)
async def test_a_record_that_is_newer_than_the_state_is_not_listed_as_an_old_one(
    world: World,
) -> None:
    workers = Workers(world)
    workers.start("w1")
    await eventually(lambda: len(workers.hosts["report"]) == 2)
    await asyncio.sleep(1)
    oldest = await core_of(workers.operator).get(b"quorate/runs/report/0")
    assert oldest is not None
    await workers.operator.put(oldest.key, oldest.value)  # as when the ring wraps between two reads
    assert len(await workers.operator.jobs.runs("report")) == 1


class Followed:
    """A registration of the jobs "a" and "b", to which a test applies changes."""

    def __init__(self) -> None:
        self.store = mock.MagicMock(namespace="", timeout=5.0)
        definition = Definition(JobKind.SINGLETON)
        specs = [
            JobSpec.checked(self.store, it, definition, lambda: None, 5, None, False) for it in "ab"
        ]
        self.it: Any = registration.Registration(self.store, specs, mock.Mock())
        self.workers = self.it._roster.prefix_of(self.it._version)
        self.states = {
            job.repository.state: msgspec.json.encode(job.repository.new_state(definition, 1, 0))
            for job in self.it.jobs.values()
        }
        self.apply(self.states | {self.workers + b"one/1": b""}, is_snapshot=True)

    def apply(
        self,
        values: Mapping[bytes, bytes | None],
        prefix: bytes = b"quorate/jobs/",
        *,
        is_snapshot: bool,
    ) -> list[str]:
        """Returns who is woken: jobs, and those that wait for the "workers"."""
        events = {name: job.changed for name, job in self.it.jobs.items()}
        events["workers"] = self.it.workers_changed
        items = tuple(
            KeyEvent(key, None if value is None else Item(key, value, 1, 1, 1))
            for key, value in values.items()
        )
        self.it._apply(prefix, [Change(1, items, is_snapshot)])
        return [name for name, event in events.items() if event.is_set()]

    @property
    def known(self) -> tuple[list[str], set[str]]:
        """The jobs that have a state, and the workers."""
        jobs = self.it.jobs
        return [name for name in jobs if jobs[name].state], jobs["a"].peers()


def test_a_change_wakes_only_those_whom_it_concerns() -> None:
    followed = Followed()
    state = dict([followed.states.popitem()])
    assert followed.apply(state, is_snapshot=False) == ["b"]
    assert followed.apply({followed.workers + b"two/2": b""}, is_snapshot=False) == ["workers"]
    other_version = {b"quorate/jobs/a/workers/other/three/3": b""}
    assert followed.apply(other_version, is_snapshot=False) == ["a", "b", "workers"]


def test_a_worker_that_leaves_wakes_only_the_jobs_that_it_owns() -> None:
    followed = Followed()
    followed.it.jobs["b"].state.owner = "two"
    key = followed.workers + b"two/2"
    assert followed.apply({key: b""}, is_snapshot=False) == ["workers"]
    assert followed.apply({key: None}, is_snapshot=False) == ["b", "workers"]


def test_workers_that_leave_together_cost_one_search_of_the_jobs() -> None:
    followed = Followed()
    followed.it.jobs["a"].state.owner = "two"
    followed.it.jobs["b"].state.owner = "three"
    keys = [followed.workers + worker for worker in (b"two/2", b"three/3")]
    with spy(registration.Registration, "_jobs_owned_by") as search:
        followed.apply(dict.fromkeys(keys, b""), is_snapshot=False)
        assert followed.apply(dict.fromkeys(keys), is_snapshot=False) == ["a", "b", "workers"]
    assert search.call_count == 1


def test_a_new_snapshot_replaces_what_was_known_of_its_prefix() -> None:
    """A watch that has fallen behind the history is not told of the deletions."""
    followed = Followed()
    assert followed.apply({}, b"quorate/jobs/b", is_snapshot=True) == ["a", "b", "workers"]
    assert followed.known == (["a"], {"one"})
    followed.apply({}, b"quorate/jobs/a", is_snapshot=True)
    assert followed.known == ([], set())


@simulate(seeds=1)
async def test_no_job_starts_from_the_view_of_a_watch_that_has_failed(world: World) -> None:
    followed = Followed()
    followed.store.watching.side_effect = Unavailable("no leader")
    with pytest.raises(Unavailable):
        await followed.it.follow()
    assert (followed.known, followed.it.rejoined_at) == (([], set()), -math.inf)


@simulate(seeds=1)
async def test_a_role_needs_one_watch_for_all_jobs_below_its_prefix(world: World) -> None:
    followed = Followed()
    followed.store.readable_below = mock.AsyncMock(return_value=[b"quorate/jobs/a"])
    assert await followed.it._permitted_prefixes() == [b"quorate/jobs/a", b"quorate/jobs/b/"]


@simulate(seeds=1)
async def test_a_worker_whose_clock_is_behind_creates_no_missed_times(world: World) -> None:
    start_service(world)
    world.host("w1").clocks.jump(-3600)

    async def serve() -> None:
        client = AsyncClient()
        client.every(NEVER_S, name="report")(lambda: None)
        await client.run()

    # The job's own loop also compares the clocks, but the registration cannot rely on that.
    with mock.patch.object(Worker, "start"):
        world.host("w1").run(serve)
        await asyncio.sleep(3)
    item = await AsyncClient().get("quorate/jobs/report/state")
    assert item is not None
    assert decode_state(item.value).cursor == pytest.approx(time.time(), abs=5)


def test_a_worker_is_not_ready_until_it_sees_its_own_registration() -> None:
    followed = Followed()
    writes = {it.key: it.value for job in followed.it.jobs.values() for it in job.writes(0)}
    followed.apply(writes, is_snapshot=False)
    assert not followed.it.health.recover.called
    followed.apply({followed.workers + followed.it.id.encode() + b"/2": b""}, is_snapshot=False)
    assert followed.it.health.recover.called


def test_a_worker_may_leave_while_a_job_has_no_state() -> None:
    followed = Followed()
    followed.apply(
        dict.fromkeys([*followed.states, followed.workers + b"one/1"]), is_snapshot=False
    )
    assert followed.known == ([], set())


@simulate(seeds=1)
async def test_a_worker_writes_nothing_once_its_registration_has_expired(world: World) -> None:
    async def catch_up() -> None:
        await asyncio.sleep(1)
        followed.apply({key: None}, is_snapshot=False)

    followed = Followed()
    key = followed.workers + followed.it.id.encode() + b"/2"
    followed.apply({key: b""}, is_snapshot=False)
    followed.it._catch_up = mock.AsyncMock(side_effect=catch_up)
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(followed.it.maintain(), 10)
    assert (followed.it._catch_up.call_count, followed.store.commit.call_count) == (1, 0)


@simulate(seeds=1)
async def test_late_changes_of_a_watch_that_has_failed_are_ignored(world: World) -> None:
    async def fail(_: object) -> None:
        with pytest.raises(Unavailable):
            await followed.it.follow()

    followed = Followed()
    late = Change(2, (KeyEvent(key := followed.workers + b"two/2", Item(key, b"", 2, 2, 1)),))
    watch = mock.Mock(changes=[late], next=mock.AsyncMock(return_value=late))
    followed.it._watches = {b"quorate/jobs/": watch}
    followed.it._presence = mock.Mock(rejoined_at=5, rejoins=2)
    assert (followed.it.rejoined_at, followed.it.rejoins) == (5, 2)
    followed.store.watching.side_effect = Unavailable("no leader")
    followed.store.catch_up = fail
    await followed.it._catch_up()
    assert (followed.known, followed.it.rejoined_at) == (([], set()), -math.inf)
    assert followed.it.rejoins == 0


@simulate(seeds=1)
async def test_a_transaction_is_filled_up_to_its_limit_and_never_empty(world: World) -> None:
    followed = Followed()
    followed.apply({}, is_snapshot=True)  # each job now needs a version and a state
    followed.it._clock.now = time.time
    followed.store.commit = mock.AsyncMock()
    with mock.patch.object(registration, "WRITES_MAX", 3):
        assert await followed.it._write_batch()
    followed.it._outdated.clear()
    assert not await followed.it._write_batch()
    assert [len(call.args[1]) for call in followed.store.commit.call_args_list] == [3]


@simulate(seeds=1)
async def test_an_activation_is_retried_after_an_outage_but_not_for_a_bad_state(
    world: World,
) -> None:
    followed = Followed()
    followed.apply({followed.workers + followed.it.id.encode() + b"/2": b""}, is_snapshot=False)
    job = mock.Mock(must_activate=False, error=None)
    job.activate = mock.AsyncMock(side_effect=[Unavailable("no leader"), bad := ValueError()])
    followed.it._outdated = {job: None}
    await followed.it._activate()  # a newer version has arrived in the meantime
    job.must_activate = True
    with pytest.raises(Unavailable):
        await followed.it._activate()
    await followed.it._activate()
    assert (job.error, job.notify.called, followed.it.health.recover.called) == (bad, True, True)


@pytest.mark.parametrize("progress_s", [0, 1.5])
@simulate(seeds=1)
async def test_the_last_of_many_workers_stores_the_jobs_soon_after_the_others_stop_doing_so(
    world: World, progress_s: float
) -> None:
    followed = Followed()
    ids = [followed.it.id.encode(), *(b"!%d" % number for number in range(20))]
    followed.apply({followed.workers + id + b"/2": b"" for id in ids}, is_snapshot=False)
    waiting = asyncio.create_task(followed.it._wait_for_turn())
    if progress_s:
        await asyncio.sleep(progress_s)
        followed.it._outdated.popitem()
    await waiting
    assert world.now == pytest.approx(4 if progress_s else 2, abs=0.2)


@simulate(seeds=1)
async def test_a_worker_that_is_not_registered_has_no_turn(world: World) -> None:
    followed = Followed()
    waiting = asyncio.create_task(followed.it._wait_for_turn())
    await asyncio.sleep(1)
    followed.it._has_work.set()
    await asyncio.sleep(10)
    assert not waiting.done()
