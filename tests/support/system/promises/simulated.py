"""Runs the workers of a scenario as coroutines on simulated hosts."""

import asyncio
import contextlib
import itertools
import logging
import random
from collections.abc import Coroutine
from typing import Any

from quorate import AsyncClient, LockLost, ServiceError, UsageError
from quorate._util.tasks import TaskSet
from support.simulator import World, start_service
from support.system.promises.calls import (
    GRACE_S,
    TICK_S,
    TURN_TICKS,
    CallNotes,
    define_job,
    lock_in,
    nested_mode,
)
from support.system.promises.journal import Journal, LogReports
from support.system.promises.scenario import TTL_S, Scenario, Worker


class SimulatedStage:
    """A `Stage` with one replica, and one host for each worker."""

    patience_s = 200.0
    has_exact_time = True

    def __init__(self, world: World, scenario: Scenario) -> None:
        start_service(world, ["n1"], check_invariants=False)
        self.journal = Journal()
        self.client = AsyncClient(timeout=TTL_S)
        self.is_troubled = True
        self.has_hung = False
        self.scenario = scenario
        self._world = world
        self._programs: dict[str, asyncio.Future[None]] = {}
        logging.getLogger().addHandler(LogReports(self.journal.note))  # until the run ends

    def start(self, name: str, worker: Worker) -> None:
        self._programs[name] = self._world.host(name).run(_Program(self, name, worker).serve)

    def stop(self, name: str) -> None:
        self._programs[name].cancel()
        # A function that hangs keeps its process alive, until that is killed.
        asyncio.get_running_loop().call_later(GRACE_S + 2 * TTL_S, self.kill, name)

    def kill(self, name: str) -> None:
        self._world.host(name).crash()

    def kill_all(self) -> None:
        for name in self._programs:
            self.kill(name)

    def set_frozen(self, name: str, is_frozen: bool) -> None:
        host = self._world.host(name)
        (host.pause if is_frozen else host.resume)()

    def set_partitioned(self, name: str, is_partitioned: bool) -> None:
        host = self._world.host(name)
        (host.isolate if is_partitioned else host.heal)()

    def end_trouble(self) -> None:
        self.is_troubled = False

    def read_notes(self) -> None:
        """Do nothing, because the workers write to the journal themselves."""

    async def write(self, lock: Any, id: str) -> None:
        await _write(self.client, lock, id)

    async def writes(self) -> list[str]:
        keys = sorted(await self.client.range(prefix="written/"), key=lambda key: key.mod_revision)
        return [key.value.decode() for key in keys]


async def _write(client: AsyncClient, lock: Any, id: str) -> None:
    with contextlib.suppress(ServiceError, LockLost), lock.fenced():
        await client.put(f"written/{random.getrandbits(64)}", id)


class _Program:
    """One worker."""

    def __init__(self, stage: SimulatedStage, name: str, worker: Worker) -> None:
        self._stage = stage
        self._scenario = stage.scenario
        self._note = stage.journal.note
        self._name = name
        self._worker = worker
        self._tasks = TaskSet()

    async def serve(self) -> None:
        async with AsyncClient(timeout=TTL_S) as self._client:
            if self._scenario.kind == "lock":
                return await self._take_turns()

            async def function(run):
                await self._call(CallNotes(self._note, self._name, run))

            async def companion() -> None:
                self._note("accompany", self._name)

            define_job(self._client, self._scenario, self._worker, function, self._on_failure)
            if self._scenario.kind == "scheduled":
                self._client.singleton(f"companion-{self._name}", ttl=TTL_S)(companion)
            self._tasks.spawn(self._keep_noting_health())
            await self._client.run(grace=GRACE_S)

    async def _keep_noting_health(self) -> None:
        while True:
            problems = self._client.health().problems
            self._note("health", self._name, [problem.subject for problem in problems])
            await asyncio.sleep(2 * TICK_S)

    async def _take_turns(self) -> None:
        while True:
            with contextlib.suppress(ServiceError, LockLost):
                async with lock_in(self._client, self._worker.mode) as lock:
                    call = CallNotes(self._note, self._name, lock, self._worker.mode)
                    await asyncio.sleep(TICK_S)  # so that a writer can queue behind this hold
                    await self._nest(call)
                    await self._work(call, TURN_TICKS)
            await asyncio.sleep(random.uniform(0, TICK_S))

    async def _call(self, call: CallNotes) -> None:
        stage = self._stage
        if self._worker.is_broken:
            raise call.error()
        await self._nest(call)
        ticks = TURN_TICKS if self._scenario.kind == "scheduled" else None
        match self._scenario.behaviour:
            case "returns":
                call.holds()
                self._tasks.spawn(self._observe(call))
            case "leaves a task":
                call.holds()
                self._tasks.spawn(self._work(call, None))
            case "raises sometimes" if stage.is_troubled and random.random() < 0.6:
                await self._work(call, random.choice((0, 1, 5)))
                raise call.error()
            case "raises in shard 0" if call.shard == 0:
                raise call.error()
            case "raises while it stops":
                with contextlib.suppress(asyncio.CancelledError):
                    await self._work(call, ticks)
                if call.run.interrupted:
                    raise call.error()
            case "hangs once" if not stage.has_hung:
                stage.has_hung = True
                await self._hang(call)
            case _:
                await self._work(call, ticks)

    async def _work(self, call: CallNotes, ticks: int | None) -> None:
        for _ in itertools.islice(itertools.count(), ticks):
            if not call.goes_on():
                return
            await self._write_in_trouble(call)
            await asyncio.sleep(TICK_S)

    async def _write_in_trouble(self, call: CallNotes) -> None:
        if self._stage.is_troubled:  # later writes would only slow the simulation down
            await _write(self._client, call.run, call.id)

    async def _observe(self, call: CallNotes) -> None:
        while call.holds():
            await asyncio.sleep(TICK_S)

    async def _hang(self, call: CallNotes) -> None:
        """Ignore cancellations and keep writing, as a thread does that never checks."""
        self._note("hang", call.id)
        while True:
            with contextlib.suppress(asyncio.CancelledError):
                call.holds()
                await self._write_in_trouble(call)
                await asyncio.sleep(TICK_S)

    async def _on_failure(self, run: Any, error: BaseException) -> None:
        self._note("report", "on_failure", str(error))
        if self._scenario.nesting == "in on_failure":
            await self._await_answer(run, "any", "exclusive", self._ask("exclusive"))

    async def _nest(self, call: CallNotes) -> None:
        if inner := nested_mode(self._scenario, call.mode):
            asking: Any = self._ask(inner)
            if inner == "shared in a task":
                asking = asyncio.create_task(asking)
            await self._await_answer(call.run, call.mode, inner, asking)

    async def _ask(self, mode: str) -> str:
        try:
            async with lock_in(self._client, mode):
                return "acquired"
        except UsageError:
            return "rejected"
        except ServiceError, LockLost:
            return "unavailable"

    async def _await_answer(
        self, run: Any, outer: str, inner: str, asking: Coroutine[Any, Any, str]
    ) -> None:
        def note(outcome: str) -> None:
            if run.held:  # otherwise the request is no longer that of a holder
                self._note("answer", outer, inner, outcome)

        # A holder that cannot reach the store for that long has lost its lock.
        timer = asyncio.get_running_loop().call_later(2 * TTL_S, note, "waits")
        try:
            note(await asking)
        finally:
            timer.cancel()
