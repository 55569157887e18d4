"""The status of a job and the records of its runs, as operators see them."""

from datetime import datetime
from enum import StrEnum

import msgspec

from quorate._platform import shell
from quorate._util.decoding import TIMESTAMP_MAX
from quorate.recipes.locks.queue_entries import Holder

STABLE_S = 15.0
"""The least time for which a singleton or a shard must run before it counts as recovered."""
SLOW_FAILURE_S = 60.0, 900.0
"""A call that fails within this time has never worked. The second applies to repeated failures."""


def probation_after(failed_s: float, *, is_repeated: bool) -> float:
    """Return how long a call must run to recover from a failed one, besides `STABLE_S`.

    Args:
        failed_s: How long the failed call has lasted.
        is_repeated: Whether the call before it has failed too.
    """
    # A shard that waits 30 s for a connection, and then fails, would otherwise recover 15 s after
    # each start. But one that fails once after a week must not count as failing for two weeks.
    return 2 * failed_s if 0 < failed_s <= SLOW_FAILURE_S[is_repeated] else 0.0


class JobKind(StrEnum):
    """How a job is started.

    Attributes:
        SINGLETON: The job runs continuously: in one process, or in one for each of its shards.
        SCHEDULE: The job runs at the times of a cron expression or at a fixed interval.
    """

    SINGLETON = "singleton"
    SCHEDULE = "schedule"


class RunOutcome(StrEnum):
    """The outcome of a run.

    Attributes:
        DONE: The function returned, or a singleton was shut down gracefully.
        FAILED: The last attempt raised, exceeded its time limit or lost its worker.
        SKIPPED: The function was not started.
    """

    DONE = "done"
    FAILED = "failed"
    SKIPPED = "skipped"


class RunRecord(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The outcome of a run, or of several consecutive runs that were skipped. Times are in UTC.

    Attributes:
        id: The `JobRun.id` that the function was given, or would have been given.
        scheduled: When the run was due. For a singleton, when it started.
        started: When the first attempt started; None if the run was skipped.
        ended: When the outcome was recorded.
        attempts: The number of attempts used.
        worker: The process of the last attempt, as "host:pid"; empty if the run was skipped.
        outcome: Whether the run succeeded, failed or was skipped.
        reason: The exception, or why the run was skipped or stopped; otherwise empty. Further
            lines have the errors of earlier attempts: the last ten that differ.
        triggered: Whether `jobs.trigger` or `run_at_start` requested the run.
        count: How many scheduled times the record stands for. Counting stops at 10,000. It is 0
            for the error of a call that ended without its lock, which is not an outcome.
        last_scheduled: The last scheduled time if the record stands for several; otherwise None.
    """

    id: str
    scheduled: datetime
    started: datetime | None = None
    ended: datetime
    attempts: int = 0
    worker: str = ""
    outcome: RunOutcome
    reason: str = ""
    triggered: bool = False
    count: int = 1
    last_scheduled: datetime | None = None

    def __post_init__(self) -> None:
        # This also runs when a stored record is decoded, and makes it invalid. A time without a
        # zone, or in the year 1, would otherwise raise in whichever listing computes with it.
        for time in (self.scheduled, self.started, self.ended, self.last_scheduled):
            if time and not (time.tzinfo and 0 <= time.timestamp() <= TIMESTAMP_MAX):
                raise ValueError(f"time must have a time zone and a plausible year, got {time}")


class ShardStatus(msgspec.Struct, frozen=True, kw_only=True):
    """One shard of a sharded job. Times are in UTC.

    Attributes:
        shard: The number of the shard, from 0.
        holder: The process that owns the shard, if any.
        running_since: About when the function started; None if it is not running. With a holder,
            that means that the function has returned, or is waiting to restart after a failure.
        failures: How many times in a row the function has failed, in whichever process. It is 0
            again once the function has run for 15 seconds.
        error: The latest of those failures; otherwise empty.
        state: A word for what is happening to the shard; see `JobStatus`.
        cause: Why the shard is not working; empty if it is running or idle.
    """

    shard: int
    holder: Holder | None = None
    running_since: datetime | None = None
    failures: int = 0
    error: str = ""
    state: str = ""
    cause: str = ""


class JobStatus(msgspec.Struct, frozen=True, kw_only=True):
    """A singleton, sharded job or scheduled job, as `jobs` lists it. Times are in UTC.

    Attributes:
        name: The name of the job.
        kind: Whether it is a singleton or has a schedule.
        schedule: The cron expression, or text such as "every 300 s"; empty for a singleton.
        tz: The time zone of the schedule.
        paused: Whether `jobs.pause` is in effect.
        workers: The number of registered workers. A dead worker counts until its lease expires.
            None if the number is unknown, which happens when the user has permission to see only
            some of a program's jobs.
        holder: The process that holds the job's lock, if any. The lock has the job's name.
        running_since: When the current attempt started; None if the function is not running.
        overdue: Whether the current attempt has exceeded its time limit or, if the job has none,
            has lasted beyond the next scheduled time.
        next_time: When the next run or retry is due. The time is in the past if no worker was
            available to start the run. It is None for a paused job. A singleton has a next time
            only if it has just failed.
        last_run: The newest record whose `count` is not 0, if there is one.
        failures: The number of consecutive failed runs. Skipped runs are not counted. A scheduled
            job's failure counts until that run or a later one succeeds.
        modules: The modules in which the registered workers define the job's function, sorted.
        attempt: The number of the latest attempt of a run that has no outcome yet; otherwise 0.
        attempts: How many attempts a run may use.
        retrying: Whether an attempt of that run has failed.
        error: Why that attempt has failed, or else why the last run that was started has failed.
            It is empty once that run or a later one has succeeded.
        shards: The shards of a sharded job, in order; empty for any other job. Such a job is
            running if any shard is, and has the `failures` and the `error` of its worst shard.
        state: A word for what is happening to the job: "running", "idle", "overdue", "paused",
            "no worker", "blocked", "grace period", "locked out", "not running", "retrying",
            "failed" or "workers unknown". A sharded job has the state of its worst shard.
        cause: Why the job is not working, in the words of the log, of health and of the doctor.
            It is empty if the job is running or idle.
        remedy: Human-readable advice on what to do about that cause.
    """

    name: str
    kind: JobKind
    schedule: str
    tz: str
    paused: bool
    workers: int | None
    holder: Holder | None
    running_since: datetime | None
    overdue: bool = False
    next_time: datetime | None
    last_run: RunRecord | None
    failures: int
    modules: tuple[str, ...] = ()
    attempt: int = 0
    attempts: int = 1
    retrying: bool = False
    error: str = ""
    shards: tuple[ShardStatus, ...] = ()
    state: str = ""
    cause: str = ""
    remedy: str = ""


def job_argument(name: str, namespace: str) -> str:
    """The words that select a job on the command line, for the remedy in a message."""
    return shell.join([name, "--namespace", namespace] if namespace else [name])
