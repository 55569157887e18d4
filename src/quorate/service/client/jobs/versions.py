"""Decides which definition of a job is active during a rolling deployment.

During a deployment, workers have different definitions of the same job. Each worker registers its
definition with a generation: the generation of other workers with the same definition if there are
any, and otherwise one higher than all others. The highest generation among live workers is active.
So an old worker that restarts beside other old workers does not undo the deployment, and when the
last new worker leaves, as in a rollback, the old workers resume.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable

import msgspec

from quorate._util.decoding import decode_json
from quorate.service.api.values import prefix_end
from quorate.service.client.core import ClientCore
from quorate.service.client.jobs.repository import JobRepository, decode_state
from quorate.service.client.jobs.state import Definition, JobState
from quorate.service.client.jobs.status import JobKind
from quorate.service.client.jobs.wall_clock import WallClock
from quorate.service.client.recipes.group import presence
from quorate.service.client.rpc.watch import WatchBuffer

log = logging.getLogger("quorate")


class Registration(msgspec.Struct, frozen=True):
    """A worker's version of a job, and where its function comes from; see `name_clash`."""

    definition: Definition
    generation: int
    module: str = ""
    source_checksum: int = 0


class JobVersions:
    """Keeps this process registered for a job, and follows the job's state and workers.

    Attributes:
        changed: An event that is set at the next change, and then replaced by a new event.
    """

    def __init__(
        self,
        store: ClientCore,
        job: str,
        definition: Definition,
        ttl_s: float,
        clock: WallClock,
        module: str = "",
        source_checksum: int = 0,
    ) -> None:
        self.changed = asyncio.Event()
        self._store = store
        self._job = job
        self._definition = definition
        self._ttl_s = ttl_s
        self._clock = clock
        self._module = module
        self._source_checksum = source_checksum
        self._repository = JobRepository(store, job)
        self._mine: Registration | None = None
        self._state: JobState | None = None
        self._workers: dict[bytes, Registration] = {}

    @property
    def state(self) -> JobState | None:
        """The latest known state, or None unless this worker's version is active."""
        return self._state if self._state and self.is_active(self._state) else None

    @property
    def stored_state(self) -> JobState | None:
        """The latest known state, whichever version is active."""
        return self._state

    @property
    def modules(self) -> set[str]:
        """The modules in which the job's live workers define its function."""
        return {each.module for each in self._workers.values()}

    @property
    def has_mixed_code(self) -> bool:
        """Whether the live workers with this worker's definition have different source code."""
        peers = [each for each in self._workers.values() if each.definition == self._definition]
        return len({each.source_checksum for each in peers} - {0}) > 1

    def is_active(self, state: JobState) -> bool:
        """Whether this worker's version is the active one, so that it may start runs."""
        return state.definition == self._definition

    async def wait_until(self, condition: Callable[[JobState], bool]) -> None:
        """Wait until this worker's version is active and the state meets `condition`."""
        while self.state is None or not condition(self.state):
            await self.changed.wait()

    async def follow(self, on_registered: Callable[[], None]) -> None:
        """Register, and activate this worker's version whenever it is the newest. Never returns."""
        try:
            with self._store.watching(
                self._repository.state, prefix_end(self._repository.prefix)
            ) as watch:
                await self._read(watch)
                self._mine = self._mine or Registration(
                    self._definition, self._generation(), self._module, self._source_checksum
                )
                prefix = self._repository.workers
                subject = f"job {self._job!r}"
                async with presence(self._store, prefix, self._mine, self._ttl_s, subject):
                    while True:
                        if self.state is None and self._is_newest(self._mine):
                            await self._install(self._mine)
                        if self._state is not None:
                            on_registered()
                        await self._read(watch)
        finally:
            self._state = None

    async def _read(self, watch: WatchBuffer) -> None:
        """Wait for a change, and apply all changes that have arrived."""
        changes = [await watch.next()]
        while watch.changes:
            changes.append(await watch.next())
        for change in changes:
            if change.is_snapshot:
                self._state = None
                self._workers.clear()
            for key, item, _ in change.events:
                if key == self._repository.state:
                    self._state = None if item is None else decode_state(item.value)
                elif item is None:
                    self._workers.pop(key, None)
                else:
                    self._workers[key] = decode_json(item.value, Registration)
        self.changed.set()
        self.changed = asyncio.Event()

    def _generation(self) -> int:
        known = list(self._workers.values())
        if self._state is not None:
            known.append(Registration(self._state.definition, self._state.generation))
        highest = max((each.generation for each in known), default=0)
        return self._generation_of_peers(known) or highest + 1

    def _generation_of_peers(self, known: list[Registration]) -> int:
        """The generation of this worker's version; 0 if it is new."""
        peers = [each.generation for each in known if each.definition == self._definition]
        return max(peers, default=0)

    def _is_newest(self, mine: Registration) -> bool:
        """Whether this worker is registered, and none has a newer version."""
        # Two versions that register concurrently get the same generation. The encoding breaks the
        # tie in the same way on every worker; otherwise each would keep reactivating its own.
        newest = max(
            self._workers.values(),
            key=lambda each: (each.generation, msgspec.json.encode(each)),
            default=None,
        )
        return newest is not None and newest.definition == mine.definition

    async def _install(self, mine: Registration) -> None:
        seen = self._state
        if mine.definition.kind is JobKind.SCHEDULE:
            await self._clock.synchronize()
        if seen is None:
            now = self._clock.now()
            await self._repository.create(
                JobState(
                    self._job,
                    mine.definition,
                    mine.generation,
                    now,
                    now,
                    namespace=self._store.namespace,
                )
            )
            return

        def redefine(state: JobState) -> None:
            # The decision was made from a watch, which may lag. If a third version has been
            # activated in the meantime, a delayed write must not replace it with an older one.
            if state.definition == seen.definition:
                state.redefine(mine.definition, mine.generation, self._clock.now())

        old, new = (msgspec.structs.asdict(each.definition) for each in (seen, mine))
        changes = (
            f"{name} from '{old[name]}' to '{new[name]}'" for name in new if old[name] != new[name]
        )
        log.info("job %r: changing %s", self._job, ", ".join(changes))
        await self._repository.update(redefine)
