"""The queue behind a lock or semaphore, shared by the asyncio and the blocking lock.

Each contender creates a key that is bound to its lease and goes to the end of the queue, and those
with the first keys hold the lock. A waiter reads and watches only the keys just ahead of its own,
so its cost does not depend on the length of the queue. Source: Hunt et al., ZooKeeper, USENIX ATC
2010, section 2.4.

A holder that was paused may write before it notices that it has lost the lock: only a fence refuses
such writes. Source: Burrows, The Chubby Lock Service, OSDI 2006, section 2.4.
"""

from __future__ import annotations

import asyncio
import math
import os
import socket
import time
from collections import Counter
from collections.abc import Sequence
from operator import index
from urllib.parse import unquote

import msgspec

from quorate._util.decoding import decode_json
from quorate.errors import BadMessage, InvalidValue, UsageError
from quorate.service.api.errors import LockLost, Unavailable
from quorate.service.api.results import RangeResult
from quorate.service.api.store_ids import fencing_token
from quorate.service.api.values import FOREVER_S, Duration, seconds
from quorate.service.client.core import ClientCore
from quorate.service.client.recipes.lease import LeasedKey, key_prefix
from quorate.service.client.recipes.snapshots import visible_snapshot

NAMESPACE = "quorate/locks/"
TTL_MIN_S = 0.001
TTL_MAX_S = 86_400


class Holder(msgspec.Struct, frozen=True):
    """A process that holds a lock or waits for it.

    Attributes:
        host: The name of its machine.
        pid: Its process id.
        since: When it joined the queue, in seconds since 1970 on its own clock.
        permits: How many holders it allows at once: 1 for a lock, more for a semaphore.
    """

    host: str
    pid: int
    since: float
    permits: int = 1


class QueueEntry(msgspec.Struct, frozen=True):
    """A holder of a lock, or a waiter for it.

    Attributes:
        lock: The name of the lock or semaphore.
        token: The fencing token that it has, or will have when its turn comes.
        holder: The process.
        holds: True if it holds the lock, False if it waits.
    """

    lock: str
    token: int
    holder: Holder
    holds: bool


class LockSpec:
    """The checked arguments of `lock` or `semaphore`."""

    def __init__(
        self,
        store: ClientCore,
        name: str,
        ttl: Duration,
        wait: Duration | None = None,
        permits: int = 1,
    ) -> None:
        self.ttl_s = seconds(ttl)
        self.wait_s = math.inf if wait is None else max(seconds(wait), 0)
        if self.ttl_s < TTL_MIN_S:
            raise InvalidValue(f"a lease of {self.ttl_s} s is too short: give it some seconds")
        if self.ttl_s > TTL_MAX_S:  # otherwise a singleton would never run
            raise InvalidValue(f"a ttl is at most {TTL_MAX_S} s; the client renews it as needed")
        if index(permits) < 1:
            raise InvalidValue(f"a semaphore has at least 1 permit, not {permits}")
        self.store = store
        self.name = name
        self.permits = permits
        self.prefix = key_prefix(NAMESPACE, name)


class Contender:
    """One party that queues for a lock, holds it and releases it. It is used once.

    Attributes:
        token: The fencing token; 0 unless the lock has been acquired and not released.
        lease: The lease of its latest place in the queue.
        lost_place: Whether its lease has ever run out while it waited, as in an outage.
    """

    def __init__(self, spec: LockSpec) -> None:
        self.spec = spec
        self.token = 0
        self.lease: LeasedKey | None = None
        self.lost_place = False
        self._saw_holder = False

    @property
    def remaining_s(self) -> float:
        """How long the lock can be relied on if its lease is not renewed."""
        if self.token <= 0 or self.lease is None or self.lease.is_inherited:
            return 0.0
        return max(self.lease.remaining_s, 0.0)

    @property
    def held(self) -> bool:
        """Whether the lock can be relied on now."""
        return self.remaining_s > 0

    def check(self) -> None:
        """Raise LockLost unless the lock is held."""
        if not self.held:
            raise LockLost(f"lock {self.spec.name!r} is not held any more")

    async def acquire(self, wait_s: float | None = None, own: Sequence[LeasedKey] = ()) -> None:
        """Wait for the lock. Raises TimeoutError if others hold it for too long.

        Args:
            wait_s: Seconds to wait for other holders. None uses those of the spec.
            own: The caller's holds of locks with this name. If they take all permits, this raises
                at once: TimeoutError if the wait has a limit, and otherwise UsageError.
        """
        store = self.spec.store
        wait_s = self.spec.wait_s if wait_s is None else wait_s
        is_limited = wait_s < FOREVER_S
        deadline = asyncio.get_running_loop().time() + wait_s if is_limited else None
        # However short the wait is, finding out whether the lock is free takes a request.
        limit = asyncio.timeout(max(wait_s, store.timeout) if is_limited else None)
        try:
            async with limit:
                while not await self._queue(deadline, own):
                    self.lost_place = True
                    await self.release()
        except BaseException as error:
            await self.release()
            if not limit.expired() or isinstance(error, asyncio.CancelledError):
                raise
            if self._saw_holder:
                raise self._not_free() from None
            raise Unavailable(store.timeout_message) from None

    async def release(self) -> None:
        """Leave the queue, which passes the lock on."""
        self.token = 0
        if self.lease is not None:
            await self.lease.end()

    async def _queue(self, deadline: float | None, own: Sequence[LeasedKey]) -> bool:
        """Join the end of the queue and wait for the lock. Returns False if the lease ran out."""
        spec = self.spec
        lease = LeasedKey(spec.store, spec.ttl_s)
        self.lease = lease
        holder = Holder(socket.gethostname(), os.getpid(), time.time(), spec.permits)
        queued = await lease.begin(spec.prefix, msgspec.json.encode(holder))
        store_id = queued.store_id
        if queued.position >= spec.permits:
            self._saw_holder = True
            if deadline is not None and deadline <= asyncio.get_running_loop().time():
                raise self._not_free()
            if await self._leave_no_permit(own):
                error = UsageError if deadline is None else TimeoutError
                raise error(
                    f"lock {spec.name!r} is not free: this thread or task holds it already, and "
                    "cannot release it while it waits"
                )
            try:
                async with asyncio.timeout_at(deadline):
                    store_id = await self._wait_for_turn(lease, queued.revision)
            except LockLost:
                return False
            except TimeoutError:
                raise self._not_free() from None
        self.token = fencing_token(store_id, queued.revision)
        lease.watch_key()
        return self.held

    async def _leave_no_permit(self, leases: Sequence[LeasedKey]) -> bool:
        """Whether the holds with these leases take all permits of this lock.

        The store is asked, because a lock of the same name may belong to another cluster, and two
        clients may spell the addresses of one cluster differently.
        """
        if len(leases) < self.spec.permits:
            return False
        taken = 0
        for lease in leases:
            item = await self.spec.store.get(lease.key)
            taken += item is not None and item.value == lease.value
        return taken >= self.spec.permits

    async def _wait_for_turn(self, lease: LeasedKey, revision: int) -> int:
        """Wait until fewer keys than permits are ahead, and return the id of the store in which
        that is so. Raises LockLost if the lease ends."""
        while True:
            ahead, store_id = await self._nearest_ahead(lease, revision)
            if len(ahead) < self.spec.permits:
                return store_id
            await self._wait_for_vacancy(lease, ahead)

    async def _nearest_ahead(self, lease: LeasedKey, revision: int) -> tuple[set[bytes], int]:
        """The keys just ahead of the one that `revision` has created, and the id of the store.

        That is one key for a lock, and 2n - 1 for a semaphore with n permits. It would be enough to
        watch n keys, but then each release would make n waiters read the queue again.
        """
        page = await self._read_while_live(lease, 2 * self.spec.permits, revision)
        items = page.items  # including its own
        if not items or items[0].lease != lease.id:
            raise LockLost("its key is gone")
        return {item.key for item in items[1:]}, page.store_id

    async def _read_while_live(self, lease: LeasedKey, count: int, revision: int) -> RangeResult:
        """Read the queue. An outage costs a waiter its place only if its lease runs out."""
        spec = self.spec
        while (remaining_s := lease.remaining_s) > 0:
            try:
                return await spec.store.read_queue(spec.prefix, count, revision, remaining_s)
            except Unavailable as error:
                if not error.retryable:
                    raise
        raise LockLost("the lease ended")

    async def _wait_for_vacancy(self, lease: LeasedKey, keys: set[bytes]) -> None:
        """Wait until fewer of `keys` exist than there are permits."""
        if lease.remaining_s <= 0:
            return
        with self.spec.store.watching(min(keys), max(keys) + b"\0") as watch:
            lease.on_end = lambda: watch.fail(LockLost("the lease ended"))
            try:
                while len(keys) >= self.spec.permits:
                    change = await watch.next()
                    if change.is_snapshot:
                        keys &= {event.key for event in change.events}
                    else:
                        keys -= {event.key for event in change.events if event.item is None}
            finally:
                lease.on_end = None

    def _not_free(self) -> TimeoutError:
        return TimeoutError(f"lock {self.spec.name!r} is not free, and the time to wait is over")


def holder_in(value: bytes) -> Holder:
    """The process in a key of a queue. An invalid one must still be listed, and can be evicted."""
    try:
        holder: Holder = decode_json(value, Holder)
    except BadMessage:
        return Holder("unknown", 0, 0.0)
    return holder


async def list_queues(store: ClientCore, timeout: float | None) -> list[QueueEntry]:
    """The holders and waiters that the user may see, by lock and in the order of its queue."""
    snapshot = await visible_snapshot(store, NAMESPACE.encode(), timeout)
    items = [event.item for event in snapshot.events if event.item]
    entries = []
    ahead = Counter[str]()
    for item in sorted(items, key=lambda item: item.create_revision):
        name = unquote(item.key.decode(errors="replace").removeprefix(NAMESPACE).rpartition("/")[0])
        holder = holder_in(item.value)
        token = fencing_token(snapshot.store_id, item.create_revision)
        entries.append(QueueEntry(name, token, holder, holds=ahead[name] < holder.permits))
        ahead[name] += 1
    return sorted(entries, key=lambda entry: entry.lock)


async def is_locked(spec: LockSpec) -> bool:
    """Whether all permits of a lock are taken."""
    head = await spec.store.read_queue(spec.prefix, spec.permits, None, None)
    return len(head.items) == spec.permits


async def evict_holders(store: ClientCore, name: str, timeout: float | None) -> bool:
    """End the leases of all holders of a lock. Returns False if there was none."""
    prefix = key_prefix(NAMESPACE, name)
    holders = (await store.read_queue(prefix, 1, None, timeout)).items
    if not holders:
        return False
    permits = holder_in(holders[0].value).permits
    if permits > 1:
        holders = (await store.read_queue(prefix, permits, None, timeout)).items
    for holder in holders:  # by lease, so that a request that comes late cannot hit a successor
        await store.revoke(holder.lease, store.timeout if timeout is None else timeout)
    return bool(holders)
