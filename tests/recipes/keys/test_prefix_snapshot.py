"""Snapshots of a prefix, of which the user may read all or only parts."""

import asyncio
from unittest import mock

from quorate.recipes.keys import prefix_snapshot
from quorate.store.api.items import Change, KeyEvent
from support.recipes.scripted_core import item


def part(revision: int, *keys: bytes, store_id: int = 7) -> Change:
    return Change(revision, tuple(KeyEvent(key, item(key)) for key in keys), True, store_id)


def visible(parts: dict[bytes, Change]) -> Change:
    with mock.patch.object(prefix_snapshot, "visible_parts", return_value=parts):
        return asyncio.run(prefix_snapshot.visible_snapshot(mock.Mock(store_id=7), b"p/", None))


def test_readable_parts_are_merged_in_the_order_of_their_keys() -> None:
    parts = {b"p/b": part(5, b"p/b"), b"p/a": part(4, b"p/a")}
    assert visible(parts) == part(5, b"p/a", b"p/b")


def test_a_whole_snapshot_keeps_the_id_of_the_store_that_it_is_from() -> None:
    whole = part(5, b"p/a", store_id=6)
    assert visible({b"p/": whole}) == whole
