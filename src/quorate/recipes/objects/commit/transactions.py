"""The records with which a process asks all copies of an object to commit its changes.

An object is a set of named *fields*. A field whose JSON is an object is stored as a *table*, with
the JSON of each *item* under its key; any other field is stored as one piece of JSON. This depends
only on the data, so a `dict` and a `MutableMapping` are stored in the same way. The names of
Quorate's own fields begin with "$".

Each transaction has a *version*, which becomes the version of the object and of the fields that it
writes. Versions are random numbers, so they can be compared only for equality.
"""

import hashlib
import secrets
from typing import Annotated

import msgspec
from msgspec import Raw

from quorate.recipes.objects.commit.deltas import Delta
from quorate.recipes.state_machines.log import Timestamp

Table = dict[str, bytes]
Footprint = dict[str, set[str] | None]
"""Parts of an object: for each field, the keys of some items, or None for the whole field."""

WHOLE_OBJECT = ""
"""The name that stands for all fields in a read or an intent, including absent ones."""
INTERNAL_PREFIX = "$"
DIGEST_BYTES = 16
"""The length of a fingerprint. Fingerprints decide which transactions commit, so this length is
part of `OBJECT_FORMAT`."""


class _Record(msgspec.Struct, array_like=True, forbid_unknown_fields=True, gc=False):
    """The base class of the records in the log.

    A copy stops if a record has an unknown field, because it cannot know the effect of that field.
    """


class FieldRead(_Record):
    """What a transaction has seen of one field.

    Attributes:
        version: If the whole field was read, its version at that time; 0 if it was absent.
        length: The number of items, if that was read.
        items: The `fingerprint` of each item that was read.
    """

    version: int | None = None
    length: int | None = None
    items: dict[str, bytes] = {}


class SetValue(_Record, tag=1):
    """Gives a field a value that is not a table."""

    value: Delta


class UpdateTable(_Record, tag=2):
    """Deletes items, and then sets items. As in a `dict`, a new key goes to the end."""

    items: dict[str, Delta]
    deleted: list[str] = []
    clears: bool = False


class DeleteField(_Record, tag=3):
    """Deletes a field."""


Write = SetValue | UpdateTable | DeleteField


class ObjectTransaction(_Record, tag=1):
    """The reads and writes of a batch of calls.

    Attributes:
        version: A random number, which the written fields keep. Unlike a revision, it cannot recur
            with another meaning after the store has lost writes.
        reads: What must be unchanged, by field.
        writes: The changes, by field.
    """

    version: int
    reads: dict[str, FieldRead]
    writes: dict[str, Write]


class TransactionPart(_Record, tag=2):
    """A piece of an encoded `ObjectTransaction` that is too large for one entry."""

    version: int
    index: int
    is_last: bool
    data: bytes


class Request(_Record):
    """The only command of an object's state machine.

    If the transaction is rejected or incomplete, its writer takes or keeps a place in the queue.
    A request with neither a transaction nor an intent gives up that place.

    Attributes:
        writer: The random id of the sending copy.
        transaction: What to commit, if anything.
        intent: The data that later writers must not change while this writer is in the queue. By
            default, this is all that the transaction has read.
        timeout_ms: How long others should wait for the writer to use its turn.
        queues_again: Whether the writer goes to the end of the queue after a commit.
        expired: Writers that have not used their turn in time, and lose their places.
        sent_at: The writer's clock, in seconds since 1970. It has no effect on what commits.
    """

    writer: int
    transaction: ObjectTransaction | TransactionPart | None
    intent: Footprint | None = None
    timeout_ms: Annotated[int, msgspec.Meta(ge=0, le=1 << 31)] = 0
    queues_again: bool = False
    expired: list[int] = []
    sent_at: Timestamp = 0.0


def new_version() -> int:
    """Return a random version for a transaction. It is never 0, which means "absent"."""
    return secrets.randbits(62) + 1


def new_writer_id() -> int:
    """Return the random id under which a copy joins the queue of writers."""
    return secrets.randbits(62) + 1


def fingerprint(item: bytes | None) -> bytes:
    """Return a short value that changes with an item. The fingerprint of an absent item is b""."""
    if item is None:
        return b""
    if len(item) < DIGEST_BYTES:
        return item
    return hashlib.blake2b(item, digest_size=DIGEST_BYTES).digest()


def read_footprint(reads: dict[str, FieldRead]) -> Footprint:
    """Return the parts of an object whose change would invalidate these reads."""
    footprint: Footprint = {}
    for name, read in reads.items():
        if read.version is None and read.length is None:
            footprint[name] = set(read.items)
        else:
            footprint[name] = None
    return footprint


def write_footprint(writes: dict[str, Write]) -> Footprint:
    """Return the parts of an object that these writes change."""
    footprint: Footprint = {}
    for name, write in writes.items():
        if isinstance(write, UpdateTable) and not write.clears:
            footprint[name] = {*write.items, *write.deleted}
        else:
            footprint[name] = None
    return footprint


def first_overlap(intent: Footprint, written: Footprint) -> str | None:
    """Return the name of a field in which two footprints overlap, if there is one."""
    for name, keys in written.items():
        if WHOLE_OBJECT in intent:
            return name
        if name in intent:
            intended = intent[name]
            if intended is None or keys is None or not intended.isdisjoint(keys):
                return name
    return None


def as_json(value: bytes | Table) -> bytes:
    """Return the JSON of a field."""
    if isinstance(value, bytes):
        return value
    return msgspec.json.encode(dict(zip(value, map(Raw, value.values()), strict=True)))


_decode_object = msgspec.json.Decoder(dict[str, Raw]).decode


def as_stored(json: bytes) -> bytes | Table:
    """Return the stored form of a field. This is the inverse of `as_json`."""
    if not json.startswith(b"{"):
        return json
    items = _decode_object(json)
    return dict(zip(items, map(bytes, items.values()), strict=True))
