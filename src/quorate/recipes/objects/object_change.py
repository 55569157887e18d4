"""What a program learns about a committed change of a replicated object."""

from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class ObjectChange[T]:
    """The whole state of an object, or what one transaction has changed in it.

    Created by the `changes` of a replicated object. Calls that one process has made concurrently
    may share a change. To update a cache, apply `fields`, then `deleted`, and then `items`.

    Attributes:
        state: The whole state, in the first change and after a gap. Otherwise None.
        has_gap: Whether changes before this `state` were skipped, for example because the reader
            was too slow.
        fields: The new value of each field that was replaced, by the name of the field.
        deleted: For each mapping field, the keys that were deleted.
        items: For each mapping field, the items that were added or changed.
    """

    state: T | None = None
    has_gap: bool = False
    fields: dict[str, Any] = field(default_factory=dict)
    deleted: dict[str, list[Any]] = field(default_factory=dict)
    items: dict[str, dict[Any, Any]] = field(default_factory=dict)
