"""Finds the source code that a step executed, by running the step again under `sys.settrace`.

Handlers are pure, so repeating a step is safe, and executors need not record anything.
"""

import contextlib
import functools
import inspect
import sys
import textwrap
from pathlib import Path
from types import CodeType, FrameType
from typing import Any

import msgspec

from quorate.kernel import Actor, Crash, TraceEvent
from quorate.workbench.traces.step_descriptions import handled

METHODS_MAX = 6
_FRAMEWORK = ("quorate.kernel.", "quorate.workbench.adversary.", "quorate.workbench.labs.harness")


class Listing(msgspec.Struct, frozen=True):
    """The source of a method. `ran` has the indices of the `lines` that a step executed."""

    name: str
    file: str
    first_line: int
    lines: tuple[str, ...]
    ran: tuple[int, ...]


def handler_source(before: Actor, event: TraceEvent) -> tuple[Listing, ...]:
    """Return the source of an event's handler, and of the first few actor methods that it calls.

    The result is empty for a crash between steps, and for code whose source is not available.
    """
    event = handled(event)
    if isinstance(event, Crash):
        return ()
    executed: dict[CodeType, set[int]] = {}

    def on_line(frame: FrameType, kind: str, _: Any) -> Any:
        if kind == "line":
            executed[frame.f_code].add(frame.f_lineno)
        return on_line

    def on_call(frame: FrameType, kind: str, _: Any) -> Any:
        code = frame.f_code
        is_method = code.co_argcount > 0 and code.co_varnames[0] == "self"
        is_ours = frame.f_globals.get("__name__", "").startswith(_FRAMEWORK)
        actor = frame.f_locals.get("self") if is_method and not is_ours else None
        if not isinstance(actor, Actor):
            return None
        if isinstance(getattr(type(actor), code.co_name, None), property):
            return None
        executed.setdefault(code, set())
        return on_line

    previous = sys.gettrace()
    sys.settrace(on_call)
    try:
        with contextlib.suppress(Exception):  # the listing then ends at the line that raised
            before.step(event)
    finally:
        sys.settrace(previous)

    listings = []
    for code, numbers in list(executed.items())[:METHODS_MAX]:
        first, lines = source_lines(code)
        if lines:
            ran = tuple(sorted(number - first for number in numbers))
            listings.append(
                Listing(code.co_qualname, Path(code.co_filename).name, first, lines, ran)
            )
    return tuple(listings)


def source_lines(code: CodeType) -> tuple[int, tuple[str, ...]]:
    """Return the number of a function's first line, and its dedented lines.

    The result is `(0, ())` if the source is not available.
    """
    return _source_lines(code, code.co_filename)  # equal code objects can come from two files


@functools.lru_cache(maxsize=1024)
def _source_lines(code: CodeType, file: str) -> tuple[int, tuple[str, ...]]:
    try:
        lines, first = inspect.getsourcelines(code)
    except OSError:
        return 0, ()
    return first, tuple(textwrap.dedent("".join(lines)).splitlines())
