"""Registers a process as a worker for all of its jobs, with one lease and one watch.

The watch covers `quorate/jobs/`, which has the states, the versions and the registrations, but not
the records of runs. A user who may read only some names gets a watch for each prefix of its role.
"""

import asyncio
import contextlib
import hashlib
import math
import secrets
from collections.abc import Collection, Iterable

import msgspec

from quorate._util.net import process_name
from quorate._util.tasks import first_of
from quorate.recipes.groups.membership import Presence, presence
from quorate.recipes.jobs.fleet.name_clash import module_of, source_checksum
from quorate.recipes.jobs.fleet.roster import Roster, Version
from quorate.recipes.jobs.fleet.versions import ConditionalWrite, JobVersions
from quorate.recipes.jobs.spec import JobSpec
from quorate.recipes.jobs.status import JobKind
from quorate.recipes.jobs.storage.repository import JobRepository
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import PermissionDenied, ServiceError
from quorate.store.api.items import Change
from quorate.store.api.key_layout import JOBS_PREFIX
from quorate.store.api.values import prefix_end, qualified_name
from quorate.store.health.problems import HealthReason
from quorate.store.transports.watch import WatchBuffer

WRITES_MAX = 100
"""The writes in one transaction. etcd allows 128."""
STEP_IN_S = 1.0
"""How long the second worker leaves work to the first, which may have died unnoticed."""


def steps_to_wait(rank: int, workers: int) -> float:
    """Return how long a worker waits if `rank` other workers come before it.

    The unit is the time that the second worker waits.

    The result is below 2, however many `workers` there are.
    """
    # Workers die together, with their machine, and stay registered for a TTL. With one step for
    # each worker, the survivor behind eight dead ones would start a run eight seconds late.
    # The gaps shrink with the rank: if the first 20 are dead, few of the next 20 are alive, so
    # the first survivor still tends to be alone.
    return 1 + math.log(rank, workers) if rank else 0.0


class Registration:
    """Keeps this process registered, and the view of each of its jobs up to date.

    Attributes:
        id: Identifies this worker until it stops, even if its lease expires in between.
        jobs: The view of each job, by name.
        subject: Names the jobs in health problems.
        health: Whether the worker is registered, and its jobs are stored.
        workers_changed: An event that is set when a worker comes or goes, and is then replaced.
    """

    def __init__(self, core: ClientCore, specs: Collection[JobSpec], clock: WallClock) -> None:
        self.id = secrets.token_hex(8)
        first, *others = (spec.name for spec in specs)
        self.subject = f"job {first!r}" + (f" and {len(others)} more" if others else "")
        self.health = core.health.indicator(self.subject)
        self.health.report(HealthReason.STARTING, "not registered yet", "wait a few seconds")
        self.workers_changed = asyncio.Event()
        self._core = core
        self._clock = clock
        # Others take a job over when the registration of its worker expires, so that must not be
        # later than the expiry of any job's lock.
        self._ttl_s = min(spec.lock.ttl_s for spec in specs)
        self._has_schedule = any(spec.definition.kind is JobKind.SCHEDULE for spec in specs)
        self._roster = Roster(core.namespace)
        versions = _versions_of(specs, core.namespace)
        self._version = next(iter(versions.values()))  # each has the program and the home
        self.jobs = {
            name: JobVersions(JobRepository(core, name), version, self._roster)
            for name, version in versions.items()
        }
        self._by_prefix = {job.repository.prefix: job for job in self.jobs.values()}
        self._implicitly_named = {self.jobs[spec.name] for spec in specs if spec.has_implicit_name}
        self._watches: dict[bytes, WatchBuffer] = {}
        self._presence: Presence | None = None
        self._outdated: dict[JobVersions, None] = {}  # the jobs for which something is to write
        self._has_work = asyncio.Event()

    @property
    def rejoined_at(self) -> float:
        """When the registration last recovered from an outage; see `Presence.rejoined_at`."""
        return -math.inf if self._presence is None else self._presence.rejoined_at

    @property
    def rejoins(self) -> int:
        """How often the registration has expired and was replaced."""
        return 0 if self._presence is None else self._presence.rejoins

    # Reading.

    async def follow(self) -> None:
        """Register, and apply the changes of the store to the views. Never returns."""
        try:
            with contextlib.ExitStack() as watches:
                try:
                    await self._watch([JOBS_PREFIX], watches)
                except PermissionDenied:
                    await self._watch(await self._permitted_prefixes(), watches)
                for job in self.jobs.values():
                    job.choose_generation()
                    self._note_writes(job)
                prefix = b"%s%s/" % (self._roster.prefix_of(self._version), self.id.encode())
                name = msgspec.json.encode(process_name())
                joined = presence(self._core, prefix, name, self._ttl_s, self.subject)
                async with joined as self._presence:
                    await first_of(*map(self._keep_reading, self._watches))
        finally:
            self._presence = None
            self._watches = {}
            self._forget(JOBS_PREFIX)

    async def _permitted_prefixes(self) -> list[bytes]:
        """Return the fewest prefixes that cover all jobs, and all else that the user may read."""
        prefixes = set(self._by_prefix)  # the store rejects the watch of a job without permission
        with contextlib.suppress(PermissionDenied):  # etcd does not tell every user its roles
            prefixes.update(await self._core.readable_below(JOBS_PREFIX, None))
        outermost: list[bytes] = []
        for prefix in sorted(prefixes):
            if not (outermost and prefix.startswith(outermost[-1])):
                outermost.append(prefix)
        return outermost

    async def _watch(self, prefixes: list[bytes], stack: contextlib.ExitStack) -> None:
        """Begin the watches, and apply their snapshots."""
        self._roster.visible = tuple(prefixes)
        self._watches = {
            prefix: stack.enter_context(self._core.watching(prefix, prefix_end(prefix)))
            for prefix in prefixes
        }
        for prefix, watch in self._watches.items():
            self._apply(prefix, [await watch.next()])

    async def _keep_reading(self, prefix: bytes) -> None:
        watch = self._watches[prefix]
        while True:
            self._apply(prefix, [await watch.next(), *await _unread(watch)])

    async def _catch_up(self) -> None:
        """Apply all changes up to now."""
        # Two watches need not keep pace. One may show the definition of a new version, and the
        # other not yet its first worker. Acting on that would undo the deployment.
        for prefix, watch in self._watches.items():
            await self._core.catch_up(watch)
            if self._watches.get(prefix) is watch:
                self._apply(prefix, await _unread(watch))

    def _apply(self, prefix: bytes, changes: list[Change]) -> None:
        programs = self._roster.programs
        changed: dict[JobVersions, None] = {}
        departed: set[str] = set()
        has_moved = has_snapshot = False
        for change in changes:
            if change.is_snapshot:
                has_snapshot = True
                self._forget(prefix)
            for key, item, _ in change.events:
                if worker := self._roster.apply(key, item is not None):
                    has_moved = True
                    if item is None:
                        departed.add(worker)
                elif job := self._by_prefix.get(key[: key.find(b"/", len(JOBS_PREFIX)) + 1]):
                    job.apply(key, item)
                    changed[job] = None
        # On an overloaded host, many registrations expire together. If each worker searched all
        # jobs for each of them, the searches would delay the renewals, and more would expire.
        if departed:
            changed.update(dict.fromkeys(self._jobs_owned_by(departed)))
        # A worker that joins others of its version concerns no job that is idle or has a holder.
        # If each arrival woke each standby, a deployment would cost singletons × workers².
        concerns_all = has_snapshot or programs != self._roster.programs
        for job in self.jobs.values() if concerns_all else changed:
            if job in self._implicitly_named:
                job.check_name()
            job.notify()
            self._note_writes(job)
        if has_moved or has_snapshot:
            self.workers_changed.set()
            self.workers_changed = asyncio.Event()
        self._review()

    def _note_writes(self, job: JobVersions) -> None:
        if job.must_activate or job.writes(0.0):
            self._outdated[job] = None
        else:
            self._outdated.pop(job, None)

    def _jobs_owned_by(self, workers: set[str]) -> list[JobVersions]:
        jobs = self.jobs.values()
        return [job for job in jobs if job.stored_state and job.stored_state.owner in workers]

    def _review(self) -> None:
        if self._outdated:
            self._has_work.set()
        elif self._rank() is not None:
            self.health.recover()

    def _forget(self, prefix: bytes) -> None:
        self._roster.clear(prefix)
        for start, job in self._by_prefix.items():
            if start.startswith(prefix):
                job.clear()

    # Writing.

    async def maintain(self) -> None:
        """Store this version's definitions, and activate those that are newest. Never returns."""
        while True:
            await self._wait_for_turn()
            while self._outdated and self._rank() is not None:
                if self._has_schedule:
                    await self._clock.synchronize()
                await self._catch_up()
                if self._rank() is not None and not await self._write_batch():
                    await self._activate()

    def _rank(self) -> int | None:
        """Count the workers of this version before this one. Returns None until it registers."""
        workers = self._roster.workers_of(self._version) or ()
        return sum(worker < self.id for worker in workers) if self.id in workers else None

    async def _wait_for_turn(self) -> None:
        """Wait until there is work that the workers before this one have left undone."""
        # If all workers of a deployment wrote all definitions, a start would cost jobs × workers.
        loop = asyncio.get_running_loop()
        since, remaining = math.inf, 0
        while True:
            if not self._outdated or (rank := self._rank()) is None:
                since = math.inf
                self._has_work.clear()
                await self._has_work.wait()
                continue
            # Storing thousands of jobs takes a while, and needs no help as long as it advances.
            if since == math.inf or len(self._outdated) < remaining:
                since = loop.time()
            remaining = len(self._outdated)
            steps = steps_to_wait(rank, len(self._roster.workers_of(self._version) or ()))
            if (delay_s := since + steps * STEP_IN_S - loop.time()) <= 0:
                return
            await first_of(self.workers_changed.wait(), asyncio.sleep(delay_s))

    async def _write_batch(self) -> bool:
        """Make one transaction of the writes of several jobs. Returns False if there are none."""
        writes: list[ConditionalWrite] = []
        for job in self._outdated:
            writes += job.writes(self._clock.now())
            if len(writes) >= WRITES_MAX:
                break
        if writes := writes[:WRITES_MAX]:
            reads = {write.key: write.mod_revision for write in writes}
            values = {write.key: write.value for write in writes}
            await self._core.commit(reads, values, self._core.store_id)
        return bool(writes)

    async def _activate(self) -> None:
        for job in list(self._outdated):
            try:
                if job.must_activate:
                    await job.activate(self._clock)
            except ServiceError:
                raise
            except Exception as error:  # a state that makes no sense must not stop the other jobs
                job.error = error
                job.notify()
                self._outdated.pop(job, None)
                self._review()


async def _unread(watch: WatchBuffer) -> list[Change]:
    """Return the changes that have arrived. This does not wait."""
    return [await watch.next() for _ in range(len(watch.changes))]


def _versions_of(specs: Iterable[JobSpec], namespace: str) -> dict[str, Version]:
    """Return the record of each job of this version of the program, by name."""
    checksums: dict[str, int] = {}
    jobs = {}
    for spec in sorted(specs, key=lambda spec: spec.name):
        module = module_of(spec.function)
        if module not in checksums:
            checksums[module] = source_checksum(spec.function)
        jobs[spec.name] = spec.definition, 0, module, checksums[module]
    program = hashlib.sha256(msgspec.json.encode(jobs)).hexdigest()[:16]
    home = qualified_name(namespace, min(jobs))
    return {name: Version(program, home, *fields) for name, fields in jobs.items()}
