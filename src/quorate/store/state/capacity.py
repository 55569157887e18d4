"""How much a store can hold on a replica with a given amount of memory.

All replicas compute their limits from these numbers, so the numbers are part of the store's format.
"""

from __future__ import annotations

from typing import NamedTuple

PROCESS_BYTES = 128 << 20
"""The memory for the interpreter, the buffers of connections, and the reserve for locks."""
CAPACITY_PERCENT = 40
"""The share of the remaining memory that the store and its history may use. The rest is needed
because every replica also holds the latest entries of its log, and a replica that catches up holds
both its old state and the state that it has fetched."""
CAPACITY_BYTES_MIN = 4 << 20
HISTORY_SHARE = 4
"""The history may use a quarter of the capacity."""
UNLIMITED = 1 << 62


class Capacity(NamedTuple):
    """The largest quota, and the largest history, that fit into some amount of memory."""

    quota_bytes: int = UNLIMITED
    history_bytes: int = UNLIMITED


def capacity_of(memory_bytes: int, history_bytes: int) -> Capacity:
    """Return the largest quota and history for a replica with `memory_bytes` (0: no limit).

    `history_bytes` is the configured limit of the history. A lower limit leaves more memory for the
    quota.
    """
    if not memory_bytes:
        return Capacity()
    total = max((memory_bytes - PROCESS_BYTES) * CAPACITY_PERCENT // 100, CAPACITY_BYTES_MIN)
    history_max = total // HISTORY_SHARE
    return Capacity(total - min(history_bytes, history_max), history_max)
