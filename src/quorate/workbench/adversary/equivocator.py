"""Equivocation: sending different messages to different nodes."""

import enum
from typing import Any

from quorate.kernel import Authenticated, By, Effect, Event, NodeId, Send, Signed
from quorate.kernel.process import unwrapped
from quorate.kernel.records import field_names, with_fields
from quorate.workbench.adversary.strategy import Strategy, next_member


class Equivocator(Strategy, gc=False):
    """Changes all values in the messages that it sends to every second node.

    The node signs the changed content with its own key. Content that other nodes have signed is
    forwarded unchanged.

    Source: Lamport, Shostak and Pease, The Byzantine Generals Problem, TOPLAS 4(3) 1982, section 1.
    """

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        return tuple(map(self._effect, effects))

    def _effect(self, effect: Effect) -> Effect:
        inner = unwrapped(effect)
        if type(inner) is not Send or inner.to not in self.outsiders[1::2]:
            return effect
        role = effect.role if type(effect) is By else self.me
        told = Send(inner.to, self._changed(role, inner.msg))
        return By(role, told) if type(effect) is By else told

    def _changed(self, me: NodeId, value: Any) -> Any:
        """Change the strings, bytes, booleans and enums in `value`, but not the names of nodes."""
        match value:
            case enum.Enum():  # even if it is a string
                return next_member(value)
            case bool():
                return not value
            case Signed(signer, content) if signer == me:
                return Signed(me, self._changed(me, content))
            case Authenticated(sender, content, receivers) if sender == me:
                return Authenticated(me, self._changed(me, content), receivers)
            case Signed() | Authenticated():
                return value
            case str() if value and value != me and value not in self.outsiders:
                return value + "'"
            case bytes() if value:
                return value + b"'"
            case _ if names := field_names(value):
                fields = {name: self._changed(me, getattr(value, name)) for name in names}
                return with_fields(value, fields)
            case tuple() | frozenset():
                return type(value)(self._changed(me, item) for item in value)
            case _:
                return value
