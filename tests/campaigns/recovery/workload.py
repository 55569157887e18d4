"""Recovery as a property: once a new connection would work, work resumes within a bound.

The same programs run on simulated hosts (`seeded`) and beside real servers (`live`). Their faults
are never repaired: a silent socket stays silent, and a slow store stays slow until the end.
The bounds are those of "Work resumes" in docs/explanation/guarantees.md.
"""

import asyncio
import enum
import itertools
import time
from collections.abc import Awaitable, Callable
from typing import Any, NamedTuple

from campaigns.recovery.fleet import Survivor
from quorate import AsyncClient, OutcomeUnknown, Unavailable
from support.system.workload.setting import Violated
from support.waiting import HANG_S, eventually

GRACE_S = 20.0
"""The default `failover_grace` of PostgreSQL, which adds to the bound for jobs."""
FLUSH_S = 1.5
ROUND_TRIP_S = 0.04
TAKEOVER_S = 4.0
"""A survivor steps in within 2 s. The rest is for its requests."""
THINK_S = 0.5
SILENCES = 3
"""More than the sessions that a process may leave in PostgreSQL."""
CALLERS = "caller1", "caller2", "caller3"
PROGRAMS = *CALLERS, "holder", "worker"


class LastingFault(enum.StrEnum):
    SILENCE = "silent sockets"
    NEW_SERVER = "a new server at the old address"
    SLOW_FLUSHES = "slow flushes"
    LATENCY = "latency"
    DEAD_WORKERS = "eight of nine workers die"

    @property
    def only_delays(self) -> bool:
        """Whether the store stays reachable, so that no call may fail."""
        return self not in (LastingFault.SILENCE, LastingFault.NEW_SERVER)


class Bounds(NamedTuple):
    """The documented limits for `Recovery`, and a TTL with which a lock must be kept."""

    calls_s: float
    jobs_s: float
    ttl_s: float

    @classmethod
    def of(cls, store: str, fault: LastingFault) -> Bounds:
        if fault is LastingFault.SLOW_FLUSHES:
            if store == "pbft":
                return cls(30, 180, 90)
            if store == "etcd":  # a renewal needs a linearizable read, which can take 20 s there
                return cls(20, 90, 90)
            return cls(20, 60, 45) if store == "paxos" else cls(15, 45, 20)
        if fault is LastingFault.DEAD_WORKERS:
            return cls(10, TAKEOVER_S, 20)
        has_grace = fault is LastingFault.NEW_SERVER and store in ("postgres", "pgbouncer")
        return cls(10, 15 + GRACE_S * has_grace, 20)


class Recovery(NamedTuple):
    """What the programs have seen since a new connection would have worked.

    Attributes:
        calls_s: The longest time for which a caller has completed no write.
        jobs_s: The longest time without a run of a job that is due each second. With dead workers,
            how late the last of their jobs has started.
        failed_calls: How many calls have raised an error.
        is_lock_kept: Whether a lock from before the fault is still held.
    """

    calls_s: float
    jobs_s: float
    failed_calls: int
    is_lock_kept: bool

    def check(self, store: str, fault: LastingFault) -> None:
        """Raise Violated unless this is within the bounds."""
        bounds = Bounds.of(store, fault)
        is_late = self.calls_s > bounds.calls_s or self.jobs_s > bounds.jobs_s
        if is_late or not self.is_lock_kept or (fault.only_delays and self.failed_calls):
            raise Violated("recovery", f"{store} with {fault}: {self}")


class Workload:
    """Three callers, the holder of a lock, and a worker. `now` is a clock that all hosts share."""

    def __init__(
        self, store: str, fault: LastingFault, now: Callable[[], float] = time.monotonic
    ) -> None:
        self._fault = fault
        self._bounds = Bounds.of(store, fault)
        self._now = now
        self._successes: dict[str, list[float]] = {name: [] for name in PROGRAMS}
        self._failed_calls = 0
        self._is_lock_kept = True

    async def run(self, name: str, where: Any) -> None:
        """Run one of the PROGRAMS until it is cancelled."""
        program = {"holder": self._hold, "worker": self._work}.get(name, self._call)
        options = {"timeout": self._bounds.calls_s} if self._fault.only_delays else {}
        async with AsyncClient(where, **options) as client:
            await program(client, name)

    async def measure(self, strike: Callable[[], Awaitable[object]], lasts_s: float) -> Recovery:
        """Cause a fault, and observe the programs for at least `lasts_s` afterwards.

        `strike` returns as soon as a new connection would work.
        """
        await eventually(lambda: all(self._successes.values()))
        self._failed_calls = 0
        calls_s = jobs_s = 0.0
        repetitions = SILENCES if self._fault is LastingFault.SILENCE else 1
        for _ in range(repetitions):
            await strike()
            since = self._now()
            await asyncio.sleep(lasts_s / repetitions)
            while self._is_stuck(since) and self._now() < since + 2 * self._bounds.jobs_s:
                await asyncio.sleep(THINK_S)
            calls_s = max(calls_s, *(self._longest_gap_s(name, since) for name in CALLERS))
            jobs_s = max(jobs_s, self._longest_gap_s("worker", since))
        return Recovery(round(calls_s, 1), round(jobs_s, 1), self._failed_calls, self._is_lock_kept)

    async def measure_takeover(self, where: Any, kill: Callable[[], object]) -> Recovery:
        """Like `measure`, where the fault is to `kill` the process of `fleet.run_victims`."""
        survivor = Survivor(where, kill)
        recovery = await self.measure(survivor.strike, TAKEOVER_S)
        return recovery._replace(jobs_s=await survivor.finish())

    def _is_stuck(self, since: float) -> bool:
        # One success may have been on its way when the fault struck.
        counts = (sum(at > since for at in times) for times in self._successes.values())
        return min(counts) < 2

    def _longest_gap_s(self, name: str, since: float) -> float:
        times = since, *(at for at in self._successes[name] if at > since), self._now()
        return max(later - earlier for earlier, later in itertools.pairwise(times))

    async def _call(self, client: AsyncClient, name: str) -> None:
        while True:
            try:
                await client.put(name, "")
                self._successes[name].append(self._now())
            except Unavailable, OutcomeUnknown:
                self._failed_calls += 1
            await asyncio.sleep(THINK_S)

    async def _hold(self, client: AsyncClient, name: str) -> None:
        await client.get(name, timeout=HANG_S)  # the store may still be starting
        lock = client.lock(name, ttl=self._bounds.ttl_s)
        await lock.acquire()
        try:
            while lock.held:
                self._successes[name].append(self._now())
                await asyncio.sleep(THINK_S)
        finally:
            self._is_lock_kept = False

    async def _work(self, client: AsyncClient, name: str) -> None:
        @client.every(1, name=name, ttl=self._bounds.ttl_s)
        async def job() -> None:
            self._successes[name].append(self._now())

        async with client.lifespan(grace=0):
            await asyncio.Event().wait()
