"""The protocol between clients and replicas: frames of msgpack, each after its length in 4 bytes.

Writes are numbered within a session and are sent in batches. A batch goes into the log as the bytes
that the client sent, and is decoded only when it is applied. Version 2.
"""

from __future__ import annotations

from typing import Any, Literal

import msgspec

from quorate.errors import BadMessage

VERSION = 2
FRAME_BYTES_MAX = 4 << 20
KEY_BYTES_MAX = 4 << 10
VALUE_BYTES_MAX = 512 << 10
TRANSACTION_BYTES_MAX = 1 << 20
LEASE_MS_MAX = 86_400_000
PAGE_MAX = 10_000
PAGE_BYTES = 1 << 20
"""The most items in a page of a range, and about the most bytes."""
LENGTH = 4

VOID, FULL = -1, -2
"""Results below zero: the command has no effect, now or later; or the store is full."""


class Exact(msgspec.Struct, frozen=True, array_like=True, gc=False, forbid_unknown_fields=True):
    """The base of structures in the log. Unknown fields are refused: if they were deeply nested,
    some replicas could read them, and others could not."""


class Put(Exact, frozen=True, array_like=True, tag=1, gc=False):
    """Set `key` to `value`. Result: the new revision."""

    key: bytes
    value: bytes


class Delete(Exact, frozen=True, array_like=True, tag=2, gc=False):
    """Remove `key`. Result: the new revision, or 0 if there was no such key."""

    key: bytes


class CompareAndSet(Exact, frozen=True, array_like=True, tag=3, gc=False):
    """Set `key` to `value` if it holds `expected` (None: if it is absent).

    Result: the new revision, or 0 if the key held something else.
    """

    key: bytes
    expected: bytes | None
    value: bytes


class OpenSession(Exact, frozen=True, array_like=True, tag=4, gc=False):
    """Begin the session of the batch. This is always command number 1."""


class CloseSession(Exact, frozen=True, array_like=True, tag=5, gc=False):
    """End the session of the batch: the client no longer needs the results of its commands."""


class Nothing(Exact, frozen=True, array_like=True, tag=6, gc=False):
    """Replace the command with this number, which its caller has given up. Result: that of the
    command if it was applied before; otherwise VOID, and it will never be applied."""


OWN = b"quorate/"
"""The prefix of the service's own keys. They can be written even if the store is full: a program
that deletes keys to make room may need a lock for that."""
LEASED = b"quorate/locks/", b"quorate/groups/"
"""The prefixes of keys that must be bound to a lease; otherwise a lock might never become free."""
CHANCE_BITS = 22
"""The random bits at the end of a store's number, after the millisecond in which it began."""


class Grant(Exact, frozen=True, array_like=True, tag=7, gc=False):
    """Begin a lease of `ttl_ms`. Result: its number, which was never used before."""

    ttl_ms: int


class KeepAlive(Exact, frozen=True, array_like=True, tag=8, gc=False):
    """Renew a lease for its full duration. Result: 1, or 0 if it has ended."""

    lease: int


class Revoke(Exact, frozen=True, array_like=True, tag=9, gc=False):
    """End a lease, and delete the keys that are bound to it. Result: 1, or 0 if it had ended."""

    lease: int


class PutLeased(Exact, frozen=True, array_like=True, tag=10, gc=False):
    """Set `key` to `value` until the lease ends. Result: the new revision, or 0 if the lease has
    ended."""

    key: bytes
    value: bytes
    lease: int


class Transaction(Exact, frozen=True, array_like=True, tag=11, gc=False):
    """Apply all `writes` if no key in `reads` has changed. Result: 1, or 0 if one has.

    Each read is a key and the revision of its last change (0: it was absent). They were made in
    `store` (0: in this one)."""

    reads: list[tuple[bytes, int]]
    writes: list[Put | Delete]
    store: int = 0


Command = (
    Put | Delete | CompareAndSet | OpenSession | CloseSession | Nothing
    | Grant | KeepAlive | Revoke | PutLeased | Transaction
)  # fmt: skip
KEYED = Put, Delete, CompareAndSet, PutLeased


def grows(command: Command) -> bool:
    """Whether a command may let the store grow."""
    if isinstance(command, Transaction):
        return any(map(grows, command.writes))
    return isinstance(command, Put | CompareAndSet | PutLeased)


def problem_of(command: Command) -> str:
    """What is wrong with a command; empty if it is valid."""
    if isinstance(command, Grant) and not 0 < command.ttl_ms <= LEASE_MS_MAX:
        return f"a lease lasts 1 to {LEASE_MS_MAX} ms, not {command.ttl_ms}"
    if isinstance(command, Transaction):
        if size_of(command) > TRANSACTION_BYTES_MAX:
            return f"a transaction has at most {TRANSACTION_BYTES_MAX} bytes"
        return next(filter(None, map(problem_of, command.writes)), "")
    if not isinstance(command, KEYED):
        return ""
    if not 0 < len(command.key) <= KEY_BYTES_MAX:
        return f"a key has 1 to {KEY_BYTES_MAX} bytes, not {len(command.key)}"
    if command.key.startswith(LEASED) and type(command) in (Put, CompareAndSet):
        return f"keys that begin like {command.key[:16]!r} are reserved for locks and groups"
    longest = 0 if isinstance(command, Delete) else len(command.value)
    if isinstance(command, CompareAndSet) and command.expected:
        longest = max(longest, len(command.expected))
    if longest > VALUE_BYTES_MAX:
        return f"a value has at most {VALUE_BYTES_MAX} bytes, not {longest}"
    return ""


def problem_of_bound(length: int) -> str:
    """What is wrong with the length of a key to read or watch; empty if it is valid. It may exceed
    the limit by one byte, because a range may start just after the longest key."""
    too_long = length > KEY_BYTES_MAX + 1
    return f"a key has at most {KEY_BYTES_MAX} bytes, not {length}" if too_long else ""


def size_of(command: Command) -> int:
    """How many bytes a command takes in a frame."""
    return len(_encoder.encode(command))


class Write(Exact, frozen=True, array_like=True, tag="w", gc=False):
    """Commands `first`, `first` + 1, … of a session. The client needs no more results of commands
    below `floor`. A leader refuses the batch after `expires_ms` on its own clock (0: no limit),
    which the client knows from the leader's Hello."""

    session: int
    first: int
    floor: int
    expires_ms: int
    commands: list[Command]


class Get(msgspec.Struct, frozen=True, array_like=True, tag=1, gc=False):
    """The item at `key`: (value, created, modified, version), or None."""

    key: bytes


class Range(msgspec.Struct, frozen=True, array_like=True, tag=2, gc=False):
    """A page of the items from `start` up to, but not including, `end` (b"": no end), in order, and
    at most `limit` (0: no limit): [[key, item], …], and whether there are more."""

    start: bytes
    end: bytes
    limit: int


class Query(msgspec.Struct, frozen=True, array_like=True, tag="q", gc=False):
    """Linearizable reads; `id` comes back with the answers."""

    id: int
    reads: list[Get | Range]


class Watch(msgspec.Struct, frozen=True, array_like=True, tag="v", gc=False):
    """Asks for each change to keys from `start` up to, but not including, `end` (b"": no end),
    after revision `since` of a `store` (0: any). They come as Changes with the same `id`, until
    Unwatch or the end of the connection."""

    id: int
    start: bytes
    end: bytes
    since: int
    store: int = 0


class Unwatch(msgspec.Struct, frozen=True, array_like=True, tag="u", gc=False):
    """Ends a watch."""

    id: int


class Ping(msgspec.Struct, frozen=True, array_like=True, tag="p", gc=False):
    """Asks for a Pong, which comes at once, ahead of pending answers."""


class Status(msgspec.Struct, frozen=True, array_like=True, tag="s", gc=False):
    """Asks for a Report; answered by any replica, leader or not."""


class Reconfigure(msgspec.Struct, frozen=True, array_like=True, tag="m", gc=False):
    """Changes the members: `add` a node (with addresses `peer` for replicas and `client` for
    clients), `remove` it, or let it `lead`. Answered by Done or Refused."""

    action: Literal["add", "remove", "lead"]
    node: str
    peer: str = ""
    client: str = ""


class Hello(msgspec.Struct, frozen=True, array_like=True, tag="h", gc=False):
    """The first frame each way, which all versions can read. A replica adds the reading of its
    clock, whether it leads, and if not, the leader's address for clients. A client that cannot
    reach the leader asks for a `relay`: the next frame that it gets is the leader's."""

    version: int = VERSION
    cluster: str = ""
    node: str = ""
    now_ms: int = 0
    leads: bool = False
    leader: str = ""
    relay: bool = False


class Written(msgspec.Struct, frozen=True, array_like=True, tag="W", gc=False):
    """The results of commands `first`, `first` + 1, …"""

    session: int
    first: int
    results: list[int]


class Answer(msgspec.Struct, frozen=True, array_like=True, tag="A", gc=False):
    """Results of reads `first`, `first` + 1, … of a Query, at `revision` of a `store`."""

    id: int
    first: int
    revision: int
    results: list[Any]
    store: int = 0


class Refused(msgspec.Struct, frozen=True, array_like=True, tag="R", gc=False):
    """Says that a request was refused. `id` is the Query's id or the Write's `first`, `count` the
    number of its commands, and `leader` the address to try instead.

    `reason`: "not leader", "busy" and "late" (nothing was done), "unknown" (a write may yet take
    effect: send it again under the same numbers), "session" (there is no such session, so nothing
    was done now), or what was wrong with the request.
    """

    kind: str
    id: int
    reason: str
    leader: str = ""
    count: int = 0


class Changes(msgspec.Struct, frozen=True, array_like=True, tag="V", gc=False):
    """All changes up to `revision`, in order: (key, item or None, revision of the change). With
    `reset`, changes were missed: these are all present items, or a part of them if there are
    `more`. `store` is a unique number: a later cluster may have the same name and addresses."""

    id: int
    revision: int
    reset: bool
    events: list[tuple[bytes, Any, int]]
    more: bool = False
    store: int = 0


class Pong(msgspec.Struct, frozen=True, array_like=True, tag="P", gc=False):
    """The answer to Ping, with the reading of the replica's clock."""

    now_ms: int = 0


class Done(msgspec.Struct, frozen=True, array_like=True, tag="M", gc=False):
    """The answer to Reconfigure: the change was decided."""


class Report(msgspec.Struct, frozen=True, array_like=True, tag="S", gc=False):
    """The answer to Status. `sent`: protocol messages since the replica started, by kind.
    `members`: the role of each member: voter, learner, or expected. `endpoints` and `peers`: the
    addresses of members for clients and for replicas. `clock`: seconds since 1970. `disk_free`:
    bytes for its data, or 0 if it refuses large writes for lack of space. `linked`: the members
    that it reaches, or None from an earlier version."""

    node: str
    cluster: str
    role: str
    leader: str
    ballot: str
    decided: int
    applied: int
    revision: int
    keys: int
    snapshot: int
    endpoints: dict[str, str]
    sent: dict[str, int] = {}
    members: dict[str, str] = {}
    warning: str = ""
    peers: dict[str, str] = {}
    version: str = ""
    clock: float = 0.0
    disk_free: int = 0
    clients: int = 0
    clients_max: int = 0
    linked: list[str] | None = None

    @property
    def leads(self) -> bool:
        """Whether this replica leads, under any protocol's name for it."""
        return self.role in ("leader", "primary")


FromClient = Hello | Write | Query | Watch | Unwatch | Ping | Status | Reconfigure
FromServer = Hello | Written | Answer | Changes | Refused | Pong | Done | Report

Asked = list[Write | Query]
"""The requests in one operation of a Byzantine cluster's client; `Told` are their answers."""
Told = list[Written | Answer | Refused]

_encoder = msgspec.msgpack.Encoder()
encode_body = _encoder.encode


def encode(message: Any) -> bytes:
    """A whole frame."""
    body = _encoder.encode(message)
    return len(body).to_bytes(LENGTH, "big") + body


class Frames:
    """Splits a byte stream into frame bodies. Raises BadMessage if a frame is too long."""

    def __init__(self, bytes_max: int = FRAME_BYTES_MAX) -> None:
        self._bytes_max = bytes_max
        self._rest = bytearray()
        self._needed = 0

    @property
    def kept_bytes(self) -> int:
        """How many bytes of an incomplete frame have arrived."""
        return len(self._rest)

    def feed(self, data: bytes) -> list[bytes]:
        """The bodies that are complete once `data` has arrived."""
        if self._rest:
            self._rest += data
            if len(self._rest) < self._needed:
                return []
            data, self._rest = bytes(self._rest), bytearray()
        at, end, bodies = 0, len(data), []
        while (body := at + LENGTH) <= end:
            length = int.from_bytes(data[at:body], "big")
            if length > self._bytes_max:
                raise BadMessage(f"a frame of {length} bytes, with a limit of {self._bytes_max}")
            if body + length > end:
                self._needed = LENGTH + length
                break
            at = body + length
            bodies.append(data[body:at])
        else:
            self._needed = LENGTH
        if at < end:
            self._rest = bytearray(data[at:])
        return bodies
