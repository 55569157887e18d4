"""Runs callbacks at exit, after the `atexit` handlers of the program.

Python runs those handlers in the reverse order of their registration, so `import quorate` loads
this module. If a handler were registered only with the first lock, it would release that lock while
an earlier handler of the program had yet to save the data that the lock protects.
"""

import atexit
import sys

TYPE_CHECKING = False  # importing typing would take longer than all of `import quorate`
if TYPE_CHECKING:
    from collections.abc import Callable

_callbacks: list[Callable[[], None]] = []


def register(callback: Callable[[], None]) -> None:
    """Call `callback` at exit, after the callbacks that were registered before it."""
    _callbacks.append(callback)
    # A forked child of multiprocessing runs `atexit` handlers, but discards the inherited ones,
    # including `_run`. The finalizers of multiprocessing run after those handlers.
    if "multiprocessing.util" in sys.modules:
        from multiprocessing import parent_process, util

        if parent_process() is not None:
            util.Finalize(None, _run, exitpriority=-1)


@atexit.register
def _run() -> None:
    while _callbacks:
        _callbacks.pop(0)()
