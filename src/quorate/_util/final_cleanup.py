"""Runs callbacks at exit, after the `atexit` handlers of the program.

Python runs those handlers in the reverse order of their registration, so `import quorate` loads
this module. If a handler were registered only with the first lock, it would release that lock while
an earlier handler of the program had yet to save the data that the lock protects.
"""

from __future__ import annotations

import atexit

TYPE_CHECKING = False  # importing typing would take longer than all of `import quorate`
if TYPE_CHECKING:
    from collections.abc import Callable

_callbacks: list[Callable[[], None]] = []


def register(callback: Callable[[], None]) -> None:
    """Call `callback` at exit, after the callbacks that were registered before it."""
    _callbacks.append(callback)


@atexit.register
def _run() -> None:
    for callback in _callbacks:
        callback()
