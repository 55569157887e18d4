"""The interface of a schema, and the state that schemas share while they convert values."""

from __future__ import annotations

import abc
from collections import defaultdict
from collections.abc import Set as AbstractSet
from typing import Any

import msgspec

DEPTH_MAX = 100
"""How deeply values may be nested. `copy.deepcopy` needs up to seven of Python's 1,000 frames for
each level, so without a limit, a process could store a value that no process can use."""
TYPE_KEY = "$type"
"""The key that names the class of a record, where the annotation admits several."""
EXCLUDED_KEY = "$not"
"""The key that lists the other classes of a union for which a record could be mistaken."""
TAG_KEYS = frozenset({TYPE_KEY, EXCLUDED_KEY})

to_json = msgspec.json.Encoder().encode
from_json = msgspec.json.Decoder().decode

_JSON_NAMES: dict[type, str] = {dict: "an object", list: "an array"}


class Mismatch(Exception):
    """A value or its JSON does not fit the annotation. Each enclosing schema extends `path`."""

    path = ""

    def within(self, step: str) -> Mismatch:
        """Put the step from the enclosing value in front of the path, and return the error."""
        self.path = step + self.path
        return self


class Unrepresentable(Mismatch):
    """A value has the right type, but JSON cannot hold it."""


class Context:
    """What the schemas remember during one edit.

    The tables keep their objects alive, so that no `id` in them can be reused.

    Attributes:
        loaded: The JSON object and the instance of each record that was decoded.
        unknown: For the `id` of a decoded instance that has fields of another release, those
            fields, and the JSON object that contained them.
        dumped: The JSON object and the instance of each record that was encoded. It is filled only
            if there are unknown fields, and so is `sets`.
        sets: The JSON arrays that stand for sets, by their `id`.
        has_varying_default: Whether a missing field got a default that differs between calls.
        probable_renames: The class, an unknown field and a missing field of decoded records.
    """

    def __init__(self) -> None:
        self.loaded: list[tuple[dict[str, Any], Any]] = []
        self.unknown: dict[int, tuple[dict[str, Any], dict[str, Any]]] = {}
        self.dumped: list[tuple[dict[str, Any], Any]] = []
        self.sets: dict[int, list[Any]] = {}
        self.has_varying_default = False
        self.probable_renames: list[tuple[str, str, str]] = []
        self._mutable: dict[int, object] = {}

    def require_unshared(self, value: object) -> None:
        """Raise Mismatch if this mutable object has already been encoded in this edit."""
        # Suppose that a state has one order in two dictionaries, by id and by customer. Decoding
        # would create two orders. A command that then cancelled the order by its id would change
        # only one of them, although the same code changes both on an ordinary instance.
        if id(value) in self._mutable:
            raise Mismatch(
                f"is a {type(value).__name__} that is also stored elsewhere, and would come back "
                "as two; store a copy, or refer to it by a key"
            )
        self._mutable[id(value)] = value


class Schema(abc.ABC):
    """Converts the values of one annotation to and from the plain data that JSON can hold.

    Attributes:
        expected: What error messages call the annotation.
        classes: The exact classes of the values. A subclass would come back as its base.
        shapes: The classes of the plain data, such as `str` or `list`.
        plain: The classes whose instances are their own plain data and need no further check.
            Containers use this to skip the calls of `dump` and `load` for their items.
    """

    expected: str
    classes: AbstractSet[type]
    shapes: AbstractSet[type]
    plain: AbstractSet[type] = frozenset()

    @abc.abstractmethod
    def dump(self, value: Any, context: Context | None, depth: int) -> Any:
        """Return the plain data of a value inside `depth` containers. Raises Mismatch."""

    @abc.abstractmethod
    def load(self, data: Any, context: Context | None, depth: int) -> Any:
        """Return a fresh value for plain data. Raises Mismatch."""

    def is_canonical(self) -> bool:
        """Return whether equal keys of this schema always have the same JSON."""
        return False

    def wrong_value(self, value: object) -> Mismatch:
        """Return the error for a value whose class is not admitted."""
        kind = type(value)
        remedy = "convert the value, or change the annotation"
        if kind is defaultdict:
            remedy = "annotate it as defaultdict[..., ...], or convert it with dict()"
        elif base := next((base for base in kind.__mro__ if base in self.classes), None):
            remedy = (
                f"it would come back as {base.__name__}, so convert it, or name {kind.__name__} "
                "in the annotation"
            )
        return Mismatch(f"must be {self.expected}, got {kind.__name__}; {remedy}")

    def wrong_data(self, data: object) -> Mismatch:
        """Return the error for plain data that does not stand for any admitted value."""
        got = _JSON_NAMES.get(type(data)) or f"{data!r:.40}"
        return Mismatch(f"must be {self.expected}, got {got}")


def deeper(depth: int) -> int:
    """Return the depth of a container's items. Raises RecursionError beyond the limit."""
    if depth >= DEPTH_MAX:
        raise RecursionError
    return depth + 1
