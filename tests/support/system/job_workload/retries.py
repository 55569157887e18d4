"""Checks the runs that an operator has retried, and the waits that calls have asked for.

finished      a run that is done never runs again
last success  no call sees an earlier `last_success` than a call before it
repetition    a request repeats a run at most once, and so do several at the same moment; a request
              that was accepted is carried out, with the run's own time and with fresh attempts
wait          the attempt after a `RetryAfter` waits, unless an operator triggers the job
"""

from collections import defaultdict
from collections.abc import Sequence
from itertools import pairwise

from quorate import RunOutcome, RunRecord
from support.system.job_workload.journal import SKEW_S, Ending, Journal, any_overlap
from support.system.job_workload.plan import Plan
from support.system.workload.setting import Violated


def split(records: Sequence[RunRecord]) -> tuple[list[RunRecord], list[RunRecord]]:
    """Return the first outcome of each run, and the later ones. Both are oldest first."""
    firsts: list[RunRecord] = []
    repetitions = []
    for record in reversed(records):
        if record.count:  # the others are late errors
            is_again = record.started and any(_covers(first, record) for first in firsts)
            (repetitions if is_again else firsts).append(record)
    return firsts, repetitions


def _covers(first: RunRecord, record: RunRecord) -> bool:
    if first.last_scheduled is None or record.triggered:
        return first.id == record.id
    return first.scheduled <= record.scheduled <= first.last_scheduled


def check(
    plan: Plan, journal: Journal, firsts: Sequence[RunRecord], repetitions: Sequence[RunRecord]
) -> None:
    """Raise Violated unless all promises were kept."""
    outcomes = defaultdict[str, list[RunRecord]](list)
    for record in repetitions:
        outcomes[record.id].append(record)
    for id, again in outcomes.items():
        first = next(first for first in firsts if _covers(first, again[0]))
        if any(record.outcome is RunOutcome.DONE for record in (first, *again[:-1])):
            raise Violated("finished", f"{again} after {first}")
        _check_repetitions(plan, journal, id, again)
    for request in journal.retries:
        if request.is_accepted and request.id not in outcomes:
            raise Violated("repetition", f"no run follows {request}")
    _check_last_success(journal)
    _check_waits(journal)


def _check_repetitions(plan: Plan, journal: Journal, id: str, again: Sequence[RunRecord]) -> None:
    requests = [request for request in journal.retries if request.id in (id, None)]
    # A fault may delay one of the calls until the repetition has failed. It then counts as new.
    allowed = sum(1 if journal.is_calm(it.start, it.end) else it.operators for it in requests)
    if len(again) > allowed:
        raise Violated("repetition" if requests else "once", f"{again} for {requests}")
    calls = [call for call in journal.calls if call.id == id]
    if len({*(call.scheduled for call in calls), *(it.scheduled.timestamp() for it in again)}) > 1:
        raise Violated("repetition", f"{calls} have other times than {again}")
    for record in again:
        assert record.started is not None
        span = record.started.timestamp() - SKEW_S, record.ended.timestamp() + SKEW_S
        own = [call for call in calls if call.overlaps(*span)]
        if record.outcome is RunOutcome.DONE:
            if not any(call.ending is Ending.COMPLETED for call in own):
                raise Violated("done", f"{record} after {own}")
        elif record.attempts != plan.attempts and not any(call.gives_up for call in own):
            raise Violated("attempts", f"{record} of {plan.attempts} attempts")
        if journal.is_calm(*span) and not any(call.attempt == 1 for call in own):
            raise Violated("repetition", f"{record} has had no first attempt: {own}")


def _check_last_success(journal: Journal) -> None:
    # The tokens give the order in which the calls have read the job's state.
    for earlier, later in pairwise(sorted(journal.calls, key=lambda call: call.token)):
        if later.last_success < earlier.last_success:
            raise Violated("last success", f"{later} after {earlier}")


def _check_waits(journal: Journal) -> None:
    for call, following in pairwise(journal.calls):
        is_next = (following.id, following.attempt) == (call.id, call.attempt + 1)
        if is_next and following.start < call.end + call.wait_s - SKEW_S:
            span = call.start, following.start
            if call.wait_s and journal.is_calm(*span) and not any_overlap(journal.triggers, *span):
                raise Violated("wait", f"{following} after {call}")
