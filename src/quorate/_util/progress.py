"""The progress of long operations, and its display on stderr."""

from __future__ import annotations

import contextlib
import sys
import time
from collections.abc import Callable, Iterator

from quorate._util.escaping import escaped, unescaped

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


@contextlib.contextmanager
def progress_on_stderr() -> Iterator[OnProgress]:
    """Yield a callback that shows a temporary bar on a terminal, and otherwise writes lines."""
    if not sys.stderr.isatty():
        yield progress_lines(lambda line: print(line, file=sys.stderr))
        return
    from rich.console import Console  # slow to import
    from rich.markup import escape
    from rich.progress import Progress

    console = Console(file=unescaped(sys.stderr))
    # If rich redirected stderr, it would interpret the escape sequences in warnings.
    with Progress(
        console=console, transient=True, redirect_stdout=False, redirect_stderr=False
    ) as bar:
        task = bar.add_task("starting", total=None)

        def show(step: str, done: int, total: int) -> None:
            step = escape(escaped(step))
            if step != bar.tasks[0].description:  # each step has its own estimate of the time
                bar.reset(task, description=step, total=total, completed=done)
            bar.update(task, total=total, completed=done)

        yield show
