"""The protocol between clients and replicas: frames of msgpack, each after its length in 4 bytes.

Writes are numbered within a session and are sent in batches. A batch goes into the log as the bytes
that the client sent, and is decoded only when it is applied. Version 3.
"""

from __future__ import annotations

import enum
import re
from collections.abc import Iterator
from typing import Any
from urllib.parse import quote

import msgspec

from quorate._util.redaction import Redacted
from quorate.errors import BadMessage
from quorate.service.api import users
from quorate.service.api.auth_tokens import HASH_PATTERN
from quorate.service.api.errors import Code, InvalidArgument, ServiceError, error_for
from quorate.service.api.results import WriteResult
from quorate.service.api.store_ids import RAISED_TOKEN_MAX

VERSION = 3
FRAME_BYTES_MAX = 4 << 20
KEY_BYTES_MAX = 4 << 10
VALUE_BYTES_MAX = 512 << 10
TRANSACTION_BYTES_MAX = (1 << 20) + (16 << 10)
"""Enough to compare a key with one value of the greatest size, and set it to another."""
TRANSACTION_DEPTH_MAX = 8
KEYS_MAX = 10_000
"""The most keys that one command may touch, and that one lease may have. Replicas answer nobody
while they apply a command."""
OPERATIONS_MAX = 2 * KEYS_MAX
"""The most commands, comparisons and operations in a Write, and the most reads in a Query."""
LEASE_MS_MAX = 3650 * 86_400_000
LEASE_ID_MAX = (1 << 63) - 1
LISTED_LEASES_MAX = 100_000
EXPIRES_MAX = 1 << 36
QUOTA_BYTES_MAX = 1 << 50
HISTORY_CHANGES_MAX = 250_000
"""The longest history that can be set. A read of the past scans all changes since."""
SEQUENCE_DIGITS = 16
"""The length of the suffix that a sequential Put adds to its key."""
COMMAND_NUMBER_MAX = 1 << 62
PAGE_MAX = 10_000
"""The most items in a page of a range."""
PAGE_BYTES = 1 << 20
"""About the most bytes in a page of a range, and in the items of a command's result."""
NO_REVISION = -1
"""The `since` of a watch that begins with a snapshot of all items."""
LENGTH_BYTES = 4
"""The size of the length that precedes each frame."""

RESERVED_PREFIX = b"quorate/"
"""The prefix of the service's own keys. They can be written even if the store is full: a program
that deletes keys to make room may need a lock for that."""
LEASED_PREFIXES = b"quorate/locks/", b"quorate/groups/"
"""The prefixes of keys that must be bound to a lease; otherwise a lock might never become free."""
STATUS_PREFIX = b"quorate/status/"
"""The prefix of the records about outboxes and transactions in doubt."""
LANES_PREFIX = b"quorate/lanes/"
"""The prefix of the decisions of transactions across databases."""
NAMED_PREFIXES = *LEASED_PREFIXES, b"quorate/jobs/", STATUS_PREFIX, LANES_PREFIX
"""The prefixes that are followed by the quoted name of a lock, group or job."""
NAME_PATTERN = r"\A\w[\w.@:-]{0,63}\Z"
"""The names of users and roles."""


def lock_right_prefixes(name_prefix: str) -> list[bytes]:
    """The prefixes of the keys of all locks, groups and jobs whose names begin like this."""
    quoted = quote(name_prefix, safe="").encode()
    return [namespace + quoted for namespace in NAMED_PREFIXES]


class StrictStruct(
    msgspec.Struct,
    frozen=True,
    array_like=True,
    gc=False,
    forbid_unknown_fields=True,
    omit_defaults=True,
):
    """The base of structures in the log. Unknown fields are refused: if they were deeply nested,
    some replicas could read them, and others could not."""


class Put(StrictStruct, frozen=True, tag=1):
    """Set `key` to `value`.

    Attributes:
        key: The key.
        value: The value.
        lease: The lease with which the key ends; 0 for none.
        ttl_ms: Instead of `lease`: grant a lease for the key, which ends with its last key.
        previous: Return the item that is replaced.
        sequential: Append the new revision to the key; see `sequential_key`. The keys with one
            prefix then sort in the order of their creation, and the result has the `position`.
        store_id: As in Txn.
        keep_value: Keep the key's value. Fails with Code.KEY_NOT_FOUND if there is no such key.
        keep_lease: The same for its lease.
        guest: As in Revoke, for `lease`.
    """

    key: bytes
    value: bytes
    lease: int = 0
    ttl_ms: int = 0
    previous: bool = False
    sequential: bool = False
    store_id: int = 0
    keep_value: bool = False
    keep_lease: bool = False
    guest: bool = False


def sequential_key(prefix: bytes, revision: int) -> bytes:
    """The key that a sequential Put of `prefix` has created at `revision`."""
    return b"%s%0*x" % (prefix, SEQUENCE_DIGITS, revision)


class Delete(StrictStruct, frozen=True, tag=2):
    """Remove a key or a range of keys. Succeeds if there was one.

    Attributes:
        key: The key, or the start of the range.
        end: None for one key. Otherwise the key after the range, or b"" for no end.
        previous: Return the items that are removed.
        limit: Remove only this many, the first ones; 0 for all.
        store_id: As in Txn.
    """

    key: bytes
    end: bytes | None = None
    previous: bool = False
    limit: int = 0
    store_id: int = 0


class Range(StrictStruct, frozen=True, tag=3):
    """Read a page of a range, in a Query or a Txn. The result is a RangeResult.

    Attributes:
        start: The first key.
        end: The key after the range, or b"" for no end.
        limit: The most items; 0 for as many as fit.
        revision: Read the store as it was then; None for now.
        reverse: Begin with the last key.
        count_only: Return the number of keys, and no items.
        counted: Return the number of keys in the whole range, as well as the items.
    """

    start: bytes
    end: bytes
    limit: int = 0
    revision: int | None = None
    reverse: bool = False
    count_only: bool = False
    counted: bool = False

    def after(self, key: bytes) -> Range:
        """The rest of the range, after a page that has ended with this key."""
        if self.reverse:
            return msgspec.structs.replace(self, end=key)
        return msgspec.structs.replace(self, start=key + b"\0")


class Target(enum.IntEnum):
    """The field of an item that is compared. The numbers are its positions in a stored item."""

    VALUE = 0
    CREATE_REVISION = 1
    MOD_REVISION = 2
    VERSION = 3
    LEASE = 4


class Relation(enum.IntEnum):
    """How a field must relate to the operand of a comparison."""

    EQUAL = 0
    NOT_EQUAL = 1
    LESS = 2
    GREATER = 3
    LESS_OR_EQUAL = 4
    GREATER_OR_EQUAL = 5


class Compare(StrictStruct, frozen=True):
    """A condition on a key, or on every key of a range (`end` is as in Delete).

    If there is no such key, any comparison of the value is false, and the other fields are 0.
    """

    key: bytes
    target: Target
    relation: Relation
    operand: int | bytes
    end: bytes | None = None


class Txn(StrictStruct, frozen=True, tag=11):
    """Apply the operations in `success` if all comparisons hold, otherwise those in `failure`.

    All comparisons, also nested ones, see the store as it was before the command. Operations see
    the effects of earlier ones, and all changes have one revision. If `store_id` is not 0, any
    other store refuses the command with Code.WRONG_STORE.
    """

    compares: list[Compare]
    success: list[Put | Delete | Range | Txn]
    failure: list[Put | Delete | Range | Txn] = []
    store_id: int = 0


Operation = Put | Delete | Range | Txn
"""A step of a transaction, from a method of `Key` or `KeyRange`, or from `nested_txn`."""


def compare_and_set(key: bytes, expected: bytes | None, value: bytes) -> Txn:
    """The command that sets `key` to `value` if it holds `expected` (None: if it is absent)."""
    if expected is None:
        compare = Compare(key, Target.VERSION, Relation.EQUAL, 0)
    else:
        compare = Compare(key, Target.VALUE, Relation.EQUAL, expected)
    # Only the value is replaced. Otherwise, incrementing a counter that was put with a time to live
    # would make the counter permanent.
    return Txn([compare], [Put(key, value, keep_lease=expected is not None)])


class OpenSession(StrictStruct, frozen=True, tag=4):
    """Begin the session of the batch. This is always command number 1."""


class CloseSession(StrictStruct, frozen=True, tag=5):
    """End the session of the batch: the client no longer needs the results of its commands."""


class NoOp(StrictStruct, frozen=True, tag=6):
    """Replace the command with this number, which its caller has given up. The result is that of
    the command if it was applied before; otherwise Code.ABANDONED, and it never will be."""


class Grant(StrictStruct, frozen=True, tag=7):
    """Begin a lease of `ttl_ms`. The result has its id, which was never used before.

    With `ends_with_keys`, it ends when it loses its last key, so that its holder learns of that.

    A guest may choose the `id`, which fails with Code.LEASE_EXISTS while it is in use. Only guests
    can renew such a lease: otherwise, a lock's holder might take it for its own, which has ended.
    """

    ttl_ms: int
    ends_with_keys: bool = False
    id: int = 0


class KeepAlive(StrictStruct, frozen=True, tag=8):
    """Renew a lease for its full duration. Succeeds unless it has ended. `guest` is as in Revoke;
    the result for a guest has `granted_ms`."""

    lease: int
    guest: bool = False


class Revoke(StrictStruct, frozen=True, tag=9):
    """End a lease, and delete the keys that are bound to it. Succeeds unless it had ended.

    A `guest` is a client of another protocol, which knows nothing of locks and jobs. Its command
    fails with Code.RESERVED_LEASE if the lease has a key with RESERVED_PREFIX.
    """

    lease: int
    guest: bool = False


class TimeToLive(StrictStruct, frozen=True, tag=12):
    """Ask how long a lease has left. Succeeds unless it has ended. This goes through the log
    because the store's time is only as recent as the latest entry. With `keys`, the result's
    `previous` has the lease's items, without their values."""

    lease: int
    keys: bool = False


class Compact(StrictStruct, frozen=True, tag=13):
    """Forget the history before `revision`, which can still be read. With `keep_changes`, a watch
    can also still get the changes that made it. Succeeds unless that was done before."""

    revision: int
    keep_changes: bool = False


class LeaveRevisionZero(StrictStruct, frozen=True, tag=15):
    """Move a store that has never changed to revision 1, where etcd's begins: to etcd's clients,
    revision 0 means "now". Any other store stays as it is."""


class SetLimits(StrictStruct, frozen=True, tag=14):
    """Change the limits of the store that are not None; see StoreInfo."""

    quota_bytes: int | None = None
    history_changes: int | None = None
    history_bytes: int | None = None


class RaiseTokens(StrictStruct, frozen=True, tag=20):
    """Make all later fencing tokens greater than `above`. The store gets a new id for that."""

    above: int


class SetUser(StrictStruct, frozen=True, tag=30):
    """Create a user, or replace its roles."""

    user: users.User


class RemoveUser(StrictStruct, frozen=True, tag=31):
    """Remove a user and its tokens. Succeeds if there was one."""

    name: str


class SetRole(StrictStruct, frozen=True, tag=32):
    """Create a role, or replace its rights."""

    role: users.Role


class RemoveRole(StrictStruct, frozen=True, tag=33):
    """Remove a role, also from its users. Succeeds if there was one."""

    name: str


class AddToken(StrictStruct, frozen=True, tag=34):
    """Let the token with this hash name a user, until `expires` (seconds since 1970)."""

    hash: str
    user: str
    expires: float | None = None


class RevokeToken(StrictStruct, frozen=True, tag=35):
    """Remove a token. Succeeds if there was one."""

    id: str


class AdoptRootToken(StrictStruct, frozen=True, tag=36):
    """Make root an administrator with this token, unless the hash was adopted before. Only a
    replica writes this, with the hash in its configuration."""

    hash: str


UserCommand = SetUser | RemoveUser | SetRole | RemoveRole | AddToken | RevokeToken | AdoptRootToken

Command = (
    Put | Delete | Txn | OpenSession | CloseSession | NoOp
    | Grant | KeepAlive | Revoke | TimeToLive | Compact | LeaveRevisionZero | SetLimits
    | RaiseTokens | UserCommand
)  # fmt: skip

Result = WriteResult | Code
"""The result of a command, or why it had no effect. Code.OVERLOADED means that its entry of the log
had done enough work, and that it may be sent again. Any other code is final."""


def parts_of(command: Command | Range) -> Iterator[Command | Range | Compare]:
    """A command, and the comparisons and operations within it, in both branches."""
    yield command
    if isinstance(command, Txn):
        yield from command.compares
        for operation in (*command.success, *command.failure):
            yield from parts_of(operation)


def may_grow_store(command: Command) -> bool:
    """Whether a command may let the store grow."""
    return any(isinstance(part, Put) for part in parts_of(command))


def validate(command: Command | Range, depth: int = 0) -> None:
    """Raise InvalidArgument if no store would accept a command, within `depth` transactions."""
    match command:
        case Put():
            _validate_put(command)
        case Delete():
            _validate_keys(command.key, command.end)
            _validate_number("a limit", command.limit)
        case Range():
            _validate_keys(command.start, command.end)
            _validate_number("a limit", command.limit)
            _validate_number("a revision", command.revision)
        case Txn():
            _validate_txn(command, depth)
        case Grant():
            _validate_ttl(command.ttl_ms)
            if not -LEASE_ID_MAX - 1 <= command.id <= LEASE_ID_MAX:
                raise InvalidArgument("the id of a lease is a signed number of 64 bits")
        case Compact():
            _validate_number("a revision", command.revision)
        case RaiseTokens() if not 0 <= command.above <= RAISED_TOKEN_MAX:
            raise InvalidArgument(f"a token is 0 to {RAISED_TOKEN_MAX}, not {command.above}")
        case SetLimits():
            _validate_number("the quota", command.quota_bytes, QUOTA_BYTES_MAX)
            _validate_number("the history's length", command.history_changes, HISTORY_CHANGES_MAX)
            _validate_number("the history's size", command.history_bytes, QUOTA_BYTES_MAX)
        case SetUser():
            _validate_name("a user", command.user.name)
        case SetRole():
            _validate_role(command.role)
        case RemoveRole():
            _validate_role(users.Role(command.name))
        case AddToken():
            _validate_token(command)


def _validate_name(kind: str, name: str) -> None:
    if not re.match(NAME_PATTERN, name, re.ASCII):
        raise InvalidArgument(
            f"the name of {kind} has 1 to 64 letters, digits or any of _.@:-, not {name[:80]!r}"
        )


def _validate_role(role: users.Role) -> None:
    _validate_name("a role", role.name)
    if role.name == users.ADMIN_ROLE:
        raise InvalidArgument(f"the role {role.name} is built in, and cannot be changed")
    validate_bound(max(map(len, (*role.read, *role.write, *role.lock)), default=0))
    if any(prefix.startswith(RESERVED_PREFIX) for prefix in role.write):
        raise InvalidArgument("no write right reaches the keys below quorate/: give a lock right")


def _validate_token(token: AddToken) -> None:
    if not re.match(HASH_PATTERN, token.hash):
        raise InvalidArgument("the hash of a token has 64 hexadecimal digits")
    if token.expires is not None and not 0 < token.expires < EXPIRES_MAX:
        raise InvalidArgument(f"a token cannot expire at {token.expires} seconds since 1970")


def _validate_put(put: Put) -> None:
    length = len(put.key) + SEQUENCE_DIGITS if put.sequential else len(put.key)
    if not 0 < length <= KEY_BYTES_MAX:
        raise InvalidArgument(f"a key has 1 to {KEY_BYTES_MAX} bytes, not {length}")
    if len(put.value) > VALUE_BYTES_MAX:
        raise InvalidArgument(f"a value has at most {VALUE_BYTES_MAX} bytes, not {len(put.value)}")
    if put.keep_lease and (put.lease or put.ttl_ms):
        raise InvalidArgument("a key either keeps its lease or gets another one")
    if put.ttl_ms:
        _validate_ttl(put.ttl_ms)
        if put.lease:
            raise InvalidArgument("a key has either a lease or a time to live, not both")
    elif not put.lease and put.key.startswith(LEASED_PREFIXES):
        raise InvalidArgument(
            f"keys that begin like {put.key[:16]!r} are reserved for locks and groups"
        )


def _validate_txn(txn: Txn, depth: int) -> None:
    if depth >= TRANSACTION_DEPTH_MAX:
        raise InvalidArgument(f"transactions are nested at most {TRANSACTION_DEPTH_MAX} deep")
    for compare in txn.compares:
        if compare.end is None:
            validate_bound(len(compare.key))  # like a read, it may name a key that cannot exist
        else:
            _validate_keys(compare.key, compare.end)
        if isinstance(compare.operand, bytes) != (compare.target is Target.VALUE):
            raise InvalidArgument("a value is compared with bytes, and other fields with integers")
        if isinstance(compare.operand, bytes) and len(compare.operand) > VALUE_BYTES_MAX:
            length = len(compare.operand)
            raise InvalidArgument(f"a value has at most {VALUE_BYTES_MAX} bytes, not {length}")
    for operation in (*txn.success, *txn.failure):
        validate(operation, depth + 1)
    if depth == 0 and encoded_size(txn) > TRANSACTION_BYTES_MAX:
        raise InvalidArgument(f"a transaction has at most {TRANSACTION_BYTES_MAX} bytes")


def _validate_keys(key: bytes, end: bytes | None) -> None:
    if end is not None:
        validate_bound(max(len(key), len(end)))
    elif not 0 < len(key) <= KEY_BYTES_MAX:
        raise InvalidArgument(f"a key has 1 to {KEY_BYTES_MAX} bytes, not {len(key)}")


def _validate_ttl(ttl_ms: int) -> None:
    if not 0 < ttl_ms <= LEASE_MS_MAX:
        raise InvalidArgument(f"a lease lasts 1 to {LEASE_MS_MAX} ms, not {ttl_ms}")


def _validate_number(name: str, number: int | None, most: int = COMMAND_NUMBER_MAX) -> None:
    if number is not None and not 0 <= number <= most:
        raise InvalidArgument(f"{name} must be between 0 and {most}, not {number}")


def _count_parts(txn: Txn, depth: int = 0) -> int:
    """How many comparisons and operations a transaction has, down to the depth that is valid."""
    operations = (*txn.success, *txn.failure)
    count = len(txn.compares) + len(operations)
    if depth < TRANSACTION_DEPTH_MAX and count <= OPERATIONS_MAX:
        count += sum(_count_parts(it, depth + 1) for it in operations if type(it) is Txn)
    return count


def validate_bound(length: int) -> None:
    """Raise InvalidArgument if a key to read or watch is too long. It may exceed the limit by one
    byte, because a range may start just after the longest key."""
    if length > KEY_BYTES_MAX + 1:
        raise InvalidArgument(f"a key has at most {KEY_BYTES_MAX} bytes, not {length}")


def encoded_size(command: Command) -> int:
    """How many bytes a command takes in a frame."""
    return len(_encoder.encode(command))


class Write(StrictStruct, frozen=True, tag="w"):
    """Commands `first`, `first` + 1, … of a session. The client needs no more results of commands
    below `floor`. A leader refuses the batch after `expires_ms` on its own clock (0: no limit),
    which the client knows from the leader's Hello."""

    session: int
    first: int
    floor: int
    expires_ms: int
    commands: list[Command]

    def validate(self) -> None:
        """Raise InvalidArgument if the batch is invalid, whatever the store holds. Once in the log,
        it could stop every replica, again at each start."""
        numbered = 0 < self.first < COMMAND_NUMBER_MAX and 0 <= self.floor < COMMAND_NUMBER_MAX
        if not (self.commands and numbered):
            raise InvalidArgument("a write must have commands, numbered from 1")
        parts = len(self.commands)
        for command in self.commands:
            if type(command) is Txn:
                parts += _count_parts(command)
            if parts > OPERATIONS_MAX:
                raise InvalidArgument(
                    f"a write has at most {OPERATIONS_MAX:,} comparisons and operations"
                )
            validate(command)


class Get(msgspec.Struct, frozen=True, array_like=True, tag=1, gc=False):
    """The item at `key`: (value, create revision, mod revision, version, lease), or None."""

    key: bytes


class Info(msgspec.Struct, frozen=True, array_like=True, tag=2, gc=False):
    """The size and the limits of the store, as a StoreInfo."""


class WhoAmI(msgspec.Struct, frozen=True, array_like=True, tag=4, gc=False):
    """The rights of the client's user, as an Identity. The handler fills in `user`."""

    user: str = ""


class ListUsers(msgspec.Struct, frozen=True, array_like=True, tag=5, gc=False):
    """All users, roles and tokens, as a Directory."""


class ListLeases(msgspec.Struct, frozen=True, array_like=True, tag=6, gc=False):
    """The ids of all leases, in the order in which they end; at most LISTED_LEASES_MAX."""


Read = Get | Range | Info | WhoAmI | ListUsers | ListLeases


class Query(msgspec.Struct, frozen=True, array_like=True, tag="q", gc=False):
    """Linearizable reads; `id` comes back with the answers."""

    id: int
    reads: list[Read]

    def validate(self) -> None:
        """Raise InvalidArgument if the reads are invalid, whatever the store holds."""
        if len(self.reads) > OPERATIONS_MAX:
            raise InvalidArgument(f"a query has at most {OPERATIONS_MAX:,} reads")
        for read in self.reads:
            if type(read) is Range:
                validate(read)


class Watch(msgspec.Struct, frozen=True, array_like=True, tag="v", gc=False):
    """Asks for each change to the keys of a range. They come as Changes with the same `id`, until
    Unwatch, a refusal, or the end of the connection. If changes are no longer known, now or when
    the client has fallen behind, the refusal has Code.COMPACTED.

    Attributes:
        id: The client's number for the watch.
        start: The first key.
        end: The key after the range, or b"" for no end.
        since: The revision after which to begin; NO_REVISION to begin with a snapshot.
        store_id: The store to which `since` refers; 0 for any.
        previous: Include the item that each change replaced.
    """

    id: int
    start: bytes
    end: bytes
    since: int
    store_id: int = 0
    previous: bool = False


class Unwatch(msgspec.Struct, frozen=True, array_like=True, tag="u", gc=False):
    """Ends a watch."""

    id: int


class Ping(msgspec.Struct, frozen=True, array_like=True, tag="p", gc=False):
    """Asks for a Pong, which comes at once, ahead of pending answers."""


class Status(msgspec.Struct, frozen=True, array_like=True, tag="s", gc=False):
    """Asks for a Report; answered by any replica, leader or not. With `scrub`, the replica also
    begins to check its files for damage."""

    scrub: bool = False


class ReadSnapshot(msgspec.Struct, frozen=True, array_like=True, tag="b", gc=False):
    """Asks for the next SnapshotPart. The first request on a connection fixes the state that all
    parts are of: whatever the replica has applied by then."""


class MemberAction(enum.StrEnum):
    """What a Reconfigure request does with its node."""

    ADD = "add"
    REMOVE = "remove"
    LEAD = "lead"


class Reconfigure(msgspec.Struct, frozen=True, array_like=True, tag="m", gc=False):
    """Changes the members: `add` a node (with addresses `peer` for replicas and `client` for
    clients), `remove` it, or let it `lead`. Answered by Done or Refused."""

    action: MemberAction
    node: str
    peer: str = ""
    client: str = ""


class ForwardedIdentity(Redacted, msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The credentials of a client for which a replica acts, and the proof that a replica says so:
    a MAC of both under the cluster's secret."""

    token_hash: str
    common_name: str
    proof: bytes


class Hello(Redacted, msgspec.Struct, frozen=True, array_like=True, tag="h", gc=False):
    """The first frame each way, which all versions can read.

    Attributes:
        version: The version of the protocol.
        cluster: From a replica: the name of its cluster.
        node: Its own name.
        now_ms: The reading of its clock.
        leads: Whether it leads.
        leader: If not, the leader's address for clients.
        relay: From a client that cannot reach the leader: asks the replica to relay the connection.
            The replica confirms that, and both begin anew.
        token: From a client: names its user.
        tls_cas: The certificates of a replica's CAs. If it has TLS, this is all that it tells a
            client that greets it in plain text.
        roster: From a replica of a Byzantine cluster; see `api.roster`, also for the next three.
        challenge: Random bytes from that replica, which both proofs cover.
        token_hash: From a client of that cluster, in a second Hello and instead of `token`.
        proof: The signature of that replica or client.
        voucher: From a replica that passes on the calls of etcd's clients: names their user.
    """

    version: int = VERSION
    cluster: str = ""
    node: str = ""
    now_ms: int = 0
    leads: bool = False
    leader: str = ""
    relay: bool = False
    token: str = ""
    tls_cas: list[bytes] = []
    roster: bytes = b""
    challenge: bytes = b""
    token_hash: str = ""
    proof: bytes = b""
    voucher: ForwardedIdentity | None = None


class Written(msgspec.Struct, frozen=True, array_like=True, tag="W", gc=False):
    """The results of commands `first`, `first` + 1, …"""

    session: int
    first: int
    results: list[Result]


class ReadResponse(msgspec.Struct, frozen=True, array_like=True, tag="A", gc=False):
    """Results of reads `first`, `first` + 1, … of a Query, at `revision` of a store. A read that
    failed has a Code as its result."""

    id: int
    first: int
    revision: int
    results: list[Any]
    store_id: int = 0


class RequestKind(enum.IntEnum):
    """The kind of request that a refusal answers."""

    FRAME = 1
    """A frame that could not be read, is of another version, or has no id to refer to."""
    WRITE = 2
    QUERY = 3
    WATCH = 4
    RECONFIGURE = 5


class ErrorResponse(msgspec.Struct, frozen=True, array_like=True, tag="R", gc=False):
    """Says that a request was refused, and nothing was done. The exception is OUTCOME_UNKNOWN: such
    a write may yet take effect, and must be sent again under the same numbers.

    Attributes:
        kind: The kind of the request.
        id: The `id` of a Query or Watch, or the `first` of a Write.
        code: Why it was refused.
        message: The reason for people. Programs never compare it.
        leader: The address to try instead, if known.
        count: The number of commands in a Write.
    """

    kind: RequestKind
    id: int
    code: Code
    message: str = ""
    leader: str = ""
    count: int = 0

    @staticmethod
    def of(request: Request, error: ServiceError, leader: str = "") -> ErrorResponse:
        """The refusal of a request because of `error`."""
        code = error.code
        message = str(error)
        match request:
            case Write():
                count = len(request.commands)
                return ErrorResponse(RequestKind.WRITE, request.first, code, message, leader, count)
            case Query():
                return ErrorResponse(RequestKind.QUERY, request.id, code, message, leader)
            case Watch() | Unwatch():
                return ErrorResponse(RequestKind.WATCH, request.id, code, message, leader)
            case Reconfigure():
                return ErrorResponse(RequestKind.RECONFIGURE, 0, code, message, leader)
            case Status() | ReadSnapshot():
                return ErrorResponse(RequestKind.FRAME, 0, code, message, leader)

    @staticmethod
    def of_frame(error: ServiceError) -> ErrorResponse:
        """The refusal of bytes that are no request."""
        return ErrorResponse(RequestKind.FRAME, 0, error.code, str(error))

    def error(self) -> ServiceError:
        """The exception that a caller gets for this refusal."""
        return error_for(self.code, self.message)


WatchEvent = tuple[bytes, Any, int, Any]
"""A key, its new item or None, the revision of the change, and the replaced item or None."""


class Changes(msgspec.Struct, frozen=True, array_like=True, tag="V", gc=False):
    """A page of the events of a watch, in order.

    Attributes:
        id: The `id` of the Watch.
        revision: All changes up to this one have now been sent. Any later events are a fragment of
            one revision, which goes on in the next page.
        is_snapshot: The events are the items at `revision`; with `more`, a part of them.
        events: The events.
        more: The watch lags: further pages are to come, and Progress does not apply to it.
        store_id: The store. A later cluster may have the same name and addresses, but not this id.
    """

    id: int
    revision: int
    is_snapshot: bool
    events: list[WatchEvent]
    more: bool = False
    store_id: int = 0


class Progress(msgspec.Struct, frozen=True, array_like=True, tag="G", gc=False):
    """Says that the watches of this connection have been sent all changes up to `revision`. It
    applies to those whose latest page announced no `more`."""

    revision: int
    store_id: int


class SnapshotPart(msgspec.Struct, frozen=True, array_like=True, tag="B", gc=False):
    """A record of a snapshot of the store, which has `keys` keys at `revision`. An empty `body`
    ends the snapshot. `keys_sent` counts the keys in this part and all earlier ones."""

    body: bytes
    revision: int
    keys: int
    keys_sent: int = 0


class Pong(msgspec.Struct, frozen=True, array_like=True, tag="P", gc=False):
    """The answer to Ping, with the reading of the replica's clock."""

    now_ms: int = 0


class Done(msgspec.Struct, frozen=True, array_like=True, tag="M", gc=False):
    """The answer to Reconfigure: the change was decided."""


class ReplicaRole(enum.StrEnum):
    """What a replica is doing in its protocol. The last three are those of PBFT."""

    JOINING = "joining"
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"
    PRIMARY = "primary"
    BACKUP = "backup"
    CHANGING_VIEW = "changes view"


class MemberRole(enum.StrEnum):
    """The part that a member has in decisions."""

    VOTER = "voter"
    LEARNER = "learner"
    """It is catching up, and does not vote yet."""
    EXPECTED = "expected"
    """It was added, but has not made contact yet."""


class ScrubStatus(msgspec.Struct, frozen=True, gc=False):
    """What a replica has found by reading its files again.

    Attributes:
        running: Whether it is reading them now.
        damaged: The files that are damaged, and have not been rewritten yet.
        repaired: The files that were found damaged in the last hour, and have been replaced.
    """

    running: bool = False
    damaged: list[str] = []
    repaired: list[str] = []


class EventKind(enum.StrEnum):
    """What an Event is about."""

    ELECTION = "election"
    MEMBERS = "members"
    SNAPSHOT = "snapshot"
    DISK = "disk"
    """A slow disk, or a snapshot that could not be written."""
    LOGIN = "login"
    """A refused login."""
    CLIENT = "client"
    """A client that was disconnected: it broke the protocol, or a limit was reached."""


class OperatorEvent(msgspec.Struct, frozen=True, gc=False):
    """A line of a replica's log.

    Attributes:
        time: When it happened, in seconds since 1970 on the replica's clock.
        kind: What it is about.
        text: What happened, for people.
    """

    time: float
    kind: EventKind
    text: str


class Latency(msgspec.Struct, frozen=True, gc=False):
    """Durations since a replica started. The differences between two reports give a recent mean.

    Attributes:
        count: How many were measured.
        sum_s: Their sum, in seconds.
    """

    count: int = 0
    sum_s: float = 0.0


class SnapshotTransfer(msgspec.Struct, frozen=True, gc=False):
    """How much of a snapshot a replica has copied from the replica `source`, to catch up."""

    source: str
    copied_bytes: int
    total_bytes: int


class Report(msgspec.Struct, frozen=True, array_like=True, tag="S", gc=False):
    """The answer to Status.

    Attributes:
        node: The name of the replica.
        cluster: The name of its cluster.
        role: What it is doing in the protocol.
        leader: The name of the leader, or "" if it knows none.
        ballot: Its ballot or view, to be shown.
        decided: The last slot of the log that it knows to be decided.
        applied: The last slot that its store has applied.
        revision: The revision of its store.
        keys: How many keys its store has.
        snapshot: The slot of its latest snapshot.
        endpoints: The address of each member for clients.
        sent: How many protocol messages of each kind it has sent since it started.
        members: The role of each member.
        warning: An urgent warning for operators, if any.
        peers: The address of each member for other members.
        version: Its version of Quorate.
        clock: Its time, in seconds since 1970.
        max_skew: The seconds by which the clocks of replicas may differ; 0 unless leases need that.
        disk_free: Free bytes for its data, or 0 if it refuses large writes for lack of space.
        clients: How many clients are connected.
        clients_max: How many may be.
        linked: The members to which it is connected.
        digest: A checksum of its keys, values and users at the slot `applied`.
        scrub: The state of its files.
        certificate_expires: When its certificate expires, in seconds since 1970; 0 without TLS.
        writes: How many commands it has accepted from clients since it started.
        reads: How many reads.
        write_latency: The times from proposing writes until they were applied.
        read_latency: The times to confirm its leadership for reads.
        events: Its recent events, oldest first. Only administrators see refused logins.
        catching_up: The snapshot that it is copying, if any.
        checkpoints: With PBFT, the digests of its checkpoints and of those that other replicas have
            announced to it, by replica and sequence number.
        epoch: With PBFT, the epoch of its roster.
    """

    node: str
    cluster: str
    role: ReplicaRole
    leader: str
    ballot: str
    decided: int
    applied: int
    revision: int
    keys: int
    snapshot: int
    endpoints: dict[str, str]
    sent: dict[str, int] = {}
    members: dict[str, MemberRole] = {}
    warning: str = ""
    peers: dict[str, str] = {}
    version: str = ""
    clock: float = 0.0
    max_skew: float = 0.0
    disk_free: int = 0
    clients: int = 0
    clients_max: int = 0
    linked: list[str] = []
    digest: int = 0
    scrub: ScrubStatus = ScrubStatus()
    certificate_expires: float = 0.0
    writes: int = 0
    reads: int = 0
    write_latency: Latency = Latency()
    read_latency: Latency = Latency()
    events: list[OperatorEvent] = []
    catching_up: SnapshotTransfer | None = None
    checkpoints: dict[str, dict[int, str]] = {}
    epoch: int = 0

    @property
    def leads(self) -> bool:
        """Whether this replica leads, under any protocol's name for it."""
        return self.role in (ReplicaRole.LEADER, ReplicaRole.PRIMARY)


Request = Write | Query | Watch | Unwatch | Status | Reconfigure | ReadSnapshot
"""What a client may ask of the service, over any wire protocol."""
FromClient = Hello | Ping | Request
FromServer = (
    Hello
    | Written
    | ReadResponse
    | Changes
    | Progress
    | ErrorResponse
    | Pong
    | Done
    | Report
    | SnapshotPart
)

_encoder = msgspec.msgpack.Encoder()
encode_body = _encoder.encode


def encode(message: Any) -> bytes:
    """A whole frame."""
    body = _encoder.encode(message)
    return len(body).to_bytes(LENGTH_BYTES, "big") + body


class FrameReader:
    """Splits a byte stream into frame bodies. Raises BadMessage if a frame is too long."""

    def __init__(self, bytes_max: int = FRAME_BYTES_MAX) -> None:
        self._bytes_max = bytes_max
        self._rest = bytearray()
        self._needed = 0

    @property
    def buffered_bytes(self) -> int:
        """How many bytes have arrived that were not yet returned."""
        return len(self._rest)

    def clear(self) -> None:
        """Drop all that has been kept."""
        self._rest = bytearray()

    def feed(self, data: bytes, count_max: int = -1) -> list[bytes]:
        """The bodies that are complete once `data` has arrived. With `count_max`, at most that
        many; a later call returns the others."""
        if self._rest:
            self._rest += data
            if len(self._rest) < self._needed:
                return []
            data = bytes(self._rest)
            self._rest = bytearray()
        bodies = []
        at = 0
        end = len(data)
        while count_max and (body := at + LENGTH_BYTES) <= end:
            count_max -= 1
            length = int.from_bytes(data[at:body], "big")
            if length > self._bytes_max:
                raise BadMessage(f"a frame of {length} bytes, with a limit of {self._bytes_max}")
            if body + length > end:
                self._needed = LENGTH_BYTES + length
                break
            at = body + length
            bodies.append(data[body:at])
        else:
            self._needed = LENGTH_BYTES
        if at < end:
            self._rest = bytearray(data[at:])
        return bodies
