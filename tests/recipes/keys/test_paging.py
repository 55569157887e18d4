"""A range that needs several pages is read from one state of one store."""

import asyncio
from unittest import mock

import pytest

from quorate import Item
from quorate.recipes.keys.paging import ATTEMPTS, read_range
from quorate.store.api.errors import WrongStore
from quorate.store.api.messages import Range
from quorate.store.api.results import RangeResult


def read(query, store_ids):
    """Read from stores with the keys a to e, in pages of two. Each page takes the next store id."""

    async def page(query, timeout):
        store_id = next(store_ids)
        keys = [key for key in (b"a", b"b", b"c", b"d", b"e") if key >= query.start]
        items = [Item(key, b"%d" % store_id, 1, 1, 1) for key in keys[: min(query.limit or 2, 2)]]
        return RangeResult(tuple(items), len(items) < len(keys), revision=1, store_id=store_id)

    items = asyncio.run(read_range(mock.Mock(page=page), query, None))
    return b" ".join(item.key + item.value for item in items)


@pytest.mark.parametrize(
    ("limit", "expected"), [(0, b"a1 b1 c1 d1 e1"), (2, b"a1 b1"), (3, b"a1 b1 c1")]
)
def test_the_pages_end_at_the_limit(limit, expected):
    assert read(Range(b"", b"", limit=limit), iter([1, 1, 1])) == expected


def test_a_store_that_is_restored_between_two_pages_is_read_from_the_start():
    assert read(Range(b"", b""), iter([1, 2, 2, 2, 2])) == b"a2 b2 c2 d2 e2"


def test_a_past_revision_is_not_read_from_a_restored_store():
    """The same number may stand for other data there."""
    with pytest.raises(WrongStore):
        read(Range(b"", b"", revision=1), iter([1, 2, 2, 2, 2]))


def test_a_read_fails_if_the_store_is_replaced_during_each_attempt():
    with pytest.raises(WrongStore):
        read(Range(b"", b""), iter(range(2 * ATTEMPTS)))
