"""The changes that a store reports for the audit log. Reporting never affects its state."""

from collections.abc import Callable
from typing import NamedTuple

from quorate.store.api import messages


class LeaseRevoked(NamedTuple):
    """A lease was revoked by someone other than its holder.

    `lock_keys` are the keys that the lease had in the queues of locks.
    """

    lease: int
    owner: str
    lock_keys: list[bytes]


class LockKeyRemoved(NamedTuple):
    """The key of a lock's holder or waiter was deleted, or detached from its lease."""

    key: bytes
    owner: str


class ObjectDeletion(NamedTuple):
    """A replicated object or a state machine was deleted.

    `key` is the head key of its log. Deleting that key is what deletes the object.
    """

    key: bytes


class ObjectImport(NamedTuple):
    """A replicated object or a state machine was imported.

    `key` is a marker key that never exists. An import sends a delete of this key only so that the
    store reports the import.
    """

    key: bytes


class Retirement(NamedTuple):
    """RETIRED_KEY was written, so the store now rejects reads and writes of keys and leases."""


AuditedChange = (
    messages.UserCommand
    | messages.SetLimits
    | messages.RaiseTokens
    | messages.RaiseFormat
    | LeaseRevoked
    | LockKeyRemoved
    | ObjectDeletion
    | ObjectImport
    | Retirement
)

OnChange = Callable[[str, AuditedChange], None]
"""Called with the user and the change, once for each change that has taken effect. A command that
is rejected, or retried after it was executed, is not reported."""
