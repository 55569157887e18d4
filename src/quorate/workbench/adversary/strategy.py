"""The base of all strategies: a correct node's step, whose effects the strategy may change.

A strategy is mixed in ahead of the class of a role or process, so that executors see the same
fields, handlers and durable state. The kernel prevents it from sending under another node's name
and from signing with another node's key (`kernel/signatures.py`).
"""

from __future__ import annotations

import enum
import functools
import types
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, ClassVar, Self

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    At,
    Authenticated,
    By,
    Effect,
    Emit,
    Event,
    For,
    Map,
    Message,
    NodeId,
    Process,
    Receive,
    Send,
    Signed,
    roles_of,
    unwrapped,
)

Proof = Signed[Any] | Authenticated[Any]


Letter = tuple[NodeId, NodeId, Message]
"""A message with the role that sends it and its receiver."""
MEMORY = {
    "notes": frozenset[str],
    "mail": tuple[Letter, ...],
    "tally": int,
    "accounts": Map[NodeId, int],
    "twin": Actor | None,
}
START: dict[str, Any] = {
    "notes": frozenset(),
    "mail": (),
    "tally": 0,
    "accounts": Map(),
    "twin": None,
}


class Strategy(Actor, gc=False):
    """The base class: subclasses override `act`. `faithful`: its outputs and state count for
    properties."""

    faithful: ClassVar[bool] = False
    hosted: ClassVar[bool] = False  # its host needs its outputs, and no property is checked
    doubled: ClassVar[bool] = False  # it has a twin: another node with the same name
    outsiders: ClassVar[tuple[NodeId, ...]] = ()  # the names of all roles but its own, sorted
    alike: ClassVar[tuple[NodeId, ...]] = ()  # those of them whose nodes have the same roles

    if TYPE_CHECKING:  # a field of the mixed class; a field here would be one of every base
        # Its memory, which is lost in a crash.
        notes: frozenset[str]
        mail: tuple[Letter, ...]
        tally: int
        accounts: Map[NodeId, int]
        twin: Actor | None

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        """The effects in place of a correct node's `effects`; may change its memory."""
        raise NotImplementedError

    def posted(self, letter: Letter) -> Effect:
        """The effect that sends a letter."""
        role, to, msg = letter
        return By(role, Send(to, msg)) if isinstance(self, Process) else Send(to, msg)

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        """Perform a step with the effects that the strategy chooses.

        Raises UsageError if the strategy uses a name or a key of another node.
        """
        new, effects = super().step(event)
        acted = new.act(event, effects)
        if self.hosted:  # real signatures are verified by the receivers
            return new, acted
        _refuse_forgery(self, event, acted)
        if not self.faithful:
            acted = tuple(e for e in acted if type(unwrapped(e)) is not Emit)
        return new, acted


class Anonymous(Strategy, gc=False):
    """A faithful node in a network without identities: received messages have no source."""

    faithful = True

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        return super().step(_unsigned(event))

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        return effects


def with_strategy(
    process: Actor,
    strategy: type[Strategy],
    names: tuple[NodeId, ...],
    hosted: bool = False,
    alike: tuple[NodeId, ...] = (),
) -> Actor:
    """`process` with a strategy. `names`: all roles of its world, sorted; `alike`: those of nodes
    with the same roles as this one."""
    mine = {role.me for role in roles_of(process)}
    others, same = (tuple(n for n in each if n not in mine) for each in (names, alike))
    cls = _mixed(strategy, type(process), others, hosted, same)
    fields = {name: getattr(process, name) for name in process.__struct_fields__}
    return cls(**fields | {"twin": process if strategy.doubled else None})


def is_faithful(actor: Actor) -> bool:
    """Return whether a node's outputs and state count for properties."""
    roles = (actor, *roles_of(actor))
    return all(getattr(type(role), "faithful", True) for role in roles)


@functools.cache
def _mixed(
    strategy: type[Strategy],
    base: type[Actor],
    others: tuple[NodeId, ...],
    hosted: bool,
    alike: tuple[NodeId, ...],
) -> type[Actor]:
    namespace: dict[str, Any] = {"__module__": base.__module__, "outsiders": others}
    namespace |= {"hosted": hosted, "alike": alike}
    if not issubclass(base, Strategy):
        hidden = [name for name in (*MEMORY, *Strategy.__annotations__) if hasattr(base, name)]
        if hidden:
            raise UsageError(
                f"a strategy would hide {base.__name__}.{hidden[0]}: call it otherwise"
            )
        namespace |= {"__annotations__": MEMORY, **START}
    name = strategy.__name__ + base.__name__
    mixed: type[Actor] = types.new_class(
        name, (strategy, base), {}, lambda it: it.update(namespace)
    )
    return mixed


def _unsigned(event: Event) -> Event:
    if type(event) is At:
        return At(event.at_ms, _unsigned(event.event))
    if type(event) is For:
        return For(event.role, _unsigned(event.event))
    return Receive("", event.msg) if type(event) is Receive else event


def _refuse_forgery(actor: Actor, event: Event, effects: tuple[Effect, ...]) -> None:
    mine = {role.me for role in roles_of(actor)}
    proofs = [proof for effect in effects for proof in proofs_in(effect)]
    for effect in effects:
        if type(effect) is By and effect.role not in mine:
            raise UsageError(f"the strategy of {actor.me} speaks under the name of {effect.role}")
    foreign = {proof for proof in proofs if proof.author not in mine}
    forged = foreign.difference(proofs_in(actor), proofs_in(event)) if foreign else ()
    if forged:
        whose = min(proof.author for proof in forged)
        raise UsageError(f"the strategy of {actor.me} uses the key of {whose}")


def letter_of(me: NodeId, effect: Effect) -> Letter | None:
    """The message sent by an effect of node `me`, or None."""
    inner = unwrapped(effect)
    if type(inner) is not Send:
        return None
    return effect.role if type(effect) is By else me, inner.to, inner.msg


def following(value: enum.Enum) -> enum.Enum:
    """Another member of an enum, if there is one: nodes would reject anything else."""
    members: list[enum.Enum] = [*type(value)]
    return members[(members.index(value) + 1) % len(members)]


def proofs_in(value: object) -> Iterator[Proof]:
    """All signatures and MACs within a value, at any depth."""
    if isinstance(value, Signed | Authenticated):
        yield value
    if isinstance(value, msgspec.Struct):
        for name in value.__struct_fields__:
            yield from proofs_in(getattr(value, name))
    elif isinstance(value, tuple | frozenset):
        for item in value:
            yield from proofs_in(item)
    elif isinstance(value, Map):
        yield from proofs_in(tuple(value.items()))
