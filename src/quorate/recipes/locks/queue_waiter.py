"""Follows the keys ahead of a contender's own, until they allow one more holder.

A waiter is woken only by the keys directly ahead of its own, so a release wakes one waiter and not
all of them. The store follows those keys for the waiter if it can; on etcd and PBFT, the waiter
does so itself. Source: Hunt et al., ZooKeeper, USENIX ATC 2010, section 2.4.
"""

import contextlib
from collections.abc import Iterator, Sequence
from typing import Any

from quorate._util import clock
from quorate.recipes.keys.lease import WATCH_AFTER_S, LeasedKey
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.recipes.locks.queue_entries import admits, holder_in
from quorate.recipes.locks.queue_limits import QueueLimits, marked_clear
from quorate.store.api import messages
from quorate.store.api.errors import LockLost, Overloaded, ServiceError, Unavailable
from quorate.store.api.items import Item
from quorate.store.api.messages import replace_leased_value
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.api.values import prefix_end
from quorate.store.transports.watch import WatchBuffer


class Waiter:
    """The place of one key in a queue. Each wait raises LockLost if the key's lease expires.

    Args:
        spec: The lock.
        lease: The key and its lease.
        queued: The result of the write that has created the key.
    """

    def __init__(self, spec: LockSpec, lease: LeasedKey, queued: WriteResult) -> None:
        self._spec = spec
        self._lease = lease
        self._queued = queued
        self._limits: QueueLimits | None = None

    async def wait_until_first(self) -> int:
        """Wait behind at least `permits` keys for the lock, and return the id of the store.

        Raises LockLost if the lease expires.
        """
        spec, lease, queued = self._spec, self._lease, self._queued
        if not spec.core.target.has_queue_watches:
            return await self._follow_queue()
        place = {"since": queued.revision, "store_id": queued.store_id, "permits": spec.permits}
        asked_at = clock.now()
        with self._watching(spec.prefix, lease.key, **place) as watch:
            change = await watch.next()
        _require_own_key([event.item for event in change.events if event.item], lease)
        # The response may be as old as the request. Suppose that a waiter hangs for 5 s, during
        # which it becomes first, an operator breaks its lock, and the next waiter acquires it. The
        # old response would then start the guarded code beside that holder. So after a long wait,
        # confirm with a read. A short one is as safe as the start of any hold, in which a holder
        # does not watch its key yet either. A semaphore always reads, because the store has only
        # counted the keys ahead, and one of them may have a lower limit.
        if spec.permits > 1:
            return await self.outwait({})
        if clock.now() - asked_at > WATCH_AFTER_S:
            return await self._follow_queue()
        return change.store_id

    async def outwait(self, ahead: dict[bytes, int]) -> int:
        """Like `wait_until_first`, behind fewer than `permits` keys, which include `ahead`."""
        while True:
            if ahead:
                await self._wait_for_vacancy(ahead)
            stricter, store_id = await self.obstacle()
            if stricter is None:
                return store_id
            ahead = stricter

    async def obstacle(self) -> tuple[dict[bytes, int] | None, int]:
        """Behind fewer than `permits` keys, return those to wait for, and the id of the store.

        The keys come with their limits. They are None if the contender may enter.
        """
        spec, lease, permits = self._spec, self._lease, self._spec.permits
        self._limits = self._limits or QueueLimits.of(
            (spec.core, spec.prefix, permits), lambda item: holder_in(item.value).permits < permits
        )
        read = self._read_while_live
        page = await self._limits.first_page(read, self._queued.revision)
        _require_own_key(page.items, lease)
        nearest, has_read_far = await self._limits.nearest_stricter(read, page)
        if has_read_far:  # only a hint for others, so its outcome does not matter
            mark = replace_leased_value(lease.key, lease.id, marked_clear(lease.value, nearest))
            spec.core.write(mark).add_done_callback(lambda it: it.cancelled() or it.exception())
        if nearest is None:
            return None, page.store_id
        if holder_in(nearest.value).permits == 1:
            return {nearest.key: 1}, page.store_id
        ahead, store_id = await self._nearest_ahead()  # the semaphores disagree
        return None if admits(permits, ahead.values()) else ahead, store_id

    async def _follow_queue(self) -> int:
        """Implement `wait_until_first` with ordinary reads and watches, which every store has."""
        # A deleted predecessor does not mean that the lock is free, so read the queue again. With
        # the queue A (holder), B, C, waiter C watches only B. If B times out, C must wait for A.
        while True:
            ahead, store_id = await self._nearest_ahead()
            if admits(self._spec.permits, ahead.values()):
                return store_id
            await self._wait_for_vacancy(ahead)

    async def _nearest_ahead(self) -> tuple[dict[bytes, int], int]:
        """Return the keys directly ahead of the waiter's own, and the id of the store.

        The keys come nearest first, with their limits. There is one for an exclusive lock, and
        2n - 1 for a semaphore with n permits. Watching n keys would be correct too, but each
        release would then make n waiters read the queue again.
        """
        page = await self._read_while_live(2 * self._spec.permits, self._queued.revision)
        items = page.items  # newest first, beginning with the contender's own key
        _require_own_key(items, self._lease)
        return {item.key: holder_in(item.value).permits for item in items[1:]}, page.store_id

    async def _read_while_live(self, count: int, revision: int) -> RangeResult:
        """Read the queue, retrying during an outage for as long as the lease is valid."""
        spec = self._spec
        while (remaining_s := self._lease.remaining_s) > 0:
            try:
                return await spec.core.read_queue(spec.prefix, count, revision, remaining_s)
            except (Unavailable, Overloaded) as error:
                if not error.retryable:
                    raise
        raise LockLost("the waiter's lease expired")

    async def _wait_for_vacancy(self, ahead: dict[bytes, int]) -> None:
        """Wait until so many of these keys are gone that the rest would admit this contender."""
        # Behind an exclusive key, nothing else matters until that key is gone. Without this, each
        # reader that releases the lock would wake all readers that wait behind a writer.
        exclusive = next((key for key, permits in ahead.items() if permits == 1), None)
        limits = ahead if exclusive is None else {exclusive: 1}
        with self._watching(min(limits), max(limits)) as watch:
            while not admits(self._spec.permits, limits.values()):
                change = await watch.next()
                if change.is_snapshot:
                    limits = {it.key: limits[it.key] for it in change.events if it.key in limits}
                for event in change.events:
                    if event.item is None:
                        limits.pop(event.key, None)
                    elif event.key in limits:  # a writer may have left its key to nested readers
                        limits[event.key] = holder_in(event.item.value).permits

    @contextlib.contextmanager
    def _watching(self, first: bytes, last: bytes, **options: Any) -> Iterator[WatchBuffer]:
        """Watch the keys from `first` to `last`. The watch raises LockLost if the lease expires."""
        lease = self._lease
        if lease.remaining_s <= 0:
            raise LockLost("the waiter's lease expired")
        with self._spec.core.watching(first, last + b"\0", **options) as watch:
            lease.on_end = lambda: watch.fail(LockLost("the waiter's lease expired"))
            try:
                yield watch
            finally:
                lease.on_end = None

    async def leave_unless_first(self) -> bool:
        """Delete the contender's key, unless no key is ahead. Returns whether it holds the lock."""
        # If more waiters arrive than the lock can serve, the oldest is always about to time out. If
        # it left in any case, the lock would pass from one leaving waiter to the next, and nobody
        # would use it. So the store decides in one step whether the waiter leaves or is the holder.
        spec, core, lease, queued = self._spec, self._spec.core, self._lease, self._queued
        # Where keys are sorted like the queue, the store need not look at those behind.
        end = lease.key + b"\0" if core.target.has_queue_watches else prefix_end(spec.prefix)
        created, relation = messages.Target.CREATE_REVISION, messages.Relation
        is_first = [
            messages.Comparison(lease.key, messages.Target.LEASE, relation.EQUAL, lease.id),
            messages.Comparison(spec.prefix, created, relation.GREATER, queued.revision - 1, end),
        ]
        command = messages.Txn(is_first, [], [messages.Delete(lease.key)], queued.store_id)
        asked_at = clock.now()
        try:
            result = await core.write(command, WATCH_AFTER_S)
        except ServiceError:
            return False
        # An old response proves nothing, for the reason given in `wait_until_first`.
        return result.succeeded and clock.now() - asked_at <= WATCH_AFTER_S


def _require_own_key(items: Sequence[Item], lease: LeasedKey) -> None:
    """Raise LockLost unless the first of the items in a response is the contender's own."""
    # The response that shows who is ahead must also show the contender's own key. If an operator
    # has revoked its lease, the local deadline has not passed yet, but the waiters behind it no
    # longer wait for it. Without this check, both this contender and the next would find nobody
    # ahead. The lease tells the key from one with the same name in a restored store.
    if not items or items[0].lease != lease.id:
        raise LockLost("the waiter's key was deleted")
