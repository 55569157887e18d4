"""Forges messages for a traitor by changing one field of a message that a correct node sends.

Replaying real messages is not enough. For example, a replayed request never carries the wrong
digest, so a solution that does not check digests would pass. A lab does not know what the student's
fields mean, so it takes each new value from the same field of another message. Such a value is sure
to have the right type.
"""

from collections.abc import Collection, Iterable, Iterator
from typing import Any

from quorate.kernel import Authenticated, Message, NodeId, Signed
from quorate.kernel.records import field_names, with_fields

FieldPath = tuple[str | int, ...]
"""The names of fields and the positions in tuples that lead from a message to one of its parts."""


class Forger:
    """Forges messages from the values that each field has had in the observed messages.

    A field that names one of `nodes` can also be changed to the name of `traitor`.
    """

    def __init__(
        self, observed: Iterable[Message], nodes: Collection[NodeId], traitor: NodeId
    ) -> None:
        self._values: dict[tuple[type, FieldPath], dict[Any, None]] = {}
        for message in observed:
            for path, value in _parts(message):
                values = self._values.setdefault((type(message), path), {})
                values[value] = None
                if value in nodes:
                    values[traitor] = None

    def variants(self, message: Message) -> Iterator[Message]:
        """Return an observed message, and all messages that differ from it in one field."""
        yield message
        for path, genuine in _parts(message):
            for value in self._values[type(message), path]:
                if value != genuine:
                    yield _replaced(message, path, value)


def _parts(value: Any, path: FieldPath = ()) -> Iterator[tuple[FieldPath, Any]]:
    """Yield each nested part of a value with its path. Signed content counts as a single part."""
    children: Iterable[tuple[str | int, Any]] = ()
    if field_names(value) and not isinstance(value, Signed | Authenticated):
        children = [(name, getattr(value, name)) for name in field_names(value)]
    elif type(value) is tuple:
        children = enumerate(value)
    for key, child in children:
        yield (*path, key), child
        yield from _parts(child, (*path, key))


def _replaced(value: Any, path: FieldPath, new: Any) -> Any:
    """Return a copy of `value` in which the part at `path` is `new`."""
    if not path:
        return new
    key, rest = path[0], path[1:]
    if isinstance(key, int):
        return (*value[:key], _replaced(value[key], rest, new), *value[key + 1 :])
    return with_fields(value, {key: _replaced(getattr(value, key), rest, new)})
