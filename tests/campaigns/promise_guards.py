"""Guards of the four promises of jobs and locks. Without any of them, some seed breaks a promise.

See `guard_search` for how to run this module.
"""

import asyncio
import contextlib
import logging
from typing import Any

from campaigns.guard_search import Guard, main
from campaigns.seeded_promises import scenario
from quorate import ShardRun, SingletonRun
from quorate.admin.doctor import jobs as doctor
from quorate.recipes.jobs.context import Remnant, StopReason, StopSignal
from quorate.recipes.jobs.fleet.fallback import Fallback
from quorate.recipes.jobs.fleet.versions import JobVersions
from quorate.recipes.jobs.running import failure, lock_hold
from quorate.recipes.jobs.running.caller import Caller
from quorate.recipes.jobs.running.invocation import JobInvocation
from quorate.recipes.jobs.running.reporter import Reporter
from quorate.recipes.jobs.running.scheduled_job import ScheduledJob
from quorate.recipes.jobs.running.singleton import Singleton
from quorate.recipes.jobs.scheduler import Scheduler
from quorate.recipes.jobs.shards import shard_plan
from quorate.recipes.jobs.shards.shard import Shard
from quorate.recipes.jobs.storage.record_queue import RecordQueue
from quorate.recipes.jobs.storage.state import DueRun
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.lease import LeasedKey
from quorate.recipes.locks import async_lock, lock_ownership
from quorate.recipes.state_machines.handle import CopyHandle
from support.system.patches import Patch, nothing, replaced_by, returns


def by_seed(patch: Patch, promise: str, seed: int = 0) -> Guard:
    """A guard without which a seed breaks this promise."""
    return Guard(patch, scenario, seed, promise)


def always(value: object) -> Any:
    return replaced_by(property(lambda _: value))


skipped = replaced_by(lambda *_: asyncio.sleep(0))
never = replaced_by(lambda *_: asyncio.Event().wait())


def counts_for_its_holder(_: Any) -> Any:
    return lambda holders, workers: [note.worker for note in holders]


def keeps_waiting(check_name: Any) -> Any:
    return lambda self: self.taken_name or check_name(self)


def gives_up_its_lock(stay: Any) -> Any:
    async def mutant(self: Shard, hold: Any, *arguments: Any) -> Any:
        hold.signal.set(StopReason.ENDED)
        return await stay(self, hold, *arguments)

    return mutant


def without_the_error(record: Any) -> Any:
    return lambda self, hold, context, error: record(self, hold, context, None)


def only_after_the_last_attempt(call: Any) -> Any:
    async def mutant(self: Reporter, hold: Any, run: Any, error: Any) -> None:
        if not getattr(run, "will_retry", False):
            await call(self, hold, run, error)

    return mutant


def without_idle_work(codes: Any) -> Any:
    return {state: code for state, code in codes.items() if code != "job_not_running"}


def only_by_the_holder(store_error: Any) -> Any:
    return lambda self, hold, context, error, change: self._worker.update_run(hold, change)


def without_joining(outer_holds: Any) -> Any:
    return lambda *arguments, **options: (outer_holds(*arguments, **options)[0], [])


def drops_a_false_exception(_: Any) -> Any:
    return lambda self, *arguments, level=logging.ERROR: failure.log.log(
        level, *arguments, exc_info=self.error
    )


def without_jobs(method: Any) -> Any:
    async def mutant(self: CopyHandle[Any]) -> Any:
        self.log.core.kept_for_jobs = None
        return await method(self)

    return mutant


def only_of_the_transport(_: Any) -> Any:
    return lambda self: self._bind().when_closed()


GUARDS = {
    "a shard that keeps failing moves": by_seed(
        (Shard, "_passed_on", replaced_by(lambda self, note: note)), "progress", seed=54
    ),
    "a failing shard counts for its home": by_seed(
        (shard_plan, "homes", counts_for_its_holder), "calm", seed=54
    ),
    "a release that fails everywhere stands down": by_seed(
        (Fallback, "begin", nothing), "progress", seed=103
    ),
    "a singleton that has left a task starts again": by_seed(
        (Remnant, "exists", always(False)), "progress", seed=64
    ),
    "a pause stops what a singleton has left": by_seed(
        (Singleton, "_until_forbidden", never), "stopping", seed=738
    ),
    "a shard that has returned keeps its hold": by_seed(
        (Shard, "_stay", gives_up_its_lock), "progress", seed=27
    ),
    "work starts again after its lock was broken": by_seed(
        (LeasedKey, "was_revoked", always(False)), "progress", seed=707
    ),
    "a trigger starts work beside a call that hangs": by_seed(
        (JobVersions, "until_triggered", never), "progress", seed=65
    ),
    "health names a call that hangs": by_seed(
        (Caller, "_report_if_stuck", skipped), "progress", seed=1669
    ),
    "the doctor names work that does not run": by_seed(
        (doctor, "_CODES", without_idle_work), "progress", seed=65
    ),
    "a job starts when its name is free": by_seed(
        (JobVersions, "check_name", keeps_waiting), "progress", seed=191
    ),
    "a shard's fence needs the lock of its job": by_seed(
        (ShardRun, "_fence", replaced_by(SingletonRun._fence)), "stopping", seed=202
    ),
    "the error of a stopping shard is reported": by_seed(
        (Reporter, "report_stopping_error", skipped), "errors"
    ),
    "the error of an interrupted attempt is logged": by_seed(
        (ScheduledJob, "_record_interruption", without_the_error), "errors", seed=159
    ),
    "each attempt's error reaches on_failure": by_seed(
        (Reporter, "call_on_failure", only_after_the_last_attempt), "errors", seed=8
    ),
    "each attempt's error reaches the history": by_seed(
        (DueRun, "explain", replaced_by(lambda self, reason: reason)), "errors", seed=8
    ),
    "an attempt that was taken over records its error": by_seed(
        (ScheduledJob, "_store_error", only_by_the_holder), "errors", seed=907
    ),
    "a schedule that fails everywhere stands down": by_seed(
        (ScheduledJob, "_must_stand_down", returns(False)), "progress", seed=50
    ),
    "a worker writes its records before it exits": by_seed(
        (RecordQueue, "flush", skipped), "errors"
    ),
    "a function is the holder of its job's lock": by_seed(
        (lock_hold, "record_job_as_holder", nothing), "own lock", seed=18
    ),
    "a holder joins its own hold as a reader": by_seed(
        (async_lock, "outer_holds", without_joining), "own lock", seed=8
    ),
    "a job's tasks are holders of its lock": by_seed(
        (lock_hold, "record_job_as_holder", replaced_by(lock_ownership.record_holder)),
        "own lock",
        seed=14,
    ),
    "any exception has a text": by_seed(
        (failure, "describe", replaced_by(lambda error: f"{type(error).__name__}: {error}")),
        "errors",
        seed=63,
    ),
    "a false exception is logged": by_seed(
        (failure.Failure, "log", drops_a_false_exception), "errors", seed=29
    ),
    "the error behind a lost lock is reported": by_seed(
        (failure, "_look_behind_stops", returns(([], None))), "errors", seed=63
    ),
    "an error after the grace period is logged": by_seed(
        (JobInvocation, "report_late", nothing), "errors", seed=34
    ),
    "an error stops the tasks of its function": by_seed(
        (StopSignal, "note_failure", nothing), "stopping", seed=85
    ),
    "a function is cancelled once": by_seed(
        (JobInvocation, "is_cancelled", always(False)), "closing", seed=187
    ),
    "the jobs get their grace period after sys.exit": by_seed(
        (Scheduler, "run", lambda run: lambda self, grace_s: run(self, 0)), "closing", seed=42
    ),
    "closing does not wait for on_failure": by_seed(
        (Reporter, "end_grace", nothing), "closing", seed=19
    ),
    "jobs can use a closed object": by_seed(
        (CopyHandle, "loaded", without_jobs), "closing", seed=6
    ),
    "an object loads again after sys.exit": by_seed(
        (ClientCore, "when_closed", only_of_the_transport), "closing", seed=42
    ),
    "a job may enter its client": by_seed(
        (ClientCore, "kept_open", replaced_by(contextlib.nullcontext)), "closing", seed=6
    ),
}  # fmt: skip


if __name__ == "__main__":
    main(GUARDS)
