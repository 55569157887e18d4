"""Keeps the link of a large transfer busy, without building a queue in front of other traffic.

A transfer has as much in flight as its link delivers in one round trip and a short queueing time.
While parts arrive sooner than that, the window grows. On a narrow link, one part takes longer by
itself, so the transfer waits for each part.

See docs/design/store.md#a-transfer-keeps-its-link-busy.
"""

import asyncio
import math
import time
from collections import deque
from collections.abc import Awaitable, Callable, Coroutine, Iterable, Iterator
from itertools import chain, islice
from typing import Any, NamedTuple

WINDOW_BYTES_MAX = 3 << 20
"""Enough for 100 MB/s at a round trip of 30 ms, and less than a replica queues for a peer."""
WINDOW_PARTS_MAX = 32
QUEUEING_ROUND_TRIPS = 2
QUEUEING_S_MIN = 0.005
QUEUEING_S_MAX = 0.1
"""A part may be late by QUEUEING_ROUND_TRIPS of the shortest round trip, within the two bounds.
Other traffic waits in the same queue, so the upper bound is well below an election timeout."""
LATENCY_S_MAX = 0.5
"""A part that takes longer never widens the window. The shortest round trip alone would not do: if
all parts are large, it includes the time that a narrow link needs for one of them."""
GROWTH_MAX = 2.0
"""The largest factor by which the window grows in one round trip."""


class Departure(NamedTuple):
    """When a part was requested or sent, and how many bytes had arrived by then."""

    at: float
    arrived_bytes: int


class TransferWindow:
    """How much of one transfer may be in flight.

    Attributes:
        size_bytes: A further part may be requested while fewer bytes than this are in flight.
        parts: The same limit as a number of parts, if they are as large as the latest one.
    """

    def __init__(self) -> None:
        self.size_bytes = self.parts = 1
        self._arrived_bytes = 0
        self._round_trip_s = math.inf

    def depart(self) -> Departure:
        """Note that parts are being requested or sent. Pass the result to `arrive`."""
        return Departure(time.monotonic(), self._arrived_bytes)

    def arrive(self, departure: Departure, size_bytes: int, parts: int = 1) -> None:
        """Adapt the window to the arrival of some parts, which have `size_bytes` in all."""
        latency_s = time.monotonic() - departure.at
        is_first = self._round_trip_s == math.inf
        self._round_trip_s = min(self._round_trip_s, latency_s)
        self._arrived_bytes += size_bytes
        if is_first or not size_bytes:  # there is nothing to compare, or nothing to measure
            return
        queueing_s = QUEUEING_ROUND_TRIPS * self._round_trip_s
        target_s = self._round_trip_s + min(max(queueing_s, QUEUEING_S_MIN), QUEUEING_S_MAX)
        target_s = min(target_s, LATENCY_S_MAX)
        growth = target_s / max(latency_s, target_s / GROWTH_MAX)
        delivered_bytes = self._arrived_bytes - departure.arrived_bytes
        self.size_bytes = min(math.ceil(growth * delivered_bytes), WINDOW_BYTES_MAX)
        self.parts = min(math.ceil(self.size_bytes * parts / size_bytes), WINDOW_PARTS_MAX)


class _Sent[T](NamedTuple):
    """A part in flight."""

    part: T
    departure: Departure
    is_behind_others: bool
    is_accepted: asyncio.Task[bool]


async def send_parts[T](
    parts: Iterable[T],
    size_of: Callable[[T], int],
    send: Callable[[T], Coroutine[Any, Any, bool]],
    ping: Callable[[], Awaitable[object]],
) -> bool:
    """Send parts in their order, with a window of them in flight. Returns whether all are accepted.

    The receiver may reject a part that has overtaken an earlier one. That part is then sent again,
    and the rest go one by one. Unless the call is cancelled, no part is in flight when it ends.

    Args:
        parts: The parts, which are consumed as they are sent.
        size_of: Returns the size of a part in bytes.
        send: Sends a part, and returns whether the receiver has accepted it.
        ping: Makes a small request, which shows the round trip of the link.
    """
    remaining = iter(parts)
    first = list(islice(remaining, 3))
    remaining = chain(first, remaining)
    if len(first) == 3:  # fewer parts would all be sent before a window has grown
        window = TransferWindow()
        departure = window.depart()
        await ping()
        window.arrive(departure, 0)
        rest = await _send_until_rejected(remaining, size_of, send, window)
        if rest and not rest[0].is_behind_others:
            return False
        remaining = chain([sent.part for sent in rest if not sent.is_accepted.result()], remaining)
    for part in remaining:
        if not await send(part):
            return False
    return True


async def _send_until_rejected[T](
    parts: Iterator[T],
    size_of: Callable[[T], int],
    send: Callable[[T], Coroutine[Any, Any, bool]],
    window: TransferWindow,
) -> deque[_Sent[T]]:
    """Return the first part that is rejected, if any, and those that were in flight behind it."""
    in_flight = deque[_Sent[T]]()
    in_flight_bytes = 0
    try:
        while True:
            has_room = in_flight_bytes < window.size_bytes and len(in_flight) < WINDOW_PARTS_MAX
            if has_room and (part := next(parts, None)) is not None:
                task = asyncio.create_task(send(part))
                in_flight.append(_Sent(part, window.depart(), bool(in_flight), task))
                in_flight_bytes += size_of(part)
                continue
            if not in_flight:
                return in_flight
            oldest = in_flight[0]
            await asyncio.wait([oldest.is_accepted])
            if oldest.is_accepted.exception() or not oldest.is_accepted.result():
                break
            size_bytes = size_of(in_flight.popleft().part)
            in_flight_bytes -= size_bytes
            window.arrive(oldest.departure, size_bytes)
        # The caller may clean up after an error, and a part that is still on its way could follow.
        await asyncio.wait([sent.is_accepted for sent in in_flight])
        for sent in in_flight:
            sent.is_accepted.result()
        return in_flight
    finally:
        for sent in in_flight:
            sent.is_accepted.cancel()  # this also keeps asyncio from logging a task's error
