"""What the program with coroutines and the program with threads have in common."""

import secrets
import time
from collections.abc import Callable
from typing import Any

from quorate import ShardRun
from support.system.promises.journal import Note
from support.system.promises.scenario import JOB, TTL_S, Mode, Oddity, Scenario, Worker

ATTEMPTS = 2
GRACE_S = 3.0
EXIT_S = GRACE_S + 2 * TTL_S
"""A simulated worker is killed this long after it was told to stop."""
TICK_S = 1.0
"""How often a function checks whether it should stop, and writes."""
TURN_TICKS = 2
"""The length of a scheduled run, and of a turn at the lock."""
_ODDITIES: dict[Oddity, tuple[type[BaseException], dict[str, Any]]] = {
    "": (OSError, {}),
    "no text": (OSError, {"__str__": lambda _: {}["message"], "__repr__": lambda _: 502}),
    "false": (OSError, {"__len__": lambda _: 0}),
    "GeneratorExit": (GeneratorExit, {}),
    "SystemExit": (SystemExit, {}),
}


class CallNotes:
    """Tells the journal about one call, or one hold of the lock.

    Attributes:
        id: Identifies the call.
        run: The run or the lock.
        shard: The number of the shard; 0 if there are none.
        mode: How the call holds the lock that has the job's name.
    """

    def __init__(self, note: Note, worker: str, run: Any, mode: Mode = "exclusive") -> None:
        is_shard = isinstance(run, ShardRun)
        self.id = f"{worker}-{secrets.token_hex(4)}"
        self.run = run
        self.shard, shards = (run.shard, run.shards) if is_shard else (0, 1)
        self.mode = "shared" if is_shard else mode
        self._note = note
        note(
            "start", self.id, worker, run.name, self.shard, shards, mode == "exclusive", time.time()
        )

    def holds(self) -> bool:
        """Return whether the lock is held. Unlike `goes_on`, this does not interrupt a run."""
        return self._check(lambda: self.run.held)

    def goes_on(self, *, is_work: bool = True) -> bool:
        """Return whether there is no reason to stop."""
        return self._check(lambda: not getattr(self.run, "should_stop", not self.run.held), is_work)

    def _check(self, may_work: Callable[[], bool], is_work: bool = True) -> bool:
        now = time.time()  # before the check, because the process may be frozen after it
        if (result := may_work()) and is_work:
            self._note("work", self.id, now)
        return result

    def error(self, oddity: Oddity = "") -> BaseException:
        """Return an exception for the function to raise. The name of its class is unique."""
        name = f"error of {self.id}, {secrets.token_hex(2)}"
        self._note("fail", self.id, name, time.time())
        base, methods = _ODDITIES[oddity]
        return type(name, (base,), methods)()


def define_job(
    client: Any, scenario: Scenario, worker: Worker, function: Any, on_failure: Any
) -> None:
    """Decorate the function of a scenario's job."""
    options = {"ttl": TTL_S, "on_failure": on_failure}
    if scenario.kind == "scheduled":
        function.__name__, function.__module__ = JOB, worker.module
        client.every(worker.period_s, attempts=ATTEMPTS, **options)(function)
    elif worker.shards:
        client.sharded(JOB, shards=worker.shards, **options)(function)
    else:
        client.singleton(JOB, **options)(function)


def lock_in(client: Any, mode: str) -> Any:
    """Return the lock that has the job's name, in a mode."""
    if mode == "semaphore":
        return client.semaphore(JOB, 2, ttl=TTL_S)
    return client.lock(JOB, shared=mode.startswith("shared"), ttl=TTL_S)


def nested_mode(scenario: Scenario, outer: Mode) -> str:
    """Return how a call that holds the lock in the mode `outer` asks for it again, if at all."""
    if scenario.kind == "lock" and scenario.nesting == "shared in a task" and outer != "shared":
        return "shared"  # a task that a writer starts is meant to wait for it, except in a job
    return "" if scenario.nesting == "in on_failure" else scenario.nesting
