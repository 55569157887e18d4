"""Forgets the oldest idempotency keys early if the store is short of room.

This applies only to keys whose retention is the default. A program that has passed a time relies on
it, so its keys stay even in a full store.

The time for which keys are kept follows from the store's usage alone. All processes therefore agree
on it without talking to each other, and the oldest keys of all objects go first. Their size is
limited too: for each object, and on etcd for all objects together.
"""

import math
import time
from collections import deque
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import msgspec

from quorate._util.decoding import decode_json
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.objects.calls import idempotency
from quorate.recipes.objects.calls.idempotency import DEFAULT_RETENTION_S, NOTICE_FIELD
from quorate.recipes.objects.commit.document import Document, item_size
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.store.api.results import Space
from quorate.store.health.problems import HealthReason

RETENTION_MIN_S = 600.0
SHORT_SHARE = 0.75
SHORTEST_SHARE = 0.95
"""Between these two shares of the quota, the retention falls from a day to RETENTION_MIN_S."""
ROOM_SHARE = 1 / 5
"""The keys of one object may use this share of the room that the other data leaves. While an object
stores a snapshot, the store also has its former snapshot, and a log of about the same size."""
EXEMPT_BYTES = 4096
"""On etcd, all objects together get that share, apart from so many bytes of keys each. Otherwise a
store with many small objects would forget the only key of each."""
SLACK = 1.125
"""Keys are forgotten once they exceed a limit by this factor, so that they go in batches."""
REMEDY = (
    "raise the quota with `quorate limits --quota`, or pass the idempotency_ttl that you need to "
    "replicated()"
)


class Allowance(NamedTuple):
    """For how long the keys of an object are kept, and how many bytes of them."""

    retention_s: float
    size_bytes: float

    @classmethod
    def within(cls, space: Space, state_bytes: int, limit_bytes: float = math.inf) -> Allowance:
        """Return the allowance of an object, given its keys in the store and its state's size."""
        share = space.used_share
        # The object's log and its former snapshot are about to be freed. If they counted, a look at
        # the store during a snapshot would cost nearly all keys.
        if space.free_bytes > 0:
            share -= (1 - share) * max(space.size_bytes - state_bytes, 0) / space.free_bytes
        step = min(max((share - SHORT_SHARE) / (SHORTEST_SHARE - SHORT_SHARE), 0), 1)
        retention_s = DEFAULT_RETENTION_S * (RETENTION_MIN_S / DEFAULT_RETENTION_S) ** step
        room_bytes = max(space.free_bytes, 0) + max(space.size_bytes, state_bytes)
        size_bytes = min(ROOM_SHARE * room_bytes / SLACK, limit_bytes)
        # Without any shortage, a table that outlives the day is left to expire as a whole.
        return cls(retention_s if step else math.inf, size_bytes)

    def is_exceeded_by(self, oldest_at: float, size_bytes: int) -> bool:
        """Check whether keys must be forgotten, given the oldest one's time and their size."""
        age_s = time.time() - oldest_at
        is_too_large = size_bytes > SLACK * self.size_bytes
        return age_s > SLACK * (RETENTION_MIN_S if is_too_large else self.retention_s)


class _Key(NamedTuple):
    table: str
    key: str
    stored_at: int
    size: int


class _Notice(msgspec.Struct):
    """Tells every process that uses an object that some of its keys were forgotten early.

    Attributes:
        kept_s: The age of the youngest key that was forgotten.
        until: When the retention of that key would have ended, in seconds since 1970.
    """

    kept_s: int
    until: int


def shared_limit(key_bytes: Iterable[int], space: Space) -> float:
    """Return how many bytes of keys each object on etcd may keep, given how many each has.

    Keys that exceed their share are cut to half of it, at the expense of the largest objects.
    """
    # To forget keys on etcd adds a snapshot to the history, and frees nothing until that is
    # compacted. If keys could grow until room is short, or were cut in many small steps, those
    # snapshots would raise etcd's alarm.
    sizes = deque(sorted(max(size - EXEMPT_BYTES, 0) for size in key_bytes))
    share_bytes = ROOM_SHARE * (max(space.free_bytes, 0) + sum(sizes))
    if sum(sizes) <= share_bytes:
        return math.inf
    left_bytes = share_bytes / 2
    while sizes[0] * len(sizes) < left_bytes:
        left_bytes -= sizes.popleft()
    return EXEMPT_BYTES + left_bytes / len(sizes)


def oldest_time(document: Document) -> float:
    """Return when the oldest key that may be forgotten was stored, or else the present time."""
    oldest = next(_keys(document), None)
    return time.time() if oldest is None else oldest.stored_at


def has_excess(document: Document, allowance: Allowance) -> bool:
    """Check whether `forget_excess` is due. Raises BadMessage."""
    return allowance.is_exceeded_by(oldest_time(document), _size(document))


def forget_excess(allowance: Allowance, workspace: Workspace) -> None:
    """Delete the oldest keys, until the others are within the allowance. Raises BadMessage."""
    now, size, excess = time.time(), _size(workspace), list[_Key]()
    for key in _keys(workspace):
        limit_s = RETENTION_MIN_S if size > allowance.size_bytes else allowance.retention_s
        if now - key.stored_at <= limit_s:
            break
        excess.append(key)
        size -= key.size
    if not excess:
        return
    tables = {name: workspace.table(name).copy() for name in {key.table for key in excess}}
    for key in excess:
        del tables[key.table][key.key]
    for name, table in tables.items():
        workspace.set_field(name, table or None)
    youngest_at = max(key.stored_at for key in excess)
    notice = _Notice(int(now - youngest_at), int(youngest_at + DEFAULT_RETENTION_S))
    workspace.set_field(NOTICE_FIELD, msgspec.json.encode(notice))


def report_forgotten_keys(core: ClientCore, name: str, document: Document) -> None:
    """Warn in the client's health while an object lacks keys that it would have kept."""
    if (json := document.json(NOTICE_FIELD)) is None:
        return
    notice: _Notice = decode_json(json, _Notice)
    if notice.until > time.time():
        # All objects share the problem, because a store may have millions of them.
        core.health.shared_indicator("idempotency keys").report(
            HealthReason.KEYS_FORGOTTEN,
            f"the store is short of room, so object {name!r} has forgotten keys after "
            f"{notice.kept_s // 60:,} minutes instead of a day, and a later retry runs again",
            core.target.remedies.get(HealthReason.KEYS_FORGOTTEN, REMEDY),
            until=notice.until,
        )


def _size(source: Document | Workspace) -> int:
    return sum(map(source.size_of, idempotency.default_tables(source)))


def _keys(source: Document | Workspace) -> Iterator[_Key]:
    """Yield the keys that may be forgotten, oldest first."""
    for name in idempotency.default_tables(source):
        for key, record in source.table(name).items():
            if stored_at := idempotency.decode_record(key, record).stored_at:
                yield _Key(name, key, stored_at, item_size(key, record))
