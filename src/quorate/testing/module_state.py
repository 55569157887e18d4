"""Restores module variables after each run, because all simulated processes share them."""

from __future__ import annotations

import contextlib
import functools
import traceback
import warnings
from asyncio.mixins import _LoopBoundMixin
from collections import Counter, OrderedDict, defaultdict, deque
from collections.abc import Callable, Collection, Iterator
from functools import partial
from types import FunctionType, ModuleType
from typing import Any

from quorate.testing.event_queue import WorldEvent
from quorate.testing.loaded_modules import LoadedModules, are_identical

_MAPPINGS = (dict, defaultdict, OrderedDict, Counter)
_CONTAINERS = (*_MAPPINGS, list, set, deque)
_WITHOUT_PARTS = frozenset(
    map(id, (FunctionType, ModuleType, type, str, int, float, tuple, type(None)))
)
"""The ids of common types whose values need not be searched for mutable containers.

Types are compared by id, because a metaclass can make a type unhashable.
"""


@contextlib.contextmanager
def restored(scenario: Callable[..., Any], events: list[WorldEvent]) -> Iterator[Snapshot]:
    """Undo the changes that a `with` block makes to the variables of the project's modules.

    Test modules are excluded, because they may collect results in their variables. Also, a large
    project has so many test modules that saving them would take longer than a run.

    Warns if a variable changed and several processes ran, because real processes do not share
    variables.
    """
    while isinstance(scenario, partial):
        scenario = scenario.func
    tests = {frame.f_globals.get("__name__") for frame, _ in traceback.walk_stack(None)}
    tests.add(getattr(scenario, "__module__", None))
    snapshot = Snapshot(tests)
    try:
        yield snapshot
    finally:
        changed = snapshot.restore()

    if changed and [event.what for event in events].count("starts") > 1:
        text = "simulated processes share module variables, but real processes do not"
        warnings.warn(f"{text}: {', '.join(changed)}", stacklevel=2)


class Snapshot:
    """The variables of the project's modules, except test files and those named in `skipped`."""

    def __init__(self, skipped: Collection[str | None]) -> None:
        self._skipped = skipped
        self._modules: dict[str, _Module] = {}
        self._add_new_modules()

    def _add_new_modules(self) -> None:
        loaded = LoadedModules.current()
        for name, module in loaded.programs.items():
            if name not in self._skipped and name not in self._modules:
                self._modules[name] = _Module(module, loaded.own)

    @contextlib.contextmanager
    def importing(self) -> Iterator[None]:
        """Include the effects of an import in the snapshot, so that they are not undone.

        These effects are the new modules, and the changes to containers in other modules, such as a
        registry.
        """
        contents = [content for module in self._modules.values() for content in module.contents]
        before = [_content(part) for _, part, _ in contents]
        yield
        for (_, part, saved), content in zip(contents, before, strict=True):
            if not are_identical(_content(part), content):
                saved[:] = _content(part)
        self._add_new_modules()

    def restore(self) -> list[str]:
        """Restore the variables that have changed, and return their names."""
        return [name for module in self._modules.values() for name in module.restore()]


class _Module:
    """A snapshot of a module's variables."""

    def __init__(self, module: ModuleType, own: Collection[str]) -> None:
        self._module = module
        self._variables = dict(vars(module))
        held = [
            value
            for name, value in self._variables.items()
            if id(type(value)) not in _WITHOUT_PARTS and name != "__builtins__"
        ]
        self.contents = [
            (value, part, _content(part)) for value in held for part in _parts(value, own)
        ]
        caches = [value for value in held if type(value) is functools._lru_cache_wrapper]
        caches = [cache for cache in caches if cache.__module__ in own]  # not those of libraries
        self._caches = [(cache, cache.cache_info().misses) for cache in caches]

    def restore(self) -> Iterator[str]:
        """Restore the variables that have changed, and yield their names."""
        for cache, misses in self._caches:
            if cache.cache_info().misses != misses:
                cache.cache_clear()

        filled = set()
        for value, part, content in self.contents:
            if not are_identical(_content(part), content) and not _is_of_library(value):
                filled.add(id(value))
                _refill(part, content)

        now = vars(self._module)
        if filled or not are_identical(now.values(), self._variables.values()):
            for name, value in self._variables.items():
                if not name.startswith("__") and (
                    now.get(name) is not value or id(value) in filled
                ):
                    now[name] = value
                    yield f"{self._module.__name__}.{name}"


def _parts(value: Any, own: Collection[str]) -> Iterator[Any]:
    """Yield the mutable containers that belong to the value of a variable.

    They include the attribute dicts of the project's own objects. They also include those of
    asyncio's locks and queues, which remember the first event loop that waited for them.
    """
    todo = [value]
    seen = set[int]()
    while todo:
        candidate = todo.pop()
        if issubclass(type(candidate), _LoopBoundMixin) or type(candidate).__module__ in own:
            candidate = getattr(candidate, "__dict__", None)
            if type(candidate) is dict and id(candidate) not in seen:
                todo += candidate.values()
        if type(candidate) in _CONTAINERS and id(candidate) not in seen:
            seen.add(id(candidate))
            yield candidate


def _content(value: Any) -> list[Any]:
    if type(value) in _MAPPINGS:
        return [*value.keys(), *value.values()]
    return list(value) if type(value) in _CONTAINERS else []


def _is_of_library(value: Any) -> bool:
    """Return whether a library's module also holds `value`. A library's state is not restored."""
    others = map(vars, LoadedModules.current().libraries)
    return any(value is member for held in others for member in list(held.values()))


def _refill(value: Any, content: list[Any]) -> None:
    value.clear()
    half = len(content) // 2
    if type(value) in _MAPPINGS:
        # `Counter.update` would count the pairs themselves, so the content must be a mapping.
        value.update(dict(zip(content[:half], content[half:], strict=True)))
    else:
        (value.update if type(value) is set else value.extend)(content)
