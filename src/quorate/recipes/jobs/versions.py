"""Decides which definition of a job is active during a rolling deployment.

During a deployment, workers have different definitions of the same job. Each version of the program
stores its definition with a generation: that of live workers with the same definition if there are
any, and otherwise one higher than all others. The highest generation among live workers is active.
So an old worker that restarts beside other old workers does not undo the deployment, and when the
last new worker leaves, as in a rollback, the old workers resume.
"""

import asyncio
import contextlib
import logging
import math
from collections.abc import Callable
from typing import NamedTuple

import msgspec

from quorate._util.decoding import decode_json
from quorate.errors import BadMessage
from quorate.recipes.jobs.name_clash import describe_clash
from quorate.recipes.jobs.repository import JobRepository, decode_state
from quorate.recipes.jobs.roster import Roster, Version
from quorate.recipes.jobs.state import POSTPONED_REMEDY, Definition, JobState
from quorate.recipes.jobs.wall_clock import WallClock
from quorate.store.api.items import Item

log = logging.getLogger("quorate")


class ConditionalWrite(NamedTuple):
    """A write that applies only if the key still has a `mod_revision`. A value of None deletes."""

    key: bytes
    mod_revision: int
    value: bytes | None


class JobVersions:
    """What one worker knows of a job's state and versions, and what it has to write for them.

    Attributes:
        repository: The job's keys.
        changed: An event that is set at the next change, and then replaced by a new event.
        on_change: Called at each change.
        stored_state: The latest known state, whichever version is active.
        error: Why the stored state cannot be used, until that state changes.
    """

    def __init__(self, repository: JobRepository, mine: Version, roster: Roster) -> None:
        self.repository = repository
        self.changed = asyncio.Event()
        self.on_change: Callable[[], object] = lambda: None
        self.stored_state: JobState | None = None
        self.error: Exception | None = None
        self._mine = mine
        self._my_key = repository.versions + mine.program.encode()
        self._roster = roster
        self._revisions: dict[bytes, int] = {}
        self._versions: dict[bytes, Version] = {}

    @property
    def state(self) -> JobState | None:
        """The latest known state, or None unless this worker's version is active."""
        state = self.stored_state
        return state if state and self.is_active(state) else None

    @property
    def modules(self) -> set[str]:
        """The modules in which the job's live workers define its function."""
        return {version.module for version in self._live()}

    @property
    def has_mixed_code(self) -> bool:
        """Whether the live workers with this worker's definition have different source code."""
        peers = [version for version in self._live() if version.definition == self._mine.definition]
        return len({peer.source_checksum for peer in peers} - {0}) > 1

    def clash_with_earlier_program(self) -> str | None:
        """Describe the clash, if another program's live workers defined the job before this one."""
        # Two programs that start together do not see each other before they register. The store
        # orders their records, so both then agree on which one came second.
        mine = self._revisions.get(self._my_key, math.inf)
        for key, version in self._versions.items():
            is_earlier = self._revisions[key] < mine and self._roster.workers_of(version)
            if is_earlier and (clash := describe_clash([version.module, self._mine.module])):
                return clash
        return None

    def peers(self) -> set[str]:
        """The ids of the live workers that have this worker's definition."""
        mine = self._mine
        same = (
            version for version in self._versions.values() if version.definition == mine.definition
        )
        return self._roster.all_workers_of({mine, *same})

    def is_active(self, state: JobState) -> bool:
        """Whether this worker's version is the active one, so that it may start runs."""
        return state.definition == self._mine.definition

    async def wait_until(self, condition: Callable[[JobState], bool]) -> None:
        """Wait until this worker's version is active and the state meets `condition`."""
        while self.state is None or not condition(self.state):
            await self.changed.wait()

    # What the watch reports.

    def apply(self, key: bytes, item: Item | None) -> None:
        """Note that one of the job's keys was written or deleted."""
        if key == self.repository.state:
            self.stored_state = self.error = None
            try:
                self.stored_state = item and decode_state(item.value)
            except BadMessage as error:
                self.error = error
        elif key.startswith(self.repository.versions):
            self._versions.pop(key, None)
            self._revisions.pop(key, None)
            if item is not None:
                self._revisions[key] = item.mod_revision
                with contextlib.suppress(BadMessage):
                    self._versions[key] = decode_json(item.value, Version)

    def clear(self) -> None:
        """Forget the job's keys."""
        self.stored_state = self.error = None
        self._revisions.clear()
        self._versions.clear()

    def notify(self) -> None:
        """Wake the tasks that wait for a change."""
        self.changed.set()
        self.changed = asyncio.Event()
        self.on_change()

    # What this worker writes.

    def choose_generation(self) -> None:
        """Give this worker's definition its rank, once, before the worker first registers."""
        known = [(contender.definition, contender.generation) for contender in self._contenders()]
        if self.stored_state is not None:
            known.append((self.stored_state.definition, self.stored_state.generation))
        highest = max((generation for _, generation in known), default=0)
        generation = self._mine.generation or self._generation_of_peers(known) or highest + 1
        self._mine = msgspec.structs.replace(self._mine, generation=generation)

    def _generation_of_peers(self, known: list[tuple[Definition, int]]) -> int:
        """The generation of this worker's definition; 0 if the definition is new."""
        return max(
            (rank for definition, rank in known if definition == self._mine.definition), default=0
        )

    def writes(self, now: float) -> list[ConditionalWrite]:
        """The writes that store this worker's version, create the job, and remove dead versions."""
        writes = [
            ConditionalWrite(key, self._revisions[key], None)
            for key, version in self._versions.items()
            if key != self._my_key and self._is_dead(version)
        ]
        # A record may remain from an earlier deployment of the same version, with the generation
        # that it had then. Workers only ever raise the generation, so they cannot take turns.
        stored = self._versions.get(self._my_key)
        if stored is None or stored.generation < self._mine.generation:
            revision = self._revisions.get(self._my_key, 0)
            writes.append(ConditionalWrite(self._my_key, revision, msgspec.json.encode(self._mine)))
        if self.stored_state is None and self.error is None:
            state = self.repository.new_state(self._mine.definition, self._mine.generation, now)
            writes.append(ConditionalWrite(self.repository.state, 0, msgspec.json.encode(state)))
        return writes

    @property
    def must_activate(self) -> bool:
        """Whether another definition is active, although this worker's is the newest."""
        return bool(self.stored_state and not self.state and not self.error and self._is_newest())

    async def activate(self, clock: WallClock) -> None:
        """Replace the active definition with this worker's."""
        seen, mine = self.stored_state, self._mine
        assert seen is not None

        def redefine(state: JobState) -> JobState:
            # The decision was made from a watch, which may lag. If a third version has been
            # activated in the meantime, a delayed write must not replace it with an older one.
            if state.definition == seen.definition:
                state.redefine(mine.definition, mine.generation, clock.now())
            return state

        old, new = (msgspec.structs.asdict(version.definition) for version in (seen, mine))
        changes = (
            f"{name} from '{old[name]}' to '{new[name]}'" for name in new if old[name] != new[name]
        )
        log.info("job %r: changing %s", seen.name, ", ".join(changes))
        state = await self.repository.update(redefine)
        # A repeated postponement is a health problem, which is logged as such.
        if state.postponements == 1 and mine.definition.start != seen.definition.start:
            log.warning(
                "job %r: %s; %s", seen.name, state.describe_postponement(), POSTPONED_REMEDY
            )

    def _is_newest(self) -> bool:
        """Whether this worker's definition is stored, and no live worker has a newer one."""
        # Two versions that register concurrently get the same generation. The encoding breaks the
        # tie in the same way on every worker; otherwise each would keep reactivating its own.
        newest = max(
            self._contenders(),
            key=lambda version: (version.generation, msgspec.json.encode(version.definition)),
            default=None,
        )
        return newest is not None and newest.definition == self._mine.definition

    def _live(self) -> list[Version]:
        return [version for version in self._versions.values() if self._roster.workers_of(version)]

    def _contenders(self) -> list[Version]:
        return [version for version in self._versions.values() if not self._is_dead(version)]

    def _is_dead(self, version: Version) -> bool:
        # A version whose workers this user may not see counts as alive. Otherwise this worker would
        # delete its record and replace its definition, and its workers would restore both, forever.
        workers = self._roster.workers_of(version)
        return workers is not None and not workers
