"""Conversion of values, prefixes and timeouts between programs and the service.

Text and bytes are stored as they are, everything else as JSON.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from copy import deepcopy
from datetime import timedelta
from types import UnionType
from typing import Annotated, Any, TypeVar, Union, get_args, get_origin

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate.errors import InvalidType

T = TypeVar("T")
Duration = float | timedelta
"""A length of time. A number counts seconds."""

BYTES_TYPES = bytes, bytearray, memoryview
TIME_WITHOUT_SECONDS = re.compile(r"([\d-]+[ T])?\d\d:\d\d")
FOREVER_S = 1e9
"""The finite number that replaces a timeout of `math.inf`: 30 years."""


def seconds(time: Duration) -> float:
    """A duration as a finite number, which can be added to a time."""
    if isinstance(time, timedelta):
        time = time.total_seconds()
    if not isinstance(time, int | float) or math.isnan(time):
        raise TypeError(f"a time is a number of seconds, a timedelta or math.inf, not {time!r}")
    return min(time, FOREVER_S)


def optional_seconds(time: Duration | None) -> float | None:
    """The same for a duration that may be left out."""
    return None if time is None else seconds(time)


def as_bytes(text: str | bytes) -> bytes:
    """A key or value as bytes."""
    if type(text) is bytes:
        return text
    if isinstance(text, str):
        return text.encode()
    if isinstance(text, BYTES_TYPES):
        return bytes(text)
    kind = type(text).__name__
    raise TypeError(f"keys and values are str or bytes, not {kind}: encode it, with str() or json")


def require_callable(function: object, name: str) -> None:
    """Raise InvalidType unless the argument called `name` can be called."""
    if not callable(function):
        raise InvalidType(f"{name} must be callable, got {type(function).__name__}")


def prefix_end(prefix: bytes) -> bytes:
    """The first key after all those that begin with `prefix`; b"" if there is none."""
    rest = prefix.rstrip(b"\xff")
    return rest[:-1] + bytes([rest[-1] + 1]) if rest else b""


def encode(value: Any) -> bytes:
    """The stored form of `value`. Raises TypeError if it contains mappings with keys that are not
    text: JSON would turn them into text, and later lookups would miss them."""
    if isinstance(value, BYTES_TYPES):
        return bytes(value)
    if isinstance(value, str):
        return value.encode()
    if _has_non_text_keys(value):
        raise TypeError(f"keys within a value must be text, as in JSON, not as in {value!r:.99}")
    return msgspec.json.encode(value)


def _has_non_text_keys(value: Any) -> bool:
    """Whether a plain value contains mappings with keys that are not text."""
    if isinstance(value, dict):
        return any(
            not isinstance(key, str) or _has_non_text_keys(item) for key, item in value.items()
        )
    return isinstance(value, list | tuple) and any(map(_has_non_text_keys, value))


def apply_update(stored: bytes | None, function: Callable[[T], T], default: T) -> tuple[T, bytes]:
    """The result of `function` for the stored value, and its stored form. Raises TypeError if that
    could not be read again, for example because the function returns nothing."""
    kind = type(default)
    value = function(decode_or(stored, default))
    why = ""
    try:
        raw = encode(value)
        if value is not None and decode(raw, kind) is not None:
            return value, raw
    except (TypeError, msgspec.ValidationError) as error:
        why = f": {error}"
    raise TypeError(
        f"the function returned {value!r:.99}, which could not be read again as {kind.__name__}, "
        f"the type of `default`{why}"
    )


def decode_or(raw: bytes | None, default: T) -> T:
    """The stored value, which has the type of `default`. If there is none, a copy of `default`,
    because the caller may change the result in place."""
    return deepcopy(default) if raw is None else decode(raw, type(default))


def decode(raw: bytes, kind: type[T]) -> T:
    """The stored value as one of type `kind`. Raises msgspec.ValidationError."""
    if (bytes_type := _bytes_type_in(kind)) is not None:
        return bytes_type(raw)  # type: ignore[no-any-return]
    with suppress(msgspec.ValidationError, UnicodeDecodeError):  # plain text, such as green or 12
        return msgspec.convert(raw.decode(), kind, strict=False)
    try:
        return msgspec.json.decode(raw, type=kind, strict=False, dec_hook=_construct)
    except DECODE_ERRORS as error:
        why = f": {error}" if isinstance(error, msgspec.ValidationError) else ""
    for text in _informal_spellings(raw):
        with suppress(msgspec.ValidationError):
            return msgspec.convert(text, kind, strict=False, dec_hook=_construct)  # such as a Path
    name = kind.__name__ if isinstance(kind, type) else kind
    raise msgspec.ValidationError(f"{raw[:50]!r} is not a valid {name}{why}")


def _informal_spellings(raw: bytes) -> Iterator[str]:
    """The texts that a person may have meant: unchanged, without surrounding whitespace, and
    with seconds added to a time such as 22:00."""
    with suppress(UnicodeDecodeError):
        text = raw.decode()
        yield text
        yield text.strip()
        if TIME_WITHOUT_SECONDS.fullmatch(text.strip()):
            yield f"{text.strip()}:00"


def _bytes_type_in(kind: Any) -> Any:
    """The bytes type that a type such as `bytes | None` contains, or None."""
    if get_origin(kind) in (Union, UnionType, Annotated):
        return next(filter(None, map(_bytes_type_in, get_args(kind))), None)
    return kind if kind in BYTES_TYPES else None


def _construct(kind: Callable[[Any], T], plain: Any) -> T:
    """A value of a type that JSON does not know, such as collections.Counter."""
    if isinstance(plain, str) and isinstance(kind, type) and issubclass(kind, Collection):
        raise TypeError("text is not a collection of letters")
    return kind(plain)
