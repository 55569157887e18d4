"""The replicated store: keys with revisions, and sessions that apply each command exactly once.

It depends only on the log: not on clocks, random numbers or the order of hashes. Its time is the
time that leaders write into the log. Sessions follow Ongaro, Consensus (thesis) 2014, section 6.3.
"""

from __future__ import annotations

import contextlib
import zlib
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from itertools import takewhile
from typing import Any

import msgspec
from sortedcontainers import SortedDict

from quorate.service.api.errors import Code, Overloaded, error_for
from quorate.service.api.messages import (
    PAGE_BYTES,
    PAGE_MAX,
    RESERVED_PREFIX,
    STORE_ID_RANDOM_BITS,
    CloseSession,
    CompareAndSet,
    Delete,
    Get,
    Grant,
    KeepAlive,
    NoOp,
    OpenSession,
    Put,
    PutLeased,
    Range,
    Result,
    Revoke,
    Transaction,
    Write,
    WriteResult,
)
from quorate.service.store.cursor import Copy, Item, Piece, Pieces, copied
from quorate.service.store.log_entry import ANEW, CLOSED

SESSION_MS, CLOSED_MS = 600_000, 60_000
"""How long a session must be unused before it may be dropped if there are many sessions; and how
long ago clients must have closed those that are dropped if there are very many."""
SUCCEEDED = WriteResult(True)
FAILED = WriteResult(False)
SESSIONS_MAX = 10_000
STORE_BYTES_MAX = 4 << 30
HISTORY_MAX = 10_000
HISTORY_BYTES_MAX = 64 << 20


class Session(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """The results that a client may still ask for, by the number of the command. It no longer needs
    those below `floor`. If clients are authenticated, only the `owner` can use the session."""

    used_ms: int
    floor: int = 1
    results: dict[int, Result] = msgspec.field(default_factory=dict)
    owner: str = ""


class Lease(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """A lease on keys, which are deleted when the store's time reaches `expires_ms`."""

    ttl_ms: int
    expires_ms: int
    keys: list[bytes] = msgspec.field(default_factory=list)


Change = tuple[bytes, Item | None, int]
"""A key, its new item (None: deleted), and the revision of the change."""


class Head(msgspec.Struct, array_like=True, forbid_unknown_fields=True):
    """A snapshot without its items."""

    slot: int
    revision: int
    now_ms: int
    digest: int
    members: bytes
    sessions: list[tuple[int, Session]]
    granted: int = 0
    leases: list[tuple[int, Lease]] = []
    store: int = 0


class StateMachine:
    """Applies commands in log order. `slot` is the last slot applied."""

    def __init__(self) -> None:
        self.slot = self.revision = self.now_ms = 0
        self.members = b""  # the latest in the log
        self.store = 0  # identifies the store: from the first entry of the log
        self.bytes, self.bytes_max = 0, STORE_BYTES_MAX  # of keys and values
        self.digest = 0  # of all items: the same on each replica at the same slot
        self.copies: list[Copy] = []
        self.history: deque[Change] = deque()  # the latest changes, for watches
        self._history_bytes = 0
        self.forgotten = 0  # `history` is complete after this revision
        self.granted = 0
        self.next_expiry_ms = 0  # no lease ends earlier; 0: none ends
        self._leases: dict[int, Lease] = {}
        self._lease_of: dict[bytes, int] = {}
        self._items: Any = SortedDict()
        self._sessions: dict[int, Session] = {}  # in order of last use, oldest first
        self._apply: dict[type, Callable[[Any], Result]] = {
            Put: self._put,
            Delete: self._delete,
            CompareAndSet: self._compare_and_set,
            NoOp: lambda _: Code.ABANDONED,
            OpenSession: lambda _: SUCCEEDED,
            CloseSession: lambda _: SUCCEEDED,
            Grant: self._grant,
            KeepAlive: self._keep_alive,
            Revoke: lambda command: self._end_lease(command.lease),
            PutLeased: self._put_leased,
            Transaction: self._transact,
        }

    def __len__(self) -> int:
        return len(self._items)

    def write(self, batch: Write, owner: str = "") -> list[Result]:
        """Apply a batch. Raises RequestFailed if its session is unknown or cannot begin."""
        session = self._sessions.pop(batch.session, None)
        if session is None:
            if batch.first != 1 or type(batch.commands[0]) is not OpenSession:
                raise error_for(Code.SESSION_EXPIRED, "there is no such session")
            if not self._has_room():
                raise Overloaded("there are too many sessions")
            session = Session(self.now_ms, owner=owner)
        self._sessions[batch.session] = session  # now the most recently used
        if session.owner != owner:
            raise error_for(Code.SESSION_EXPIRED, "there is no such session")
        session.used_ms = self.now_ms
        known = session.results
        if batch.floor > session.floor:
            session.floor = batch.floor
            for number in [n for n in known if n < batch.floor]:
                del known[number]
        results = []
        for number, command in enumerate(batch.commands, batch.first):
            result = known.get(number, Code.ABANDONED if number < session.floor else None)
            if result is None:
                result = known[number] = self._apply[type(command)](command)
            results.append(result)
        if type(batch.commands[-1]) is CloseSession:  # kept: a late request must not reopen it
            session.floor, session.results = batch.first + len(batch.commands), {}
        return results

    def _has_room(self) -> bool:
        """Whether another session can begin. May drop the least recently used one."""
        if len(self._sessions) < SESSIONS_MAX:
            return True
        oldest, few = next(iter(self._sessions)), len(self._sessions) < 10 * SESSIONS_MAX
        if self._sessions[oldest].used_ms + SESSION_MS > self.now_ms and (few or self.now_ms):
            return few  # with PBFT no time passes: there the oldest one is dropped
        del self._sessions[oldest]
        return True

    def _set(self, key: bytes, item: Item | None) -> None:
        """Replace or delete the item at `key`. All changes are made here."""
        old = self._items.get(key)
        if (lease := self._lease_of.pop(key, None)) is not None:
            (keys := self._leases[lease].keys).remove(key)
            if item is None and not keys:
                del self._leases[lease]  # so that its holder learns that the key is lost
        for copy in self.copies:
            copy.changes(key, old)
        size = length = len(key)
        seed = zlib.crc32(key) ^ length
        if old is not None:
            self.bytes -= length + len(old[0])
            self.digest ^= _digest(seed, old)
        if item is None:
            del self._items[key]
        else:
            self._items[key] = item
            size += len(item[0])
            self.bytes += size
            self.digest ^= _digest(seed, item)
        self.history.append((key, item, self.revision))
        self._history_bytes += size
        while len(self.history) > HISTORY_MAX or self._history_bytes > HISTORY_BYTES_MAX:
            forgotten, value, self.forgotten = self.history.popleft()
            self._history_bytes -= len(forgotten) + (len(value[0]) if value else 0)

    def _put(self, command: Put | CompareAndSet | PutLeased) -> Result:
        room = self.bytes <= self.bytes_max or command.key.startswith(RESERVED_PREFIX)
        return self._bind(command) if room else Code.STORE_FULL

    def _bind(self, command: Put | CompareAndSet | PutLeased) -> Result:
        self.revision += 1
        old = self._items.get(command.key)
        created, version = (self.revision, 1) if old is None else (old[1], old[3] + 1)
        self._set(command.key, (command.value, created, self.revision, version))
        return WriteResult(True, self.revision)

    def _delete(self, command: Delete) -> Result:
        if command.key not in self._items:
            return FAILED
        self.revision += 1
        self._set(command.key, None)
        return WriteResult(True, self.revision)

    def _compare_and_set(self, command: CompareAndSet) -> Result:
        held, *_ = self._items.get(command.key) or (None,)
        return self._put(command) if held == command.expected else FAILED

    def _transact(self, command: Transaction) -> Result:
        if command.store_id not in (0, self.store):
            return FAILED  # the reads were from another store
        for key, revision in command.reads:
            item = self._items.get(key)
            if revision != (0 if item is None else item[2]):
                return FAILED
        if self.bytes > self.bytes_max and any(type(write) is Put for write in command.writes):
            return Code.STORE_FULL
        before = self.revision
        for write in command.writes:
            self._bind(write) if type(write) is Put else self._delete(write)  # type: ignore[arg-type]
        return self._result_since(before)

    def _result_since(self, before: int) -> WriteResult:
        return WriteResult(True, self.revision) if self.revision > before else SUCCEEDED

    # Leases. The store's time comes from the log, and stands still while there is no leader.

    def advance(self, now_ms: int, origin: int = 0, number: int | str = 0) -> None:
        """Set the time as told by the entry `number` of the leader with the number `origin`.
        Deletes expired leases and their keys."""
        self.store = self.store or origin
        self.now_ms = max(self.now_ms, now_ms)
        if number == ANEW:
            least = max(self.store, self.granted) + (
                1 << STORE_ID_RANDOM_BITS
            )  # if the clock was set back
            self.store = self.granted = max(least, origin)
        elif number == CLOSED:  # those that are open have results
            until, all = self.now_ms - CLOSED_MS, self._sessions.items()
            self._sessions = {id: it for id, it in all if it.results or it.used_ms > until}
        if 0 < self.next_expiry_ms <= self.now_ms:
            for number in [n for n, each in self._leases.items() if each.expires_ms <= self.now_ms]:
                self._end_lease(number)
            self._find_next_expiry()

    def _find_next_expiry(self) -> None:
        self.next_expiry_ms = min((each.expires_ms for each in self._leases.values()), default=0)

    def _grant(self, command: Grant) -> Result:
        self.granted = (self.granted or self.store) + 1  # unique among all stores
        expires_ms = self.now_ms + command.ttl_ms
        self._leases[self.granted] = Lease(command.ttl_ms, expires_ms)
        self.next_expiry_ms = min(self.next_expiry_ms or expires_ms, expires_ms)
        return WriteResult(True, lease=self.granted)

    def _keep_alive(self, command: KeepAlive) -> Result:
        lease = self._leases.get(command.lease)
        if lease is None:
            return FAILED
        lease.expires_ms = self.now_ms + lease.ttl_ms
        return SUCCEEDED

    def _end_lease(self, number: int) -> Result:
        lease = self._leases.pop(number, None)
        if lease is None:
            return FAILED
        before = self.revision
        for key in lease.keys:  # removing them from the list one by one would be slow
            del self._lease_of[key]
            self._delete(Delete(key))
        return self._result_since(before)

    def _put_leased(self, command: PutLeased) -> Result:
        lease = self._leases.get(command.lease)
        if lease is None:
            return FAILED
        result = self._put(command)
        if result is not Code.STORE_FULL:
            lease.keys.append(command.key)
            self._lease_of[command.key] = command.lease
        return result

    # Reads.

    def changes(self, start: bytes, end: bytes, since: int) -> list[Change] | None:
        """The changes to a range of keys since a revision. None if some are forgotten, or the
        revision is of another store."""
        if not self.forgotten <= since <= self.revision:
            return None
        news = list(takewhile(lambda change: change[2] > since, reversed(self.history)))
        return [c for c in reversed(news) if c[0] >= start and (not end or c[0] < end)]

    def items(self, start: bytes, end: bytes) -> Iterator[tuple[bytes, Item]]:
        """The items from `start` up to, but not including, `end` (b"": no end), in order."""
        for key in self._items.irange(start, end or None, (True, False)):
            yield key, self._items[key]

    def read(
        self, query: Get | Range, page_bytes: int = PAGE_BYTES
    ) -> Item | tuple[Piece, bool] | None:
        """The item at a key; or a page of a range, and whether there are more items."""
        if type(query) is Get:
            item: Item | None = self._items.get(query.key)
            return item
        assert type(query) is Range
        most, room = min(query.limit or PAGE_MAX, PAGE_MAX), page_bytes
        page: Piece = []
        for key, found in self.items(query.start, query.end):
            if len(page) == most or room <= 0:
                return page, True
            page.append((key, found))
            room -= len(key) + len(found[0])
        return page, False

    # Snapshots.

    @contextlib.contextmanager
    def snapshot(self) -> Iterator[tuple[Head, Iterator[Piece]]]:
        """A snapshot of the state: its head, and its items in pieces, which can be read while the
        store keeps changing."""
        sessions = [
            (id, msgspec.structs.replace(session, results=dict(session.results)))
            for id, session in self._sessions.items()
        ]
        leases = [
            (number, msgspec.structs.replace(lease, keys=list(lease.keys)))
            for number, lease in self._leases.items()
        ]
        head = Head(
            slot=self.slot, revision=self.revision, now_ms=self.now_ms, digest=self.digest,
            members=self.members, sessions=sessions, granted=self.granted, leases=leases,
            store=self.store,
        )  # fmt: skip
        with self.copied() as pieces:
            yield head, pieces

    def copied(self, start: bytes = b"", end: bytes = b"") -> Pieces:
        """A snapshot of a range of items, in pieces, while the store keeps changing."""
        return copied(self._items, self.copies, start, end)

    @classmethod
    def restored(cls, head: Head, pieces: Iterable[Piece]) -> StateMachine:
        """Restore the state from a snapshot."""
        machine = cls.without_items(head)
        for piece in pieces:
            machine.add(piece)
        machine.complete()
        return machine

    @classmethod
    def without_items(cls, head: Head) -> StateMachine:
        """Begin to restore a snapshot. Then call `add` for each piece, and finally `complete`."""
        machine = cls()
        machine.slot, machine.revision, machine.now_ms = head.slot, head.revision, head.now_ms
        machine.members, machine.digest, machine.store = head.members, head.digest, head.store
        machine._sessions, machine._leases = dict(head.sessions), dict(head.leases)
        machine._lease_of = {key: n for n, lease in head.leases for key in lease.keys}
        machine.granted, machine.forgotten = head.granted, head.revision
        machine._find_next_expiry()
        machine._items = {}  # sorting once at the end is faster
        return machine

    def add(self, piece: Piece) -> None:
        """Add a piece of a snapshot that is being restored."""
        self._items.update(piece)
        self.bytes += sum(len(key) + len(item[0]) for key, item in piece)

    def to_bytes(self) -> bytes:
        """The state as one value, for protocols that store it themselves."""
        with self.snapshot() as (head, pieces):
            return encode((head, list(pieces)))

    @classmethod
    def from_bytes(cls, state: bytes) -> StateMachine:
        """Restore the state from the result of `to_bytes`."""
        return cls.restored(*_whole.decode(state))

    def complete(self) -> None:
        """End the restoration, after all pieces have been added."""
        self._items = SortedDict(self._items)


def _digest(seed: int, item: Item) -> int:
    """The digest of an item. `seed` is the checksum of its key."""
    return (zlib.crc32(item[0], seed) + 1) * (item[2] * 0x9E3779B97F4A7C15 + 1) & 0xFFFFFFFFFFFFFFFF


encode = msgspec.msgpack.Encoder().encode
decode_head = msgspec.msgpack.Decoder(Head).decode
"""Decodes the first record of a snapshot."""
decode_piece = msgspec.msgpack.Decoder(Piece).decode
"""Decodes any other record of a snapshot."""
_whole = msgspec.msgpack.Decoder(tuple[Head, list[Piece]])
