"""Mutants: protocols with one check removed, each with the property that it must break.

A property that no mutant breaks may check nothing. A check that no mutant lacks may be superfluous.
"""

from __future__ import annotations

import functools
import importlib
import importlib.util
import inspect
import re
from collections.abc import Callable, Mapping
from typing import Any, Literal, TypeVar

import msgspec

from quorate import protocols
from quorate.errors import UsageError
from quorate.kernel import World, WorldMaker
from quorate.protocols import delivering, worlds_of

__all__ = ["Mutant", "build_world", "find_mutants", "mutant", "swapped", "world_maker"]

Broken = TypeVar("Broken", bound=type)


class Mutant(msgspec.Struct, frozen=True, kw_only=True):
    """A protocol without one of its checks, and the configuration that shows what the check is for.

    `breaks` names the property that it must break. `found_by` says what finds the violation: the
    checker, or only random seeds of the simulator. `control` builds the same configuration with the
    check in place. `at_large` are settings for the simulator, if the checker's configuration is too
    small for it.
    """

    name: str
    protocol: str
    summary: str
    breaks: str
    world: WorldMaker
    control: WorldMaker
    found_by: Literal["check", "seeds"] = "check"
    at_large: Mapping[str, Any] = {}

    def trial(self) -> World:
        """Its configuration, with no other property than the one it must break: others may break in
        as few steps."""
        world = self.world()
        named = tuple(prop for prop in world.properties if prop.name == self.breaks)
        return msgspec.structs.replace(world, properties=named)


_DECLARED: dict[str, dict[str, Mutant]] = {}
"""Mutants by protocol and name, in the order of their declarations."""


def mutant(
    *,
    breaks: str,
    world: WorldMaker | None = None,
    found_by: Literal["check", "seeds"] = "check",
    at_large: Mapping[str, Any] = {},
    **settings: Any,
) -> Callable[[Broken], Broken]:
    """Declare a mutant of the protocol that the module is named after.

    The mutant is a subclass of a role, or of a value that roles hold, and takes its place in the
    protocol's `small` configuration, or in `world`. `settings` are those of the configuration, or
    fields of World. A class without a base is a mutant by its settings alone. The docstring says
    what is wrong.
    """

    def declare(broken: Broken) -> Broken:
        if ":" in broken.__module__:
            raise UsageError(f"@mutant is for the catalogue; {protocols.MUTANTS_OF_FILES}")
        protocol = broken.__module__.rpartition(".")[2]
        worlds = worlds_of(protocol)
        maker = world or worlds.get("small", worlds["main"])
        name = re.sub(r"(?<!^)(?=[A-Z])", "_", broken.__name__).lower()
        _DECLARED.setdefault(protocol, {})[name] = Mutant(
            name=name,
            protocol=protocol,
            summary=" ".join((broken.__doc__ or "").split()).removesuffix("."),
            breaks=breaks,
            world=_configured(maker, settings, broken),
            control=_configured(maker, settings),
            found_by=found_by,
            at_large=at_large,
        )
        return broken

    return declare


def _configured(maker: WorldMaker, settings: Mapping[str, Any], *new: type) -> WorldMaker:
    """`maker` with `settings` as defaults, and the classes `new` in place of their bases."""
    taken = inspect.signature(maker).parameters
    defaults = {name: value for name, value in settings.items() if name in taken}
    fields = {name: value for name, value in settings.items() if name not in taken}

    def world(**changes: Any) -> World:
        made = msgspec.structs.replace(delivering(maker)(**{**defaults, **changes}), **fields)
        return swapped(made, *new)

    functools.update_wrapper(world, maker)
    signature = inspect.signature(functools.partial(maker, **defaults))
    world.__signature__ = signature  # type: ignore[attr-defined]
    return world


def swapped(world: World, *new: type) -> World:
    """`world` with each role, and each value that roles hold, replaced by its subclass in `new`."""

    def swap(value: Any) -> Any:
        if type(value) is tuple:
            return tuple(map(swap, value))
        if not isinstance(value, msgspec.Struct):
            return value
        fields = {name: swap(getattr(value, name)) for name in value.__struct_fields__}
        kind = next((kind for kind in new if issubclass(kind, type(value))), type(value))
        return kind(**fields)

    return msgspec.structs.replace(world, processes=swap(world.processes))


def find_mutants(protocol: str) -> tuple[Mutant, ...]:
    """The mutants of a protocol, in the order of its module."""
    name = f"{__name__}.{protocol}"
    if not protocol.isidentifier() or importlib.util.find_spec(name) is None:
        return ()
    importlib.import_module(name)
    return tuple(_DECLARED[protocol].values())


def world_maker(protocol: str, world: str = "main", mutant: str | None = None) -> WorldMaker:
    """The function that builds a world of a protocol, or that in which a mutant is caught."""
    if mutant is None:
        return protocols.world_maker(protocol, world)
    if world != "main":
        raise UsageError(f"mutant {mutant} has a world of its own: leave out world {world!r}")
    mutants = {each.name: each.world for each in find_mutants(protocols.find(protocol).name)}
    if mutant not in mutants:
        raise protocols.unknown("mutant", mutant, mutants)
    return mutants[mutant]


def build_world(
    protocol: str,
    world: str = "main",
    settings: Mapping[str, object] = {},
    mutant: str | None = None,
) -> World:
    """Build a world of a protocol, or that of a mutant. Raises UsageError for unknown names."""
    return protocols.configured(world_maker(protocol, world, mutant), settings)
