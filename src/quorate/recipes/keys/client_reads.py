"""The reads that an atomic function makes through the client, and how its commit checks them."""

import bisect
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from msgspec.structs import replace

from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.paging import read_range
from quorate.store.api.errors import Code, InvalidArgument, ServiceError
from quorate.store.api.items import Change, Item
from quorate.store.api.key_layout import RESERVED_PREFIX
from quorate.store.api.limits import KEYS_MAX
from quorate.store.api.messages import (
    Comparison,
    Delete,
    Operation,
    Put,
    Range,
    Relation,
    Target,
    Txn,
)
from quorate.store.api.results import RangeResult, WriteResult
from quorate.store.api.values import Duration, prefix_end

_CHANGED = -1
"""The revision of a key that two reads have seen in different states."""


class _OwnWrite(NamedTuple):
    """A put or a deletion that the function itself has made through the client."""

    operation: Put | Delete
    revision: int
    deleted: int = 0


class _RangeRead:
    """A range that was read at one revision.

    Attributes:
        start: The first key.
        end: The key after the range, or b"" for no end.
        revision: The revision at which the range was read.
        items: The `mod_revision` of each key that was there, except for those in `own`.
        own: The keys that the function has written since, which are not checked.
    """

    def __init__(self, start: bytes, end: bytes, revision: int, items: Iterable[Item]) -> None:
        self.start = start
        self.end = end
        self.revision = revision
        self.own: set[bytes] = set()
        # A function that lists all keys while it holds a lock has released that lock before its
        # commit, and would be repeated forever. So, as in a deletion, Quorate's own keys count
        # only in a range that begins among them.
        self._spares_reserved = start < RESERVED_PREFIX and _is_within(RESERVED_PREFIX, start, end)
        self.items = {
            item.key: item.mod_revision
            for item in items
            if not (self._spares_reserved and item.key.startswith(RESERVED_PREFIX))
        }

    def comparisons(self) -> Iterator[Comparison]:
        """Yield comparisons that all hold unless a key was added, changed or deleted."""
        # No comparison counts keys, so one for the whole range would miss a deletion. Instead, the
        # range is cut into one part for each key, and all keys of a part must have that key's
        # revision. An added or changed key has a later one, and an empty part has revision 0.
        keys = sorted(self.items)
        for start, end in self._checked_spans():
            after = bisect.bisect_left(keys, end) if end else len(keys)
            inside = keys[bisect.bisect_left(keys, start) : after]
            revisions = [self.items[key] for key in inside] or [0]
            cuts = inside[1:]
            for low, high, revision in zip([start, *cuts], [*cuts, end], revisions, strict=True):
                yield Comparison(low, Target.MOD_REVISION, Relation.EQUAL, revision, high)

    def _checked_spans(self) -> Iterator[tuple[bytes, bytes]]:
        gaps = [(key, key + b"\0") for key in self.own]
        if self._spares_reserved:
            gaps.append((RESERVED_PREFIX, prefix_end(RESERVED_PREFIX)))
        start = self.start
        for low, high in sorted(gaps):
            if start < low:
                yield start, low
            start = max(start, high)
        if not self.end or start < self.end:
            yield start, self.end


class ClientReads:
    """What an atomic function has read through the client, and not through its transaction.

    A helper may count the seats with `client.count`, and the function then adds one with `t.put`.
    Unless the commit checks that read, two callers both get the last seat. So the commit fails if a
    key was added, changed or deleted in anything that the function has read.

    A check would also fail on the function's own writes through the client, in every attempt. Such
    a write therefore ends the checks of the earlier reads of its key.

    Attributes:
        count: The number of keys and ranges that were read.
        largest_range: The number of keys in the largest range that was read.
    """

    def __init__(self, core: ClientCore) -> None:
        self.count = 0
        self.largest_range = 0
        self._core = core
        self._keys: dict[bytes, int] = {}  # the revisions that were seen; 0 if absent
        self._ranges: list[_RangeRead] = []
        self._writes: list[_OwnWrite] = []
        self._rewritten: dict[bytes, int] = {}  # the revisions of keys that were read, then written
        self._leases: dict[bytes, int] = {}  # the latest known lease of each key
        self._error: ServiceError | None = None  # why the keys of a range are unknown

    # Reads.

    def note_key(self, key: bytes, item: Item | None) -> None:
        """Record a read of the latest state of a key."""
        self.count += 1
        revision = 0 if item is None else item.mod_revision
        if self._keys.setdefault(key, revision) != revision:
            self._keys[key] = _CHANGED
        self._leases[key] = 0 if item is None else item.lease

    def note_range(self, query: Range, revision: int, items: Collection[Item]) -> None:
        """Record the items that a query has returned. A read of a past revision is left out."""
        if query.revision is not None:
            return
        start, end = query.start, query.end
        if query.limit and len(items) == query.limit:  # the keys beyond the limit were not read
            keys = [item.key for item in items]
            start, end = (min(keys), end) if query.reverse else (start, max(keys) + b"\0")
        self.count += 1
        self._leases |= {item.key: item.lease for item in items}
        read = _RangeRead(start, end, revision, items)
        self.largest_range = max(self.largest_range, len(read.items))
        self._ranges.append(read)
        for write in self._writes:  # another task of the function may have overtaken the read
            self._apply(write, read)

    def note_change(self, start: bytes, end: bytes, change: Change) -> None:
        """Record what a watch or a mirror of a range has delivered, if it is a snapshot."""
        if change.is_snapshot:
            items = [event.item for event in change.events if event.item]
            self.note_range(Range(start, end), change.revision, items)

    async def note_count(
        self, query: Range, revision: int, count: int, timeout: Duration | None
    ) -> None:
        """Record a count. The commit needs its keys, so this reads them."""
        if count <= KEYS_MAX:
            await self._look_up(replace(query, count_only=False), revision, timeout)
        elif query.revision is None:
            self.count += 1
            self.largest_range = max(self.largest_range, count)

    async def _look_up(self, query: Range, revision: int, timeout: Duration | None) -> None:
        """Record the keys on which a response depends, if the response does not name them."""
        if query.revision is not None:
            return
        # The keys are read now, because the revision may be compacted while a slow function runs.
        past = replace(query, revision=revision, limit=query.limit or KEYS_MAX + 1)
        try:
            self.note_range(query, revision, await read_range(self._core, past, timeout))
        except ServiceError as error:
            # The command may have written something, which this error would deny.
            self.count += 1
            self._error = error

    # Commands, which may both read and write.

    async def note_command(
        self, command: Put | Delete | Txn, result: WriteResult, timeout: Duration | None
    ) -> None:
        """Record the reads and the writes of a command that the store has applied."""
        steps = list(_executed(command, result))
        # A deletion that has found nothing is no write: if the function has seen that key, then
        # somebody else has deleted it.
        writes = [
            _OwnWrite(step, result.revision, outcome.deleted)
            for step, outcome in steps
            if isinstance(step, Put | Delete)
            and isinstance(outcome, WriteResult)
            and outcome.succeeded
        ]
        before = result.revision - 1 if writes else result.revision
        written = {_single_key(write.operation) for write in writes}
        revealed = set()  # the keys that the command has both read and written
        for step, outcome in steps:
            match step, outcome:
                case Txn(compares=compares), _:
                    for key, end in dict.fromkeys((it.key, it.end) for it in compares):
                        if end is None and key in written:
                            revealed.add(key)
                        else:
                            query = Range(key, key + b"\0" if end is None else end)
                            await self._look_up(query, before, timeout)
                case Range(count_only=True) as query, RangeResult(count=count):
                    await self.note_count(query, before, count, timeout)
                case Range() as query, RangeResult(items=items, more=True):
                    # The result also says that there is a further key.
                    await self._look_up(replace(query, limit=len(items) + 1), before, timeout)
                case Range() as query, RangeResult(items=items):
                    self.note_range(replace(query, limit=0), before, items)
                case Delete(key=key, end=None, previous=True), WriteResult(succeeded=False):
                    self.note_key(key, None)
                case Put(key=key, previous=True) | Delete(key=key, end=None, previous=True), _:
                    revealed.add(key)
        for write in writes:
            self._note_write(write, was_read=_single_key(write.operation) in revealed)

    def note_revocation(self, lease: int) -> None:
        """Record that the function has revoked a lease, and has thereby deleted its keys."""
        revision = max((read.revision for read in self._ranges), default=0) + 1  # after all reads
        for key in [key for key, attached in self._leases.items() if attached == lease]:
            self._note_write(_OwnWrite(Delete(key), revision, deleted=1))

    def _note_write(self, write: _OwnWrite, *, was_read: bool = False) -> None:
        self._writes.append(write)
        if isinstance(put := write.operation, Put) and not put.keep_lease:
            self._leases[put.key] = put.lease
        for key in _keys_changed_by(write, self._keys) + _keys_changed_by(write, self._rewritten):
            if was_read or key in self._keys or key in self._rewritten:
                self._keys.pop(key, None)
                self._rewritten[key] = _revision_after(write)
        for read in self._ranges:
            self._apply(write, read)

    def _apply(self, write: _OwnWrite, read: _RangeRead) -> None:
        if write.revision > read.revision:
            for key in _keys_changed_by(write, read.items):
                if _is_within(key, read.start, read.end):
                    read.items.pop(key, None)
                    read.own.add(key)
                    self._rewritten[key] = _revision_after(write)

    # The commit.

    def comparisons(
        self, revisions: dict[bytes, int], writes: Collection[bytes]
    ) -> list[Comparison] | None:
        """Return the comparisons of the commit, or None if a read is known to be outdated.

        Args:
            revisions: The revision of each key that the transaction itself has read.
            writes: The keys that the transaction writes.

        Raises:
            InvalidArgument: If a range has more keys than any store can compare.
            ServiceError: If the keys of a range could not be read.
        """
        if self._error is not None:
            raise self._error
        if self.largest_range > KEYS_MAX:
            message = f"a transaction can check at most {KEYS_MAX:,} keys"
            raise InvalidArgument(message, code=Code.TOO_MANY_KEYS)
        # A helper may create a balance, to which the function adds with `t.put`. So a key that the
        # transaction uses must not change after the helper's write.
        used = [it for it in self._rewritten.items() if it[0] in revisions or it[0] in writes]
        expected = dict(revisions)
        for key, revision in (*self._keys.items(), *used):
            if revision == _CHANGED or expected.setdefault(key, revision) != revision:
                return None
        # A key counts once towards the store's limit, however often the function has read it.
        parts = dict.fromkeys(part for read in self._ranges for part in read.comparisons())
        covered = {pair for read in self._ranges for pair in read.items.items()}
        return [
            *(
                Comparison(key, Target.MOD_REVISION, Relation.EQUAL, revision)
                for key, revision in expected.items()
                if (key, revision) not in covered
            ),
            *parts,
        ]

    def versions(self) -> dict[bytes, int]:
        """Return a number for each key, and for the start of each range, that changes with it."""
        ranges = {read.start: hash(tuple(read.items.values())) for read in self._ranges}
        return self._keys | ranges


def _executed(
    operation: Operation, result: WriteResult | RangeResult
) -> Iterator[tuple[Operation, WriteResult | RangeResult]]:
    """Yield an operation and those of its parts that were executed, each with its result."""
    yield operation, result
    if isinstance(operation, Txn) and isinstance(result, WriteResult):
        branch = operation.success if result.succeeded else operation.failure
        for part, outcome in zip(branch, result.results, strict=False):
            yield from _executed(part, outcome)


def _single_key(operation: Put | Delete) -> bytes | None:
    return operation.key if isinstance(operation, Put) or operation.end is None else None


def _keys_changed_by(write: _OwnWrite, known: dict[bytes, int]) -> list[bytes]:
    """Return the key of a write, or those of the `known` keys that it has deleted as a range."""
    operation = write.operation
    if isinstance(operation, Put) or operation.end is None:
        return [operation.key]
    present = (key for key, revision in known.items() if revision)
    inside = sorted(key for key in present if _is_within(key, operation.key, operation.end))
    return inside[: write.deleted]  # a limit spares the highest keys


def _revision_after(write: _OwnWrite) -> int:
    return write.revision if isinstance(write.operation, Put) else 0


def _is_within(key: bytes, start: bytes, end: bytes) -> bool:
    return start <= key and (not end or key < end)
