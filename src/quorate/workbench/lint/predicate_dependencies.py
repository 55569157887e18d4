"""Finds out which predicates read actors and which depend on outputs alone.

A predicate gets the outputs and, in place of the actors, a mapping that notices any access. If it
returns without such an access, the result holds for these outputs in any state.
"""

import functools
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, NoReturn, cast

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, GlobalState, NodeId, Observer, Property, World
from quorate.workbench.lint.introspection import returns_nothing


class ActorsRead(BaseException):
    """A predicate tried to read actors that were withheld; the text names its property.

    This is not an Exception, so that predicates do not catch it by accident.
    """


class HiddenActors(Mapping[NodeId, Actor | Observer]):
    """Replaces the actors of a GlobalState: any access is counted and raises ActorsRead."""

    accesses = 0

    def __init__(self, reader: str) -> None:
        self._reader = reader

    def __getitem__(self, name: NodeId) -> NoReturn:
        HiddenActors.accesses += 1
        raise ActorsRead(self._reader)

    def __iter__(self) -> Iterator[NodeId]:
        return self[""]

    def __len__(self) -> int:
        return self[""]


class LiveActors(dict[NodeId, Actor | Observer]):
    """The actors that a property sees; a KeyError explains why another one is missing."""

    def __missing__(self, name: NodeId) -> NoReturn:
        raise KeyError(f"node {name} does not exist, or has stopped permanently")


def guard_predicates(properties: Iterable[Property]) -> tuple[Property, ...]:
    """Wrap the properties so that even a bare `except:` in a predicate cannot hide ActorsRead.

    Raises UsageError for a property that never returns a result.
    """
    for prop in properties:
        if returns_nothing(getattr(prop.holds, "__code__", None)):
            raise UsageError(
                f"property {prop.name!r} must return a bool, but has no return statement"
            )
        if returns_nothing(getattr(prop.per, "__code__", None)):
            raise UsageError(
                f"`per` of {prop.name!r} must return a key, but has no return statement, so no "
                "output would be checked"
            )
    return tuple(p if p.reads_actors else _guarded(p) for p in properties)


def _guarded(prop: Property) -> Property:
    @functools.wraps(prop.holds)
    def holds(state: GlobalState) -> bool:
        accesses = HiddenActors.accesses
        result = prop.holds(state)
        if HiddenActors.accesses != accesses:
            raise ActorsRead(prop.name)
        return result

    return msgspec.structs.replace(prop, holds=holds)


def restart_on_actor_access[F: Callable[..., Any]](function: F) -> F:
    """Restart a function whenever a property turns out to read actors, with that property marked.

    The function's first argument is the world.
    """

    @functools.wraps(function)
    def call(world: World, *args: Any, **kwargs: Any) -> Any:
        world = msgspec.structs.replace(world, properties=guard_predicates(world.properties))
        while True:
            try:
                return function(world, *args, **kwargs)
            except ActorsRead as found:
                world = _marked(world, str(found))

    return cast("F", call)


def _marked(world: World, name: str) -> World:
    """Return a copy of the world in which the property `name` is marked as reading actors."""
    properties = tuple(
        msgspec.structs.replace(prop, reads_actors=prop.reads_actors or prop.name == name)
        for prop in world.properties
    )
    return msgspec.structs.replace(world, properties=properties)
