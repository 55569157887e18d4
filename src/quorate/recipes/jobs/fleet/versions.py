"""Decides which definition of a job is active during a rolling deployment.

During a deployment, workers have different definitions of the same job. Each version of the program
stores its definition with a generation: that of live workers with the same definition if there are
any, and otherwise one higher than all others. The highest generation among live workers is active.
So an old worker that restarts beside other old workers does not undo the deployment, and when the
last new worker leaves, as in a rollback, the old workers resume.

A version has the generation 0 while it waits for its name (`name_clash`), or has stood down
(`fallback`).
"""

import asyncio
import contextlib
import logging
import math
from collections.abc import Callable
from typing import NamedTuple

import msgspec

from quorate._util.decoding import decode_json
from quorate._util.tasks import wait_for_event
from quorate.errors import BadMessage
from quorate.recipes.jobs.fleet.name_clash import describe_clash
from quorate.recipes.jobs.fleet.roster import Roster, Version
from quorate.recipes.jobs.running.supervisor import RETRY_S
from quorate.recipes.jobs.storage.repository import JobRepository, decode_state
from quorate.recipes.jobs.storage.state import POSTPONED_REMEDY, Definition, JobState
from quorate.recipes.jobs.storage.wall_clock import WallClock
from quorate.store.api.errors import ServiceError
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
        taken_name: Describes the clash, while this worker waits for another program to leave.
    """

    def __init__(self, repository: JobRepository, mine: Version, roster: Roster) -> None:
        self.repository = repository
        self.changed = asyncio.Event()
        self.on_change: Callable[[], object] = lambda: None
        self.stored_state: JobState | None = None
        self.error: Exception | None = None
        self.taken_name: str | None = None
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

    @property
    def has_rival(self) -> bool:
        """Whether live workers with another definition would run the job in place of this one."""
        mine = self._mine.definition
        return any(version.generation and version.definition != mine for version in self._live())

    @property
    def has_stood_down(self) -> bool:
        """Whether this worker's version has given up its rank."""
        stored = self._versions.get(self._my_key)
        return stored is not None and stored.former_generation >= self._mine.generation

    def check_name(self) -> None:
        """Set `taken_name` if another program's live workers defined the job before this one."""
        # Two programs that start together do not see each other before they register. The store
        # orders their records, so both then agree on which one came second.
        using = {key: it for key, it in self._versions.items() if not it.is_waiting}
        mine = self._revisions[self._my_key] if self._my_key in using else math.inf
        clashes = (
            describe_clash([version.module, self._mine.module])
            for key, version in using.items()
            if self._revisions[key] < mine and self._roster.workers_of(version)
        )
        self.taken_name = next(filter(None, clashes), None)

    def peers(self) -> set[str]:
        """The ids of the live workers that have this worker's definition."""
        mine = self._mine
        same = (
            version
            for version in self._versions.values()
            if version.definition == mine.definition and not version.is_waiting
        )
        return self._roster.all_workers_of({mine, *same})

    def workers(self) -> set[str] | None:
        """The ids of the job's live workers, whatever their definition, if that is known."""
        return self._roster.known_workers_of(self._versions.values())

    def is_active(self, state: JobState) -> bool:
        """Whether this worker's version is the active one, so that it may start runs."""
        return state.definition == self._mine.definition and not self.taken_name

    async def wait_until(self, condition: Callable[[JobState], bool]) -> None:
        """Wait until this worker's version is active and the state meets `condition`."""
        while self.state is None or not condition(self.state):
            await self.changed.wait()

    async def until_triggered(self) -> None:
        """Wait until an operator triggers the job, whichever version is active."""
        seen = None
        while True:
            if (state := self.stored_state) is not None:
                if seen not in (None, state.last_trigger):
                    return
                seen = state.last_trigger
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
        rank = self._mine.generation or self._generation_of_peers(known) or self._next_generation()
        self._mine = msgspec.structs.replace(self._mine, generation=rank)

    def _next_generation(self) -> int:
        ranks = [max(it.generation, it.former_generation) for it in self._contenders()]
        return max([self.stored_state.generation if self.stored_state else 0, *ranks]) + 1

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
        stored, mine = self._versions.get(self._my_key), self._mine
        if self.taken_name:
            mine = msgspec.structs.replace(mine, generation=0, is_waiting=True)
        if (
            stored is None
            or stored.is_waiting != mine.is_waiting
            or max(stored.generation, stored.former_generation) < mine.generation
        ):
            revision = self._revisions.get(self._my_key, 0)
            writes.append(ConditionalWrite(self._my_key, revision, msgspec.json.encode(mine)))
        if self.stored_state is None and self.error is None and not self.taken_name:
            state = self.repository.new_state(self._mine.definition, self._mine.generation, now)
            writes.append(ConditionalWrite(self.repository.state, 0, msgspec.json.encode(state)))
        return writes

    @property
    def must_activate(self) -> bool:
        """Whether another definition is active, although this worker's is the newest."""
        is_inactive = self.stored_state and not self.state
        return bool(is_inactive and not (self.error or self.taken_name) and self._is_newest())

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

    async def stand_down(self) -> int:
        """Give up this version's rank. Returns how often the version has now done so."""
        while not self.has_stood_down:
            stored = self._versions.get(self._my_key, self._mine)
            rank = max(stored.generation, self._mine.generation)
            await self._rewrite(
                generation=0, former_generation=rank, fallbacks=stored.fallbacks + 1
            )
        return self._versions[self._my_key].fallbacks

    async def stand_up(self) -> None:
        """Make this version the newest again, unless another of its workers has done that."""
        while self.has_stood_down:
            await self._rewrite(generation=self._next_generation(), former_generation=0)

    async def _rewrite(self, **fields: int) -> None:
        """Try once to change this version's record, and wait for the watch to show the outcome."""
        changed, key = self.changed, self._my_key
        if (stored := self._versions.get(key)) is not None:
            value = msgspec.json.encode(msgspec.structs.replace(stored, **fields))
            with contextlib.suppress(ServiceError):  # the registration reports an outage
                await self.repository.replace_version(key, self._revisions[key], value)
        await wait_for_event(changed, RETRY_S)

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
        return [it for it in self._versions.values() if not (it.is_waiting or self._is_dead(it))]

    def _is_dead(self, version: Version) -> bool:
        # A version whose workers this user may not see counts as alive. Otherwise this worker would
        # delete its record and replace its definition, and its workers would restore both, forever.
        workers = self._roster.workers_of(version)
        return workers is not None and not workers
