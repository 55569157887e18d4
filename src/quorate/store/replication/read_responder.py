"""Sends the responses to reads as fast as each client accepts them, without blocking the loop."""

import asyncio
import time
from collections import deque
from collections.abc import Callable, Iterator
from typing import Any

from quorate.store.api import messages
from quorate.store.api.errors import Code
from quorate.store.replication.client_memory import Charges, ClientMemory, memory_of
from quorate.store.replication.requester import Requester
from quorate.store.state.cursor import VALUE
from quorate.store.state.state_machine import StateMachine

TIME_SLICE_S = 0.02
"""How long responses may occupy the event loop. It is less than the heartbeat interval."""
RETRY_S = 0.005
"""The delay before retrying to send to clients that had stopped reading."""
FRAME_BYTES = 1 << 20
"""The size at which a response is continued in another frame."""
UNSENT_BYTES_MAX = 1 << 20
"""The amount of unsent data for one client above which its responses are paused.

A client can request more data than fits in memory, so the rest is sent as the client reads. The
client's other requests, such as lease renewals, are handled in between.
"""

_Frames = Iterator[messages.ReadResponse | messages.UnconfirmedResponse]


class TimeSlice:
    """Limits the time spent on responses in one iteration of the event loop."""

    def __init__(self) -> None:
        self._until: float | None = None

    def is_over(self) -> bool:
        """Return whether the time is used up. The first call in an iteration starts the slice."""
        if self._until is None:
            self._until = time.monotonic() + TIME_SLICE_S
            asyncio.get_running_loop().call_soon(self._reset)
            return False
        return time.monotonic() >= self._until

    def resume_later(self, work: Callable[[], None]) -> asyncio.TimerHandle:
        """Schedule `work` for the next iteration of the event loop, if this slice is over.

        Otherwise `work` runs after a short delay, in which clients may read more.
        """
        delay_s = 0 if self.is_over() else RETRY_S
        return asyncio.get_running_loop().call_later(delay_s, work)

    def _reset(self) -> None:
        self._until = None


class ReadResponder:
    """The responses to queries that have not been sent completely yet.

    A result is read from the store only when it is sent. That is still linearizable: a read may
    return the state at any moment between its request and its response.
    """

    def __init__(self, machine: StateMachine, memory: ClientMemory | None = None) -> None:
        self._machine = machine
        self._charges = Charges(memory or ClientMemory(machine))
        self._slice = TimeSlice()
        self._waiting: dict[Requester, deque[_Frames]] = {}
        self._timer: asyncio.TimerHandle | None = None

    def add(
        self,
        requester: Requester,
        query: messages.Query,
        unconfirmed: messages.BallotReport | None = None,
    ) -> None:
        """Respond to a query, immediately if possible. A long response takes several frames.

        `unconfirmed` is the leader's own report, if the client has to confirm the response.
        """
        parts = self._frames(query)
        frames: _Frames = parts
        if unconfirmed is not None:
            frames = (messages.UnconfirmedResponse(part, unconfirmed) for part in parts)
        must_wait = requester in self._waiting or self._slice.is_over()
        if must_wait or not self._send(requester, frames):
            self._waiting.setdefault(requester, deque()).append(frames)
            self._charges.add(requester, frames, memory_of(query))
            self._schedule()

    def forget(self, requester: Requester) -> None:
        """Drop the responses to a client that has disconnected, which would delay the others."""
        self._waiting.pop(requester, None)
        self._charges.refund_client(requester)

    def _send(self, requester: Requester, frames: _Frames) -> bool:
        """Send frames while the client reads and the slice lasts. Returns whether all were sent."""
        for frame in frames:
            requester.send(frame)
            if requester.unsent_bytes > UNSENT_BYTES_MAX or self._slice.is_over():
                return False
        return True

    def _resume(self) -> None:
        self._timer = None
        for requester, responses in list(self._waiting.items()):
            if requester.congested:
                continue
            if self._slice.is_over():
                break
            del self._waiting[requester]
            while responses and not requester.congested and self._send(requester, responses[0]):
                self._charges.refund(requester, responses.popleft())
            if responses:
                self._waiting[requester] = responses  # next time, the other clients come first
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
                is_item = type(read) is messages.Get and not isinstance(result, Code)
                size += len(result[VALUE]) if is_item else FRAME_BYTES
            if size >= FRAME_BYTES or count == len(query.reads):
                yield messages.ReadResponse(
                    query.id, first, machine.revision, results, machine.store_id
                )
                results = []
                first = count
                size = 0
