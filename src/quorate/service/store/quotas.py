"""The quotas of users: how much memory each may make a replica keep.

A user is charged for the keys that it wrote last, for its leases, and for its sessions with their
results. All of that is replicated state, so every replica rejects the same commands. Watches and
queued requests exist on one replica only; `replication/client_memory.py` charges those to the same
quota. ADR 69 has the reasons.
"""

from __future__ import annotations

from quorate.service.api.users import ADMIN_ROLE
from quorate.service.store.users import UserTable

DEFAULT_BYTES_MAX = 128 << 20
DEFAULT_BYTES_MIN = 1 << 20
DEFAULT_SHARE = 4
"""The default quota of a user is a quarter of the store's, within these bounds."""
LOCK_RESERVE_BYTES = 1 << 20
"""How far reserved keys and leases may exceed a user's quota, so that its locks keep working."""


def default_quota(store_quota_bytes: int) -> int:
    """The quota of a user none of whose roles has one."""
    return min(max(store_quota_bytes // DEFAULT_SHARE, DEFAULT_BYTES_MIN), DEFAULT_BYTES_MAX)


def quota_of(name: str, users: UserTable, store_quota_bytes: int) -> int | None:
    """The largest quota of a user's roles, or the default if none of them has one.

    Returns None if only the store's quota applies: to administrators, and without authentication.
    """
    user = users.users.get(name)
    if user is None or ADMIN_ROLE in user.roles:
        return None
    quotas = [users.role_quotas[role] for role in user.roles if role in users.role_quotas]
    return max(quotas) if quotas else default_quota(store_quota_bytes)
