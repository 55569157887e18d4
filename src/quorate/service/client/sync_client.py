"""The blocking client: it runs the asyncio client on an event loop in a thread of its own."""

from __future__ import annotations

import asyncio
import contextlib
import sys
import threading
from collections.abc import Callable, Coroutine
from concurrent.futures import CancelledError
from typing import Any, Self, TypeVar
from weakref import WeakKeyDictionary

from quorate._util.clock import use_boot_clock
from quorate._util.fork import present_process
from quorate._util.threads import Threads
from quorate.errors import UsageError
from quorate.service.api.errors import LockLost, OutcomeUnknown, Unavailable
from quorate.service.api.items import Item
from quorate.service.api.messages import WriteResult
from quorate.service.api.values import changed
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.recipes.lock import Lease, Lock, QueueEntry
from quorate.service.client.recipes.mirror import Mirror
from quorate.service.config import Where

T = TypeVar("T")


class _Taken(threading.local):
    """The leases of the locks that the current thread has taken, with the store and name of each.
    The references are weak: they last while the lease is renewed."""

    def __init__(self) -> None:
        self.leases = WeakKeyDictionary[Lease, tuple[str, str]]()

    def count(self, place: tuple[str, str]) -> int:
        """How many locks of this store and name the thread holds. A forked child holds none."""
        mine = [lease for lease, at in self.leases.items() if at == place and lease.left_s > 0]
        return sum(lease.pid == present_process() for lease in mine)


_taken = _Taken()


def _serve(loop: asyncio.AbstractEventLoop, _: AsyncClient) -> None:
    """Run the event loop of a client. The reference keeps the client alive until the loop stops;
    otherwise there would be warnings when the program ends."""
    loop.run_forever()
    loop.close()


async def _end(client: AsyncClient) -> None:
    """Close a client, cancel all tasks on its event loop, and stop the loop."""
    loop = asyncio.get_running_loop()
    try:
        await client.close()
        await asyncio.sleep(0)  # let pending calls end with their errors
        rest = asyncio.all_tasks() - {asyncio.current_task()}
        for task in rest:
            task.cancel()
        await asyncio.gather(*rest, return_exceptions=True)
    finally:
        loop.call_soon(loop.stop)  # after this coroutine has returned its result


class HeldLock:
    """A lock that a thread holds, as `with client.lock("invoices") as lock` gives it.

    A thread cannot be interrupted when the lock is lost. So read `held` or call `check` before
    anything that matters, and let a fence refuse writes that come too late (quorate.fence).
    """

    def __init__(
        self, client: Client, name: str, ttl: float, wait: float | None, permits: int = 1
    ) -> None:
        self.name, self._client, self._ttl, self._wait = name, client, ttl, wait
        self._permits, self._used = permits, False
        self._lock = client._client.semaphore(name, permits, ttl, wait)  # of the latest `with`
        self._others: list[tuple[int, HeldLock]] = []  # for threads that share it
        self._thread = 0  # the last one to take this very object, not one of `_others`

    def __enter__(self) -> Self:
        lock = self._client._lock_of(self.name, self._permits, self._ttl, self._wait)
        place, me = self, threading.get_ident()
        with self._client._lock:
            if self._used:
                place = type(self)(self._client, self.name, self._ttl, self._wait, self._permits)
                self._others.append((me, place))
            else:
                self._used, self._thread = True, me
            place._lock = lock
        return place

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        lock = self._leave(threading.get_ident() != self._thread)
        held = lock.held
        self._release(lock)
        if not held and kind is None:
            raise LockLost(f"lock {self.name!r} was lost while it was used")

    def acquire(self) -> bool:
        """Wait for the lock. Returns True, as other locks do. Raises TimeoutError if others hold it
        for `wait` seconds."""
        self.__enter__()
        return True

    def release(self) -> None:
        """Release the lock to the next client in the queue. Unlike the end of a `with` block, this
        does not raise LockLost if it was lost before: call `check` for that."""
        self._release(self._leave())

    def _leave(self, elsewhere: bool = False) -> Lock:
        """The lock to release. With `elsewhere`, it may be one that another thread has taken: web
        frameworks may enter and leave a block in different threads."""
        with self._client._lock:
            place = self._place
            if elsewhere and place is self and not self._used and self._others:
                place = self._others[-1][1]
            self._others = [each for each in self._others if each[1] is not place]
            place._used = False
            return place._lock

    def _release(self, lock: Lock) -> None:
        with contextlib.suppress(Unavailable):  # the client is closed: keep the error of the body
            self._client._call(lock.release())

    @property
    def _place(self) -> HeldLock:
        """The object that this thread has entered last, if threads share the lock."""
        me = threading.get_ident()
        return next((place for thread, place in reversed([*self._others]) if thread == me), self)

    @property
    def token(self) -> int:
        """The fencing token, which rises from holder to holder; 0 while the lock is not held."""
        return self._place._lock.token

    @property
    def held(self) -> bool:
        """Whether the lock can be relied upon now. This compares times, without any I/O."""
        return self._place._lock.held

    def check(self) -> None:
        """Raise LockLost unless the lock is held."""
        self._place._lock.check()


class Client:
    """A blocking client: `with Client() as client: client.put("colour", "green")`.

    It accepts the same arguments as AsyncClient, or the path of a `cluster.toml`, which is required
    for a Byzantine cluster. Threads may share a client. In another process, forked or not, it
    connects anew. For `watch`, `atomic`, `join_group` and jobs, run an AsyncClient,
    if necessary in a thread of its own.
    """

    _pid = 0
    _closed = False

    def __init__(self, endpoints: Where = None, timeout: float = 5.0) -> None:
        self._serve(AsyncClient(endpoints, timeout))

    def _serve(self, client: AsyncClient) -> None:
        self._locks: dict[int, threading.RLock] = {}
        self._client = client

    def __reduce__(self) -> tuple[Callable[..., Client], tuple[type[Client], AsyncClient]]:
        return _received, (type(self), self._client)  # worker processes connect anew

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def __del__(self) -> None:
        """A client that is garbage-collected leaves no thread and no connection behind."""
        if self._pid == present_process() and not self._closed and not sys.is_finalizing():
            asyncio.run_coroutine_threadsafe(_end(self._client), self._loop)

    def close(self) -> None:
        """Close the connection. Pending and later calls fail."""
        if self._pid != present_process() or sys.is_finalizing():
            self._closed = True  # the thread belongs to the parent process, or has stopped
            return
        with self._lock:
            if self._closed:
                return
            self._closed = True
            ending = asyncio.run_coroutine_threadsafe(_end(self._client), self._loop)
        if threading.current_thread() is not self._thread:
            self._thread.join()
            ending.result()

    @property
    def _lock(self) -> threading.RLock:
        """The lock of this process: after a fork, nobody would release the parent's. It is
        reentrant, because a signal handler may use the client, too."""
        return self._locks.setdefault(present_process(), threading.RLock())

    def _begin(self) -> None:
        """Start the thread of the event loop, unless this process already has one."""
        with self._lock:
            self._refuse_closed()
            if self._pid == present_process():
                return
            self._former = dict(vars(self))  # after a fork, keep the parent's objects as they are
            self._loop = asyncio.new_event_loop()
            use_boot_clock(self._loop)
            self._loop.set_default_executor(Threads())
            self._thread = threading.Thread(
                target=_serve, args=(self._loop, self._client), name="quorate client", daemon=True
            )
            self._thread.start()
            self._pid = present_process()

    def _call(self, work: Coroutine[Any, Any, T]) -> T:
        try:
            if sys.is_finalizing():
                raise Unavailable(
                    "the program is ending, and its threads have stopped", retryable=False
                )
            self._begin()
            if threading.current_thread() is self._thread:
                raise UsageError("a function that a client calls must use another client")
            with self._lock:
                self._refuse_closed()
                running = asyncio.run_coroutine_threadsafe(work, self._loop)
        except BaseException:
            work.close()
            raise
        try:
            return running.result()
        except CancelledError:
            raise Unavailable("the client was closed", retryable=False) from None
        except BaseException:
            running.cancel()  # in case this thread was interrupted
            raise

    def _refuse_closed(self) -> None:
        if self._closed:
            raise Unavailable("the client is closed: make a new one", retryable=False)

    def resolve(self, error: OutcomeUnknown, timeout: float | None = 5.0) -> WriteResult | None:
        """The result of a write that raised `error`: see OutcomeUnknown.resolve."""
        try:
            return self._call(error.resolve(timeout))
        except Unavailable as closed:  # this would mean that the write did not happen
            raise OutcomeUnknown(str(closed), error.resolve) from None

    def put(self, key: str | bytes, value: str | bytes, timeout: float | None = None) -> int:
        """Set `key` to `value`. Returns the new revision."""
        return self._call(self._client.put(key, value, timeout))

    def delete(self, key: str | bytes, timeout: float | None = None) -> int:
        """Remove `key`. Returns the new revision, or 0 if there was no such key."""
        return self._call(self._client.delete(key, timeout))

    def compare_and_set(
        self,
        key: str | bytes,
        expected: str | bytes | None,
        value: str | bytes,
        timeout: float | None = None,
    ) -> int:
        """Set `key` to `value` only if it holds `expected`, or does not exist if that is None.
        Returns the new revision, or 0 if nothing was changed."""
        return self._call(self._client.compare_and_set(key, expected, value, timeout))

    def get(self, key: str | bytes, timeout: float | None = None) -> Item | None:
        """The item at `key`, or None. The read is linearizable."""
        return self._call(self._client.get(key, timeout))

    def lock(self, name: str, ttl: float = 10.0, wait: float | None = None) -> HeldLock:
        """A lock for the whole cluster: see AsyncClient.lock."""
        return HeldLock(self, name, ttl, wait)

    def semaphore(
        self, name: str, permits: int, ttl: float = 10.0, wait: float | None = None
    ) -> HeldLock:
        """A lock that up to `permits` clients can hold at once: see AsyncClient.semaphore."""
        return HeldLock(self, name, ttl, wait, permits)

    def _lock_of(self, name: str, permits: int, ttl: float, wait: float | None) -> Lock:
        self._begin()
        lock = self._client.semaphore(name, permits, ttl, wait)
        place, in_coroutine = (
            (repr(self._client._named), name),
            asyncio._get_running_loop() is not None,
        )
        if wait is None and in_coroutine and _taken.count(place) >= permits:
            raise UsageError(
                f"this thread already has lock {name!r}, and cannot release it while it waits: "
                "use AsyncClient in coroutines"
            )
        try:
            self._call(lock.acquire())
        except BaseException:  # such as Ctrl-C: otherwise the lock would stay taken forever
            with contextlib.suppress(Unavailable):
                self._call(lock.release())
            raise
        if lock._lease is not None:
            _taken.leases[lock._lease] = place
        return lock

    def locks(self, timeout: float | None = None) -> list[QueueEntry]:
        """The holders of all locks, and those who wait for them: see AsyncClient.locks."""
        return self._call(self._client.locks(timeout))

    def range(
        self,
        start: str | bytes = b"",
        end: str | bytes = b"",
        limit: int | None = 0,
        timeout: float | None = None,
    ) -> list[Item]:
        """The items from `start` up to, but not including, `end`: see AsyncClient.range."""
        return self._call(self._client.range(start, end, limit, timeout))

    def update(
        self, key: str | bytes, function: Callable[[T], T], default: T, timeout: float | None = None
    ) -> T:
        """Replace the value at `key` by what `function` returns for it: see AsyncClient.update."""
        while True:  # in this thread, so that the function may use the client
            item = self.get(key, timeout)
            held = None if item is None else item.value
            value, raw = changed(held, function, default)
            if self.compare_and_set(key, held, raw, timeout):
                return value

    def mirror(self, prefix: str | bytes, kind: type[T], timeout: float | None = None) -> Mirror[T]:
        """A live view of the keys that begin with `prefix`: see AsyncClient.mirror."""
        mirror = self._call(self._client.mirror(prefix, kind, timeout))
        mirror.owner = self._call
        return mirror

    def members(self, group: str, timeout: float | None = None) -> list[Any]:
        """The `info` of each member of a group, oldest member first."""
        return self._call(self._client.members(group, timeout))


def _received(kind: type[Client], client: AsyncClient) -> Client:
    """A client that another process has pickled."""
    made = kind.__new__(kind)
    made._serve(client)
    return made
