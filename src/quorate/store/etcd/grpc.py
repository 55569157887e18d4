"""gRPC's statuses, and its framing of messages within an HTTP/2 stream."""

import enum
import struct

from google.protobuf.message import Message

_PREFIX = struct.Struct(">BI")  # whether the message is compressed, and its length


class StatusCode(enum.IntEnum):
    """The outcome of a call."""

    OK = 0
    CANCELLED = 1
    UNKNOWN = 2
    INVALID_ARGUMENT = 3
    DEADLINE_EXCEEDED = 4
    NOT_FOUND = 5
    ALREADY_EXISTS = 6
    PERMISSION_DENIED = 7
    RESOURCE_EXHAUSTED = 8
    FAILED_PRECONDITION = 9
    ABORTED = 10
    OUT_OF_RANGE = 11
    UNIMPLEMENTED = 12
    INTERNAL = 13
    UNAVAILABLE = 14
    DATA_LOSS = 15
    UNAUTHENTICATED = 16


class GrpcError(Exception):
    """A call has ended with a status other than ``OK``."""

    def __init__(self, status: StatusCode, message: str) -> None:
        super().__init__(status, message)
        self.status = status
        self.message = message

    def __str__(self) -> str:
        return f"{self.status.name}: {self.message}"


def frame(message: Message) -> bytes:
    """Return a message as it is sent in a stream."""
    body = message.SerializeToString()
    return _PREFIX.pack(False, len(body)) + body


class Deframer:
    """Splits the bytes of a stream into serialized messages of at most `limit` bytes."""

    def __init__(self, limit: int = 2**31 - 1) -> None:
        self._limit = limit
        self._buffer = bytearray()

    @property
    def buffered(self) -> int:
        """The number of bytes that have arrived of an incomplete message."""
        return len(self._buffer)

    def feed(self, data: bytes) -> list[bytes]:
        """Return the messages that `data` completes.

        Raises:
            GrpcError: A message is compressed or too large.
        """
        buffer = self._buffer
        buffer += data
        messages = []
        while len(buffer) >= _PREFIX.size:
            is_compressed, length = _PREFIX.unpack_from(buffer)
            if is_compressed:
                raise GrpcError(StatusCode.UNIMPLEMENTED, "grpc: compression is not supported")
            if length > self._limit:
                raise GrpcError(
                    StatusCode.RESOURCE_EXHAUSTED,
                    f"grpc: received message larger than max ({length} vs. {self._limit})",
                )
            end = _PREFIX.size + length
            if len(buffer) < end:
                break
            messages.append(bytes(buffer[_PREFIX.size : end]))
            del buffer[:end]
        return messages
