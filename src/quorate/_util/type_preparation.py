"""Makes the first use of a type by msgspec safe among threads.

When msgspec first decodes a struct, a dataclass, a named tuple or a TypedDict, it attaches an empty
table to the class, and then fills in the type of each field. Filling it in runs Python code, so
another thread can find the unfinished table. If that thread decodes with it, the process dies of
SIGSEGV. Building a decoder on import is no remedy, because threads also import modules.

So each type that is given to msgspec passes through `prepared`. A test in `tests/meta` checks that.
"""

import _thread
import functools
from collections.abc import Callable
from typing import Any

import msgspec

from quorate._util.fork import PerProcess, register_at_fork
from quorate._util.introspection import reveal_types_within

REMEMBERED_TYPES_MAX = 1024
"""A program may create classes without end. A type that was forgotten is just prepared again."""

_mutexes = PerProcess[Any]()


def prepared[T](annotation: T) -> T:
    """Return a type once msgspec has finished its tables, and those of all types within it.

    Raises TypeError if msgspec does not support the type.
    """
    try:
        return _prepare_once(annotation)  # type: ignore[no-any-return]
    except TypeError:  # the metadata of an `Annotated` type need not be hashable
        pass
    return _prepare(annotation)


def _prepare[T](annotation: T) -> T:
    # All types share one mutex, because two different types can contain the same class.
    # A thread may wait here in the middle of an import. That cannot deadlock, because the holder
    # only evaluates annotations, and imports no module that prepares a type.
    with _mutex():
        reveal_types_within(annotation)
        msgspec.msgpack.Decoder(annotation)
    return annotation


_prepare_once: Callable[[Any], Any] = functools.lru_cache(REMEMBERED_TYPES_MAX)(_prepare)


def _mutex() -> Any:
    # gevent does not patch this class, so the mutex works among the threads of the system.
    return _mutexes.get_or_create(_thread.RLock)  # type: ignore[attr-defined, unused-ignore]


# A fork waits for a preparation in another thread. The child does not inherit that thread, so
# its copy of the table would stay unfinished, and its first use of the type would crash.
register_at_fork(before=lambda: _mutex().acquire(), after_in_parent=lambda: _mutex().release())
