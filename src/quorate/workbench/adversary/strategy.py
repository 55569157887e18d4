"""The base of all strategies: a correct node's step, whose effects the strategy may change.

A strategy is mixed in ahead of the class of a role or process, so that executors see the same
fields, handlers and durable state. The kernel prevents it from sending under another node's name
and from signing with another node's key (`kernel/signatures.py`).
"""

import enum
import functools
import types
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, ClassVar, Self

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
)
from quorate.kernel.process import roles_of, unwrapped
from quorate.kernel.records import field_names

Proof = Signed[Any] | Authenticated[Any]


Envelope = tuple[NodeId, NodeId, Message]
"""A message with the role that sends it and its receiver."""
MEMORY = {
    "notes": frozenset[str],
    "mail": tuple[Envelope, ...],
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
    """The base class of strategies, which change the effects of a correct node. Override `act`.

    Attributes:
        faithful: Whether the node's outputs and state count for properties.
        hosted: Whether it runs as a real process, which needs its outputs and checks no property.
        doubled: Whether it has a twin: another node with the same name.
        outsiders: The names of all roles but its own, sorted.
        alike: Those of the outsiders whose nodes have the same roles as its own.

    Example:
        >>> from quorate.kernel import Actor, Message, Start
        >>> from quorate.workbench.adversary.strategy import Strategy, with_strategy
        >>> class Stutterer(Strategy, gc=False):
        ...     def act(self, event, effects):
        ...         return effects + effects
        >>> class Hello(Message, frozen=True):
        ...     pass
        >>> class Greeter(Actor):
        ...     def on_start(self, ctx, recovered):
        ...         ctx.send("b", Hello())
        >>> node = with_strategy(Greeter("a"), Stutterer, ("a", "b"))
        >>> node, effects = node.step(Start())
        >>> [effect.to for effect in effects]
        ['b', 'b']
    """

    faithful: ClassVar[bool] = False
    hosted: ClassVar[bool] = False
    doubled: ClassVar[bool] = False
    outsiders: ClassVar[tuple[NodeId, ...]] = ()
    alike: ClassVar[tuple[NodeId, ...]] = ()

    if TYPE_CHECKING:
        # These fields are the strategy's memory, which is lost in a crash. They are declared here
        # only for the type checker: `_mixed` adds them to the class that it creates.
        notes: frozenset[str]
        mail: tuple[Envelope, ...]
        tally: int
        accounts: Map[NodeId, int]
        twin: Actor | None

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        """Choose the effects of a step.

        Args:
            event: The event that the node has just handled.
            effects: The effects of a correct node.

        Returns:
            The effects that take their place.
        """
        raise NotImplementedError

    def send_effect(self, envelope: Envelope) -> Effect:
        """Make the effect that sends a message from this node.

        Args:
            envelope: The sending role, the receiver and the message.

        Returns:
            An effect for `act` to return.
        """
        role, to, msg = envelope
        return By(role, Send(to, msg)) if isinstance(self, Process) else Send(to, msg)

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        """Handle an event as a correct node does, then let `act` change the effects.

        Args:
            event: The event.

        Returns:
            The new state, and the chosen effects.

        Raises:
            UsageError: If the strategy uses the name or the key of another node.
        """
        new, effects = super().step(event)
        acted = new.act(event, effects)
        if self.hosted:  # real signatures are verified by the receivers
            return new, acted

        _reject_forgery(self, event, acted)
        if not self.faithful:
            acted = tuple(e for e in acted if type(unwrapped(e)) is not Emit)
        return new, acted


class Anonymous(Strategy, gc=False):
    """A faithful node in a network without identities: received messages have no source."""

    faithful = True

    def step(self, event: Event) -> tuple[Self, tuple[Effect, ...]]:
        return super().step(_without_sender(event))

    def act(self, event: Event, effects: tuple[Effect, ...]) -> tuple[Effect, ...]:
        return effects


def with_strategy(
    process: Actor,
    strategy: type[Strategy],
    names: tuple[NodeId, ...],
    hosted: bool = False,
    alike: tuple[NodeId, ...] = (),
) -> Actor:
    """Give a strategy to one node.

    Args:
        process: The correct node.
        strategy: A subclass of `Strategy`.
        names: The names of all roles of its world, sorted.
        hosted: Whether it will run as a real process.
        alike: The names of the roles on nodes that have the same roles as this one.

    Returns:
        A node with the same fields, whose class mixes in the strategy.

    Raises:
        UsageError: If the node has a field with the name of one that strategies use.
    """
    mine = {role.me for role in roles_of(process)}
    others, same = (tuple(n for n in group if n not in mine) for group in (names, alike))
    cls = _mixed(strategy, type(process), others, hosted, same)
    fields = {name: getattr(process, name) for name in process.__struct_fields__}
    fields["twin"] = process if strategy.doubled else None
    return cls(**fields)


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
                f"{base.__name__}.{hidden[0]} conflicts with an attribute of the strategy; rename "
                "it"
            )
        namespace |= {"__annotations__": MEMORY, **START}

    name = strategy.__name__ + base.__name__
    mixed: type[Actor] = types.new_class(
        name, (strategy, base), {}, lambda body: body.update(namespace)
    )
    return mixed


def _without_sender(event: Event) -> Event:
    if type(event) is At:
        return At(event.at_ms, _without_sender(event.event))
    if type(event) is For:
        return For(event.role, _without_sender(event.event))
    return Receive("", event.msg) if type(event) is Receive else event


def _reject_forgery(actor: Actor, event: Event, effects: tuple[Effect, ...]) -> None:
    """Raise UsageError if the effects use another node's name, or forge its signature or MAC.

    A node may forward a signature or MAC that it has stored or has just received.
    """
    mine = {role.me for role in roles_of(actor)}
    proofs = [proof for effect in effects for proof in proofs_in(effect)]
    for effect in effects:
        if type(effect) is By and effect.role not in mine:
            raise UsageError(
                f"the strategy of {actor.me} must not act as another role, but it acted as "
                f"{effect.role}"
            )

    foreign = {proof for proof in proofs if proof.author not in mine}
    forged = foreign.difference(proofs_in(actor), proofs_in(event)) if foreign else ()
    if forged:
        whose = min(proof.author for proof in forged)
        raise UsageError(f"the strategy of {actor.me} must not use the key of {whose}")


def envelope_of(me: NodeId, effect: Effect) -> Envelope | None:
    """Return the message sent by an effect of node `me`, or None."""
    inner = unwrapped(effect)
    if type(inner) is not Send:
        return None
    return effect.role if type(effect) is By else me, inner.to, inner.msg


def next_member(value: enum.Enum) -> enum.Enum:
    """Return the next member of an enum, wrapping around at the end.

    A lie must be a valid member, because the receiver would reject any other value.
    """
    members: list[enum.Enum] = [*type(value)]
    return members[(members.index(value) + 1) % len(members)]


def proofs_in(value: object) -> Iterator[Proof]:
    """Yield all signatures and MACs within a value, at any depth."""
    if isinstance(value, Signed | Authenticated):
        yield value
    if names := field_names(value):
        for name in names:
            yield from proofs_in(getattr(value, name))
    elif isinstance(value, tuple | frozenset):
        for item in value:
            yield from proofs_in(item)
    elif isinstance(value, Map):
        yield from proofs_in(tuple(value.items()))
