"""The asyncio lock, which cancels the code that it guards when its lease runs out."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import inspect
from collections.abc import Callable, Coroutine
from types import TracebackType
from typing import Any, ParamSpec, Self, TypeVar

from quorate._util.tasks import require_asyncio
from quorate.errors import UsageError
from quorate.service.api.errors import LockLost
from quorate.service.api.values import Duration
from quorate.service.client.recipes.lock_base import BaseLock, wait_seconds
from quorate.service.client.recipes.lock_ownership import (
    Hold,
    Owner,
    Watchdog,
    current_task,
    own_leases,
)
from quorate.service.client.recipes.lock_queue import Contender, is_locked

P = ParamSpec("P")
T = TypeVar("T")


class AsyncLock(BaseLock):
    """A cluster-wide lock or semaphore, for use in an `async with` block or as a decorator.

    Created by `AsyncClient.lock` and `AsyncClient.semaphore`.

    Entering the block waits for the lock, and leaving it releases the lock. If the lock is lost in
    between, the block is cancelled and raises `LockLost`. A process that was paused may still
    write before it notices the loss; pass the lock to `fence` to have such writes refused.

    Tasks may share one object. Each queues on its own, and sees its own `token` and `held`. The
    object that `as` gives you stands for that one hold, in any task or thread. The lock is not
    reentrant: a task that would wait for itself gets an error at once.

    Example:
        >>> async with client.lock("invoices") as lock:
        ...     print(lock.name, lock.held)
        invoices True
        >>> lock.held
        False
    """

    async def acquire(self, blocking: bool = True, timeout: Duration | None = None) -> bool:
        """Wait for the lock without an `async with` block.

        Nothing is cancelled if the lock is lost afterwards: use `held` or `check` to find out.

        Args:
            blocking: With False, take the lock only if it is free.
            timeout: Seconds to wait for other holders; -1 for no limit. None uses the `wait` with
                which the lock was created.

        Returns:
            True if the lock was acquired, False if it was not free in time.

        Raises:
            Unavailable: If no leader can be reached.
            UsageError: If the task would wait forever for a lock that it holds itself.
            InvalidValue: If there is a `timeout` although `blocking` is False.

        Example:
            >>> lock = client.lock("invoices")
            >>> await lock.acquire(timeout=5)
            True
            >>> await client.lock("invoices").acquire(blocking=False)
            False
            >>> await lock.release()
        """
        try:
            await self._acquire(wait_seconds(blocking, timeout), in_block=False)
        except TimeoutError:
            return False
        return True

    async def release(self) -> None:
        """Pass the lock on to the next waiter.

        If the service cannot be reached, the lock passes on when its lease runs out. This does not
        raise `LockLost` if the lock was lost earlier: call `check` for that.

        Raises:
            UsageError: If the lock was not acquired by this task, or by one that has ended.
        """
        await self._holds.take_for_release(self._caller()).contender.release()

    async def locked(self) -> bool:
        """Ask the service whether the lock is taken, by any process. See `held` for this one.

        Returns:
            True if `acquire` would have to wait. For a semaphore, all permits are then taken.

        Raises:
            Unavailable: If no leader answered in time.
        """
        return await is_locked(self._spec)

    def __call__(
        self, function: Callable[P, Coroutine[Any, Any, T]]
    ) -> Callable[P, Coroutine[Any, Any, T]]:
        """Decorate a coroutine function so that each call runs in an `async with` block."""
        if not inspect.iscoroutinefunction(function):
            raise UsageError(
                "a lock of AsyncClient decorates an `async def` that does not yield; for a plain "
                "`def`, use a lock of Client"
            )

        @functools.wraps(function)
        async def guarded(*args: P.args, **kwargs: P.kwargs) -> T:
            async with self:
                result: T = await function(*args, **kwargs)
                return result

        return guarded

    async def __aenter__(self) -> Self:
        hold = await self._acquire(None, in_block=True)
        assert hold.contender.lease is not None
        assert isinstance(hold.owner, asyncio.Task)
        hold.watchdog = Watchdog(hold.contender.lease, hold.owner)
        return self._view_of(hold)

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        hold = self._holds.take_for_exit(self._caller())
        watchdog = hold.watchdog
        assert watchdog is not None
        watchdog.stop()

        # Look at the lease before the release ends it.
        was_held = hold.contender.held
        message = f"lock {self.name!r} was lost while it was used"
        if watchdog.lease.was_starved:
            message += ": its event loop was blocked, or its process paused"

        if not watchdog.has_fired:
            await hold.contender.release()
            if not was_held and kind is None:
                raise LockLost(message)
            return
        with contextlib.suppress(asyncio.CancelledError):  # ours may not have been delivered yet
            await hold.contender.release()
        # As in asyncio.timeout, a cancellation from elsewhere wins over our own.
        only_ours = watchdog.uncancel()
        if kind is None or (only_ours and issubclass(kind, asyncio.CancelledError)):
            raise LockLost(message) from error

    def _caller(self) -> Owner:
        return current_task()

    async def _acquire(self, wait_s: float | None, *, in_block: bool) -> Hold:
        require_asyncio()
        contender = Contender(self._spec)
        owner = self._caller()
        self._holds.note_attempt(owner)
        await contender.acquire(wait_s, own_leases(self._spec.name, blocks_thread=False))
        return self._record(Hold(contender, owner, in_block))
