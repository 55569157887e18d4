"""The locks of a sharded job, which are all that the store knows about its shards.

Shard 3 of 16 of the job `indexer` has the lock `indexer/shards-16/03`. The locks for one number of
shards are a *layout*. A worker's key in the queue of a lock carries a `ShardNote`, so the status of
a shard costs no further write, and disappears with its owner.
"""

import asyncio
import contextlib
from collections.abc import Collection
from typing import NamedTuple

import msgspec

from quorate._util.decoding import Timestamp, decode_json
from quorate.errors import BadMessage
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import key_prefix, name_in
from quorate.recipes.locks.queue_entries import Holder, holder_in
from quorate.store.api.items import Change, Item
from quorate.store.api.key_layout import LOCKS_PREFIX
from quorate.store.api.messages import Range
from quorate.store.api.values import prefix_end


class ShardNote(msgspec.Struct, frozen=True, omit_defaults=True):
    """What a worker does with a shard while it holds the lock with one key.

    Attributes:
        worker: The id of the worker's registration.
        failures: How many times in a row the function has failed, in whichever worker.
        error: The latest of those failures.
        starts_at: When the backoff after that failure ends.
        has_returned: Whether the function has returned, so that it is not called again.
        home: The worker in which the shard began to fail repeatedly; see `shard_plan`.
        moves: How often the shard has been passed on since then.
        is_leaving: Whether this worker waits for another to take the shard over.
        away_s: How long the shard runs in another worker before its home gets it back.
        probation_s: How long the function must run to recover; see `probation_after`.
    """

    worker: str = ""
    failures: int = 0
    error: str = ""
    starts_at: Timestamp = 0.0
    has_returned: bool = False
    home: str = ""
    moves: int = 0
    is_leaving: bool = False
    away_s: float = 0.0
    probation_s: float = 0.0


class _Noted(msgspec.Struct):
    note: ShardNote


class ShardEntry(NamedTuple):
    """A key in the queue of a shard's lock."""

    item: Item
    holder: Holder
    note: ShardNote


def lock_name(job: str, shard: int, shards: int) -> str:
    """Return the name of a shard's lock. The names of one layout sort like their numbers."""
    return f"{job}/shards-{shards}/{shard:0{len(str(shards - 1))}}"


def _keys_starting(name: str) -> bytes:
    return key_prefix(LOCKS_PREFIX, name).removesuffix(b"/")


def _layout_prefix(job: str, shards: int) -> bytes:
    return _keys_starting(f"{job}/shards-{shards}/")


async def key_of_other_layout(core: ClientCore, job: str, shards: int) -> Item | None:
    """Return a key of a lock with which the job runs with another number of shards, if any."""
    every, mine = _keys_starting(f"{job}/shards-"), _layout_prefix(job, shards)
    spans = [(every, mine), (prefix_end(mine), prefix_end(every))]
    pages = await asyncio.gather(*(core.page(Range(*span, limit=1)) for span in spans))
    return next((page.items[0] for page in pages if page.items), None)


class ShardQueues:
    """A copy of the queues of one layout's locks.

    Attributes:
        prefix: The prefix of the keys of all these locks.
        changed: An event that is set at the next change, and then replaced by a new event.
    """

    def __init__(self, job: str, shards: int) -> None:
        self.prefix = _layout_prefix(job, shards)
        self.changed = asyncio.Event()
        self._queues: list[dict[bytes, ShardEntry]] = [{} for _ in range(shards)]
        self._by_lock = {lock_name(job, n, shards): queue for n, queue in enumerate(self._queues)}

    def apply(self, change: Change) -> set[str]:
        """Apply a change of the keys. Returns the workers that have written a key."""
        if change.is_snapshot:
            for keys in self._queues:
                keys.clear()
        workers = set()
        for key, item, _ in change.events:
            if (queue := self._by_lock.get(name_in(key))) is None:
                continue
            if item is None:
                queue.pop(key, None)
            else:
                queue[key] = _entry_in(item)
                workers.add(queue[key].note.worker)
        self.changed.set()
        self.changed = asyncio.Event()
        return workers

    def entries(self, shard: int) -> list[ShardEntry]:
        """Return the queue of a shard, beginning with the holder of its lock."""
        return sorted(self._queues[shard].values(), key=lambda entry: entry.item.create_revision)

    def notes(self, shard: int, live: Collection[str]) -> list[ShardNote]:
        """Return the notes of the live workers in the queue of a shard, in its order."""
        return [entry.note for entry in self.entries(shard) if entry.note.worker in live]


def _entry_in(item: Item) -> ShardEntry:
    note = ShardNote()  # a program may have taken the lock with `client.lock`
    with contextlib.suppress(BadMessage):
        note = decode_json(item.value, _Noted).note
    return ShardEntry(item, holder_in(item.value), note)
