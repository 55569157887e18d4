"""How much of the store the idempotency keys of an object may use. The rule has two steps.

1. Room is *short* if the keys use more than a quarter of what other data leaves free below 75 % of
   the quota. The oldest keys then lose their results, and keep only a hash; see `key_trimming`.
2. Room is *exhausted* if the keys use more than two fifths of what other data leaves free below
   90 % of the quota. New keys are then rejected; see `key_admission`.

On etcd, the two percentages are lower; see `StoreTarget.key_usages`.

Both steps follow from the store's usage, so processes agree without talking to each other. The keys
of other objects count as other data, so the limits also hold for any number of objects together.
"""

from typing import NamedTuple

from quorate.store.api.results import Space
from quorate.store.transports.target import StoreTarget

SHORT_SHARE = 1 / 4
EXHAUSTED_SHARE = 2 / 5
SNAPSHOT_FACTOR = 2.5
"""While an object stores a snapshot, the store also has its former snapshot, and a log of half that
size. With EXHAUSTED_SHARE, keys leave a tenth of the quota to other writes even then."""
ROOM_SHARE_MIN = 1 / 8
"""The room that is kept for the snapshots of an object's own data leaves at least this share for
its keys. Otherwise a large object could not have a single key."""


class KeyLimits(NamedTuple):
    """The sizes of an object's keys above which room is short, and exhausted, in bytes."""

    short_bytes: float
    exhausted_bytes: float

    @classmethod
    def within(
        cls, space: Space, target: StoreTarget, state_bytes: int, key_bytes: int
    ) -> KeyLimits:
        """Compute the limits of an object.

        Args:
            space: The room in the store, with all that the store holds of this object.
            target: The store.
            state_bytes: The size of the object's state.
            key_bytes: The part of that size that is keys.
        """
        quota_bytes, data_bytes = target.quota_bytes_of(space), max(state_bytes - key_bytes, 0)
        # The object's log and its former snapshot are about to be freed. If they counted as other
        # data, a look at the store during a snapshot would cost all results. etcd keeps them in
        # its history, and cannot tell their size, so there they do count.
        own_bytes = space.size_bytes if target.meters_keys else state_bytes
        other_bytes = max(space.used_share * quota_bytes - own_bytes, 0) + data_bytes

        def room_below(usage: float) -> float:
            room = usage * quota_bytes - other_bytes
            return max(room - (SNAPSHOT_FACTOR - 1) * data_bytes, ROOM_SHARE_MIN * room)

        return cls(
            SHORT_SHARE * room_below(target.key_usages.short),
            EXHAUSTED_SHARE * room_below(target.key_usages.exhausted),
        )
