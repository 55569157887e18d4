"""Frees the space that objects no longer need. This needs no code of the user.

A process that writes to an object removes its garbage. An object whose writers have all exited
keeps its garbage until a *sweep* visits it. Sweeps run in the background while space is low, and in
the call of any object that finds the store full (ADR 101).
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import random
import time
from collections.abc import Callable
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary

from quorate.errors import QuorateError
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.calls import idempotency
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.maintenance.sweep_lease import SweepLease
from quorate.recipes.state_machines.listing import names_with_keys
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import Unsupported
from quorate.store.api.results import Space

COLLECTION_INTERVAL_S = 30.0
"""A writer checks its own object for garbage at least once in this many seconds."""
SWEEP_S = 0.5
"""A call goes on freeing space for this long, so that the next calls find some room, too."""
DELAY_MIN_S = 1.0
DELAY_FACTOR = 4
"""If a sweep through all objects has freed nothing, the next sweep is delayed by this many times
the sweep's duration. Until then, calls that find the store full fail at once."""
GROWTH_SHARE = 1 / 32
REVISIT_S = 60.0
"""While space is low, a background sweep is due when keys have expired, when the usage has grown by
GROWTH_SHARE of the quota, or at the first write after this many seconds."""
USEFUL_SHARE = 1 / 32
"""A background sweep that compacts a smaller share of the objects counts as freeing nothing."""
LEASE_RETRY_S = 3.0
LISTED_KEYS = 256
CONCURRENT_VISITS = 32
"""A background sweep must outpace all writers together, so it cannot afford one round trip after
another for each object."""
LARGE_OBJECT_BYTES = 1 << 20
"""A background sweep loads only one object of at least this size at a time."""


async def keep_collecting(copy: LocalCopy, document: Document, committer: Committer) -> None:
    """Remove the garbage of an object that gets no calls, until the task is cancelled."""
    while True:
        await asyncio.sleep(random.uniform(0.5, 1) * COLLECTION_INTERVAL_S)
        if copy.follower.is_serving and copy.log.core.is_connected:
            with contextlib.suppress(QuorateError):  # a call reports the same error
                await _collect_garbage(document, committer)


async def _collect_garbage(document: Document, committer: Committer) -> None:
    """Remove expired idempotency keys, and the partial transactions of dead writers."""
    await committer.remove_abandoned_places()
    if idempotency.has_expired_keys(document):
        await committer.submit(idempotency.delete_expired_keys, has_caller=False)


class _Sweeper:
    """Visits all objects in a random order. Each call continues where the previous one stopped."""

    def __init__(self) -> None:
        self._lock = asyncio.Lock()
        self._unvisited: list[str] = []
        self._compactions = 0
        self._compactions_before_sweep = 0
        self._sweep_s = 0.0
        self._next_sweep_at = -math.inf

    async def reclaim(self, core: ClientCore, timeout_s: float) -> bool:
        now = asyncio.get_running_loop().time
        began_at, compactions = now(), self._compactions
        while now() < began_at + timeout_s:
            async with self._lock:  # concurrent calls share the work, and its results
                has_freed = self._compactions > compactions
                if has_freed and (not self._unvisited or now() > began_at + SWEEP_S):
                    break
                if now() < self._next_sweep_at:
                    break
                await self._advance(core)
        return self._compactions > compactions

    async def _advance(self, core: ClientCore) -> None:
        """Visit the next object, or begin a sweep."""
        now = asyncio.get_running_loop().time
        began_at = now()
        # An object may be damaged or read-only, or be a state machine, which only its own program
        # can compact. None of that concerns the caller.
        with contextlib.suppress(QuorateError):
            if self._unvisited:
                log = MachineLog(core, self._unvisited.pop(), None)
                if (await _space(core, log.prefix)).is_own:
                    self._compactions += (await _compact(log, is_full=True)).has_compacted
            else:
                self._compactions_before_sweep, self._sweep_s = self._compactions, 0.0
                self._unvisited = await names_with_keys(core, "", None)
                random.shuffle(self._unvisited)
        self._sweep_s += now() - began_at
        if not self._unvisited and self._compactions == self._compactions_before_sweep:
            self._next_sweep_at = now() + max(DELAY_MIN_S, DELAY_FACTOR * self._sweep_s)


_sweepers: WeakKeyDictionary[asyncio.Future[Any], _Sweeper] = WeakKeyDictionary()
"""The sweeper of each open client, by the future that tells when its connection is closed."""


async def reclaim_space(core: ClientCore, timeout_s: float) -> bool:
    """Compact some objects of the client's user. Returns whether any space was freed."""
    sweeper = _sweepers.setdefault(core.when_closed(), _Sweeper())
    try:
        was_full = (await _space(core)).is_full
        # Another sweep may free the space first, and leave nothing for this one.
        return await sweeper.reclaim(core, timeout_s) or (
            was_full and not (await _space(core)).is_full
        )
    except QuorateError:  # the caller reports the full store
        return False


class _Visit(NamedTuple):
    """The outcome of loading an object to free its garbage.

    Attributes:
        has_compacted: Whether there is a new snapshot.
        next_at: When to visit again even if the object is unchanged, in seconds since 1970.
        revision: The revision up to which the visit has followed the object.
    """

    has_compacted: bool
    next_at: float
    revision: int = 0


class _KnownObject(NamedTuple):
    """The object's revision and the store's state at the latest visit, and the next one's time."""

    revision: int
    was_full: bool
    next_at: float


class BackgroundSweeper:
    """Sweeps while space is low. It does not load an object again unless that may free space."""

    def __init__(self) -> None:
        self._known: dict[str, _KnownObject] = {}
        self._loading_large = asyncio.Lock()
        self._swept_at = -math.inf
        self._used_share = 0.0
        self._not_before = -math.inf

    async def sweep_if_due(self, core: ClientCore, is_closing: Callable[[], bool]) -> float:
        """Sweep if that is due, and no other process does. Raises errors of the store.

        Args:
            core: The store.
            is_closing: Whether the sweep must end once it has visited objects for SWEEP_S.

        Returns:
            The seconds after which to call this again even if nothing is written, or infinity.
        """
        now = asyncio.get_running_loop().time
        if now() < self._not_before:
            return self._not_before - now()
        space = await core.space()
        self._used_share = min(self._used_share, space.used_share)
        if not core.is_space_low:
            return math.inf
        has_grown = space.used_share >= self._used_share + GROWTH_SHARE
        is_overdue = now() >= self._swept_at + REVISIT_S or self._next_visit_s() <= 0
        if not (space.is_full or has_grown or is_overdue):
            return self._next_visit_s()

        lease = SweepLease(core, space.user)
        if not await lease.acquire():
            self._not_before = now() + LEASE_RETRY_S
            return LEASE_RETRY_S
        renewal = asyncio.create_task(lease.keep_alive())
        try:
            delay_s = await self._sweep(core, is_closing)
        finally:
            renewal.cancel()
        await lease.release_after(delay_s)
        self._swept_at, self._used_share = now(), space.used_share
        self._not_before = now() + delay_s
        return self._next_visit_s()

    def _next_visit_s(self) -> float:
        next_at = min((known.next_at for known in self._known.values()), default=math.inf)
        return next_at - time.time()

    async def _sweep(self, core: ClientCore, is_closing: Callable[[], bool]) -> float:
        """Visit all objects, and return the delay before the next sweep of any process."""
        now = asyncio.get_running_loop().time
        began_at = now()
        names = await names_with_keys(core, "", None, LISTED_KEYS)
        self._known = {name: self._known[name] for name in names if name in self._known}
        random.shuffle(names)
        listed_at, count = now(), len(names)

        async def visit_some() -> int:
            compactions = 0
            while names and not (is_closing() and now() > listed_at + SWEEP_S):
                compactions += await self._visit(MachineLog(core, names.pop(), None))
            return compactions

        compactions = sum(await asyncio.gather(*(visit_some() for _ in range(CONCURRENT_VISITS))))
        if compactions > USEFUL_SHARE * (count - len(names)):
            return DELAY_MIN_S
        return max(DELAY_MIN_S, DELAY_FACTOR * (now() - began_at))

    async def _visit(self, log: MachineLog) -> bool:
        """Compact an object if it may have new garbage. Returns whether there is a new snapshot."""
        known = self._known.pop(log.name, None)
        try:
            space = await _space(log.core, log.prefix)
        except QuorateError:
            return False
        if not space.is_own:
            return False
        if (
            known is not None
            and known.revision >= space.revision
            and known.was_full >= space.is_full
            and known.next_at > time.time()
        ):
            self._known[log.name] = known
            return False

        is_large = space.size_bytes >= LARGE_OBJECT_BYTES
        async with self._loading_large if is_large else contextlib.nullcontext():
            try:
                visit = await _compact(log, is_full=space.is_full)
            except QuorateError:  # the object may be damaged, or be a state machine
                visit = _Visit(False, time.time() + REVISIT_S)
        revision = max(space.revision, visit.revision)
        self._known[log.name] = _KnownObject(revision, space.is_full, visit.next_at)
        return visit.has_compacted


async def _space(core: ClientCore, prefix: bytes = b"") -> Space:
    """Read the user's room, and whether the user may reclaim the object with this prefix."""
    # A snapshot is charged to the user who stores it. If a user compacted the objects of others,
    # those would fill its quota, and deleting its own data would no longer help.
    try:
        return await core.space(prefix)
    except Unsupported:  # etcd charges nobody
        return Space("", math.inf, is_own=True)


async def _compact(log: MachineLog, *, is_full: bool) -> _Visit:
    """Load an object, and free its garbage."""
    document = Document()
    copy = LocalCopy(log, document)
    committer = Committer(copy, document)
    waiters = copy.follower.waiters
    try:
        # `load` would report a damaged object in the health of a program that does not use it.
        if not await waiters.wait(lambda: copy.is_loaded, waiters.clock() + log.timeout):
            return _Visit(False, time.time() + REVISIT_S)
        await _collect_garbage(document, committer)
        has_compacted = await copy.compact(is_full=is_full)

        next_at = idempotency.next_expiry(document)
        if document.queue or copy.has_garbage(is_full=is_full):
            next_at = min(next_at, time.time() + REVISIT_S)
        return _Visit(has_compacted, next_at, copy.follower.revision)
    finally:
        await copy.close()
