"""Reads all keys with a prefix at one revision, as the initial snapshot of a watch."""

from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import PermissionDenied
from quorate.store.api.items import Change
from quorate.store.api.values import prefix_end


async def snapshot(core: ClientCore, prefix: bytes, timeout: float | None) -> Change:
    """All keys with a prefix, at one revision."""
    with core.watching(prefix, prefix_end(prefix)) as watch:
        async with core.unavailable_after(timeout):
            return await watch.next()


async def visible_parts(
    core: ClientCore, prefix: bytes, timeout: float | None
) -> dict[bytes, Change]:
    """A snapshot of each part of a prefix that the client's user has permission to read."""
    try:
        return {prefix: await snapshot(core, prefix, timeout)}
    except PermissionDenied:
        prefixes = await core.readable_below(prefix, timeout)
    return {readable: await snapshot(core, readable, timeout) for readable in prefixes}


async def visible_snapshot(core: ClientCore, prefix: bytes, timeout: float | None) -> Change:
    """The keys with a prefix that the client's user has permission to read.

    If the user may read only parts of the prefix, the parts can be from different revisions.
    """
    parts = await visible_parts(core, prefix, timeout)
    if prefix in parts:
        return parts[prefix]
    events = {event.key: event for part in parts.values() for event in part.events}
    revision = max((part.revision for part in parts.values()), default=0)
    return Change(revision, tuple(events[key] for key in sorted(events)), True, core.store_id)
