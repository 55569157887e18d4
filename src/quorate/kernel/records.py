"""The fields of records, which are Structs, dataclasses and named tuples.

Code that visits the parts of a value uses these functions, so that it overlooks no kind of record.
If a record were overlooked, a signature inside it would not be verified, and the checker's symmetry
reduction would not rename the nodes that it mentions.
"""

import dataclasses
import functools
from typing import Any

import msgspec


def field_names(value: Any) -> tuple[str, ...]:
    """Return the names of the fields of a record, or () for any other value."""
    return _cached_fields_of(value.__class__)


def fields_of(cls: Any) -> tuple[str, ...]:
    """Return the names of the fields of a class of records, or () for any other class."""
    if issubclass(cls, msgspec.Struct):
        return tuple(cls.__struct_fields__)
    if dataclasses.is_dataclass(cls):
        return tuple(field.name for field in dataclasses.fields(cls) if field.init)
    return getattr(cls, "_fields", ()) if issubclass(cls, tuple) else ()


_cached_fields_of = functools.lru_cache(maxsize=4096)(fields_of)


def with_fields(record: Any, fields: dict[str, Any]) -> Any:
    """Return a copy of a record in which these fields have new values."""
    if isinstance(record, msgspec.Struct):
        return msgspec.structs.replace(record, **fields)
    if dataclasses.is_dataclass(type(record)):
        return dataclasses.replace(record, **fields)
    return record._replace(**fields)


def is_frozen_record(cls: Any) -> bool:
    """Return whether the instances of a class are immutable, and consist only of their fields."""
    if issubclass(cls, msgspec.Struct):
        return bool(cls.__struct_config__.frozen)
    if dataclasses.is_dataclass(cls):
        options = cls.__dataclass_params__  # type: ignore[union-attr]
        fields = dataclasses.fields(cls)
        return options.frozen and options.eq and all(f.init and f.compare for f in fields)
    return issubclass(cls, tuple) and hasattr(cls, "_fields")
