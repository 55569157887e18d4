"""Shows progress on stderr: a bar if the total is known, and otherwise one line of text."""

import sys
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import closing, contextmanager
from typing import TextIO

from quorate._util.escaping import escaped, unescaped
from quorate._util.progress import OnProgress, progress_lines
from quorate._util.terminal import width

PROGRESS_AFTER_S = 2.0


@contextmanager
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


class Ticker:
    """Shows the progress of a long run, in one line on stderr, and only after a while.

    It shows nothing unless that is a terminal.
    """

    def __init__(self, out: TextIO) -> None:
        self._out = unescaped(out)
        self._is_terminal = out.isatty()
        self._started = time.monotonic()
        self._shown = False

    def show(self, text: str) -> None:
        """Replace the text of the line."""
        if self._is_terminal and time.monotonic() - self._started > PROGRESS_AFTER_S:
            self._shown = True
            self._out.write(f"\r\x1b[K{escaped(text)[: width() - 1]}")
            self._out.flush()

    def close(self) -> None:
        """Erase the line."""
        if self._shown:
            self._out.write("\r\x1b[K")
            self._out.flush()


def ticker() -> closing[Ticker]:
    """Return a Ticker on stderr, for a `with` block."""
    return closing(Ticker(sys.stderr))


def progress[T](results: Iterable[T], label: Callable[[T], str]) -> Iterator[T]:
    """Pass results on as they come, and show the label of the latest one on stderr."""
    with ticker() as tick:
        for result in results:
            tick.show(label(result))
            yield result
