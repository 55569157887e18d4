"""The folders of the recorded versions, and how today's values are compared with theirs."""

import enum
import json
from collections.abc import Iterator
from datetime import datetime
from typing import Any

import msgspec
from packaging.version import Version

from quorate.kernel import Map
from support.paths import TESTS

RECORDINGS = TESTS / "compatibility"
VERSIONS = sorted((path.name for path in RECORDINGS.glob("[0-9]*")), key=Version)
"""The oldest first."""


def recorded(version: str, file: str) -> Any:
    """The content of a JSON file of a version."""
    return json.loads((RECORDINGS / version / file).read_text())


def meaning(value: Any) -> Any:
    """A value as JSON, with the names of all fields, even where its format has only positions."""
    match value:
        case msgspec.Struct():
            return meaning(msgspec.structs.asdict(value))
        case tuple() if hasattr(value, "_asdict"):
            return meaning(value._asdict())
        case dict() | Map():
            return {str(meaning(key)): meaning(each) for key, each in value.items()}
        case list() | tuple():
            return [meaning(each) for each in value]
        case enum.Enum():
            return value.name
        case bytes():
            return value.decode() if value.isascii() else value.hex()
        case msgspec.Raw():
            return meaning(bytes(value))
        case datetime():
            return value.isoformat()
    return value


def changes(old: Any, new: Any, place: str = "", *, lists_may_grow: bool = False) -> Iterator[str]:
    """Describe how `new` differs from `old`, other than by fields that were added at the end."""
    if isinstance(old, dict) and isinstance(new, dict) and [*old] == [*new][: len(old)]:
        parts = [(f"{place}.{key}", old[key], new[key]) for key in old]
    elif (
        isinstance(old, list)
        and isinstance(new, list)
        and (len(old) == len(new) or (lists_may_grow and len(old) < len(new)))
    ):
        parts = [(f"{place}[{index}]", each, new[index]) for index, each in enumerate(old)]
    else:
        parts = []
        if old != new or isinstance(old, dict):  # dicts in another order are equal
            yield f"{place} was {old!r}, and is {new!r}"
    for name, old_part, new_part in parts:
        yield from changes(old_part, new_part, name, lists_may_grow=lists_may_grow)
