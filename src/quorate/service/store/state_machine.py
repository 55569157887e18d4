"""The replicated state machine: it applies commands to keys, leases and sessions.

Its state depends only on the log: not on clocks, random numbers or the order of hashes. Its time is
the time that leaders write into the log.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import msgspec

from quorate.service.api import messages, store_ids
from quorate.service.api.errors import Code, RequestFailed
from quorate.service.api.messages import Result
from quorate.service.api.results import WriteResult
from quorate.service.store.cursor import Chunk, StoredItem
from quorate.service.store.keyspace import Keyspace
from quorate.service.store.leases import Lease, Leases
from quorate.service.store.log_entry import Entry, EntryKind, Stamp
from quorate.service.store.sessions import Session, Sessions

STORE_BYTES_MAX = 4 << 30

_SUCCEEDED = WriteResult(succeeded=True)
_FAILED = WriteResult(succeeded=False)


class Header(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """The first part of a snapshot: everything but the items, which follow in chunks."""

    slot: int
    revision: int
    now_ms: int
    digest: int
    members: bytes
    sessions: list[tuple[int, Session]]
    last_lease_id: int
    leases: list[tuple[int, Lease]]
    store_id: int
    stamp: Stamp


class StateMachine:
    """Applies commands in log order.

    Attributes:
        slot: The last slot of the log that was applied. The caller advances it.
        members: The latest members in the log, encoded. They are here to be part of snapshots.
        now_ms: The store's time.
        stamp: How it was measured, unless leases may have been renewed since.
        store_id: Tells this store from any other, including its restored copies.
        quota_bytes: The size of keys and values beyond which the store may not grow.
    """

    def __init__(self) -> None:
        self.slot = 0
        self.members = b""
        self.now_ms = 0
        self.stamp = Stamp()
        self.store_id = 0
        self.quota_bytes = STORE_BYTES_MAX
        self.keyspace = Keyspace()
        self.leases = Leases()
        self.sessions = Sessions()

    @property
    def revision(self) -> int:
        """The revision of the latest change to a key."""
        return self.keyspace.revision

    def apply(self, entry: Entry) -> list[list[Result] | RequestFailed]:
        """Apply an entry of the log. Returns the results of each batch, or why it had no effect."""
        self.store_id = self.store_id or entry.origin
        if entry.stamp.slot == self.slot:
            self.now_ms = max(self.now_ms, entry.now_ms)
            self.stamp = entry.stamp
        elif entry.batches:
            self.stamp = Stamp()
        if entry.kind is EntryKind.NEW_STORE_ID:
            self._change_store_id(entry.origin)
        elif entry.kind is EntryKind.PURGE_SESSIONS:
            self.sessions.purge_closed(self.now_ms)
        for key in self.leases.expire(self.now_ms):
            self.keyspace.delete(key)
        outcomes: list[list[Result] | RequestFailed] = []
        for batch in entry.batches:
            try:
                outcomes.append(self.write(batch))
            except RequestFailed as error:
                outcomes.append(error)
        return outcomes

    def _change_store_id(self, origin: int) -> None:
        self._set_store_id(store_ids.id_of_copy(self.store_id, self.revision, origin))

    def _set_store_id(self, store_id: int) -> None:
        self.store_id = store_id
        self.leases.last_id = max(self.leases.last_id, store_id)

    def start_afresh(self, origin: int) -> None:
        """Turn a backup into a store of its own. It keeps the keys, but ends the sessions, locks
        and group memberships, whose owners have gone on without it."""
        self._change_store_id(origin)
        self.sessions = Sessions()
        self.stamp = Stamp()  # other leases go on with the time that they had left
        for lease_id, lease in self.leases.snapshot():
            if any(key.startswith(messages.LEASED_PREFIXES) for key in lease.keys):
                self._execute(messages.Revoke(lease_id))

    def write(self, batch: messages.Write, owner: str = "") -> list[Result]:
        """Apply a valid batch of commands, each at most once, and return their results.

        Raises:
            RequestFailed: If its session is unknown, is not `owner`'s, or cannot begin.
        """
        return self.sessions.execute_once(batch, owner, self.now_ms, self._execute)

    def read(
        self, query: messages.Get | messages.Range, page_bytes: int = messages.PAGE_BYTES
    ) -> StoredItem | tuple[Chunk, bool] | None:
        """The item at a key; or a page of a range, and whether more items follow."""
        if isinstance(query, messages.Get):
            return self.keyspace.get(query.key)
        return self.keyspace.page(query, page_bytes)

    # Commands.

    def _execute(self, command: messages.Command) -> Result:
        return _EXECUTORS[type(command)](self, command)

    def _put(self, command: messages.Put | messages.CompareAndSet | messages.PutLeased) -> Result:
        full = self.keyspace.size_bytes > self.quota_bytes
        if full and not command.key.startswith(messages.RESERVED_PREFIX):
            return Code.STORE_FULL
        self.leases.detach(command.key, deleted=False)
        return WriteResult(True, self.keyspace.put(command.key, command.value))

    def _delete(self, command: messages.Delete) -> Result:
        if not self.keyspace.delete(command.key):
            return _FAILED
        self.leases.detach(command.key, deleted=True)
        return WriteResult(True, self.revision)

    def _compare_and_set(self, command: messages.CompareAndSet) -> Result:
        item = self.keyspace.get(command.key)
        value = None if item is None else item[0]
        return self._put(command) if value == command.expected else _FAILED

    def _transact(self, command: messages.Transaction) -> Result:
        if command.store_id not in (0, self.store_id):
            return _FAILED  # its reads were from another store
        for key, mod_revision in command.reads:
            item = self.keyspace.get(key)
            if mod_revision != (0 if item is None else item[2]):
                return _FAILED
        # The quota is checked once, because the writes must take effect together or not at all.
        if self.keyspace.size_bytes > self.quota_bytes and messages.may_grow_store(command):
            return Code.STORE_FULL
        before = self.revision
        for write in command.writes:
            if isinstance(write, messages.Put):
                self.leases.detach(write.key, deleted=False)
                self.keyspace.put(write.key, write.value)
            else:
                self._delete(write)
        return self._succeeded_since(before)

    def _grant(self, command: messages.Grant) -> Result:
        lease = self.leases.grant(command.ttl_ms, self.now_ms, self.store_id)
        return WriteResult(True, lease=lease)

    def _keep_alive(self, command: messages.KeepAlive) -> Result:
        if command.lease not in self.leases:
            return _FAILED
        self.leases.keep_alive(command.lease, self.now_ms)
        return _SUCCEEDED

    def _revoke(self, command: messages.Revoke) -> Result:
        if command.lease not in self.leases:
            return _FAILED
        before = self.revision
        for key in self.leases.revoke(command.lease):
            self.keyspace.delete(key)
        return self._succeeded_since(before)

    def _put_leased(self, command: messages.PutLeased) -> Result:
        if command.lease not in self.leases:
            return _FAILED
        result = self._put(command)
        if result is not Code.STORE_FULL:
            self.leases.attach(command.key, command.lease)
        return result

    def _raise_tokens(self, command: messages.RaiseTokens) -> Result:
        self._set_store_id(store_ids.id_above(self.store_id, command.above))
        return _SUCCEEDED

    def _succeeded_since(self, revision: int) -> Result:
        """The result of a command that may have changed keys since `revision`."""
        return WriteResult(True, self.revision) if self.revision > revision else _SUCCEEDED

    # Snapshots.

    @contextlib.contextmanager
    def snapshot(self) -> Iterator[tuple[Header, Iterator[Chunk]]]:
        """The state as it is now. The chunks can be read while the store keeps changing."""
        header = Header(
            slot=self.slot,
            revision=self.revision,
            now_ms=self.now_ms,
            digest=self.keyspace.digest,
            members=self.members,
            sessions=self.sessions.snapshot(),
            last_lease_id=self.leases.last_id,
            leases=self.leases.snapshot(),
            store_id=self.store_id,
            stamp=self.stamp,
        )
        with self.keyspace.cursor() as chunks:
            yield header, chunks

    @staticmethod
    def restored(header: Header, chunks: Iterable[Chunk]) -> StateMachine:
        """The state in a snapshot."""
        restorer = Restorer(header)
        for chunk in chunks:
            restorer.add(chunk)
        return restorer.finish()

    def install(self, other: StateMachine) -> None:
        """Take over a restored state, so that all who hold this object see it. Open cursors go on
        reading the former keyspace."""
        vars(self).update(vars(other))

    def to_bytes(self) -> bytes:
        """The state as one value, for protocols that store it themselves."""
        with self.snapshot() as (header, chunks):
            return encode((header, list(chunks)))

    @staticmethod
    def from_bytes(state: bytes) -> StateMachine:
        """The state in the result of `to_bytes`."""
        return StateMachine.restored(*_decode_state(state))


_EXECUTORS: dict[type, Callable[[StateMachine, Any], Result]] = {
    messages.Put: StateMachine._put,
    messages.Delete: StateMachine._delete,
    messages.CompareAndSet: StateMachine._compare_and_set,
    messages.Transaction: StateMachine._transact,
    messages.Grant: StateMachine._grant,
    messages.KeepAlive: StateMachine._keep_alive,
    messages.Revoke: StateMachine._revoke,
    messages.PutLeased: StateMachine._put_leased,
    messages.RaiseTokens: StateMachine._raise_tokens,
    # These three matter only to the session, which has dealt with them.
    messages.OpenSession: lambda *_: _SUCCEEDED,
    messages.CloseSession: lambda *_: _SUCCEEDED,
    messages.NoOp: lambda *_: Code.ABANDONED,
}


class Restorer:
    """Builds a state machine from a snapshot whose chunks arrive one by one."""

    def __init__(self, header: Header) -> None:
        self._header = header
        self._items: dict[bytes, StoredItem] = {}  # sorting once at the end is faster
        self._size_bytes = 0

    def add(self, chunk: Chunk) -> None:
        """Take the next chunk."""
        self._items.update(chunk)
        self._size_bytes += sum(len(key) + len(item[0]) for key, item in chunk)

    def finish(self) -> StateMachine:
        """The state, after all chunks have been added."""
        header = self._header
        machine = StateMachine()
        machine.slot = header.slot
        machine.members = header.members
        machine.now_ms = header.now_ms
        machine.stamp = header.stamp
        machine.store_id = header.store_id
        machine.keyspace = Keyspace(
            self._items, revision=header.revision, size_bytes=self._size_bytes, digest=header.digest
        )
        machine.leases = Leases(header.leases, header.last_lease_id)
        machine.sessions = Sessions(header.sessions)
        return machine


encode = msgspec.msgpack.Encoder().encode
"""Encodes the header or a chunk of a snapshot."""
decode_header = msgspec.msgpack.Decoder(Header).decode
decode_chunk = msgspec.msgpack.Decoder(Chunk).decode
_decode_state = msgspec.msgpack.Decoder(tuple[Header, list[Chunk]]).decode
