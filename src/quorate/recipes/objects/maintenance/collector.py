"""Removes the garbage of an object to which this process writes, even if it gets no calls."""

import asyncio
import contextlib
import functools
import random
from collections.abc import Awaitable, Callable

from quorate._util.tasks import wait_for_event
from quorate.errors import QuorateError
from quorate.recipes.objects.calls import idempotency, key_hashes
from quorate.recipes.objects.calls.key_clock import KeyClock, key_clock_of
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.state_machines.local_copy import LocalCopy

COLLECTION_INTERVAL_S = 30.0
"""A writer checks its own object for garbage at least once in this many seconds."""


class Collector:
    """The background task of a copy that writes."""

    def __init__(self, copy: LocalCopy, document: Document, committer: Committer) -> None:
        self._copy = copy
        self._clock = key_clock_of(copy.log.core)
        self._document = document
        self._committer = committer
        self._is_requested = asyncio.Event()

    def request(self) -> None:
        """Collect now, instead of at the end of the interval."""
        self._is_requested.set()

    async def run(self, trim_keys: Callable[[], Awaitable[None]]) -> None:
        """Collect until the task is cancelled, and call `trim_keys` after each collection."""
        while True:
            await wait_for_event(self._is_requested, random.uniform(0.5, 1) * COLLECTION_INTERVAL_S)
            self._is_requested.clear()
            if self._copy.follower.is_serving and self._copy.log.core.is_connected:
                self._clock.refresh()
                with contextlib.suppress(QuorateError):  # a call reports the same error
                    await collect_garbage(self._document, self._committer, self._clock)
                    await trim_keys()


async def collect_garbage(document: Document, committer: Committer, clock: KeyClock) -> None:
    """Remove expired idempotency keys, and the partial transactions of dead writers."""
    await committer.remove_abandoned_places()
    await collect_keys(document, committer, clock)


async def collect_keys(document: Document, committer: Committer, clock: KeyClock) -> None:
    """Remove expired idempotency keys. The store's clock is read only if there seem to be some."""
    for find, delete in (
        (idempotency.has_expired_keys, idempotency.delete_expired_keys),
        (key_hashes.old_tables, key_hashes.delete_old_tables),
    ):
        if find(document, clock.now()):
            now = await clock.time_for_deletion()
            await committer.submit(functools.partial(delete, now=now), has_caller=False)
