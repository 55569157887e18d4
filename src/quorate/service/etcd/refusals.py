"""etcd's errors. Its clients tell them apart by their texts, so these are etcd's to the letter."""

from __future__ import annotations

import enum

from quorate.service.api.errors import Code, ServiceError
from quorate.service.etcd.grpc import GrpcError, Status

PREFIX = "etcdserver: "


class Refusal(enum.Enum):
    """An error, as a status and a text. Those that begin with "quorate" do not exist in etcd."""

    EMPTY_KEY = Status.INVALID_ARGUMENT, "etcdserver: key is not provided"
    KEY_NOT_FOUND = Status.INVALID_ARGUMENT, "etcdserver: key not found"
    VALUE_PROVIDED = Status.INVALID_ARGUMENT, "etcdserver: value is provided"
    LEASE_PROVIDED = Status.INVALID_ARGUMENT, "etcdserver: lease is provided"
    TOO_MANY_OPERATIONS = Status.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"
    DUPLICATE_KEY = Status.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"
    INVALID_SORT = Status.INVALID_ARGUMENT, "etcdserver: invalid sort option"
    TOO_LARGE = Status.INVALID_ARGUMENT, "etcdserver: request is too large"
    COMPACTED = Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"
    FUTURE = Status.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"
    NO_SPACE = Status.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"
    TOO_MANY_REQUESTS = Status.RESOURCE_EXHAUSTED, "etcdserver: too many requests"
    LEASE_NOT_FOUND = Status.NOT_FOUND, "etcdserver: requested lease not found"
    LEASE_EXISTS = Status.FAILED_PRECONDITION, "etcdserver: lease already exists"
    TTL_TOO_LARGE = Status.OUT_OF_RANGE, "etcdserver: too large lease TTL"
    NO_USER = Status.INVALID_ARGUMENT, "etcdserver: user name is empty"
    LOGIN_FAILED = (
        Status.INVALID_ARGUMENT,
        "etcdserver: authentication failed, invalid user ID or password",
    )
    AUTHENTICATION_OFF = Status.FAILED_PRECONDITION, "etcdserver: authentication is not enabled"
    INVALID_TOKEN = Status.UNAUTHENTICATED, "etcdserver: invalid auth token"
    OLD_TOKEN = Status.INVALID_ARGUMENT, "etcdserver: revision of auth store is old"
    PERMISSION_DENIED = Status.PERMISSION_DENIED, "etcdserver: permission denied"
    NO_LEADER = Status.UNAVAILABLE, "etcdserver: no leader"
    PROPOSAL_DROPPED = Status.UNKNOWN, "raft proposal dropped"
    IS_LEARNER = Status.UNAVAILABLE, "etcdserver: rpc not supported for learner"
    NOT_CAPABLE = Status.UNAVAILABLE, "etcdserver: not capable"
    TIMED_OUT = Status.UNAVAILABLE, "etcdserver: request timed out"

    INVALID_COMPARISON = Status.INVALID_ARGUMENT, "quorate: unknown target or result of a compare"
    TOO_DEEP = Status.INVALID_ARGUMENT, "quorate: transactions are nested too deeply"
    RESERVED_KEY = (
        Status.PERMISSION_DENIED,
        "quorate: the keys below quorate/ belong to locks and jobs, and can only be read",
    )
    RESERVED_LEASE = Status.PERMISSION_DENIED, "quorate: the lease belongs to a lock or a job"
    TOO_MANY_KEYS = (
        Status.RESOURCE_EXHAUSTED,
        "quorate: the call concerns too many keys or leases: work in smaller parts",
    )
    ANSWER_TOO_LARGE = (
        Status.RESOURCE_EXHAUSTED,
        "quorate: the answer would be too large: read the range in parts, with a limit",
    )
    INCOMPLETE = (
        Status.DATA_LOSS,
        "quorate: the call was carried out, but not all keys for its answer could be read",
    )

    @property
    def text(self) -> str:
        """The message."""
        return self.value[1]

    def error(self) -> GrpcError:
        """The exception to raise."""
        return GrpcError(*self.value)

    @classmethod
    def of(cls, error: GrpcError) -> Refusal | None:
        """The refusal whose text an error has. Statuses and prefixes vary with etcd's version."""
        return next((it for it in cls if it.text.removeprefix(PREFIX) in error.message), None)


_BY_CODE = {
    Code.COMPACTED: Refusal.COMPACTED,
    Code.FUTURE_REVISION: Refusal.FUTURE,
    Code.STORE_FULL: Refusal.NO_SPACE,
    Code.OVERLOADED: Refusal.TOO_MANY_REQUESTS,
    Code.KEY_NOT_FOUND: Refusal.KEY_NOT_FOUND,
    Code.LEASE_EXPIRED: Refusal.LEASE_NOT_FOUND,
    Code.LEASE_EXISTS: Refusal.LEASE_EXISTS,
    Code.RESERVED_LEASE: Refusal.RESERVED_LEASE,
    Code.TOO_MANY_KEYS: Refusal.TOO_MANY_KEYS,
    Code.UNAUTHENTICATED: Refusal.INVALID_TOKEN,
    Code.PERMISSION_DENIED: Refusal.PERMISSION_DENIED,
    Code.INVALID_ARGUMENT: Refusal.TOO_LARGE,  # all other causes are found before it is sent
    Code.UNAVAILABLE: Refusal.TIMED_OUT,
    Code.OUTCOME_UNKNOWN: Refusal.TIMED_OUT,
}


def translate(error: ServiceError) -> GrpcError:
    """An error of the service, as etcd would report it."""
    if error.code in _BY_CODE:
        return _BY_CODE[error.code].error()
    return GrpcError(Status.UNAVAILABLE, f"quorate: {error}")
