"""Locks with a lease and a fencing token that only rises.

Each client that wants a lock creates a key that is bound to a lease; the one with the oldest key
holds the lock. The token consists of the time when the store began and the revision that created
the key. A holder that was paused may write before it notices that it has lost the lock: only a
fence refuses such writes (fence.py). Source: Gray and Cheriton, Leases, SOSP 1989; Burrows, The
Chubby Lock Service, OSDI 2006, section 2.4.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import socket
import time
from collections import Counter
from collections.abc import Iterable, Iterator
from copy import copy
from operator import index
from types import TracebackType
from typing import Any, Self
from urllib.parse import quote, unquote
from weakref import WeakValueDictionary

import msgspec

from quorate._util.clock import now
from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import LockLost, OutcomeUnknown, ServiceError, Unavailable
from quorate.service.api.items import Item
from quorate.service.api.values import prefix_end, seconds
from quorate.service.client.rpc.dispatcher import Dispatcher
from quorate.service.client.rpc.watch import Watch

PREFIX = "quorate/locks/"
SAFE = 0.9
"""The share of a lease that its holder relies on: clocks differ, and event loops run late."""
RENEW = SAFE - 1 / 3
"""The share of a lease that is left when it is renewed."""
PAUSE = 0.01
"""The shortest pause before a renewal, as a share of the lease: with a closed client, each attempt
fails at once."""


NAME_BYTES_MAX = messages.KEY_BYTES_MAX - 100
"""The longest name, as it is encoded in a key that has other parts, too."""


def prefix_of(place: str, name: str) -> str:
    """The prefix of the keys for a `name`. Raises UsageError if the name is invalid."""
    try:
        written = quote(name, safe="")
    except (TypeError, UnicodeEncodeError):
        raise UsageError(f"a name is text, not {name!r}") from None
    if len(written) > NAME_BYTES_MAX:
        raise UsageError(
            f"the name {name[:20]!r}… takes {len(written)} bytes, and the limit is "
            f"{NAME_BYTES_MAX}; each byte that is no ASCII letter or digit counts as three"
        )
    return f"{place}{written}/"


class Holder(msgspec.Struct, frozen=True):
    """A process that holds a lock or waits for it. `since` is a time on that process's clock, in
    seconds since 1970. Up to `permits` processes hold the lock at once."""

    host: str
    pid: int
    since: float
    permits: int = 1


class QueueEntry(msgspec.Struct, frozen=True):
    """A place in the queue for a lock: the first one holds it, or the first few of a semaphore."""

    lock: str
    token: int
    holder: Holder
    holds: bool


class Lease:
    """A lease that renews itself. `until` is when it may end, on the clock of `now`."""

    def __init__(self, client: Dispatcher, ttl_s: float) -> None:
        self._client, self._ttl_s = client, seconds(ttl_s)
        self.number, self.pid = 0, os.getpid()
        self.until = 0.0
        self.ended, self._hung = asyncio.Event(), False
        self._ending: asyncio.Task[None] | None = None
        self.renewing: asyncio.Task[None] | None = None

    async def begin(self) -> None:
        """Get the lease, and renew it from now on."""
        asked = now()
        self.number = (await self.ask(messages.Grant(int(self._ttl_s * 1000)))).lease
        self.until = asked + SAFE * self._ttl_s
        self.renewing = asyncio.create_task(self._renew())

    async def ask(self, command: messages.Grant | messages.PutLeased) -> messages.WriteResult:
        """The result of a command. Raises Unavailable even if the outcome is unknown: the caller
        then ends the lease, which undoes the command."""
        try:
            return await self._client.write(command)
        except OutcomeUnknown as error:
            raise Unavailable(str(error)) from None

    @property
    def left_s(self) -> float:
        """How many seconds the lease lasts unless it is renewed; negative after its end."""
        return self.until - now()

    async def _renew(self) -> None:
        while (left_s := self.left_s) > 0:
            pause_s = max(left_s - RENEW * self._ttl_s, PAUSE * self._ttl_s)
            await asyncio.sleep(min(pause_s, left_s))
            asked = now()
            with contextlib.suppress(ServiceError, TimeoutError):
                async with asyncio.timeout(max(self.until - asked, 0)):
                    if not (await self._client.write(messages.KeepAlive(self.number))).succeeded:
                        self.until = asked
                        break
                    self.until = asked + SAFE * self._ttl_s
        else:
            self._hung = self.left_s < (SAFE - 1) * self._ttl_s
        self.ended.set()

    @property
    def hung(self) -> bool:
        """Whether its end was noticed late, because this event loop or process was blocked."""
        unseen = self._ending is None and not self.ended.is_set()
        return self._hung or (unseen and self.left_s < 0)

    async def end(self) -> None:
        """End the lease; if no replica can be reached, it runs out. This goes on in the background
        if the call is cancelled, which AnyIO does repeatedly."""
        if self.renewing is None or self.pid != os.getpid():  # a forked child has no lease
            return
        self.renewing.cancel()
        runs = self.left_s > 0
        if self._ending is None:
            self._ending = asyncio.create_task(self._revoke())
        if runs:
            await asyncio.wait({self._ending}, timeout=self._client._timeout)

    async def _revoke(self) -> None:
        self.until = 0.0  # without a leader, the store's time stops, so the lease may last longer
        client, revoke = self._client, messages.Revoke(self.number)
        with contextlib.suppress(ServiceError):
            if not client._closed:
                await client.write(revoke, max(self._ttl_s, client._timeout))
                return
            async with copy(client) as another:  # the program may end as soon as `end` does
                await another.write(revoke, client._timeout / 2)


_bodies = WeakValueDictionary[tuple[str, str, int], "Lock"]()
"""The locks that tasks hold in `with` blocks, by store, name and task. The references are weak, so
that killed programs on simulated hosts do not stay in memory."""


class Lock:
    """A lock, as `async with client.lock("invoices", ttl=10) as lock` gives it.

    `token` is a fencing token, which rises from holder to holder. When the lock can no longer be
    relied upon, the body of the `with` block is cancelled, and LockLost is raised.
    """

    def __init__(
        self, client: Dispatcher, name: str, ttl: float, wait: float | None, permits: int = 1
    ) -> None:
        wait = None if wait is None else max(seconds(wait), 0)
        if seconds(ttl) < 0.001:
            raise ValueError(f"a lease of {ttl} s is too short: give it some seconds")
        if ttl > (
            longest := messages.LEASE_MS_MAX // 1000
        ):  # otherwise a singleton would never run
            raise UsageError(f"a lease lasts at most {longest} s, not {ttl} s, but is renewed")
        if index(permits) < 1:
            raise ValueError(f"a semaphore has at least 1 place, not {permits}")
        self._permits, self._prefix = permits, prefix_of(PREFIX, name)
        self.name, self.token = name, 0
        self._client, self._ttl_s, self._wait_s = client, ttl, wait
        self._lease: Lease | None = None
        self._watchdog: asyncio.Task[None] | None = None
        self._lost = self._taken = self._waits = False
        self.lost_place = False  # whether its lease ran out while it waited, as in an outage
        self._others: list[tuple[asyncio.Task[Any] | None, Self]] = []  # for tasks that share it

    @property
    def held(self) -> bool:
        """Whether the lock can be relied upon now. This compares times, without any I/O. A forked
        child holds nothing."""
        return self.expires_in > 0

    @property
    def expires_in(self) -> float:
        """How many seconds the lock can be relied upon if its lease is not renewed."""
        lease = self._lease
        mine = self.token > 0 and lease is not None and lease.pid == os.getpid()
        return max(lease.left_s, 0.0) if lease is not None and mine else 0.0

    def check(self) -> None:
        """Raise LockLost unless the lock is held."""
        if not self.held:
            raise LockLost(f"lock {self.name!r} is not held any more")

    def _present_body(self) -> tuple[str, str, int]:
        return str(self._client._named), self._prefix, id(asyncio.current_task())

    @property
    def _used(self) -> bool:
        return self._waits or self.held or self._watchdog is not None

    async def acquire(self) -> bool:
        """Wait for the lock. Returns True, as other locks do. Raises TimeoutError if others hold it
        for `wait` seconds."""
        if self._used:
            raise UsageError(f"lock {self.name!r} is in use: create one for each task")
        self._waits, self._taken = True, False
        waiting = asyncio.timeout(self._client._timeout if self._wait_s == 0 else self._wait_s)
        try:
            async with waiting:
                while not await self._queue():
                    self.lost_place = True
                    await self.release()  # the lease ran out: join the end of the queue
            return True
        except BaseException as error:
            await self.release()
            if waiting.expired() and not isinstance(error, asyncio.CancelledError):
                late = Unavailable(self._client.late)
                raise self._busy() if self._taken else late from None
            raise
        finally:
            self._waits = False

    async def _queue(self) -> bool:
        """Join the queue, and wait until it is this one's turn; False if it lost its place."""
        lease = self._lease = Lease(self._client, self._ttl_s)
        await lease.begin()
        holder = Holder(socket.gethostname(), os.getpid(), time.time(), self._permits)
        mine = f"{self._prefix}{lease.number:016x}".encode()
        queued = await lease.ask(
            messages.PutLeased(mine, msgspec.json.encode(holder), lease.number)
        )
        if not queued.succeeded:
            return False
        token = queued.revision
        start = self._prefix.encode()
        end = prefix_end(start)
        with contextlib.suppress(LockLost):
            while True:
                with self._watched(start, end) as watch:
                    items = (await watch.next()).items or ()
                if all(item.key != mine for item in items):
                    return False
                ahead = sorted(
                    (item.create_revision, item.key)
                    for item in items
                    if item.create_revision < token
                )
                if len(ahead) < self._permits:
                    self.token = token_of(watch.store, token)
                    return self.held
                self._taken = True
                if self._wait_s == 0:
                    raise self._busy()
                own = _bodies.get(self._present_body())
                if own is not None and own.held and self._wait_s is None and self._permits == 1:
                    await asyncio.sleep(self._client._timeout)  # a timeout of the caller may end it
                    if own.held:
                        raise UsageError(f"this task has lock {self.name!r}, and waits for itself")
                await self._enough_leave({key for _, key in ahead[1 - 2 * self._permits :]})
                keys = [mine, *(key for _, key in ahead)]  # nobody else can get ahead of this one
                start, end = min(keys), max(keys) + b"\0"
        return False

    @contextlib.contextmanager
    def _watched(self, start: bytes, end: bytes) -> Iterator[Watch]:
        """A watch that raises LockLost when the lease ends, even if no replica can report it."""
        assert self._lease is not None
        assert self._lease.renewing is not None
        renewing, lost = self._lease.renewing, LockLost("the lease ended")
        with self._client.watched(start, end) as watch:

            def fail(_: asyncio.Task[None]) -> None:
                watch.fail(lost)

            renewing.add_done_callback(fail)
            try:
                yield watch
            finally:
                renewing.remove_done_callback(fail)

    async def _enough_leave(self, ahead: set[bytes]) -> None:
        """Wait until fewer of the places `ahead` are left than can hold the lock at once. These are
        only the nearest ones, so that the release of a lock does not wake up everyone who waits for
        it."""
        with self._watched(min(ahead), max(ahead) + b"\0") as watch:
            while len(ahead) >= self._permits:
                change = await watch.next()
                if change.items is not None:
                    ahead &= {item.key for item in change.items}
                elif change.item is None:
                    ahead.discard(change.key)

    def _busy(self) -> TimeoutError:
        return TimeoutError(f"lock {self.name!r} is not free after {self._wait_s} s")

    async def release(self) -> None:
        """Release the lock to the next client in the queue."""
        self.token = 0
        if self._lease is not None:
            await self._lease.end()

    async def __aenter__(self) -> Self:
        task = asyncio.current_task()
        assert task is not None
        if self._used:  # tasks may share a lock object, as in asyncio
            other = type(self)(self._client, self.name, self._ttl_s, self._wait_s, self._permits)
            await other.__aenter__()
            self._others.append((task, other))
            return other
        await self.acquire()
        self._body = self._present_body()
        _bodies[self._body] = self
        self._lost, self._cancelling = False, task.cancelling()
        self._watchdog = asyncio.get_running_loop().create_task(self._guard(task))
        return self

    async def _guard(self, task: asyncio.Task[Any]) -> None:
        """Cancel the body when the lease ends."""
        assert self._lease is not None
        await self._lease.ended.wait()
        self._lost = True
        task.cancel()

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        task = asyncio.current_task()
        for entered in reversed(self._others):
            if entered[0] is task:
                self._others.remove(entered)
                await entered[1].__aexit__(kind, error, traceback)
                return
        assert self._watchdog is not None
        assert self._lease is not None
        _bodies.pop(self._body, None)
        self._watchdog.cancel()
        self._watchdog, cancelled, cancelling = None, self._lost, self._cancelling
        lost = cancelled or not self.held
        why = ": its event loop was blocked, or its process paused" if self._lease.hung else ""
        late = LockLost(f"lock {self.name!r} was lost while it was used{why}")
        with contextlib.suppress(asyncio.CancelledError) if cancelled else contextlib.nullcontext():
            await self.release()
        if cancelled and task is not None and task.uncancel() <= cancelling:
            if kind is None or issubclass(kind, asyncio.CancelledError):
                raise late from error
        elif lost and kind is None:
            raise late


def token_of(store: int, revision: int) -> int:
    """The fencing token of a place in the queue. A new store numbers its revisions anew, so the
    token starts with the time when the store began."""
    return ((store >> messages.STORE_ID_RANDOM_BITS) << 12) + revision


def queue_entries(store: int, items: Iterable[Item]) -> list[QueueEntry]:
    """The places in queues that `items` stand for: by lock, then in the order of the queue."""
    places, ahead = [], Counter[str]()
    for item in sorted(items, key=lambda item: item.create_revision):
        lock = unquote(item.key.decode().removeprefix(PREFIX).rpartition("/")[0])
        holder = msgspec.json.decode(item.value, type=Holder)
        places.append(
            QueueEntry(
                lock, token_of(store, item.create_revision), holder, ahead[lock] < holder.permits
            )
        )
        ahead[lock] += 1
    return sorted(places, key=lambda place: place.lock)
