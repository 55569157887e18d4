"""The quotas of users, which limit how much of a replica's memory each user may occupy.

A user is charged for each key whose latest write came from that user, for its leases, and for its
sessions with their results. All of that is replicated state, so every replica rejects the same
commands. Watches and queued requests exist on one replica only; `replication/client_memory.py`
charges those to the same quota.

See docs/design/store.md#each-user-has-one-quota.
"""

import enum

from quorate.store.api.key_layout import is_coordination_key
from quorate.store.api.messages import Put, Reserve
from quorate.store.api.users import ADMIN_ROLE
from quorate.store.state.capacity import UNLIMITED
from quorate.store.state.rules import (
    COMPACTION_RESERVE_BYTES_MAX,
    COMPACTION_RESERVE_BYTES_MIN,
    SPARE_BYTES_MAX,
    USER_QUOTA_BYTES_MAX,
    USER_QUOTA_BYTES_MIN,
    USER_QUOTA_SHARE,
)
from quorate.store.state.users import UserTable

QUOTA_SHARE_MAX = 0.8
"""Operators are warned once a user or the store has used this share of its quota."""


class Tier(enum.Enum):
    """How far a write may exceed a quota. Each tier has more room than the one before it."""

    DATA = enum.auto()
    SHRINKING = enum.auto()
    COMPACTION = enum.auto()
    COORDINATION = enum.auto()


def tier_of(put: Put) -> Tier:
    """Return the tier to which a put belongs."""
    if is_coordination_key(put.key):
        return Tier.COORDINATION
    if put.reserve is Reserve.COMPACTION:
        return Tier.COMPACTION
    return Tier.SHRINKING if put.reserve is Reserve.SHRINKING else Tier.DATA


def compaction_reserve(quota_bytes: int, capacity_bytes: int = UNLIMITED) -> int:
    """Return how far replicated objects may exceed a quota while they free space.

    `capacity_bytes` is the largest quota that fits into the memory of the replicas.
    """
    # An object can be as large as the quota. A call that deletes a part of a field may have to log
    # all the rest, and the next snapshot stores that rest again before anything can be deleted.
    needed = 2 * quota_bytes + COMPACTION_RESERVE_BYTES_MIN
    available = max(capacity_bytes - quota_bytes, 0) + min(capacity_bytes // 2, SPARE_BYTES_MAX)
    return min(needed, available, COMPACTION_RESERVE_BYTES_MAX)


def limit_of(tier: Tier, quota_bytes: int, capacity_bytes: int, lock_reserve_bytes: int) -> int:
    """Return the usage above which the writes of a tier are rejected."""
    if tier is Tier.DATA:
        return quota_bytes
    reserve = compaction_reserve(quota_bytes, capacity_bytes)

    # Calls that delete data get only half of the reserve. If they could use all of it, the snapshot
    # that frees the deleted data would not fit, and the store would stay full permanently.
    if tier is Tier.SHRINKING:
        return quota_bytes + reserve // 2

    # The reserve for locks lies above the one for compaction. If the two overlapped, a snapshot in
    # a full store would use up the room of the locks, and every lock and job would stop.
    limit = quota_bytes + reserve
    return limit if tier is Tier.COMPACTION else limit + lock_reserve_bytes


def default_quota(store_quota_bytes: int) -> int:
    """Return the quota that applies to a user if none of the user's roles has a quota."""
    return min(
        max(store_quota_bytes // USER_QUOTA_SHARE, USER_QUOTA_BYTES_MIN), USER_QUOTA_BYTES_MAX
    )


def quota_of(name: str, users: UserTable, store_quota_bytes: int) -> int | None:
    """Return the largest quota of a user's roles, or the default if none of them has one.

    Returns None if only the store's quota applies. This is the case for administrators, and when
    authentication is disabled.
    """
    user = users.users.get(name)
    if user is None or ADMIN_ROLE in user.roles:
        return None
    quotas = [users.role_quotas[role] for role in user.roles if role in users.role_quotas]
    return max(quotas) if quotas else default_quota(store_quota_bytes)
