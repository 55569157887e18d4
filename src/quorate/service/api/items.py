"""The records that reads and watches return."""

from __future__ import annotations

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
