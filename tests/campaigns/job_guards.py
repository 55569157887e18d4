"""Guards of scheduled jobs. Removing any of them makes some seed break a promise of the oracle.

See `guard_search` for how to run this module.
"""

import socket
from typing import Any

from msgspec.structs import replace

from campaigns.guard_search import Guard, main
from campaigns.seeded_jobs import scenario
from quorate import RunOutcome
from quorate.recipes.jobs import spec
from quorate.recipes.jobs.fleet.versions import JobVersions
from quorate.recipes.jobs.operations import control
from quorate.recipes.jobs.running.lock_hold import LockHold
from quorate.recipes.jobs.running.worker import Worker
from quorate.recipes.jobs.storage.state import Definition, DueRun, JobState
from support.system.patches import Patch, nothing, replaced_by, returns


def by_seed(patch: Patch, promise: str, seed: int = 0) -> Guard:
    """A guard without which a seed breaks this promise."""
    return Guard(patch, scenario, seed, promise)


def always(value: Any) -> Any:
    return replaced_by(property(value))


def forgets_the_old_schedule(redefine: Any) -> Any:
    def mutant(self: JobState, definition: Definition, generation: int, now: float) -> None:
        self.cursor = max(self.cursor, now)
        redefine(self, definition, generation, now)

    return mutant


def never_goes_back(is_newest: Any) -> Any:
    def mutant(self: JobVersions) -> bool:
        state = self.stored_state
        is_older = state is not None and self._mine.generation < state.generation
        return not is_older and is_newest(self)

    return mutant


def locks_its_host(lock_spec: Any) -> Any:
    return lambda store, name, ttl_s: lock_spec(store, socket.gethostname(), ttl_s)


def counts_attempts(run_id: Any) -> Any:
    return lambda self, job: f"{run_id(self, job)}/{self.attempts}"


def only_the_latest(limit_backlog: Any) -> Any:
    return lambda self, keep, now: limit_backlog(self, 1, now)


def keeps_the_lock(release: Any) -> Any:
    async def mutant(self: Worker, hold: LockHold) -> None:
        await (hold.lock_lost() if self.stopping.is_set() else release(self, hold))

    return mutant


def takes_done_for_failed(run_to_retry: Any) -> Any:
    def mutant(state: JobState, records: Any, *rest: Any) -> Any:
        return run_to_retry(
            state, [replace(it, outcome=RunOutcome.FAILED) for it in records], *rest
        )

    return mutant


def takes_any_time(self: JobState, scheduled: float, now: float) -> None:
    self.last_success = scheduled


def without(option: str) -> Any:
    def make(fail: Any) -> Any:
        return lambda *arguments, **options: fail(*arguments, **options | {option: 0})

    return make


GUARDS = {
    "a new schedule counts from the change on": by_seed(
        (JobState, "_start_from", nothing), "outcome"
    ),
    "the old schedule counts until the change": by_seed(
        (JobState, "redefine", forgets_the_old_schedule), "outcome"
    ),
    "an old worker that restarts beside its peers takes nothing back": by_seed(
        (JobVersions, "_generation_of_peers", returns(0)), "outcome", seed=32
    ),
    "the old version carries on after a rollback": by_seed(
        (JobVersions, "_is_newest", never_goes_back), "outcome", seed=32
    ),
    "a time that is skipped gets a record": by_seed(
        (JobState, "_skip", nothing), "outcome", seed=1
    ),
    "a call that completes in the grace period is not repeated": by_seed(
        (LockHold, "interruption", always(lambda hold: hold.signal.reason)), "once", seed=110
    ),
    "all attempts have one id": by_seed(
        (DueRun, "id", counts_attempts), "id", seed=4
    ),
    "a function that returns because it was told to stop is not done": by_seed(
        (LockHold, "interruption", always(lambda hold: None)), "done", seed=60
    ),
    "an orderly stop gives its attempt back": by_seed(
        (JobState, "refund", nothing), "attempts", seed=3
    ),
    "a run that has started is never skipped": by_seed(
        (DueRun, "may_be_skipped", always(lambda run: not run.trigger)), "skipped", seed=1
    ),
    "as many times are made up for as `catch_up` says": by_seed(
        (JobState, "_limit_backlog", only_the_latest), "skipped", seed=17
    ),
    "a run that is too late is skipped": by_seed(
        (JobState, "skip_late_runs", nothing), "punctual", seed=4
    ),
    "all workers use one lock": by_seed(
        (spec, "LockSpec", locks_its_host), "exclusion", seed=68
    ),
    "a worker that stops releases the lock": by_seed(
        (Worker, "_release_if_ended", keeps_the_lock), "hand-over", seed=3
    ),
    "a paused job starts no scheduled run": by_seed(
        (JobState, "set_paused", nothing), "pause", seed=7
    ),
    "a trigger queues a run": by_seed(
        (JobState, "trigger", nothing), "trigger"
    ),
    "a run that is done is not retried": by_seed(
        (control, "run_to_retry", takes_done_for_failed), "finished", seed=3
    ),
    "a retry does not set the last success back": by_seed(
        (JobState, "_advance_last_success", replaced_by(takes_any_time)), "last success", seed=3
    ),
    "a request repeats a run only once": by_seed(
        (control, "was_repeated", returns(False)), "repetition", seed=17
    ),
    "no attempt follows one that has given up": by_seed(
        (JobState, "fail", without("is_final")), "attempts", seed=13
    ),
    "an attempt waits for as long as the one before it has asked": by_seed(
        (JobState, "fail", without("wait_s")), "wait", seed=73
    ),
}  # fmt: skip


if __name__ == "__main__":
    main(GUARDS)
