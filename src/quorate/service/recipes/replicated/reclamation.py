"""Frees the space that objects no longer need. This needs no code of the user.

A process that writes to an object removes its garbage. An object whose writers have all exited
keeps its garbage until the store is full, and a call of any other object then reclaims it.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import random
from typing import Any
from weakref import WeakKeyDictionary

from quorate.errors import QuorateError
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.replicated import idempotency
from quorate.service.recipes.replicated.committer import Committer
from quorate.service.recipes.replicated.document import Document
from quorate.service.recipes.state_machine.listing import names_with_keys
from quorate.service.recipes.state_machine.local_copy import LocalCopy
from quorate.service.recipes.state_machine.log import MachineLog

COLLECTION_INTERVAL_S = 30.0
"""A writer checks its own object for garbage at least once in this many seconds."""
SWEEP_S = 0.5
"""A call goes on freeing space for this long, so that the next calls find some room, too."""
DELAY_MIN_S = 1.0
DELAY_FACTOR = 4
"""If a sweep through all objects has freed nothing, the next sweep is delayed by this many times
the sweep's duration. Until then, calls that find the store full fail at once."""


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
                self._compactions += await _compact(MachineLog(core, self._unvisited.pop(), None))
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
    """Compact some of the objects that the client's user may write. Returns whether any were."""
    return await _sweepers.setdefault(core.when_closed(), _Sweeper()).reclaim(core, timeout_s)


async def _compact(log: MachineLog) -> bool:
    """Load an object, and free its garbage. Returns whether there is a new snapshot."""
    document = Document()
    copy = LocalCopy(log, document)
    committer = Committer(copy, document)
    waiters = copy.follower.waiters
    try:
        # `load` would report a damaged object in the health of a program that does not use it.
        if not await waiters.wait(lambda: copy.is_loaded, waiters.clock() + log.timeout):
            return False
        await _collect_garbage(document, committer)
        return await copy.compact()
    finally:
        await copy.close()
