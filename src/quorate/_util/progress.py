"""The progress of long operations. `progress_display` shows it on a terminal."""

import time
from collections.abc import Callable

OnProgress = Callable[[str, int, int], None]
"""Called with the name of the current step, how much of it is done, and how much there is."""

LINE_INTERVAL_S = 10.0
"""The minimum time between two lines of progress in a log, and before the first."""


def no_progress(step: str, done: int, total: int) -> None:
    """Ignore the progress."""


def percent(done: int, total: int) -> int:
    """Return how much is done, rounded down. An empty step is complete."""
    return 100 * done // total if total else 100


def progress_lines(write: Callable[[str], object]) -> OnProgress:
    """Return a callback that writes a line every LINE_INTERVAL_S; none for a short operation."""
    written = time.monotonic()

    def show(step: str, done: int, total: int) -> None:
        nonlocal written
        if time.monotonic() - written >= LINE_INTERVAL_S:
            written = time.monotonic()
            write(f"{step}: {percent(done, total)}%")

    return show
