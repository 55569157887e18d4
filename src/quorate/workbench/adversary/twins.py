"""Twins: two correct nodes with the same name and keys, each connected to a part of the others.

Together they equivocate, vote twice and lose state, although neither deviates from the protocol.

Source: Bano et al., Twins: BFT Systems Made Robust, OPODIS 2021, section 3.
"""

from collections.abc import Callable
from typing import Any, Self

import msgspec

from quorate.kernel import (
    At,
    By,
    CancelTimer,
    Choice,
    Choose,
    Effect,
    Emit,
    Event,
    For,
    Persist,
    Receive,
    Send,
    SetTimer,
    Timeout,
    Timer,
)
from quorate.kernel.events import core
from quorate.kernel.process import unwrapped
from quorate.workbench.adversary.strategy import Strategy

MARK = "twin/"
"""The prefix of the second twin's timers and choices."""


class Twins(Strategy, gc=False):
    """Connects the second twin to every second node; a crash resets that twin."""

    doubled = True

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        return tuple(effect for effect in effects if self._is_allowed(effect, second=False))

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        inner: Any = core(event)
        first = True
        second = True
        if type(inner) is Receive:
            second = inner.src in self.outsiders[1::2]
            first = not second
        elif type(inner) is Timeout or type(inner) is Choice:
            field = "timer" if type(inner) is Timeout else "key"
            name = getattr(inner, field)
            bare = _renamed(name, lambda word: word.removeprefix(MARK))
            second = bare != name
            first = not second
            event = _with_inner_event(event, msgspec.structs.replace(inner, **{field: bare}))

        new, effects = super().step(event) if first else (self.__copy__(), ())  # type: ignore[attr-defined]
        if second and self.twin is not None:
            new.twin, more = self.twin.step(event)
            effects += tuple(map(_marked, (e for e in more if self._is_allowed(e, second=True))))
        return new, effects

    def _is_allowed(self, effect: Effect, second: bool) -> bool:
        inner = unwrapped(effect)
        if type(inner) is Send:
            return inner.to not in self.outsiders or (inner.to in self.outsiders[1::2]) == second
        return not (second and type(inner) in (Persist, Emit))


def _with_inner_event(event: Event, inner: Event) -> Event:
    """Replace the event inside any `At` and `For` wrappers with `inner`."""
    match event:
        case At(at_ms, within):
            return At(at_ms, _with_inner_event(within, inner))
        case For(role, within):
            return For(role, _with_inner_event(within, inner))
    return inner


def _renamed(timer: Timer, change: Callable[[str], str]) -> Timer:
    """Apply `change` to the name of a timer, which is its first item if the timer is a tuple."""
    return change(timer) if type(timer) is str else (change(timer[0]), *timer[1:])


def _marked(effect: Effect) -> Effect:
    """Prefix the name of the timer or choice in an effect, to mark it as the second twin's."""
    match effect:
        case By(role, within):
            return By(role, _marked(within))
        case SetTimer(timer, after_ms):
            return SetTimer(_renamed(timer, MARK.__add__), after_ms)
        case CancelTimer(timer):
            return CancelTimer(_renamed(timer, MARK.__add__))
        case Choose(key, options):
            return Choose(MARK + key, options)
    return effect
