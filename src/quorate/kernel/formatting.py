"""Formats values for reports and diagrams, in the way that a person would write them."""

import enum
from typing import Any

import msgspec

BYTES_SHOWN = 24


def brief(value: Any) -> str:
    """Format a value compactly, for a report or a diagram."""
    if value is None:
        return "–"
    if isinstance(value, enum.Enum):
        return value.value if isinstance(value.value, str) else value.name
    if isinstance(value, str):
        return value if value and value.isprintable() else repr(value)
    if isinstance(value, bytes):
        text = value.decode("ascii", "replace")
        if value.isascii() and text.isprintable():
            return text if len(text) <= BYTES_SHOWN else text[:BYTES_SHOWN] + "…"
        return value[:8].hex() + "…"
    if isinstance(value, tuple):
        return "(" + " ".join(brief(item) for item in value) + ")"
    if isinstance(value, frozenset):
        return "{" + " ".join(sorted(brief(item) for item in value)) + "}"
    if isinstance(value, msgspec.Struct) and type(value).__repr__ is msgspec.Struct.__repr__:
        fields = ", ".join(brief(getattr(value, name)) for name in value.__struct_fields__)
        return f"{type(value).__name__}({fields})"
    return repr(value)
