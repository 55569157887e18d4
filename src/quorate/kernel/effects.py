"""Effects: the values that a step returns to describe everything that the actor does."""

from typing import Any

import msgspec

from quorate.kernel.values import Message, NodeId, Output, Timer


class Change(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The new value of a durable field. If the field is a `Map`, the value is a `Delta`."""

    field: str
    value: Any


class Persist(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The effect of assigning to durable fields. It comes before the step's other effects.

    Attributes:
        changes: The fields that changed, with their new values.
        forced: Whether a `Stable` field changed, so that messages and outputs wait for an fsync.
    """

    changes: tuple[Change, ...]
    forced: bool = True


class Send(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The effect of `ctx.send`, and of `ctx.broadcast` for each receiver.

    Attributes:
        to: The receiver.
        msg: The message.
    """

    to: NodeId
    msg: Message


class SetTimer(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The effect of `ctx.set_timer`.

    Attributes:
        timer: The name of the timer.
        after_ms: The inclusive range of milliseconds from which the timer's delay is drawn.
    """

    timer: Timer
    after_ms: tuple[int, int]


class CancelTimer(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The effect of `ctx.cancel_timer`.

    Attributes:
        timer: The name of the timer.
    """

    timer: Timer


class Choose(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The effect of `ctx.choose`.

    Attributes:
        key: The name of the choice.
        options: The values to choose from.
    """

    key: str
    options: tuple[int | str, ...]


class Emit(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The effect of `ctx.output`.

    Attributes:
        output: The output.
    """

    output: Output


class Ignore(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The effect of `ctx.ignore`, and of a message that has no handler.

    Attributes:
        reason: Why the event was dropped.
    """

    reason: str


class By(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """An effect of one of the roles that share a process."""

    role: NodeId
    effect: Effect


Effect = Persist | Send | SetTimer | CancelTimer | Choose | Emit | Ignore | By
