"""The records that reads and watches return."""

from collections.abc import Iterable
from typing import NamedTuple


class Item(NamedTuple):
    """A key, its value, and the revisions at which they were written.

    Attributes:
        key: The key.
        value: The value.
        create_revision: The revision that created the key.
        mod_revision: The revision that last changed the key.
        version: 1 when the key is created, incremented by each later put.
        lease: The id of the lease that the key is attached to, or 0.
    """

    key: bytes
    value: bytes
    create_revision: int
    mod_revision: int
    version: int
    lease: int = 0


class KeyEvent(NamedTuple):
    """A put or delete of one watched key.

    Attributes:
        key: The key.
        item: The key's new item; None if the key was deleted.
        previous: The key's previous item, if the watch requested it and the key existed.
    """

    key: bytes
    item: Item | None
    previous: Item | None = None


class Items(list[Item]):
    """A list of items, all read at one revision of one store.

    Created by `AsyncClient.range` and `Client.range`.

    Attributes:
        revision: The revision at which the items were read.
        store_id: The id of the store from which the items were read.
    """

    def __init__(self, items: Iterable[Item] = (), *, revision: int = 0, store_id: int = 0) -> None:
        super().__init__(items)
        self.revision = revision
        self.store_id = store_id


class Change(NamedTuple):
    """All changes that one revision made to the watched keys, or a snapshot of those keys.

    Attributes:
        revision: The revision.
        events: The events, in the order in which they happened. They took effect atomically.
        is_snapshot: If true, there is an event for each key that exists at `revision`, and no other
            watched key exists.
        store_id: The store to which the revision belongs.
    """

    revision: int
    events: tuple[KeyEvent, ...]
    is_snapshot: bool = False
    store_id: int = 0
