"""The argument that a job's function is given."""

from __future__ import annotations

import asyncio
import time
from datetime import datetime
from enum import Enum

from quorate.errors import UsageError
from quorate.service.api.values import Duration
from quorate.service.api.values import seconds as as_seconds
from quorate.service.client.recipes.lock_base import LockView
from quorate.service.client.recipes.lock_queue import Contender

POLL_S = 0.05
"""How often `sleep` looks whether to stop. An event would not do: a lease runs out without one if
the event loop is blocked, and gevent's events do not work between threads."""


class StopReason(Enum):
    """Why a function should stop."""

    SHUTDOWN = "its worker is stopping"
    PAUSED = "the job was paused"
    LOCK_LOST = "its lock was lost"
    TIME_LIMIT = "it has exceeded its time limit"


class StopSignal:
    """Tells a function to stop, and notes whether the function has learned of that.

    Attributes:
        contender: The holder of the job's lock.
        reason: The first reason that was given; None if there was none.
        is_polled: Whether the function has ever asked.
        is_delivered: Whether the function has been told to stop, or was cancelled.
    """

    def __init__(self, contender: Contender) -> None:
        self.contender = contender
        self.reason: StopReason | None = None
        self.is_polled = False
        self.is_delivered = False

    def set(self, reason: StopReason) -> None:
        """Ask the function to stop."""
        self.reason = self.reason or reason

    def poll(self) -> bool:
        """Answer the function's question whether it should stop."""
        self.is_polled = True
        if not self.contender.held:
            self.set(StopReason.LOCK_LOST)
        if self.reason is not None:
            self.is_delivered = True
        return self.is_delivered


class RunContext(LockView):
    """A running function's view of its lock, and of the request to stop. Any thread may use it."""

    def __init__(self, signal: StopSignal) -> None:
        super().__init__(signal.contender.spec)
        self._signal = signal

    @property
    def _contender(self) -> Contender:
        return self._signal.contender

    @property
    def should_stop(self) -> bool:
        """Whether the function should end as soon as it can.

        It is True when the worker is stopping, the lock is lost, the time limit is exceeded, or a
        singleton is paused. A function that has seen True counts as interrupted, however it ends,
        and is started again. So ask before a piece of work, and not after the last one.
        """
        return self._signal.poll()

    def sleep(self, seconds: Duration) -> bool:
        """Block this thread for a while, or until the function should stop.

        Args:
            seconds: How long to sleep.

        Returns:
            True after the whole time. False as soon as `should_stop` is True, with the same effect
            as reading that.

        Raises:
            UsageError: If it is called on an event loop, which it would block.
        """
        if asyncio._get_running_loop() is not None:
            raise UsageError("`sleep` would block the event loop: use `await asyncio.sleep(…)`")
        deadline = time.monotonic() + as_seconds(seconds)
        while not self.should_stop:
            remaining_s = deadline - time.monotonic()
            if remaining_s <= 0:
                return True
            time.sleep(min(remaining_s, POLL_S))
        return False


class SingletonRun(RunContext):
    """The argument of a singleton's function. It can be passed to `fence` in place of a lock."""


class JobRun(RunContext):
    """The argument of a scheduled job's function. It can be passed to `fence` in place of a lock.

    Created by the client for each attempt.

    Attributes:
        id: An idempotency key such as "nightly/2026-05-01T03:00Z": the same for each attempt, and
            different for each run.
        scheduled: The time for which it runs, in the job's time zone.
        attempt: 1 at first, and one more after each failure. An orderly stop does not raise it.
    """

    def __init__(self, signal: StopSignal, *, id: str, scheduled: datetime, attempt: int) -> None:
        super().__init__(signal)
        self.id = id
        self.scheduled = scheduled
        self.attempt = attempt

    def __repr__(self) -> str:
        return f"<JobRun {self.id}, attempt {self.attempt}>"
