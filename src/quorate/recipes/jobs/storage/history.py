"""Finds the runs that have failed, or that can be retried, in the records of a scheduled job.

A run that was retried has several records, of which the newest counts. A record whose `count` is 0
is the error of a former holder, and no outcome. All functions take the records newest first, and do
no I/O.
"""

import contextlib
from collections.abc import Iterator, Sequence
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


def skipped_ids(state: JobState, records: Sequence[RunRecord]) -> Iterator[str]:
    """Yield the id of each skipped run without another outcome, even if several share a record."""
    seen = set[str]()
    for record in records:
        if not record.count:
            continue
        if record.outcome is RunOutcome.SKIPPED and state.definition.kind is JobKind.SCHEDULE:
            ids = map(state.id_of, reversed(_runs_in(state, record)))
            yield from (id for id in ids if id not in seen)
        seen.add(record.id)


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
        if not state.failures:
            raise UsageError(
                f"job {job!r} has no failed run since its last success; to retry an earlier or a "
                f"skipped run, pass its id; {listed}"
            )
        if not (failures := open_failures(records)):
            raise UsageError(
                f"the failed run of job {job!r} has left the history, so it cannot be retried; "
                "its failure lasts until a later run succeeds"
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
    if record.last_scheduled is not None:
        # Ids are ordered like their minutes, and listing the times of all records would be slow.
        last_id = state.id_of(DueRun(record.last_scheduled.timestamp()))
        if not _minute(record.id) <= _minute(run_id) <= _minute(last_id):
            return None
    return next((run for run in _runs_in(state, record) if state.id_of(run) == run_id), None)


def _runs_in(state: JobState, record: RunRecord) -> list[DueRun]:
    """Return the runs of a record, oldest first. Of another schedule, only two are known."""
    first = record.scheduled.timestamp()
    if record.last_scheduled is None:
        return [DueRun(first, record.id.rpartition("/")[2] if record.triggered else "")]
    last, times = record.last_scheduled.timestamp(), []
    with contextlib.suppress(ValueError, ArithmeticError, LookupError):  # no usable schedule
        between = times_between(state.schedule, first - ROUNDING_S, last + ROUNDING_S)
        times = list(islice(between, COUNT_MAX))
    is_same_schedule = len(times) == record.count and times[0] < first + ROUNDING_S
    inner = [time for time in times[1:] if is_same_schedule and time < last - ROUNDING_S]
    return [DueRun(time) for time in (first, *inner, last)]


def _minute(run_id: str) -> str:
    return run_id.rpartition("/")[2][: len("2026-05-01T03:00")]
