"""Puts a job's status into words, for `quorate jobs`, the dashboard and Django's admin."""

from __future__ import annotations

from typing import Literal

import msgspec

from quorate._util.clock import utc_now
from quorate.recipes.jobs.status import STABLE_S, JobKind, JobStatus

WORKERS_UNKNOWN = "seeing its workers needs the lock permission for all jobs of their program"


class Label(msgspec.Struct, frozen=True):
    """A word for the state of a job, and how much attention that state needs."""

    text: str
    tone: Literal["plain", "accent", "warn", "bad"]


class Summary(msgspec.Struct, frozen=True):
    """What is happening to a job.

    Attributes:
        labels: The states that apply. There is at least one.
        progress: Which attempt a run has reached, if the run is being retried; otherwise empty.
        error: Why the job is failing; empty if it is not.
        is_failing: Whether the latest attempt has failed, and the job has not recovered since.
    """

    labels: list[Label]
    progress: str
    error: str
    is_failing: bool


def summarize(job: JobStatus) -> Summary:
    """Describe what is happening to a job."""
    is_running = job.running_since is not None
    labels = [Label("paused", "warn")] if job.paused else []
    if is_running:
        labels.append(Label("overdue", "bad") if job.overdue else Label("running", "accent"))
    if job.workers == 0:
        labels.append(Label("no worker", "warn"))
    elif job.workers is None and not job.holder:
        labels.append(Label("workers unknown", "warn"))
    progress = ""
    if job.retrying:
        progress = f"attempt {job.attempt} of {job.attempts}{'' if is_running else ' failed'}"
        if not job.paused and job.workers != 0:
            labels.append(Label("retrying", "bad"))
    if has_failed := _has_failed(job):
        labels.append(Label(f"failed {job.failures}×" if job.failures > 1 else "failed", "bad"))
    is_failing = has_failed or job.retrying
    error = job.error if is_failing else ""
    return Summary(labels or [Label("idle", "plain")], progress, error, is_failing)


def _has_failed(job: JobStatus) -> bool:
    if job.kind is not JobKind.SINGLETON or job.running_since is None:
        return job.failures > 0
    # A takeover from a killed process counts as a failure, but the singleton has recovered when it
    # runs again. After several failures in a row, it must first keep running for a while.
    return job.failures > 1 and (utc_now() - job.running_since).total_seconds() < STABLE_S
