"""Detects the end of a `with` block whose `__exit__` was interrupted or skipped.

A signal handler can raise before the first instruction of `__exit__`, where no `try` can catch the
exception. However, a `with` statement looks up `__exit__` before it calls `__enter__`, and holds
the only reference to the result until the block has ended. A weak reference reports that moment.

See docs/design/clients-and-failover.md#an-interrupt-is-safe-at-any-point.
"""

import functools
import opcode
import sys
import weakref
from collections.abc import Callable
from typing import Any, cast

from quorate._util.fork import this_process

Exit = Callable[..., None]

_LOOKUP_OPCODE = opcode.opmap["LOAD_SPECIAL"]
"""The instruction with which a `with` statement looks up `__exit__`."""
_ENTER_DISTANCE_MAX = 16
"""The most bytes of bytecode between that instruction and the call of `__enter__`."""

_starting: dict[int, tuple[int, WithStatement]] = {}
"""The statements that are about to call `__enter__`, with their offsets, by the ids of frames."""


class WithStatement:
    """One execution of a `with` statement."""

    _reference: weakref.ref[Exit]

    def __init__(self) -> None:
        self._on_exit: Exit | None = None

    def guard(self, on_exit: Exit, clean_up: Callable[[], object]) -> None:
        """Set the functions that end the block.

        Args:
            on_exit: Is called in place of the context manager's `__exit__`.
            clean_up: Is called after the block, unless `on_exit` has returned. It must not block.
        """
        process = this_process()

        def on_end(_reference: object) -> None:
            if process.is_current:  # a fork discards the frames of all other threads
                clean_up()

        self._on_exit = on_exit
        self._reference = weakref.ref(cast("Exit", self._reference()), on_end)

    def new_exit(self, method: Exit) -> Exit:
        """Return the `__exit__` that only this statement refers to."""
        # A `partial` has no frame, so a traceback that the program keeps cannot keep it alive.
        function = functools.partial(self._exit, method)
        self._reference = weakref.ref(function)
        return function

    def _exit(self, method: Exit, *error: object) -> None:
        (self._on_exit or method)(*error)
        # Python ignores exceptions in the callback of a weak reference. If the callback also ran
        # after a normal exit, it would swallow any interrupt that arrived at that moment.
        del self._reference


class _GuardedExit:
    def __init__(self, method: Exit) -> None:
        self._method = method

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        method = self._method.__get__(instance, owner)
        frame = sys._getframe(1)
        # Only a `with` statement is known to keep the result for as long as its block runs. Other
        # code may look `__exit__` up, enter by hand, and drop the result. If that counted as the
        # end of the block, a lock would pass to the next waiter while it was still in use.
        if frame.f_code.co_code[frame.f_lasti] != _LOOKUP_OPCODE:
            return method
        statement = WithStatement()
        _starting[id(frame)] = frame.f_lasti, statement
        return statement.new_exit(method)


def guarded_exit[E: Exit](method: E) -> E:
    """Decorate `__exit__`, so that `__enter__` of the same class can use `calling_statement`."""
    return cast("E", _GuardedExit(method))


def calling_statement() -> WithStatement | None:
    """In `__enter__`, return the `with` statement that is calling; None for any other caller."""
    frame = sys._getframe(1).f_back
    offset, statement = _starting.pop(id(frame), (0, None))
    # An interrupt may have kept an earlier statement from calling `__enter__`. A block that is
    # entered by hand must not be tied to that statement, which has already ended.
    if frame is None or not 0 <= frame.f_lasti - offset <= _ENTER_DISTANCE_MAX:
        return None
    return statement if frame.f_code.co_code[offset] == _LOOKUP_OPCODE else None
