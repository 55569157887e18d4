"""Patches of system functions, and the search for copies of them that modules hold."""

from __future__ import annotations

import sys
import weakref
from collections.abc import Callable, Iterable, Iterator
from types import FunctionType, ModuleType
from typing import Any

from quorate.testing.simulation import Simulation

Patch = tuple[Any, str, Any]
"""An object, the name of its attribute, and the new value."""

_FOR_PROGRAMS = ("sched", "timeit", "http.cookies")
"""Standard modules that keep references to clocks, which programs use through them."""

_known_places: weakref.WeakKeyDictionary[ModuleType, list[tuple[Any, str]]] = (
    weakref.WeakKeyDictionary()
)

CANNOT_WAIT = "a thread of a simulated host cannot wait for its event loop or another thread"


def dispatch(
    simulation: Simulation, real: Callable[..., Any], simulated: Callable[..., Any]
) -> Any:
    """A function that calls `simulated(process, …)` for programs, and `real(…)` otherwise."""

    def call(*args: Any, **options: Any) -> Any:
        process = simulation.caller()
        return real(*args, **options) if process is None else simulated(process, *args, **options)

    return staticmethod(call)  # `class UTC(Formatter): converter = time.gmtime` needs this


def patches_for_copies(calls: list[Patch]) -> list[Patch]:
    """The same replacements for modules that hold the functions themselves, because of
    `from time import monotonic`, `def __init__(self, clock=time.monotonic)` or
    `field(default_factory=time.time)`."""
    present = ((getattr(module, name), call) for module, name, call in calls)
    replacements = {id(function): call for function, call in present if callable(function)}
    found = []
    for name, module in list(sys.modules.items()):
        standard = name.partition(".")[0] in sys.stdlib_module_names and name not in _FOR_PROGRAMS
        if standard or name.startswith("quorate.testing."):
            continue
        own = getattr(module, "__dict__", {})
        if not replacements.keys().isdisjoint(map(id, own.values())):
            found += [
                (module, n, replacements[id(f)]) for n, f in own.items() if id(f) in replacements
            ]
        if _is(module, ModuleType):
            known: Iterable[tuple[Any, str]] = _known_places.get(module, ())
            if module not in _known_places or name == "__main__":  # it grows in a notebook
                known = _places(module)
            here = [
                (*place, held)
                for place in known
                if not replacements.keys().isdisjoint(map(id, _each(held := _held(*place))))
            ]
            _known_places.setdefault(module, [(holder, attribute) for holder, attribute, _ in here])
            found += [(holder, name, _replaced(held, replacements)) for holder, name, held in here]
    return found


def _places(module: ModuleType) -> Iterator[tuple[Any, str]]:
    """The places where the functions, classes and objects of a module hold functions."""
    todo = list(vars(module).values())
    seen = set[int]()
    while todo:
        one = _bare(todo.pop())
        if id(one) in seen or getattr(one, "__module__", None) != module.__name__:
            continue
        seen.add(id(one))
        if _is(one, FunctionType):
            slots: list[tuple[Any, str]] = [(one, "__defaults__"), (one, "__kwdefaults__")]
            slots += [(cell, "cell_contents") for cell in one.__closure__ or ()]
            yield from (slot for slot in slots if any(map(_is_call, _each(_held(*slot)))))
        elif _is(one, type) or vars(object)["__setattr__"] is type(one).__setattr__:
            own = {name: _bare(value) for name, value in getattr(one, "__dict__", {}).items()}
            yield from (
                (one, name)
                for name, value in own.items()
                if _is_call(value) and not _is(value, FunctionType)
            )
            todo += own.values() if _is(one, type) else ()


def _is(value: object, kind: type) -> bool:
    """Like isinstance, which cffi libraries can mislead, and which would load lazy objects such as
    Django's settings."""
    return issubclass(type(value), kind)


def _bare(value: Any) -> Any:
    """The function inside a static method or a class method."""
    return value.__func__ if type(value) in (staticmethod, classmethod) else value


def _is_call(value: object) -> bool:
    return callable(value) and not _is(value, type)


def _held(holder: Any, attribute: str) -> Any:
    if _is(holder, type):
        return _bare(vars(holder).get(attribute))  # not bound, as instances see it
    return getattr(holder, attribute, None) if attribute != "cell_contents" else _content(holder)


def _content(cell: Any) -> Any:
    try:
        return cell.cell_contents
    except ValueError:  # the cell is empty
        return None


def _each(held: Any) -> Any:
    """The values in a dict or tuple of defaults, or the single value."""
    return held.values() if type(held) is dict else held if type(held) is tuple else (held,)


def _replaced(held: Any, replacements: dict[int, Any]) -> Any:
    if type(held) is dict:
        return {name: replacements.get(id(value), value) for name, value in held.items()}
    if type(held) is tuple:
        return tuple(replacements.get(id(value), value) for value in held)
    return replacements[id(held)]
