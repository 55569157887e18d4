"""Keeps an `async with` block open on the client's event loop for the time of a `with` block."""

import asyncio
import contextlib

from quorate._util.fork import this_process
from quorate._util.with_statement import WithStatement
from quorate.client.blocking.loop_thread import LoopThread
from quorate.store.api.errors import ServiceError, Unavailable


class LoopBlock[T]:
    """One use of an asynchronous context manager, which ends even if its thread is interrupted.

    Only the event loop records whether the block is open, because no signal handler runs there.
    An interrupted thread therefore need not know how far it has come, and can just exit again.
    """

    def __init__(
        self, loop: LoopThread, manager: contextlib.AbstractAsyncContextManager[T]
    ) -> None:
        self._loop = loop
        self._manager = manager
        self._process = this_process()
        self._mutex = asyncio.Lock()  # an exit waits for an entry that is being cancelled
        self._is_open = False

    def enter(self, statement: WithStatement | None) -> T:
        """Enter the block. If there is a `with` statement, the block ends with that statement."""
        try:
            value = self._loop.call(self._enter())
            if statement is not None:
                statement.guard(self.exit, self._abandon)
            return value
        except BaseException:
            self._abandon()
            raise

    def exit(self, error_class: type[BaseException] | None, *_: object) -> None:
        """Exit the block. The exception of the block takes precedence over one of the exit."""
        try:
            if self._process.is_current:  # a forked child leaves the block to its parent
                self._loop.finish(self._exit())
        except Unavailable:
            pass  # the client is closed, so its leases will expire
        except ServiceError:
            if error_class is None:
                raise
        except BaseException:
            self._abandon()
            raise

    def _abandon(self) -> None:
        if self._process.is_current:
            self._loop.finish_in_background(self._exit())

    async def _enter(self) -> T:
        async with self._mutex:
            value = await self._manager.__aenter__()
            self._is_open = True
            return value

    async def _exit(self) -> None:
        async with self._mutex:
            if self._is_open:
                self._is_open = False
                await self._manager.__aexit__(None, None, None)
                del self._manager  # here, its finalizers cannot swallow an interrupt
