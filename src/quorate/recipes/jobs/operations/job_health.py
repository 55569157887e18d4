"""Reports the diagnosis of one job as the health problems of one worker, and their end.

A problem leaves the worker's health as soon as its cause is gone. The log says that the job has
recovered only after a success, which is a run that is done, or a singleton or all shards having
returned or run for long enough. A shard that loses its lock stops failing, but has not recovered.
"""

import math
from collections.abc import Callable, Iterable

import msgspec

from quorate._util import clock
from quorate._util.net import process_name
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.fleet.name_clash import CLASH_REMEDY, NAME_TAKEN_REMEDY, describe_clash
from quorate.recipes.jobs.operations import diagnosis
from quorate.recipes.jobs.operations.diagnosis import Facts, State, diagnose
from quorate.recipes.jobs.operations.observation import Observation
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.supervisor import RETRY_S
from quorate.recipes.jobs.shards.shard_locks import ShardQueues
from quorate.recipes.jobs.status import STABLE_S, JobKind, job_argument
from quorate.recipes.jobs.storage.state import POSTPONED_REMEDY, Definition, JobState
from quorate.store.api.errors import Fenced, StoreFull, WrongStore
from quorate.store.health import problems
from quorate.store.health.problems import HealthReason
from quorate.store.health.registry import STALL_S, HealthRegistry

LOOK_S = 2.0
"""How long work waits before a worker reads its locks, and the time between two such looks."""
SETTLE_S = 5.0
"""How long a state must last before it counts. A new worker, for example, is briefly inactive."""
_DEPLOYMENT_REMEDY = (
    "this is normal during a deployment; otherwise deploy the same code everywhere, or, if these "
    "are different programs, give each a namespace with Client(namespace=...)"
)
_WAITING_REASONS: dict[str, HealthReason] = {
    State.GRACE_PERIOD: HealthReason.GRACE_PERIOD,
    State.LOCKED_OUT: HealthReason.LOCK_HELD,
    State.NOT_RUNNING: HealthReason.JOB_NOT_RUNNING,
}


class JobHealth:
    """The health indicators of one worker.

    A worker follows the state of its job, but not its lock. So while work seems to wait, or may
    have recovered, the monitor reads that lock (`wants_look`), and passes the result to `show`.

    Attributes:
        work: Whether the worker's requests for the lock and for the job's runs succeed.
        duration: Whether the current run takes too long.
        shards: The worker's copy of the queues of the shards, if the job has any.
        has_lost_work: Returns whether others do this worker's work, because it has failed here.
    """

    def __init__(
        self, registry: HealthRegistry, job: str, definition: Definition, namespace: str
    ) -> None:
        indicators = self._indicators = [registry.indicator(f"job {job!r}") for _ in range(8)]
        self.work, self.duration, self._outcome, self._stuck = indicators[:4]
        self._stored, self._clash, self._obstacle, self._waiting = indicators[4:]
        self.shards: ShardQueues | None = None
        self.has_lost_work: Callable[[], bool] = bool
        self._stuck_calls: dict[int, tuple[str, str]] = {}  # by token: the cause and the remedy
        self._failing_shards: set[int] = set()
        self._registry = registry
        self._argument = job_argument(job, namespace)
        self._namespace = namespace
        self._definition = definition
        self._is_singleton = definition.kind is JobKind.SINGLETON
        self._state: JobState | None = None
        self._unchanged_since = clock.now()
        self._inactive_since = math.inf
        self._mixed_since = math.inf
        self._suspected_since = math.inf  # that work is waiting
        self._seen_waiting: dict[object, float] = {}  # since when looks have confirmed that
        self._looked_at = -math.inf
        self._troubled_at = -math.inf  # only a success after this time is a recovery
        self._ended_before = 0.0  # the job's `last_ended` at that time

    @property
    def has_suspicion(self) -> bool:
        """Whether a problem may begin or end, even if the job does not change."""
        since = min(self._inactive_since, self._mixed_since, self._suspected_since)
        return since < math.inf or self._may_recover()

    def close(self) -> None:
        """End all problems, because the worker has stopped."""
        for indicator in self._indicators:
            indicator.close()

    # What happens in this worker.

    def note_start(self) -> None:
        """End the problems that have kept the function from starting, because it is about to."""
        self.work.withdraw()
        if self._waiting.reason and not self._has_unowned_shard():
            self._end_waiting()

    def report_failure(self, failure: Failure, shard: int | None = None) -> None:
        """Record that a singleton, a shard or an attempt of a run has failed."""
        reason = HealthReason.SINGLETON_FAILING if self._is_singleton else HealthReason.RUN_FAILED
        _, cause, remedy = diagnosis.failure(
            failure.text, self._argument, has_schedule=not self._is_singleton
        )
        if self._is_singleton and isinstance(failure.error, Fenced | StoreFull | WrongStore):
            reason, remedy = problems.diagnose(failure.error, self._registry.store_name)
        elif self._is_singleton and (how_to_create := problems.missing_table_remedy(failure.text)):
            reason, remedy = HealthReason.MISSING_TABLE, how_to_create
            cause = cause.removesuffix(f"; {remedy}")  # the error of a fence names it too
        if shard is not None:
            self._failing_shards.add(shard)
            cause = diagnosis.name_shards([shard], cause) + _and_others(len(self._failing_shards))
        self._note_trouble()
        self._outcome.report(reason, cause, remedy)

    def report_overdue(self) -> None:
        """Record that the current run has exceeded its time limit, or is delaying the next."""
        limit_s = self._definition.time_limit_s
        _, cause, remedy = diagnosis.overdue(process_name(), limit_s, self._argument)
        self.duration.report(HealthReason.RUN_OVERDUE, cause, remedy)

    def report_stuck(self, token: int, lock: str, reason: StopReason, *, is_held: bool) -> None:
        """Record that a function keeps running, long after it was asked to stop."""
        command = f"jobs trigger {self._argument}"
        if is_held:
            command = f"locks --break {job_argument(lock, self._namespace)}"
        self._stuck_calls[token] = (
            f"the function with the lock {lock!r} has not stopped, although {reason.value}",
            "check run.should_stop more often. If the function hangs, restart this process, or "
            f"let the work start beside it with `quorate {command}`",
        )
        self._review_stuck_calls()

    def forget_call(self, token: int) -> None:
        """End the problem of a function that has ended at last."""
        if self._stuck_calls.pop(token, None):
            self._review_stuck_calls()

    def _review_stuck_calls(self) -> None:
        if calls := self._stuck_calls:
            cause, remedy = next(reversed(calls.values()))
            self._stuck.report(HealthReason.RUN_OVERDUE, cause + _and_others(len(calls)), remedy)
        else:
            self._stuck.withdraw()

    def forget_shard(self, shard: int) -> None:
        """End the failure of a shard that has succeeded, or that this worker no longer has."""
        self._failing_shards.discard(shard)

    # What the worker's copy of the job's keys says.

    def check_requests(self, renewed_at: float) -> None:
        """End the problem of `work` if its retry has not failed, given the last lease renewal."""
        # A standby's retry neither fails nor returns: it waits for the lock indefinitely.
        failed_at = self.work.reported_at
        if self.work.reason is not HealthReason.INTERNAL_ERROR and (
            renewed_at > failed_at + 2 * RETRY_S or clock.now() > failed_at + STALL_S
        ):
            self.work.withdraw()

    def check_state(self, error: Exception | None) -> None:
        """Report if the job's stored state cannot be used."""
        if error is None:
            self._stored.withdraw()
        else:
            self._stored.report_error(error, "cannot use the job's state")

    def check_name(
        self, modules: Iterable[str], has_mixed_code: bool, taken: str | None = None
    ) -> None:
        """Report if the job's live workers belong to different programs, or may do so."""
        self._mixed_since = min(self._mixed_since, clock.now()) if has_mixed_code else math.inf
        if taken:
            cause = f"waits for its name in this program, because it {taken}"
            self._clash.report(HealthReason.JOB_NAME_TAKEN, cause, NAME_TAKEN_REMEDY)
        elif clash := describe_clash(modules):
            self._clash.report(HealthReason.JOB_NAME_CLASH, clash, CLASH_REMEDY)
        elif clock.now() > self._mixed_since + SETTLE_S:
            cause = "its workers have different code, and each run uses the code of only one"
            self._clash.report(HealthReason.MIXED_CODE, cause, _DEPLOYMENT_REMEDY)
        else:
            self._clash.withdraw()

    def check(self, state: JobState | None, *, may_be_waiting: bool) -> None:
        """Report what the job's state shows, and note whether its locks are worth a look."""
        now = clock.now()
        if state != self._state:
            self._state = state
            self._unchanged_since = now
        is_inactive = state is not None and state.definition != self._definition
        self._inactive_since = min(self._inactive_since, now) if is_inactive else math.inf
        is_active = state is not None and not (is_inactive or state.is_paused)
        if is_active and (may_be_waiting or self._has_unowned_shard()):
            self._suspected_since = min(self._suspected_since, now)
        else:
            self._suspected_since = math.inf
            self._end_waiting()
        if state is None:  # the registration or `check_state` has the cause
            return

        if is_inactive:
            self._report_inactive(state.definition)
        elif state.is_paused:
            _, cause, remedy = diagnose(Facts(state.name, self._namespace, is_paused=True))
            self._obstacle.report(HealthReason.JOB_PAUSED, cause, remedy)
        elif state.postponements > 1:
            cause = state.describe_postponement()
            self._obstacle.report(HealthReason.JOB_POSTPONED, cause, POSTPONED_REMEDY)
        else:
            self._obstacle.withdraw()

        self._review_outcome(state, is_inactive=is_inactive)

    def _review_outcome(self, state: JobState, *, is_inactive: bool) -> None:
        """End this worker's failure if it is over, and notice the success of a scheduled run."""
        # The function may have succeeded in another worker, so this follows the shared state.
        has_errors = state.failures or any(run.error for run in state.runs)
        is_done = not (self._is_singleton or has_errors)
        is_over = not self._failing_shards if self._definition.shards else is_inactive or is_done
        if is_over and self._may_end_failure():
            self._outcome.withdraw()
        is_hindered = self._obstacle.reason or self._waiting.reason
        if is_hindered or not self._awaits_recovery():
            self._ended_before = state.last_ended
        if is_hindered or self.work.reason:
            self._troubled_at = clock.now()
        elif is_done and state.last_ended != self._ended_before:
            self._recover()

    def _has_unowned_shard(self) -> bool:
        if self.shards is None:
            return False
        queues = map(self.shards.entries, range(self._definition.shards))
        return not all(queue and queue[0].note.worker for queue in queues)

    def _report_inactive(self, active: Definition) -> None:
        if self._clash.reason in (HealthReason.JOB_NAME_CLASH, HealthReason.JOB_NAME_TAKEN):
            self._obstacle.close()
        elif clock.now() > self._inactive_since + SETTLE_S:
            options = msgspec.json.encode(active).decode()
            self._obstacle.report(
                HealthReason.VERSION_INACTIVE,
                f"not run by this worker, because another definition is active: {options}",
                _DEPLOYMENT_REMEDY,
            )

    # What the job's locks say.

    @property
    def wants_look(self) -> bool:
        """Whether it is time to read the job's locks, and to call `show` or `show_nothing`."""
        now = clock.now()
        if now < self._looked_at + LOOK_S:
            return False
        return now >= self._suspected_since + LOOK_S or self._may_have_recovered()

    def show(self, observation: Observation) -> None:
        """Report why the job's work is waiting, or that it has recovered."""
        facts, status = observation
        now = self._looked_at = clock.now()
        seen = self._seen_waiting
        self._seen_waiting = {work: seen.get(work, now) for work in diagnosis.waiting_work(status)}
        reason = _WAITING_REASONS.get(status.state)
        if reason is HealthReason.JOB_NOT_RUNNING and (self.work.reason or self._stuck.reason):
            reason = None  # this worker knows the cause, and has reported it
        has_lasted = now >= min(self._seen_waiting.values(), default=now) + diagnosis.SECOND_LOOK_S
        if reason is None or self._suspected_since == math.inf:
            self._waiting.withdraw()
        elif has_lasted or status.state not in diagnosis.MAY_PASS:
            self._waiting.report(reason, status.cause, status.remedy)
        elif self._waiting.reason is not reason:
            self._waiting.withdraw()

        # The key of a lock can outlast its hold during an outage, and then looks like stable work.
        is_stable = now >= self._troubled_at + STABLE_S
        has_succeeded = all(
            work.has_returned or (is_stable and work.has_succeeded) for work in facts.work
        )
        if has_succeeded and self._may_have_recovered():
            self._recover()

    def show_nothing(self) -> None:
        """Record that the job's locks could not be read, so that no earlier cause is known."""
        self._looked_at = self._troubled_at = clock.now()
        self._end_waiting()

    def _end_waiting(self) -> None:
        self._seen_waiting.clear()
        self._waiting.withdraw()

    # Recovery.

    def _note_trouble(self) -> None:
        self._troubled_at = clock.now()
        self._ended_before = self._state.last_ended if self._state else 0.0

    def _awaits_recovery(self) -> bool:
        has_failed = self._outcome.reason or self.work.reason
        return bool(has_failed) or any(each.awaits_recovery for each in self._indicators)

    def _may_recover(self) -> bool:
        """Return whether a singleton or shards may recover while the job's state stays the same."""
        state = self._state
        if state is None or state.is_paused or state.definition != self._definition:
            return False
        return self._is_singleton and self._awaits_recovery()

    def _may_have_recovered(self) -> bool:
        state = self._state
        if state is None or not (self._may_recover() and self._may_end_failure()):
            return False
        if self._definition.shards:
            return not self._failing_shards
        stable_at = self._unchanged_since + max(STABLE_S, state.probation_s)
        return state.is_held and (not state.runs or clock.now() >= stable_at)

    def _may_end_failure(self) -> bool:
        # A broken worker that looked healthy once it had no work left would let a rolling
        # deployment go on, and replace the workers that do its work.
        is_settled = clock.now() > self._outcome.reported_at + SETTLE_S
        return not self._outcome.reason or (is_settled and not self.has_lost_work())

    def _recover(self) -> None:
        if self._may_end_failure():
            self._outcome.withdraw()
            for indicator in self._indicators:
                if not indicator.reason:
                    indicator.recover()


def _and_others(count: int) -> str:
    return f" (one of {count} in this process)" if count > 1 else ""
