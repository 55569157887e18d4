"""Lines of JSON. Infinity and NaN, which JSON lacks, are written as objects: {"$float": "inf"}."""

from __future__ import annotations

import json
import math
from typing import Any

import msgspec


def lines(encoder: msgspec.json.Encoder, *values: object) -> bytes:
    """Each value as a line."""
    return b"".join([_line(encoder, value) for value in values])


def _line(encoder: msgspec.json.Encoder, value: object) -> bytes:
    text = encoder.encode(value)
    # Encoders write null for what JSON lacks. Most records have one, for a cause that is not known.
    if text.count(b"null") > text.endswith(b'"cause":null}'):
        plain = msgspec.to_builtins(value, enc_hook=encoder.enc_hook, order="deterministic")
        text = msgspec.json.encode(_with_float_objects(plain))
    return text + b"\n"


def value_of(text: bytes) -> Any:
    """The value in a line. Raises msgspec.DecodeError, or UnicodeDecodeError."""
    value = msgspec.json.decode(text)
    return json.loads(text, object_hook=_number) if b'{"$float":' in text else value


def _with_float_objects(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _with_float_objects(member) for name, member in value.items()}
    if isinstance(value, list | tuple):
        return [*map(_with_float_objects, value)]
    is_special = isinstance(value, float) and not math.isfinite(value)
    return {"$float": str(value)} if is_special else value


def _number(found: dict[str, Any]) -> Any:
    return float(found["$float"]) if found.keys() == {"$float"} else found
