"""Runs the workers of a scenario as coroutines on simulated hosts."""

import asyncio
import contextlib
import itertools
import logging
import math
import random
import time
from collections.abc import AsyncIterator, Coroutine
from dataclasses import dataclass
from typing import Any

from quorate import AsyncClient, LockLost, ServiceError, Unavailable, UsageError, command
from quorate._util.tasks import TaskSet
from support.simulator import World, start_service
from support.system.promises.calls import (
    EXIT_S,
    GRACE_S,
    TICK_S,
    TURN_TICKS,
    CallNotes,
    define_job,
    lock_in,
    nested_mode,
)
from support.system.promises.journal import Journal, LogReports, names_in
from support.system.promises.scenario import TTL_S, Scenario, Worker

CLOSING_S = GRACE_S + 3.5
"""After the grace period, a cleanup takes a tick, and `on_failure` gets 1.5 s. A worker that waits
for its client's timeout instead needs 4 s."""


@dataclass
class Position:
    """The object in which a function saves its progress."""

    saves: int = 0

    @command
    def save(self) -> None:
        self.saves += 1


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
        self._programs: dict[str, tuple[_Program, asyncio.Future[None]]] = {}
        logging.getLogger().addHandler(LogReports(self.journal.note))  # until the run ends

    def start(self, name: str, worker: Worker) -> None:
        program = _Program(self, name, worker)
        self._programs[name] = program, self._world.host(name).run(program.serve)

    def stop(self, name: str) -> None:
        program, serving = self._programs[name]
        program.stopped_at = time.time()
        if self.scenario.exits:
            self._world.host(name).run(program.exit)
        else:
            serving.cancel()
        # A function that hangs keeps its process alive, until that is killed.
        asyncio.get_running_loop().call_later(EXIT_S, self.kill, name)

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
        self._exits = 0
        self._has_slow_call = False
        self.stopped_at = math.inf

    async def serve(self) -> None:
        self._client = AsyncClient(timeout=TTL_S)
        if self._scenario.kind == "lock":
            async with self._client:
                return await self._take_turns()

        async def function(run):
            await self._call_and_clean_up(CallNotes(self._note, self._name, run))

        async def companion() -> None:
            self._note("accompany", self._name)

        define_job(self._client, self._scenario, self._worker, function, self._on_failure)
        if self._scenario.kind == "scheduled":
            self._client.singleton(f"companion-{self._name}", ttl=TTL_S)(companion)
        self._position = self._client.replicated("position", Position)
        self._tasks.spawn(self._keep_noting_health())
        try:
            await self._run_jobs()
        except Unavailable as error:
            self._complain(f"the jobs have stopped with {error!r}")
        finally:
            if time.time() > self.stopped_at + CLOSING_S and not self._has_slow_call:
                self._complain(f"closing has taken {time.time() - self.stopped_at:.1f} s")

    async def _run_jobs(self) -> None:
        client, opening = self._client, self._scenario.opening or "client, run"
        blocks = {
            "client": lambda: client,
            "object": self._opened_position,
            "lifespan": lambda: client.lifespan(grace=GRACE_S),
        }
        async with contextlib.AsyncExitStack() as stack:
            if opening == "object; run":
                await self._position.close()
            for name in opening.split(", "):
                if name in blocks:
                    await stack.enter_async_context(blocks[name]())
            await (client.run(grace=GRACE_S) if opening.endswith("run") else asyncio.Event().wait())

    @contextlib.asynccontextmanager
    async def _opened_position(self) -> AsyncIterator[None]:
        async with contextlib.AsyncExitStack() as stack:
            while True:  # the worker may start during a fault
                with contextlib.suppress(Unavailable):
                    await stack.enter_async_context(self._position)
                    break
            yield

    async def exit(self) -> None:
        """Do what `asyncio.run` does after `sys.exit`."""
        self._exits += 1
        journal = self._stage.journal
        journal.only_logged |= {  # the writes and callbacks that are under way are cancelled too
            name
            for name, call in journal.errors.items()
            if call.worker == self._name and call.failed > time.time() - TICK_S / 10
        }
        tasks = [task for task in asyncio.all_tasks() if task is not asyncio.current_task()]
        for task in random.sample(tasks, len(tasks)):
            task.cancel()

    def _complain(self, complaint: str) -> None:
        self._stage.journal.complaints.append((self._name, complaint))

    def _error(self, call: CallNotes) -> BaseException:
        return call.error(self._scenario.oddity)

    async def _call_and_clean_up(self, call: CallNotes) -> None:
        """Save the position when the function starts, and when it ends because it must stop."""
        try:
            await self._save()
            await self._call(call)
        except asyncio.CancelledError:
            await self._clean_up(call, is_cancelled=True)
            raise
        if call.run.interrupted:
            await self._clean_up(call, is_cancelled=False)

    async def _clean_up(self, call: CallNotes, *, is_cancelled: bool) -> None:
        exits = self._exits
        try:
            if self._scenario.cleanup:  # an exit cancels it at the start of the grace period
                await asyncio.sleep(2 * TICK_S if exits and is_cancelled else TICK_S)
        except asyncio.CancelledError:
            if is_cancelled and exits == self._exits:
                self._complain(f"the cleanup of {call.id} was cancelled too")
            raise
        await self._save()
        if self._scenario.cleanup == "raises":
            raise self._error(call)

    async def _save(self) -> None:
        if self._scenario.opening:
            try:
                async with self._client:
                    await self._position.call(Position.save)
            except ServiceError as error:
                self._complain(f"the object has failed with {error!r}")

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
            raise self._error(call)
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
                raise self._error(call)
            case "raises in shard 0" if call.shard == 0:
                raise self._error(call)
            case "raises while it stops":
                with contextlib.suppress(asyncio.CancelledError):
                    await self._work(call, ticks)
                if call.run.interrupted:
                    raise self._error(call)
            case "hangs once" if self._worker.may_hang and not stage.has_hung:
                stage.has_hung = self._has_slow_call = True
                await self._hang(call)
            case "raises and leaves a task" if stage.is_troubled:
                self._tasks.spawn(self._work(call, None))
                await asyncio.sleep(TICK_S / 2)
                raise self._error(call)
            case "raises behind a loss":
                await self._work_like_a_thread(call, ticks)
                if not call.run.held:
                    try:
                        raise self._error(call)
                    finally:
                        call.run.check()
            case "raises long after a stop":
                await self._work_like_a_thread(call, ticks)
                if call.run.interrupted:
                    await self._raise_late(call)
            case _:
                await self._work(call, ticks)

    async def _work(self, call: CallNotes, ticks: int | None) -> None:
        for _ in itertools.islice(itertools.count(), ticks):
            if not call.goes_on():
                return
            await self._write_in_trouble(call)
            await asyncio.sleep(TICK_S)

    async def _work_like_a_thread(self, call: CallNotes, ticks: int | None) -> None:
        with contextlib.suppress(asyncio.CancelledError):
            await self._work(call, ticks)

    async def _raise_late(self, call: CallNotes) -> None:
        """Raise after the worker has given up on the function, and before it is killed."""
        self._has_slow_call = True
        until = time.time() + GRACE_S + TTL_S + TICK_S
        while time.time() < until:
            with contextlib.suppress(asyncio.CancelledError):
                await asyncio.sleep(until - time.time() + 0.001)
        error = self._error(call)
        if time.time() > self.stopped_at + GRACE_S:
            self._stage.journal.only_logged.add(type(error).__name__)
        raise error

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
        for name in names_in(error):
            self._note("report", "on_failure", name)
        if self._scenario.nesting == "in on_failure":
            await self._await_answer(run, "any", "exclusive", self._ask("exclusive"))
        if self._scenario.callback == "slow":
            await asyncio.sleep(5 * TICK_S)
        elif self._scenario.callback and self.stopped_at < math.inf:
            await asyncio.Event().wait()

    async def _nest(self, call: CallNotes) -> None:
        if inner := nested_mode(self._scenario, call.mode):
            asking: Any = self._ask(inner)
            if inner.endswith("in a task"):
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
