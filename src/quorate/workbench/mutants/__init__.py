"""Mutants: protocols with one check removed, each with the property that it must break.

Mutants test the properties and the protocols. If no mutant breaks a property, that property may
check nothing. If no mutant shows what happens without a check, that check may be unnecessary.
"""

import functools
import importlib
import importlib.util
import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, Literal, TypeVar

import msgspec

from quorate import protocols
from quorate._util.introspection import signature_of
from quorate.errors import UsageError
from quorate.kernel import World, WorldMaker
from quorate.protocols import catalogued, worlds_of

__all__ = ["Mutant", "build_world", "find_mutants", "mutant", "swapped", "world_maker"]


class Mutant(msgspec.Struct, frozen=True, kw_only=True):
    """A protocol without one of its checks, and a world that shows why the check is needed.

    `breaks` names the property that the mutant must violate, and `replacement` is the decorated
    class. `found_by` says whether the model checker finds the violation, or only the simulator
    does. `world` builds the mutant's world, and `control` builds the same world with the check in
    place. `at_large` holds settings for the simulator, which may need a larger world than the
    checker.
    """

    name: str
    protocol: str
    summary: str
    breaks: str
    replacement: type
    world: WorldMaker
    control: WorldMaker
    found_by: Literal["check", "seeds"] = "check"
    at_large: Mapping[str, Any] = {}

    def trial(self) -> World:
        """Build the mutant's world with only the property that the mutant must violate.

        Another property may be violated after just as few steps, and would be reported instead.
        """
        world = self.world()
        named = tuple(prop for prop in world.properties if prop.name == self.breaks)
        return msgspec.structs.replace(world, properties=named)


_DECLARED: dict[type, Callable[[str], Mutant]] = {}
"""Maps each decorated class to a function that builds its `Mutant` for a given protocol.

The `Mutant` is built later because the worlds of a user's file are not yet defined when the
decorator runs.
"""


def mutant[Broken: type](
    *,
    breaks: str,
    world: WorldMaker | None = None,
    found_by: Literal["check", "seeds"] = "check",
    at_large: Mapping[str, Any] = {},
    **settings: Any,
) -> Callable[[Broken], Broken]:
    """Declare a class as a mutant: a deliberately broken role that a property must catch.

    The class is a subclass of a role, or of a value that roles hold, and takes the place of its
    base in the world. A class without a base replaces nothing, and only its `settings` change the
    world. The docstring of the class says what is wrong. `quorate check FILE --mutants` tests that
    each mutant of a file is caught, and `--mutant NAME` runs one, by the name of its class in snake
    case.

    Args:
        breaks: The name of the property that the mutant must violate.
        world: The function that builds the mutant's world. By default, this is the world "small" of
            the file, or "main" if the file has no world "small".
        found_by: "check" if the model checker finds the violation, "seeds" if only the simulator
            does.
        at_large: Settings for the simulator, if the simulator needs a larger world than the
            checker.
        **settings: Arguments of the world's function, or fields of `World`, such as `crashes`.

    Returns:
        A class decorator, which returns the class unchanged.

    Example:
        >>> from quorate.protocols.paxos.paxos import Acceptor, Vote
        >>> from quorate.workbench import mutant
        >>> @mutant(breaks="agreement", crashes=1)
        ... class ForgetsVote(Acceptor):
        ...     '''The vote of an acceptor does not survive a crash.'''
        ...
        ...     vote: Vote | None = None
    """

    def declare(broken: Broken) -> Broken:
        @functools.cache
        def resolve(protocol: str) -> Mutant:
            worlds = worlds_of(protocol)
            maker = world or worlds.get("small") or protocols.world_maker(protocol)
            if not protocol.endswith(".py"):
                # More faults expose a mutant sooner. The same world with the check in place must
                # survive them, or else the mutant sets `unlimited_faults=False`.
                maker = catalogued(maker, unlimited_faults=True)
            return Mutant(
                name=re.sub(r"(?<!^)(?=[A-Z])", "_", broken.__name__).lower(),
                protocol=protocol,
                summary=" ".join((broken.__doc__ or "").split()).removesuffix("."),
                breaks=breaks,
                replacement=broken,
                world=_configured(maker, settings, broken),
                control=_configured(maker, settings),
                found_by=found_by,
                at_large=at_large,
            )

        _DECLARED[broken] = resolve
        return broken

    return declare


def _configured(maker: WorldMaker, settings: Mapping[str, Any], *new: type) -> WorldMaker:
    """Wrap `maker` so that `settings` are its defaults and the classes `new` replace their bases.

    A setting that is not a parameter of `maker` must be a field of `World`.
    """
    taken = signature_of(maker).parameters
    defaults = {name: value for name, value in settings.items() if name in taken}
    fields = {name: value for name, value in settings.items() if name not in taken}
    for name in sorted(fields.keys() - World.__struct_fields__):
        raise protocols.unknown("setting", name, [*taken, *World.__struct_fields__])

    def world(**changes: Any) -> World:
        made = msgspec.structs.replace(maker(**{**defaults, **changes}), **fields)
        return swapped(made, *new)

    functools.update_wrapper(world, maker)
    signature = signature_of(functools.partial(maker, **defaults))
    world.__signature__ = signature  # type: ignore[attr-defined]
    return world


def swapped(world: World, *new: type) -> World:
    """Return a copy of `world` in which the classes `new` replace their base classes.

    The replacement applies to the roles, and to the values in their fields.
    """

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
    """Return the mutants of a built-in protocol or of a user's file, in declaration order.

    Raises UsageError if a mutant in a file names an unknown property, or replaces nothing.
    """
    protocol = protocols.full_name(protocol)
    chapter = protocols.chapters().get(protocol)
    name = f"{__name__}.{chapter}.{protocol}"
    if protocol.endswith(".py"):
        module = protocols.load_module(Path(protocol).resolve())
    elif chapter and importlib.util.find_spec(name) is not None:
        module = importlib.import_module(name)
    else:
        return ()

    found = tuple(
        resolve(protocol)
        for broken, resolve in _DECLARED.items()
        if getattr(module, broken.__name__, None) is broken
        and (protocol.endswith(".py") or broken.__module__ == name)
    )

    if protocol.endswith(".py"):
        for mutant in found:
            _validate(mutant)
    return found


def _validate(mutant: Mutant) -> None:
    """Reject a mutant that would be reported as surviving although it was never tested."""
    world = mutant.world()
    names = [prop.name for prop in world.properties]
    if mutant.breaks not in names:
        raise protocols.unknown("property", mutant.breaks, names)
    is_subclass = issubclass(mutant.replacement, msgspec.Struct)
    if is_subclass and world.processes == mutant.control().processes:
        raise UsageError(
            f"mutant {mutant.replacement.__name__} must be a subclass of a role in its world; "
            "to use another world, pass world= to @mutant"
        )


def with_mutants(protocol: str) -> str:
    """Return `protocol` if it is in the catalogue, or a file with mutants.

    Raises UsageError otherwise.
    """
    if not protocol.endswith(".py"):
        return protocols.find(protocol).name
    if not find_mutants(protocol):
        raise UsageError(f"{protocol} has no mutants: decorate a subclass of a role with @mutant")
    return protocol


def find_mutant(protocol: str, name: str) -> Mutant:
    """Look up a mutant by name. Raises UsageError, listing the known names, if there is none."""
    mutants = {mutant.name: mutant for mutant in find_mutants(with_mutants(protocol))}
    if name not in mutants:
        raise protocols.unknown("mutant", name, mutants)
    return mutants[name]


def world_maker(protocol: str, world: str = "main", mutant: str | None = None) -> WorldMaker:
    """Return the function that builds the named world, or the mutant's world if one is given."""
    if mutant is None:
        return protocols.world_maker(protocol, world)
    if world != "main":
        raise UsageError(
            f"mutant {mutant} defines its own world, and cannot be combined with world {world!r}"
        )
    return find_mutant(protocol, mutant).world


def build_world(
    protocol: str,
    world: str = "main",
    settings: Mapping[str, object] = {},
    mutant: str | None = None,
) -> World:
    """Build a world of a protocol, or that of a mutant. Raises UsageError for unknown names."""
    return protocols.configured(world_maker(protocol, world, mutant), settings)
