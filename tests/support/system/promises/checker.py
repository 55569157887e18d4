"""Plays a scenario on a stage, and checks the four promises of `docs/explanation/guarantees.md`.

progress   each item is worked on if a live worker can do that; otherwise, health and doctor say so
stopping   after a pause, a move or a loss, a run makes no fenced write, and is told to stop
errors     each exception of the function reaches the log, `on_failure` and the history
own lock   a holder that asks for its lock again gets the lock or an error

Besides, no healthy shard restarts without a cause (calm), the package logs no bug (bugs), and a
worker stops in time, without closing or cancelling what its jobs still need (closing).
"""

import asyncio
import contextlib
import itertools
import time
from collections.abc import Awaitable, Callable
from typing import Any, Protocol

from quorate import AsyncClient, LockLost, ServiceError, UsageError
from quorate._util.tasks import TaskSet
from quorate.admin.doctor.jobs import examine_jobs
from support.system.promises.calls import EXIT_S, TICK_S, CallNotes
from support.system.promises.journal import Call, Journal
from support.system.promises.scenario import ITEMS, JOB, TTL_S, Scenario, Step, Worker
from support.system.workload.setting import Violated

FAULT_S = 2.5 * TTL_S
"""The length of a freeze or a partition, which outlasts every lease of a worker."""
STALL_S = TTL_S / 2
RECENT_S = 4 * TICK_S
STEADY_S = 10.0
"""Shards have finished moving once none has started for this long."""
CALM_S = 65.0
"""Longer than any backoff, so a shard that fails everywhere restarts within this time."""


class Stage(Protocol):
    """Where the workers run.

    Attributes:
        journal: What the workers have done, up to the last call of `read_notes`.
        client: The operator's client.
        patience_s: How long a promise may take to come true.
        has_exact_time: Whether only the scenario delays workers, and so moves shards.
    """

    journal: Journal
    client: AsyncClient
    patience_s: float
    has_exact_time: bool

    def start(self, name: str, worker: Worker) -> None: ...
    def stop(self, name: str) -> None: ...
    def kill(self, name: str) -> None: ...
    def set_frozen(self, name: str, is_frozen: bool) -> None: ...
    def set_partitioned(self, name: str, is_partitioned: bool) -> None: ...
    def read_notes(self) -> None: ...

    def end_trouble(self) -> None:
        """Let the functions that raise sometimes succeed from now on."""

    async def write(self, lock: Any, id: str) -> None:
        """Try to make a fenced write, as the workers do."""

    async def writes(self) -> list[str]:
        """Return the call of each fenced write that has taken effect, in order."""


class Checker:
    """The operator, the nemesis and the judge of one scenario."""

    def __init__(self, stage: Stage, scenario: Scenario) -> None:
        self._stage = stage
        self._scenario = scenario
        self._journal = stage.journal
        self._jobs = stage.client.jobs
        self._names = (f"w{number}" for number in itertools.count())
        self._live: dict[str, Worker] = {}
        self._struck: set[str] = set()  # the workers that have been frozen or partitioned
        self._faulty: set[str] = set()  # those that still are
        self._recovered: set[str] = set()  # those of them that were stopped after all faults
        self._silenced: set[str] = set()  # those that may have ended before they could report
        self._broken: set[str] = set()  # the calls whose lock was broken in a connected worker
        self._is_paused = False
        self._background = TaskSet()

    async def check(self) -> None:
        """Play the scenario. Raises Violated unless the promises are kept."""
        for worker in self._scenario.workers:
            self._deploy(worker)
        for step in self._scenario.steps:
            await asyncio.sleep(step.after_s)
            self._stage.read_notes()
            with contextlib.suppress(UsageError):  # the job does not exist yet, or is paused
                await self._play(step)
        while self._background:
            await asyncio.sleep(TICK_S)
        try:
            await self._check_pause()
            self._stage.end_trouble()
            await self._check_progress()
            await self._check_calm()
            await self._check_errors()
        finally:  # a violation of these may be the cause of another
            self._check_closing()
            self._check_nesting()
            await self._check_stopping()
        if bugs := self._journal.reports.get("bug"):
            raise Violated("bugs", str(bugs))

    # The steps.

    async def _play(self, step: Step) -> None:
        stage, names = self._stage, [name for name in self._live if name not in self._faulty]
        name = names[step.target % len(names)] if names else None
        match step.action:
            case "pause" | "resume":
                await getattr(self._jobs, step.action)(JOB)
                self._is_paused = step.action == "pause"
            case "trigger":
                await self._jobs.trigger(JOB)
            case "break":
                await self._break(JOB)
            case "break a shard":
                held = [it.lock for it in await stage.client.locks() if it.lock.startswith(JOB)]
                if shards := sorted(set(held) - {JOB}) or held:
                    await self._break(shards[step.target % len(shards)])
            case "take the lock":
                self._background.spawn(self._take_the_lock())
            case "deploy":
                assert step.worker is not None
                self._deploy(step.worker)
            case "roll back" if len(self._live) > 1:
                self._end(next(reversed(self._live)), stage.stop)
            case "stop" | "kill" if name and len(self._live) > 1:
                self._end(name, stage.stop if step.action == "stop" else stage.kill)
            case "stall" | "freeze" | "partition" if name:
                switch = stage.set_partitioned if step.action == "partition" else stage.set_frozen
                for_s = STALL_S if step.action == "stall" else FAULT_S
                self._struck.add(name)
                self._faulty.add(name)
                switch(name, True)
                self._background.spawn(self._end_fault(name, switch, for_s))
            case "freeze forever" if name and len(self._live) > 1:
                self._struck.add(name)
                self._end(name, lambda name: stage.set_frozen(name, True))
            case "settle":
                await self._await_work(time.time())
            case "await an error":
                await self._until("errors", lambda: asyncio.sleep(0, not self._journal.errors))

    def _deploy(self, worker: Worker) -> None:
        name = next(self._names)
        self._live[name] = worker
        self._stage.start(name, worker)

    def _end(self, name: str, end: Callable[[str], None]) -> None:
        del self._live[name]
        if end == self._stage.kill or name in self._struck:
            self._silenced.add(name)
        end(name)

    async def _end_fault(
        self, name: str, switch: Callable[[str, bool], None], for_s: float
    ) -> None:
        await asyncio.sleep(for_s)
        switch(name, False)
        self._faulty.discard(name)

    async def _break(self, lock: str) -> None:
        holders = [call for call in self._working(time.time() - RECENT_S) if call.lock == lock]
        if await self._stage.client.break_lock(lock):
            self._broken.update(call.id for call in holders[-1:])

    async def _take_the_lock(self) -> None:
        """Work on all items in a script, if the lock with the job's name becomes free."""
        with contextlib.suppress(TimeoutError, ServiceError, LockLost):
            async with self._stage.client.lock(JOB, ttl=TTL_S, wait=3 * TTL_S) as lock:
                call = CallNotes(self._journal.note, "operator", lock)
                for _ in range(3):
                    await self._stage.write(lock, call.id)
                    await asyncio.sleep(TICK_S)

    # Waiting.

    async def _until(self, promise: str, complaint: Callable[[], Awaitable[object]]) -> None:
        """Wait until there is no complaint."""
        deadline = time.time() + self._stage.patience_s
        while True:
            await asyncio.sleep(2 * TICK_S)
            self._stage.read_notes()
            if self._journal.errors:
                await self._read_history()
            if not (text := await complaint()):
                return
            if time.time() > deadline:
                raise Violated(promise, str(text))

    async def _read_history(self) -> None:
        for record in await self._jobs.runs(JOB):
            self._journal.report("history", record.reason)

    def _working(self, since: float) -> list[Call]:
        calls = self._journal.calls.values()
        return [call for call in calls if call.worked > since and call.worker in self._live]

    # Progress.

    async def _check_progress(self) -> None:
        await self._await_work(time.time())
        if (hung := self._hung()) is not None:  # follow the advice of the reports
            if hung in self._working(time.time() - RECENT_S):
                await self._break(hung.lock)
            if hung.id not in self._broken or hung.worker in self._struck:
                await self._jobs.trigger(JOB)
            await self._await_work(time.time(), despite_hanging=True)

    def _hung(self) -> Call | None:
        calls = self._journal.calls.values()
        return next((call for call in calls if call.hangs and call.worker in self._live), None)

    async def _await_work(self, since: float, *, despite_hanging: bool = False) -> None:
        """Wait until each item is worked on, or is reported if no worker can do it."""

        async def complaint() -> str:
            if self._scenario.kind == "lock":
                waiting = self._live.keys() - {call.worker for call in self._working(since)}
                return f"{waiting} do not get the lock" if waiting else ""
            if self._scenario.kind == "scheduled" and (
                idle := self._live.keys() - self._journal.companions
            ):
                return f"the other job of {idle} does not run"
            calls = self._working(max(since, time.time() - RECENT_S))
            done = (call.items for call in calls if not (despite_hanging and call.hangs))
            if not (missing := set(ITEMS).difference(*done)):
                return ""
            is_excused = self._hung() is not None and not despite_hanging
            if not is_excused and (possible := missing - self._impossible_items()):
                return f"nobody works on the items {possible}: {await self._jobs.list()}"
            return await self._lack_of_reports(missing)

        await self._until("progress", complaint)

    def _impossible_items(self) -> set[int]:
        workers = self._live.values()
        modules = {worker.module for worker in workers}
        # The name belongs to one of the modules, and it is not known here to which.
        if any(all(it.is_broken for it in workers if it.module == module) for module in modules):
            return set(ITEMS)
        if self._scenario.behaviour != "raises in shard 0":
            return set()
        return {item for worker in workers for item in ITEMS[:: worker.shards or 1]}

    async def _lack_of_reports(self, items: set[int]) -> str:
        subjects = {it for name in self._live for it in self._journal.problems.get(name, ())}
        if f"job {JOB!r}" not in subjects:
            return f"no worker's health names the idle items {items}"
        findings = await examine_jobs(self._stage.client)
        if not any(repr(JOB) in finding.problem for finding in findings):
            return f"the doctor does not name the idle items {items}: {await self._jobs.list()}"
        return ""

    async def _check_calm(self) -> None:
        """Check that a shard that fails everywhere does not keep the others moving."""
        numbers = {worker.shards for worker in self._live.values()}
        is_poisoned = self._scenario.behaviour == "raises in shard 0"
        if not (self._stage.has_exact_time and is_poisoned and len(numbers) == 1 and any(numbers)):
            return

        def starts_since(since: float) -> list[Call]:
            calls = self._journal.calls.values()
            return [call for call in calls if call.shard and call.worked >= call.started > since]

        async def complaint() -> list[Call]:
            return starts_since(time.time() - STEADY_S)

        await self._until("calm", complaint)
        await self._await_work(time.time())
        since, running = time.time(), self._working(time.time() - 2 * TICK_S)
        await asyncio.sleep(CALM_S)
        if stopped := [call for call in running if call.worked < since + CALM_S - RECENT_S]:
            raise Violated("calm", f"these have stopped without a cause: {stopped}")

    # Stopping.

    async def _check_pause(self) -> None:
        async def complaint() -> list[Call]:
            return [call for call in self._working(time.time() - RECENT_S) if not call.hangs]

        if self._is_paused:
            await self._until("stopping", complaint)
            await self._jobs.resume(JOB)

    async def _check_stopping(self) -> None:
        writers = await self._stage.writes()
        self._stage.read_notes()
        calls = self._journal.calls
        first = {id: at for at, id in reversed(list(enumerate(writers)))}
        last = {id: at for at, id in enumerate(writers)}
        for one, other in itertools.permutations(first, 2):
            if first[one] < first[other] < last[one] and calls[one].excludes(calls[other]):
                raise Violated("stopping", f"{calls[one]} has written after {calls[other]}")
        if late := [call for call in calls.values() if call.worked > call.failed]:
            raise Violated("stopping", f"the tasks of {late} have gone on after its error")
        # A holder whose lock is broken during a partition notices that only at its own deadline.
        for earlier, later in itertools.combinations(calls.values(), 2):
            overlaps = earlier.started < later.started < earlier.worked - 2 * TTL_S
            if overlaps and later.worked >= later.started and earlier.excludes(later):
                raise Violated("stopping", f"{earlier} has gone on beside {later}")

    # Errors, and nested locks.

    async def _check_errors(self) -> None:
        """Stop all workers, which is one more occasion for an error, and wait for the reports."""
        self._recovered, self._struck = self._struck, set()
        for name in list(self._live):
            self._end(name, self._stage.stop)
        await asyncio.sleep(EXIT_S if self._stage.has_exact_time else 2 * TICK_S)
        self._stage.read_notes()
        journal = self._journal
        errors = [it for it, call in journal.errors.items() if call.worker not in self._silenced]

        async def complaint() -> list[str]:
            return [
                f"{error!r} has not reached {place}"
                for place in ("log", "on_failure", "history")
                for error in errors
                if place == "log" or error not in journal.only_logged
                if not any(error in text for text in journal.reports.get(place, ()))
            ]

        if errors:
            if self._scenario.kind == "scheduled":  # a run gets its record when it has an outcome
                self._deploy(Worker(may_hang=False))
            await self._until("errors", complaint)

    def _check_closing(self) -> None:
        for worker, complaint in self._journal.complaints:
            if worker not in self._silenced | self._struck | self._recovered:
                raise Violated("closing", f"{worker}: {complaint}")

    def _check_nesting(self) -> None:
        for outer, inner, outcome in self._journal.answers:
            expected = {"rejected"} if inner.startswith("exclusive") else {"acquired"}
            if outer == "semaphore":  # whose holder is neither a reader nor a writer
                expected = {"acquired", "rejected"}
            if outcome not in {*expected, "unavailable"}:
                raise Violated("own lock", f"{inner} inside {outer}: {outcome}")
