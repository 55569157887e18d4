"""Write the initial state of an actor as plain data, which can be read without any configuration:
each value names its class, with the module or file that defines it."""

from __future__ import annotations

import base64
import enum
import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Map

SCALARS = (str, int, float, type(None))  # a bool is an int
COLLECTIONS: dict[str, Callable[[Any], Any]] = {
    "tuple": tuple,
    "frozenset": frozenset,
    "Map": Map,
}


def written(value: Any) -> Any:
    """Convert a value of an actor to data for JSON. Everything except text and numbers becomes an
    object with one entry, whose name is the type."""
    if isinstance(value, enum.Enum):
        return {place_of(type(value)): value.name}
    if isinstance(value, SCALARS):
        return value
    if isinstance(value, bytes):
        return {"bytes": base64.b64encode(value).decode()}
    if isinstance(value, tuple):
        return {"tuple": [written(item) for item in value]}
    if isinstance(value, frozenset):
        return {"frozenset": sorted((written(item) for item in value), key=json.dumps)}
    if isinstance(value, Map):
        return {"Map": [written(entry) for entry in value.sorted()]}
    if isinstance(value, msgspec.Struct):
        fields = {name: written(getattr(value, name)) for name in value.__struct_fields__}
        return {place_of(type(value)): fields}
    raise UsageError(f"a recording cannot hold {value!r}")


def read(data: Any, class_at: Callable[[str], Any]) -> Any:
    """Convert the result of `written` back to a value. `class_at` finds a class by its place."""
    if not isinstance(data, dict):
        return data
    ((kind, inner),) = data.items()
    if kind == "bytes":
        return base64.b64decode(inner)
    if kind in COLLECTIONS:
        return COLLECTIONS[kind]([read(item, class_at) for item in inner])
    found = class_at(kind)
    if isinstance(inner, str):
        return found[inner]
    return found(**{name: read(item, class_at) for name, item in inner.items()})


def place_of(kind: type) -> str:
    """Where a class is defined: `package.module:Name`, or `FILE.py:Name` for a program or a module
    outside a package. FILE is relative to the current directory if it is below that."""
    name, file = kind.__module__, getattr(sys.modules[kind.__module__], "__file__", None)
    if file is not None and ("." not in name or ":" in name):
        path = Path(file).resolve()
        here = Path.cwd()
        name = str(path.relative_to(here) if path.is_relative_to(here) else path)
    return f"{name}:{kind.__qualname__}"
