"""Keeps the snapshots of idempotency keys from raising etcd's alarm.

etcd has no reserve, and keeps the former snapshot and the log until its history is compacted.
Objects that get calls at the same rate are due at the same time. Their snapshots would double the
size of all keys at once, although each key had room when it was added.
"""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from typing import Any
from weakref import WeakKeyDictionary

from quorate.recipes.keys.core import ClientCore
from quorate.recipes.state_machines.machine import DrivenMachine

USAGE_MAX = 0.5
"""Such a snapshot waits until it fits below this share of the quota. etcd copies the pages around
each value that it adds or compacts, so its file can grow to nearly twice the size in use."""
FREED_FACTOR = 2
"""A snapshot that frees this many times its size never waits, so the log stays bounded."""

_locks = WeakKeyDictionary[asyncio.Future[Any], asyncio.Lock]()
"""The lock of each open client, by the future that tells when its connection is closed."""


@contextlib.asynccontextmanager
async def room_for_snapshot(
    core: ClientCore, machine: DrivenMachine, freed_bytes: int
) -> AsyncIterator[bool]:
    """Yield whether a snapshot that frees so many bytes may be stored within the block."""
    if core.target.meters_keys or freed_bytes >= FREED_FACTOR * machine.size:
        yield True
    elif 2 * sum(it.size for it in machine.expiries() if not it.is_unfinished) < machine.size:
        yield True  # the program's own data needs the snapshot
    else:
        # One at a time, so that each snapshot sees the room that the others have left.
        async with _locks.setdefault(core.when_closed(), asyncio.Lock()):
            space = await core.space()
            room_share = USAGE_MAX - space.used_share
            yield machine.size <= room_share * core.target.quota_bytes_of(space)
