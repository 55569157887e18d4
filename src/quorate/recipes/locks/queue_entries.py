"""What a key in a lock's queue says, and which of those keys hold the lock."""

from collections.abc import Collection, Sequence
from itertools import accumulate

import msgspec

from quorate._util.decoding import Timestamp, decode_json
from quorate.errors import BadMessage
from quorate.recipes.locks.shared_keys import SHARED
from quorate.store.api.items import Item


class Holder(msgspec.Struct, frozen=True):
    """A process that holds a lock or waits for it.

    Attributes:
        host: The host name of the process.
        pid: The process id.
        since: When the process joined the queue, as a Unix timestamp from its own clock.
        permits: The number of concurrent holders that the process allows; 1 for an exclusive lock,
            and 2,147,483,647 for a shared lock.
    """

    host: str
    pid: int
    since: Timestamp
    permits: int = 1

    def __str__(self) -> str:
        return f"{self.host}:{self.pid}"

    @property
    def shared(self) -> bool:
        """Whether the process has requested the lock with `shared=True`."""
        return self.permits == SHARED


class QueueEntry(msgspec.Struct, frozen=True):
    """A holder of a lock, or a waiter for it.

    Attributes:
        lock: The name of the lock or semaphore.
        token: The fencing token that the process has, or will have once it acquires the lock. It is
            0 if it is unknown, because the lock was granted under an earlier id of the store.
        holder: The process.
        holds: True if the process holds the lock, False if it is waiting.
    """

    lock: str
    token: int
    holder: Holder
    holds: bool


def holder_in(value: bytes) -> Holder:
    """Decode the value of a queue key.

    A malformed value gives an unknown holder instead of an error, so that its entry can still be
    listed and evicted.
    """
    try:
        holder: Holder = decode_json(value, Holder)
    except BadMessage:
        return Holder("unknown", 0, 0.0)
    # With `permits` below 1, the first in the queue would be listed as waiting while it blocks all
    # others. With more than a request can hold, the lock could not be broken.
    return msgspec.structs.replace(holder, permits=min(max(holder.permits, 1), SHARED))


def admits(permits: int, ahead: Collection[int]) -> bool:
    """Return whether a contender with `permits` may enter behind contenders with these limits."""
    return len(ahead) < min((permits, *ahead))


def count_holders(queue: Sequence[Item]) -> int:
    """Return how many of the first keys of a queue hold the lock."""
    limits = accumulate((holder_in(item.value).permits for item in queue), min)
    return sum(position < limit for position, limit in enumerate(limits))
