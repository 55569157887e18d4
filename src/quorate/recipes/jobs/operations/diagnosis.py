"""Says what state a job or a shard is in, and why. This module does no I/O.

The log, health, `quorate jobs`, the doctor and the dashboard all show the answer of `diagnose`.
It names a cause only if that is among the facts that were read, and never infers one from the time
that has passed. A job that waits for a minute may be behind a holder, or in a grace period.
"""

import enum
import math
import re
from collections import defaultdict
from itertools import groupby
from typing import NamedTuple

from quorate.recipes.jobs.status import STABLE_S, JobStatus, job_argument
from quorate.recipes.jobs.storage.state import WORKER_LOST
from quorate.recipes.locks.fencing import waits
from quorate.recipes.locks.queue_entries import Holder

SECOND_LOOK_S = 3.0
"""How long a state in `MAY_PASS` must last to be a problem. A takeover takes up to 2 s."""
_POOL_TIMEOUT = re.compile(r"couldn't get a connection after|QueuePool limit of size")
"""The messages of psycopg's pool, which Django passes on in its own class, and of SQLAlchemy's."""


class State(enum.StrEnum):
    """The states of a job or a shard. A sharded job has the first one that any shard has."""

    OVERDUE = "overdue"
    PAUSED = "paused"
    NO_WORKER = "no worker"
    BLOCKED = "blocked"
    GRACE_PERIOD = "grace period"
    LOCKED_OUT = "locked out"
    NOT_RUNNING = "not running"
    RETRYING = "retrying"
    FAILED = "failed"
    WORKERS_UNKNOWN = "workers unknown"
    RUNNING = "running"
    IDLE = "idle"


MAY_PASS = frozenset({State.LOCKED_OUT, State.NOT_RUNNING})
"""The states through which healthy work passes whenever it starts, or changes its worker."""


class Diagnosis(NamedTuple):
    """A state, with its cause and its remedy. Both are empty if the work is running or idle."""

    state: State
    cause: str = ""
    remedy: str = ""


class HeldLock(NamedTuple):
    """A lock with its holder."""

    name: str
    holder: Holder


class Work(NamedTuple):
    """The facts about one shard, or about a job that has no shards.

    Attributes:
        shard: The number of the shard, if it is one.
        lock: The lock that the work needs, or that keeps it from starting, if that is held.
        running_s: For how long the function has been running; None if it is not.
        is_due: Whether the function should have started, and has not.
        has_returned: Whether the function of a singleton or a shard has returned.
        ended_s: How long ago a scheduled job has ended a run.
        is_overdue: Whether the worker has reported that the run takes too long.
        obstacle: What the worker has reported about a fence at which the function waits.
        error: The latest failure, unless the work has recovered since.
        is_retrying: Whether that was the failure of an attempt, and the run has more.
        probation_s: How long a singleton or a shard must run to recover from that failure.
    """

    shard: int | None = None
    lock: HeldLock | None = None
    running_s: float | None = None
    is_due: bool = False
    has_returned: bool = False
    ended_s: float = math.inf
    is_overdue: bool = False
    obstacle: str = ""
    error: str = ""
    is_retrying: bool = False
    probation_s: float = 0.0

    @property
    def has_succeeded(self) -> bool:
        """Whether a singleton or a shard has returned, or has been running for long enough."""
        # The start is from another host's clock. If that is an hour ahead, so is the start.
        is_stable = abs(self.running_s or 0.0) >= max(STABLE_S, self.probation_s)
        return self.has_returned or (is_stable and not self.obstacle)


class Facts(NamedTuple):
    """What was read about a job.

    Attributes:
        name: The name of the job.
        namespace: The namespace of the reader, for the commands in remedies.
        work: One entry for each shard, or a single one. Empty if the user may not read the locks.
        is_paused: Whether an operator has paused the job.
        workers: The number of registered workers; None if the user may not see them.
        time_limit_s: The time limit of a run, if there is one.
        grace_left_s: For how long the store grants no new lock, after a failover.
        is_unused: Whether the database has restarted, and no program has used the store since.
        has_schedule: Whether it is a scheduled job, whose failed runs can be retried.
    """

    name: str
    namespace: str
    work: tuple[Work, ...] = ()
    is_paused: bool = False
    workers: int | None = None
    time_limit_s: float | None = None
    grace_left_s: float = 0.0
    is_unused: bool = False
    has_schedule: bool = False


def diagnose(facts: Facts, work: Work | None = None) -> Diagnosis:
    """Return the state of a job, or of one part of its `work`, with the cause and the remedy."""
    if work is not None or not facts.work:
        return _diagnose_work(facts, work)
    groups = defaultdict[Diagnosis, list[int | None]](list)
    for part in facts.work:
        groups[_diagnose_work(facts, part)].append(part.shard)
    worst = min(groups, key=lambda diagnosis: list(State).index(diagnosis.state))
    shards = [shard for shard in groups[worst] if shard is not None]
    if worst.cause and shards and len(groups) > 1:
        return worst._replace(cause=name_shards(shards, worst.cause))
    return worst


def _diagnose_work(facts: Facts, work: Work | None) -> Diagnosis:
    job = job_argument(facts.name, facts.namespace)
    if work and work.is_overdue and work.lock:
        return overdue(str(work.lock.holder), facts.time_limit_s, job)
    if facts.is_paused:
        remedy = f"resume it with `quorate jobs resume {job}`"
        return Diagnosis(State.PAUSED, "paused by an operator", remedy)
    if facts.workers == 0 or facts.is_unused:
        return _without_worker(facts, job)
    if work is None:
        return _WORKERS_UNKNOWN
    if work.obstacle:
        return Diagnosis(State.BLOCKED, work.obstacle, waits.REMEDY)
    if work.is_due:
        return _waiting(facts, work, job)
    if work.error:
        return failure(
            work.error, job, has_schedule=facts.has_schedule, is_retrying=work.is_retrying
        )
    if work.running_s is not None:
        return Diagnosis(State.RUNNING)
    # Between two runs nobody holds the lock, so only a recent run shows that a worker is alive.
    if facts.workers is None and not (work.has_returned or work.ended_s < STABLE_S):
        return _WORKERS_UNKNOWN
    return Diagnosis(State.IDLE)


_WORKERS_UNKNOWN = Diagnosis(
    State.WORKERS_UNKNOWN,
    "may have no worker, because this user may not see them",
    "seeing its workers needs the lock permission for all jobs of their program",
)


def _without_worker(facts: Facts, job: str) -> Diagnosis:
    cause = "has no worker, so it does not run"
    if facts.is_unused and facts.workers != 0:
        cause = "has had no worker since the database was restarted, failed over or restored"
    return Diagnosis(
        State.NO_WORKER,
        cause,
        "start a process that registers the job, for example with `quorate worker` or, in Django, "
        "`manage.py quorate_worker`; if the job was removed or renamed, "
        f"run `quorate jobs forget {job}`",
    )


def _waiting(facts: Facts, work: Work, job: str) -> Diagnosis:
    if facts.grace_left_s:
        return Diagnosis(
            State.GRACE_PERIOD,
            "cannot start during the grace period after a crash, a failover or a restore of the "
            f"database, which ends in {math.ceil(facts.grace_left_s)} s",
            "wait; the work then starts by itself",
        )
    if work.lock is not None:
        return Diagnosis(
            State.LOCKED_OUT,
            f"cannot start while {work.lock.holder} holds the lock {work.lock.name!r}",
            "let that process finish, or stop it. If it uses the lock for something else, rename "
            "the job or the lock",
        )
    if facts.workers is None:
        remedy = f"check that a worker is running; {_WORKERS_UNKNOWN.remedy}"
    else:
        remedy = (
            "check that the workers have enough CPU time, and what their health reports. If an "
            f"earlier call hangs, restart its worker, or run `quorate jobs trigger {job}`"
        )
    cause = "did not start, although nobody holds the lock; the cause is unknown"
    return Diagnosis(State.NOT_RUNNING, cause, remedy)


# A worker knows of the next two before the store does, and reports them at once.


def failure(error: str, job: str, *, has_schedule: bool, is_retrying: bool = False) -> Diagnosis:
    """Return the diagnosis of work that has failed. `job` is its `job_argument`."""
    is_lost = error.endswith(WORKER_LOST)
    remedy = f"see the traceback in the worker's log, and the runs in `quorate jobs show {job}`"
    if _POOL_TIMEOUT.search(error):
        remedy = (
            "each running job and each shard keeps a database connection until its function ends, "
            "so make the pool larger than their number in one process, plus what requests need; "
            f"{remedy}"
        )
    if has_schedule:
        remedy += (
            ". If a run has no attempts left, correct the cause, and finish that run with "
            f"`quorate jobs retry {job}`"
        )
    return Diagnosis(
        State.RETRYING if is_retrying else State.FAILED,
        f"failed, because {WORKER_LOST}" if is_lost else f"failed with {error}",
        remedy,
    )


def overdue(process: str, time_limit_s: float | None, job: str) -> Diagnosis:
    """Return the diagnosis of a run that takes too long. `job` is its `job_argument`."""
    return Diagnosis(
        State.OVERDUE,
        f"is still running in {process}, and is delaying the next run"
        if time_limit_s is None
        else f"has exceeded its time limit of {time_limit_s:g} s in {process}",
        "if the run hangs, restart that process, or let another one take over with "
        f"`quorate locks --break {job}`, and give blocking calls a timeout. If it is only slow, "
        "set a higher time_limit or a longer interval",
    )


def waiting_work(job: JobStatus) -> set[object]:
    """Identify the work that is in a state of `MAY_PASS`, so that a later look can recognize it."""
    if job.shards:
        return {shard.shard for shard in job.shards if shard.state in MAY_PASS}
    return {(job.next_time, job.attempt)} if job.state in MAY_PASS else set()


def name_shards(shards: list[int], cause: str) -> str:
    """Say which shards have a cause, as in "shards 0-3, 7 failed with KeyError"."""
    return f"shard{'s' if shards[1:] else ''} {as_ranges(shards)} {cause}"


def as_ranges(numbers: list[int]) -> str:
    """Format ascending numbers as in "0-3, 7"."""
    streaks = groupby(enumerate(numbers), lambda pair: pair[1] - pair[0])
    ranges = ([number for _, number in streak] for _, streak in streaks)
    return ", ".join(f"{each[0]}-{each[-1]}" if each[1:] else str(each[0]) for each in ranges)
