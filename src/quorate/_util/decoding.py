"""Decoding of bytes that may be anything."""

from typing import Any

import msgspec

from quorate.errors import BadMessage

DECODE_ERRORS = msgspec.DecodeError, UnicodeDecodeError, RecursionError
"""All that msgspec raises for invalid input: also for text that is not UTF-8, and deep nesting."""


def decode_json(raw: bytes, kind: Any) -> Any:
    """Decode a record that another program has written. Raises BadMessage if it is invalid."""
    try:
        return msgspec.json.decode(raw, type=kind)
    except DECODE_ERRORS as error:
        name = getattr(kind, "__name__", "record")
        raise BadMessage(f"{raw[:50]!r} is not a valid {name}: {error}") from error
