"""The search for the fewest random faults with which a seed still fails."""

import re
import sys
import time
import traceback
from collections.abc import Callable

from support.simulator.event_queue import SimulationError
from support.simulator.single_run import SeedRun

__tracebackhide__ = True  # pytest shows the user's code only
SHRINK_RUNS_MAX = 60
SHRINK_S = 120.0  # a program that blocks is found only after BLOCKED_S
_FRAMEWORK_MODULES = sys.stdlib_module_names | {"quorate"}


def shrink[T](
    rerun: Callable[..., SeedRun[T]], run: SeedRun[T], only: frozenset[int] | None
) -> tuple[SeedRun[T], frozenset[int]]:
    """Find a run that fails in the same way with as few random faults as possible."""
    kept = frozenset(fault.number for fault in run.faults)
    if only is not None:
        return run, only & kept

    size = max(len(kept) // 2, 1)
    runs = 0
    until = time.monotonic() + SHRINK_S
    while kept and runs < SHRINK_RUNS_MAX:
        before = kept
        order = sorted(kept, reverse=True)
        for start in range(0, len(order), size):
            if time.monotonic() > until:
                return run, kept
            fewer = kept - set(order[start : start + size])
            runs = runs + 1
            smaller = rerun(fewer)
            if _signature(smaller.error) == _signature(run.error):
                run = smaller
                kept = fewer
        if size == 1 and kept == before:
            break
        size = max(size // 2, 1)
    return run, kept


def _signature(error: BaseException | None) -> object:
    """Return a key for deciding whether two runs failed in the same way.

    The key is normally the type of the error and the innermost line of user code in its traceback.
    """
    if isinstance(error, SimulationError):
        if error.__cause__ is None:  # the scenario timed out, or a program blocked its event loop
            return re.sub(r"[\d.]+", "", str(error))
        error = error.__cause__
    while isinstance(error, BaseExceptionGroup):  # otherwise all errors from a TaskGroup look alike
        error = error.exceptions[0]

    trace = None if error is None else error.__traceback__
    lines = [
        (frame.f_code.co_filename, line)
        for frame, line in traceback.walk_tb(trace)
        if frame.f_globals.get("__name__", "").partition(".")[0] not in _FRAMEWORK_MODULES
        and not frame.f_globals.get("__name__", "").startswith(f"{__package__}.")
    ]
    return type(error), lines[-1:]
