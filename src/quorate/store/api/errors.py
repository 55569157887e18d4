"""The errors of the service. The class tells whether a call took effect, and whether to retry.

ServiceError
    RequestFailed           the call has no effect, now or later
        Unavailable         an outage
            WritesLost
        Overloaded
        StoreFull
            QuotaExceeded
        Unsupported
        InvalidArgument
        IncompatibleVersion
            SchemaMismatch
        Compacted
        LeaseExpired
        WrongStore
        StoreRetired
        Unauthenticated
        PermissionDenied
        TlsError
        Diverged
        ObjectNotFound
            ObjectDeleted
    ResultTruncated         the write was applied
    OutcomeUnknown          the write may have been applied
    LockLost
    Fenced
        ForeignToken
"""

import enum
from collections.abc import Awaitable, Callable

from quorate._util.escaping import escaped
from quorate._util.exports import exported_by
from quorate.errors import InvalidValue, QuorateError, UsageError
lazy from quorate.store.api.results import WriteResult

type Resolver = Callable[[float | None], Awaitable[WriteResult | None]]


@exported_by("quorate")
class Code(enum.IntEnum):
    """Why a request failed. The numbers are part of the wire protocol and never change.

    Attributes:
        NOT_LEADER: The replica is not the leader. Nothing was done; clients retry at the leader.
        OUTCOME_UNKNOWN: The request may have taken effect.
        OVERLOADED: The service has too much work or too many sessions. Nothing was done.
        DEADLINE_EXCEEDED: The request's deadline passed before it could be executed.
        SESSION_EXPIRED: The store does not know the session. Clients open a new one.
        STORE_FULL: The store or the leader's disk has no room for the write.
        UNSUPPORTED: This kind of cluster does not support the call.
        INVALID_ARGUMENT: The request is malformed or exceeds a limit.
        INCOMPATIBLE_VERSION: The client and the store use different protocol versions, or the
            request needs a newer format of the store.
        UNAVAILABLE: The store was not reached in time.
        ABANDONED: The caller abandoned the write before it was applied, and it never will be.
        LOCK_LOST: The lease of a lock has expired.
        FENCED: The resource has seen a newer fencing token.
        COMPACTED: The revision is older than the store's history.
        FUTURE_REVISION: The store has not reached the revision.
        LEASE_EXPIRED: The lease has expired, was revoked, or never existed.
        WRONG_STORE: The request was meant for another store.
        TOO_MANY_KEYS: The command would touch too many keys, or attach too many to one lease.
        RESULT_TRUNCATED: The write was applied, but items are missing from its result.
        UNAUTHENTICATED: The client's token or certificate is missing, or names no user.
        PERMISSION_DENIED: The user lacks a permission that the request requires.
        UNKNOWN_USER: The command names a user that does not exist.
        UNKNOWN_ROLE: The command names a role that does not exist.
        AUTHENTICATION_OFF: The command is about users, but this store does not authenticate.
        TLS_FAILED: No secure connection could be made. Nothing was sent.
        KEY_NOT_FOUND: A put asked to keep a key's current value or lease, but the key does not
            exist.
        LEASE_EXISTS: The id that was chosen for a lease is in use.
        RESERVED_LEASE: An etcd client tried to use the lease of a lock or a job.
        FOREIGN_TOKEN: The fencing token was issued by one store, but the resource's fence accepts
            only the tokens of a different store.
        STORE_RETIRED: The store was retired when its data moved to another one.
        WRITES_LOST: A failover or a restore of the database has lost writes that the client saw.
        QUOTA_EXCEEDED: The user's keys, leases, sessions or watches have reached that user's quota.
        LAST_ADMINISTRATOR: The command would leave no administrator who can log in.
        DIVERGED: This copy of a replicated state machine may differ from the others.
        OBJECT_DELETED: The replicated object or state machine was deleted while it was open.
        OBJECT_NOT_FOUND: The replicated object does not exist.
    """

    NOT_LEADER = 1
    OUTCOME_UNKNOWN = 2
    OVERLOADED = 3
    DEADLINE_EXCEEDED = 4
    SESSION_EXPIRED = 5
    STORE_FULL = 6
    UNSUPPORTED = 7
    INVALID_ARGUMENT = 8
    INCOMPATIBLE_VERSION = 9
    UNAVAILABLE = 10
    ABANDONED = 11
    LOCK_LOST = 12
    FENCED = 13
    COMPACTED = 14
    FUTURE_REVISION = 15
    LEASE_EXPIRED = 16
    WRONG_STORE = 17
    TOO_MANY_KEYS = 18
    RESULT_TRUNCATED = 19
    UNAUTHENTICATED = 20
    PERMISSION_DENIED = 21
    UNKNOWN_USER = 22
    UNKNOWN_ROLE = 23
    AUTHENTICATION_OFF = 24
    TLS_FAILED = 25
    KEY_NOT_FOUND = 26
    LEASE_EXISTS = 27
    RESERVED_LEASE = 28
    FOREIGN_TOKEN = 29
    STORE_RETIRED = 30
    WRITES_LOST = 31
    QUOTA_EXCEEDED = 40
    LAST_ADMINISTRATOR = 41
    DIVERGED = 42
    OBJECT_DELETED = 43
    OBJECT_NOT_FOUND = 44


@exported_by("quorate")
class ServiceError(QuorateError):
    """The service did not do what was asked, or did not confirm it in time.

    The message may change between versions. Programs should test the class or the attributes.

    Args:
        message: What went wrong and, if known, what to do about it.
        code: Overrides the default code of the class.
        retryable: Whether the call may be retried. This overrides the default of the class.

    Attributes:
        code: The cause, as a `Code`.
        retryable: Whether it is safe and useful to retry the same call after a delay.

    Example:
        >>> import quorate
        >>> quorate.Unavailable("the store was not reached").retryable
        True
        >>> quorate.StoreFull("the disk is full").retryable
        False
    """

    code: Code = Code.UNAVAILABLE
    retryable: bool = False

    def __init__(
        self, message: str = "", *, code: Code | None = None, retryable: bool | None = None
    ) -> None:
        super().__init__(message)
        if code is not None:
            self.code = code
        if retryable is not None:
            self.retryable = retryable


@exported_by("quorate")
class RequestFailed(ServiceError):
    """The call has not taken effect and never will. The subclass says why."""


@exported_by("quorate")
class OperationalError(ServiceError):
    """The store is unreachable, too busy or full. A web service answers with status 503.

    This is the base class of `Unavailable`, `Overloaded`, `StoreFull` and `OutcomeUnknown`. After
    `OutcomeUnknown`, the write may have been applied. So let a caller repeat only a request that is
    safe to repeat, such as one with an idempotency key.

    Example:
        >>> import quorate
        >>> issubclass(quorate.OutcomeUnknown, quorate.OperationalError)
        True
    """


@exported_by("quorate")
class Unavailable(RequestFailed, OperationalError):
    """The store was not reached in time. Retrying may help, unless the client itself is closed."""

    code = Code.UNAVAILABLE
    retryable = True


@exported_by("quorate")
class WritesLost(Unavailable):
    """The store has lost writes. The call had no effect.

    A cluster or etcd was restored or has another store, PostgreSQL has failed over or was restored,
    or a folder was deleted or replaced. After a client has noticed the loss, it raises this error
    once, from its next call that reads or writes keys. Values that the client has read or written
    before may be gone. Later calls work as usual.
    """

    code = Code.WRITES_LOST


@exported_by("quorate")
class Overloaded(RequestFailed, OperationalError):
    """The store was too busy to serve the call before its timeout. Retry with backoff."""

    code = Code.OVERLOADED
    retryable = True


@exported_by("quorate")
class StoreFull(RequestFailed, OperationalError):
    """The store or its disk is full. Retrying helps only after space has been freed."""

    code = Code.STORE_FULL


@exported_by("quorate")
class QuotaExceeded(StoreFull):
    """This user has reached its quota. It can still delete keys, release locks and renew leases."""

    code = Code.QUOTA_EXCEEDED


@exported_by("quorate")
class Unsupported(RequestFailed, UsageError):
    """This kind of cluster does not support the call: PBFT, for example, cannot change members."""

    code = Code.UNSUPPORTED


@exported_by("quorate")
class InvalidArgument(RequestFailed, InvalidValue):
    """The request can never succeed: for example, because a key or a value is too long."""

    code = Code.INVALID_ARGUMENT


@exported_by("quorate")
class IncompatibleVersion(RequestFailed):
    """Stored data or another process does not fit this version of Quorate, or of your class.

    The call may need a newer format of the store, or two versions of Quorate may be incompatible.
    If the cause is the class of a replicated object, the error is the subclass `SchemaMismatch`.

    Args:
        problem: A description of the incompatibility.
        advice: How to solve the problem, such as what to upgrade or which schema change to declare.
    """

    code = Code.INCOMPATIBLE_VERSION

    def __init__(self, problem: str, advice: str = "") -> None:
        super().__init__(f"{problem}: {advice}" if advice else problem)
        self.problem = problem
        self.advice = advice


@exported_by("quorate")
class SchemaMismatch(IncompatibleVersion):
    """The class of a replicated object does not fit the object's stored data.

    The class would misread or lose stored data, or lacks a migration that the object has been
    through. The message lists the conflicts, and how to resolve them. Tentative calls stay pending.
    """


@exported_by("quorate")
class Compacted(RequestFailed):
    """The revision is older than the store's history, so it can no longer be read or watched."""

    code = Code.COMPACTED


@exported_by("quorate")
class LeaseExpired(RequestFailed):
    """The lease has expired or was revoked, and its keys have been deleted."""

    code = Code.LEASE_EXPIRED


@exported_by("quorate")
class WrongStore(RequestFailed):
    """The store has an unexpected id: it was replaced, or restored from a backup."""

    code = Code.WRONG_STORE


@exported_by("quorate")
class StoreRetired(RequestFailed):
    """`quorate backup --retire` has closed the store permanently. Use the one that replaced it."""

    code = Code.STORE_RETIRED


@exported_by("quorate")
class Unauthenticated(RequestFailed):
    """The client has no valid credential: it is missing, wrong, expired or revoked."""

    code = Code.UNAUTHENTICATED


@exported_by("quorate")
class PermissionDenied(RequestFailed):
    """The user lacks a required permission, or the lease belongs to another user."""

    code = Code.PERMISSION_DENIED


ACCESS_ERRORS = Unauthenticated, PermissionDenied
"""The errors that persist until an administrator acts. Retrying would only hide them."""


@exported_by("quorate")
class TlsError(RequestFailed):
    """No secure connection could be made: a certificate is not valid, or one side lacks TLS."""

    code = Code.TLS_FAILED


@exported_by("quorate")
class Diverged(RequestFailed):
    """This copy of a replicated state machine may differ from the others, and has stopped serving.

    Its `apply` has raised an exception or is not deterministic, or a read has changed the machine.
    Correct that, and open the machine again: the new copy starts from the stored snapshot.
    A replicated object raises this error if two copies have committed different calls.
    """

    code = Code.DIVERGED


@exported_by("quorate")
class ObjectNotFound(RequestFailed):
    """The replicated object does not exist, and was opened with `create=False`.

    `ObjectDeleted` is a subclass, so one handler also covers an object that is deleted while it is
    open. A web view usually responds with the status 404.
    """

    code = Code.OBJECT_NOT_FOUND


@exported_by("quorate")
class ObjectDeleted(ObjectNotFound):
    """The replicated object or state machine was deleted while this copy was open.

    The copy stays stopped, so that a program does not silently go on with an empty state. To use
    the name again, close the copy and open a new one. That is not necessary for an object that was
    opened with `create=False` and without a directory: its next use reaches a new object that has
    the same name.
    """

    code = Code.OBJECT_DELETED


@exported_by("quorate")
class ResultTruncated(ServiceError):
    """The write was applied, but items are missing from its result. Do not retry the write.

    A result is limited to about 1 MiB of items. Items can also be missing if the response had to be
    resent, and the store had evicted them from its cache of results in the meantime.

    Args:
        message: A description of what is missing from the result.
        result: The incomplete result.

    Attributes:
        result: The result, whose `succeeded` and `revision` are valid.
    """

    code = Code.RESULT_TRUNCATED

    def __init__(self, message: str, result: WriteResult) -> None:
        super().__init__(message)
        self.result = result


def unresolvable(advice: str) -> Resolver:
    """Return the `resolve` of a write whose outcome cannot be found out. It raises `advice`."""

    async def resolve(_timeout: float | None) -> None:
        raise OutcomeUnknown(advice)

    return resolve


_SENT_ELSEWHERE = unresolvable("resolve() must be called in the process that sent the write")


@exported_by("quorate")
class OutcomeUnknown(OperationalError):
    """The write was sent, but no response arrived in time. It may have been applied.

    Retrying could apply the write twice, so call `client.resolve(error)` first. The client cancels
    the write as soon as a leader can be reached, and `resolve` reports whether the write had
    already been applied by then. On etcd, the write cannot be cancelled and may still be applied
    later, so `resolve` cannot determine the outcome.

    Args:
        message: Why the result is unknown.
        resolve: The function that implements the client's `resolve`.
    """

    code = Code.OUTCOME_UNKNOWN

    def __init__(self, message: str, resolve: Resolver = _SENT_ELSEWHERE) -> None:
        super().__init__(message)
        self._resolve = resolve

    def __reduce__(self) -> tuple[type[OutcomeUnknown], tuple[str]]:
        # A worker may send the error to its parent, but not the client behind `_resolve`.
        return OutcomeUnknown, (str(self),)


async def outcome_of(error: OutcomeUnknown, timeout_s: float | None) -> WriteResult | None:
    """Wait for the result of the write; None if it was not applied. Raises OutcomeUnknown."""
    return await error._resolve(timeout_s)


@exported_by("quorate")
class LockLost(ServiceError):
    """The lock's lease expired before it was renewed, so another client may hold the lock now.

    If a write within `fenced` raises this error, that write had no effect.
    """

    code = Code.LOCK_LOST


@exported_by("quorate")
class Fenced(ServiceError):
    """The resource has seen a newer fencing token, so this holder must stop writing."""

    code = Code.FENCED


@exported_by("quorate")
class ForeignToken(Fenced):
    """The lock was granted by one store, but the resource's fence belongs to a different store.

    The fence has not been changed. Either this process uses the wrong store, or the store was
    replaced and the fence must be moved to the new store.
    """

    code = Code.FOREIGN_TOKEN


_CLASSES: dict[Code, type[ServiceError]] = {
    error.code: error
    for error in (
        WritesLost,
        Overloaded,
        StoreFull,
        QuotaExceeded,
        Unsupported,
        InvalidArgument,
        IncompatibleVersion,
        OutcomeUnknown,
        LockLost,
        Fenced,
        ForeignToken,
        Compacted,
        LeaseExpired,
        WrongStore,
        StoreRetired,
        Unauthenticated,
        PermissionDenied,
        TlsError,
        Diverged,
        ObjectDeleted,
        ObjectNotFound,
    )
}
_MESSAGES = {
    Code.STORE_FULL: (
        "the store is full; raise the quota with `quorate limits --quota`, or remove data that is "
        "not needed"
    ),
    Code.QUOTA_EXCEEDED: (
        "the user has reached its quota; ask an administrator to check `quorate user usage` and "
        "run `quorate role quota`, or release unused keys, leases, watches and clients"
    ),
    Code.INCOMPATIBLE_VERSION: (
        "the call needs a newer format than the store has; upgrade all replicas, or on PostgreSQL "
        "all programs, and then run `quorate raise-format`"
    ),
    Code.ABANDONED: "the write was abandoned before it was applied",
    Code.COMPACTED: "the requested revision has been compacted; read a newer revision",
    Code.FUTURE_REVISION: "the requested revision is newer than the store's current revision",
    Code.LEASE_EXPIRED: "the lease has expired or was revoked",
    Code.WRONG_STORE: "store id mismatch: the store was replaced or restored from a backup",
    Code.STORE_RETIRED: (
        "the store was retired by `quorate backup --retire`; set QUORATE to the store into which "
        "that backup was restored"
    ),
    Code.PERMISSION_DENIED: "the lease belongs to another user",
    Code.LAST_ADMINISTRATOR: (
        "at least one administrator must keep a token that does not expire; first create another "
        "one with `quorate token create`"
    ),
    Code.UNKNOWN_USER: "user not found; create it with `quorate user set`",
    Code.UNKNOWN_ROLE: "role not found; create it with `quorate role set`",
    Code.AUTHENTICATION_OFF: (
        "authentication is not enabled; users require a cluster whose configuration has an "
        "[auth] table, as written by `quorate init`"
    ),
    Code.KEY_NOT_FOUND: "key not found, so its value or lease cannot be kept",
    Code.LEASE_EXISTS: "a lease with this id already exists",
    Code.RESERVED_LEASE: "the lease belongs to a lock, a group or a job",
    Code.TOO_MANY_KEYS: (
        "too many keys: the limit is 10,000 per command and per lease, and in a transaction each "
        "lock of fenced() counts as one; split the work, for example by deleting with a limit"
    ),
}
"""The messages for the codes that the store returns in place of a result."""


def error_for(code: Code, message: str = "") -> ServiceError:
    """Return the exception for a code. Transient causes without a class become `Unavailable`."""
    message = escaped(message) or _MESSAGES.get(code, "")  # a server may have sent the message
    if code in (
        Code.FUTURE_REVISION,
        Code.TOO_MANY_KEYS,
        Code.UNKNOWN_USER,
        Code.UNKNOWN_ROLE,
        Code.KEY_NOT_FOUND,
        Code.LEASE_EXISTS,
        Code.RESERVED_LEASE,
        Code.LAST_ADMINISTRATOR,
    ):
        return InvalidArgument(message, code=code)
    if code is Code.AUTHENTICATION_OFF:
        return Unsupported(message, code=code)
    if code in _CLASSES:
        return _CLASSES[code](message)
    return Unavailable(message, code=code)
