"""Finds the jobs that keep failing, hang, or have no worker."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Iterator

from quorate.service.admin.doctor.findings import Finding, FindingCode
from quorate.service.api.errors import RequestFailed
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.jobs.status import JobStatus, RunOutcome
from quorate.service.location import Where

FAILURES_MIN = 2
"""The number of consecutive failures that is reported. One may be just a crashed worker."""


async def examine_jobs(where: Where) -> list[Finding]:
    """Return the problems of the jobs in a store."""
    try:
        async with AsyncClient(where) as client:
            return list(diagnose_jobs(await client.jobs.list()))
    except RequestFailed as error:
        problem = f"the jobs could not be checked: {error}"
        return [Finding(FindingCode.JOBS_UNAVAILABLE, problem, "run `quorate jobs`")]


def diagnose_jobs(jobs: Iterable[JobStatus]) -> Iterator[Finding]:
    """Yield the problems of all jobs. A paused job is reported only if a run hangs."""
    for job in jobs:
        if job.overdue:
            yield _hanging(job)
        if job.paused:
            continue
        if not job.workers:
            yield _without_worker(job)
        elif job.failures >= FAILURES_MIN:
            yield _failing(job)


def _hanging(job: JobStatus) -> Finding:
    assert job.holder is not None
    return Finding(
        FindingCode.JOB_OVERDUE,
        f"job {job.name!r} seems to hang: it has been running in {job.holder.host}:"
        f"{job.holder.pid} since {job.running_since:%Y-%m-%d %H:%M:%S} UTC, and is blocking later "
        "runs",
        "restart that process, or let another one take over while it keeps running, with "
        f"`quorate locks --break {shlex.quote(job.name)}`. Give the job a time_limit, and its "
        "blocking calls a timeout",
    )


def _without_worker(job: JobStatus) -> Finding:
    return Finding(
        FindingCode.JOB_WITHOUT_WORKER,
        f"job {job.name!r} has no worker, so it does not run",
        "start a process that registers the job, for example with `quorate worker`; if the job "
        f"was removed or renamed, run `quorate jobs forget {shlex.quote(job.name)}`",
    )


def _failing(job: JobStatus) -> Finding:
    last = job.last_run
    error = f": {last.reason}" if last and last.outcome is RunOutcome.FAILED else ""
    name = shlex.quote(job.name)
    return Finding(
        FindingCode.JOB_FAILING,
        f"job {job.name!r} has failed {job.failures} times in a row{error}",
        f"`quorate jobs show {name}` names the workers, whose logs have the tracebacks. After a "
        f"fix, test the job with `quorate jobs trigger {name}`",
    )
