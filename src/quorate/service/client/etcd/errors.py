"""The meaning of etcd's errors for a client: whether to try again, and what to raise."""

from __future__ import annotations

from quorate.service.api.errors import (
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
from quorate.service.etcd.errors import PREFIX, EtcdError
from quorate.service.etcd.grpc import GrpcError, StatusCode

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
        "etcd allows 128 comparisons and 128 operations in a branch, one of which may be the "
        "client's own: work in parts, or raise its --max-txn-ops"
    ),
    EtcdError.DUPLICATE_KEY: "etcd lets a transaction change each key only once",
}


class LeaseExists(RequestFailed):
    """A lease with the chosen id has been granted before."""


def needs_login(error: GrpcError) -> bool:
    """Whether a call was refused because its token is missing, has expired, or is out of date."""
    return EtcdError.of(error) in _STALE_TOKEN


def is_busy(error: GrpcError) -> bool:
    """Whether a call was refused because the member lags, and can be sent again."""
    return EtcdError.of(error) is EtcdError.TOO_MANY_REQUESTS


def had_no_effect(error: GrpcError) -> bool:
    """Whether a call that has failed in an outage is known not to have entered etcd's log."""
    return EtcdError.of(error) in _NOT_PROPOSED


def refusal(error: GrpcError) -> ServiceError | None:
    """The exception for a call that etcd has refused for good; None for an outage."""
    known = EtcdError.of(error)
    text = error.message.removeprefix(PREFIX)
    if known in _NOT_PROPOSED:
        return None
    if known in _CODES:
        return error_for(_CODES[known])
    if known in _ADVICE:
        return InvalidArgument(_ADVICE[known])
    if known in (*_STALE_TOKEN, EtcdError.LOGIN_FAILED):
        advice = "give a user of etcd and its password, as in etcd://USER:PASSWORD@host1"
        return Unauthenticated(f"etcd has refused the login ({text}): {advice}")
    if known is EtcdError.PERMISSION_DENIED or error.status is StatusCode.PERMISSION_DENIED:
        return PermissionDenied(f"etcd has refused the call ({text}): its user lacks a right")
    if known is EtcdError.LEASE_EXISTS:
        return LeaseExists(text)
    if known is EtcdError.NO_SPACE:
        return StoreFull("etcd is full: compact and defragment it, and then disarm its alarm")
    if error.status is StatusCode.UNIMPLEMENTED:
        return Unsupported(f"this etcd does not offer the call: {text}")
    if error.status in (
        StatusCode.INVALID_ARGUMENT,
        StatusCode.OUT_OF_RANGE,
        StatusCode.FAILED_PRECONDITION,
        StatusCode.RESOURCE_EXHAUSTED,
    ):
        return InvalidArgument(f"etcd has refused the call: {text}")
    return None
