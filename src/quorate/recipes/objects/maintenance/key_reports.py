"""Tells the user that the idempotency keys of an object lack room, and what would help."""

import time
from weakref import WeakKeyDictionary

from quorate._util.sizes import format_size
from quorate.recipes.objects.calls.idempotency import size_of_chosen_keys, size_of_keys
from quorate.recipes.objects.maintenance.key_room import KeyRoom
from quorate.store.api.errors import StoreFull
from quorate.store.health.problems import HealthReason
from quorate.store.health.registry import HealthIndicator

WARNING_S = 3600.0
"""A warning ends after this time, unless an open copy of its object repeats it."""
REMEDY = (
    "delete other data, or raise the quota with `quorate limits --quota`, or that of a user with "
    "`quorate role quota`"
)

_warned_objects = WeakKeyDictionary[HealthIndicator, str]()
"""The name of the object that each client's warning is about."""


def rejection(room: KeyRoom) -> StoreFull:
    """Return the error for a call whose key has no room."""
    return StoreFull(
        f"a call of {room.log} with a new idempotency key was not run, because {_usage(room)}; "
        + _remedy(room)
    )


def update_warning(room: KeyRoom) -> None:
    """Warn in the client's health while room is short."""
    # All objects share the problem, because a store may have millions of them.
    indicator = room.log.core.health.shared_indicator("idempotency keys")
    if room.is_short:
        _warned_objects[indicator] = room.log.name
        when = "are rejected" if room.is_exhausted else "will be rejected if room runs out"
        indicator.report(
            HealthReason.KEYS_NEAR_QUOTA,
            f"calls of {room.log} with new keys {when}: {_usage(room)}",
            _remedy(room),
            until=time.time() + WARNING_S,
        )
    elif _warned_objects.get(indicator) == room.log.name:
        indicator.recover()


def _usage(room: KeyRoom) -> str:
    room_bytes = int(max(room.limits.exhausted_bytes, 0))
    return (
        f"its keys use {format_size(size_of_keys(room.document))}, and the quota leaves "
        f"{format_size(room_bytes)} for them"
    )


def _remedy(room: KeyRoom) -> str:
    remedy = room.log.core.target.remedies.get(HealthReason.KEYS_NEAR_QUOTA, REMEDY)
    # A shorter time removes only keys with the default retention. It frees no room if there are
    # none, if the other keys alone exhaust the room, or if other data has left none.
    chosen_bytes = size_of_chosen_keys(room.document)
    if chosen_bytes < min(size_of_keys(room.document), room.limits.exhausted_bytes):
        return f"pass a shorter idempotency_ttl to replicated(), {remedy}"
    return f"the stored keys stay until they expire, so {remedy}" if chosen_bytes else remedy
