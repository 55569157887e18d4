"""Frames: each message is encoded with msgpack, and preceded by its length in 4 bytes."""

from typing import Any

import msgspec

from quorate.errors import BadMessage
from quorate.store.api.limits import FRAME_BYTES_MAX

LENGTH_BYTES = 4
"""The size of the length that precedes each frame."""

_encoder = msgspec.msgpack.Encoder()
encode_body = _encoder.encode


def encode(message: Any) -> bytes:
    """Encode a message as a frame, with its length prefix."""
    body = _encoder.encode(message)
    return len(body).to_bytes(LENGTH_BYTES, "big") + body


def frame_too_long(length: int, bytes_max: int) -> BadMessage:
    """Return the error for a frame that exceeds a limit."""
    return BadMessage(f"frame must be at most {bytes_max} bytes, got {length}")


class FrameReader:
    """Splits a byte stream into frame bodies. Raises BadMessage if a frame is too long."""

    def __init__(self, bytes_max: int = FRAME_BYTES_MAX) -> None:
        self._bytes_max = bytes_max
        self._rest = bytearray()
        self._needed = 0

    @property
    def buffered_bytes(self) -> int:
        """The number of bytes that have been received but not yet returned."""
        return len(self._rest)

    def clear(self) -> None:
        """Discard the buffered bytes."""
        self._rest = bytearray()

    def feed(self, data: bytes) -> list[bytes]:
        """Return the bodies that are complete once `data` has arrived."""
        if self._rest:
            self._rest += data
            if len(self._rest) < self._needed:
                return []
            data = bytes(self._rest)
            self._rest = bytearray()
        end = len(data)
        # The usual case is exactly one frame. The limit applies here too: otherwise a frame that
        # is too long would be accepted whenever it arrives in one piece.
        if end - LENGTH_BYTES == int.from_bytes(data[:LENGTH_BYTES]) <= self._bytes_max:
            return [data[LENGTH_BYTES:]]
        bodies = []
        at = 0
        while (body := at + LENGTH_BYTES) <= end:
            length = int.from_bytes(data[at:body], "big")
            if length > self._bytes_max:
                raise frame_too_long(length, self._bytes_max)
            if body + length > end:
                self._needed = LENGTH_BYTES + length
                break
            at = body + length
            bodies.append(data[body:at])
        else:
            self._needed = LENGTH_BYTES
        if at < end:
            self._rest = bytearray(data[at:])
        return bodies
