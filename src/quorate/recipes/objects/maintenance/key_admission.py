"""Rejects new idempotency keys while room is exhausted, unless it can be made; see `key_limits`."""

import asyncio
import contextlib
from collections.abc import Callable

from quorate.errors import QuorateError
from quorate.recipes.objects.calls.key_clock import key_clock_of
from quorate.recipes.objects.commit.committer import Committer, Postponed
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.maintenance import key_reports
from quorate.recipes.objects.maintenance.collector import collect_garbage
from quorate.recipes.objects.maintenance.key_room import KeyRoom
from quorate.recipes.objects.maintenance.key_trimming import trim_keys
from quorate.recipes.objects.maintenance.reclamation import Urgency, sweeper_of
from quorate.recipes.state_machines.local_copy import LocalCopy


class NoRoomForKey(Exception):
    """A call has not run, because the room for keys is exhausted. `make_room` may help."""


class KeyAdmission:
    """Decides whether one copy of an object may add keys.

    Args:
        copy: The copy whose machine is `document`.
        document: The committed state.
        committer: Commits changes of that state.
        retention_s: The retention that the program has chosen, if any.
        on_shortage: Is called when room is found to be short. It should start `trim_if_short`.
    """

    def __init__(
        self,
        copy: LocalCopy,
        document: Document,
        committer: Committer,
        retention_s: float | None,
        on_shortage: Callable[[], None],
    ) -> None:
        self._copy = copy
        self._core = copy.log.core
        self._clock = key_clock_of(self._core)
        self._room = KeyRoom(copy.log, document)
        self._committer = committer
        self._retention_s = retention_s
        self._on_shortage = on_shortage
        self._trimming = asyncio.Lock()
        self._attempts = 0  # to make room
        self._is_measurement_unused = False

    def admit(self, workspace: Workspace) -> None:
        """Let a call with a new key run. Raises Postponed or NoRoomForKey otherwise."""
        if not self._clock.may_date_keys:  # the reading for a new connection has not arrived yet
            raise Postponed(self._clock.read)
        # Each measurement decides about at least one call. Otherwise the calls of other processes
        # could outdate every measurement before it is used.
        if self._is_measurement_unused:
            self._is_measurement_unused = False
        elif self._room.is_outdated(workspace):
            raise Postponed(self._measure_for_call)
        if self._room.is_exhausted:
            raise NoRoomForKey

    async def _measure_for_call(self) -> None:
        await self._room.measure()
        self._is_measurement_unused = True
        if self._room.is_short:
            self._on_shortage()
        else:
            key_reports.update_warning(self._room)
        if self._core.is_space_low:
            self._core.on_low_space(self._core)

    async def trim_if_short(self) -> None:
        """Shrink the keys if room is still short, and warn if that is not enough."""
        async with self._trimming:
            if self._room.is_short:
                await self._trim(is_urgent=False)

    async def make_room(self) -> None:
        """Free room after NoRoomForKey, in any object. Raises StoreFull if that is not enough."""
        attempts = self._attempts
        async with self._trimming:
            if attempts == self._attempts:  # concurrent calls share one attempt
                # The caller must not take an unknown outcome of this work for that of its call.
                with contextlib.suppress(QuorateError):
                    await self._trim(is_urgent=True)
                    await self._sweep_while_exhausted()
                self._attempts += 1
        if self._room.is_exhausted:
            raise key_reports.rejection(self._room)

    async def _trim(self, *, is_urgent: bool) -> None:
        room, committer, clock = self._room, self._committer, self._clock
        await collect_garbage(room.document, committer, clock)
        await room.measure(may_be_cached=not is_urgent)
        await trim_keys(
            room.document,
            committer,
            clock,
            room.limits,
            is_urgent=is_urgent,
            retention_s=self._retention_s,
        )
        room.compare_with_limits()
        key_reports.update_warning(room)

    async def _sweep_while_exhausted(self) -> None:
        core, clock = self._core, self._copy.follower.waiters.clock
        deadline = clock() + self._copy.log.timeout
        # On etcd, a sweep frees nothing until the history is compacted.
        while self._room.is_exhausted and core.is_space_low and core.target.meters_keys:
            has_freed = await sweeper_of(core).reclaim(core, deadline - clock(), Urgency.NEW_KEY)
            await self._room.measure(may_be_cached=False)
            if not has_freed:
                return
