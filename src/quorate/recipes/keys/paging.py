"""Reads a range of any length, page by page, as one snapshot."""

import contextlib

from msgspec.structs import replace

from quorate.recipes.keys.core import ClientCore
from quorate.store.api import messages
from quorate.store.api.errors import Code, Compacted, WrongStore, error_for
from quorate.store.api.items import Items
from quorate.store.api.values import Duration

ATTEMPTS = 3
"""The attempts at reading the latest revision, which may be compacted before its last page."""


async def read_range(core: ClientCore, query: messages.Range, timeout: Duration | None) -> Items:
    """Read all items of a range, up to the query's limit. `timeout` applies to each page."""
    if query.revision is None:
        for _ in range(ATTEMPTS - 1):
            with contextlib.suppress(Compacted, WrongStore):
                return await _read_pages(core, query, timeout)
    return await _read_pages(core, query, timeout)


async def _read_pages(core: ClientCore, query: messages.Range, timeout: Duration | None) -> Items:
    page = await core.page(query, timeout)
    items = Items(page.items, revision=page.revision, store_id=page.store_id)
    while page.more and len(items) != query.limit:
        rest = query.after(items[-1].key)
        remaining = query.limit - len(items) if query.limit else 0
        page = await core.page(replace(rest, limit=remaining, revision=items.revision), timeout)
        # If the store was restored from a backup between two pages, the same revision number may
        # now stand for other data, and the pages together would be a state that never existed.
        if page.store_id != items.store_id:
            raise error_for(Code.WRONG_STORE)
        items += page.items
    return items
