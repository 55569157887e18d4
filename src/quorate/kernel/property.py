"""Properties: named predicates over outputs and states, which every executor can check.

Observers are for properties of the order in which different nodes emit their outputs.

Source: Alpern and Schneider, Defining Liveness, Information Processing Letters 21(4) 1985.
"""

from __future__ import annotations

import enum
from collections.abc import Awaitable, Callable, Hashable, Iterator, Mapping
from typing import Self, TypeVar

import msgspec

from quorate.errors import UsageError
from quorate.kernel.actor import Actor
from quorate.kernel.values import NodeId, Output

A = TypeVar("A")


class Kind(enum.Enum):
    """When a property must hold."""

    ALWAYS = "always"
    SOMETIMES = "sometimes"
    AT_REST = "at rest"
    EVENTUALLY = "eventually"


class Observer(msgspec.Struct, frozen=True, tag=True, cache_hash=True, gc=False):
    """An automaton that sees the outputs of all nodes, in the order in which they are emitted.

    Otherwise, outputs are ordered only within each node. A property that depends on the order
    between nodes, such as linearizability, needs an observer. Nodes do not know of it. It is
    immutable, like a message.
    """

    me: NodeId

    def see(self, node: NodeId, output: Output) -> Self:
        """The observer after `node` emitted `output`, for the first time or again. Pure."""
        raise NotImplementedError


class View(msgspec.Struct, frozen=True, gc=False):
    """What a property sees: roles and observers by name, and the outputs so far.

    Outputs are in order for each node. A node that is down appears as it was before, because others
    cannot tell it from a slow one. The roles of a node that has stopped for good are left out.
    """

    actors: Mapping[NodeId, Actor | Observer]
    emitted: tuple[tuple[NodeId, Output], ...]

    def outputs(self, kind: type[A]) -> list[tuple[NodeId, A]]:
        """The outputs of one kind, with the nodes that emitted them."""
        return [emitted for emitted in self.emitted if isinstance(emitted[1], kind)]  # type: ignore[misc]

    def roles(self, kind: type[A]) -> Iterator[A]:
        """The roles, or observers, of one kind."""
        return (actor for actor in self.actors.values() if isinstance(actor, kind))


class Property(msgspec.Struct, frozen=True):
    """A named predicate, and when it must hold.

    - `per`: splits the outputs into groups that are judged separately, so that agreement on each
      slot costs no more as the log grows. Outputs for which it returns None are left out.
    - `nodes`: whether it matters which node emitted an output.
    - `reads_actors`: whether the predicate reads actors or observers, not just outputs. Engines
      find this out by themselves, and start again if they have to.
    """

    name: str
    kind: Kind
    holds: Callable[[View], bool]
    per: Callable[[Output], Hashable] | None = None
    reads_actors: bool = False
    nodes: bool = True

    def holds_in(self, view: View) -> bool:
        """Whether the property holds in a view, that is, in each group of its outputs.

        Raises UsageError if the predicate does not return a usable answer.
        """
        views = [view] if self.per is None else grouped(self.per, view)
        return all(truth(self.name, self.holds(each)) for each in views)


def grouped(per: Callable[[Output], Hashable], view: View) -> list[View]:
    """A view, split into groups of outputs that are judged separately."""
    groups: dict[Hashable, list[tuple[NodeId, Output]]] = {}
    for node, output in view.emitted:
        if (about := per(output)) is not None:
            groups.setdefault(about, []).append((node, output))
    return [View(view.actors, tuple(group)) for group in groups.values()]


def truth(name: str, answer: object) -> bool:
    """A predicate's answer as a bool. Raises UsageError for a value that is always true."""
    if answer is True or answer is False:
        return answer
    many = isinstance(answer, list | tuple | set) and any(type(each) is bool for each in answer)
    if many or isinstance(answer, Iterator | Awaitable) or callable(answer):
        raise UsageError(
            f"property {name!r} gives a {type(answer).__name__}, which is always true: "
            + ("call it" if callable(answer) else "use all(…) or any(…)")
        )
    return bool(answer)


def always(
    name: str,
    holds: Callable[[View], bool],
    per: Callable[[Output], Hashable] | None = None,
    reads_actors: bool = False,
    nodes: bool = True,
) -> Property:
    """Holds in every state of every run."""
    return Property(name, Kind.ALWAYS, holds, per, reads_actors, nodes)


def sometimes(name: str, holds: Callable[[View], bool], reads_actors: bool = False) -> Property:
    """Holds in some state of some run: a check that the world does anything at all."""
    return Property(name, Kind.SOMETIMES, holds, None, reads_actors)


def at_rest(name: str, holds: Callable[[View], bool], reads_actors: bool = False) -> Property:
    """Holds in every state in which nothing more can happen."""
    return Property(name, Kind.AT_REST, holds, None, reads_actors)


def eventually(name: str, holds: Callable[[View], bool], reads_actors: bool = False) -> Property:
    """Holds from some point on in every fair run.

    Simulated runs end, so there it must hold for a good while after the last fault.
    """
    return Property(name, Kind.EVENTUALLY, holds, None, reads_actors)
