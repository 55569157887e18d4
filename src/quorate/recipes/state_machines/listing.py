"""Finds the names of objects without reading their data."""

from __future__ import annotations

import contextlib

from quorate.errors import InvalidValue
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import key_prefix, name_in
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import PermissionDenied
from quorate.store.api.messages import OBJECTS_PREFIX, Range
from quorate.store.api.values import prefix_end

SMALL_VALUE_BYTES = 16 << 10
"""A listing reads several keys at once only while their values average at most this size."""


async def existing_names(core: ClientCore, prefix: str, timeout: float | None) -> list[str]:
    """Return the sorted names of the objects with this prefix that the client's user may read."""
    names = await names_with_keys(core, prefix, timeout)
    return [name for name in names if await MachineLog(core, name, timeout).exists()]


async def names_with_keys(
    core: ClientCore, prefix: str, timeout: float | None, page_keys: int = 1
) -> list[str]:
    """Return the sorted names with this prefix under which the user may read any keys.

    Unlike `existing_names`, this includes objects whose deletion was interrupted and left keys
    behind. A request reads up to `page_keys` keys, which is faster for many small objects.
    """
    start = key_prefix(OBJECTS_PREFIX, prefix).removesuffix(b"/")
    try:
        names = await _names(core, start, timeout, page_keys)
    except PermissionDenied:
        readable = await core.readable_below(start, timeout)
        names = [
            name for below in readable for name in await _names(core, below, timeout, page_keys)
        ]
    return sorted(set(names))


async def _names(
    core: ClientCore, prefix: bytes, timeout: float | None, page_keys: int = 1
) -> list[str]:
    """Return the names of the objects whose keys have this prefix.

    Each request skips the remaining keys of the previous object, because they may have gigabytes.
    """
    names = []
    start, end, limit = prefix, prefix_end(prefix), 1
    while start < end:
        if not (items := (await core.page(Range(start, end, limit=limit), timeout)).items):
            break
        for item in items:
            if item.key >= start:
                name, start = name_in(item.key), key_after_object(item.key)
                with contextlib.suppress(InvalidValue):  # no object can have a stray key's name
                    if item.key.startswith(key_prefix(OBJECTS_PREFIX, name)):
                        names.append(name)
        are_small = sum(len(item.value) for item in items) <= SMALL_VALUE_BYTES * len(items)
        limit = min(2 * limit, page_keys) if are_small else 1
    return names


def key_after_object(key: bytes) -> bytes:
    """Return the first key after all keys of the object to which this key belongs."""
    quoted, slash, _ = key.removeprefix(OBJECTS_PREFIX).partition(b"/")
    return prefix_end(OBJECTS_PREFIX + quoted + slash) if slash else key + b"\0"
