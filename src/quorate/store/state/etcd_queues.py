"""Executes the commands with which etcd clients join, update and leave the queue of a lock.

Quorate's own client uses a separate lease for each place in a queue, and leaves the queue by
revoking that lease. An etcd client uses one lease for many keys and locks, so it needs commands
that change only its own key in one queue. Each command is checked here, and then runs as an
ordinary transaction.
"""

from __future__ import annotations

from collections.abc import Callable

from msgspec.structs import replace

from quorate.store.api.errors import Code
from quorate.store.api.etcd_queue_keys import QueueKey
from quorate.store.api.items import Item
from quorate.store.api.messages import (
    Delete,
    Dequeue,
    Enqueue,
    Operation,
    Proclaim,
    Put,
    Range,
    Result,
    Txn,
)
from quorate.store.api.results import WriteResult
from quorate.store.api.values import prefix_end
from quorate.store.state.cursor import LEASE
from quorate.store.state.transaction import Machine

Transact = Callable[[Put | Delete | Txn], Result]


def enqueue(machine: Machine, command: Enqueue, transact: Transact) -> Result:
    """Add an etcd client's key to a lock's queue, unless the queue has a key with that lease."""
    queue = command.queue
    lease = command.lease
    if lease not in machine.leases:
        return Code.LEASE_EXPIRED
    if (code := machine.check_lease(lease, protects_reserved=True)) is not None:
        return code
    keyspace = machine.keyspace
    own = next((key for key in machine.leases.keys(lease) if key.startswith(queue)), None)
    new = QueueKey(queue, keyspace.next_revision, lease)
    place = new if own is None else QueueKey.parse(own)
    assert place is not None  # otherwise the lease would be reserved

    # Go's recipes wait for the keys that are older than their plain key. Suppose that the plain key
    # is from revision 5, a Python program acquires the lock at 7, and the queue key were only added
    # at 9. The Go program would find nobody ahead of revision 5, and hold the lock, too.
    plain = keyspace.get(place.plain_key)
    plain_revision = 0 if plain is None else Item(b"", *plain).create_revision
    if command.txn is None:
        is_consistent = plain_revision != place.revision
    else:
        is_consistent = plain_revision == (0 if own is None else place.revision)
    if not is_consistent:
        return _rejected(machine)

    operations: list[Operation] = [] if own else [Put(place.key, command.value, lease)]
    operations += Range(place.key, place.key + b"\0"), Range(queue, prefix_end(queue), limit=1)
    if command.txn is not None:
        operations.append(command.txn)
    result = transact(Txn([], operations))
    if isinstance(result, Code) or own:
        return result
    return replace(result, results=result.results[1:])


def proclaim(machine: Machine, command: Proclaim, transact: Transact) -> Result:
    """Replace the value of the user's own key in a queue."""
    if (rejection := _check_owner(machine, command.key)) is not None:
        return rejection
    return transact(Put(command.key, command.value, keep_lease=True))


def dequeue(machine: Machine, command: Dequeue, transact: Transact) -> Result:
    """Delete the user's own key from a queue.

    If `command.if_waiting` is set and the key is first in the queue, the key holds the lock, and is
    not deleted.
    """
    if (rejection := _check_owner(machine, command.key)) is not None:
        return rejection
    place = QueueKey.parse(command.key)
    assert place is not None  # see `messages.validate`
    if command.if_waiting and not machine.keyspace.keys(place.queue, command.key, 1):
        return _rejected(machine)
    return transact(Delete(command.key))


def _check_owner(machine: Machine, key: bytes) -> Result | None:
    """Return the rejection for a key that is missing or is another user's, and otherwise None."""
    if (item := machine.keyspace.get(key)) is None:
        return _rejected(machine)
    # The permission for a lock lets a user queue for it, but not remove others. If Bob could delete
    # Alice's key, he would get the lock while Alice, whose lease is still valid, goes on using it.
    lease = item[LEASE]
    if not lease:
        return Code.PERMISSION_DENIED
    return machine.check_lease(lease, protects_reserved=True)


def _rejected(machine: Machine) -> WriteResult:
    return WriteResult(False, machine.keyspace.revision, machine.store_id)
