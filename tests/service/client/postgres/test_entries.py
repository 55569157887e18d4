"""Old and new releases apply the same log, so what an entry may contain belongs to its format."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec import inspect

from quorate.service.client.postgres.entries import FORMAT, DatabaseEntry

SIZES = {1: (35, 97)}
"""For each format, how many structs and enums an entry has, and how many fields and members."""


def sizes(info: inspect.Type, seen: set[type]) -> Iterator[int]:
    """The number of fields or members of each struct and enum that a type contains."""
    if isinstance(info, inspect.StructType | inspect.EnumType):
        if info.cls in seen:
            return
        seen.add(info.cls)
    if isinstance(info, inspect.EnumType):
        yield len(info.cls)
    elif isinstance(info, inspect.StructType):
        yield len(info.fields)
        for field in info.fields:
            yield from sizes(field.type, seen)
    elif isinstance(info, inspect.UnionType):
        for each in info.types:
            yield from sizes(each, seen)
    elif isinstance(info, inspect.CollectionType):
        yield from sizes(info.item_type, seen)


def test_a_new_command_or_field_needs_a_new_format() -> None:
    """If this fails after a release, follow ADR 63. Older releases would stop at the addition."""
    found = list(sizes(inspect.type_info(DatabaseEntry), set()))
    assert (len(found), sum(found)) == SIZES[FORMAT]
