"""Lets a process use the key of a reader that has started it, instead of waiting behind a writer.

A reader does not know which processes it starts, and its release would revoke the lease on which
they rely. So **a process uses the key of an ancestor only after that reader has offered it:**

1. A reader that has to wait looks for a process above itself among the lock's present readers.
2. It marks that reader's key as wanted. A holder watches its own key anyway.
3. The holder creates the file of `shared_keys`, and writes its path into the key.

Safety rests on that file alone. A wrong guess about an ancestor, as between containers with the
same host name, at worst lets a reader overtake a writer. A holder that does not respond, because it
is paused, leaves the process in the queue.
"""

import asyncio
import contextlib
import os
import socket

from quorate._platform import process_info
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.locks.shared_keys import SHARED, FileHold, HeldKey, KeyUsers, hold_in_file
from quorate.store.api.errors import ServiceError
from quorate.store.api.items import Item
from quorate.store.api.lock_values import notes_in, with_fields
from quorate.store.api.messages import Txn, replace_leased_value

FIRST_READERS = 16
"""How many holders the first search reads. That number doubles with the pause between searches, so
that a crowd of waiters does not read a crowd of holders at once."""
SEARCH_S = 2.0
"""The time limit of one search. A holder responds only once it has begun to watch its key."""


def _with_fields(item: Item, **fields: object) -> Txn:
    return replace_leased_value(item.key, item.lease, with_fields(item.value, **fields))


def offer_if_wanted(core: ClientCore, item: Item, key: HeldKey, users: KeyUsers) -> None:
    """Respond to a change of a key that the caller holds as a reader."""
    value = notes_in(item.value)
    if value.is_wanted and not value.file:
        with contextlib.suppress(OSError, ServiceError):  # the process asks again
            sent = core.write(_with_fields(item, file=users.file_for(key).path))
            sent.add_done_callback(lambda it: it.cancelled() or it.exception())


class AncestorSearch:
    """The search of one request for a reader among the processes above this one.

    Attributes:
        pause_s: How long to wait before the next search; None if there is no such reader.
    """

    def __init__(self, core: ClientCore, prefix: bytes) -> None:
        self.pause_s: float | None = 0.5
        self._core = core
        self._prefix = prefix
        self._tried: set[int] = set()  # leases; a key that cannot be used must not be tried forever

    async def next_hold(self) -> FileHold | None:
        """Search once, and return the acquisition that an ancestor has offered, if any."""
        if self.pause_s is None:
            return None
        self.pause_s *= 2
        with contextlib.suppress(TimeoutError, ServiceError):
            async with asyncio.timeout(SEARCH_S):
                count = min(int(FIRST_READERS * self.pause_s), SHARED)
                if (item := await self._find(count)) is not None:
                    path = await self._ask(item)
                    self._tried.add(item.lease)
                    return hold_in_file(path) if path else None
        return None

    async def _find(self, count: int) -> Item | None:
        page = await self._core.read_queue(self._prefix, count, None, None)
        host, pid = socket.gethostname(), os.getpid()
        for item in page.items:
            value = notes_in(item.value)
            if value.permits != SHARED:
                break
            is_near = value.host == host and value.pid != pid
            if is_near and item.lease not in self._tried and process_info.is_ancestor(value.pid):
                return item
        else:
            if len(page.items) == count:
                return None
        self.pause_s = None
        return None

    async def _ask(self, item: Item) -> str:
        """Return the path of the file that the holder of a key offers, or "" if the key is gone."""
        if path := notes_in(item.value).file:
            return path
        if (await self._core.write(_with_fields(item, is_wanted=True))).succeeded:
            with self._core.watching(item.key, item.key + b"\0") as watch:
                while items := [it.item for it in (await watch.next()).events if it.item]:
                    if path := notes_in(items[-1].value).file:
                        return path
        return ""
