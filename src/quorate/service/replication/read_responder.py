"""Sends answers as fast as each client reads them, and without hogging the event loop."""

from __future__ import annotations

import asyncio
import time
from collections import deque
from collections.abc import Callable, Iterator
from typing import Any

from quorate.service.api import messages
from quorate.service.replication.replicator import Requester
from quorate.service.store.cursor import VALUE
from quorate.service.store.state_machine import StateMachine

TIME_SLICE_S = 0.02
"""How long answers may take up the event loop; less than the time between two heartbeats."""
RETRY_S = 0.005
"""The pause before trying again to send to clients that had stopped reading."""
FRAME_BYTES = 1 << 20
"""The size from which the rest of an answer goes into another frame."""
UNSENT_BYTES_MAX = 1 << 20
"""How much unsent data may wait for one client, which can ask for more than fits in memory. More is
sent after it has read that. Its requests are handled in between: it may have a lease to renew."""


class TimeSlice:
    """The time for answers in one turn of the event loop. Further answers wait for the next."""

    def __init__(self) -> None:
        self._until: float | None = None

    def is_over(self) -> bool:
        """Whether the time is used up. The first call in a turn begins the slice."""
        if self._until is None:
            self._until = time.monotonic() + TIME_SLICE_S
            asyncio.get_running_loop().call_soon(self._reset)
            return False
        return time.monotonic() >= self._until

    def resume_later(self, work: Callable[[], None]) -> asyncio.TimerHandle:
        """Call `work` in the next turn if this slice is over; otherwise a little later, when
        clients may have read more."""
        pause_s = 0 if self.is_over() else RETRY_S
        return asyncio.get_running_loop().call_later(pause_s, work)

    def _reset(self) -> None:
        self._until = None


class ReadResponder:
    """The answers to queries that clients are still waiting for.

    An answer is read from the store only when it is sent. A later state is as valid for a
    linearizable read as that at the time of the request.
    """

    def __init__(self, machine: StateMachine) -> None:
        self._machine = machine
        self._slice = TimeSlice()
        self._waiting: dict[Requester, deque[Iterator[messages.ReadResponse]]] = {}
        self._timer: asyncio.TimerHandle | None = None

    def add(self, requester: Requester, query: messages.Query) -> None:
        """Answer a query, at once if possible, and in several frames if the answer is long."""
        frames = self._frames(query)
        must_wait = requester in self._waiting or self._slice.is_over()
        if must_wait or not self._send(requester, frames):
            self._waiting.setdefault(requester, deque()).append(frames)
            self._schedule()

    def forget(self, requester: Requester) -> None:
        """Drop the answers to a client that has gone: they would delay the others."""
        self._waiting.pop(requester, None)

    def _send(self, requester: Requester, frames: Iterator[messages.ReadResponse]) -> bool:
        """Send frames as long as the client accepts them and the slice lasts. Returns whether all
        were sent."""
        for frame in frames:
            requester.send(frame)
            if requester.unsent_bytes > UNSENT_BYTES_MAX or self._slice.is_over():
                return False
        return True

    def _resume(self) -> None:
        self._timer = None
        for requester, answers in list(self._waiting.items()):
            if requester.congested:
                continue
            if self._slice.is_over():
                break
            del self._waiting[requester]
            while answers and not requester.congested and self._send(requester, answers[0]):
                answers.popleft()
            if answers:
                self._waiting[requester] = answers  # next time, the others come first
        self._schedule()

    def _schedule(self) -> None:
        if self._waiting and self._timer is None:
            self._timer = self._slice.resume_later(self._resume)

    def _frames(self, query: messages.Query) -> Iterator[messages.ReadResponse]:
        machine = self._machine
        results: list[Any] = []
        first = 0
        size = 0
        for count, read in enumerate(query.reads, 1):
            result: Any = machine.read(read)
            results.append(result)
            if result is not None:
                # Any other result is not measured: it always ends its frame.
                size += len(result[VALUE]) if type(read) is messages.Get else FRAME_BYTES
            if size >= FRAME_BYTES or count == len(query.reads):
                yield messages.ReadResponse(
                    query.id, first, machine.revision, results, machine.store_id
                )
                results = []
                first = count
                size = 0
