"""Finds the jobs that keep failing, hang, or have no worker."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Iterator

from quorate.service.admin.doctor.cluster import Finding
from quorate.service.api.errors import RequestFailed
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.jobs.status import JobStatus, RunOutcome
from quorate.service.location import Where

FAILURES_MIN = 2
"""How many runs in a row must fail. A single failure may be the crash of one worker."""


async def examine_jobs(where: Where) -> list[Finding]:
    """Return the problems of the jobs in a store."""
    try:
        async with AsyncClient(where) as client:
            return list(diagnose_jobs(await client.jobs.list()))
    except RequestFailed as error:
        return [Finding(f"the jobs could not be checked: {error}", "try `quorate jobs`")]


def diagnose_jobs(jobs: Iterable[JobStatus]) -> Iterator[Finding]:
    """The problems of all jobs. Of a paused job, only a run that hangs is a problem."""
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
        f"job {job.name!r} seems to hang: it has been running in {job.holder.host}:"
        f"{job.holder.pid} since {job.running_since:%Y-%m-%d %H:%M:%S} UTC, and holds up later "
        "runs",
        "restart that process, or let another one take over while it runs on: "
        f"`quorate locks --break {shlex.quote(job.name)}`. Give the job a time_limit, and its "
        "blocking calls a timeout",
    )


def _without_worker(job: JobStatus) -> Finding:
    return Finding(
        f"job {job.name!r} has no worker, so it does not run",
        "start a process that has it, for example with `quorate worker`; if it was removed or "
        f"renamed: `quorate jobs forget {shlex.quote(job.name)}`",
    )


def _failing(job: JobStatus) -> Finding:
    last = job.last_run
    error = f": {last.reason}" if last and last.outcome is RunOutcome.FAILED else ""
    name = shlex.quote(job.name)
    return Finding(
        f"job {job.name!r} has failed {job.failures} times in a row{error}",
        f"`quorate jobs show {name}` names the workers, whose logs have the tracebacks. After a "
        f"fix, try it with `quorate jobs trigger {name}`",
    )
