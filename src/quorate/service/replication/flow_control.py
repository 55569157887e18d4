"""Sends answers to reads, as fast as each client accepts them."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Iterator
from typing import Any

from quorate.service.api import messages
from quorate.service.replication.backend import Requester
from quorate.service.replication.turns import Turn
from quorate.service.store.state_machine import StateMachine

FRAME_BYTES = 1 << 20
UNSENT_BYTES_MAX = 1 << 20
"""How much unsent data may wait for one client, which can ask for more than fits in memory. More is
sent after it has read that. Its requests are handled in between: it may have a lease to renew."""
Read = messages.Query | messages.Watch
Reads = dict[Requester, dict[tuple[type, int], Read]]
"""The reads of each client, by type and number. Removing a client is fast: thousands may leave at
the same moment."""


def each(reads: Reads) -> list[tuple[Requester, Read]]:
    """All reads, each with its client."""
    return [(requester, read) for requester, asked in reads.items() for read in asked.values()]


class Answers:
    """The answers that clients are still waiting for. They contain what the store holds when they
    are sent, which is as valid as what it held at the time of the request."""

    def __init__(self, machine: Callable[[], StateMachine]) -> None:
        self._machine, self._turn = machine, Turn()
        self._waiting: dict[Requester, deque[Iterator[messages.Answer]]] = {}
        self._again: asyncio.TimerHandle | None = None

    def give(self, requester: Requester, query: messages.Query) -> None:
        """Answer a query, in several frames if the answer is long."""
        frames = self._frames(query)
        waits = requester in self._waiting or self._turn.is_over
        if waits or not self._send(requester, frames):
            self._waiting.setdefault(requester, deque()).append(frames)
            self._look_again()

    def forget(self, requester: Requester) -> None:
        """Drop the answers to a client that has gone: they would delay the others."""
        self._waiting.pop(requester, None)

    def _send(self, requester: Requester, frames: Iterator[messages.Answer]) -> bool:
        """Send frames as long as the client accepts them and the turn lasts. Returns whether all
        were sent."""
        for frame in frames:
            requester.send(frame)
            if requester.unsent_bytes > UNSENT_BYTES_MAX or self._turn.is_over:
                return False
        return True

    def _try_again(self) -> None:
        self._again = None
        for requester, waiting in list(self._waiting.items()):
            if requester.full:
                continue
            if self._turn.is_over:
                break
            del self._waiting[requester]
            while waiting and not requester.full and self._send(requester, waiting[0]):
                waiting.popleft()
            if waiting:
                self._waiting[requester] = waiting  # next time, the others come first
        self._look_again()

    def _look_again(self) -> None:
        if self._waiting and self._again is None:
            self._again = self._turn.go_on(self._try_again)

    def _frames(self, query: messages.Query) -> Iterator[messages.Answer]:
        first, size = 0, 0
        results: list[Any] = []
        for number, read in enumerate(query.reads):
            machine = self._machine()
            result = machine.read(read)
            results.append(result)
            if result is not None:
                value: Any = result[0]
                size += len(value) if type(read) is messages.Get else FRAME_BYTES
            if size >= FRAME_BYTES or number == len(query.reads) - 1:
                yield messages.Answer(query.id, first, machine.revision, results, machine.store)
                first, results, size = number + 1, [], 0
