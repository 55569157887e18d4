"""Patches of system functions, and the search for copies of them that modules hold."""

from __future__ import annotations

import functools
import sys
import weakref
from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime
from types import BuiltinMethodType, FunctionType, ModuleType, SimpleNamespace
from typing import Any

from quorate.testing.run_state import Simulation

Patch = tuple[Any, str, Any]
"""An object, the name of its attribute, and the new value."""

_FOR_PROGRAMS = ("sched", "timeit", "http.cookies")
"""Standard modules that keep references to clocks, which programs use through them."""

_known_places: weakref.WeakKeyDictionary[ModuleType, list[tuple[Any, str]]] = (
    weakref.WeakKeyDictionary()
)

DATE_METHODS = SimpleNamespace(now=datetime.now, utcnow=datetime.utcnow, today=date.today)
"""A patch of one of these applies to the equal methods that modules hold."""

_method_copies: dict[int, BuiltinMethodType] = {}
"""Those methods, by identity: each access to a class method makes a new object."""
_REAL_DATE_METHODS = frozenset(vars(DATE_METHODS).values())

ASYNCIO_ONLY = (
    "the simulator runs only asyncio programs, so use quorate.AsyncClient, or test blocking code "
    "on real processes with the pytest fixture quorate_store or quorate_cluster"
)
CANNOT_WAIT = (
    f"a thread of a simulated host cannot wait for its event loop or another thread; {ASYNCIO_ONLY}"
)


def dispatch(
    simulation: Simulation, real: Callable[..., Any], simulated: Callable[..., Any]
) -> Any:
    """A function that calls `simulated(process, …)` for programs, and `real(…)` otherwise."""

    def call(*args: Any, **options: Any) -> Any:
        process = simulation.caller()
        return real(*args, **options) if process is None else simulated(process, *args, **options)

    return staticmethod(call)  # `class UTC(Formatter): converter = time.gmtime` needs this


def refusal(simulation: Simulation, real: Callable[..., Any], why: str) -> Any:
    """A function that raises NotImplementedError for programs, and calls `real(…)` otherwise."""

    def call(*args: Any, **options: Any) -> Any:
        process = simulation.caller()
        if process is None:
            return real(*args, **options)
        simulation.queue.note_bypass(process.name, why)  # the program may swallow the error
        raise NotImplementedError(why)

    return call


def stand_in(simulation: Simulation, real: type, new: Callable[..., Any], *also: type) -> Any:
    """A class that calls `new(process, …)` to create objects for programs, and is like `real` in
    all else. Objects of the classes `also` count as its instances."""
    create = dispatch(simulation, real, new)

    class Kind(type):
        def __new__(cls, name: str, bases: tuple[type, ...], body: Any, **options: Any) -> Any:
            # A subclass outlives the run, so it derives from the real class.
            bases = tuple(real if type(base) is Kind else base for base in bases)
            return type(name, bases, body, **options)

        def __call__(cls, *args: Any, **options: Any) -> Any:
            return create(*args, **options)

        def __instancecheck__(cls, each: object) -> bool:
            return isinstance(each, (real, *also))

        def __subclasscheck__(cls, each: type) -> bool:
            return issubclass(each, (real, *also))

    return type.__new__(Kind, real.__name__, (real,), {"__slots__": ()})


def patches_for_copies(calls: list[Patch]) -> list[Patch]:
    """The same replacements for modules that hold the functions themselves, because of
    `from time import monotonic`, `def __init__(self, clock=time.monotonic)` or
    `field(default_factory=time.time)`."""
    modules = {name: module for name, module in list(sys.modules.items()) if _is_searched(name)}
    new = {
        name: list(_places(module))
        for name, module in modules.items()
        # __main__ grows in a notebook.
        if _is(module, ModuleType) and (module not in _known_places or name == "__main__")
    }
    for name, places in new.items():
        _note_method_copies(modules[name], places)
    replacements = _replacements(calls)
    found = []
    for name, module in modules.items():
        own = getattr(module, "__dict__", {})
        if not replacements.keys().isdisjoint(map(id, own.values())):
            found += [
                (module, n, replacements[id(f)]) for n, f in own.items() if id(f) in replacements
            ]
        if _is(module, ModuleType):
            here = [
                (*place, held)
                for place in (new[name] if name in new else _known_places[module])
                if not replacements.keys().isdisjoint(map(id, _each(held := _held(*place))))
            ]
            _known_places.setdefault(module, [(holder, attribute) for holder, attribute, _ in here])
            found += [(holder, name, _replaced(held, replacements)) for holder, name, held in here]
    return found


@functools.cache
def _is_searched(module: str) -> bool:
    standard = module.partition(".")[0] in sys.stdlib_module_names and module not in _FOR_PROGRAMS
    return not standard and not module.startswith("quorate.testing.")


def _replacements(calls: list[Patch]) -> dict[int, Any]:
    """The new function for the identity of each present one."""
    present = [(getattr(holder, name), call) for holder, name, call in calls]
    found = {id(function): call for function, call in present if callable(function)}
    methods = {function: call for function, call in present if type(function) is BuiltinMethodType}
    return found | {at: methods[copy] for at, copy in _method_copies.items() if copy in methods}


def _note_method_copies(module: ModuleType, places: Iterable[tuple[Any, str]]) -> None:
    held = (each for place in places for each in _each(_held(*place)))
    for each in (*vars(module).values(), *held):
        if type(each) is BuiltinMethodType and each in _REAL_DATE_METHODS:
            _method_copies[id(each)] = each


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
