"""The history of the store as watchers saw it, with which all other observations must agree."""

import zlib
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from quorate import Item
from support.system.workload.setting import Violated

HEAD_BYTES = 24
State = dict[bytes, Item]


class _Read(NamedTuple):
    promise: str
    prefix: bytes
    items: State


class Journal:
    """Collects observations by revision, and compares them in one pass at the end.

    A part of the history is missing if it was compacted before any watcher got it. Observations in
    such a part cannot be compared, and are counted as "unchecked".

    Attributes:
        acknowledged: The latest revision of an acknowledged write.
    """

    def __init__(self, counts: Counter[str]) -> None:
        self.acknowledged = 0
        self._counts = counts
        self._changes: dict[int, dict[bytes, Item | None]] = {}
        self._writes: dict[int, dict[bytes, bytes | None]] = {}
        self._reads: defaultdict[int, list[_Read]] = defaultdict(list)

    def watched(self, revision: int, changes: Mapping[bytes, Item | None]) -> None:
        """A watcher of all keys got these new items as one revision. None is a deletion."""
        short = {key: item and _short_item(item) for key, item in changes.items()}
        if self._changes.setdefault(revision, short) != short:
            other = self._changes[revision]
            raise Violated("watch", f"revision {revision} is {short} and also {other}")

    def written(self, revision: int, values: Mapping[bytes, bytes | None]) -> None:
        """A write of exactly these values was acknowledged with this revision."""
        if revision in self._writes:
            raise Violated("durability", f"two writes were acknowledged as revision {revision}")
        self.acknowledged = max(self.acknowledged, revision)
        self._writes[revision] = {key: value and _short(value) for key, value in values.items()}

    def read(self, promise: str, revision: int, prefix: bytes, items: Iterable[Item]) -> None:
        """These are said to be all items with a prefix at a revision."""
        state = {item.key: _short_item(item) for item in items}
        self._reads[revision].append(_Read(promise, prefix, state))

    @property
    def latest_read(self) -> int:
        """The latest revision that a read has named so far."""
        return max(self._reads, default=0)

    def check(self) -> None:
        """Raise Violated unless all observations fit one history."""
        self._check_writes()
        state: State | None = {}
        for revision in range(max(self._reads) + 1):
            if state is not None and revision in self._changes:
                _apply(state, self._changes[revision])
            elif revision:
                state = None
            for read in sorted(self._reads.get(revision, ()), key=lambda it: it.prefix):
                if state is not None:
                    _compare(read, state, revision)
                    self._counts["checked"] += 1
                elif read.prefix:
                    self._counts["unchecked"] += 1
                else:
                    state = dict(read.items)

    def _check_writes(self) -> None:
        for revision, values in self._writes.items():
            changes = self._changes.get(revision)
            self._counts["unchecked" if changes is None else "checked"] += 1
            if changes is None:
                continue
            if values != {key: item and item.value for key, item in changes.items()}:
                text = f"{values} was written as revision {revision}, but watchers got {changes}"
                raise Violated("durability", text)


def _apply(state: State, changes: Mapping[bytes, Item | None]) -> None:
    for key, item in changes.items():
        if item is None:
            state.pop(key, None)
        else:
            state[key] = item


def _compare(read: _Read, state: State, revision: int) -> None:
    expected = {key: item for key, item in state.items() if key.startswith(read.prefix)}
    if read.items != expected:
        key = min(key for key, _ in read.items.items() ^ expected.items())
        text = f"{key!r} at revision {revision} is {expected.get(key)}, not {read.items.get(key)}"
        raise Violated(read.promise, text)


def _short(value: bytes) -> bytes:
    """A value, or its beginning and its checksum."""
    if len(value) <= HEAD_BYTES:
        return value
    return b"%s...%08x" % (value[:HEAD_BYTES], zlib.crc32(value))


def _short_item(item: Item) -> Item:
    return item._replace(value=_short(item.value))
