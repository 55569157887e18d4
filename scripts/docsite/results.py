"""Loads recorded results, and tells the reader of a page where they come from."""

import json
from collections.abc import Iterable, Mapping
from operator import itemgetter
from typing import Any

from docsite import RESULTS
from docsite.markup import table

Row = dict[str, Any]
Parts = dict[str, Any]
"""The values of the placeholders of a page."""

LOAD_FIELDS = "load", "load_before", "load_average"
"""The names under which the benchmarks record the machine's load average."""


def load_result(name: str) -> Row:
    """Return the recorded result of a benchmark."""
    found: Row = json.loads((RESULTS / f"{name}.json").read_text("utf-8"))
    return found


def measured(name: str) -> str:
    """Write the sentence with the command, the machine and the date of a result."""
    found = load_result(name)
    loads = [f"load average {found[field]}" for field in LOAD_FIELDS if field in found]
    conditions = "; ".join([found["machine"], *loads, found["date"]])
    return f"Measured with `make bench PART={name}` ({conditions})."


def grouped(rows: Iterable[Row], *fields: str) -> dict[Any, list[Row]]:
    """Group rows by the value of a field, or by a tuple of several, in the order of the rows."""
    groups: dict[Any, list[Row]] = {}
    for row in rows:
        groups.setdefault(itemgetter(*fields)(row), []).append(row)
    return groups


def table_of(rows: Iterable[Row], columns: Mapping[str, str]) -> str:
    """Tabulate recorded rows. `columns` has a format for each heading, such as `{per_s:,.0f}`."""
    return table(list(columns), ([it.format_map(row) for it in columns.values()] for row in rows))
