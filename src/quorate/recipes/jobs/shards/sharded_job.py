"""Sharded jobs: a function runs once for each shard, and the shards spread over the workers.

A sharded job has one state, like a singleton, and one lock for each shard (`shard_locks`). Each
worker follows the queues of those locks, and computes the same even plan (`shard_plan`). A worker
queues for the shards that the plan gives it. The owner of such a shard stops only when it sees its
successor in the queue. So the shard is idle only for the handover of a lock, and a worker that is
registered but does nothing interrupts nobody.

The number of shards is part of the job's definition, so only the workers of one number are active
(`versions`). The others stop their shards, and the active ones wait until those locks are free.
All workers also share the lock with the job's name (`shard_admission`).
"""

import asyncio
import math
from collections import defaultdict

from msgspec.structs import replace

from quorate._util import clock
from quorate._util.tasks import first_of, wait_for_event
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.fleet.registration import STEP_IN_S, Registration
from quorate.recipes.jobs.running.supervisor import supervise
from quorate.recipes.jobs.running.worker import Worker
from quorate.recipes.jobs.shards.shard import Setbacks, Shard
from quorate.recipes.jobs.shards.shard_admission import Admission
from quorate.recipes.jobs.shards.shard_locks import ShardNote, ShardQueues
from quorate.recipes.jobs.shards.shard_plan import (
    NOBODY,
    StandIns,
    fails_everywhere,
    homes,
    planned,
)
from quorate.recipes.jobs.storage.state import JobState
from quorate.store.api.errors import PermissionDenied
from quorate.store.api.values import prefix_end
from quorate.store.transports.watch import WatchBuffer

SETTLE_S = 2.0
"""How long a worker waits before it asks for running shards. Workers often arrive together, and a
shard should move once, and not once for each of them."""
PLAN_INTERVAL_S = 0.05
"""The least time between two plans, so that one plan covers many changes."""


class ShardedJob:
    """One worker's loop for a sharded job: take the shards of the plan, and give up the others."""

    def __init__(self, worker: Worker, registration: Registration) -> None:
        spec = worker.spec
        self._worker = worker
        self._registration = registration
        self._me = registration.id
        self._queues = ShardQueues(spec.name, spec.definition.shards)
        self._stand_ins = StandIns(min(STEP_IN_S, spec.lock.ttl_s / 4))
        self._shards: dict[int, tuple[Shard, asyncio.Task[None]]] = {}
        self._admission = Admission(worker, self._note_admission, self._stop_all, self._holds_shard)
        self._must_plan = asyncio.Event()
        self._is_alone = False  # whether no lock of another layout was in use at the last look
        self._wanting_since = math.inf
        self._setbacks = defaultdict[int, Setbacks](Setbacks)
        worker.health.has_lost_work = self._has_lost_work
        worker.health.shards = self._queues

    async def run_once(self) -> None:
        """Work until the worker stops, and then wait for the shards."""
        health = self._worker.health.work
        try:
            # A failure of these tasks must not interrupt the shards, whose locks are valid.
            await first_of(
                supervise(self._follow_queues, health, "cannot run"),
                supervise(self._admission.maintain, health, "cannot run"),
                self._worker.stopping.wait(),
            )
            self._stop_all(StopReason.SHUTDOWN)
            await asyncio.gather(*(task for _, task in self._shards.values()))
        except Exception, asyncio.CancelledError:
            shards = [task for _, task in self._shards.values()]
            self._stop_all(StopReason.SHUTDOWN)
            for task in shards:
                if not task.cancelling():  # a second cancellation would end its grace period
                    task.cancel()
            await asyncio.gather(*shards, return_exceptions=True)
            if not self._holds_shard():  # a thread cannot be cancelled
                await self._admission.release()
            self._shards.clear()
            raise
        await self._admission.release()

    def _holds_shard(self) -> bool:
        return any(shard.is_held for shard, _ in self._shards.values())

    def _has_lost_work(self) -> bool:
        """Return whether shards have left this worker because they failed, and none works here."""
        if any(shard.has_worked for shard, _ in self._shards.values()):
            return False
        numbers = range(self._worker.spec.definition.shards)
        notes = (entry.note for number in numbers for entry in self._queues.entries(number))
        return self._worker.is_standing_down() or any(
            note.home == self._me and (note.worker != self._me or note.failures) for note in notes
        )

    def _note_admission(self) -> None:
        self._is_alone = False
        self._must_plan.set()

    async def _follow_queues(self) -> None:
        prefix = self._queues.prefix
        with self._worker.spec.lock.core.watching(prefix, prefix_end(prefix)) as watch:
            try:
                self._queues.apply(await watch.next())
            except PermissionDenied as error:
                pattern = f"{self._worker.spec.name}/*"
                raise PermissionDenied(f"{error}; the shards need --lock {pattern!r}") from None
            await first_of(self._keep_reading(watch), self._keep_steering())

    async def _keep_reading(self, watch: WatchBuffer) -> None:
        while True:
            self._stand_ins.note_progress(self._queues.apply(await watch.next()), clock.now())
            self._worker.on_queued()

    async def _keep_steering(self) -> None:
        worker = self._worker
        while not worker.stopping.is_set():
            self._remove_ended_shards()
            state = worker.versions.stored_state
            may_run = state is not None and self._obey(state) and self._admission.is_granted
            if may_run and not self._is_alone:
                await first_of(self._wait_until_alone(), worker.versions.changed.wait())
                continue
            deadline = self._follow_plan() if may_run else None
            changes = [worker.versions.changed, self._must_plan]
            if may_run:
                changes += [self._queues.changed, self._registration.workers_changed]
            await asyncio.sleep(PLAN_INTERVAL_S)
            waits = [change.wait() for change in changes[1:]]
            delay_s = None if deadline is None else deadline - clock.now()
            await first_of(wait_for_event(changes[0], delay_s), *waits)

    def _remove_ended_shards(self) -> None:
        self._must_plan.clear()
        for number, (shard, task) in list(self._shards.items()):
            if task.done():
                del self._shards[number]
                self._is_alone &= not shard.has_met_other_layout
                task.result()

    def _obey(self, state: JobState) -> bool:
        """Stop the shards that a state forbids. Returns whether this worker may start shards."""
        if state.is_paused or not self._worker.versions.is_active(state):
            self._stop_all(StopReason.PAUSED if state.is_paused else StopReason.REDEFINED)
            self._stand_ins.reset()
            self._wanting_since = math.inf
            return False
        # Fences reject a shard of an earlier layout, so it must start again in the current one.
        for shard, _ in self._shards.values():
            if shard.layout and state.layout and shard.layout.token < state.layout.token:
                shard.stop(StopReason.NEW_LAYOUT)
        return True

    async def _wait_until_alone(self) -> None:
        await self._worker.wait_for_other_layouts()
        self._is_alone = True
        self._stand_ins.reset()

    def _follow_plan(self) -> float | None:
        """Take and give up shards. Returns when to plan again, even if nothing has changed."""
        workers, now = self._worker.versions.peers(), clock.now()
        if self._me not in workers:  # its registration has expired, but its locks may be valid
            return None
        numbers = range(self._worker.spec.definition.shards)
        queues = [self._queues.notes(number, workers) for number in numbers]
        holders = [queue[0] if queue else ShardNote(NOBODY) for queue in queues]
        if fails_everywhere(holders, len(workers)):
            self._worker.fallback.begin()
        plan = planned(holders, workers)
        for number, (shard, _) in self._shards.items():
            if plan[number] != self._me and any(it.worker == plan[number] for it in queues[number]):
                shard.stop(StopReason.MOVED)
        free = self._stand_ins.assign(homes(holders, workers), plan, workers, now)
        for number, worker in free.items():
            if worker == self._me:
                self._start(number)
        for number, note in enumerate(holders):
            if note.is_leaving and plan[number] == self._me:
                self._start(number, replace(note, worker=self._me, is_leaving=False))
        wanted = [
            number
            for number in numbers
            if plan[number] == self._me and queues[number] and number not in self._shards
        ]
        self._wanting_since = min(self._wanting_since, now) if wanted else math.inf
        deadlines = [self._stand_ins.next_deadline]
        if now >= self._wanting_since + SETTLE_S:
            for number in wanted:
                self._start(number)
        elif wanted:
            deadlines.append(self._wanting_since + SETTLE_S)
        return min((deadline for deadline in deadlines if deadline is not None), default=None)

    def _start(self, number: int, note: ShardNote | None = None) -> None:
        if number not in self._shards:
            admission = self._admission.contender
            shard = Shard(self._worker, number, self._queues, admission, self._setbacks[number])
            task = asyncio.create_task(shard.run(note or ShardNote(self._me)))
            task.add_done_callback(lambda _: self._must_plan.set())
            self._shards[number] = shard, task

    def _stop_all(self, reason: StopReason) -> None:
        for shard, _ in self._shards.values():
            shard.stop(reason)
