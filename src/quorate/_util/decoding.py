"""Decoding of bytes that may be anything."""

import logging
from collections.abc import Iterable
from typing import Annotated, Any

import msgspec

from quorate._util.frozen_time import decode_frozen
from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage

log = logging.getLogger("quorate")

DECODE_ERRORS = msgspec.DecodeError, UnicodeDecodeError, RecursionError
"""All that msgspec raises for invalid input: also for text that is not UTF-8, and deep nesting."""

TIMESTAMP_MAX = 2e11
"""A Unix time in the year 8307. Any earlier one can be shown in every time zone."""

Timestamp = Annotated[float, msgspec.Meta(ge=0, le=TIMESTAMP_MAX)]
"""A Unix time in a record. A record with any other number there is invalid."""


def decode_json(raw: bytes, record_type: Any) -> Any:
    """Decode a record that another program has written. Raises BadMessage if it is invalid."""
    try:
        return msgspec.json.decode(raw, type=prepared(record_type), dec_hook=decode_frozen)
    except DECODE_ERRORS as error:
        name = getattr(record_type, "__name__", "record")
        raise BadMessage(f"{raw[:50]!r} is not a valid {name}: {error}") from error


def decode_valid(records: Iterable[tuple[bytes, bytes]], record_type: Any) -> list[Any]:
    """Decode the values of keys. One that is invalid is logged, and does not hide the others."""
    decoded = []
    for key, value in records:
        try:
            decoded.append(decode_json(value, record_type))
        except BadMessage as error:
            log.warning("ignoring the malformed record at %r: %r", key, str(error))
    return decoded
