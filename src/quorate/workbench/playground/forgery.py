"""Generates the forged messages that a traitor can send in place of a real one."""

import enum
import sys
from collections.abc import Callable, Collection, Iterable
from functools import partial
from itertools import islice
from typing import Any

import msgspec

from quorate.kernel import Actor, Authenticated, Effect, Event, Message, NodeId, Signed
from quorate.kernel.process import roles_of
from quorate.kernel.records import field_names, with_fields
from quorate.workbench.adversary.strategy import Strategy

FORGERIES_MAX = 8


class Liar(Strategy, gc=False):
    """A traitor that runs the real code, while the player changes its messages.

    Properties ignore this node, as they ignore every traitor.
    """

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        return effects

    def honest_effects(self, event: Event) -> tuple[Effect, ...]:
        """Return the effects of a step with its outputs, which `step` hides from the properties."""
        return super(Strategy, self).step(event)[1]


class Forger:
    """Forges a message by changing one of its values, in every place where that value occurs.

    Content that another node has signed is not changed. If possible, a string is replaced with one
    that is meaningful in the protocol: either the value of an actor's field with the same name, or
    a constant from one of the actors' modules.
    """

    def __init__(self, processes: Iterable[Actor]) -> None:
        self._roles = [role for process in processes for role in roles_of(process)]
        self._names = {role.me for role in self._roles}
        self._constants = {
            value
            for role in self._roles
            for name, value in vars(sys.modules[type(role).__module__]).items()
            if name.isupper() and isinstance(value, str)
        }

    def forgeries(self, message: Message, keys: Collection[NodeId]) -> list[Message]:
        """Return what a node with these keys can forge from `message`, in a fixed order."""
        values: dict[tuple[str, Any], Any] = {}
        _rewritten(message, "", keys, lambda field, value: values.setdefault((field, value), value))
        forgeries = (
            _rewritten(message, "", keys, partial(_swap, field, value, other))
            for field, value in values
            for other in self._others(field, value)
        )
        return list(islice(forgeries, FORGERIES_MAX))

    def _others(self, field: str, value: Any) -> list[Any]:
        match value:
            case enum.Enum():
                return [member for member in type(value) if member is not value]
            case bool():
                return [not value]
            case int():
                return [value + 1]
            case str() if value not in self._names:
                return self._other_texts(value, field)
            case bytes():
                return [value + b"'"]
            case _:
                return []

    def _other_texts(self, text: str, field: str) -> list[str]:
        values = (getattr(role, field, None) for role in self._roles)
        known = {value for value in values if value and isinstance(value, str)}
        if text in self._constants:
            known |= self._constants
        return sorted(known - {text}) or [text + "'"]


def _swap(field: str, old: Any, new: Any, here: str, value: Any) -> Any:
    return new if (here, value) == (field, old) else value


def _rewritten(
    value: Any, field: str, keys: Collection[NodeId], change: Callable[[str, Any], Any]
) -> Any:
    """Replace each simple value in `value` with `change(name of its field, simple value)`."""
    if type(value) is tuple:
        return tuple(_rewritten(item, field, keys, change) for item in value)
    if isinstance(value, Signed | Authenticated):
        if value.author not in keys:
            return value
        return msgspec.structs.replace(value, content=_rewritten(value.content, "", keys, change))
    if isinstance(value, msgspec.Struct) or field_names(value):
        names = field_names(value)
        parts = {name: _rewritten(getattr(value, name), name, keys, change) for name in names}
        return with_fields(value, parts)
    return change(field, value)
