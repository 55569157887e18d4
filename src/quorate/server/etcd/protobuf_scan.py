"""Measures the fields of a protobuf message before it is parsed.

Two bytes can announce an empty nested message, which takes a hundred bytes of memory once parsed,
and microseconds when it is translated. protobuf limits only the size and the depth of a message.
"""

from collections.abc import Iterator
from typing import Any

from google.protobuf.message import DecodeError

from quorate.store.etcd.grpc import GrpcError, StatusCode

FIELDS_MAX = 16_384
"""The maximum number of fields in a request, at all depths. etcd's largest transaction without
nesting has fewer than 5,000."""

_VARINT, _LENGTH_DELIMITED = 0, 2  # wire types
_FIXED_BYTES = {1: 8, 5: 4}  # by wire type
_VARINT_BITS_MAX = 70
_FIELD_NUMBER_MAX = (1 << 29) - 1


def check_field_count(raw: bytes, descriptor: Any) -> None:
    """Raise GrpcError if a message has more than FIELDS_MAX fields. May raise DecodeError."""
    if len(raw) <= FIELDS_MAX:
        return
    count = 0
    for field, length, _ in _fields(raw, descriptor):
        is_packed = field is not None and field.type == field.TYPE_ENUM
        count += 1 + (length if is_packed else 0)
        if count > FIELDS_MAX:
            raise GrpcError(
                StatusCode.INVALID_ARGUMENT, f"request must have at most {FIELDS_MAX:,} fields"
            )


def is_small_without_values(raw: bytes, descriptor: Any, bytes_max: int) -> bool:
    """Whether a message is well-formed, and has at most `bytes_max` apart from its values."""
    value_bytes = 0
    try:
        for field, length, end in _fields(raw, descriptor):
            if field is not None and field.name == "value":
                value_bytes += length
            if end - value_bytes > bytes_max:
                return False
    except DecodeError:
        return False
    return True


def _fields(raw: bytes, descriptor: Any) -> Iterator[tuple[Any, int, int]]:
    """Visit the fields at all depths. May raise DecodeError.

    Yields the descriptor and the length of each field, if it is known and length-delimited, and
    the offset of the next field. For a nested message, that is its own first field.
    """
    enclosing = [(len(raw), descriptor)]  # the end and the type of each message around `at`
    at = 0
    while at < len(raw):
        while at >= enclosing[-1][0]:
            enclosing.pop()
        key, at = _varint(raw, at)
        field, length = None, 0
        if key & 7 == _VARINT:
            _, at = _varint(raw, at)
        elif key & 7 == _LENGTH_DELIMITED:
            length, at = _varint(raw, at)
            field = enclosing[-1][1].fields_by_number.get(key >> 3 & _FIELD_NUMBER_MAX)
            if field is not None and field.message_type is not None:
                enclosing.append((at + length, field.message_type))
            else:
                at += length
        elif key & 7 in _FIXED_BYTES:
            at += _FIXED_BYTES[key & 7]
        else:
            raise DecodeError(f"unsupported wire type {key & 7}")
        yield field, length, at


def _varint(raw: bytes, at: int) -> tuple[int, int]:
    """The number at the offset `at`, and the offset after it."""
    number = 0
    shift = 0
    while at < len(raw) and shift < _VARINT_BITS_MAX:
        byte = raw[at]
        at += 1
        number |= (byte & 0x7F) << shift
        if byte < 0x80:
            return number, at
        shift += 7
    raise DecodeError("invalid varint")
