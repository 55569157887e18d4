"""The changes that a store reports for the audit log. Reporting never affects its state."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from quorate.service.api import messages


class LeaseRevoked(NamedTuple):
    """A lease was revoked by someone other than its holder.

    `lock_keys` are the keys that the lease had in the queues of locks.
    """

    lease: int
    owner: str
    lock_keys: list[bytes]


class LockKeyRemoved(NamedTuple):
    """The key of a lock's holder or waiter was deleted, or taken from its lease."""

    key: bytes
    owner: str


class ObjectDeletion(NamedTuple):
    """The head of an object or a state machine was deleted. `key` is that of the head."""

    key: bytes


class ObjectImport(NamedTuple):
    """An object or a state machine was imported. `key` is the marker that the import deletes."""

    key: bytes


class Retirement(NamedTuple):
    """The key that retires the store was written."""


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
