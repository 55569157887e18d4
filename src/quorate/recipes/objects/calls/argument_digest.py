"""Computes a digest of a call's arguments, which tells a retry from another request with its key.

A retry may come from another process or release, and must never be rejected. So only the data that
the sender has chosen counts: values, containers, and records with the names of their classes. Equal
values have the same digest, whatever their order in a set or a dict, and a value that equals its
default counts as absent, so that a release can add parameters and fields. Where it is unknown who
has set a field, the field does not count. No factory or hook of the user is run to find out.
"""

import contextlib
import enum
import functools
import hashlib
import inspect
import numbers
import re
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import UTC, datetime
from decimal import Decimal
from types import MappingProxyType, MemberDescriptorType, NoneType, SimpleNamespace
from typing import Any, NamedTuple, get_args

from quorate._util.frozen_time import real_class
from quorate._util.introspection import signature_of
from quorate.errors import InvalidType
from quorate.recipes.codec.factories import (
    assigns,
    has_constant_default,
    has_init_hook,
    makes_value,
)
from quorate.recipes.codec.hints import is_pydantic_url, stable_name
from quorate.recipes.codec.record_classes import (
    declarations,
    field_annotations,
    is_pydantic_model,
    is_record,
)

DIGEST_BYTES = 5
DIGEST_MAX: int = 256**DIGEST_BYTES
"""The largest digest. It is added to a digest to tell one kind from another."""
UNKNOWN = 0
"""The untyped digest of arguments that cannot be compared. It matches every other one."""

_ABSENT = inspect.Parameter.empty
_BASIC_CONTAINERS = dict, list, tuple, set, frozenset
_CONTAINERS = *_BASIC_CONTAINERS, deque, frozendict, MappingProxyType
_SCALARS = NoneType, enum.Enum, str, bytes, bytearray, numbers.Number
_PRINTABLE_MODULES = frozenset({"datetime", "ipaddress", "pathlib", "uuid", "zoneinfo"})
"""The modules whose values are defined by their `str`."""
_ID_OR_TIME = re.compile(r"(?:-?[0-9a-f]{4}){8}|\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d.*")


class _Form(enum.Enum):
    """What the text of a value includes."""

    UNTYPED = enum.auto()  # all data, without the names of classes
    WHOLE = enum.auto()  # all data, with the names of classes
    CHOSEN = enum.auto()  # the same, without what the records have made for themselves
    MIXED = enum.auto()  # the same, inside a field that the sender or its record may have filled


class Digest(NamedTuple):
    """What a key remembers of its call's arguments. It is stored, so it must never change.

    Attributes:
        untyped: The only digest that Quorate 0.2.0 stores and compares.
        typed: The digests of the data that the sender has chosen, and of all data. A retry has the
            first if it parses the same request again, and the second if it loads a saved model.
            If an argument is a plain value, such as `Money`, the same digests follow with those
            values included: once plus `DIGEST_MAX`, without URLs and with each class that has `==`,
            and once negated, by the whole rule. Some releases know only the first kind.
    """

    untyped: int = UNKNOWN
    typed: tuple[int, ...] = ()

    def repeats(self, first: Digest) -> bool:
        """Check whether this call may be a retry of the first call with its key."""
        # The first call may come from another release, so compare the best digests that both have.
        for base in -DIGEST_MAX, DIGEST_MAX + 1, 1:
            kind = range(base, base + DIGEST_MAX)
            own, other = ({it for it in each.typed if it in kind} for each in (self, first))
            if own and other:
                return not own.isdisjoint(other)
        return self.untyped == first.untyped or UNKNOWN in (self.untyped, first.untyped)


def digest_of(bound: inspect.BoundArguments, *, in_object: bool = False) -> Digest:
    """Return the digest of the arguments of a command, or of a function that retries SQL.

    Such a function is also given the context of its request, whose id and deadline differ with each
    retry. So only `in_object` includes the instances of plain classes that are not values.
    """
    with_eq, values = (None, None) if in_object else (_defines_eq, _is_value)
    arguments, untyped, typed = _Arguments(bound, with_eq), UNKNOWN, []
    with contextlib.suppress(InvalidType, RecursionError):  # a value may have a cycle
        typed = arguments.typed_digests()
        makes_ids = len(typed) > 1  # the untyped digest would include them
        if arguments.has_plain:
            plain = _Arguments(bound, with_eq, with_plain=True).typed_digests()
            exact = _Arguments(bound, values, with_plain=True, with_urls=True).typed_digests()
            typed += [DIGEST_MAX + it for it in plain] + [-it for it in exact]
        # In an object, 0.2.0 describes other classes in a way of its own.
        if not (makes_ids or (in_object and arguments.has_others)):
            untyped = arguments.digest(_Form.UNTYPED)
    return Digest(untyped, tuple(typed))


class _Field(NamedTuple):
    """What a class says about who sets one of its fields."""

    name: str
    default: object
    is_assigned: bool  # the sender may leave it empty, and the code of its class assigns it
    is_made: bool = False  # the record fills it, unless the sender does
    may_be_filled: bool = False  # its default is empty, and the class has a hook


class _Arguments:
    """Describes the arguments of one call as text, in each of the forms."""

    def __init__(
        self,
        bound: inspect.BoundArguments,
        counts: Callable[[Any], bool] | None,
        *,
        with_plain: bool = False,
        with_urls: bool = False,
    ) -> None:
        # A release may rename a parameter, so its position counts, unless it has none.
        self._values = [
            (name if parameter.kind is parameter.KEYWORD_ONLY else at, value, parameter.default)
            for at, (name, parameter) in enumerate(bound.signature.parameters.items())
            if (value := bound.arguments.get(name, _ABSENT)) is not _ABSENT
        ]
        self._counts, self._with_plain, self._with_urls = counts, with_plain, with_urls
        self.has_plain = self.has_others = False

    def typed_digests(self) -> list[int]:
        """Return the digests of which a retry has at least one."""
        return list(dict.fromkeys(map(self.digest, (_Form.CHOSEN, _Form.WHOLE))))

    def digest(self, form: _Form) -> int:
        """Return the digest of the arguments in one form."""
        text = self._fields((*value, form) for value in self._values).encode()
        return int.from_bytes(hashlib.blake2b(text, digest_size=DIGEST_BYTES).digest()) + 1

    def _fields(self, fields: Iterable[tuple[object, object, object, _Form]]) -> str:
        """Return the text of the names and values of all fields that differ from their defaults."""
        return _unordered(
            f"{name!r}:{text}"
            for name, value, default, form in fields
            if (text := self._text(value, form)) != self._text(default, form)
        )

    def _text(self, value: Any, form: _Form) -> str:
        """Return a text that equal values have in common, in every process."""
        cls = type(value)
        is_printable = _is_printable(cls)
        if value is _ABSENT:
            return "absent"
        may_be_made = form is _Form.MIXED and (is_printable or cls is str)
        if value is None or (may_be_made and _ID_OR_TIME.fullmatch(str(value))):
            return "None"
        if isinstance(value, enum.Enum):  # a member of a StrEnum equals its string
            return ("" if isinstance(value, str | int) else _name(cls, form)) + self._text(
                value.value, form
            )
        if isinstance(value, str):
            return ascii(str.__str__(value))
        if isinstance(value, bytes | bytearray):
            return f"b{value.hex()}"
        if isinstance(value, Decimal):  # the ratio of 1E+999999999 would take hours
            return (
                _number(value) if value.is_finite() and abs(value.adjusted()) < 400 else str(value)
            )
        if isinstance(value, numbers.Real):
            return _number(value)
        if isinstance(value, datetime) and value.utcoffset() is not None:
            return str(value - datetime.fromtimestamp(0, UTC))
        if is_printable:
            return ascii(str(value))
        # The first call changes a row of SQLAlchemy, and to read it may begin a transaction.
        if is_record(cls) and not hasattr(cls, "_sa_class_manager"):
            return _name(cls, form) + self._fields(self._parts(value, form))
        self.has_others |= not isinstance(value, _BASIC_CONTAINERS)
        if not isinstance(value, _BASIC_CONTAINERS if form is _Form.UNTYPED else _CONTAINERS):
            is_data, is_url = _is_data(value, self._counts, set()), is_pydantic_url(cls)
            self.has_plain |= is_data or is_url
            if is_url and self._with_urls:
                return ascii(str(value))
            if is_data and self._with_plain:
                return _name(cls, form) + self._fields(self._parts(value, form))
            return "None"  # such as a session or a web request, which differs with each retry
        if isinstance(value, set | frozenset):
            return _unordered(self._text(item, form) for item in value)
        if isinstance(value, list | tuple | deque):
            return "[" + ",".join(self._text(item, form) for item in value) + "]"
        return _unordered(
            f"{self._text(key, form)}:{self._text(item, form)}" for key, item in value.items()
        )

    def _parts(self, record: Any, form: _Form) -> Iterator[tuple[str, object, object, _Form]]:
        """Yield the name, value, default and form of each field that counts in this form."""
        given = ()
        if is_pydantic_model(type(record)):
            given = record.model_fields_set
            if record.model_extra and form is not _Form.UNTYPED:
                yield "", record.model_extra, _ABSENT, form
        elif form is _Form.UNTYPED and hasattr(record, "__pydantic_fields__"):
            raise InvalidType("0.2.0 does not know the defaults of pydantic's dataclasses")
        for name, default, is_assigned, is_made, may_be_filled in _fields_of(record):
            value = getattr(record, name, _ABSENT)
            if form in (_Form.UNTYPED, _Form.WHOLE):
                yield name, value, default, form
            elif not is_assigned and (name in given or not is_made):
                yield name, value, default, _Form.MIXED if may_be_filled else form
            elif isinstance(value, (*_CONTAINERS, enum.Enum, bool)) or self._has_fields(value):
                yield name, value, default, _Form.MIXED  # as a whole, it is no id and no time

    def _has_fields(self, value: object) -> bool:
        may_be_plain = self._with_plain and not _is_scalar(value)
        return is_record(type(value)) or (may_be_plain and _is_data(value, _defines_eq, set()))


def _unordered(texts: Iterable[str]) -> str:
    return "{" + ",".join(sorted(texts)) + "}"


def _name(cls: type, form: _Form) -> str:
    return "" if form is _Form.UNTYPED else stable_name(cls)


def _number(value: Any) -> str:
    try:
        numerator, denominator = value.as_integer_ratio()
    except AttributeError, OverflowError, ValueError:  # infinity, NaN, or a class of numpy
        return str(value)
    return hex(numerator) if denominator == 1 else f"{numerator:#x}/{denominator:#x}"


def _is_printable(cls: type) -> bool:
    return real_class(cls).__module__.partition(".")[0] in _PRINTABLE_MODULES


def _is_scalar(value: object) -> bool:
    return isinstance(value, _SCALARS) or _is_printable(type(value))


def _defines_eq(value: object) -> bool:
    return type(value).__eq__ is not object.__eq__ and type(value) is not SimpleNamespace


def _is_value(value: Any) -> bool:
    # A delivery of pika inherits `==`, but is mutable, and each of its parameters is optional.
    cls: Any = type(value)
    is_declared = is_record(cls) or cls.__hash__ or "__eq__" in vars(cls)
    return _defines_eq(value) and bool(
        is_declared or any(it.default is _ABSENT for it in _fields_of(value))
    )


def _is_data(value: Any, counts: Callable[[Any], bool] | None, seen: set[int]) -> bool:
    """Check whether a value holds nothing but data, unlike a session, a logger or a web request."""
    cls: Any = type(value)
    if _is_scalar(value) or id(value) in seen:
        return True
    seen.add(id(value))
    if isinstance(value, _CONTAINERS):
        parts = [*value, *value.values()] if isinstance(value, Mapping) else value
        return all(_is_data(part, counts, seen) for part in parts)
    if callable(value) or (counts and not counts(value)):
        return False
    if hasattr(cls, "_sa_class_manager") or not _fields_of(value):
        return False
    return all(_is_data(part, counts, seen) for part in _attributes(value).values())


def _attributes(value: object) -> dict[str, object]:
    """Return what an object stores. Properties are not read, because they run the user's code."""
    members = [member for cls in type(value).__mro__ for member in vars(cls).items()]
    slots = [name for name, member in members if type(member) is MemberDescriptorType]
    stored = {name: getattr(value, name, None) for name in slots}
    return stored | getattr(value, "__dict__", {})


def _fields_of(value: Any) -> list[_Field]:
    """Return a record's fields, or else the attributes named after a constructor's parameters."""
    cls: Any = type(value)
    if is_record(cls):
        return _record_fields(cls)
    if cls is SimpleNamespace:
        return [_Field(name, _ABSENT, is_assigned=False) for name in vars(value)]
    if not inspect.isfunction(cls.__init__):
        return []
    # A constructor that names nothing but its own attributes cannot call `uuid4` or read the clock.
    # But a class without `==` may be a logger, whose optional parameter has the id of a request.
    attributes, code = _attributes(value), cls.__init__.__code__
    may_fill = not (_defines_eq(value) and attributes.keys() >= {*code.co_names, *code.co_freevars})
    return [
        _Field(name, parameter.default, is_assigned=may_fill and _is_empty(parameter.default))
        for parameter in signature_of(cls.__init__).parameters.values()
        for name in (parameter.name, f"_{parameter.name}")
        if name in attributes
    ]


@functools.lru_cache(maxsize=1024)
def _record_fields(cls: type) -> list[_Field]:
    """Return the fields of a class of records."""
    fields, converted = [], [it.name for it in getattr(cls, "__attrs_attrs__", ()) if it.converter]
    for field in declarations(cls):
        make = field.make_default if has_constant_default(field) else None
        default = _ABSENT if make is None else make({})
        is_empty = _is_empty(default)
        # A validator of pydantic may fill a field that the model was not given.
        is_made = makes_value(field) or (is_empty and is_pydantic_model(cls))
        has_hook = has_init_hook(cls) or field.name in converted
        is_assigned = assigns(cls, field.name) and (is_empty or _allows_none(cls, field.name))
        fields.append(_Field(field.name, default, is_assigned, is_made, is_empty and has_hook))
    return fields


def _is_empty(default: object) -> bool:
    return default is None or (type(default) is str and not default)


def _allows_none(cls: type, name: str) -> bool:
    try:
        return NoneType in get_args(field_annotations(cls)[name])
    except InvalidType:  # an annotation names a class that is imported only for type checkers
        return False
