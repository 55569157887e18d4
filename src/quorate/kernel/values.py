"""The values that actors consist of: immutable, comparable, the same in every process.

Rule 1  A field value never changes; a field is rebound.
Rule 2  Nothing here depends on hash order, so PYTHONHASHSEED never changes a result.
"""

import enum
import types
import typing
from typing import Annotated, Any, TypeVar

import msgspec

from quorate._util.introspection import annotations_of
from quorate._util.type_preparation import prepared
from quorate.errors import UsageError
from quorate.kernel.maps import Map
from quorate.kernel.records import fields_of, is_frozen_record

NodeId = str
"""The name of a process, of a client, or of an instance that one of them runs."""
Timer = str | tuple[str, ...]
"""The name of a timer, alone or with what the timer is about: "retry", ("silence", "n2")."""

# A `type` statement would hide the marks below from `typing.get_args`.
T = TypeVar("T")

Stable = Annotated[T, msgspec.Meta(extra={"durable": "stable"})]
"""Marks a field that survives a crash. When a step changes the field, the new value is synced to
disk before the step's messages and outputs leave the node."""
Lazy = Annotated[T, msgspec.Meta(extra={"durable": "lazy"})]
"""Marks a field that is written to disk without an fsync. A crash may lose the latest writes, but
if a write survives, all earlier writes survive too."""


class Message(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The base class of what actors send to each other.

    Define one subclass for each kind of message, with `frozen=True` and fields of immutable types.
    The name of the class is its tag on the wire and in traces.

    Example:
        >>> from quorate.workbench import Ballot, Message
        >>> class Prepare(Message, frozen=True):
        ...     ballot: Ballot
        >>> Prepare(Ballot(1, "p1"))
        Prepare(ballot=1p1)
    """


class Output(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """The base class of what actors tell the outside world, such as a decision.

    Define subclasses like those of `Message`. An output cannot be taken back, even by a crash,
    which is why properties are best stated about outputs.
    """


class Request(Output, frozen=True):
    """An output by which a client asks for something.

    The response is the client's next output that is not a request.
    """


class Ballot(msgspec.Struct, frozen=True, order=True, cache_hash=True, gc=False):
    """A number that no two proposers share: ordered by round, then by proposer.

    Attributes:
        round: Counts up from 1. `Ballot()`, with round 0, is lower than every ballot in use.
        proposer: The node that owns the ballot.
    """

    round: int = 0
    proposer: NodeId = ""

    def __repr__(self) -> str:
        return f"{self.round}{self.proposer}"


def encode_hook(value: object) -> object:
    """Convert a Map to its entries in key order. This is a hook for msgspec's encoders."""
    if isinstance(value, Map):
        return [[key, item] for key, item in value.sorted()]
    if isinstance(value, type):
        raise UsageError(
            f"expected a value, got the class {value.__name__}: write {value.__name__}(…)"
        )
    raise NotImplementedError(f"cannot encode {type(value).__name__}")


def decode_hook(cls: type, value: object) -> object:
    """Undo `encode_hook`, and convert the keys and values.

    This is a hook for msgspec's decoders.
    """
    if typing.get_origin(cls) is Map or cls is Map:
        key, item = typing.get_args(cls) or (Any, Any)
        return Map(msgspec.convert(value, prepared(list[tuple[key, item]]), dec_hook=decode_hook))  # type: ignore[valid-type]
    raise NotImplementedError(f"cannot decode {cls}")


_ATOMS = (int, float, str, bytes, bool, type(None), None, Ellipsis)


def refuse_mutable(owner: type, field: str, hint: Any, extra: tuple[type, ...] = ()) -> None:
    """Raise UsageError unless the annotation `hint` admits only immutable values.

    The error names `owner` and `field`. Subclasses of the `extra` classes are accepted without a
    check of their fields.
    """
    hint = getattr(hint, "__value__", getattr(hint, "__supertype__", hint))  # of a type alias
    origin = typing.get_origin(hint)
    args = typing.get_args(hint)
    if origin in (Annotated, tuple, frozenset, Map, typing.Union, types.UnionType):
        for arg in args[:1] if origin is Annotated else args:
            refuse_mutable(owner, field, arg, extra)
        return
    cls = origin or hint
    if cls is Message and Message in extra:  # the receiver could not decode it
        raise UsageError(
            f"{owner.__name__}.{field} must list its message types so that the receiver can "
            "decode it, got Message: write Ping | Pong, for example"
        )
    if origin is typing.Literal or cls in _ATOMS or isinstance(cls, TypeVar):
        return
    if isinstance(cls, type):
        if issubclass(cls, (enum.Enum, *extra)):
            return
        if is_frozen_record(cls):
            hints = annotations_of(cls, include_extras=True)
            for name in fields_of(cls):
                if (inner := hints.get(name, Any)) is not hint:
                    refuse_mutable(cls, name, inner, (*extra, cls))
            for arg in args:
                refuse_mutable(owner, field, arg, (*extra, cls))
            return
    raise UsageError(
        f"{owner.__name__}.{field} must have an immutable type, got {hint!r}: use numbers, str, "
        "bytes, enums, named tuples, frozen msgspec.Structs, frozen dataclasses that initialize "
        "and compare all fields, or a tuple, frozenset or Map of those, such as tuple[int, ...]"
    )
