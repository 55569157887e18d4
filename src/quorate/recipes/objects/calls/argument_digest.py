"""Computes a digest of a call's arguments, which tells a retry from another request with its key.

A retry may come from another process or release, and must never be rejected. So only the data that
the sender has chosen counts: values, containers, and records with the names of their classes. Equal
values have the same digest, whatever their order in a set or a dict, and a value that equals its
default counts as absent, so that a release can add parameters and fields.
"""

import contextlib
import enum
import functools
import hashlib
import inspect
import numbers
import re
from collections import deque
from collections.abc import Iterable, Iterator
from datetime import UTC, datetime
from decimal import Decimal
from types import MappingProxyType
from typing import Any, NamedTuple

from quorate._util.frozen_time import real_class
from quorate.errors import InvalidType
from quorate.recipes.codec.factories import has_constant_default, has_init_hook, makes_value
from quorate.recipes.codec.hints import stable_name
from quorate.recipes.codec.record_classes import declarations, is_pydantic_model, is_record

DIGEST_BYTES = 5
UNKNOWN = 0
"""The untyped digest of arguments that cannot be compared. It matches every other one."""

_ABSENT = inspect.Parameter.empty
_BASIC_CONTAINERS = dict, list, tuple, set, frozenset
_CONTAINERS = *_BASIC_CONTAINERS, deque, frozendict, MappingProxyType
_PRINTABLE_MODULES = frozenset({"datetime", "ipaddress", "pathlib", "uuid", "zoneinfo"})
"""The modules whose values are defined by their `str`."""
_ID_OR_TIME = re.compile(r"(?:-?[0-9a-f]{4}){8}|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d.*")


class _Form(enum.Enum):
    """What the text of a value includes."""

    UNTYPED = enum.auto()  # all data, without the names of classes
    STRICT = enum.auto()  # the same, but it rejects values that objects and SQL describe otherwise
    WHOLE = enum.auto()  # all data, with the names of classes
    CHOSEN = enum.auto()  # the same, without what the records have made for themselves
    MIXED = enum.auto()  # the same, inside a field that the sender or its record may have filled


_UNTYPED = _Form.UNTYPED, _Form.STRICT


class Digest(NamedTuple):
    """What a key remembers of its call's arguments. It is stored, so it must never change.

    Attributes:
        untyped: The only digest that Quorate 0.2.0 stores and compares.
        typed: The digests of the data that the sender has chosen, and of all data. A retry has the
            first if it parses the same request again, and the second if it loads a saved model.
    """

    untyped: int = UNKNOWN
    typed: tuple[int, ...] = ()

    def repeats(self, first: Digest) -> bool:
        """Check whether this call may be a retry of the first call with its key."""
        if self.typed and first.typed:
            return not set(self.typed).isdisjoint(first.typed)
        return self.untyped == first.untyped or UNKNOWN in (self.untyped, first.untyped)


def digest_of(bound: inspect.BoundArguments, *, is_for_sql: bool = False) -> Digest:
    """Return the digest of the arguments. `is_for_sql` affects only the untyped part."""
    # A release may rename a parameter, so its position counts, unless it has none.
    fields = [
        (name if parameter.kind is parameter.KEYWORD_ONLY else at, value, parameter.default)
        for at, (name, parameter) in enumerate(bound.signature.parameters.items())
        if (value := bound.arguments.get(name, _ABSENT)) is not _ABSENT
    ]

    def digest(form: _Form) -> int:
        text = _fields((*field, form) for field in fields).encode()
        return int.from_bytes(hashlib.blake2b(text, digest_size=DIGEST_BYTES).digest()) + 1

    typed: tuple[int, ...] = ()
    with contextlib.suppress(InvalidType, RecursionError):  # a value may have a cycle
        typed = tuple(dict.fromkeys([digest(_Form.CHOSEN), digest(_Form.WHOLE)]))
        if len(typed) == 1:  # otherwise the untyped digest includes an id that a retry makes again
            return Digest(digest(_Form.UNTYPED if is_for_sql else _Form.STRICT), typed)
    return Digest(UNKNOWN, typed)


def _fields(fields: Iterable[tuple[object, object, object, _Form]]) -> str:
    """Return the text of the names and values of all fields that differ from their defaults."""
    return _unordered(
        f"{name!r}:{text}"
        for name, value, default, form in fields
        if (text := _text(value, form)) != _text(default, form)
    )


def _unordered(texts: Iterable[str]) -> str:
    return "{" + ",".join(sorted(texts)) + "}"


def _text(value: Any, form: _Form) -> str:
    """Return a text that equal values have in common, in every process."""
    cls = type(value)
    is_printable = real_class(cls).__module__.partition(".")[0] in _PRINTABLE_MODULES
    if value is _ABSENT:
        return "absent"
    may_be_made = form is _Form.MIXED and (is_printable or cls is str)
    if value is None or (may_be_made and _ID_OR_TIME.fullmatch(str(value))):
        return "None"
    if isinstance(value, enum.Enum):  # a member of a StrEnum equals its string
        return ("" if isinstance(value, str | int) else _name(cls, form)) + _text(value.value, form)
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
    if is_printable:
        return ascii(str(value))
    # The first call changes a row of SQLAlchemy, and to read it may begin a transaction.
    if is_record(cls) and not hasattr(cls, "_sa_class_manager"):
        return _name(cls, form) + _fields(_parts(value, form))
    if not isinstance(value, _BASIC_CONTAINERS if form in _UNTYPED else _CONTAINERS):
        if form is _Form.STRICT:
            raise InvalidType(cls.__name__)
        return "None"  # such as a session or a web request, which differs with each retry
    if isinstance(value, set | frozenset):
        return _unordered(_text(item, form) for item in value)
    if isinstance(value, list | tuple | deque):
        return "[" + ",".join(_text(item, form) for item in value) + "]"
    return _unordered(f"{_text(key, form)}:{_text(item, form)}" for key, item in value.items())


def _name(cls: type, form: _Form) -> str:
    return "" if form in _UNTYPED else stable_name(cls)


def _number(value: Any) -> str:
    try:
        numerator, denominator = value.as_integer_ratio()
    except AttributeError, OverflowError, ValueError:  # infinity, NaN, or a class of numpy
        return str(value)
    return hex(numerator) if denominator == 1 else f"{numerator:#x}/{denominator:#x}"


def _parts(record: Any, form: _Form) -> Iterator[tuple[str, object, object, _Form]]:
    """Yield the name, value, default and form of each field that counts in this form."""
    cls: Any = type(record)
    given = ()
    if is_pydantic_model(cls):
        given = record.model_fields_set
        if record.model_extra and form not in _UNTYPED:
            yield "", record.model_extra, _ABSENT, form
    elif form in _UNTYPED and hasattr(cls, "__pydantic_fields__"):
        raise InvalidType("0.2.0 does not know the defaults of pydantic's dataclasses")
    for name, default, is_made, may_be_filled in _declared(cls):
        value = getattr(record, name, _ABSENT)
        if form not in (_Form.CHOSEN, _Form.MIXED):
            yield name, value, default, form
        elif name in given or not is_made:
            yield name, value, default, _Form.MIXED if may_be_filled else form
        elif isinstance(value, (*_CONTAINERS, enum.Enum, bool)) or is_record(type(value)):
            yield name, value, default, _Form.MIXED  # as a whole, this is neither an id nor a time


@functools.lru_cache(maxsize=1024)
def _declared(cls: type) -> list[tuple[str, object, bool, bool]]:
    """Return each field's name and default, and whether a factory or else a hook may fill it."""
    fields, converted = [], [it.name for it in getattr(cls, "__attrs_attrs__", ()) if it.converter]
    for field in declarations(cls):
        make = field.make_default if has_constant_default(field) else None
        default = _ABSENT if make is None else make({})
        is_empty = default is None or (type(default) is str and not default)
        # A validator of pydantic may fill a field that the model was not given.
        is_made = makes_value(field) or (is_empty and is_pydantic_model(cls))
        has_hook = has_init_hook(cls) or field.name in converted
        fields.append((field.name, default, is_made, is_empty and has_hook))
    return fields
