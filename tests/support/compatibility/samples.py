"""Makes values of any type from its annotations, so that no field is left out of a recording.

Captured traffic would miss the rare messages.
"""

import enum
import types
import typing
from datetime import UTC, datetime
from itertools import count
from typing import Annotated, Any

import msgspec

from quorate.kernel import Authenticated, Map, Signed
from quorate.kernel.actor import hints_of

SENDER = "n1"
RECEIVER = "n2"


class Sampler:
    """Makes one value. Its numbers and texts all differ, so that no two can be confused.

    Args:
        is_full: Whether each field is set, and to something else than its default. Otherwise only
            the required ones are, which puts the defaults on record.

    Attributes:
        enums: The enumerations that have occurred.
    """

    def __init__(self, *, is_full: bool) -> None:
        self.enums: set[type[enum.Enum]] = set()
        self._is_full = is_full
        self._numbers = count(101)
        self._within: list[type] = []

    def value(self, hint: Any) -> Any:
        """A value of this type."""
        kind = typing.get_origin(hint) or hint
        arguments = typing.get_args(hint)
        number = next(self._numbers)
        simple = {
            Any: number,
            bool: True,
            int: number,
            float: number + 0.5,
            str: f"s{number}",
            bytes: b"b%d" % number,
            datetime: datetime.fromtimestamp(number, UTC),
            msgspec.Raw: msgspec.Raw(b"%d" % number),
        }
        if kind in simple:
            return simple[kind]
        if kind is Annotated:
            value, most = self.value(arguments[0]), getattr(arguments[1], "le", None)
            return value if most is None else min(value, most)
        if kind in (typing.Union, types.UnionType):
            return self.value(self._options(hint)[0 if self._is_full else -1])
        if kind is list or (kind is tuple and arguments[-1] is ...):
            return kind(map(self.value, self._options(arguments[0])))
        if kind is tuple:
            return tuple(map(self.value, arguments))
        if kind in (dict, Map):
            return kind({self.value(arguments[0]): self.value(arguments[1])})
        if kind is Signed:
            return Signed(SENDER, self.value(arguments[0]))
        if kind is Authenticated:
            return Authenticated(SENDER, self.value(arguments[0]), (RECEIVER,))
        if issubclass(kind, enum.Enum):
            self.enums.add(kind)
            return [*kind][-1]
        if issubclass(kind, tuple):
            return kind(*map(self.value, hints_of(kind).values()))
        return self._struct(kind)

    def _options(self, hint: Any) -> list[Any]:
        """The members of a union, without None and those that would lead to endless nesting."""
        is_union = typing.get_origin(hint) in (typing.Union, types.UnionType)
        options = typing.get_args(hint) if is_union else (hint,)
        return [each for each in options if each is not types.NoneType and each not in self._within]

    def _struct(self, kind: type[msgspec.Struct]) -> msgspec.Struct:
        self._within.append(kind)
        values = {
            field.name: False if field.default is True else self.value(field.type)
            for field in msgspec.structs.fields(kind)
            if self._is_full or field.required
        }
        self._within.pop()
        return kind(**values)
