"""Which status follows from the state of a job and the keys of its locks."""

import asyncio
from functools import partial
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate import Item, JobKind, JobStatus
from quorate.recipes.jobs.operations import observation
from quorate.recipes.jobs.operations.diagnosis import State
from quorate.recipes.jobs.operations.observation import JobLocks, observe
from quorate.recipes.jobs.shards.shard_locks import ShardNote, ShardQueues, lock_name
from quorate.recipes.jobs.status import STABLE_S
from quorate.recipes.jobs.storage.state import (
    WORKER_LOST,
    Attempt,
    Definition,
    DueRun,
    JobState,
    as_datetime,
)
from quorate.recipes.keys.names import key_prefix
from quorate.recipes.locks.shared_keys import SHARED
from quorate.store.api.items import Change, KeyEvent
from quorate.store.api.key_layout import LOCKS_PREFIX
from quorate.store.transports.target import Failover, StoreTarget

NOW = 1000
TOKEN = 5
STORE_ID = 100
SINGLETON = Definition(JobKind.SINGLETON)
SCHEDULE = Definition(JobKind.SCHEDULE, interval_s=10)
GRACE_PERIOD = Failover(is_pending=False, grace_left_s=30, is_renewed=lambda _: False)


def key(lock: str = "job", lease: int = STORE_ID + 1, **fields: Any) -> Item:
    """The key with which the process "a:1" has been holding a lock for 100 s."""
    value = {"host": "a", "pid": 1, "since": NOW - 100, "token": TOKEN} | fields
    return Item(key_prefix(LOCKS_PREFIX, lock) + b"1", msgspec.json.encode(value), 1, 1, 1, lease)


def run_since(seconds: float, token: int = TOKEN, worker: str = "a:1", **fields: Any) -> DueRun:
    started = NOW - seconds
    attempt = Attempt(token, worker, started)
    return DueRun(started, started=started, attempts=1, attempt=attempt, **fields)


def status_of(
    definition: Definition,
    first: Item | None = None,
    *,
    shards: ShardQueues | None = None,
    other_layout: mock.AsyncMock | None = None,
    workers: tuple[str, ...] | None = ("w1",),
    failover: Failover | None = None,
    sees_locks: bool = True,
    cursor: float = NOW,
    **fields: Any,
) -> JobStatus:
    state = JobState("job", definition, 1, cursor, 0, **fields)
    predates_id = partial(StoreTarget.predates_id, mock.Mock())
    target = mock.Mock(
        complete_ids=(), restart_ids=(), predates_id=predates_id, failover=lambda: failover
    )
    locks = JobLocks(first, STORE_ID, shards) if sees_locks else None
    read_other_layout = other_layout or mock.AsyncMock(return_value=None)
    with mock.patch.multiple(
        observation, time=mock.Mock(time=lambda: NOW), key_of_other_layout=read_other_layout
    ):
        core = mock.Mock(namespace="", target=target)
        return asyncio.run(observe(core, state, workers, locks)).status


@pytest.mark.parametrize(
    ("given", "state"),
    [
        ({}, State.IDLE),
        ({"cursor": NOW - 20}, State.NOT_RUNNING),
        ({"cursor": NOW - 20, "first": key()}, State.LOCKED_OUT),
        ({"cursor": NOW - 20, "failover": GRACE_PERIOD}, State.GRACE_PERIOD),
        ({"first": key(), "runs": [run_since(1)]}, State.RUNNING),
        ({"first": key(obstacle="a fence"), "runs": [run_since(1)]}, State.BLOCKED),
        ({"first": key(obstacle="a fence")}, State.IDLE),  # the holder is not the job
        ({"failures": 1}, State.FAILED),
        ({"workers": None}, State.WORKERS_UNKNOWN),
        ({"workers": None, "last_ended": NOW - 1}, State.IDLE),
        ({"sees_locks": False, "last_ended": NOW - 1}, State.WORKERS_UNKNOWN),
        ({"sees_locks": False, "workers": ()}, State.WORKERS_UNKNOWN),
    ],
)
def test_the_state_of_a_scheduled_job(given: dict[str, Any], state: State) -> None:
    assert status_of(SCHEDULE, **given).state == state


def test_a_run_that_waits_for_its_retry_is_found_behind_one_that_has_not_started() -> None:
    failed = DueRun(NOW - 10, started=NOW - 10, attempts=2, error="OSError")
    status = status_of(SCHEDULE, runs=[DueRun(NOW - 20), failed], retry_at=NOW + 1)
    assert (status.state, status.attempt, status.error) == (State.RETRYING, 2, "OSError")


@pytest.mark.parametrize(
    ("lease", "runs", "is_running"),
    [
        (STORE_ID - 1, [run_since(1, worker="renamed:1")], True),  # its token is still right
        (STORE_ID - 1, [DueRun(NOW), run_since(1, token=4)], True),
        (STORE_ID - 1, [run_since(1, token=4, worker="b:1")], False),
        (STORE_ID + 1, [run_since(1, token=4)], False),
    ],
)
def test_only_a_holder_from_before_a_failover_is_recognized_by_its_process(
    lease: int, runs: list[DueRun], is_running: bool
) -> None:
    status = status_of(SINGLETON, key(lease=lease), runs=runs)
    assert (str(status.holder), status.running_since is not None) == ("a:1", is_running)


@pytest.mark.parametrize(
    ("running_s", "failures", "error", "state"),
    [
        (1, 1, WORKER_LOST, State.RUNNING),
        (1, 2, WORKER_LOST, State.FAILED),
        (1, 1, "OSError", State.FAILED),
        (STABLE_S, 1, "OSError", State.RUNNING),
    ],
)
def test_a_restarted_singleton_is_failing_until_it_is_stable_unless_it_has_only_taken_over(
    running_s: float, failures: int, error: str, state: State
) -> None:
    runs = [run_since(running_s)]
    status = status_of(SINGLETON, key(), runs=runs, failures=failures, last_error=error)
    assert status.state == state


@pytest.mark.parametrize(
    ("change", "state"),
    [
        ({}, State.IDLE),
        ({"workers": None}, State.IDLE),
        ({"first": None}, State.NOT_RUNNING),
        ({"owner": "dead"}, State.LOCKED_OUT),
        ({"is_held": False}, State.LOCKED_OUT),
        ({"is_restart_due": True}, State.LOCKED_OUT),
        ({"runs": [run_since(1, token=4)]}, State.LOCKED_OUT),
        ({"is_held": False, "failures": 1, "retry_at": NOW + 1}, State.FAILED),
        ({"failover": GRACE_PERIOD}, State.GRACE_PERIOD),
        ({"failover": GRACE_PERIOD._replace(is_renewed=lambda _: True)}, State.IDLE),
    ],
)
def test_a_singleton_has_returned_only_if_its_live_owner_keeps_the_lock(
    change: dict[str, Any], state: State
) -> None:
    returned = {"first": key(), "owner": "w1", "is_held": True}
    assert status_of(SINGLETON, **returned | change).state == state


def sharded(*notes: ShardNote | None, **given: Any) -> JobStatus:
    """The status of a job whose shards have keys with these notes, or no key."""
    count = len(notes)
    items = [key(lock_name("job", n, count), note=note) for n, note in enumerate(notes) if note]
    queues = ShardQueues("job", count)
    queues.apply(Change(1, tuple(KeyEvent(item.key, item) for item in items)))
    return status_of(Definition.sharded(count), shards=queues, **given)


def failed(restarts_in_s: float) -> ShardNote:
    return ShardNote("w1", failures=2, error="OSError", starts_at=NOW + restarts_in_s)


@pytest.mark.parametrize(
    ("note", "state", "running_s", "failures"),
    [
        (None, State.NOT_RUNNING, None, 0),
        (ShardNote(), State.LOCKED_OUT, None, 0),  # the key of a script
        (ShardNote("w1"), State.RUNNING, 100, 0),
        (ShardNote("w1", has_returned=True), State.IDLE, None, 0),
        (failed(restarts_in_s=1), State.FAILED, None, 2),
        (failed(restarts_in_s=-1), State.FAILED, 1, 2),
        (failed(restarts_in_s=-STABLE_S), State.RUNNING, STABLE_S, 0),
    ],
)
def test_the_status_of_a_shard_follows_from_the_note_in_its_key(
    note: ShardNote | None, state: State, running_s: float | None, failures: int
) -> None:
    """The other shard has returned, so the job has the status of this one."""
    status = sharded(ShardNote("w1", has_returned=True), note)
    since = running_s and as_datetime(NOW - running_s)
    for part in status, status.shards[1]:
        assert (part.state, part.running_since, part.failures) == (state, since, failures)
        assert bool(part.error) == bool(failures)
    assert (status.shards[1].holder is None) == (note is None)


def test_the_key_of_a_shard_that_was_not_renewed_after_a_failover_is_ignored() -> None:
    (shard,) = sharded(ShardNote("w1"), failover=GRACE_PERIOD).shards
    assert (shard.state, shard.holder) == (State.GRACE_PERIOD, None)


@pytest.mark.parametrize(
    ("first", "blocker"),
    [(None, "job/shards-4/0"), (key(permits=SHARED), "job/shards-4/0"), (key(), "job")],
)
def test_a_shard_waits_for_an_exclusive_holder_or_else_for_another_layout(
    first: Item | None, blocker: str
) -> None:
    other_layout = mock.AsyncMock(return_value=key("job/shards-4/0"))
    (shard,) = sharded(None, first=first, other_layout=other_layout).shards
    assert (shard.state, shard.holder) == (State.LOCKED_OUT, None)
    assert repr(blocker) in shard.cause


def test_a_sharded_job_has_no_next_time_even_if_a_former_definition_has_left_a_retry() -> None:
    status = status_of(Definition.sharded(2), sees_locks=False, retry_at=NOW + 1)
    assert status.next_time is None
    assert [shard.state for shard in status.shards] == 2 * [State.WORKERS_UNKNOWN]


def test_other_layouts_are_not_read_while_each_shard_has_a_key() -> None:
    other_layout = mock.AsyncMock(return_value=None)
    sharded(ShardNote("w1"), other_layout=other_layout)
    assert not other_layout.called
