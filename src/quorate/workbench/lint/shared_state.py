"""Finds state that actors and predicates keep outside of fields, shared by all nodes and runs."""

import inspect
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from types import CodeType, FunctionType, ModuleType
from typing import Any

from quorate._util.introspection import declared_annotations
from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import World
from quorate.kernel.process import roles_of
from quorate.workbench.lint.introspection import is_user_module, looked_up

Place = tuple[type | CodeType, str]
"""Identifies shared state: a role class and an attribute, or a function and an outer variable."""

LARGE = 10_000
"""Collections larger than this are compared by length only."""

_changed: set[Place] = set()
"""The places that have changed while worlds ran in this Python process."""

_NO_FIELD = (
    "{} is a class attribute that changes, so all nodes and runs share it: make it a field by "
    "giving it a type, as in {}: tuple[int, ...] = (), frozenset[str] = frozenset() or "
    "Map[str, int] = Map(); declare a cache as a ClassVar"
)
_SHARED_BY_ROLES = (
    "{} uses {}, which changes and is shared by all nodes and runs: keep the state of a node in "
    "its fields, and use functools.cache for a cache"
)
_SHARED_BY_PROPERTIES = (
    "{!r} must depend only on the state that it is given, but keeps {} across states and runs: "
    "use functools.cache for a cache"
)


@contextmanager
def watch_shared_state(world: World) -> Iterator[None]:
    """Record the shared values, such as global variables, that change within a `with` block.

    Raises UsageError if a class attribute without a type annotation changes, because such an
    attribute looks like a field of an actor but is shared by all nodes.
    """
    before = {place: _snapshot(value) for place, value, _ in _outside_state(world)}
    try:
        yield
    except ProtocolBug:  # shared state may be the reason
        _compare(world, before)
        raise
    _compare(world, before)


def _compare(world: World, before: dict[Place, str]) -> None:
    for place, value, warning in _outside_state(world):
        if before.get(place) != _snapshot(value):
            _changed.add(place)
        if place in _changed and isinstance(place[0], type) and not _is_typed(*place):
            raise UsageError(warning)


def _snapshot(value: Any) -> str:
    """Return a string that changes when the content of a value changes, as far as possible."""
    if isinstance(value, dict | list | set | tuple | frozenset) and len(value) > LARGE:
        return str(len(value))
    try:
        return repr(value)
    except Exception:  # from the __repr__ of any class
        return ""


def _is_typed(kind: Any, name: str) -> bool:
    """Return whether a class attribute has a type annotation, as a ClassVar does."""
    return name in declared_annotations(kind)


def shared_state_warnings(world: World) -> Iterator[str]:
    """Return warnings about shared values, such as global variables, that a run has changed."""
    return (warning for place, _, warning in _outside_state(world) if place in _changed)


def _outside_state(world: World) -> Iterator[tuple[Place, Any, str]]:
    """Yield the shared values that the user's roles and properties use.

    Each value comes with its place, and with the warning to show if the value changes.
    """
    roles = {type(role): None for process in world.processes for role in roles_of(process)}
    for kind in dict.fromkeys(kind for role in roles for kind in role.__mro__):
        for name, value in list(vars(kind).items()) if is_user_module(kind.__module__) else ():
            member = f"{kind.__name__}.{name}"
            if name == "__annotate_func__":  # it refers to the class's namespace
                continue
            if isinstance(value, FunctionType):
                for place, content in _variables(value):
                    yield place, content, _SHARED_BY_ROLES.format(member, place[1])
            elif not name.startswith("__"):
                warning = _NO_FIELD.format(member, name)
                if _is_typed(kind, name):
                    warning = _SHARED_BY_ROLES.format(kind.__name__, name)
                yield (kind, name), value, warning

    for prop in world.properties:
        for place, content in _variables(prop.holds):
            yield place, content, _SHARED_BY_PROPERTIES.format(prop.name, place[1])


def _variables(function: Any) -> Iterator[tuple[Place, Any]]:
    """Yield the global and closure variables of a user's function and of those that it calls."""
    pending = [inspect.unwrap(function)]
    seen = set()
    for candidate in pending:
        if (
            not isinstance(candidate, FunctionType)
            or candidate in seen
            or _is_library_function(candidate)
        ):
            continue
        seen.add(candidate)

        names = looked_up(candidate.__code__, "LOAD_GLOBAL")
        variables = {
            name: candidate.__globals__[name] for name in names if name in candidate.__globals__
        }
        for name, cell in zip(
            candidate.__code__.co_freevars, candidate.__closure__ or (), strict=True
        ):
            with suppress(ValueError):  # the variable has not been assigned yet
                variables[name] = cell.cell_contents

        for name, value in variables.items():
            if callable(value):
                pending.append(value)
            elif not isinstance(value, ModuleType):
                yield (candidate.__code__, name), value


def _is_library_function(function: FunctionType) -> bool:
    """Return whether a function belongs to a library, which may keep a cache, as `re` does."""
    home = function.__module__
    return (
        not is_user_module(home)
        or home.partition(".")[0] in sys.stdlib_module_names
        or "-packages" in function.__code__.co_filename
    )
