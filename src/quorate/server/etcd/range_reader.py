"""Reads all pages of a range at one revision, and filters and sorts the keys as etcd does."""

import asyncio
from collections.abc import Sequence
from operator import attrgetter
from typing import Any

from msgspec.structs import replace

from quorate.server.etcd.kv_commands import has_filters
from quorate.server.etcd.proxy_sessions import ProxySession
from quorate.store.api import messages
from quorate.store.api.errors import Code, error_for
from quorate.store.api.items import Item
from quorate.store.api.results import RangeResult
from quorate.store.etcd import schema
from quorate.store.etcd.errors import EtcdError
from quorate.store.etcd.schema import SortOrder, SortTarget

RESPONSE_BYTES_MAX = 256 << 20
"""The memory limit for the items that one call reads."""
ITEM_BYTES = 200
"""The approximate memory of an item, without its key and value."""
ITEMS_PER_SLICE = 2_000
"""How many items are added to a response before yielding to the event loop."""

_SORT_FIELDS: dict[int, str] = {
    SortTarget.VERSION: "version",
    SortTarget.CREATE: "create_revision",
    SortTarget.MOD: "mod_revision",
    SortTarget.VALUE: "value",
}


def fill(kv: schema.KeyValue, item: Item) -> None:
    """Write an item into a message."""
    kv.key, kv.value, kv.create_revision, kv.mod_revision, kv.version, kv.lease = item


async def extend(kvs: Any, items: Sequence[Item]) -> None:
    """Add items to a repeated field."""
    for count, item in enumerate(items, 1):
        fill(kvs.add(), item)
        if count % ITEMS_PER_SLICE == 0:
            await asyncio.sleep(0)


def is_complete(query: messages.Range, page: RangeResult) -> bool:
    """Whether the first page has all items that were asked for."""
    return not page.more or 0 < query.limit == len(page.items)


class RangeReader:
    """Reads the ranges of one call, and limits the memory that they take together."""

    def __init__(self, session: ProxySession) -> None:
        self._session = session
        self._size_bytes = 0

    async def read(self, query: messages.Range) -> list[Item]:
        """All items of a range, up to the query's limit."""
        return await self._read_rest(query, await self._page(query), has_values=True)

    async def fill_response(
        self,
        request: schema.RangeRequest,
        query: messages.Range,
        page: RangeResult,
        response: schema.RangeResponse,
    ) -> None:
        """Fill in the response to a request, given its query and the query's first page."""
        response.count = page.count
        # etcd takes the items without their values from its index, which has no leases either.
        has_values = not request.keys_only or request.sort_target == SortTarget.VALUE
        items = _select(request, await self._read_rest(query, page, has_values=has_values))
        if 0 < request.limit < len(items):
            response.more = True
            del items[request.limit :]
        if request.keys_only and has_values:
            items = [item._replace(value=b"") for item in items]
        await extend(response.kvs, items)

    async def _read_rest(
        self, query: messages.Range, page: RangeResult, *, has_values: bool
    ) -> list[Item]:
        items = self._keep(page, has_values=has_values)
        store_id = page.store_id
        rest = replace(query, revision=page.revision, counted=False)
        while page.more and not 0 < query.limit == len(items):
            if items:
                rest = rest.after(items[-1].key)
            remaining = query.limit - len(items) if query.limit else 0
            page = await self._page(replace(rest, limit=remaining))
            if page.store_id != store_id:
                raise error_for(Code.WRONG_STORE)
            items += self._keep(page, has_values=has_values)
        return items

    async def _page(self, query: messages.Range) -> RangeResult:
        with self._session.memory.holding(self._size_bytes):
            return await self._session.page(query)

    def _keep(self, page: RangeResult, *, has_values: bool) -> list[Item]:
        items = list(page.items)
        if not has_values:
            items = [Item(item.key, b"", *item[2:5]) for item in items]
        self._size_bytes += sum(ITEM_BYTES + len(item.key) + len(item.value) for item in items)
        if self._size_bytes > RESPONSE_BYTES_MAX:
            raise EtcdError.RESPONSE_TOO_LARGE.error()
        return items


def _select(request: schema.RangeRequest, items: list[Item]) -> list[Item]:
    """The items that pass the filters, in order. Equal ones stay in the order of their keys."""
    if has_filters(request):
        items = [item for item in items if _passes(request, item)]
    if (field := _SORT_FIELDS.get(request.sort_target)) is not None:
        items.sort(key=attrgetter(field), reverse=request.sort_order == SortOrder.DESCEND)
    return items


def _passes(request: schema.RangeRequest, item: Item) -> bool:
    created = item.create_revision
    modified = item.mod_revision
    is_created = request.min_create_revision <= created <= (request.max_create_revision or created)
    return is_created and (
        request.min_mod_revision <= modified <= (request.max_mod_revision or modified)
    )
