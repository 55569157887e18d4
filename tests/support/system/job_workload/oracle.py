"""Compares the records of a job with what really happened. These are its promises:

outcome       each scheduled time has a record, and no other time has; a changed schedule counts
              from its next time, and two versions do not take turns unless one keeps failing
once          no time has two records, and a function that has completed is not called again
id            all calls for one time have the id of its record
done          a run is done only if a call has completed
attempts      a run fails just when all its attempts have failed, or one has given up; an orderly
              stop uses none
skipped       a time is skipped only if it was never started, and for a true reason
punctual      no run starts early, or later than `max_delay` allows
exclusion     calls do not overlap
hand-over     after an orderly stop, another worker takes the run over at once
pause         a paused job starts only runs that were triggered
trigger       each trigger is followed by a run, and no other extra run takes place

A fault excuses some of this while it lasts: a worker may die just after its function completed.
The promises about runs that were retried are in `retries`.
"""

import math
from collections.abc import Sequence
from itertools import pairwise

from quorate import RunOutcome, RunRecord
from support.system.job_workload import retries
from support.system.job_workload.journal import SKEW_S, Call, Ending, Journal, Span, any_overlap
from support.system.job_workload.plan import Plan, Version
from support.system.workload.setting import Violated

PROMPT_S = 0.7  # for anything that has no reason to wait; less than half of any ttl


def check(plan: Plan, journal: Journal, records: Sequence[RunRecord], until: float) -> None:
    """Raise Violated unless all promises were kept for the times up to `until`."""
    records, repetitions = retries.split(records)
    retries.check(plan, journal, records, repetitions)
    retried = {record.id for record in repetitions}
    records = [record for record in records if record.triggered or _first(record) <= until]
    scheduled = sorted((record for record in records if not record.triggered), key=_first)
    for earlier, later in pairwise(scheduled):
        if _last(earlier) >= _first(later):
            raise Violated("once", f"{earlier} overlaps {later}")
    _check_ids(journal, records, until, retried)
    for record in records:
        if record.outcome is RunOutcome.SKIPPED:
            _check_skipped(plan, journal, record, [*records, *repetitions], retried)
        elif record.id not in retried:
            _check_started(plan, journal, record)
    _Timetable(plan, journal).check(scheduled, until)
    _check_exclusion(journal)
    _check_triggers(journal, [record for record in records if record.triggered])


def _first(record: RunRecord) -> float:
    return record.scheduled.timestamp()


def _last(record: RunRecord) -> float:
    return (record.last_scheduled or record.scheduled).timestamp()


def _check_ids(
    journal: Journal, records: Sequence[RunRecord], until: float, retried: set[str]
) -> None:
    by_id = {record.id: record for record in records}
    if len(by_id) < len(records):
        raise Violated("once", f"two records have one id: {[record.id for record in records]}")
    for call in journal.calls:
        if call.id in retried:
            continue
        record = by_id.get(call.id)
        if call.scheduled <= until and (record is None or _first(record) != call.scheduled):
            raise Violated("id", f"{call} has the record {record}")


def _check_skipped(
    plan: Plan, journal: Journal, record: RunRecord, records: Sequence[RunRecord], retried: set[str]
) -> None:
    first, last, ended = _first(record), _last(record), record.ended.timestamp()
    if record.triggered or record.id in {call.id for call in journal.calls} - retried:
        raise Violated("skipped", f"{record} was asked for or started")
    if "paused" in record.reason:
        is_true = any_overlap(journal.pauses, last - SKEW_S, ended + SKEW_S)
    else:
        seconds = range(int(last) + 1, int(ended) + 1)
        later = sum(any(version.is_due(each) for version in plan.versions) for each in seconds)
        is_late = ended - last > plan.delay_max_s or later >= max(plan.catch_up, 1)
        is_true = is_late and "missed" in record.reason
    if not is_true:
        raise Violated("skipped", f"the reason is false: {record}")
    busy = [Span(it.started.timestamp(), it.ended.timestamp()) for it in records if it.started]
    moment = first - SKEW_S, first + PROMPT_S
    if journal.could_run(*moment) and not any_overlap(busy, *moment):
        raise Violated("skipped", f"a worker was free for {record}")


def _check_started(plan: Plan, journal: Journal, record: RunRecord) -> None:
    assert record.started is not None
    started = record.started.timestamp()
    calls = [call for call in journal.calls if call.id == record.id]
    completed = [call for call in calls if call.ending is Ending.COMPLETED]
    if record.outcome is RunOutcome.DONE and not completed:
        raise Violated("done", f"{record} after {calls}")
    is_exhausted = record.attempts == plan.attempts or any(call.gives_up for call in calls)
    if record.outcome is RunOutcome.FAILED and not (record.reason and is_exhausted):
        raise Violated("attempts", f"{record} of {plan.attempts} attempts")
    is_late = not record.triggered and started > _first(record) + plan.delay_max_s + SKEW_S
    if is_late or any(call.start < call.scheduled - SKEW_S for call in calls):
        raise Violated("punctual", f"{record} after {calls}")
    if not journal.is_calm(started - SKEW_S, record.ended.timestamp() + SKEW_S):
        return
    if completed and (completed != calls[-1:] or record.outcome is not RunOutcome.DONE):
        raise Violated("once", f"{record} after {calls}")
    _check_attempts(plan, record, calls)
    for call, following in pairwise(calls):
        moment = call.end, call.end + PROMPT_S
        if not _has_failed(plan, call) and journal.could_run(*moment):
            is_waiting = not any_overlap(journal.calls, call.end + 1e-9, call.end + PROMPT_S)
            if is_waiting:
                raise Violated("hand-over", f"{following} after {call}")
    for call in calls:
        is_paused = any(it.covers(call.start - SKEW_S, call.start) for it in journal.certain_pauses)
        if is_paused and not record.triggered:
            raise Violated("pause", f"{call} in {journal.certain_pauses}")


def _check_attempts(plan: Plan, record: RunRecord, calls: Sequence[Call]) -> None:
    failures = 0
    for call in calls:
        if call.attempt != failures + 1 or call.attempt > plan.attempts:
            raise Violated("attempts", f"{call} after {failures} failures")
        if call.gives_up and call is not calls[-1]:
            raise Violated("attempts", f"{calls[-1]} after {call}")
        failures += _has_failed(plan, call)
    if record.attempts != failures + (record.outcome is RunOutcome.DONE):
        raise Violated("attempts", f"{record} after {calls}")


def _has_failed(plan: Plan, call: Call) -> bool:
    """Whether a call has raised, or has reached its time limit before its worker was stopped."""
    if call.ending is not Ending.INTERRUPTED:
        return call.ending is Ending.RAISED
    return call.start + (plan.time_limit_s or math.inf) < call.stint.end


def _check_exclusion(journal: Journal) -> None:
    for earlier, later in pairwise(journal.calls):
        if later.start < earlier.end and journal.is_calm(earlier.start, later.start):
            raise Violated("exclusion", f"{earlier} overlaps {later}")


def _check_triggers(journal: Journal, records: Sequence[RunRecord]) -> None:
    if len(records) > len(journal.triggers):
        raise Violated("trigger", f"{records} for {journal.triggers}")
    starts = [record.started.timestamp() for record in records if record.started]
    for trigger in journal.triggers:
        if trigger.end < math.inf and max(starts, default=0) < trigger.start - SKEW_S:
            raise Violated("trigger", f"no run follows {trigger}")


def _first_fallback(plan: Plan, journal: Journal) -> float:
    """Return the time from which a version may have left the job to another, after failures."""
    failed = [call for call in journal.calls if _has_failed(plan, call)]
    for count, call in enumerate(failed, 1):
        # The registration of a worker may outlast the request to stop it.
        recently = call.start - plan.grace_s - plan.ttl_s, call.end + PROMPT_S
        others = (stint for stint in journal.stints if stint.version != call.stint.version)
        has_rival = any_overlap(others, *recently) or not journal.is_calm(*recently)
        if has_rival and (count >= 3 or call.attempt == plan.attempts or call.gives_up):
            return call.start
    return math.inf


class _Timetable:
    """Looks for a sequence of versions in force that explains exactly the recorded times.

    The test cannot know the moment at which one version takes over from another, so it follows all
    possibilities. Each is a version (None before the first), and how many of its times have passed
    in the present record, which may stand for several.
    """

    def __init__(self, plan: Plan, journal: Journal) -> None:
        self._versions = plan.versions
        self._journal = journal
        self._first_fallback = _first_fallback(plan, journal)

    def check(self, records: Sequence[RunRecord], until: float) -> None:
        before = self._journal.stints[0].start
        seconds = range(int(before), int(max([until, *map(_last, records)])) + 1)
        times = {each for each in seconds if any(it.is_due(each) for it in self._versions)}
        bounds = {time for record in records for time in (_first(record), _last(record))}
        if invented := bounds - times:
            raise Violated("outcome", f"no schedule has the times {invented}")
        possible: set[tuple[Version | None, int]] = {(None, 0)}
        for time in sorted(times):
            record = next((it for it in records if _first(it) <= time <= _last(it)), None)
            versions = {version for version, _ in possible}
            possible = {
                (version, counted)
                for former, count in possible
                for version in self._successors(former, before - SKEW_S, time + SKEW_S)
                if self._may_be_in_force(version, time)
                and (counted := self._count(version, time, record, count)) is not None
            }
            if not possible:
                raise Violated("outcome", f"{time} has the record {record}, after {versions}")
            before = time

    @staticmethod
    def _count(
        version: Version | None, time: int, record: RunRecord | None, count: int
    ) -> int | None:
        """The count after `time`; None if this version contradicts the record, or its absence."""
        is_due = version is not None and version.is_due(time)
        if record is None:
            return None if is_due else 0
        if time in (_first(record), _last(record)) and not is_due:
            return None
        if time < _last(record):
            return count + is_due
        return 0 if count + 1 == record.count else None

    def _successors(self, former: Version | None, start: float, end: float) -> set[Version | None]:
        """The versions that may be in force at `end`, if `former` was at `start`.

        A version takes over when its first worker starts, or the last worker of another stops.
        """
        start -= PROMPT_S
        stints = self._journal.stints
        present = [stint for stint in stints if stint.overlaps(start, end)]
        if not self._journal.is_calm(start, end) or end >= self._first_fallback:
            return {former, *(stint.version for stint in present)}

        def is_only_worker(version: Version, time: float) -> bool:
            peers = [stint for stint in stints if stint.version == version]
            return start <= time <= end and not any(
                peer.covers(time - SKEW_S, time + SKEW_S) for peer in peers
            )

        found = {former, *(it.version for it in present if is_only_worker(it.version, it.start))}
        if any(it.version in found and is_only_worker(it.version, it.end) for it in present):
            found.update(stint.version for stint in present)
        return found

    def _may_be_in_force(self, version: Version | None, time: float) -> bool:
        """A version without workers is not in force once a worker of another has settled in."""
        moment = time - PROMPT_S - SKEW_S, time + SKEW_S
        stints = self._journal.stints
        return (
            any(stint.version == version and stint.overlaps(*moment) for stint in stints)
            or not any(stint.covers(*moment) for stint in stints)
            or not self._journal.is_calm(*moment)
        )
