"""Puts a job's status into words, for `quorate jobs`, the dashboard and Django's admin."""

from collections import defaultdict
from itertools import groupby
from typing import Literal

import msgspec

from quorate._util.clock import utc_now
from quorate.recipes.jobs.status import STABLE_S, JobKind, JobStatus, ShardStatus

WORKERS_UNKNOWN = "seeing its workers needs the lock permission for all jobs of their program"


class Label(msgspec.Struct, frozen=True):
    """A word for the state of a job, and how much attention that state needs."""

    text: str
    tone: Literal["plain", "accent", "warn", "bad"]


_IDLE = Label("idle", "plain")
_RUNNING = Label("running", "accent")


class ShardGroup(msgspec.Struct, frozen=True):
    """The shards of a job that have the same owner, state and error.

    Attributes:
        owner: The process, as "host:pid"; empty if the shards have none.
        label: The state of the shards.
        count: How many shards the group has.
        shards: Their numbers, as in "0-3, 7".
        error: Why they are failing; empty if they are not.
    """

    owner: str
    label: Label
    count: int
    shards: str
    error: str


class Summary(msgspec.Struct, frozen=True):
    """What is happening to a job.

    Attributes:
        labels: The states that apply. There is at least one.
        progress: Which attempt a run that is being retried has reached, or how many shards are
            running; otherwise empty.
        error: Why the job is failing; empty if it is not.
        is_failing: Whether the latest attempt has failed, and the job has not recovered since.
        shard_groups: The shards of a sharded job, by owner.
    """

    labels: list[Label]
    progress: str
    error: str
    is_failing: bool
    shard_groups: list[ShardGroup]


def summarize(job: JobStatus) -> Summary:
    """Describe what is happening to a job."""
    is_running = job.running_since is not None
    labels = [Label("paused", "warn")] if job.paused else []
    if is_running:
        labels.append(Label("overdue", "bad") if job.overdue else _RUNNING)
    owned = sum(shard.holder is not None for shard in job.shards)
    is_unknown = job.workers is None and not (job.holder or owned)
    if job.workers == 0:
        labels.append(Label("no worker", "warn"))
    elif is_unknown:
        labels.append(Label("workers unknown", "warn"))
    elif owned < len(job.shards) and not job.paused:
        labels.append(Label("incomplete", "warn"))
    progress, shards = "", () if is_unknown else job.shards
    if shards:
        running = sum(shard.running_since is not None for shard in shards)
        progress = f"{running} of {len(shards)} running"
    if job.retrying:
        progress = f"attempt {job.attempt} of {job.attempts}{'' if is_running else ' failed'}"
        if not job.paused and job.workers != 0:
            labels.append(Label("retrying", "bad"))
    if job.kind is JobKind.SINGLETON:
        has_failed = any(map(_is_failing, job.shards or [job]))
    else:
        has_failed = job.failures > 0
    if has_failed:
        labels.append(_failed(job.failures))
    is_failing = has_failed or job.retrying
    error = job.error if is_failing else ""
    return Summary(labels or [_IDLE], progress, error, is_failing, _groups_of(shards))


def _failed(failures: int) -> Label:
    return Label(f"failed {failures}×" if failures > 1 else "failed", "bad")


def _groups_of(shards: tuple[ShardStatus, ...]) -> list[ShardGroup]:
    groups = defaultdict[tuple[str, Label, str], list[int]](list)
    for shard in shards:
        if shard.holder is None:
            key = "", Label("no owner", "warn"), ""
        elif _is_failing(shard):
            key = str(shard.holder), _failed(shard.failures), shard.error
        else:
            key = str(shard.holder), _RUNNING if shard.running_since else _IDLE, ""
        groups[key].append(shard.shard)
    return [
        ShardGroup(owner, label, len(numbers), as_ranges(numbers), error)
        for (owner, label, error), numbers in sorted(groups.items(), key=lambda item: item[0][0])
    ]


def as_ranges(numbers: list[int]) -> str:
    """Format ascending numbers as in "0-3, 7"."""
    streaks = groupby(enumerate(numbers), lambda pair: pair[1] - pair[0])
    ranges = ([number for _, number in streak] for _, streak in streaks)
    return ", ".join(f"{each[0]}-{each[-1]}" if each[1:] else str(each[0]) for each in ranges)


def _is_failing(job: JobStatus | ShardStatus) -> bool:
    """Return whether a singleton or a shard has failed, and has not recovered since."""
    if job.running_since is None:
        return job.failures > 0
    # A takeover from a killed process counts as a failure, but the singleton has recovered when it
    # runs again. After several failures in a row, it must first keep running for a while.
    return job.failures > 1 and (utc_now() - job.running_since).total_seconds() < STABLE_S
