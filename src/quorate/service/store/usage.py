"""The pages in which administrators list the users' usage and the leases."""

from __future__ import annotations

import heapq
from typing import TYPE_CHECKING

from quorate.service.api import messages
from quorate.service.api.users import LeaseInfo, Usage
from quorate.service.store.leases import LEASE_BYTES, StoredLease

if TYPE_CHECKING:
    from quorate.service.store.state_machine import StateMachine


def all_usage(machine: StateMachine) -> list[Usage]:
    """The usage of each user and of each removed one that still owns something, sorted by name.
    The first entry is the rest of the store, which belongs to no user."""
    key_bytes = machine.keyspace.owners.memory_bytes
    names = {*machine.users.users, *key_bytes, *machine.leases.counts} - {""}
    named = [
        Usage(
            name,
            machine.used_bytes_of(name),
            machine.quota_of(name),
            key_bytes[name],
            LEASE_BYTES * machine.leases.counts[name],
            machine.sessions.memory_by_owner[name],
            is_removed=name not in machine.users.users,
        )
        for name in sorted(names)
    ]
    rest = Usage(
        "",
        machine.used_bytes - sum(it.used_bytes for it in named),
        None,
        machine.keyspace.memory_bytes - key_bytes.total(),
        LEASE_BYTES * machine.leases.counts[""],
        machine.sessions.memory_bytes - sum(it.session_bytes for it in named),
    )
    return [rest, *named]


def usage_page(machine: StateMachine, query: messages.ListUsage) -> list[Usage]:
    """The result of ListUsage."""
    later = [it for it in all_usage(machine) if query.after is None or it.user > query.after]
    return later[: messages.LISTED_PAGE_MAX]


def lease_page(machine: StateMachine, query: messages.DescribeLeases) -> list[LeaseInfo]:
    """The result of DescribeLeases."""
    ids = (
        lease.id
        for lease in machine.leases.snapshot()
        if query.user in (None, lease.owner) and (query.after is None or lease.id > query.after)
    )
    first = heapq.nsmallest(messages.LISTED_PAGE_MAX, ids)
    return [_describe(machine, machine.leases[id]) for id in first]


def _describe(machine: StateMachine, lease: StoredLease) -> LeaseInfo:
    keys = machine.leases.keys(lease.id)
    return LeaseInfo(
        lease.id,
        lease.owner,
        lease.ttl_ms / 1000,
        max(lease.expires_ms - machine.now_ms, 0) / 1000,
        len(keys),
        keys[0][: messages.LISTED_KEY_BYTES] if keys else b"",
        machine.leases.is_reserved(lease.id),
    )
