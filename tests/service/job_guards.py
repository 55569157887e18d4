"""Guards of scheduled jobs. Removing any of them makes some seed break a promise of the oracle.

To find the first seed that detects a missing guard:
`PYTHONPATH=tests python -m service.job_guards [SEEDS [NAME…]]`.
"""

from __future__ import annotations

import json
import socket
import sys
from typing import Any, NamedTuple
from unittest import mock

from quorate.service.client.recipes.jobs import worker
from quorate.service.client.recipes.jobs.roster import Registration, Roster
from quorate.service.client.recipes.jobs.state import Definition, JobState, Run
from quorate.service.client.recipes.jobs.worker import Turn, Worker
from quorate.testing import run_seed
from service.guards import Patch, nothing, returns
from service.seeded_jobs import scenario
from service.workload.setting import Violated

SEEDS = 300


class Guard(NamedTuple):
    """A guard: how to remove it, the promise that is then broken, and a seed that shows that."""

    patch: Patch
    promise: str
    seed: int = 0


def forgets_the_old_schedule(redefine: Any) -> Any:
    def mutant(self: JobState, definition: Definition, generation: int, now: float) -> None:
        self.cursor = max(self.cursor, now)
        redefine(self, definition, generation, now)

    return mutant


def never_goes_back(is_newest: Any) -> Any:
    def mutant(self: Roster, mine: Registration) -> bool:
        is_older = self._state is not None and mine.generation < self._state.generation
        return not is_older and is_newest(self, mine)

    return mutant


def locks_its_host(lock_spec: Any) -> Any:
    return lambda store, name, ttl_s: lock_spec(store, socket.gethostname(), ttl_s)


def counts_attempts(run_id: Any) -> Any:
    return lambda self, job: f"{run_id(self, job)}/{self.attempts}"


def only_the_latest(limit_backlog: Any) -> Any:
    return lambda self, keep, now: limit_backlog(self, 1, now)


def keeps_the_lock(release: Any) -> Any:
    async def mutant(self: Worker, turn: Turn) -> None:
        await (turn.lock_lost() if self.stopping.is_set() else release(self, turn))

    return mutant


def always(value: Any) -> Any:
    return lambda _: property(value)


GUARDS = {
    "a new schedule counts from the change on": Guard(
        (JobState, "_start_from", nothing), "outcome"
    ),
    "the old schedule counts until the change": Guard(
        (JobState, "redefine", forgets_the_old_schedule), "outcome", seed=5
    ),
    "an old worker that restarts beside its peers takes nothing back": Guard(
        (Roster, "_generation_of_peers", returns(0)), "outcome", seed=16
    ),
    "the old version carries on after a rollback": Guard(
        (Roster, "_is_newest", never_goes_back), "outcome", seed=26
    ),
    "a time that is skipped gets a record": Guard(
        (JobState, "_skip", nothing), "outcome", seed=5
    ),
    "a call that completes in the grace period is not repeated": Guard(
        (Turn, "interruption", always(lambda turn: turn.signal.reason)), "once", seed=32
    ),
    "all attempts have one id": Guard(
        (Run, "id", counts_attempts), "id", seed=4
    ),
    "a function that returns because it was told to stop is not done": Guard(
        (Turn, "interruption", always(lambda turn: None)), "done", seed=32
    ),
    "an orderly stop gives its attempt back": Guard(
        (JobState, "refund", nothing), "attempts", seed=3
    ),
    "a run that has started is never skipped": Guard(
        (Run, "may_be_skipped", always(lambda run: not run.trigger)), "skipped", seed=4
    ),
    "as many times are made up for as `catch_up` says": Guard(
        (JobState, "_limit_backlog", only_the_latest), "skipped", seed=20
    ),
    "a run that is too late is skipped": Guard(
        (JobState, "skip_late_runs", nothing), "punctual", seed=10
    ),
    "all workers use one lock": Guard(
        (worker, "LockSpec", locks_its_host), "exclusion", seed=18
    ),
    "a worker that stops releases the lock": Guard(
        (Worker, "_release_if_ended", keeps_the_lock), "hand-over", seed=3
    ),
    "a paused job starts no scheduled run": Guard(
        (JobState, "set_paused", nothing), "pause", seed=6
    ),
    "a trigger queues a run": Guard(
        (JobState, "trigger", nothing), "trigger"
    ),
}  # fmt: skip


def search(guard: Guard, seeds: range) -> int:
    """The first of these seeds that breaks the guard's promise without it. Raises LookupError."""
    where, name, make = guard.patch
    with mock.patch.object(where, name, make(vars(where)[name])):
        for seed in seeds:
            error = run_seed(scenario, seed).error
            if isinstance(error, Violated) and error.promise == guard.promise:
                return seed
    raise LookupError(f"{seeds} show nothing")


if __name__ == "__main__":
    most = int(sys.argv[1]) if len(sys.argv) > 1 else SEEDS
    for name, guard in GUARDS.items():
        if len(sys.argv) < 3 or any(word in name for word in sys.argv[2:]):
            seeds = search(guard, range(most)) + 1
            print(json.dumps({"guard": name, "broken": guard.promise, "seeds": seeds}), flush=True)
