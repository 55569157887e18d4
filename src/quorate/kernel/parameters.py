"""Converts settings from the text that people type to values, and checks their ranges."""

import enum
import typing
from ast import literal_eval
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import msgspec

from quorate._util.type_preparation import prepared
from quorate.errors import UsageError

WORDS = {"yes": "true", "on": "true", "no": "false", "off": "false", "none": "null"}


def typed(name: str, value: object, hint: Any) -> Any:
    """Convert a setting to the type `hint`; the brackets of a list are optional.

    Raises UsageError if the value cannot be converted. The error says which values are accepted.
    """
    for reading in _readings(value):
        try:
            return msgspec.convert(reading, prepared(hint), strict=False)
        except msgspec.ValidationError:
            continue
    advice = "; give each setting its own --set" if "=" in str(value) else ""
    raise UsageError(f"setting {name} must be {_describe(hint)}, got {value!r}{advice}")


def require_at_least(least: int, **settings: int) -> None:
    """Raise UsageError if any of the `settings` is below `least`. The error names that setting."""
    for name, value in settings.items():
        if value < least:
            raise UsageError(f"{name} must be at least {least}, got {value}")


def require_member(me: str, nodes: tuple[str, ...]) -> None:
    """Raise UsageError unless `nodes` are distinct, and include `me`."""
    if me not in nodes or len(set(nodes)) < len(nodes):
        raise UsageError(f"nodes must be distinct, and include {me!r}, got {nodes}")


def _readings(value: object) -> Iterator[object]:
    """Yield the values that a user's text may stand for, starting with the most literal one."""
    yield value
    if isinstance(value, str):
        with suppress(ValueError, SyntaxError, TypeError):  # for nested lists, for example
            yield literal_eval(value)
        yield WORDS.get(value.lower(), value.lower())
        inner = value.strip("()[]{} ").rstrip(",")
        yield [unquoted(item) for item in inner.split(",")] if inner else []


def _describe(hint: Any) -> str:
    """Describe the values of a type, to complete the sentence "the setting must be …"."""
    if hint is bool:
        return "true or false"
    if isinstance(hint, type) and issubclass(hint, enum.Enum):
        return f"one of {', '.join(str(member.value) for member in hint)}"
    is_plain = isinstance(hint, type) and not typing.get_args(hint)
    return f"of type {hint.__name__ if is_plain else hint}"


def unquoted(text: str) -> str:
    """Remove the spaces and quotes around a text. Some shells pass the quotes on."""
    text = text.strip()
    is_quoted = len(text) > 1 and text[0] == text[-1] and text[0] in "'\""
    return text[1:-1] if is_quoted else text
