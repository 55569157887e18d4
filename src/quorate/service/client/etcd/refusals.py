"""The meaning of etcd's errors. It tells them apart by their texts, as its own client does."""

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

_STALE_TOKEN = "invalid auth token", "revision of auth store is old", "user name is empty"
_NOT_PROPOSED = "no leader", "proposal dropped", "not supported for learner", "not capable"
_CODES = {
    "has been compacted": Code.COMPACTED,
    "is a future revision": Code.FUTURE_REVISION,
    "lease not found": Code.LEASE_EXPIRED,
}
_ADVICE = {
    "too many operations": (
        "etcd allows 128 comparisons and 128 operations in a branch, one of which may be the "
        "client's own: work in parts, or raise its --max-txn-ops"
    ),
    "duplicate key": "etcd lets a transaction change each key only once",
}


class LeaseExists(RequestFailed):
    """A lease with the chosen id has been granted before."""


def needs_login(error: GrpcError) -> bool:
    """Whether a call was refused because its token is missing, has expired, or is out of date."""
    return any(text in error.message for text in _STALE_TOKEN)


def is_busy(error: GrpcError) -> bool:
    """Whether a call was refused because the member lags, and can be sent again."""
    return "too many requests" in error.message


def had_no_effect(error: GrpcError) -> bool:
    """Whether a call that has failed in an outage is known not to have entered etcd's log."""
    return is_busy(error) or any(text in error.message for text in _NOT_PROPOSED)


def refusal(error: GrpcError) -> ServiceError | None:
    """The exception for a call that etcd has refused for good; None for an outage."""
    if had_no_effect(error):
        return None
    text = error.message.removeprefix("etcdserver: ")
    for part, code in _CODES.items():
        if part in text:
            return error_for(code)
    if needs_login(error) or "authentication failed" in text:
        advice = "give a user of etcd and its password, as in etcd://USER:PASSWORD@host1"
        return Unauthenticated(f"etcd has refused the login ({text}): {advice}")
    if "permission denied" in text or error.status is Status.PERMISSION_DENIED:
        return PermissionDenied(f"etcd has refused the call ({text}): its user lacks a right")
    if "lease already exists" in text:
        return LeaseExists(text)
    if "database space exceeded" in text:
        return StoreFull("etcd is full: compact and defragment it, and then disarm its alarm")
    if error.status is Status.UNIMPLEMENTED:
        return Unsupported(f"this etcd does not offer the call: {text}")
    if error.status in (
        Status.INVALID_ARGUMENT,
        Status.OUT_OF_RANGE,
        Status.FAILED_PRECONDITION,
        Status.RESOURCE_EXHAUSTED,
    ):
        hints = (hint for part, hint in _ADVICE.items() if part in text)
        return InvalidArgument(next(hints, f"etcd has refused the call: {text}"))
    return None
