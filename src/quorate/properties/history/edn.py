"""A reader for EDN, the notation of Clojure, in which Jepsen writes histories.

Source: github.com/edn-format/edn. Values become hashable Python values. Vectors and lists become
tuples, sets frozensets, and maps frozensets of (key, value). Anything that Python lacks becomes a
Symbol or a Tagged value, so that `:a`, `a` and `"a"` differ. A text may hold several values.
"""

import functools
import json
import re
from collections.abc import Iterator
from typing import Any

import msgspec

from quorate._util.input_limits import HISTORY_DEPTH_MAX, too_deep


class Symbol(msgspec.Struct, frozen=True):
    """A keyword, symbol, character or pattern, as written."""

    text: str

    def __repr__(self) -> str:
        return self.text


class Tagged(msgspec.Struct, frozen=True):
    """A tagged value, such as `#inst "2026-01-01"`, or a record."""

    tag: str
    value: Any

    def __repr__(self) -> str:
        return f"#{self.tag} {self.value!r}"


class NotEdn(ValueError):
    """Text that is not EDN; `at` is the position of the error."""

    def __init__(self, problem: str, at: int) -> None:
        super().__init__(problem)
        self.at = at


class _Prefix(str):
    """`#tag` or `#_`, which applies to the value after it."""

    __slots__ = ()


_TOKEN = re.compile(
    r"""
      ;[^\n]*                                  # a comment
    | \#?"(?:[^"\\]++|\\.)*+"                  # a string, or a pattern
    | \#\{ | [\[\](){}] | \#_
    | \\(?:[^\s,;"\[\](){}\\]+|.)              # a character
    | [^\s,;"\[\](){}\\]+                      # a number, a keyword, a symbol, or #tag
    | [^\s,]                                    # a string that does not end
    """,
    re.VERBOSE | re.DOTALL,
)
_CLOSING = {"[": "]", "(": ")", "{": "}", "#{": "}"}
_NUMBER = re.compile(r"([+-]?\d+)N?|([+-]?\d+(?:\.\d*)?(?:[eE][+-]?\d+)?)M?")
_CONSTANTS = {"nil": None, "true": True, "false": False}
_ESCAPE = re.compile(r"(?:\\u[0-9a-fA-F]{4})+|\\([0-7]{1,3})|\\.", re.DOTALL)


def read_edn(text: str) -> Iterator[tuple[int, Any]]:
    """Yield the starting position and the value of each top-level element of `text`.

    Raises NotEdn if the text is not valid EDN, or is nested too deeply.
    """
    opened: list[tuple[str, list[Any], int]] = []
    items: list[Any] = []
    begin = depth = 0  # a tag counts as a level, because it wraps its value
    for match in _TOKEN.finditer(text):
        token = match[0]
        if not opened and not items:
            begin = match.start()
        is_prefix = token[0] == "#" and (token[1:2].isalpha() or token[1:2] in ("_", ":"))
        try:
            if (is_prefix or token in _CLOSING) and (depth := depth + 1) > HISTORY_DEPTH_MAX:
                raise too_deep(HISTORY_DEPTH_MAX)
            if token in _CLOSING:
                opened.append((token, items, match.start()))
                items = []
                continue
            if token in ("]", ")", "}"):
                if not opened or _CLOSING[opened[-1][0]] != token:
                    raise ValueError(f"unmatched {token!r}")
                bracket, outer, _ = opened.pop()
                value = _collection(bracket, items)
                items, depth = outer, depth - 1
            elif token[0] == ";":
                continue
            elif is_prefix:
                items.append(_Prefix(token[1:]))
                continue
            else:
                value = _atom(token)
        except ValueError as error:
            raise NotEdn(str(error), match.start()) from None
        depth -= _add(items, value)
        if items and not opened and type(items[-1]) is not _Prefix:
            yield begin, items.pop()
    if opened:
        raise NotEdn(f"{opened[-1][0]!r} was never closed", opened[-1][2])


def _add(items: list[Any], value: Any) -> int:
    """Append a value, after applying the prefixes before it. Returns their number."""
    applied = 0
    while items and type(items[-1]) is _Prefix:
        tag = items.pop()
        applied += 1
        if tag == "_":
            return applied
        value = Tagged(str(tag), value)
    items.append(value)
    return applied


def _collection(bracket: str, items: list[Any]) -> Any:
    if items and type(items[-1]) is _Prefix:
        raise ValueError(f"expected a value after the tag #{items[-1]}")
    if bracket == "#{":
        return frozenset(items)
    if bracket != "{":
        return tuple(items)
    if len(items) % 2:
        raise ValueError("a map must have a value for each key")
    return frozenset(zip(items[::2], items[1::2], strict=True))


@functools.lru_cache(maxsize=1 << 16)
def _atom(token: str) -> Any:
    if token in _CONSTANTS:
        return _CONSTANTS[token]
    if token[0] == '"':
        if len(token) == 1:
            raise ValueError("unterminated string")
        return _ESCAPE.sub(_unescaped, token[1:-1])
    number = _NUMBER.fullmatch(token)
    if number is None:
        return Symbol(token)
    return int(number[1]) if number[1] else float(number[2])


def _unescaped(escape: re.Match[str]) -> str:
    if escape[1]:
        return chr(int(escape[1], 8))
    text: str = json.loads(f'"{escape[0]}"')
    return text
