"""Queues messages to one peer, and joins large messages that arrive in parts."""

import struct
from collections import deque

from quorate.errors import BadMessage

PART_BYTES = 32 << 10
PART = 0xC1  # begins a part; msgpack never uses this byte
FIRST = 1  # flags in the byte after it
LAST = 2

_COUNT = struct.Struct(">BI")
_ARRAY_32 = 0xDD
ARRAY_OF_1 = b"\x91"  # in msgpack
HEAD_BYTES = _COUNT.size


class SendQueue:
    """Encoded messages to one peer, oldest first. Large ones are sent in parts, and small ones go
    between these: otherwise a slow link would delay heartbeats."""

    def __init__(self) -> None:
        self._small: deque[bytes] = deque()
        self._large: deque[bytes] = deque()
        self._sent_bytes = 0  # how many bytes of the first large one were sent
        self._small_bytes = 0

    def put(self, item: bytes, limit: int) -> int:
        """Add a message, unless it is large and already in the queue. Returns how many older ones
        were dropped. Small messages may take `limit` bytes in all, and so may large ones."""
        if len(item) > PART_BYTES:
            return self._put_large(item, limit)
        self._small.append(item)
        self._small_bytes += len(item)
        lost = 0
        while self._small_bytes > limit and len(self._small) > 1:
            self._small_bytes -= len(self._small.popleft())
            lost += 1
        return lost

    def _put_large(self, item: bytes, limit: int) -> int:
        if item in self._large:
            return 0
        self._large.append(item)
        oldest = 1 if self._sent_bytes else 0  # one partly sent is kept, or none would arrive
        lost = 0
        while sum(map(len, self._large)) > limit and len(self._large) > oldest + 1:
            del self._large[oldest]
            lost += 1
        return lost

    def restart(self) -> None:
        """Send the first large message from its start, because there is a new connection."""
        self._sent_bytes = 0

    def take(self, limit: int) -> tuple[int, list[bytes]]:
        """Return how many messages the next frame completes, and its body in pieces."""
        if self._small:
            taken = []
            size = HEAD_BYTES
            while self._small and size + len(self._small[0]) <= limit:
                size += len(self._small[0])
                taken.append(self._small.popleft())
            self._small_bytes -= size - HEAD_BYTES
            return len(taken), [_COUNT.pack(_ARRAY_32, len(taken)), *taken]
        if not self._large:
            return 0, []
        item = self._large[0]
        offset = self._sent_bytes
        self._sent_bytes += PART_BYTES
        ends = self._sent_bytes >= len(item)
        kind = (FIRST if offset == 0 else 0) | (LAST if ends else 0)
        if ends:
            self._large.popleft()
            self.restart()
        return int(ends), [bytes((PART, kind)), item[offset : offset + PART_BYTES]]


class Reassembler:
    """Joins the parts of large messages."""

    def __init__(self) -> None:
        self._parts = bytearray()

    def join(self, body: memoryview, limit: int) -> memoryview | None:
        """Return the body of a frame, or the whole message if it is the last part of one; None if
        more parts will follow. Raises BadMessage if a message has more than `limit` bytes."""
        if len(body) < 2 or body[0] != PART or body[1] > FIRST | LAST:
            return body
        kind = body[1]
        if kind & FIRST:
            self._parts = bytearray(ARRAY_OF_1)
        self._parts += body[2:]
        if len(self._parts) > limit:
            raise BadMessage(f"a message larger than {limit} bytes")
        if not kind & LAST:
            return None
        parts = self._parts
        self._parts = bytearray()
        return memoryview(parts)
