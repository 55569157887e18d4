"""The status of a job and the records of its runs, as operators see them."""

from __future__ import annotations

from datetime import datetime
from enum import StrEnum

import msgspec

from quorate.service.client.recipes.lock_queue import Holder


class JobKind(StrEnum):
    """How a job is started.

    Attributes:
        SINGLETON: It runs all the time, in one process.
        SCHEDULE: It runs at the times of a cron expression or of an interval.
    """

    SINGLETON = "singleton"
    SCHEDULE = "schedule"


class RunOutcome(StrEnum):
    """How a run has ended.

    Attributes:
        DONE: The function has returned, or a singleton was stopped in good order.
        FAILED: The last attempt raised, exceeded its time limit or lost its worker.
        SKIPPED: The function was not started.
    """

    DONE = "done"
    FAILED = "failed"
    SKIPPED = "skipped"


class RunRecord(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The outcome of a run, or of several consecutive times that were skipped. Times are in UTC.

    Attributes:
        id: The `JobRun.id` that the function was given, or would have been given.
        scheduled: When the run was due. For a singleton, when it started.
        started: When its first attempt started; None if it was skipped.
        ended: When the outcome was recorded.
        attempts: How many attempts it has used.
        worker: The process of the last attempt, as "host:pid"; empty if it was skipped.
        outcome: Whether it is done, has failed or was skipped.
        reason: The error, or why it was skipped or stopped; otherwise empty.
        triggered: Whether `jobs.trigger` asked for it, and not the schedule.
        count: How many scheduled times the record stands for. Counting stops at 10,000.
        last_scheduled: The last of these times if there are several; otherwise None.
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


class JobStatus(msgspec.Struct, frozen=True, kw_only=True):
    """A singleton or scheduled job, as `jobs` lists it. Times are in UTC.

    Attributes:
        name: The name of the job.
        kind: Whether it is a singleton or has a schedule.
        schedule: The cron expression, or text such as "every 300 s"; empty for a singleton.
        tz: The time zone of the schedule.
        paused: Whether `jobs.pause` is in effect.
        workers: How many processes have the job. One that has died counts until its ttl ends.
        holder: The process that holds the job's lock, which has the same name, if any.
        running_since: When the present attempt started; None if the function is not running.
        overdue: Whether the present attempt has exceeded its time limit or, if it has none, has
            lasted beyond the next scheduled time.
        next_time: When a run or another attempt is due next. It lies in the past if no worker was
            free to start it. None for a paused job, and for a singleton unless it has just failed.
        last_run: The latest record, if any.
        failures: How many runs in a row have failed. Skipped ones do not count.
    """

    name: str
    kind: JobKind
    schedule: str
    tz: str
    paused: bool
    workers: int
    holder: Holder | None
    running_since: datetime | None
    overdue: bool = False
    next_time: datetime | None
    last_run: RunRecord | None
    failures: int
