"""Decides which worker takes the lock of a job, so that the others need not queue for it.

The job's state names its *owner*: the worker that last started an attempt, or the one to which that
worker has passed the job. The owner goes first. The others follow one at a time, in an order that
differs by job, if the owner is gone or late. So a job stays with one worker, different jobs spread
over the workers, and a run takes the same writes however many workers there are.

The owner records a run that goes as scheduled with quiet writes, which wake no other process on
PostgreSQL. The others know the schedule, and poll only if their turn comes before they have
learned of the run, as they do whenever they renew a lease.

Placement only saves work. Two workers that disagree about the order both queue, and the lock and
the job's state decide between them.

Source of the order: Thaler and Ravishankar, Using Name-Based Mappings to Increase Hit Rates,
IEEE/ACM Transactions on Networking, 1998.
"""

import asyncio
import math
import zlib

from quorate._util import clock
from quorate._util.tasks import first_of
from quorate.recipes.jobs.fleet.registration import STEP_IN_S, Registration, steps_to_wait
from quorate.recipes.jobs.fleet.throttle import SLOW_S, CheckThrottle
from quorate.recipes.jobs.running.supervisor import RETRY_S
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.status import JobKind
from quorate.recipes.jobs.storage.state import JobState
from quorate.recipes.locks.queue_inspection import is_locked

HEAD_START_S = 2 * RETRY_S
"""How long other workers leave a job to its owner after an outage. The owner can then record the
outcome of a run, or get back the lock of a singleton that has finished, so neither is repeated."""
HEAD_STARTS_MAX = 3
"""How often the owner gets that time while the job stays due. If a TTL is too short for the store,
the registrations expire again and again. Without a limit, the job of a dead owner would never run,
and no worker would report a problem."""


class Placement:
    """One worker's place among the workers of one job.

    Attributes:
        versions: The latest known state, and whether this worker's definition is active.
    """

    def __init__(self, spec: JobSpec, registration: Registration, throttle: CheckThrottle) -> None:
        self.versions = registration.jobs[spec.name]
        self._registration = registration
        self._throttle = throttle
        self._lock = spec.lock
        self._me = registration.id
        self._seed = zlib.crc32(spec.name.encode())
        # All workers behind a dead owner get their turn well before the run would be skipped.
        max_wait_s = min(spec.lock.ttl_s, spec.definition.max_delay_s or math.inf)
        self._step_in_s = min(STEP_IN_S, max_wait_s / 4)

    # Waiting.

    def least_wait_s(self, state: JobState) -> float:
        """Return the shortest time that this worker waits for the owner to start a due run.

        The result stays valid even if other workers leave.
        """
        has_other_owner = state.owner != self._me and state.owner in self.versions.peers()
        return self._step_in_s if has_other_owner else 0.0

    async def wait_for_turn(
        self, state: JobState, backoff_s: float = 0.0, *, waited_s: float = 0.0
    ) -> bool:
        """Wait until this worker should queue for the lock, given a state in which the job is due.

        `backoff_s` is how long the first worker will hold the lock before it starts an attempt, and
        `waited_s` how long it has already had. Returns False if the state changes in the meantime.
        """
        since, earlier_rejoins = clock.now() - waited_s, self._registration.rejoins
        began = clock.now()
        is_backing_off = False
        while self.versions.state is state:
            if state.owner == self._me:
                return True
            if self.is_held_by_another(state):
                await self.versions.changed.wait()  # which includes that the owner leaves
                since, earlier_rejoins = clock.now(), self._registration.rejoins
                continue
            if not await self.wait_to_check():
                continue
            start = since
            if self._registration.rejoins - earlier_rejoins <= HEAD_STARTS_MAX:
                start = max(since, self._registration.rejoined_at + HEAD_START_S)
            order = self._order()
            if rank := self._rank(state, order):
                # Once the lock is taken, frequent looks would only add load. If its holder dies,
                # the lock lasts for a TTL, and by then the dead have left the order.
                steps = rank if is_backing_off else steps_to_wait(rank, len(order))
                start += backoff_s + steps * self._step_in_s
            if (delay_s := start - clock.now()) > 0:
                changes = self.versions.changed, self._registration.workers_changed
                await first_of(*(change.wait() for change in changes), asyncio.sleep(delay_s))
                continue
            # When the store or the host is overloaded, every worker is late. If each of them then
            # queued, their writes would sustain the overload permanently. So only the first two
            # queue behind a holder. And a worker that is slow itself takes the others for slow, and
            # not for dead: a hundred such workers would all find the lock free within one second. A
            # worker that is too slow even before its poll saves that request, too.
            deadline = math.inf if rank <= 1 or is_backing_off else max(start, began) + SLOW_S
            is_taken = rank > 0 and clock.now() <= deadline and await self.poll()
            if rank <= 1 or not (is_taken or clock.now() > deadline):
                break
            since, earlier_rejoins = clock.now(), self._registration.rejoins
            is_backing_off = True
        return self.versions.state is state

    async def wait_to_check(self) -> bool:
        """Wait until this worker has time for another worker's job.

        Returns False if the job changes.
        """
        # A low weight puts this worker early in the job's order. So each worker begins with the
        # jobs that probably fall to it, and a backlog is shared even if all workers are throttled.
        return await self._throttle.admit(self._weight(self._me), self.versions.changed)

    async def poll(self) -> bool:
        """Learn of the quiet writes to all jobs. Returns whether this job's lock is taken."""
        return await is_locked(self._lock)  # any read makes the watch catch up; see `QuietTxn`

    def is_held_by_another(self, state: JobState) -> bool:
        """Return whether another live worker has said that it holds the lock."""
        return state.is_held and state.owner != self._me and state.owner in self.versions.peers()

    def _rank(self, state: JobState, order: list[str]) -> int:
        """Return how many workers go before this one."""
        return len({state.owner, *order[: order.index(self._me)]}.intersection(order))

    def _order(self) -> list[str]:
        """Return the workers that can run the job.

        When one comes or goes, the others keep their order.
        """
        workers = {self._me, *self.versions.peers()}
        return sorted(workers, key=lambda worker: (self._weight(worker), worker))

    def _weight(self, worker: str) -> int:
        # The product mixes the bits. With checksums alone, few orders would occur.
        return (zlib.crc32(worker.encode()) ^ self._seed) * 0x9E3779B1 % 2**32

    # Changes of the state.

    def take(self, state: JobState) -> None:
        """Tell the other workers that this one holds the lock."""
        state.owner = self._me
        state.is_held = True

    def pass_on(self, state: JobState) -> None:
        """Give the job to the next worker, because this one has failed or has lost the lock."""
        # A fault may be this host's own, such as a full disk. If the job stayed, it would fail
        # forever beside healthy workers.
        order = self._order()
        state.owner = order[(order.index(self._me) + 1) % len(order)]
        state.is_held = False
        if order[0] == self._me:
            state.avoided = self._me

    def share(self, state: JobState) -> None:
        """Give the job to its first worker after a run, if this worker has more than its share."""
        # The worker that starts first gets every job that is due before the others arrive.
        order = self._order()
        if state.avoided == self._me:
            state.avoided = ""
        # A broken worker has no jobs, so it would get this one back after each run. With
        # `attempts=1`, every second run would then fail.
        if order[0] not in (self._me, state.avoided):
            states = (job.state for job in self._registration.jobs.values())
            owners = [
                other.owner
                for other in states
                if other and other.definition.kind is JobKind.SCHEDULE
            ]
            if owners.count(self._me) > math.ceil(len(owners) / len(order)):
                state.owner = order[0]
