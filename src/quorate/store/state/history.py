"""The undo log: the latest changes to keys, each with the item that it replaced.

The history serves watches, and reads at earlier revisions. Like the keys, it is part of the
replicated state. A transaction may read at an earlier revision, so replicas would diverge if they
disagreed on the oldest revision that can be read.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterable, Iterator
from operator import itemgetter

from quorate.store.state.capacity import UNLIMITED
from quorate.store.state.cursor import (
    VALUE,
    StoredItem,
)
from quorate.store.state.invariants import require
from quorate.store.state.rules import CHANGE_BYTES, HISTORY_BYTES_MAX, HISTORY_MAX, TRIMMED_SHARE

Change = tuple[bytes, StoredItem | None, int, StoredItem | None]
"""A key, its new item (None: deleted), the revision, and its old item (None: created)."""

BLOCK_CHANGES = 1024
"""Reads of the past index the history in blocks of this many changes."""

_key_of = itemgetter(0)
_revision_of = itemgetter(2)


class History:
    """A bounded list of changes. The changes of one revision are kept or discarded together.

    Attributes:
        compacted: The oldest revision that can be read.
        known_since: The history has all changes after this revision. It equals either `compacted`
            or `compacted - 1`.
        changes_max: The maximum number of changes that are kept.
        bytes_max: The maximum memory that the changes may use.
        capacity_bytes: The memory that the replicas have for the changes, which may be less than
            `bytes_max`.
        size_bytes: The size of the keys and old values. A new value is not counted with its change.
            It is counted in the keyspace, or as the old value of the later change that has replaced
            it.
    """

    def __init__(self, changes: Iterable[Change] = (), compacted: int = 0) -> None:
        self.compacted = compacted
        self.changes_max = HISTORY_MAX
        self.bytes_max = HISTORY_BYTES_MAX
        self.capacity_bytes = UNLIMITED
        self._changes = list(changes)
        self.known_since = min(compacted, self._changes[0][2] - 1) if self._changes else compacted
        self._recorded: list[Change] | None = None
        self._discarded = 0  # blocks are numbered as if these changes were still in the list
        self._sorted_blocks: dict[int, list[Change]] = {}
        self.size_bytes = sum(map(change_size, self._changes))

    def __len__(self) -> int:
        return len(self._changes)

    def append(self, change: Change, size_bytes: int) -> None:
        """Add a change whose key and old value have this size."""
        self._changes.append(change)
        self.size_bytes += size_bytes
        if self._recorded is not None:
            self._recorded.append(change)

    def start_recording(self) -> None:
        """Start to collect new changes in a separate list, which `take_recorded` returns.

        A watch that is up to date must not miss any change, so it cannot rely on the history
        itself. A single log entry may make more changes than the history holds, or may compact the
        history.
        """
        self._recorded = []

    def take_recorded(self) -> list[Change]:
        """Return the changes since the last call, or since `start_recording`."""
        recorded = self._recorded or []
        self._recorded = []
        return recorded

    def stop_recording(self) -> None:
        """Stop keeping new changes for `take_recorded`, and drop those that were not taken."""
        self._recorded = None

    def after(self, revision: int) -> list[Change]:
        """Return the known changes after a revision, oldest first. Older ones are not scanned."""
        return self._changes[bisect_right(self._changes, revision, key=_revision_of) :]

    def count_after(self, revision: int) -> int:
        """Return the number of known changes after a revision."""
        return len(self._changes) - bisect_right(self._changes, revision, key=_revision_of)

    def first_changes(
        self, revision: int, start: bytes, end: bytes, *, reverse: bool = False
    ) -> list[Iterator[Change]]:
        """Return the changes after a revision to the keys of a range, in runs sorted by key.

        The runs are ordered from oldest to newest, and each has only its first change to a key. An
        `end` of b"" means no end.

        A full block is sorted when a read first needs it. So writes pay nothing, and a reader of
        many pages does not scan the history for each of them.
        """
        runs: list[Iterator[Change]] = []
        at = bisect_right(self._changes, revision, key=_revision_of)
        while at < len(self._changes):
            number, offset = divmod(self._discarded + at, BLOCK_CHANGES)
            after = at + BLOCK_CHANGES - offset
            if offset or after > len(self._changes):
                changes = self._changes[at:after]
                run = _by_key([it for it in changes if it[0] >= start and (not end or it[0] < end)])
            elif number in self._sorted_blocks:
                run = self._sorted_blocks[number]
            else:
                run = self._sorted_blocks[number] = _by_key(self._changes[at:after])
            stop = bisect_left(run, end, key=_key_of) if end else len(run)
            if places := range(bisect_left(run, start, key=_key_of), stop):
                runs.append(map(run.__getitem__, places[::-1] if reverse else places))
            at = after
        return runs

    def trim(self) -> None:
        """Discard the oldest revisions if a limit is exceeded. Call this between revisions."""
        count = len(self._changes)
        memory = self.size_bytes + CHANGE_BYTES * count
        if count <= self.changes_max and memory <= self.bytes_max and memory <= self.capacity_bytes:
            return
        bytes_max = min(self.bytes_max, self.capacity_bytes)
        count_wanted = self.changes_max - self.changes_max // TRIMMED_SHARE
        memory_wanted = bytes_max - bytes_max // TRIMMED_SHARE
        for change in self._changes:
            count -= 1
            memory -= change_size(change) + CHANGE_BYTES
            if count <= count_wanted and memory <= memory_wanted:
                self.compact(_revision_of(change))
                return

    def compact(self, revision: int, *, keep_changes: bool = False) -> None:
        """Discard the changes that were made before `revision`.

        The changes made at `revision` are discarded too, unless `keep_changes` is true.
        """
        last = revision - 1 if keep_changes else revision
        cut = bisect_right(self._changes, last, key=_revision_of)
        self.size_bytes -= sum(map(change_size, self._changes[:cut]))
        del self._changes[:cut]
        self._discarded += cut
        self._sorted_blocks = {
            number: block
            for number, block in self._sorted_blocks.items()
            if number * BLOCK_CHANGES >= self._discarded
        }
        self.compacted = max(self.compacted, revision)
        self.known_since = max(self.known_since, last)

    def check_invariants(self, revision: int, get: Callable[[bytes], StoredItem | None]) -> None:
        """Raise ProtocolBug unless the history is consistent. Call this between commands.

        No change may be newer than the store's `revision`, and the latest change to each key must
        have written the item that `get` returns for that key.
        """
        require(
            self.compacted - 1 <= self.known_since <= self.compacted <= revision,
            "the oldest readable revision is known, and not in the future",
        )
        revisions = [self.known_since + 1, *map(_revision_of, self._changes)]
        require(
            revisions == sorted(revisions) and (not self._changes or revisions[-1] <= revision),
            "changes are in revision order, between the oldest known revision and the latest",
        )
        size_bytes = sum(map(change_size, self._changes))
        require(self.size_bytes == size_bytes, "the history's size equals a recount")
        require(
            len(self) <= self.changes_max
            and size_bytes + CHANGE_BYTES * len(self) <= self.bytes_max,
            "the history is within its limits",
        )
        latest: dict[bytes, StoredItem | None] = {}
        for key, new, _, old in self._changes:
            require(latest.get(key, old) == old, "a change replaces what the previous one wrote")
            latest[key] = new
        require(
            all(get(key) == item for key, item in latest.items()),
            "each key holds what its latest change wrote",
        )


def _by_key(changes: list[Change]) -> list[Change]:
    """Return the first change to each key, sorted by key."""
    return sorted({change[0]: change for change in reversed(changes)}.values(), key=_key_of)


def change_size(change: Change) -> int:
    """Return the size of the key and the old value of a change."""
    key, _, _, old = change
    return len(key) if old is None else len(key) + len(old[VALUE])
