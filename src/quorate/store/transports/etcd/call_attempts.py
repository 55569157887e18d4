"""The attempts of one call to etcd, which stay open while the next one starts.

A member does not report that a request was lost with the leader, so a silent request is resent.
But the request may only be slow. If each attempt cancelled the previous one, a read that needs 3 s
would get 1 s, then 2 s, and then too little of a timeout of 5 s, however often it was called.

Source: Dean and Barroso, The Tail at Scale, CACM 2013 (hedged requests).
"""

import asyncio
import math
from collections.abc import Coroutine
from typing import Any, NamedTuple, Self

from quorate.store.transports.etcd.member_connection import GrpcConnection

ATTEMPTS_MAX = 4
"""The limit on the open attempts of one call."""


class Attempt(NamedTuple):
    """One request, whose task returns the response."""

    connection: GrpcConnection
    began_at: float
    task: asyncio.Task[Any]


class CallAttempts:
    """The open attempts, from the oldest to the newest. Leaving the `with` block cancels them."""

    def __init__(self) -> None:
        self._loop = asyncio.get_running_loop()
        self._open: list[Attempt] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        while self._open:
            _abandon(self._open.pop())

    def start(self, connection: GrpcConnection, exchange: Coroutine[Any, Any, Any]) -> None:
        """Start an attempt, and abandon another if there would be too many."""
        if len(self._open) == ATTEMPTS_MAX:
            # The oldest attempt responds first if etcd is slow, and the newest if etcd lost some.
            _abandon(self._open.pop(1))
        self._open.append(Attempt(connection, self._loop.time(), self._loop.create_task(exchange)))

    async def wait(self, timeout_s: float, deadline: float) -> list[Attempt]:
        """Wait until attempts have ended, and return them, with those that succeeded first.

        Returns an empty list at the deadline, or if no part of a response has arrived on the newest
        attempt's connection for `timeout_s`.
        """
        newest = self._open[-1]
        tasks = [attempt.task for attempt in self._open]
        while not any(task.done() for task in tasks):
            silent_since = max(newest.began_at, newest.connection.downloading_at)
            wait_s = min(silent_since + timeout_s, deadline) - self._loop.time()
            if wait_s <= 0:
                return []
            await asyncio.wait(
                tasks,
                timeout=None if wait_s == math.inf else wait_s,
                return_when=asyncio.FIRST_COMPLETED,
            )
        ended = [attempt for attempt in self._open if attempt.task.done()]
        self._open = [attempt for attempt in self._open if not attempt.task.done()]
        return sorted(ended, key=lambda attempt: attempt.task.exception() is not None)


def _abandon(attempt: Attempt) -> None:
    if not attempt.task.cancel() and not attempt.task.cancelled():
        attempt.task.exception()  # otherwise asyncio logs that nobody has retrieved it
