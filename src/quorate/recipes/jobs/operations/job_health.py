"""Explains why one worker is not running its job, from the latest known state of the job."""

import math
from collections.abc import Callable, Iterable

import msgspec

from quorate._util import clock
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.fleet.name_clash import CLASH_REMEDY, NAME_TAKEN_REMEDY, describe_clash
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.supervisor import RETRY_S
from quorate.recipes.jobs.status import STABLE_S, JobKind, job_argument
from quorate.recipes.jobs.storage.state import BACKOFF_MAX_S, POSTPONED_REMEDY, Definition, JobState
from quorate.store.api.errors import Fenced, StoreFull, WrongStore
from quorate.store.health.problems import HealthReason, diagnose, missing_table_remedy
from quorate.store.health.registry import STALL_S, HealthRegistry

SETTLE_S = 5.0
"""How long a state must last before it counts. A new worker, for example, is briefly inactive."""
_DEPLOYMENT_REMEDY = (
    "this is normal during a deployment; otherwise deploy the same code everywhere, or, if these "
    "are different programs, give each a namespace with Client(namespace=...)"
)


class JobHealth:
    """The health indicators of one worker.

    Attributes:
        work: Whether the worker's requests for the lock and for the job's runs succeed.
        duration: Whether the current run takes too long.
        layout: Whether the job is waiting for the locks of another number of shards.
        has_lost_work: Returns whether others do this worker's work, because it has failed here.
    """

    def __init__(
        self,
        registry: HealthRegistry,
        job: str,
        definition: Definition,
        ttl_s: float,
        namespace: str,
    ) -> None:
        subject = f"job {job!r}"
        self._stored = registry.indicator(subject)
        self.work = registry.indicator(subject)
        self.duration = registry.indicator(subject)
        self.layout = registry.indicator(subject)
        self._stuck = registry.indicator(subject)
        self._stuck_calls: dict[int, tuple[str, str]] = {}  # by token: the cause and the remedy
        self.has_lost_work: Callable[[], bool] = bool
        self._failing_shards: set[int] = set()
        self._obstacle = registry.indicator(subject)
        self._outcome = registry.indicator(subject)
        self._clash = registry.indicator(subject)
        self._registry = registry
        self._argument = job_argument(job, namespace)
        self._namespace = namespace
        self._definition = definition
        self._is_singleton = definition.kind is JobKind.SINGLETON
        self._ttl_s = ttl_s
        self._state: JobState | None = None
        self._unchanged_since = clock.now()
        self._inactive_since = math.inf
        self._mixed_since = math.inf

    @property
    def has_suspicion(self) -> bool:
        """Whether something will become a problem if it lasts."""
        return self._inactive_since < math.inf or self._mixed_since < math.inf

    def close(self) -> None:
        """End all problems, because the worker has stopped."""
        for condition in self._stored, self.work, self.duration, self._obstacle, self._outcome:
            condition.close()
        for condition in self._clash, self.layout, self._stuck:
            condition.close()

    def report_failure(self, failure: Failure, shard: int | None = None) -> None:
        """Record that a singleton or a shard has failed, or a run has failed its last attempt."""
        reason = HealthReason.SINGLETON_FAILING if self._is_singleton else HealthReason.RUN_FAILED
        remedy = f"see the logged traceback, and `quorate jobs show {self._argument}`"
        if self._is_singleton and isinstance(failure.error, Fenced | StoreFull | WrongStore):
            reason, remedy = diagnose(failure.error, self._registry.store_name)
        elif self._is_singleton and (how_to_create := missing_table_remedy(failure.text)):
            reason, remedy = HealthReason.MISSING_TABLE, how_to_create
        cause = f"failed with {failure.text}"
        if shard is not None:
            self._failing_shards.add(shard)
            cause = f"shard {shard} {cause}{_and_others(len(self._failing_shards))}"
        self._outcome.report(reason, cause, remedy)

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
            self._stuck.recover()

    def forget_shard(self, shard: int) -> None:
        """End the failure of a shard that has recovered, or that this worker no longer has."""
        self._failing_shards.discard(shard)

    def report_other_layout(self, lock: str) -> None:
        """Record that a lock of the job, or of other shards, keeps its shards from starting."""
        self.layout.report(
            HealthReason.LOCK_HELD,
            f"cannot start while another process holds the lock {lock!r}",
            "that process probably runs the job without shards, or with another number of them; "
            "find it with `quorate locks`, and stop it",
        )

    def check_requests(self, renewed_at: float) -> None:
        """End the problem of `work` if its retry has not failed, given the last lease renewal."""
        # A standby's retry neither fails nor returns: it waits for the lock indefinitely.
        failed_at = self.work.reported_at
        if self.work.reason is not HealthReason.INTERNAL_ERROR and (
            renewed_at > failed_at + 2 * RETRY_S or clock.now() > failed_at + STALL_S
        ):
            self.work.recover()

    def check_state(self, error: Exception | None) -> None:
        """Report if the job's stored state cannot be used."""
        if error is None:
            self._stored.recover()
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
            self._clash.recover()

    def check(self, state: JobState | None, queued_at: float | None) -> None:
        """Report what keeps the job from running, given when the worker queued for the lock."""
        now = clock.now()
        if state != self._state:
            self._state = state
            self._unchanged_since = now
        is_inactive = state is not None and state.definition != self._definition
        self._inactive_since = min(self._inactive_since, now) if is_inactive else math.inf
        if state is None:  # the registration or `check_state` has the cause
            return
        is_running = any(run.attempt is not None for run in state.runs)
        is_stable = now > self._unchanged_since + STABLE_S
        # The function may have recovered in another worker, so this follows the shared state.
        is_working = not state.failures or (self._is_singleton and is_running and is_stable)
        if self._definition.shards:
            is_working = not self._failing_shards
        # A broken worker that looked healthy once it had no work left would let a rolling
        # deployment go on, and replace the workers that do its work.
        is_settled = self._outcome.reason and now > self._outcome.reported_at + SETTLE_S
        if is_working and is_settled and not self.has_lost_work():
            self._outcome.recover()

        if is_inactive:
            self._report_inactive(state.definition)
        elif state.is_paused:
            remedy = f"resume it with `quorate jobs resume {self._argument}`"
            self._obstacle.report(HealthReason.JOB_PAUSED, "paused by an operator", remedy)
        elif queued_at is not None and not is_running and self._is_locked_out(state, queued_at):
            self._obstacle.report(
                HealthReason.LOCK_HELD,
                "is due, but a process that is not running it holds the lock of the same name",
                "find that process with `quorate locks`; rename the job if a lock has its name",
            )
        elif state.postponements > 1:
            cause = state.describe_postponement()
            self._obstacle.report(HealthReason.JOB_POSTPONED, cause, POSTPONED_REMEDY)
        else:
            self._obstacle.recover()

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

    def _is_locked_out(self, state: JobState, queued_at: float) -> bool:
        # A worker legitimately holds the lock of a singleton that has returned or is backing off.
        if self._is_singleton and state.is_held:
            return False
        backoff_s = BACKOFF_MAX_S if self._is_singleton and state.retry_at else 0.0
        # The lock of a dead worker is released after one TTL.
        normal_s = backoff_s + self._ttl_s + SETTLE_S
        return clock.now() > max(queued_at, self._unchanged_since) + normal_s


def _and_others(count: int) -> str:
    return f" (one of {count} in this process)" if count > 1 else ""
