"""The backlog of a client of etcd: calls wait here while etcd responds late."""

from __future__ import annotations

import asyncio
import contextlib
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from itertools import count
from typing import NamedTuple, TypeVar

from quorate.store.api.errors import OutcomeUnknown, Unavailable
from quorate.store.transports.backlog import QUEUEING_MAX_S, Window, no_chance_error
from quorate.store.transports.etcd.channel import until

T = TypeVar("T")

CALLS_MIN = 2
CALLS_MAX = 512
"""The bounds of the window. etcd's API does not batch, so each call is a request of its own."""


class _Waiter(NamedTuple):
    deadline: float
    timeout_s: float
    is_admitted: asyncio.Future[bool]


class Admission:
    """Starts calls in their order, whenever a `Window` has room.

    Args:
        timeout_message: Returns the message for a call that has timed out.
    """

    def __init__(self, timeout_message: Callable[[], str]) -> None:
        self._loop = asyncio.get_running_loop()
        self._timeout_message = timeout_message
        self._window = Window(CALLS_MIN, CALLS_MAX)
        self._waiters: OrderedDict[int, _Waiter] = OrderedDict()
        self._ids = count()

    async def run(
        self, call: Callable[[float], Awaitable[T]], deadline: float, timeout_s: float
    ) -> T:
        """Wait for room in the window, and then return the result of `call(deadline)`.

        Raises:
            Overloaded: If the call has waited so long that it would time out on its way.
            Unavailable: If the call has timed out while it waited.
        """
        id = next(self._ids)
        try:
            if self._waiters or not self._window.room:
                await self._wait(id, _Waiter(deadline, timeout_s, self._loop.create_future()))
            else:
                self._window.on_sent(id, 1, timeout_s, self._loop.time())
            result = await call(deadline)
        except BaseException as error:
            # etcd goes on working on a request whose caller has left. If the next call took its
            # place at once, calls that are about to time out or to be cancelled would pass through
            # the window at any rate.
            is_abandoned = isinstance(error, OutcomeUnknown | Unavailable | asyncio.CancelledError)
            if is_abandoned and id in self._window:
                self._loop.call_later(QUEUEING_MAX_S, self._end, id)
            else:
                self._end(id)
            raise
        self._window.on_response(id, self._loop.time())
        self._admit_waiters()
        return result

    def _end(self, id: int) -> None:
        self._window.on_end(id, self._loop.time())
        self._admit_waiters()

    async def _wait(self, id: int, waiter: _Waiter) -> None:
        self._waiters[id] = waiter
        try:
            with contextlib.suppress(TimeoutError):
                async with until(waiter.deadline):
                    if await waiter.is_admitted:
                        return
                    raise no_chance_error()
        finally:
            self._waiters.pop(id, None)
        raise Unavailable(f"{self._timeout_message()}; the request was not sent")

    def _admit_waiters(self) -> None:
        window, now = self._window, self._loop.time()
        while self._waiters and window.room:
            newest = next(reversed(self._waiters.values()))
            id, (deadline, timeout_s, is_admitted) = self._waiters.popitem(last=False)
            if is_admitted.cancelled():
                continue
            has_chance = not window.latency.has_no_chance(deadline, timeout_s, newest.deadline, now)
            is_admitted.set_result(has_chance)
            if has_chance:
                window.on_sent(id, 1, timeout_s, now)
