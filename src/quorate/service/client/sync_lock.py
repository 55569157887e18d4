"""The lock of the blocking client."""

from __future__ import annotations

import asyncio
import contextlib
import threading
from typing import Self
from weakref import WeakKeyDictionary

from quorate.errors import UsageError
from quorate.service.api.errors import LockLost, RequestFailed
from quorate.service.client.loop_thread import LoopThread
from quorate.service.client.recipes.lease import LeasedKey
from quorate.service.client.recipes.lock_queue import Contender, LockSpec


class _ThreadHolds(threading.local):
    """The locks that the current thread has acquired."""

    def __init__(self) -> None:
        # The references are weak, so an entry lasts only while its lease is in use.
        self._identities = WeakKeyDictionary[LeasedKey, tuple[str, str]]()

    def add(self, contender: Contender) -> None:
        assert contender.lease is not None
        self._identities[contender.lease] = contender.spec.identity

    def count(self, spec: LockSpec) -> int:
        """How many permits of a lock this thread holds."""
        return sum(
            identity == spec.identity and lease.remaining_s > 0 and not lease.is_inherited
            for lease, identity in self._identities.items()
        )


_thread_holds = _ThreadHolds()


class Lock:
    """A cluster-wide lock or semaphore for blocking code, for use in a `with` block.

    Created by `Client.lock` and `Client.semaphore`.

    Entering the block waits for the lock, and leaving it releases the lock. A background thread
    renews its lease. If the lock is lost, the block cannot be interrupted, and raises `LockLost`
    only at its end. So call `check` before anything that matters, and pass the lock to `fence` to
    have late writes refused.

    Threads may share one object, like a `threading.Lock`. Each sees its own `token` and `held`.

    Example:
        >>> with client.lock("invoices") as lock:
        ...     print(lock.name, lock.held)
        invoices True
        >>> lock.held
        False
    """

    def __init__(self, loop: LoopThread, spec: LockSpec) -> None:
        self._loop = loop
        self._spec = spec
        self._contender = Contender(spec)  # replaced by each acquisition
        self._is_in_use = False
        self._owner = 0  # the thread that has acquired this very object last
        # The locks of the threads that acquired this object while it was in use.
        self._siblings: list[tuple[int, Lock]] = []

    @property
    def name(self) -> str:
        """The name of the lock."""
        return self._spec.name

    @property
    def token(self) -> int:
        """The fencing token, which rises from holder to holder; 0 before and after a hold."""
        return self._for_this_thread()._contender.token

    @property
    def held(self) -> bool:
        """Whether the lock can be relied on now. This does no I/O. A forked child holds no lock."""
        return self._for_this_thread()._contender.held

    def check(self) -> None:
        """Make sure that the lock is still held. This does no I/O.

        Raises:
            LockLost: If it is not.
        """
        self._for_this_thread()._contender.check()

    def acquire(self) -> bool:
        """Wait for the lock without a `with` block.

        Returns:
            True, like `threading.Lock.acquire`.

        Raises:
            TimeoutError: If others still hold the lock after `wait` seconds.
            Unavailable: If no leader can be reached.
            UsageError: If a coroutine would wait forever for a lock that its own thread holds.

        Example:
            >>> lock = client.lock("invoices")
            >>> lock.acquire()
            True
            >>> lock.release()
        """
        self.__enter__()
        return True

    def release(self) -> None:
        """Pass the lock on to the next waiter; do nothing if it is not held.

        Unlike the end of a `with` block, this does not raise `LockLost` if the lock was lost
        earlier: call `check` for that.
        """
        self._release(self._detach(any_thread=False))

    def __enter__(self) -> Self:
        contender = self._wait_for_lock()
        thread = threading.get_ident()
        with self._loop.mutex:
            if self._is_in_use:
                lock = type(self)(self._loop, self._spec)
                self._siblings.append((thread, lock))
            else:
                lock = self
                self._is_in_use = True
                self._owner = thread
            lock._contender = contender
        return lock

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        # Web frameworks may enter and leave a block in different threads.
        contender = self._detach(any_thread=threading.get_ident() != self._owner)
        was_held = contender.held
        self._release(contender)
        if not was_held and kind is None:
            raise LockLost(f"lock {self.name!r} was lost while it was used")

    def _wait_for_lock(self) -> Contender:
        spec = self._spec
        self._loop.start()
        in_coroutine = asyncio._get_running_loop() is not None
        if in_coroutine and spec.wait_s is None and _thread_holds.count(spec) >= spec.permits:
            raise UsageError(
                f"this thread already has lock {spec.name!r}, and cannot release it while it "
                "waits: use AsyncClient in coroutines"
            )
        contender = Contender(spec)
        try:
            self._loop.call(contender.acquire())
        except BaseException:  # such as Ctrl-C: otherwise the lock would stay taken forever
            self._release(contender)
            raise
        _thread_holds.add(contender)
        return contender

    def _release(self, contender: Contender) -> None:
        with contextlib.suppress(RequestFailed):  # the client is closed: keep the caller's error
            self._loop.call(contender.release())

    def _detach(self, any_thread: bool) -> Contender:
        """Forget this thread's hold, or with `any_thread` another's if it has none. Returns it."""
        with self._loop.mutex:
            lock = self._for_this_thread()
            if any_thread and lock is self and not self._is_in_use and self._siblings:
                _, lock = self._siblings[-1]
            self._siblings = [entry for entry in self._siblings if entry[1] is not lock]
            lock._is_in_use = False
            return lock._contender

    def _for_this_thread(self) -> Lock:
        """The object that this thread has entered last."""
        thread = threading.get_ident()
        for owner, sibling in self._siblings[::-1]:  # a copy: other threads may change the list
            if owner == thread:
                return sibling
        return self
