"""Checksums of the types in a stored result, which is too small to be worth a schema.

One checksum covers the types outside records, and one covers the fields of each kind of record.
A kind of record is identified by its path and the names of its fields. So a class can be renamed,
and can gain or lose fields, but in the latter case the types of its fields are not compared.
A result that consists of JSON's own types has no checksums.
"""

import enum
import zlib
from collections import defaultdict, deque
from collections.abc import Iterator
from pathlib import PurePath
from types import NoneType
from typing import Any

from quorate.recipes.codec.record_classes import declarations, is_record
from quorate.recipes.codec.schema_changes import stored_names

TypeChecksums = dict[int, int]

_OUTSIDE_RECORDS = 0
_JSON_SCALARS = frozenset({NoneType, bool, int, float, str})


def checksums_of(value: object) -> TypeChecksums:
    """Return the checksums of the types in a decoded value."""
    groups = defaultdict[int, set[str]](set)
    for group, typed_path in _typed_paths(value, _OUTSIDE_RECORDS, ""):
        groups[group].add(typed_path)
    return {group: _checksum(*paths) for group, paths in groups.items()}


def has_same_types(value: object, stored: TypeChecksums) -> bool:
    """Check whether a decoded value has the types with which it was stored."""
    own = checksums_of(value)
    compared = {_OUTSIDE_RECORDS} | (own.keys() & stored.keys())
    return all(own.get(group) == stored.get(group) for group in compared)


def _typed_paths(value: Any, group: int, path: str) -> Iterator[tuple[int, str]]:
    """Yield a pair for each part of a value whose type cannot be told from its JSON.

    The pair consists of the part's checksum group, and a string with the part's path and type.
    """
    cls = type(value)
    if cls in _JSON_SCALARS:
        return
    if cls not in (list, dict):
        yield group, f"{path}:{_stable_name(cls)}"
    if is_record(cls):
        names = stored_names(cls, [field.name for field in declarations(cls)])
        fields_group = _checksum(path, *names.values())
        yield fields_group, ""  # the group must exist even if all fields have JSON's own types
        for name, stored in names.items():
            yield from _typed_paths(getattr(value, name), fields_group, f"{path}.{stored}")
    elif isinstance(value, dict):
        for key, item in value.items():
            if type(key) is not str:
                yield group, f"{path}.keys():{_stable_name(type(key))}"
            yield from _typed_paths(item, group, f"{path}[*]")
    elif isinstance(value, list | tuple | set | frozenset | deque):
        for item in value:
            yield from _typed_paths(item, group, f"{path}[*]")


def _stable_name(cls: type) -> str:
    """Return a name that depends neither on the platform nor on the names of the user's classes."""
    for base in enum.Enum, PurePath:
        if issubclass(cls, base):
            return base.__name__
    return "record" if is_record(cls) else cls.__name__


def _checksum(*texts: str) -> int:
    return zlib.crc32(" ".join(sorted(texts)).encode())
