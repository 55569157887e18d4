"""Verifies that messages and durable values come back the same from the codecs.

A value is encoded as it is, but decoded by its annotation. If `Put` is a subclass of `Command`, a
field of type `Command` stores `Put("x", 7)` and recovers `Command("x")`. The checker passes objects
around, so its verdict would be about another protocol than the one that real nodes run.

Equality is not enough. A named tuple in a field of type `tuple[int, str]` comes back as an equal
tuple, and a handler that reads `entry.term` then fails only on a real node.

See docs/design/actors-and-runtime.md#a-value-must-survive-the-codec.
"""

import enum
import typing
from collections.abc import Callable, Iterable
from functools import cache, partial
from typing import Any

import msgspec

from quorate._util.comparison import first_difference
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel import Actor, By, Effect, Message, NodeId, Persist, Send
from quorate.kernel.actor import hints_of, plan_of
from quorate.kernel.process import roles_of
from quorate.kernel.records import field_names
from quorate.kernel.values import decode_hook, encode_hook
from quorate.runtime.state_codec import recovered_value

SHOWN_MAX = 120
"""The most characters of a value in an error message."""

_ENCODER = msgspec.msgpack.Encoder(enc_hook=encode_hook, order="deterministic")
_CODEC_ERRORS = (msgspec.MsgspecError, TypeError, ValueError, OverflowError, NotImplementedError)


class RoundTrip:
    """Raises UsageError for a value that a node could not store or send unchanged.

    Args:
        node: The actor of the node, as configured. Its durable fields are verified at once.
        receivers: The other nodes, where they are known. Their handlers give the type arguments of
            generic messages; otherwise those of `node` do.
    """

    def __init__(self, node: Actor, receivers: Iterable[Actor] = ()) -> None:
        self._me = node.me
        self._roles = {role.me: type(role) for role in roles_of(node)}
        self._receivers = {role.me: type(role) for other in receivers for role in roles_of(other)}
        for role in roles_of(node):
            plan = plan_of(type(role))
            for field in (*plan.stable, *plan.lazy):
                _check_field(type(role), field, getattr(role, field))

    def check(self, effects: tuple[Effect, ...]) -> None:
        """Verify what one step writes to the disk and sends to other nodes."""
        checked = None  # a broadcast sends one object to many
        for effect in effects:
            role = self._me
            if type(effect) is By:
                role, effect = effect.role, effect.effect
            if type(effect) is Send:
                if effect.msg is not checked and effect.to not in self._roles:
                    checked = effect.msg
                    self.check_message(checked, role, effect.to)
            elif type(effect) is Persist:
                for change in effect.changes:
                    _check_field(self._roles[role], change.field, change.value)

    def check_message(self, message: Message, role: NodeId, to: NodeId) -> None:
        """Verify a message from `role` on this node to the role `to` on another."""
        receiver: Any = self._receivers.get(to) or self._roles.get(role, Actor)
        _check_sent(message, _handled(receiver).get(type(message), type(message)))


@cache
def _handled(role: type[Actor]) -> dict[type, Any]:
    """Return the annotation of each class of message that a role handles."""
    return {typing.get_origin(hint) or hint: hint for hint in plan_of(role).messages}


@cache
def _transmitter(hint: Any) -> Callable[[Any], Any]:
    decoder = msgspec.msgpack.Decoder(prepared(hint), dec_hook=decode_hook)
    return lambda value: decoder.decode(_ENCODER.encode(value))


def _received(hint: Any, value: Any) -> Any:
    return _transmitter(hint)(value)


def _check_sent(message: Any, hint: Any) -> None:
    try:
        if not first_difference(message, _received(hint, message), allows_float=True):
            return
    except _CODEC_ERRORS:
        pass  # the field that is to blame raises it again below
    hints = hints_of(hint)
    for field in field_names(message):
        value, declared = getattr(message, field), hints[field]
        if not (isinstance(declared, typing.TypeVar) or getattr(declared, "__parameters__", None)):
            _check(type(message), field, "the network", value, partial(_received, declared))
        elif field_names(value):  # only the receiver knows the type argument
            _check_sent(value, type(value))


def _check_field(role: type[Actor], field: str, value: Any) -> None:
    _check(role, field, "the disk", value, partial(recovered_value, role, field))


def _check(owner: type, field: str, medium: str, value: Any, codec: Callable[[Any], Any]) -> None:
    try:
        decoded = codec(value)
    except _CODEC_ERRORS as error:
        problem = f"{_shown(value)} would not come back at all ({error})"
        remedy = _remedy(value, error)
    else:
        if not (difference := first_difference(value, decoded, allows_float=True)):
            return
        value, decoded = difference.one, difference.other
        problem = f"{_shown(value)} would come back as {_shown(decoded)}"
        remedy = _remedy(value, None)
    raise UsageError(
        f"{owner.__name__}.{field} must come back the same from {medium}, but {problem}: {remedy}"
    )


def _remedy(value: Any, error: Exception | None) -> str:
    if isinstance(error, OverflowError):
        return "keep integers within 64 bits, or use bytes"
    if isinstance(value, list | set | dict):
        return "values must be immutable, so use tuple, frozenset or Map"
    if error is None and (isinstance(value, enum.Enum) or hasattr(value, "_fields")):
        return f"write {type(value).__name__} in the annotation"
    return (
        "let the annotation name the exact type of each value; for several classes, write a union "
        "such as Put | Delete, and declare each with tag=True"
    )


def _shown(value: Any) -> str:
    text = repr(value)
    return text if len(text) <= SHOWN_MAX else f"{text[:SHOWN_MAX]}…"
