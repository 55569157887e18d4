"""The lock of the blocking client."""

from __future__ import annotations

import atexit
import contextlib
import functools
import inspect
import threading
from collections.abc import Callable
from typing import ParamSpec, Self, TypeVar
from weakref import WeakKeyDictionary

from quorate.errors import UsageError
from quorate.service.api.errors import LockLost, RequestFailed
from quorate.service.api.values import Duration
from quorate.service.client.loop_thread import LoopThread
from quorate.service.client.recipes.lock_base import BaseLock, wait_seconds
from quorate.service.client.recipes.lock_ownership import Hold, Owner, own_leases
from quorate.service.client.recipes.lock_queue import Contender, LockSpec, is_locked

P = ParamSpec("P")
T = TypeVar("T")

_acquired = WeakKeyDictionary[LoopThread, dict[Contender, Owner]]()
"""The holds that a call of `acquire` has begun and no call of `release` has ended, by client."""


class Lock(BaseLock):
    """A cluster-wide lock or semaphore for blocking code, for a `with` block or as a decorator.

    Created by `Client.lock` and `Client.semaphore`.

    Entering the block waits for the lock, and leaving it releases the lock. A background thread
    renews its lease. If the lock is lost, the block cannot be interrupted, and raises `LockLost`
    only at its end. So call `check` before anything that matters, and pass the lock to `fence` to
    have late writes refused.

    Threads may share one object. Each queues on its own, sees its own `token` and `held`, and can
    release only its own hold. The object that `as` gives you stands for that one hold, in any
    thread. The lock is not reentrant: a thread that would wait for itself gets an error at once.

    Example:
        >>> with client.lock("invoices") as lock:
        ...     print(lock.name, lock.held)
        invoices True
        >>> lock.held
        False
    """

    def __init__(self, loop: LoopThread, spec: LockSpec) -> None:
        super().__init__(spec)
        self._loop = loop

    def acquire(self, blocking: bool = True, timeout: Duration | None = None) -> bool:
        """Wait for the lock without a `with` block.

        If it is still held when the program ends normally, it is released then, unless the thread
        that acquired it is still running.

        Args:
            blocking: With False, take the lock only if it is free.
            timeout: Seconds to wait for other holders; -1 for no limit. None uses the `wait` with
                which the lock was created.

        Returns:
            True if the lock was acquired, False if it was not free in time.

        Raises:
            Unavailable: If no leader can be reached.
            UsageError: If the thread would wait forever for a lock that it holds itself.
            InvalidValue: If there is a `timeout` although `blocking` is False.

        Example:
            >>> lock = client.lock("invoices")
            >>> lock.acquire(timeout=5)
            True
            >>> client.lock("invoices").acquire(blocking=False)
            False
            >>> lock.release()
        """
        try:
            self._acquire(wait_seconds(blocking, timeout), in_block=False)
        except TimeoutError:
            return False
        return True

    def release(self) -> None:
        """Pass the lock on to the next waiter.

        Unlike the end of a `with` block, this does not raise `LockLost` if the lock was lost
        earlier: call `check` for that.

        Raises:
            UsageError: If this thread has not acquired the lock.
        """
        self._release(self._holds.take_for_release(self._caller()).contender)

    def locked(self) -> bool:
        """Ask the service whether the lock is taken, by any process. See `held` for this one.

        Returns:
            True if `acquire` would have to wait. For a semaphore, all permits are then taken.

        Raises:
            Unavailable: If no leader answered in time.
        """
        return self._loop.call(is_locked(self._spec))

    def __call__(self, function: Callable[P, T]) -> Callable[P, T]:
        """Decorate a function so that each call runs in a `with` block."""
        # The body of these would run only after the lock has been released.
        if inspect.iscoroutinefunction(function):
            raise UsageError("to decorate an `async def`, use a lock of AsyncClient")
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise UsageError("a lock cannot decorate a generator: use a `with` block inside it")

        @functools.wraps(function)
        def guarded(*args: P.args, **kwargs: P.kwargs) -> T:
            with self:
                return function(*args, **kwargs)

        return guarded

    def __enter__(self) -> Self:
        return self._view_of(self._acquire(None, in_block=True))

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        contender = self._holds.take_for_exit(self._caller()).contender
        was_held = contender.held
        self._release(contender)
        if not was_held and kind is None:
            raise LockLost(f"lock {self.name!r} was lost while it was used")

    def _caller(self) -> Owner:
        return threading.current_thread()

    def _acquire(self, wait_s: float | None, *, in_block: bool) -> Hold:
        contender = Contender(self._spec)
        owner = self._caller()
        self._holds.note_attempt(owner)
        try:
            self._loop.call(contender.acquire(wait_s, own_leases(self.name, blocks_thread=True)))
        except BaseException:  # such as Ctrl-C: otherwise the lock would stay taken forever
            self._release(contender)
            raise
        if not in_block:
            _acquired.setdefault(self._loop, {})[contender] = owner
        return self._record(Hold(contender, owner, in_block))

    def _release(self, contender: Contender) -> None:
        _acquired.get(self._loop, {}).pop(contender, None)
        with contextlib.suppress(RequestFailed):  # the client is closed: keep the caller's error
            self._loop.call(contender.release())
        contender.token = 0  # even then


@atexit.register
def _release_at_exit() -> None:
    """Pass on the locks that the program has kept to its end, instead of letting them run out.

    A daemon thread may still be using its lock. So may any thread within an open `with` block.
    """
    others = set(threading.enumerate()) - {threading.current_thread()}
    releases = []
    for loop, owners in list(_acquired.items()):
        for contender, owner in owners.copy().items():
            if contender.held and owner not in others:
                with contextlib.suppress(RequestFailed):  # the client is closed
                    releases.append(loop.submit(contender.release()))
    for release in releases:
        release.wait()
