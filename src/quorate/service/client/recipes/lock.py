"""The asyncio lock, which cancels the code that it guards when its lease runs out."""

from __future__ import annotations

import asyncio
import contextlib
from types import TracebackType
from typing import Any, Self

from quorate.errors import UsageError
from quorate.service.api.errors import LockLost
from quorate.service.client.recipes.lease import LeasedKey
from quorate.service.client.recipes.lock_queue import Contender


class _Watchdog:
    """Cancels the task in an `async with` block when a lease expires."""

    def __init__(self, lease: LeasedKey, task: asyncio.Task[Any]) -> None:
        self.lease = lease
        self.has_fired = False
        self.earlier_cancellations = task.cancelling()
        self._task = task
        lease.on_end = self._on_lease_end

    def _on_lease_end(self) -> None:
        if self.lease.expired.is_set() and not self.has_fired:  # not if the task has released it
            self.has_fired = True
            self._task.cancel()

    def stop(self) -> None:
        self.lease.on_end = None


class AsyncLock:
    """A cluster-wide lock or semaphore, for use in an `async with` block.

    Created by `AsyncClient.lock` and `AsyncClient.semaphore`.

    Entering the block waits for the lock, and leaving it releases the lock. If the lock is lost in
    between, the block is cancelled and raises `LockLost`. A process that was paused may still
    write before it notices the loss; pass the lock to `fence` to have such writes refused.

    Tasks may share one object. Each `async with` then queues on its own, so read `token` and `held`
    from the object that `as` gives you.

    Example:
        >>> async with client.lock("invoices") as lock:
        ...     print(lock.name, lock.held)
        invoices True
        >>> lock.held
        False
    """

    def __init__(self, contender: Contender) -> None:
        self._contender = contender
        self._watchdog: _Watchdog | None = None
        # The locks of other tasks that entered this object while it was in use.
        self._siblings: dict[asyncio.Task[Any] | None, list[AsyncLock]] = {}

    @property
    def name(self) -> str:
        """The name of the lock."""
        return self._contender.spec.name

    @property
    def token(self) -> int:
        """The fencing token, which rises from holder to holder; 0 before and after a hold."""
        return self._contender.token

    @property
    def held(self) -> bool:
        """Whether the lock can be relied on now. This does no I/O. A forked child holds no lock."""
        return self._contender.held

    @property
    def expires_in(self) -> float:
        """Seconds for which the lock stays held if its lease is not renewed; 0 if it is not."""
        return self._contender.remaining_s

    def check(self) -> None:
        """Make sure that the lock is still held. This does no I/O.

        Raises:
            LockLost: If it is not.
        """
        self._contender.check()

    async def acquire(self) -> bool:
        """Wait for the lock without an `async with` block.

        Nothing is cancelled if the lock is lost afterwards: use `held` or `check` to find out.

        Returns:
            True, like `asyncio.Lock.acquire`.

        Raises:
            TimeoutError: If others still hold the lock after `wait` seconds.
            Unavailable: If no leader can be reached.
            UsageError: If this object is already held or waited for, or if the task would wait
                forever for a lock that it holds itself.

        Example:
            >>> lock = client.lock("invoices")
            >>> await lock.acquire()
            True
            >>> await lock.release()
        """
        if self._is_in_use:
            raise UsageError(f"lock {self.name!r} is in use: create one for each task")
        await self._contender.acquire()
        return True

    async def release(self) -> None:
        """Pass the lock on to the next waiter; do nothing if it is not held.

        If the service cannot be reached, the lock passes on when its lease runs out.
        """
        await self._contender.release()

    @property
    def _is_in_use(self) -> bool:
        return self._contender.is_waiting or self.held or self._watchdog is not None

    async def __aenter__(self) -> Self:
        task = asyncio.current_task()
        assert task is not None
        if self._is_in_use:
            sibling = await type(self)(Contender(self._contender.spec)).__aenter__()
            self._siblings.setdefault(task, []).append(sibling)
            return sibling
        await self.acquire()
        assert self._contender.lease is not None
        self._contender.enter_block()
        self._watchdog = _Watchdog(self._contender.lease, task)
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        task = asyncio.current_task()
        if siblings := self._siblings.get(task):
            sibling = siblings.pop()
            if not siblings:
                del self._siblings[task]
            await sibling.__aexit__(kind, error, traceback)
            return

        watchdog = self._watchdog
        assert watchdog is not None
        self._watchdog = None
        watchdog.stop()
        self._contender.exit_block()

        # Look at the lease before the release ends it.
        was_held = self.held
        message = f"lock {self.name!r} was lost while it was used"
        if watchdog.lease.was_starved:
            message += ": its event loop was blocked, or its process paused"

        if not watchdog.has_fired:
            await self.release()
            if not was_held and kind is None:
                raise LockLost(message)
            return
        with contextlib.suppress(asyncio.CancelledError):  # ours may not have been delivered yet
            await self.release()
        # As in asyncio.timeout, a cancellation from elsewhere wins over our own.
        only_ours = task is not None and task.uncancel() <= watchdog.earlier_cancellations
        if kind is None or (only_ours and issubclass(kind, asyncio.CancelledError)):
            raise LockLost(message) from error
