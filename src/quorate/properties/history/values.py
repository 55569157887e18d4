"""Arguments and results of operations: how they are frozen, compared, formatted and written."""

import math
import re
from typing import Any

from quorate.kernel.formatting import brief


def with_type(value: Any) -> tuple[Any, Any]:
    """Pair a value with a type marker, so that True and 1 differ, even inside other values.

    Python considers them equal, but the states of a model must distinguish them.
    """
    if type(value) is tuple:
        return value, tuple([with_type(item)[1] for item in value])
    if type(value) is frozenset:
        return value, frozenset(map(with_type, value))
    return value, type(value) is bool


# Strings that would look like another value, or like several, without quotes.
_AMBIGUOUS = re.compile(r"[-+]?\d+(\.\d+)?|–|None|True|False|.*[ (){}'\"].*")


def format_value(value: Any) -> str:
    """Format a value for people, so that "1", 1 and b"1" look different, as do "a" and "a "."""
    if type(value) is tuple:
        return f"({' '.join(map(format_value, value))})"
    if type(value) is frozenset:
        return f"{{{' '.join(sorted(map(format_value, value)))}}}"
    needs_quotes = type(value) is bytes or (type(value) is str and _AMBIGUOUS.fullmatch(value))
    return repr(value) if needs_quotes else brief(value)


def to_json_value(value: Any) -> Any:
    """Convert a value for JSON, so that different values stay different."""
    match value:
        case str():  # may hold half a character, as file names do
            return value.encode("utf-8", "backslashreplace").decode()
        case float() if not math.isfinite(value):
            return repr(value)
        case list() | tuple():
            return [to_json_value(item) for item in value]
        case set() | frozenset():
            return sorted(map(to_json_value, value), key=repr)
        case dict() if all(isinstance(key, str) for key in value):
            return {to_json_value(key): to_json_value(item) for key, item in value.items()}
        case dict():
            return to_json_value(set(freeze(value)))
    return value


def freeze(value: Any) -> Any:
    """Make a value hashable: lists become tuples, and mappings frozensets of pairs."""
    if isinstance(value, set | frozenset):
        return frozenset(map(freeze, value))
    if isinstance(value, bytearray):
        return bytes(value)
    if isinstance(value, list | tuple):
        return tuple([item if type(item) is int else freeze(item) for item in value])
    if isinstance(value, dict):
        return frozenset((key, freeze(item)) for key, item in value.items())
    return value
