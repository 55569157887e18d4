"""The values of the Paxos log: writes of clients, and the store's time."""

from __future__ import annotations

import enum
import secrets
import time
from collections.abc import Sequence

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate.errors import StorageError
from quorate.service.api.messages import Write
from quorate.service.api.store_ids import RANDOM_BITS, new_id
from quorate.service.store.users import Caller


class EntryKind(enum.IntEnum):
    """What an entry does besides advancing the time.

    A replica stops at a kind that it does not know. If it skipped the entry, its state would differ
    from that of the others.
    """

    WRITES = 0
    """Applies batches of writes."""
    TICK = 1
    """Nothing else: a lease is due to end, or the time has not been written for a while."""
    NEW_STORE_ID = 2
    """Gives the store a new id, because it was restored from a copy."""
    PURGE_SESSIONS = 3
    """Drops the sessions that their clients have closed."""
    DROP_HISTORY = 4
    """Forgets the history, whose old values would keep a full disk full."""


class Stamp(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """How a leader measured the time in an entry.

    Attributes:
        slot: The slot after the last one that the leader had applied. The time counts only if the
            entry is decided there. Otherwise it follows entries that the leader did not know, and
            would shorten the leases that they renewed.
        clock: Identifies the leader's boot clock.
        zero_ms: The reading of that clock that corresponds to the store's time 0.
    """

    slot: int = 0
    clock: int = 0
    zero_ms: int = 0


class Entry(msgspec.Struct, frozen=True, array_like=True):
    """A value of the log.

    Attributes:
        origin: The process that proposed it; see `new_origin`.
        number: Counts that process's ticks and entries of writes, so that it recognizes them when
            they are decided. 0 in other entries.
        now_ms: The store's time.
        batches: The writes, as clients sent them.
        kind: What the entry does.
        stamp: How `now_ms` was measured.
        callers: For whom each batch was admitted. Empty if authentication is off.
    """

    origin: int
    number: int
    now_ms: int
    batches: list[Write]
    kind: EntryKind = EntryKind.WRITES
    stamp: Stamp = Stamp()
    callers: list[Caller] = []


def new_origin() -> int:
    """A number that no other process has, which begins with the time. The first one in a log
    becomes the id of the store."""
    return new_id(int(1000 * time.time()), secrets.randbits(RANDOM_BITS))


_encoder = msgspec.msgpack.Encoder()
_decoder = msgspec.msgpack.Decoder(Entry)


def encode_entry(
    kind: EntryKind,
    origin: int,
    now_ms: int,
    stamp: Stamp,
    number: int = 0,
    batches: Sequence[bytes] = (),
    callers: Sequence[Caller] = (),
) -> bytes:
    """The value of the log for an Entry whose batches are already encoded."""
    encoded = list(map(msgspec.Raw, batches))
    return _encoder.encode((origin, number, now_ms, encoded, kind, stamp, callers))


def decode_entry(value: bytes) -> Entry:
    """The entry in a value of the log. Raises StorageError if another version wrote it."""
    try:
        return _decoder.decode(value)
    except DECODE_ERRORS as error:
        raise StorageError(
            "another version of Quorate wrote this log, which this one cannot read: install that "
            f"version again ({error})"
        ) from error
