"""Lets the concurrent reads of one copy share their request for the head of the log."""

import asyncio
import functools
from contextvars import Context
from copy import copy

from quorate._util.tasks import TaskSet
from quorate.errors import QuorateError
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import Unavailable

Head = tuple[int, int | None]
"""The result of `MachineLog.read_head`."""


class HeadReader:
    """Reads the head of a log for any number of callers.

    A lone caller sends its own request. While other callers are waiting, those that arrive in one
    iteration of the event loop share a request. A task sends that request, so that the cancellation
    of one caller does not affect the others.
    """

    def __init__(self, log: MachineLog) -> None:
        self._log = log
        self._callers = 0
        self._unsent: list[asyncio.Future[Head]] | None = None  # the callers of the next request
        self._tasks = TaskSet()
        self._stop_error: QuorateError | None = None

    async def read(self) -> Head:
        """Return the head from a request that is sent after this call has begun."""
        self._callers += 1
        try:
            return await (self._log.read_head() if self._callers == 1 else self._join())
        finally:
            self._callers -= 1

    def stop(self, error: QuorateError) -> None:
        """Cancel the shared requests, and let their callers raise an error."""
        self._stop_error = error
        self._tasks.cancel_soon()

    def _join(self) -> asyncio.Future[Head]:
        caller: asyncio.Future[Head] = asyncio.get_running_loop().create_future()
        if self._unsent is not None:
            self._unsent.append(caller)
        else:
            self._unsent = callers = [caller]
            task = Context().run(self._tasks.spawn, self._request(callers))
            task.add_done_callback(functools.partial(self._fail_remaining, callers))
        return caller

    async def _request(self, callers: list[asyncio.Future[Head]]) -> None:
        # No caller may join once the request is on its way. Suppose that the store has responded
        # with revision 5, and the response is delayed. Another process completes a call at revision
        # 6, and tells this one, which then begins a read. With that response, the read would miss
        # the call.
        self._unsent = None
        head = await self._log.read_head()
        for caller in callers:
            if not caller.done():
                caller.set_result(head)

    def _fail_remaining(
        self, callers: list[asyncio.Future[Head]], task: asyncio.Task[None]
    ) -> None:
        if self._unsent is callers:  # the task was cancelled before it began
            self._unsent = None
        error: BaseException | None
        if task.cancelled():
            error = self._stop_error or Unavailable(f"the request for {self._log} was cancelled")
        elif (error := task.exception()) is None:
            return
        for caller in callers:
            if not caller.done():
                own = copy(error)  # each caller adds its own traceback and notes
                own.__cause__ = error.__cause__
                caller.set_exception(own)
