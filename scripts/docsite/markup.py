"""Helpers that write Markdown."""

from __future__ import annotations

import io
import os
import re
from collections.abc import Callable, Iterable, Sequence
from contextlib import redirect_stdout
from unittest import mock

import jinja2

from docsite import DOCS


def fill(page: str, **parts: object) -> str:
    """A page of docs/ with its `{{ placeholders }}` filled in."""
    source = (DOCS / page).read_text()
    return jinja2.Template(source, undefined=jinja2.StrictUndefined).render(parts) + "\n"


def escape(text: str) -> str:
    """Plain text as Markdown. Spans in backticks stay code."""
    pieces = re.split(r"(`[^`]*`)", text)
    pieces[::2] = [re.sub(r"([\\*\[\]|])", r"\\\1", p).replace("<", "&lt;") for p in pieces[::2]]
    return "".join(pieces)


def table(headings: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """A table. Integers are right-aligned and have thousands separators."""
    rows = list(rows)
    cells = [[f"{c:,}" if isinstance(c, int) else str(c) for c in row] for row in rows]
    alignments = ["---:" if isinstance(c, int) else "---" for c in (rows[0] if rows else headings)]
    return "".join(f"| {' | '.join(line)} |\n" for line in (headings, alignments, *cells))


def block(text: str, language: str = "text") -> str:
    """A block of code or preformatted text."""
    return f"```{language}\n{text.rstrip()}\n```\n"


def figure(svg: str) -> str:
    """An inline picture, which takes its colours from the page and scrolls on narrow screens."""
    return f'<div class="diagram" data-search-exclude>{svg}</div>\n'


def printed(write: Callable[[], object]) -> str:
    """The text that a function prints on a terminal of 80 columns."""
    with mock.patch.dict(os.environ, COLUMNS="80"), redirect_stdout(io.StringIO()) as out:
        write()
    return out.getvalue()
