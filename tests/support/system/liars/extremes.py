"""Builds messages from their types, and gives any message extreme values.

A message that is wrong everywhere fails the first check, and shows nothing. So a message starts out
plausible, and is then changed in one or two ways. One of those moves all numbers in a part of the
message by the same distance, which keeps that part consistent.
"""

import enum
import random
import types
import typing
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import msgspec
from msgspec.structs import replace

from quorate.kernel import Authenticated, NodeId, Signed
from quorate.protocols.byzantine.pbft.state import Vote

LOWEST, HIGHEST = -(1 << 63), (1 << 64) - 1  # of msgpack
NUMBERS = (LOWEST, -1, 0, 1 << 20, 1 << 31, 1 << 60, 1 << 62, (1 << 63) - 1, HIGHEST)
DISTANCES = (-(1 << 60), 1 << 20, 1 << 40, 1 << 60)
SLACK_BYTES = 200
"""What a padded message leaves of a frame, for its envelope."""

Path = tuple[str | int, ...]


@dataclass
class Plausible:
    """Builds values that a receiver at this view and sequence number may take seriously."""

    draw: random.Random
    me: NodeId
    nodes: Sequence[NodeId]
    view: int
    seq: int

    def value(self, hint: Any, name: str = "") -> Any:
        """Return a value of a type, for the field with this name."""
        origin, arguments = typing.get_origin(hint), typing.get_args(hint)
        if origin is typing.Annotated:
            return self.value(arguments[0], name)
        if origin in (typing.Union, types.UnionType):
            return self.value(self.draw.choice(arguments), name)
        if origin in (Signed, Authenticated):
            content = self.value(arguments[0])
            if origin is Signed:
                return Signed(self.me, content)
            return Authenticated(self.me, content, tuple(self.nodes))
        if origin is tuple and arguments[-1] is not ...:
            return tuple(self.value(part, name) for part in arguments)
        if origin in (tuple, list):
            return origin(self._elements(arguments[0]))
        if issubclass(hint, msgspec.Struct):
            fields = msgspec.structs.fields(hint)
            built = hint(**{it.name: self.value(it.type, it.name) for it in fields})
            return Vote(self.view - 1, built.digest) if hint is Vote else built
        if issubclass(hint, enum.Enum):
            return self.draw.choice(list(hint))
        number = {"view": self.view, "stable": self.seq}.get(name, self.seq + 1)
        simple = {int: number, bytes: bytes(32), str: self.me, bool: self.draw.random() < 0.5}
        return None if hint is types.NoneType else simple[hint]

    def _elements(self, hint: Any) -> list[Any]:
        element = self.value(hint)
        if not hasattr(element, "sealed"):
            return [element] if self.draw.random() < 0.8 else []
        # A list of votes has one of each replica. Those of the others can only lack their proofs.
        content = element.sealed.content
        forged = (Authenticated(node, content, ()) for node in self.nodes if node != self.me)
        return [element, *(replace(element, sealed=sealed) for sealed in forged)]


def extreme(message: Any, draw: random.Random, room: Callable[[Any], int]) -> Any:
    """Return a message with extreme values. `room` says how many more bytes a frame has for one."""
    changes = draw.choice((0, 0, 1, 1, 2))
    for _ in range(changes):
        message = _change_numbers(message, draw)
    padded = draw.choice((bytes, bytes | str, tuple | list))
    sized = [it for it in _parts(message) if isinstance(it[1], padded)]
    if not sized or (changes and draw.random() < 0.75):
        return message
    path, part = draw.choice(sized)
    free = room(message) - SLACK_BYTES
    if isinstance(part, bytes | str):
        filler: Any = b"x" if isinstance(part, bytes) else "x"
        return _with(message, path, part + filler * draw.choice((free, free, free, free // 100)))
    if len(set(map(type, part))) != 1:  # a pair, or a list without an example of its elements
        return message
    step = draw.randrange(2)  # copies of one element, or elements with ascending numbers

    def lengthened(count: int) -> Any:
        more = (_moved(part[0], step * n, False) for n in range(1, count + 1))
        return _with(message, path, type(part)((*part, *more)))

    each = (room(message) - room(lengthened(1))) + 4 * step  # numbers get longer
    return lengthened(max(free, 0) // each)


def _change_numbers(message: Any, draw: random.Random) -> Any:
    parts = list(_parts(message))
    numbers = [path for path, part in parts if type(part) is int]
    if numbers and draw.random() < 0.4:
        return _with(message, draw.choice(numbers), draw.choice(NUMBERS))
    path, part = draw.choice([it for it in parts if isinstance(it[1], msgspec.Struct)])
    return _with(message, path, _moved(part, draw.choice(DISTANCES), draw.random() < 0.25))


def _moved(value: Any, distance: int, views: bool) -> Any:
    """Add a distance to all view numbers in a value, or else to all its other numbers."""
    for path, part in list(_parts(value)):
        if type(part) is int and (path[-1:] == ("view",)) == views:
            value = _with(value, path, min(max(part + distance, LOWEST), HIGHEST))
    return value


def _parts(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield a value and everything in it, except for the proofs that the runtime adds."""
    yield path, value
    if isinstance(value, msgspec.Struct):
        for name in value.__struct_fields__:
            if name not in ("proof", "tags"):
                yield from _parts(getattr(value, name), (*path, name))
    elif isinstance(value, tuple | list):
        for index, element in enumerate(value):
            yield from _parts(element, (*path, index))


def _with(value: Any, path: Path, part: Any) -> Any:
    if not path:
        return part
    key, rest = path[0], path[1:]
    if isinstance(key, str):
        return replace(value, **{key: _with(getattr(value, key), rest, part)})
    return type(value)((*value[:key], _with(value[key], rest, part), *value[key + 1 :]))
