"""The values of the log: writes of clients, and the store's time."""

from __future__ import annotations

import secrets
import time

import msgspec

from quorate.errors import StorageError
from quorate.service.api import messages

COMMAND_BYTES = 100
"""The time to apply a command, whatever its size, as the number of bytes sent in that time."""
ANEW, CLOSED = "anew", "closed"
"""Used instead of a number. ANEW gives the store a new identity, because it was restored from a
copy; CLOSED drops sessions that their clients closed. Earlier versions cannot read such an entry,
and stop: otherwise, their state would differ from that of the other replicas."""
_2020_S = 1_577_836_800


class Entry(msgspec.Struct, frozen=True, array_like=True):
    """A value of the log: who proposed it, the store's time, and batches of writes as clients sent
    them."""

    origin: int
    number: int | str
    now_ms: int
    batches: list[messages.Write]


class _RawEntry(msgspec.Struct, frozen=True, array_like=True):
    """An Entry whose batches are already encoded."""

    origin: int
    number: int | str
    now_ms: int
    batches: list[msgspec.Raw]


def new_origin() -> int:
    """A number that no other replica has, which begins with the time. The first one in a log also
    identifies the store."""
    began_ms = max(int(1000 * (time.time() - _2020_S)), 0) % (1 << 40)
    return (began_ms << messages.STORE_ID_RANDOM_BITS) + secrets.randbits(
        messages.STORE_ID_RANDOM_BITS
    )


def weight_of(write: messages.Write, body: bytes) -> int:
    """How much a write adds to the size of an entry. That is limited, because replicas do not
    answer while they apply an entry."""
    return len(body) + COMMAND_BYTES * len(write.commands)


_encode = msgspec.msgpack.Encoder().encode
_decoder = msgspec.msgpack.Decoder(Entry)


def encode_entry(origin: int, number: int | str, now_ms: int, batches: list[msgspec.Raw]) -> bytes:
    """The value of the log for an entry."""
    return _encode(_RawEntry(origin, number, now_ms, batches))


def decode_entry(value: bytes) -> Entry:
    """The entry in a value of the log. Raises StorageError if another version wrote it."""
    try:
        return _decoder.decode(value)
    except msgspec.ValidationError as error:
        raise StorageError(
            "another version of Quorate wrote this log, which this one cannot read: install that "
            f"version again ({error})"
        ) from error
