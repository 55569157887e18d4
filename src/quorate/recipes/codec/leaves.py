"""The converters of values that have no parts: numbers, strings, times, enums and the like."""

import contextlib
import enum
import functools
import ipaddress
import math
import operator
import pathlib
import re
from collections.abc import Callable, Iterable
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from types import NoneType
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

import msgspec

from quorate._util.frozen_time import real_class
from quorate._util.type_preparation import prepared
from quorate.recipes.codec.converter import Context, Converter, Mismatch, Unrepresentable

_NOT_FINITE = "inf", "-inf", "nan"
_TIME = re.compile(r"([^\[]+)(?:\[([^\]=]+)\])?(\[fold=1\])?(?:\[name=(.*)\])?", re.DOTALL)
_PARSE_ERRORS = ArithmeticError, LookupError, OSError, ValueError, msgspec.ValidationError


class Scalar(Converter):
    """None, a bool, an int or a str. The first of `classes` gives the converter its name."""

    def __init__(self, *classes: type) -> None:
        self.expected = "None" if classes[0] is NoneType else classes[0].__name__
        self.classes = self.shapes = self.plain = frozenset(classes)

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) not in self.plain:
            raise self.wrong_value(value)
        return value

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        if type(data) not in self.plain:
            raise self.wrong_data(data)
        return data

    def is_canonical(self) -> bool:
        return True  # A key is never both an int and a bool, because it uses EXACT_INT.


class Float(Converter):
    """A float, or an int, which type checkers also accept. Infinity and NaN become strings."""

    expected = "float"
    classes = frozenset({float, int, bool})
    shapes = classes | {str}
    plain = frozenset({int, bool})

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) is float:
            return value if math.isfinite(value) else repr(value)
        if type(value) not in self.plain:
            raise self.wrong_value(value)
        return value

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        if type(data) in self.classes:
            return data
        if data not in _NOT_FINITE:
            raise self.wrong_data(data)
        return float(data)


class Text(Converter):
    """A value of one class that is stored as a string."""

    shapes = frozenset({str})

    def __init__(
        self,
        cls: type,
        write: Callable[[Any], str],
        parse: Callable[[str], Any],
        *,
        is_canonical: bool = False,
    ) -> None:
        self.expected = cls.__name__
        self.classes = frozenset({cls})
        self._write = write
        self._parse = parse
        self._is_canonical = is_canonical

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) not in self.classes and real_class(type(value)) not in self.classes:
            raise self.wrong_value(value)
        return self._write(value)

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        if type(data) is not str:
            raise self.wrong_data(data)
        try:
            return self._parse(data)
        except _PARSE_ERRORS:
            raise self.wrong_data(data) from None

    def is_canonical(self) -> bool:
        return self._is_canonical


class Choice(Converter):
    """The values of one class in a `Literal`."""

    def __init__(self, converter: Converter, values: Iterable[Any]) -> None:
        self._converter = converter
        self.values = dict.fromkeys(values)
        self.expected = " | ".join(map(repr, self.values))
        self.classes = frozenset(map(type, self.values))
        self.shapes = converter.shapes

    @property
    def stored_name(self) -> str:
        return self._converter.stored_name

    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        if type(value) not in self.classes or value not in self.values:
            raise Mismatch(
                f"must be {self.expected}, got {value!r:.40}; change the value or the annotation"
            )
        return self._converter.dump(value, context, depth)

    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        value = self._converter.load(data, context, depth)
        if value not in self.values:
            raise self.wrong_data(data)
        return value

    def is_canonical(self) -> bool:
        return True


class Enumeration(Text):
    """An enum, which is stored by name. A flag is stored as its single members: `READ|WRITE`.

    Attributes:
        is_flag: Whether members can be combined.
        members: The members whose names are stored.
        aliases: The other names, including those of combinations.
    """

    def __init__(self, cls: Any) -> None:
        self._cls = cls
        self._by_name: dict[str, Any] = dict(cls.__members__)
        self.is_flag = issubclass(cls, enum.Flag)
        # Iteration leaves out combinations. If READ|WRITE were stored as its alias ALL, a release
        # that added DELETE to ALL would grant that permission to everybody who had the other two.
        self.members = {member.name: member for member in cls}
        self.aliases = self._by_name.keys() - self.members.keys()
        super().__init__(cls, self._name_of, self._member_of, is_canonical=True)

    def _member_of(self, text: str) -> Any:
        if not self.is_flag:
            return self._by_name[text]
        flags = [self._by_name[name] for name in text.split("|") if name]
        return functools.reduce(operator.or_, flags, self._cls(0))

    def _name_of(self, value: Any) -> str:
        if value.name in self.members and self.members[value.name] is value:
            return str(value.name)
        if self.is_flag:
            text = "|".join(sorted(name for name, flag in self.members.items() if flag in value))
            if self._member_of(text) == value:
                return text
        what = "a name for each of its bits" if self.is_flag else "a name"
        raise Unrepresentable(f"must have {what}, got {value!r:.40}; add it to {self.expected}")


class CheckedText(Text):
    """A class such as `Path`, whose constructor parses `str(value)`."""

    def __init__(self, cls: type, stored_name: str) -> None:
        super().__init__(cls, self._text_of, cls)
        self._stored_name = stored_name

    @property
    def stored_name(self) -> str:
        return self._stored_name

    def _text_of(self, value: Any) -> str:
        text = str(value)
        with contextlib.suppress(*_PARSE_ERRORS):
            if self._parse(text) == value:
                return text
        raise Unrepresentable(f"would not come back the same from {text!r:.60}; store a str")


def _write_time(value: datetime | time) -> str:
    # An offset alone is enough only if it never changes. Adding a day must respect the zone's
    # daylight saving time, in a process that has loaded the value as in the one that stored it.
    text, zone = value.isoformat(), value.tzinfo
    if text.endswith("+00:00"):
        text = text.removesuffix("+00:00") + "Z"
    if isinstance(zone, ZoneInfo) and zone.key:
        text += f"[{zone.key}]"
    elif zone is not None and ((offset := zone.utcoffset(None)) is None or offset.microseconds):
        raise Mismatch(
            f"must have a named ZoneInfo or a fixed offset as its time zone, got {zone!r:.60}; "
            'use a zone such as ZoneInfo("Europe/Berlin")'
        )
    if value.fold:
        text += "[fold=1]"
    if isinstance(zone, timezone) and str(zone) != str(timezone(zone.utcoffset(None))):
        text += f"[name={zone}]"
    return text


def _parse_time(cls: type[datetime | time], text: str) -> datetime | time:
    if "[" not in text:
        return cls.fromisoformat(text)
    if not (match := _TIME.fullmatch(text)):
        raise ValueError(text)
    iso_text, key, fold, name = match.groups()
    value = cls.fromisoformat(iso_text).replace(fold=1 if fold else 0)
    if key:
        return value.replace(tzinfo=ZoneInfo(key))
    if name is None:
        return value
    if (offset := value.utcoffset()) is None:
        raise ValueError(text)
    return value.replace(tzinfo=timezone(offset, name))


def _as_msgspec_writes(
    cls: type, write: Callable[[Any], str] = msgspec.to_builtins, *, is_canonical: bool
) -> Text:
    def parse(text: str) -> Any:
        return msgspec.convert(text, prepared(cls))

    return Text(cls, write, parse, is_canonical=is_canonical)


_DATE, _DATETIME = real_class(date), real_class(datetime)

BUILT_IN: dict[Any, Converter] = {
    NoneType: Scalar(NoneType),
    bool: Scalar(bool),
    int: Scalar(int, bool),
    str: Scalar(str),
    float: Float(),
    bytes: _as_msgspec_writes(bytes, is_canonical=True),
    UUID: _as_msgspec_writes(UUID, is_canonical=True),
    _DATE: _as_msgspec_writes(_DATE, _DATE.isoformat, is_canonical=True),
    timedelta: _as_msgspec_writes(timedelta, is_canonical=True),
    Decimal: _as_msgspec_writes(Decimal, is_canonical=False),
    _DATETIME: Text(_DATETIME, _write_time, functools.partial(_parse_time, _DATETIME)),
    time: Text(time, _write_time, functools.partial(_parse_time, time)),
}
"""The converters of the leaves that `Any` admits."""

_PATH = CheckedText(type(pathlib.Path()), "Path")  # Windows must read what Linux has written

DECLARED: dict[Any, Converter] = {
    pathlib.Path: _PATH,
    type(pathlib.Path()): _PATH,
    **{
        cls: CheckedText(cls, cls.__name__)
        for cls in (
            pathlib.PurePosixPath,
            pathlib.PureWindowsPath,
            ipaddress.IPv4Address,
            ipaddress.IPv6Address,
            ipaddress.IPv4Network,
            ipaddress.IPv6Network,
        )
    },
}
"""The converters of the standard library's leaves that an annotation must name."""

EXACT_INT = Scalar(int)
"""An int in a key. `True` is the same key as 1, but would be stored as another string."""
