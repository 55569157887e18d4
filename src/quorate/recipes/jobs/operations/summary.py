"""Puts a job's status into words, for `quorate jobs`, the dashboard and Django's admin."""

from collections import defaultdict
from typing import Literal

import msgspec

from quorate.recipes.jobs.operations.diagnosis import State, as_ranges
from quorate.recipes.jobs.status import JobKind, JobStatus, RunOutcome, ShardStatus

type Tone = Literal["plain", "accent", "warn", "bad"]

_TONES: dict[str, Tone] = {
    State.IDLE: "plain",
    State.RUNNING: "accent",
    **dict.fromkeys((State.OVERDUE, State.BLOCKED, State.RETRYING, State.FAILED), "bad"),
}


class Label(msgspec.Struct, frozen=True):
    """A word for the state of a job, and how much attention that state needs."""

    text: str
    tone: Tone


class ShardGroup(msgspec.Struct, frozen=True):
    """The shards of a job that have the same owner, state and cause.

    Attributes:
        owner: The process, as "host:pid"; empty if the shards have none.
        label: The state of the shards.
        count: How many shards the group has.
        shards: Their numbers, as in "0-3, 7".
        cause: Why they are not working; empty if they are.
    """

    owner: str
    label: Label
    count: int
    shards: str
    cause: str


class Summary(msgspec.Struct, frozen=True):
    """What is happening to a job.

    Attributes:
        labels: The states that apply. There is at least one.
        progress: Which attempt a run that is being retried has reached, or how many shards are
            running; otherwise empty.
        remarks: Why the job is not working, and its latest error if that is not the cause.
        is_failing: Whether the latest attempt has failed, and the job has not recovered since.
        can_trigger: Whether a trigger would have an effect.
        shard_groups: The shards of a sharded job, by owner.
        last_outcome: How the latest run has ended; empty if there is none.
    """

    labels: list[Label]
    progress: str
    remarks: list[str]
    is_failing: bool
    can_trigger: bool
    shard_groups: list[ShardGroup]
    last_outcome: str


def summarize(job: JobStatus) -> Summary:
    """Lay out the diagnosis in a job's status, with the other facts that apply."""
    is_running = job.running_since is not None
    is_failure = job.state in (State.FAILED, State.RETRYING)
    # A singleton that runs again keeps its count of failures for a while after it has recovered.
    has_recovered = job.kind is JobKind.SINGLETON and is_running and not (is_failure or job.shards)
    has_failed = job.failures > 0 and not has_recovered
    states = {
        State.PAUSED: job.paused,
        State.RUNNING: is_running and not job.overdue,
        job.state: job.state != State.FAILED,
    }
    labels = [_label(state) for state, applies in states.items() if applies]
    if has_failed:
        labels.append(_label(State.FAILED, job.failures))
    progress = ""
    if job.retrying:
        progress = f"attempt {job.attempt} of {job.attempts}{'' if is_running else ' failed'}"
    shards = () if job.state == State.WORKERS_UNKNOWN else job.shards
    if shards:
        running = sum(shard.running_since is not None and not shard.failures for shard in shards)
        progress = f"{running} of {len(shards)} running"
    is_failing = has_failed or job.retrying
    remarks = [job.cause] if job.cause else []
    if is_failing and not is_failure and job.error:
        remarks.append(f"the latest error: {job.error}")
    groups, outcome = _groups_of(shards), _last_outcome(job)
    return Summary(labels, progress, remarks, is_failing, _can_trigger(job), groups, outcome)


def _last_outcome(job: JobStatus) -> str:
    if job.last_run is None:
        return ""
    if job.last_run.outcome is not RunOutcome.FAILED:
        return job.last_run.outcome
    is_back = not job.failures if job.shards else job.kind is JobKind.SINGLETON
    word = "restarted" if is_back and job.running_since is not None else "failed"
    return f"{word} {job.failures}×" if job.failures > 1 else word


def _label(state: str, failures: int = 0) -> Label:
    count = f" {failures}×" if state == State.FAILED and failures > 1 else ""
    return Label(f"{state}{count}", _TONES.get(state, "warn"))


def _can_trigger(job: JobStatus) -> bool:
    if job.kind is JobKind.SCHEDULE:
        return True
    # A trigger restarts a function that has returned, or that waits after a failure. It also lets
    # the work start beside a call that hangs, which only a worker can have.
    parts: tuple[JobStatus | ShardStatus, ...] = job.shards or (job,)
    states = {part.state for part in parts if part.running_since is None}
    may_hang = bool(job.workers) and State.NOT_RUNNING in states
    return may_hang or not states.isdisjoint({State.IDLE, State.FAILED})


def _groups_of(shards: tuple[ShardStatus, ...]) -> list[ShardGroup]:
    groups = defaultdict[tuple[str, Label, str], list[int]](list)
    for shard in shards:
        label = _label(shard.state, shard.failures)
        groups[str(shard.holder or ""), label, shard.cause].append(shard.shard)
    return [
        ShardGroup(owner, label, len(numbers), as_ranges(numbers), cause)
        for (owner, label, cause), numbers in sorted(groups.items(), key=lambda item: item[0][0])
    ]
