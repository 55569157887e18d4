"""Strategies that corrupt messages, without using the keys of other nodes."""

import enum
import functools
import random
from collections.abc import Callable, Iterator
from typing import Any

import msgspec

from quorate.kernel import Authenticated, Effect, Event, Message, Signed
from quorate.kernel.records import field_names, with_fields
from quorate.workbench.adversary.strategy import Envelope, Strategy, envelope_of, next_member

Change = Callable[[Any], Any]
FAR = 1_000
MAIL_MAX = 50


class Corruptor(Strategy, gc=False):
    """Sends MACs that every second receiver cannot verify.

    Source: Clement et al., Making Byzantine Fault Tolerant Systems Tolerate Byzantine Faults, NSDI
    2009, section 2: the "big MAC attack".
    """

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        def corrupted(value: Any) -> Any:
            if isinstance(value, Authenticated) and value.sender == self.me:
                return msgspec.structs.replace(value, receivers=value.receivers[::2])
            return _rebuilt(value, corrupted)

        envelopes = ((effect, envelope_of(self.me, effect)) for effect in effects)
        return tuple(
            effect
            if envelope is None
            else self.send_effect((envelope[0], envelope[1], corrupted(envelope[2])))
            for effect, envelope in envelopes
        )


class Mutator(Strategy, gc=False):
    """Changes one value in about every second message, drops some messages and duplicates others.

    A new value is either taken from an earlier message or invented. The random choices depend only
    on the node's own steps, so a run can be replayed.
    """

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        acted: list[Effect] = []
        for effect in effects:
            envelope = envelope_of(self.me, effect)
            if envelope is None:
                acted.append(effect)
                continue

            self.tally += 1
            draw = random.Random(f"{self.me}/{self.tally}")
            lie = draw.random()
            if lie > 0.1:
                acted.append(
                    self.send_effect(envelope if lie > 0.5 else self._changed(envelope, draw))
                )
            if lie > 0.9:
                acted.append(self.send_effect(self._changed(envelope, draw)))

            self.mail = (*self.mail, envelope)[-MAIL_MAX:]
        return tuple(acted)

    def _changed(self, envelope: Envelope, draw: random.Random) -> Envelope:
        """Replace one value in a message with an invented value, or one from an earlier message."""
        role, to, msg = envelope
        mine = (role, self.me)
        places = len(_values(msg, mine))
        if not places:
            return envelope
        at = draw.randrange(places)
        seen = [v for other in self.mail for v in _values(other[2], mine)]

        def change(value: Any) -> Any:
            same = [v for v in seen if type(v) is type(value) and v != value]
            if same and not isinstance(value, tuple) and draw.random() < 0.6:
                return draw.choice(same)
            return _invented(value, draw, (*self.outsiders, role))

        return role, to, _replaced(msg, mine, [at], change)


def _invented(value: Any, draw: random.Random, names: tuple[str, ...]) -> Any:
    """Invent a value of the same type as `value`. A string becomes one of `names`."""
    match value:
        case enum.Enum():
            return next_member(value)
        case bool():
            return not value
        case int():
            return draw.choice((value + 1, value - 1, value + FAR, 0))
        case str():
            return draw.choice(names)
        case bytes():
            return value + b"'"
        case tuple():
            return value[1:] if draw.random() < 0.5 else (*value, *value[:1])
    return value


def _parts(value: Any, mine: tuple[str, ...]) -> tuple[Any, ...] | None:
    """Return the items or fields of a value, or None if it has none that can be changed.

    Signed or authenticated content can be changed only if its author is one of the nodes in `mine`.
    """
    if isinstance(value, tuple):
        return value
    if isinstance(value, Signed | Authenticated):
        return (value.content,) if value.author in mine else None
    if names := field_names(value):
        return tuple(getattr(value, name) for name in names)
    return None


def _is_replaceable(value: Any) -> bool:
    """Return whether a value can be replaced by another value of its type.

    This is true of booleans, integers, strings, bytes, enums, and non-empty tuples whose items all
    have the same type.
    """
    if type(value) is tuple:
        return len(value) > 0 and len(set(map(type, value))) == 1
    return isinstance(value, bool | int | str | bytes | enum.Enum)


def _replaceable_values(value: Any, mine: tuple[str, ...]) -> Iterator[Any]:
    """Yield all values that can be changed, at any depth."""
    if _is_replaceable(value):
        yield value
    for part in _parts(value, mine) or ():
        yield from _replaceable_values(part, mine)


@functools.lru_cache(maxsize=1_000)
def _values(msg: Message, mine: tuple[str, ...]) -> tuple[Any, ...]:
    """Return all values in a message that can be changed. The result is cached."""
    return tuple(_replaceable_values(msg, mine))


def _replaced(value: Any, mine: tuple[str, ...], left: list[int], change: Change) -> Any:
    """Return a copy of `value` in which `change` has been applied to one replaceable part.

    `left[0]` is the number of replaceable parts to skip first. The recursive calls share the list,
    and count it down.
    """
    if _is_replaceable(value):
        if left[0] == 0:
            left[0] = -1
            return change(value)
        left[0] -= 1
    if left[0] < 0 or _parts(value, mine) is None:
        return value
    return _rebuilt(value, lambda part: _replaced(part, mine, left, change))


def _rebuilt(value: Any, change: Change) -> Any:
    """Return the value with `change` applied to each part.

    In a signature or a MAC, only the content is changed.
    """
    if isinstance(value, Signed | Authenticated):
        return msgspec.structs.replace(value, content=change(value.content))
    if names := field_names(value):
        return with_fields(value, {name: change(getattr(value, name)) for name in names})
    if isinstance(value, tuple | frozenset):
        return type(value)(change(part) for part in value)
    return value
