"""Finds out whether a default or a migration would give another process a different result.

Two runs in a row reveal most random values, but neither today's date nor the toss of a coin. So the
first run is also observed for calls of the clock and of the sources of randomness.
"""

import contextlib
import functools
import inspect
import os
import random
import sys
import threading
import time
from collections.abc import Callable, Iterator
from types import BuiltinFunctionType, FrameType, FunctionType, MethodDescriptorType, MethodType
from typing import Any

from quorate._util.interrupts import is_interruption
from quorate.recipes.codec.factories import has_init_hook
from quorate.recipes.objects.schema.definition import ObjectDefinition

_CLOCKS = frozenset({"now", "utcnow", "today"})
"""The names under which `datetime`, and the libraries that wrap or imitate it, tell the time."""
_SOURCES = frozenset({
    ("time", "time"), ("time", "time_ns"), ("time", "clock_gettime"), ("time", "clock_gettime_ns"),
    (os.name, "urandom"), (os.name, "getpid"), (os.name, "uname"), ("_socket", "gethostname"),
})  # fmt: skip
_GENERATOR = random._inst
"""The generator behind the functions of the module `random`. Any other may have a fixed seed."""
_CONVERSIONS = frozenset({"gmtime", "localtime", "ctime", "asctime"})
"""These functions of the module `time` read the clock if they get no argument."""
_TUPLE_MAKERS = frozenset({"gmtime", "localtime", "strptime", "timetuple", "utctimetuple"})
_REPORTERS = frozenset({"importlib", "logging", "loguru", "rich", "structlog", "tqdm", "warnings"})
"""The packages whose use of the clock does not reach the data."""
_ROUTINES = BuiltinFunctionType, FunctionType, MethodType, MethodDescriptorType
_TOOL_IDS = 4, 3, 5, 2
"""The ids of `sys.monitoring` that no debugger or tool for coverage expects to be free."""


class Observer:
    """Notes whether the code of one thread asks for the time, the host, or a random number.

    Attributes:
        has_seen_source: Whether it has done so during `run`.
    """

    def __init__(self) -> None:
        self.has_seen_source = False
        self._thread = threading.get_ident()
        self._has_time_tuple = False

    def run[T](self, function: Callable[[], T]) -> T:
        """Call a function, observe what it calls, and return its result."""
        with _monitoring_calls(self._on_call):
            return function()

    def _on_call(self, _code: object, _offset: int, function: Any, first: object) -> None:
        if threading.get_ident() == self._thread and self._is_source(function, first):
            self.has_seen_source |= not _is_incidental(inspect.currentframe())

    def _is_source(self, function: Any, first: object) -> bool:
        if function is time.time or first is _GENERATOR:  # a test may have replaced the clock
            return True
        if type(function) not in _ROUTINES:  # asking any other object for its name may run code
            return False
        module, name = getattr(function, "__module__", None), getattr(function, "__name__", "")
        self._has_time_tuple |= name in _TUPLE_MAKERS
        if module == "time" and name == "strftime":  # only its first argument can be seen
            return not self._has_time_tuple
        if module == "time" and name in _CONVERSIONS:
            return first is sys.monitoring.MISSING or first is None
        is_random = getattr(function, "__self__", None) is _GENERATOR
        return is_random or name in _CLOCKS or (module, name) in _SOURCES


def _is_incidental(frame: FrameType | None) -> bool:
    """Check whether a call is made for a log, a progress bar, an import or a finalizer."""
    # A script on a branch has an unfinished migration that writes to the log. If the timestamp of
    # that message counted, a read would commit the migration, and lock the running release out.
    while frame is not None and frame.f_code is not Observer.run.__code__:
        package = str(frame.f_globals.get("__name__")).partition(".")[0]
        if package in _REPORTERS or is_interruption(frame):
            return True
        frame = frame.f_back
    return False


@contextlib.contextmanager
def _monitoring_calls(callback: Callable[..., None]) -> Iterator[None]:
    """Report all calls. If other tools have taken every id, two runs are the only evidence."""
    monitoring = sys.monitoring
    with contextlib.ExitStack() as stack:
        for tool in _TOOL_IDS:
            with contextlib.suppress(ValueError):
                monitoring.use_tool_id(tool, "quorate")
                stack.callback(monitoring.free_tool_id, tool)
                monitoring.register_callback(tool, monitoring.events.CALL, callback)
                monitoring.set_events(tool, monitoring.events.CALL)
                break
        yield


def varies(compute: Callable[[], object]) -> bool:
    """Check whether a function is random or reads the clock. It runs once or twice."""
    observer = Observer()
    first = observer.run(compute)
    return observer.has_seen_source or first != compute()


@functools.lru_cache(1024)
def default_varies(definition: ObjectDefinition, name: str) -> bool:
    """Check whether the declared default of one of the class's own fields varies."""
    is_constant = definition.constant_defaults[name] is not None
    return not is_constant and varies(lambda: definition.declared_defaults([name]))


@functools.lru_cache(256)
def varying_initial_fields(definition: ObjectDefinition) -> frozenset[str]:
    """Return the names of the fields whose values vary in a new object."""
    varying = {name for name in definition.fields if default_varies(definition, name)}
    if has_init_hook(definition.cls) or None in definition.constant_defaults.values():
        observer, declared = Observer(), definition.declared_defaults()
        first, second = observer.run(definition.defaults), definition.defaults()
        expected = declared if observer.has_seen_source else second
        varying.update(name for name in first if first[name] != expected.get(name))
    return frozenset(varying)
