"""The tasks that wait for a copy to advance, and the clock of their deadlines."""

import asyncio
import contextlib
import math
from collections.abc import Callable, Iterator
from copy import copy

from quorate.errors import QuorateError


class Waiters:
    """Wakes each task when its condition holds, or when the copy stops.

    Attributes:
        error: The error that prevents the copy from serving calls, or None.
    """

    def __init__(self) -> None:
        self.error: QuorateError | None = None
        self._loop = asyncio.get_running_loop()
        self._conditions: dict[asyncio.Future[None], Callable[[], object]] = {}
        self._paused_at: float | None = None
        self._paused_s = 0.0

    def clock(self) -> float:
        """Return the time for deadlines, in seconds. It stands still while the copy is paused."""
        if self._paused_at is not None:
            return self._paused_at - self._paused_s
        return self._loop.time() - self._paused_s

    def is_readable(self) -> bool:
        """Return whether the machine may be read, because no worker thread is using it."""
        return self._paused_at is None

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        """Stop the clock while a thread encodes or decodes the state.

        Commands are then only delayed by a large snapshot. If the clock kept running, they could
        time out with an unknown outcome.
        """
        self._paused_at = paused_at = self._loop.time()
        try:
            yield
        finally:
            self._paused_s += self._loop.time() - paused_at
            self._paused_at = None

    def raise_error(self) -> None:
        """Raise `error`, if there is one."""
        if self.error is not None:
            raise copy(self.error) from self.error.__cause__

    async def wait(self, condition: Callable[[], object], deadline: float = math.inf) -> bool:
        """Wait for a condition on the copy. Returns False at the deadline. Raises `error`."""
        while not condition():
            self.raise_error()
            remaining_s = deadline - self.clock()
            if remaining_s <= 0:
                return False
            woken: asyncio.Future[None] = self._loop.create_future()
            self._conditions[woken] = condition
            timer = None
            if remaining_s < math.inf:
                timer = self._loop.call_later(max(remaining_s, 0.001), _wake, woken)
            try:
                await woken
            finally:
                del self._conditions[woken]
                if timer is not None:
                    timer.cancel()
        return True

    def notify(self) -> None:
        """Test all conditions again."""
        for woken, condition in self._conditions.items():
            if self.error is not None or condition():
                _wake(woken)

    def fail(self, error: QuorateError) -> None:
        """Make all waiting and later calls raise an error."""
        self.error = error
        self.notify()


def _wake(woken: asyncio.Future[None]) -> None:
    if not woken.done():
        woken.set_result(None)
