"""Raises an exception at each point of a function in turn, as a signal handler could."""

import gc
import itertools
import opcode
import sys
from collections.abc import Callable, Iterator
from types import FrameType
from typing import NoReturn

_LOAD_ENTER = bytes([opcode.opmap["LOAD_SPECIAL"], 0])


class TimeLimit(TimeoutError, ValueError):
    """An interrupt. Its base classes are the ones that Quorate is most likely to catch."""


def raise_time_limit(*_: object) -> NoReturn:
    """Raise an interrupt here, from a function that looks like a signal handler."""

    def handler(_frame: FrameType) -> NoReturn:
        raise TimeLimit

    handler(sys._getframe())


def interrupt_everywhere(action: Callable[[], object]) -> Iterator[TimeLimit]:
    """Run an action once for each point, and yield after checking that it raised the interrupt.

    The points are those at which Python runs signal handlers, apart from the end of a loop's body:
    the start of each function, and the return from each built-in function, except for the
    `__enter__` of a `with` statement. `test_signal_points.py` checks this with real signals.
    """
    for point in itertools.count():
        interrupt = _interrupt_at(point, action)
        if interrupt is None:
            assert point > 0
            return
        yield interrupt  # its traceback stays alive, as in a notebook


def _interrupt_at(point: int, action: Callable[[], object]) -> TimeLimit | None:
    interrupt, points = TimeLimit(point), itertools.count()

    def handler(frame: FrameType, event: str, _argument: object) -> None:
        # Closing a generator counts as a call, too, but runs no signal handlers.
        is_start = event == "call" and frame.f_code.co_code[frame.f_lasti] == opcode.opmap["RESUME"]
        is_return = event == "c_return" and not _is_entering(frame)
        if (is_start or is_return) and next(points) == point:
            raise interrupt

    # Python would ignore an interrupt in an unrelated finalizer, or in a callback of Hypothesis.
    callbacks, gc.callbacks[:] = gc.callbacks[:], []
    gc.collect(0)
    gc.disable()
    try:
        sys.setprofile(handler)
        action()
    except TimeLimit:
        return interrupt
    finally:
        sys.setprofile(None)
        gc.enable()
        gc.callbacks[:] = callbacks
    if interrupt.__traceback__ is not None:
        raise AssertionError("the interrupt was swallowed") from interrupt
    return None


def _is_entering(frame: FrameType) -> bool:
    """Check whether the current instruction is the call of `__enter__` by a `with` statement."""
    return frame.f_code.co_code[frame.f_lasti - 2 : frame.f_lasti] == _LOAD_ENTER
