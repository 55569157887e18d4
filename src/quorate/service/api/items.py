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


class Change(NamedTuple):
    """An event of a watch: one key has changed, or here are all items at once.

    Attributes:
        key: The key that changed; empty if `items` is set.
        item: The new item; None if the key was deleted or `items` is set.
        revision: The revision of the change.
        items: None for the change of one key. Otherwise all watched items at `revision`: this is
            the first event of the watch, or earlier changes were missed.
    """

    key: bytes
    item: Item | None
    revision: int
    items: tuple[Item, ...] | None = None
