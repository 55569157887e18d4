"""Lines of JSON. Infinity and NaN, which JSON lacks, are written as objects: {"$float": "inf"}."""

import json
import math
from typing import Any

import msgspec


def lines(encoder: msgspec.json.Encoder, *values: object) -> bytes:
    """Encode each value as one line of JSON."""
    return b"".join([_line(encoder, value) for value in values])


def _line(encoder: msgspec.json.Encoder, value: object) -> bytes:
    text = encoder.encode(value)
    # The encoder writes infinity and NaN as null, so a line with an unexplained null is encoded
    # again, more slowly.
    if text.count(b"null") > _none_fields(value):
        plain = msgspec.to_builtins(value, enc_hook=encoder.enc_hook, order="deterministic")
        text = msgspec.json.encode(_with_float_objects(plain))
    return text + b"\n"


def _none_fields(value: object) -> int:
    """Count the fields of a struct that are written as null because they are None."""
    # Counting a field that is omitted would let one infinity pass, which would be read as None.
    if not isinstance(value, msgspec.Struct) or value.__struct_config__.omit_defaults:
        return 0
    return sum(field is None for field in msgspec.structs.astuple(value))


def value_of(text: bytes) -> Any:
    """Decode one line. Invalid input raises msgspec.DecodeError or UnicodeDecodeError."""
    value = msgspec.json.decode(text)
    return json.loads(text, object_hook=_number) if b'{"$float":' in text else value


def _with_float_objects(value: Any) -> Any:
    """Return a copy of plain data in which infinity and NaN are replaced by objects."""
    if isinstance(value, dict):
        return {name: _with_float_objects(member) for name, member in value.items()}
    if isinstance(value, list | tuple):
        return [*map(_with_float_objects, value)]
    is_special = isinstance(value, float) and not math.isfinite(value)
    return {"$float": str(value)} if is_special else value


def _number(found: dict[str, Any]) -> Any:
    """Convert a {"$float": …} object back to a float, and return any other object unchanged."""
    return float(found["$float"]) if found.keys() == {"$float"} else found
