"""Computes a digest of a call's arguments, which tells a retry from another request with its key.

A retry may come from another process or release. If its digest differed, a true retry would be
rejected. So equal values have the same digest, whatever their order in a set or a dict, and a value
that equals its default counts as absent, so that a release can add parameters and fields.
"""

import enum
import hashlib
import inspect
import numbers
from collections.abc import Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from datetime import UTC, datetime
from decimal import Decimal
from typing import Any

from quorate._util.frozen_time import real_class
from quorate.errors import InvalidType
from quorate.recipes.codec.factories import has_constant_default
from quorate.recipes.codec.record_classes import Declaration, declarations, is_record
from quorate.recipes.objects.schema.definition import CommandDefinition

DIGEST_BYTES = 5
UNKNOWN = 0
"""The digest of arguments that cannot be compared. It matches every other digest."""

_ABSENT = object()
_PRINTABLE_MODULES = frozenset({"datetime", "ipaddress", "pathlib", "uuid", "zoneinfo"})
"""The modules whose values are defined by their `str`."""


def digest_of(command: CommandDefinition, args: tuple[Any, ...], kwargs: dict[str, Any]) -> int:
    """Return the digest of the arguments. Objects store it, so it must never change."""
    try:
        bound = command.bind(args, kwargs)
    except InvalidType:  # a decorator has other parameters
        return UNKNOWN
    return digest_of_bound(bound, only_data=False)


def digest_of_bound(bound: inspect.BoundArguments, *, only_data: bool) -> int:
    """Return the digest. With `only_data`, a value such as a session counts as None."""
    # A release may rename a parameter, so its position counts, unless it has none.
    fields = (
        (name if parameter.kind is parameter.KEYWORD_ONLY else at, value, parameter.default)
        for at, (name, parameter) in enumerate(bound.signature.parameters.items())
        if (value := bound.arguments.get(name, _ABSENT)) is not _ABSENT
    )
    try:
        text = _fields(fields, only_data)
    except InvalidType, RecursionError:  # a value has a cycle
        return UNKNOWN
    digest = hashlib.blake2b(text.encode(), digest_size=DIGEST_BYTES).digest()
    return int.from_bytes(digest) + 1


def _fields(fields: Iterable[tuple[object, object, object]], only_data: bool) -> str:
    """Return the text of the names and values of all fields that differ from their defaults."""
    return _unordered(
        f"{name!r}:{text}"
        for name, value, default in fields
        if (text := _text(value, only_data)) != _text(default, only_data)
    )


def _unordered(texts: Iterable[str]) -> str:
    return "{" + ",".join(sorted(texts)) + "}"


def _text(value: Any, only_data: bool) -> str:
    """Return a text that equal values have in common, in every process."""
    if value is _ABSENT or value is inspect.Parameter.empty:
        return "absent"
    if value is None:
        return "None"
    if isinstance(value, enum.Enum):
        return _text(value.value, only_data)
    if isinstance(value, str):
        return ascii(str.__str__(value))
    if isinstance(value, bytes | bytearray):
        return f"b{value.hex()}"
    if isinstance(value, Decimal):  # the ratio of 1E+999999999 would take hours
        return _number(value) if value.is_finite() and abs(value.adjusted()) < 400 else str(value)
    if isinstance(value, numbers.Real):
        return _number(value)
    if isinstance(value, datetime) and value.utcoffset() is not None:
        return str(value - datetime.fromtimestamp(0, UTC))
    if real_class(type(value)).__module__.partition(".")[0] in _PRINTABLE_MODULES:
        return ascii(str(value))
    if only_data and not _is_data(value):
        return "None"
    if is_record(type(value)):
        return _record(value, only_data)
    if isinstance(value, Mapping):
        return _unordered(
            f"{_text(key, only_data)}:{_text(item, only_data)}" for key, item in value.items()
        )
    if isinstance(value, AbstractSet):
        return _unordered(_text(item, only_data) for item in value)
    if isinstance(value, Sequence):
        return "[" + ",".join(_text(item, only_data) for item in value) + "]"
    return _other(value)


def _is_data(value: object) -> bool:
    """Return whether a retry can be expected to pass an equal container or record."""
    # A web request may be a Mapping, and differs with each retry. A row of SQLAlchemy may be a
    # record, but the first call changes it, and to read it may begin a transaction.
    if hasattr(type(value), "_sa_class_manager"):
        return False
    return isinstance(value, dict | list | tuple | set | frozenset) or is_record(type(value))


def _number(value: Any) -> str:
    try:
        numerator, denominator = value.as_integer_ratio()
    except AttributeError, OverflowError, ValueError:  # infinity, NaN, or a class of numpy
        return str(value)
    return hex(numerator) if denominator == 1 else f"{numerator:#x}/{denominator:#x}"


def _record(value: object, only_data: bool) -> str:
    def default_of(field: Declaration) -> object:
        if field.make_default is None or not has_constant_default(field):
            return _ABSENT
        return field.make_default({})

    fields = (
        (field.name, getattr(value, field.name, _ABSENT), default_of(field))
        for field in declarations(type(value))
    )
    return _fields(fields, only_data)


def _other(value: object) -> str:
    """Return the text of a value of any other class, as far as it is the same in every process."""
    if callable(value):
        return ""
    # Private attributes often hold caches and handles, which differ between equal values.
    attributes = getattr(value, "__dict__", {})
    names = [*attributes, *getattr(type(value), "__slots__", ())]
    public = (name for name in names if not name.startswith("_"))
    return _fields(((name, getattr(value, name, _ABSENT), _ABSENT) for name in public), False)
