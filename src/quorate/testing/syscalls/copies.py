"""The search for the copies of system functions that modules hold.

Patching `time.monotonic` does not reach `from time import monotonic`,
`def __init__(self, clock=time.monotonic)` or `field(default_factory=time.time)`.
"""

from __future__ import annotations

import dis
import functools
import sys
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import date, datetime
from types import BuiltinMethodType, FunctionType, ModuleType, SimpleNamespace
from typing import Any

from quorate.testing.loaded_modules import are_identical
from quorate.testing.syscalls.patches import Patch

_Place = tuple[Any, str]
"""An object, and the name of its attribute."""

_FOR_PROGRAMS = ("sched", "timeit", "http.cookies")
"""Standard modules that keep references to clocks, which programs use through them."""

DATE_METHODS = SimpleNamespace(now=datetime.now, utcnow=datetime.utcnow, today=date.today)
"""A holder for the date methods. Patching one here also patches the copies that modules hold."""

_REAL_DATE_METHODS = frozenset(vars(DATE_METHODS).values())
_STORE_GLOBAL = dis.opmap["STORE_GLOBAL"]


class _CopyIndex:
    """An index of where modules hold functions, so that a run need not scan every imported module.

    A module is indexed once, and again when the number of its variables changes. A search reads all
    variables of the project's programs. In other modules, it reads only the watched places: those
    that have held a patched function, and variables that are likely to be assigned later.
    """

    def __init__(self) -> None:
        self._entries: dict[str, Any] = {}  # a copy of `sys.modules` from the last search
        self._values_of_main: list[Any] = []
        # These three have the same keys in the same order: the identities of the modules.
        self._modules: dict[int, Any] = {}
        self._variables: dict[int, Mapping[str, Any]] = {}
        self._sizes: dict[int, int] = {}
        # All functions are indexed, by identity, because the set of patched ones varies: a test
        # may have mocked `time.time` at the time when a module is indexed.
        self._places: defaultdict[int, list[_Place]] = defaultdict(list)
        self._watched_variables: dict[tuple[int, str], Mapping[str, Any]] = {}
        self._watched_attributes: dict[tuple[int, str], _Place] = {}
        # Each access to a class method, such as `datetime.now`, makes a new object.
        self._method_copies: dict[int, BuiltinMethodType] = {}

    def patches_for_copies(self, calls: list[Patch], programs: list[ModuleType]) -> list[Patch]:
        """Return additional patches for the copies of the functions that `calls` replaces.

        A module gets such a copy from a statement like `from time import monotonic`.
        """
        self._update()
        replacements = self._replacements(calls)
        patched = replacements.keys()

        for function in patched:
            for place in self._places.pop(function, ()):
                self._watch(*place)
        for module in programs:
            variables = self._variables.get(id(module), {})
            if not patched.isdisjoint(map(id, variables.values())):
                for name, value in list(variables.items()):
                    if id(value) in patched:
                        self._watch(module, name)

        return [
            (self._modules[key], name, replacements[id(value)])
            for (key, name), variables in self._watched_variables.items()
            if id(value := variables.get(name)) in patched
        ] + [
            (*place, _replaced(held, replacements))
            for place in self._watched_attributes.values()
            if not patched.isdisjoint(map(id, _values(held := _held(*place))))
        ]

    def _update(self) -> None:
        sizes = list(map(len, self._variables.values()))
        if sizes != list(self._sizes.values()):
            for (key, indexed), size in zip(list(self._sizes.items()), sizes, strict=True):
                if size != indexed:
                    self._add(self._modules[key])

        if not are_identical(self._entries.values(), list(sys.modules.values())):
            self._entries = sys.modules.copy()
            for name, module in self._entries.items():
                if id(module) not in self._modules and _is_searched(name):
                    self._add(module)

        main = sys.modules.get("__main__")  # a notebook redefines its functions
        values = list(getattr(main, "__dict__", {}).values())
        if not are_identical(self._values_of_main, values):
            self._values_of_main = values
            self._add(main)

    def _add(self, module: Any) -> None:
        variables = getattr(module, "__dict__", {})
        self._modules[id(module)] = module
        self._variables[id(module)] = variables
        self._sizes[id(module)] = len(variables)

        # A library may copy a function on first use, as in `global _clock; _clock = time.time`.
        # If a run left its replacement there, all later runs would read the real clock through
        # it. So placeholders are watched, and the variables of functions that assign globals.
        for name, value in list(variables.items()):
            if callable(value):
                self._note(value, (module, name))
            elif value is None and not name.startswith("__"):
                self._watch(module, name)

        for member in _members(module) if _has_type(module, ModuleType) else ():
            if _has_type(member, FunctionType) and _STORE_GLOBAL in member.__code__.co_code[::2]:
                for name in variables.keys() & member.__code__.co_names:
                    self._watch(module, name)
            for place, function in _functions_in(member):
                self._note(function, place)

    def _note(self, function: Any, place: _Place) -> None:
        self._places[id(function)].append(place)
        if type(function) is BuiltinMethodType and function in _REAL_DATE_METHODS:
            self._method_copies[id(function)] = function

    def _watch(self, holder: Any, name: str) -> None:
        if id(holder) in self._modules:
            self._watched_variables[id(holder), name] = self._variables[id(holder)]
        else:
            self._watched_attributes[id(holder), name] = holder, name

    def _replacements(self, calls: list[Patch]) -> dict[int, Any]:
        """Map the id of each function that `calls` replaces to its replacement."""
        present = [(getattr(holder, name), call) for holder, name, call in calls]
        found = {id(function): call for function, call in present if callable(function)}
        methods = {
            function: call for function, call in present if type(function) is BuiltinMethodType
        }
        copies = self._method_copies.items()
        return found | {key: methods[copy] for key, copy in copies if copy in methods}


patches_for_copies = _CopyIndex().patches_for_copies


@functools.cache
def _is_searched(module: str) -> bool:
    standard = module.partition(".")[0] in sys.stdlib_module_names and module not in _FOR_PROGRAMS
    return not standard and not module.startswith("quorate.testing.")


def _members(module: ModuleType) -> Iterator[Any]:
    """Yield the functions, classes and objects that a module defines, and its classes' members."""
    todo = list(vars(module).values())
    seen = set[int]()
    while todo:
        member = _unwrap_method(todo.pop())
        if id(member) not in seen and getattr(member, "__module__", None) == module.__name__:
            seen.add(id(member))
            yield member
            todo += vars(member).values() if _has_type(member, type) else ()


def _functions_in(member: Any) -> Iterator[tuple[_Place, Any]]:
    """Yield each callable that `member` holds, with its place.

    A function holds callables in its defaults and its closure, and an object in its attributes.
    """
    if _has_type(member, FunctionType):
        places: list[_Place] = [
            (member, name) for name in ("__defaults__", "__kwdefaults__") if getattr(member, name)
        ]
        places += [(cell, "cell_contents") for cell in member.__closure__ or ()]
        for place in places:
            yield from ((place, value) for value in _values(_held(*place)) if _is_call(value))
    elif _has_type(member, type) or vars(object)["__setattr__"] is type(member).__setattr__:
        for name, attribute in list(getattr(member, "__dict__", {}).items()):
            if not _has_type(value := _unwrap_method(attribute), FunctionType) and _is_call(value):
                yield (member, name), value


def _has_type(value: object, cls: type) -> bool:
    """Test the type of a value without reading its `__class__`, as `isinstance` would.

    cffi libraries give a misleading `__class__`, and reading it would load lazy objects such as
    Django's settings.
    """
    return issubclass(type(value), cls)


def _unwrap_method(value: Any) -> Any:
    """Unwrap a static method or a class method. Any other value is returned unchanged."""
    return value.__func__ if type(value) in (staticmethod, classmethod) else value


def _is_call(value: object) -> bool:
    return callable(value) and not _has_type(value, type)


def _held(holder: Any, attribute: str) -> Any:
    if _has_type(holder, type):
        return _unwrap_method(vars(holder).get(attribute))  # not bound, as instances see it
    return getattr(holder, attribute, None) if attribute != "cell_contents" else _content(holder)


def _content(cell: Any) -> Any:
    try:
        return cell.cell_contents
    except ValueError:  # the cell is empty
        return None


def _values(held: Any) -> Any:
    """Return the values in `held` if it is a dict or a tuple, and otherwise `(held,)`."""
    return held.values() if type(held) is dict else held if type(held) is tuple else (held,)


def _replaced(held: Any, replacements: dict[int, Any]) -> Any:
    if type(held) is dict:
        return {name: replacements.get(id(value), value) for name, value in held.items()}
    if type(held) is tuple:
        return tuple(replacements.get(id(value), value) for value in held)
    return replacements[id(held)]
