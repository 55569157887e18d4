"""Loads recorded results, and tells the reader of a page where they come from."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable
from contextvars import ContextVar
from operator import itemgetter
from typing import Any

from benchmarks.recording import Source
from docsite import RESULTS
from docsite.markup import fill, relative, table

Row = dict[str, Any]

COMMIT_TEXTS = {
    Source.EXACT: "`{}`",
    Source.MODIFIED: "`{}` with further changes",
    Source.EARLIER: "`{}` or earlier",
}
INTRODUCTION = """
## When the results were recorded

Each result describes the code of the commit at which it was measured, which may differ from today's
code. *Or earlier* means that the run did not note its commit. The table then gives a commit that
already had the figures, and the date of that commit.

"""

_page_origins: ContextVar[dict[str, dict[str, str]]] = ContextVar("page_origins")
"""The origin of each result that the page which is being rendered has loaded."""


def load_result(name: str) -> dict[str, Any]:
    """Return the recorded result of a benchmark. Raises ValueError if it names no commit."""
    found: dict[str, Any] = json.loads((RESULTS / f"{name}.json").read_text("utf-8"))
    if "origin" not in found:
        raise ValueError(f"{name}.json must name its commit; write it with benchmarks/recording.py")
    _page_origins.get({})[name] = found.pop("origin")
    return found


def grouped(rows: Iterable[Row], *fields: str) -> dict[Any, list[Row]]:
    """Group rows by the value of a field, or by a tuple of several, in the order of the rows."""
    groups: dict[Any, list[Row]] = {}
    for row in rows:
        groups.setdefault(itemgetter(*fields)(row), []).append(row)
    return groups


def page_with_origins(page: str, load_parts: Callable[[], dict[str, object]]) -> str:
    """Render a page, followed by the commit and the date of each result that its parts load."""
    origins: dict[str, dict[str, str]] = {}
    token = _page_origins.set(origins)
    try:
        text = fill(page, **load_parts())
    finally:
        _page_origins.reset(token)
    rows = [
        (
            f"[{name}]({relative(RESULTS / f'{name}.json', page)})",
            COMMIT_TEXTS[Source(origin["source"])].format(origin["commit"]),
            origin["date"],
        )
        for name, origin in sorted(origins.items())
    ]
    return text + INTRODUCTION + table(("result", "commit", "date"), rows)
