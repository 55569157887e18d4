"""The records that reads and watches return."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple


class Item(NamedTuple):
    """A key, its value, and the revisions at which they were written.

    Attributes:
        key: The key.
        value: The value.
        create_revision: The revision that created the key.
        mod_revision: The revision that last changed it.
        version: 1 when the key is created, and one more after each change.
        lease: The id of the lease with which the key ends, or 0.
    """

    key: bytes
    value: bytes
    create_revision: int
    mod_revision: int
    version: int
    lease: int = 0


class Event(NamedTuple):
    """What happened to one key.

    Attributes:
        key: The key.
        item: Its new item; None if it was deleted.
        previous: Its item before, if the watch asked for that and the key existed.
    """

    key: bytes
    item: Item | None
    previous: Item | None = None


class Items(list[Item]):
    """A list of items, all read at one revision of one store.

    Created by `AsyncClient.range` and `Client.range`.

    Attributes:
        revision: The revision at which they were read.
        store_id: The store in which they were read.
    """

    def __init__(self, items: Iterable[Item] = (), *, revision: int = 0, store_id: int = 0) -> None:
        super().__init__(items)
        self.revision = revision
        self.store_id = store_id


class Change(NamedTuple):
    """All that one revision did to the watched keys, or a snapshot of them.

    Attributes:
        revision: The revision.
        events: The events, in the order in which they happened. They took effect together.
        is_snapshot: If true, there is an event for each key that exists at `revision`, and no other
            watched key exists.
        store_id: The store to which the revision belongs.
    """

    revision: int
    events: tuple[Event, ...]
    is_snapshot: bool = False
    store_id: int = 0
