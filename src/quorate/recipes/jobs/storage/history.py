"""Finds the runs that have failed, or that can be retried, in the records of a scheduled job.

A run that was retried has several records, of which the newest counts. A record whose `count` is 0
is the error of a former holder, and no outcome. All functions take the records newest first, and do
no I/O.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import islice

from quorate.errors import UsageError
from quorate.recipes.jobs.status import JobKind, RunOutcome, RunRecord, job_argument
from quorate.recipes.jobs.storage.schedule import times_between
from quorate.recipes.jobs.storage.state import COUNT_MAX, LEAP_MAX_S, DueRun, JobState

ROUNDING_S = 1e-5
"""More than a time can change when a record rounds it to microseconds."""


def retryable(kind: JobKind, records: Sequence[RunRecord]) -> list[RunRecord]:
    """Return the newest record of each run that has failed or was skipped, newest first."""
    newest: dict[str, RunRecord] = {}
    for record in records:
        if record.count and kind is JobKind.SCHEDULE:
            newest.setdefault(record.id, record)
    return [record for record in newest.values() if record.outcome is not RunOutcome.DONE]


def open_failures(records: Sequence[RunRecord]) -> list[RunRecord]:
    """Return the failures since which neither their run nor a later one has succeeded.

    The failure of the latest run is the last in the list.
    """
    ranks: dict[str, tuple[datetime, int]] = {}  # two triggers can have the same time
    failures: dict[str, RunRecord] = {}
    for record in reversed(records):
        if not record.count:
            continue
        rank = ranks.setdefault(record.id, (record.scheduled, len(ranks)))
        if record.outcome is RunOutcome.DONE:
            # A failure in the future is from a wrong clock. It would stay open until that time.
            horizon = record.ended + timedelta(seconds=LEAP_MAX_S)
            later = (it for it in failures.values() if ranks[it.id] > rank)
            failures = {it.id: it for it in later if it.scheduled <= horizon}
        elif record.outcome is RunOutcome.FAILED:
            failures[record.id] = record
    return sorted(failures.values(), key=lambda record: ranks[record.id])


def run_to_retry(
    state: JobState, records: Sequence[RunRecord], run_id: str | None, namespace: str
) -> DueRun:
    """Return the run with this id, or else the latest open failure. Raises UsageError."""
    job, argument = state.name, job_argument(state.name, namespace)
    if state.definition.kind is not JobKind.SCHEDULE:
        raise UsageError(
            f"job {job!r} has no schedule, so it has no run to retry; it restarts by itself after "
            f"a failure, or at once with `quorate jobs trigger {argument}`"
        )
    listed = f"`quorate jobs show {argument}` lists the runs that can be retried"
    if run_id is None:
        # This never moves on to an older run, because the success of the latest one closes all
        # failures before it. A caller that has got no response can therefore ask again.
        if not (state.failures and (failures := open_failures(records))):
            raise UsageError(
                f"the history of job {job!r} has no failed run since its last success; to retry "
                f"an earlier or a skipped run, pass its id; {listed}"
            )
        run_id = failures[-1].id
    for record in records:
        if (run := _run_in(state, record, run_id)) is not None:
            # The newest record decides. Going on to an older failure would repeat finished work.
            if record.outcome is RunOutcome.DONE:
                raise UsageError(f"run {run_id!r} is done, so it cannot be retried; {listed}")
            return run
    if state.has_queued(run_id):
        raise UsageError(f"run {run_id!r} has no outcome yet; it is running or waiting")
    raise UsageError(f"the history of job {job!r} has no run {run_id!r}; {listed}")


def was_repeated(state: JobState, added: Sequence[RunRecord], run_id: str) -> bool:
    """Return whether a run was queued again, given the records added since an operator chose it."""
    # Another operator may have been faster, or the response to this one's write was lost. A worker
    # may even have ended the run since. If it has failed again, it looks ready for another retry.
    return state.has_queued(run_id) or any(it.count and it.id == run_id for it in added)


def _run_in(state: JobState, record: RunRecord, run_id: str) -> DueRun | None:
    """Return the run with this id, if `record` is an outcome of it."""
    if not record.count:
        return None
    first = record.scheduled.timestamp()
    runs = [DueRun(first, record.id.rpartition("/")[2] if record.triggered else "")]
    if record.last_scheduled is not None and run_id != record.id:
        last = record.last_scheduled.timestamp()
        runs = [DueRun(last)]
        # Ids are ordered like their minutes, and listing the times of all records would be slow.
        if _minute(record.id) <= _minute(run_id) <= _minute(state.id_of(runs[0])):
            between = times_between(state.schedule, first - ROUNDING_S, last + ROUNDING_S)
            times = list(islice(between, COUNT_MAX))
            if len(times) == record.count and times[0] < first + ROUNDING_S:  # the same schedule
                runs += map(DueRun, times)
    return next((run for run in runs if state.id_of(run) == run_id), None)


def _minute(run_id: str) -> str:
    return run_id.rpartition("/")[2][: len("2026-05-01T03:00")]
