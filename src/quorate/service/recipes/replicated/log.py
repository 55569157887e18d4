"""How the store keeps a replicated object.

    quorate/objects/NAME/
        log/entries/SEGMENT/ID       a batch of calls; entries are ordered by their revisions
        log/entries/SEGMENT/ID.N     an operator's order to skip call N of that entry
        log/head                     the id of the open segment; rewritten with each entry
        log/manifest                 describes the latest snapshot
        snapshots/SEGMENT/N          a part of the state at the start of that segment
        writer                       the id of the segment whose snapshot is being written

Copies watch `log/`. The log is divided into segments, and an entry can be added only to the open
one. That bounds what must be remembered to recognize a retry, and lets one range delete remove a
whole segment. No record contains a revision, so an object can move to another store.
"""

from __future__ import annotations

import enum
import hashlib
import secrets
from collections.abc import Iterable
from typing import Annotated, NamedTuple, TypeVar

import msgspec
from msgspec import msgpack

from quorate._util.decoding import DECODE_ERRORS
from quorate.errors import BadMessage
from quorate.service.api.items import Item
from quorate.service.api.messages import (
    OBJECTS_PREFIX,
    Comparison,
    Delete,
    Operation,
    Put,
    Range,
    Relation,
    Target,
    Txn,
)
from quorate.service.api.values import prefix_end
from quorate.service.recipes.codec import Defaults, Tokens
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.lease import key_prefix

T = TypeVar("T")

VALUE_BYTES = 256 << 10
"""The size of a part of a snapshot, and the limit for the calls of an entry. It suits every kind of
store, and a lease's renewal never queues behind more than this."""
SEGMENT_ENTRIES = 1000
"""The length at which a segment is closed. One command can delete ten times as many keys."""
TIMESTAMP_MAX = 1 << 34
"""A time in the year 2514. Some systems cannot convert much later ones to a `datetime`."""


class CallOrigin(msgspec.Struct, array_like=True, gc=False):
    """Where and when a tentative call was made.

    Attributes:
        directory: The id of the caller's directory.
        number: The position of the call among those of the directory, from 1.
        nonce: A random id of the call, which is also the seed of its random numbers.
        after: The nonce of the directory's call that must have been the last to be applied.
        timestamp: The time of the call, in seconds since 1970.
        saved: The number up to which the directory has the final outcomes.
    """

    directory: str
    number: int
    nonce: str
    after: str
    timestamp: float
    saved: int


class StoredOutcome(msgspec.Struct, array_like=True, gc=False):
    """An encoded result; or the details of an exception, and the module and name of its class."""

    encoded: bytes
    error_class: tuple[str, str] | None = None


class OriginProgress(msgspec.Struct, array_like=True):
    """The latest committed call of a directory, and the outcomes up to it that may be unsaved."""

    number: int = 0
    nonce: str = ""
    outcomes: list[StoredOutcome] = []


class Call(
    msgspec.Struct, array_like=True, gc=False, omit_defaults=True, forbid_unknown_fields=True
):
    """A call of one version of a command, with the tokens of all its arguments in order."""

    command: str
    version: str
    arguments: Tokens
    origin: CallOrigin | None = None


class Boundary(enum.IntEnum):
    """Whether an entry is the last of its segment.

    At a CHECKPOINT, all copies also compute a digest, and the entry's writer stores a snapshot.
    """

    NONE = 0
    SEGMENT = 1
    CHECKPOINT = 2


class ObjectEntry(msgspec.Struct, array_like=True, gc=False, forbid_unknown_fields=True):
    """The calls that one process has sent together.

    Attributes:
        timestamp: The writer's clock, in seconds since 1970.
        applied: How many calls the writer had applied. None of those hangs or kills a process.
        calls: Each is an encoded `Call`.
        boundary: If not NONE, the id of this entry becomes the id of the next segment.
    """

    timestamp: Annotated[float, msgspec.Meta(ge=0, le=TIMESTAMP_MAX)]
    applied: int
    calls: list[msgspec.Raw]
    boundary: Boundary = Boundary.NONE


class Segment(NamedTuple):
    """A part of the log. Its number can recur after lost writes or a deletion, but not its id."""

    number: int
    id: str


class Manifest(msgspec.Struct, frozen=True):
    """The description of a snapshot.

    Attributes:
        object_id: Tells the object from a deleted one with the same name.
        segment: The first segment that the snapshot does not cover.
        calls: How many calls the snapshot covers.
        size: The length of the snapshot: the encoded state, and then each `OriginProgress`.
        digest: The hash of the snapshot.
        state_size: The length of the encoded state.
        state_digest: The hash of the encoded state, which copies compare. Outcomes are left out,
            because the message of an exception may differ between versions of Python.
        defaults: The values of the fields that the encoded state leaves out.
        class_name: The writer's class.
        versions: The version of each of the writer's commands.
    """

    object_id: str
    segment: Segment
    calls: int
    size: int
    digest: bytes
    state_size: int
    state_digest: bytes
    defaults: Defaults
    class_name: str
    versions: dict[str, str]


class StoredEntry(NamedTuple):
    """An encoded entry, and the parts of its key."""

    segment: int
    id: str
    value: bytes


class LogContents(NamedTuple):
    """All keys below `log/`, or those that one revision has written. Entries are in their order."""

    head: Item | None
    manifest: Manifest | None
    entries: list[StoredEntry]
    skipped: set[str]


def new_id() -> str:
    """Return an id for an entry or an object."""
    return secrets.token_hex(8)


def call_id(entry_id: str, index: int) -> str:
    """The name by which an operator refers to a call."""
    return f"{entry_id}.{index}"


def digest_of(state: bytes) -> bytes:
    """The hash of an encoded state."""
    return hashlib.sha256(state).digest()


def decode(value: bytes | msgspec.Raw, kind: type[T]) -> T:
    """Decode one of the records above. Raises BadMessage."""
    try:
        return msgpack.decode(value, type=kind)
    except DECODE_ERRORS as error:
        raise BadMessage(f"a stored {kind.__name__} cannot be decoded: {error}") from None


class ObjectLog:
    """The requests that read and change the keys of one object.

    Attributes:
        core: The store.
        name: The name of the object.
        timeout: The timeout of each request, in seconds.
        watched: The prefix that copies watch.
        head_key: The key whose revision is that of the latest entry.
    """

    def __init__(self, core: ClientCore, name: str, timeout: float | None) -> None:
        self.core = core
        self.name = name
        self.timeout = core.timeout_s(timeout)
        self._prefix = key_prefix(OBJECTS_PREFIX, name)
        self.watched = self._prefix + b"log/"
        self.head_key = self.watched + b"head"
        self._manifest_key = self.watched + b"manifest"
        self._entries = self.watched + b"entries/"
        self._snapshots = self._prefix + b"snapshots/"
        self._writer_key = self._prefix + b"writer"

    def __str__(self) -> str:
        return f"object {self.name!r}"

    def parse(self, items: Iterable[Item]) -> LogContents:
        """Sort the items below `watched` by their meaning. Raises BadMessage."""
        head, manifest, entries, skipped = None, None, [], set()
        for item in sorted(items, key=lambda item: item.mod_revision):
            if item.key == self.head_key:
                head = item
            elif item.key == self._manifest_key:
                manifest = decode(item.value, Manifest)
            else:
                try:
                    number, name = item.key.removeprefix(self._entries).decode().split("/")
                    entry = StoredEntry(int(number, 16), name, item.value)
                except ValueError:
                    raise BadMessage(f"the log has the unknown key {item.key!r}") from None
                if "." in name:
                    skipped.add(name)
                else:
                    entries.append(entry)
        return LogContents(head, manifest, entries, skipped)

    async def read_head(self) -> tuple[int, int | None]:
        """The id of the store, and the revision of the latest entry; None without the object."""
        page = await self.core.page(Range(self.head_key, self.head_key + b"\0"), self.timeout)
        return page.store_id, page.items[0].mod_revision if page.items else None

    async def create(self, manifest: Manifest, state: bytes) -> None:
        """Create the object with its first snapshot, unless it exists."""
        await self._write_if(
            _absent(self._manifest_key),
            Put(self.head_key, manifest.segment.id.encode()),
            Put(self._manifest_key, msgpack.encode(manifest)),
            *self._parts(manifest, state),
        )

    async def append(
        self, segment: Segment, entry_id: str, entry: ObjectEntry, store_id: int, timeout: float
    ) -> bool:
        """Add an entry, unless the segment has it already or is closed. Returns whether it did."""
        # The two conditions make a retry harmless, also on etcd, which has no sessions. While the
        # segment is open, its keys are never deleted, so the first condition finds the original.
        # Once the segment is closed, the original may have been deleted, and the second one fails.
        key = _below(self._entries, segment.number) + entry_id.encode()
        conditions = [_absent(key), _holds(self.head_key, segment.id.encode())]
        open_id = (entry_id if entry.boundary else segment.id).encode()
        writes: list[Operation] = [Put(key, msgpack.encode(entry)), Put(self.head_key, open_id)]
        if entry.boundary is Boundary.CHECKPOINT:
            writes.append(Put(self._writer_key, open_id))
        return (await self.core.write(Txn(conditions, writes, [], store_id), timeout)).succeeded

    async def skip(self, segment: int, call: str) -> bool:
        """Tell all copies to leave out a call. Returns False if a snapshot has replaced it."""
        key = _below(self._entries, segment) + call.encode()
        return await self._write_if(
            Comparison(key.rpartition(b".")[0], Target.VERSION, Relation.GREATER, 0),
            Put(key, b""),
            Delete(self._writer_key),  # an unfinished snapshot may include the call
        )

    async def restore(self, items: list[Item]) -> bool:
        """Copy all keys of an object from another store. Returns False if the object exists."""
        values = {
            item.key: item.value for item in sorted(items, key=lambda item: item.mod_revision)
        }
        if self.head_key not in values:  # the object was being deleted
            return True
        head, manifest = values.pop(self.head_key), values.pop(self._manifest_key)
        await self.finish_deletion()
        if not await self._write_if(_absent(self._manifest_key), Put(self._manifest_key, manifest)):
            return False
        # The head comes last. Until then the object counts as deleted, so that nobody can open it
        # with only some of its entries.
        for key, value in (*values.items(), (self.head_key, head)):
            if not await self._write_if(_holds(self._manifest_key, manifest), Put(key, value)):
                return False
        return True

    # Snapshots.

    async def read_manifest(self) -> Manifest | None:
        """Read the description of the latest snapshot. Raises BadMessage."""
        item = await self.core.get(self._manifest_key, self.timeout)
        return None if item is None else decode(item.value, Manifest)

    async def read_snapshot(self, manifest: Manifest) -> bytes | None:
        """Return the encoded state; None if a newer snapshot has replaced this one.

        Raises BadMessage if the snapshot is damaged.
        """
        prefix = _below(self._snapshots, manifest.segment.number)
        parts: list[bytes] = []
        size, digest = 0, hashlib.sha256()
        while size < manifest.size:
            item = await self.core.get(prefix + b"%08x" % len(parts), self.timeout)
            if item is None:
                break
            parts.append(item.value)
            size += len(item.value)
            digest.update(item.value)
        if digest.digest() == manifest.digest:
            return b"".join(parts)
        current = await self.read_manifest()
        if current is not None and current.segment == manifest.segment:
            raise BadMessage("parts of its snapshot were changed or deleted; restore a backup")
        return None

    async def write_snapshot(self, manifest: Manifest, state: bytes) -> None:
        """Store a snapshot and delete what it covers, unless another process has abandoned it."""
        # Only the writer of the latest checkpoint may write. Suppose that a writer is paused, and
        # another process deletes its parts, stores a newer snapshot and deletes the entries before
        # that. If the first could still store its manifest, the object would be lost.
        is_writer = _holds(self._writer_key, manifest.segment.id.encode())
        *parts, last_part = self._parts(manifest, state)
        for part in parts:
            if not await self._write_if(is_writer, part):
                return
        value = msgpack.encode(manifest)
        await self._write_if(
            is_writer,
            last_part,
            Put(self._manifest_key, value),
            Delete(self._snapshots, _below(self._snapshots, manifest.segment.number)),
            Delete(self._writer_key),
        )
        end = _below(self._entries, manifest.segment.number)
        await self._delete_segments(end, _holds(self._manifest_key, value))

    async def abandon_snapshot(self, segment: Segment) -> None:
        """Delete the parts of a snapshot and stop its writer, unless the snapshot is complete."""
        await self._write_if(
            _holds(self._writer_key, segment.id.encode()),
            Delete(self._writer_key),
            _delete_prefix(_below(self._snapshots, segment.number)),
        )

    def _parts(self, manifest: Manifest, state: bytes) -> list[Put]:
        prefix = _below(self._snapshots, manifest.segment.number)
        return [
            Put(prefix + b"%08x" % number, state[start : start + VALUE_BYTES])
            for number, start in enumerate(range(0, len(state), VALUE_BYTES))
        ]

    # Deletion.

    async def delete(self) -> bool:
        """Delete the object. Returns whether it existed."""
        writes: list[Operation] = [Delete(self.head_key), Delete(self._writer_key)]
        exists = Comparison(self._manifest_key, Target.VERSION, Relation.GREATER, 0)
        existed = await self._write_if(exists, *writes)
        await self.finish_deletion()
        return existed

    async def finish_deletion(self) -> None:
        """Delete the remaining keys of an object that has lost its head."""
        # The manifest goes last, because it prevents `create`. A new object of the same name would
        # otherwise replay the entries that an interrupted deletion has left.
        is_deleted = _absent(self.head_key)
        await self._delete_segments(prefix_end(self._entries), is_deleted)
        await self._write_if(is_deleted, _delete_prefix(self._prefix))

    async def _delete_segments(self, end: bytes, condition: Comparison) -> None:
        first = Range(self._entries, end, limit=1)
        while items := (await self.core.page(first, self.timeout)).items:
            segment = items[0].key.rpartition(b"/")[0] + b"/"
            if not await self._write_if(condition, _delete_prefix(segment)):
                return

    async def _write_if(self, condition: Comparison, *writes: Operation) -> bool:
        return (await self.core.write(Txn([condition], list(writes)), self.timeout)).succeeded


def _below(prefix: bytes, segment: int) -> bytes:
    return b"%s%010x/" % (prefix, segment)


def _delete_prefix(prefix: bytes) -> Delete:
    return Delete(prefix, prefix_end(prefix))


def _absent(key: bytes) -> Comparison:
    return Comparison(key, Target.VERSION, Relation.EQUAL, 0)


def _holds(key: bytes, value: bytes) -> Comparison:
    return Comparison(key, Target.VALUE, Relation.EQUAL, value)
