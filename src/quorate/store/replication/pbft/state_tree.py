"""The whole state of a store as a Merkle tree, whose root has one child for each table.

A tree holds exactly what a snapshot holds, so either can be made from the other.
"""

import enum
import struct
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain, groupby, takewhile
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate._util.type_preparation import prepared
from quorate.store.replication.pbft import merkle
from quorate.store.replication.pbft.merkle import Edits, InnerNode, Leaf
from quorate.store.state.cursor import CHUNK_BYTES, CHUNK_ITEMS, StoredItem
from quorate.store.state.history import Change
from quorate.store.state.leases import StoredLease
from quorate.store.state.sessions import Details, Session
from quorate.store.state.state_machine import (
    Header,
    Restorer,
    SnapshotChunk,
    StateMachine,
    client_chunks,
    encode,
)
from quorate.store.state.users import UserTable

BLOCK_REVISIONS = 32
"""How many revisions of the history form a block.

A block is stored as one record, or as several if it is larger than a chunk of a snapshot.
"""

Undo = tuple[bytes, int, StoredItem | None]
_Values = dict[bytes, Any]
_HISTORY_KEY = struct.Struct(">QI")  # the block, and the part of it
_FIRST_HISTORY_KEY = _HISTORY_KEY.pack(0, 0)


class Table(enum.IntEnum):
    """The kinds of records."""

    HEADER = 0
    """One record with the counters and the limits, whose key is empty."""
    ITEMS = 1
    LEASES = 2
    HISTORY = 3
    SESSIONS = 4
    """The sessions of clients.

    The order of the sessions decides which is evicted next, so the order is part of the state. Each
    record names its predecessor, so moving one session changes only three records.
    """
    DETAILS = 5
    """The long results that sessions keep. As in SESSIONS, each record names its predecessor."""
    USERS = 6
    """The table of users, split into parts. The key of each record is the index of its part."""
    OWNERS = 7
    """The owner of each key that has one."""


EMPTY = InnerNode.of([merkle.EMPTY] * len(Table))
"""The tree without any record."""

_DECODERS: dict[int, msgspec.msgpack.Decoder[Any]] = {
    Table.HEADER: msgspec.msgpack.Decoder(prepared(tuple[bytes, Header])),
    Table.ITEMS: msgspec.msgpack.Decoder(prepared(tuple[bytes, StoredItem])),
    Table.LEASES: msgspec.msgpack.Decoder(prepared(tuple[bytes, StoredLease])),
    Table.HISTORY: msgspec.msgpack.Decoder(prepared(tuple[bytes, list[Undo]])),
    Table.SESSIONS: msgspec.msgpack.Decoder(
        prepared(tuple[bytes, tuple[bytes, tuple[int, Session]]])
    ),
    Table.DETAILS: msgspec.msgpack.Decoder(prepared(tuple[bytes, tuple[bytes, Details]])),
    Table.USERS: msgspec.msgpack.Decoder(prepared(tuple[bytes, UserTable])),
    Table.OWNERS: msgspec.msgpack.Decoder(tuple[bytes, str]),
}


def read_record(piece: bytes, digest: bytes) -> Leaf:
    """Return the record in a piece that has this digest."""
    key, value = _DECODERS[piece[0]].decode(memoryview(piece)[1:])
    return Leaf(piece[0], key, value, digest, len(piece))


def updated(tree: InnerNode, edits: Mapping[Table, Edits]) -> InnerNode:
    """Return the tree after edits of some of its tables."""
    return InnerNode.of(
        [merkle.updated(tree.children[table], edits.get(table, {})) for table in Table]
    )


def difference(old: InnerNode, new: InnerNode) -> Iterator[tuple[Table, bytes, Leaf | None]]:
    """Yield the edits that turn one tree into another."""
    for table in Table:
        for key, record in merkle.difference(old.children[table], new.children[table]):
            yield table, key, record


class _Chain:
    """A table whose order is part of the state, as a linked list.

    Each value consists of the key of its predecessor, and an entry.
    """

    def __init__(self, values: _Values) -> None:
        self._values = values
        self._next: dict[bytes, bytes] = {previous: key for key, (previous, _) in values.items()}
        self._last = next((key for key in values if key not in self._next), b"")

    def move_to_end(self, entries: Mapping[Any, Any]) -> _Values:
        """Move entries to the end of the list, and return the records that have changed.

        `entries` maps ids to entries. An id that maps to None is removed from the list.
        """
        changes: _Values = {}
        for key in map(encode, entries):
            if key in self._values:
                changes.update(self._remove(key))
        for id, entry in entries.items():
            if entry is not None:
                key = encode(id)
                changes[key] = self._values[key] = self._last, entry
                self._next[self._last] = key
                self._last = key
        return changes

    def _remove(self, key: bytes) -> _Values:
        previous, _ = self._values.pop(key)
        following = self._next.pop(key, None)
        if following is None:
            del self._next[previous]
            self._last = previous
            return {key: None}
        self._next[previous] = following
        self._values[following] = previous, self._values[following][1]
        return {key: None, following: self._values[following]}

    def entries(self) -> Iterator[Any]:
        """Yield the entries in their order."""
        key = b""
        while key in self._next:
            key = self._next[key]
            yield self._values[key][1]


class StateTree:
    """Keeps a tree up to date with a store.

    Attributes:
        tree: The store as it was at the latest `refresh` or `install`.
    """

    def __init__(self, machine: StateMachine) -> None:
        """Start tracking the changes of `machine`, which must be empty."""
        self.tree = EMPTY
        self._machine = machine
        self._track()

    def _track(self) -> None:
        self._keys = self._machine.keyspace.track_changes()
        self._leases = self._machine.leases.track_changes()
        self._owned_keys = self._machine.keyspace.owners.track_changes()
        self._machine.sessions.track_changes()
        self._sessions = _Chain(_values(self.tree, Table.SESSIONS))
        self._details = _Chain(_values(self.tree, Table.DETAILS))
        self._revision = self._machine.revision
        self._known_since = self._machine.keyspace.history.known_since

    @property
    def backlog(self) -> int:
        """How many keys and leases the next `refresh` has to hash."""
        return len(self._keys) + len(self._leases)

    def refresh(self) -> InnerNode:
        """Hash what has changed, and return the tree of the store as it is now."""
        machine = self._machine
        changes: dict[Table, _Values] = {
            Table.HEADER: {b"": machine.header()},
            Table.ITEMS: {key: machine.keyspace.get(key) for key in self._keys},
            Table.LEASES: {encode(id): machine.leases.get(id) for id in self._leases},
            Table.HISTORY: self._history_changes(),
            Table.SESSIONS: self._sessions.move_to_end(machine.sessions.take_changed_sessions()),
            Table.DETAILS: self._details.move_to_end(machine.sessions.take_changed_details()),
            Table.USERS: _changes(
                _values(self.tree, Table.USERS), _numbered(machine.users.parts())
            ),
            Table.OWNERS: {
                key: machine.keyspace.owners.by_key.get(key) for key in self._owned_keys
            },
        }
        self._keys.clear()
        self._leases.clear()
        self._owned_keys.clear()
        self._revision = machine.revision
        self._known_since = machine.keyspace.history.known_since
        self.tree = updated(
            self.tree, {table: _edits(table, changed) for table, changed in changes.items()}
        )
        return self.tree

    def _history_changes(self) -> _Values:
        """Return the records of the history that have changed since the last `refresh`.

        The history changes only at its two ends. New changes continue the last record, and the
        first block is rebuilt if changes were discarded. No other change is visited, because a
        block of large transactions may have tens of thousands.
        """
        history = self._machine.keyspace.history
        present = _values(self.tree, Table.HISTORY)
        last = max(present, default=_FIRST_HISTORY_KEY)
        added = _undo(history.after(self._revision))
        wanted = _blocks(chain(present.get(last, ()), added), start=last)
        dropped = []
        if history.known_since != self._known_since:
            first = history.compacted // BLOCK_REVISIONS
            second = _HISTORY_KEY.pack(first + 1, 0)
            known = history.after(history.known_since)
            oldest = takewhile(lambda change: change[2] // BLOCK_REVISIONS == first, known)
            wanted = {key: part for key, part in wanted.items() if key >= second}
            wanted |= _blocks(_undo(oldest))
            dropped = [key for key in present if key < second]
        return _changes({key: present[key] for key in (*dropped, last) if key in present}, wanted)

    def install(self, tree: InnerNode) -> None:
        """Replace the state of the store with the state in `tree`, in one step.

        Keys and leases that are the same in both states are kept, and not rebuilt.
        """
        present = self.refresh()
        items = dict(merkle.difference(present.children[Table.ITEMS], tree.children[Table.ITEMS]))
        leases = dict(
            merkle.difference(present.children[Table.LEASES], tree.children[Table.LEASES])
        )
        restorer = Restorer(header_of(tree))
        restorer.take_over(self._machine, items, (msgspec.msgpack.decode(key) for key in leases))
        restorer.add(
            SnapshotChunk(
                [(key, record.value) for key, record in items.items() if record],
                [record.value for record in leases.values() if record],
                list(chain.from_iterable(_in_order(tree, Table.HISTORY))),
            )
        )
        restorer.add_owners(_values(tree, Table.OWNERS).items())
        for chunk in _client_chunks(tree):
            restorer.add(chunk)
        self._machine.install(restorer.finish())
        self.tree = tree
        self._track()


def tree_of(header: Header, chunks: Iterable[SnapshotChunk]) -> InnerNode:
    """Return the tree of a snapshot. Every digest is computed from the data."""
    items: _Values = {}
    leases: _Values = {}
    undo: list[Undo] = []
    owners: _Values = {}
    users: list[UserTable] = []
    sessions: dict[int, tuple[int, Session]] = {}
    details: dict[tuple[int, int], Details] = {}
    for chunk in chunks:
        users += chunk.users
        sessions.update((entry[0], entry) for entry in chunk.sessions)
        details.update((entry[:2], entry) for entry in chunk.details)
        owners.update(chunk.owned_keys())
        items.update(chunk.items)
        leases.update((encode(lease.id), lease) for lease in chunk.leases)
        undo += chunk.undo
    tables: dict[Table, _Values] = {
        Table.HEADER: {b"": header},
        Table.ITEMS: items,
        Table.LEASES: leases,
        Table.HISTORY: _blocks(undo),
        Table.SESSIONS: _Chain({}).move_to_end(sessions),
        Table.DETAILS: _Chain({}).move_to_end(details),
        Table.USERS: _numbered(users),
        Table.OWNERS: owners,
    }
    return updated(EMPTY, {table: _edits(table, values) for table, values in tables.items()})


def header_of(tree: InnerNode) -> Header:
    """Return the header of a tree."""
    header: Header = _values(tree, Table.HEADER)[b""]
    return header


def snapshot_of(tree: InnerNode) -> tuple[Header, Iterator[SnapshotChunk]]:
    """Return the snapshot of a tree, like that of `StateMachine.snapshot`."""
    owners = _values(tree, Table.OWNERS)
    return header_of(tree), chain(_client_chunks(tree), _key_chunks(tree, owners))


def _client_chunks(tree: InnerNode) -> Iterator[SnapshotChunk]:
    # A store changes its sessions in place, so it must not share them with the tree.
    sessions = [
        (id, replace(session, results=dict(session.results)))
        for id, session in _Chain(_values(tree, Table.SESSIONS)).entries()
    ]
    details = list(_Chain(_values(tree, Table.DETAILS)).entries())
    return client_chunks(_in_order(tree, Table.USERS), sessions, details)


def _key_chunks(tree: InnerNode, owners: dict[bytes, str]) -> Iterator[SnapshotChunk]:
    for group in _groups(tree, Table.ITEMS):
        yield SnapshotChunk.of_items([(record.key, record.value) for record in group], owners)
    for group in _groups(tree, Table.LEASES):
        yield SnapshotChunk(leases=[record.value for record in group])
    for block in _in_order(tree, Table.HISTORY):
        yield SnapshotChunk(undo=block)


def key_count(tree: InnerNode) -> int:
    """Return how many keys the store of a tree has."""
    count: int = tree.children[Table.ITEMS].count
    return count


def _values(tree: InnerNode, table: Table) -> _Values:
    return {record.key: record.value for record in merkle.records(tree.children[table])}


def _in_order(tree: InnerNode, table: Table) -> list[Any]:
    values = _values(tree, table)
    return [values[key] for key in sorted(values)]


def _numbered(parts: list[UserTable]) -> _Values:
    return {index.to_bytes(4): part for index, part in enumerate(parts)}


def _edits(table: int, values: _Values) -> Edits:
    return {
        key: None if value is None else Leaf.of(table, key, value) for key, value in values.items()
    }


def _changes(present: _Values, wanted: _Values) -> _Values:
    """Return the values that differ, with None for those that are gone."""
    changes: _Values = {key: None for key in present if key not in wanted}
    changes.update((key, value) for key, value in wanted.items() if present.get(key) != value)
    return changes


def _undo(changes: Iterable[Change]) -> Iterator[Undo]:
    return ((key, revision, old) for key, _, revision, old in changes)


def _blocks(undo: Iterable[Undo], start: bytes = _FIRST_HISTORY_KEY) -> _Values:
    """Divide changes into records. `start` is the key of the record with which they begin."""
    start_block, start_part = _HISTORY_KEY.unpack(start)
    blocks: _Values = {}
    for block, changes in groupby(undo, lambda change: change[1] // BLOCK_REVISIONS):
        parts: list[list[Undo]] = [[]]
        size = 0
        for change in changes:
            if size > CHUNK_BYTES or len(parts[-1]) == CHUNK_ITEMS:
                parts.append([])
                size = 0
            parts[-1].append(change)
            key, _, old = change
            size += len(key) + (len(old[0]) if old else 0)
        numbered = enumerate(parts, start_part if block == start_block else 0)
        blocks.update((_HISTORY_KEY.pack(block, index), part) for index, part in numbered)
    return blocks


def _groups(tree: InnerNode, table: Table) -> Iterator[list[Leaf]]:
    group = []
    size = 0
    for record in merkle.records(tree.children[table]):
        group.append(record)
        size += record.size_bytes
        if size > CHUNK_BYTES or len(group) == CHUNK_ITEMS:
            yield group
            group = []
            size = 0
    if group:
        yield group
