"""The index of the design decisions, which lists each with its status."""

from __future__ import annotations

import re
from pathlib import Path

from docsite import DOCS
from docsite.markup import fill, table

INDEX = "adr/index.md"


def pages() -> dict[str, str]:
    """Render the index, by its path in docs/."""
    rows = map(_row, sorted(DOCS.glob("adr/[0-9]*.md")))
    return {INDEX: fill(INDEX, decisions=table(["ADR", "Decision", "Status"], rows))}


def _row(record: Path) -> tuple[int, str, str]:
    text = record.read_text()
    title = text.partition("\n")[0].partition(". ")[2]
    status = re.search(r"^\*\*Status\.\*\* (.+?)\.?\n\n", text, re.MULTILINE | re.DOTALL)
    return (
        int(record.name.partition("-")[0]),
        f"[{title}]({record.name})",
        " ".join(status[1].split()) if status else "Accepted",
    )
