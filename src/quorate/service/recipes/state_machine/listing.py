"""Finds the names of objects without reading their data."""

from __future__ import annotations

import contextlib

from quorate.errors import InvalidValue
from quorate.service.api.errors import PermissionDenied
from quorate.service.api.messages import OBJECTS_PREFIX, Range
from quorate.service.api.values import prefix_end
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.names import key_prefix, name_in
from quorate.service.recipes.state_machine.log import MachineLog


async def existing_names(core: ClientCore, prefix: str, timeout: float | None) -> list[str]:
    """Return the sorted names of the objects with this prefix that the client's user may read."""
    names = await names_with_keys(core, prefix, timeout)
    return [name for name in names if await MachineLog(core, name, timeout).exists()]


async def names_with_keys(core: ClientCore, prefix: str, timeout: float | None) -> list[str]:
    """Return the sorted names with this prefix under which the user may read any keys.

    Unlike `existing_names`, this includes objects whose deletion was interrupted and left keys
    behind.
    """
    start = key_prefix(OBJECTS_PREFIX, prefix).removesuffix(b"/")
    try:
        names = await _names(core, start, timeout)
    except PermissionDenied:
        readable = await core.readable_below(start, timeout)
        names = [name for below in readable for name in await _names(core, below, timeout)]
    return sorted(set(names))


async def _names(core: ClientCore, prefix: bytes, timeout: float | None) -> list[str]:
    """Return the names of the objects whose keys have this prefix.

    Only the first key of each object is read, because the others may have gigabytes.
    """
    names = []
    start, end = prefix, prefix_end(prefix)
    while start < end and (items := (await core.page(Range(start, end, limit=1), timeout)).items):
        name = name_in(items[0].key)
        with contextlib.suppress(InvalidValue):  # a stray key, whose name no object can have
            if items[0].key.startswith(key_prefix(OBJECTS_PREFIX, name)):
                names.append(name)
        start = key_after_object(items[0].key)
    return names


def key_after_object(key: bytes) -> bytes:
    """Return the first key after all keys of the object to which this key belongs."""
    quoted, slash, _ = key.removeprefix(OBJECTS_PREFIX).partition(b"/")
    return prefix_end(OBJECTS_PREFIX + quoted + slash) if slash else key + b"\0"
