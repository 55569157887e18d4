"""Warnings about the parts of a user's file that a check or a simulation of a world leaves out."""

from collections.abc import Iterator
from pathlib import Path

from quorate.kernel import Property, World
from quorate.protocols import load_module
from quorate.workbench.spec import Spec, broken_property


def unchecked_in_file(protocol: str, world: World) -> Iterator[str]:
    """Yield a warning for each definition in the user's file that checking `world` leaves out.

    These definitions are specifications, and properties that were not added to `world`.
    """
    if not protocol.endswith(".py"):
        return
    module = load_module(Path(protocol).resolve())
    known = {prop.name for prop in world.properties}
    for name, value in vars(module).items():
        is_spec = isinstance(value, type) and issubclass(value, Spec)
        if is_spec and value.__module__ == module.__name__ and not broken_property(value):
            yield f"the specification {name} is not checked: name it, as in {protocol}:{name}"
        for item in value if isinstance(value, list | tuple) else (value,):
            if isinstance(item, Property) and item.name not in known:
                known.add(item.name)
                yield f"{item.name!r} is not checked: it is not among the properties of this world"
