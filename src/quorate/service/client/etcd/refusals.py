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
from quorate.service.etcd.grpc import GrpcError, Status
from quorate.service.etcd.refusals import PREFIX, Refusal

_STALE_TOKEN = Refusal.INVALID_TOKEN, Refusal.OLD_TOKEN, Refusal.NO_USER
_NOT_PROPOSED = (
    Refusal.TOO_MANY_REQUESTS,
    Refusal.NO_LEADER,
    Refusal.PROPOSAL_DROPPED,
    Refusal.IS_LEARNER,
    Refusal.NOT_CAPABLE,
)
_CODES = {
    Refusal.COMPACTED: Code.COMPACTED,
    Refusal.FUTURE: Code.FUTURE_REVISION,
    Refusal.LEASE_NOT_FOUND: Code.LEASE_EXPIRED,
}
_ADVICE = {
    Refusal.TOO_MANY_OPERATIONS: (
        "etcd allows 128 comparisons and 128 operations in a branch, one of which may be the "
        "client's own: work in parts, or raise its --max-txn-ops"
    ),
    Refusal.DUPLICATE_KEY: "etcd lets a transaction change each key only once",
}


class LeaseExists(RequestFailed):
    """A lease with the chosen id has been granted before."""


def needs_login(error: GrpcError) -> bool:
    """Whether a call was refused because its token is missing, has expired, or is out of date."""
    return Refusal.of(error) in _STALE_TOKEN


def is_busy(error: GrpcError) -> bool:
    """Whether a call was refused because the member lags, and can be sent again."""
    return Refusal.of(error) is Refusal.TOO_MANY_REQUESTS


def had_no_effect(error: GrpcError) -> bool:
    """Whether a call that has failed in an outage is known not to have entered etcd's log."""
    return Refusal.of(error) in _NOT_PROPOSED


def refusal(error: GrpcError) -> ServiceError | None:
    """The exception for a call that etcd has refused for good; None for an outage."""
    known = Refusal.of(error)
    text = error.message.removeprefix(PREFIX)
    if known in _NOT_PROPOSED:
        return None
    if known in _CODES:
        return error_for(_CODES[known])
    if known in _ADVICE:
        return InvalidArgument(_ADVICE[known])
    if known in (*_STALE_TOKEN, Refusal.LOGIN_FAILED):
        advice = "give a user of etcd and its password, as in etcd://USER:PASSWORD@host1"
        return Unauthenticated(f"etcd has refused the login ({text}): {advice}")
    if known is Refusal.PERMISSION_DENIED or error.status is Status.PERMISSION_DENIED:
        return PermissionDenied(f"etcd has refused the call ({text}): its user lacks a right")
    if known is Refusal.LEASE_EXISTS:
        return LeaseExists(text)
    if known is Refusal.NO_SPACE:
        return StoreFull("etcd is full: compact and defragment it, and then disarm its alarm")
    if error.status is Status.UNIMPLEMENTED:
        return Unsupported(f"this etcd does not offer the call: {text}")
    if error.status in (
        Status.INVALID_ARGUMENT,
        Status.OUT_OF_RANGE,
        Status.FAILED_PRECONDITION,
        Status.RESOURCE_EXHAUSTED,
    ):
        return InvalidArgument(f"etcd has refused the call: {text}")
    return None
