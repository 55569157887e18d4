"""Classifies etcd's errors: whether to retry a call, and which exception to raise."""

from quorate.store.api.errors import (
    Code,
    InvalidArgument,
    PermissionDenied,
    RequestFailed,
    ServiceError,
    StoreFull,
    Unauthenticated,
    Unsupported,
    error_for,
)
from quorate.store.etcd.errors import PREFIX, EtcdError
from quorate.store.etcd.grpc import GrpcError, StatusCode

_STALE_TOKEN = EtcdError.INVALID_TOKEN, EtcdError.OLD_TOKEN, EtcdError.NO_USER
_NOT_PROPOSED = (
    EtcdError.TOO_MANY_REQUESTS,
    EtcdError.NO_LEADER,
    EtcdError.PROPOSAL_DROPPED,
    EtcdError.IS_LEARNER,
    EtcdError.NOT_CAPABLE,
)
_CODES = {
    EtcdError.COMPACTED: Code.COMPACTED,
    EtcdError.FUTURE: Code.FUTURE_REVISION,
    EtcdError.LEASE_NOT_FOUND: Code.LEASE_EXPIRED,
}
_ADVICE = {
    EtcdError.TOO_MANY_OPERATIONS: (
        "too many operations in a transaction: etcd allows 128 comparisons, and 128 operations per "
        "branch, of which the client may use one. A nested transaction shares that limit with the "
        "one around it, and with store_id, an `otherwise` that writes shares it with `then` and "
        "the comparisons. Split the transaction, or raise --max-txn-ops"
    ),
    EtcdError.DUPLICATE_KEY: "on etcd, a transaction must not change a key more than once",
}


class LeaseExists(RequestFailed):
    """A lease with the chosen id already exists."""


class RenewalCancelled(RequestFailed):
    """`etcd grpc-proxy` cancelled a renewal, because the client had half-closed its stream."""


class ConnectionEnded(GrpcError):
    """The client stopped waiting for a call, because it closed or retired the connection.

    The message is the reason for that, and may be etcd's error for a different call.
    """


def identify(error: GrpcError) -> EtcdError | None:
    """Return the error with which etcd responded to this very call, if it is a known one."""
    # Suppose that a member forwards our put to the leader, which commits it. The member is then
    # cut off, and rejects our next probe with "no leader". We retire the connection for that
    # reason, and the put fails when the connection is closed. If that counted as the put's own
    # "no leader", we would conclude that it had no effect, and apply it again elsewhere.
    return None if isinstance(error, ConnectionEnded) else EtcdError.of(error)


def is_cancelled(error: GrpcError) -> bool:
    """Whether the server cancelled a call. Older versions report that with the status UNKNOWN."""
    if isinstance(error, ConnectionEnded):
        return False
    return error.status is StatusCode.CANCELLED or error.message == "context canceled"


def needs_login(error: GrpcError) -> bool:
    """Whether a call was rejected because its token is missing, expired or outdated."""
    return identify(error) in _STALE_TOKEN


def is_busy(error: GrpcError) -> bool:
    """Whether a call failed because the member is overloaded or slow, rather than down."""
    return identify(error) in (EtcdError.TOO_MANY_REQUESTS, EtcdError.APPLY_IS_BEHIND)


def had_no_effect(error: GrpcError) -> bool:
    """Whether a call that failed in an outage is known not to have entered etcd's log."""
    return identify(error) in _NOT_PROPOSED


def permanent_error(error: GrpcError) -> ServiceError | None:
    """Return the exception for a call that etcd rejected permanently, or None for an outage."""
    known = identify(error)
    text = error.message.removeprefix(PREFIX)
    if known in _NOT_PROPOSED:
        return None
    if known in _CODES:
        return error_for(_CODES[known])
    if known in _ADVICE:
        return InvalidArgument(_ADVICE[known])
    if known in (*_STALE_TOKEN, EtcdError.LOGIN_FAILED):
        advice = "pass an etcd user and password, as in etcd://USER:PASSWORD@host1"
        return Unauthenticated(f"etcd rejected the login ({text}); {advice}")
    if known is EtcdError.PERMISSION_DENIED or error.status is StatusCode.PERMISSION_DENIED:
        return PermissionDenied(f"etcd denied the call ({text}); check the user's roles")
    if known is EtcdError.LEASE_EXISTS:
        return LeaseExists(text)
    if known is EtcdError.NO_SPACE:
        return StoreFull("etcd is out of space; compact and defragment it, then disarm its alarm")
    if error.status is StatusCode.UNIMPLEMENTED:
        return Unsupported(f"this etcd does not implement the call: {text}")
    # `etcd grpc-proxy` passes on the text of an error, but replaces its status with UNKNOWN.
    if (known.error() if known else error).status in (
        StatusCode.INVALID_ARGUMENT,
        StatusCode.OUT_OF_RANGE,
        StatusCode.FAILED_PRECONDITION,
        StatusCode.RESOURCE_EXHAUSTED,
    ):
        return InvalidArgument(f"etcd rejected the call: {text}")
    return None
