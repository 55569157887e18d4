"""Distinguishes the user's own code from the protocols and properties of this package."""

from __future__ import annotations

import traceback
from pathlib import Path


def is_own(module: str | None) -> bool:
    """Whether a module is the user's own.

    Files are loaded under names with a colon. Worlds of this package are not judged for oversights,
    because they leave out parts of some protocols on purpose.
    """
    return module is not None and (not module.startswith("quorate.") or ":" in module)


def line_of(error: BaseException) -> str:
    """The place of an error in the user's own file, such as " in bank.py, line 7"; "" if none."""
    lines = [
        (frame.f_code.co_filename, number)
        for frame, number in traceback.walk_tb(error.__traceback__)
        if is_own(frame.f_globals.get("__name__"))
    ]
    lines = [(file, number) for file, number in lines if file == lines[0][0]]
    return f" in {Path(lines[-1][0]).name}, line {lines[-1][1]}" if lines else ""
