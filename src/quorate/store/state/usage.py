"""Reports the memory usage of users, and builds the paginated list of leases."""

import heapq
from collections import Counter
from typing import Protocol

from quorate.store.api import limits, messages
from quorate.store.api.results import Space
from quorate.store.api.users import LeaseInfo, Usage
from quorate.store.api.values import prefix_end
from quorate.store.state.keyspace import Keyspace
from quorate.store.state.leases import Leases, StoredLease
from quorate.store.state.quotas import QUOTA_SHARE_MAX
from quorate.store.state.rules import LEASE_BYTES
from quorate.store.state.sessions import Sessions
from quorate.store.state.users import UserTable


class MeteredStore(Protocol):
    """The parts of the state machine that the lists are made from."""

    keyspace: Keyspace
    leases: Leases
    sessions: Sessions
    users: UserTable
    now_ms: int

    @property
    def used_bytes(self) -> int:
        """The memory that counts towards the store's quota."""

    @property
    def active_quota_bytes(self) -> int:
        """The store's quota."""

    def used_bytes_of(self, user: str) -> int:
        """Return the memory that counts towards the quota of a user."""

    def quota_of(self, user: str) -> int | None:
        """Return the quota of a user; None if only the store's quota applies."""


def all_usage(machine: MeteredStore) -> list[Usage]:
    """Return the usage of each user, sorted by name.

    Removed users are included while they still own something. The first entry reports the memory
    that belongs to no user.
    """
    key_bytes = machine.keyspace.owners.memory_bytes
    names = {*machine.users.users, *key_bytes, *machine.leases.counts} - {""}
    named = [
        Usage(
            name,
            machine.used_bytes_of(name),
            machine.quota_of(name),
            key_bytes[name],
            LEASE_BYTES * machine.leases.counts[name],
            machine.sessions.memory_by_owner.get(name, 0),
            is_removed=name not in machine.users.users,
        )
        for name in sorted(names)
    ]
    rest = Usage(
        "",
        machine.used_bytes - sum(usage.used_bytes for usage in named),
        None,
        machine.keyspace.memory_bytes - key_bytes.total(),
        LEASE_BYTES * machine.leases.counts[""],
        machine.sessions.memory_bytes - sum(usage.session_bytes for usage in named),
    )
    return [rest, *named]


def users_at_quota(machine: MeteredStore) -> list[str]:
    """Return the users whose puts are rejected because of their own quotas, sorted by name."""
    return [
        name
        for name in sorted(machine.users.users)
        if (quota := machine.quota_of(name)) is not None and machine.used_bytes_of(name) > quota
    ]


def users_near_quota(machine: MeteredStore) -> list[str]:
    """Return the users who are close to their quotas but have not exceeded them, sorted by name."""
    return [
        name
        for name in sorted(machine.users.users)
        if (quota := machine.quota_of(name))
        and QUOTA_SHARE_MAX * quota <= machine.used_bytes_of(name) <= quota
    ]


def space(machine: MeteredStore, query: messages.GetSpace) -> Space:
    """Return the room of a user, and describe the first KEYS_MAX keys with the query's prefix."""
    used_share = machine.used_bytes / max(machine.active_quota_bytes, 1)
    free_bytes = machine.active_quota_bytes - machine.used_bytes
    if (quota := machine.quota_of(query.user)) is not None:
        used_share = max(used_share, machine.used_bytes_of(query.user) / max(quota, 1))
        free_bytes = min(free_bytes, quota - machine.used_bytes_of(query.user))

    keyspace, span = machine.keyspace, (query.prefix, prefix_end(query.prefix), limits.KEYS_MAX)
    charged = Counter[str]()
    for key in keyspace.keys(*span) if query.prefix else ():
        charged[keyspace.owners.by_key.get(key, "")] += keyspace.memory_of(key)
    if not charged:
        return Space(query.user, used_share, free_bytes=free_bytes)

    # Keys whose owner no longer exists are left to administrators, who have no quota to lose.
    [(owner, _)] = charged.most_common(1)
    is_own = query.user in ("", owner) or (quota is None and owner not in machine.users.users)
    return Space(query.user, used_share, is_own, charged.total(), free_bytes)


def usage_page(machine: MeteredStore, query: messages.ListUsage) -> list[Usage]:
    """Return the usage of the next page of users, after `query.after`."""
    later = [
        usage for usage in all_usage(machine) if query.after is None or usage.user > query.after
    ]
    return later[: limits.LISTED_PAGE_MAX]


def lease_page(machine: MeteredStore, query: messages.DescribeLeases) -> list[LeaseInfo]:
    """Return the next page of leases in the order of their ids, after `query.after`."""
    ids = (
        lease.id
        for lease in machine.leases.snapshot()
        if query.user in (None, lease.owner) and (query.after is None or lease.id > query.after)
    )
    first = heapq.nsmallest(limits.LISTED_PAGE_MAX, ids)
    return [_describe(machine, machine.leases[id]) for id in first]


def _describe(machine: MeteredStore, lease: StoredLease) -> LeaseInfo:
    keys = machine.leases.keys(lease.id)
    return LeaseInfo(
        lease.id,
        lease.owner,
        lease.ttl_ms / 1000,
        max(lease.expires_ms - machine.now_ms, 0) / 1000,
        len(keys),
        keys[0][: limits.LISTED_KEY_BYTES] if keys else b"",
        machine.leases.is_reserved(lease.id),
    )
