"""The tables that compare replicated objects with their alternatives, and with plain instances."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from docsite.markup import table

Result = dict[str, Any]

SIMILAR_RATIO = 1.2
"""Two rates count as similar unless one exceeds the other by this factor."""


def comparison(result: Result) -> Result:
    """Add a table of rates and a table of verdicts to a result of benchmarks/same_job.py."""
    rates: dict[str, dict[str, float]] = defaultdict(dict)
    ours: dict[str, None] = {}
    peers: dict[str, None] = {}
    for row in result["rows"]:
        system = row["system"]
        if row["store"]:
            system += f" on {row['store']}"
            ours[system] = None
        else:
            peers[system] = None
        rates[f"{row['processes']} × {row['mix']}"][system] = row["per_s"]

    systems = [*ours, *peers]
    rate_rows, verdict_rows = [], []
    for load, measured in rates.items():
        cells = (round(measured[each]) if each in measured else "–" for each in systems)
        rate_rows.append((load, *cells))
        # A system without a local copy competes with its up-to-date reads.
        best = rates[load.replace("local", "up-to-date")] | measured
        for system in ours:
            verdicts = (_verdict(best[system] / best[peer]) for peer in peers)
            verdict_rows.append((system, load, *verdicts))
    verdict_rows.sort(key=lambda row: systems.index(row[0]))
    return result | {
        "rates": table(("processes × operations", *systems), rate_rows),
        "verdicts": table(
            ("", "processes × operations", *(f"against {peer}" for peer in peers)), verdict_rows
        ),
        "similar_ratio": SIMILAR_RATIO,
        "spread": round(max(max(row["rounds"]) / min(row["rounds"]) for row in result["rows"]), 1),
    }


def _verdict(ratio: float) -> str:
    if ratio >= SIMILAR_RATIO:
        return f"{ratio:.1f} × faster"
    if ratio <= 1 / SIMILAR_RATIO:
        return f"{1 / ratio:.1f} × slower"
    return "similar"


def method_costs(result: Result) -> Result:
    """Add a table for each number of records to a result of benchmarks/methods.py."""
    by_size: dict[int, list[Result]] = defaultdict(list)
    for row in result["rows"]:
        by_size[row["records"]].append(row)
    return result | {"tables": "\n".join(map(_cost_table, by_size.values()))}


def _cost_table(shapes: list[Result]) -> str:
    first = shapes[0]
    headings = [shape["field"] + ", frozen" * shape["is_frozen"] for shape in shapes]
    times = [
        (f"{method}, ms", *(_milliseconds(shape["cpu_ms"][method]) for shape in shapes))
        for method in first["cpu_ms"]
    ]
    sizes = [
        (f"memory {moment}, MB", *(shape["memory_mb"][moment] for shape in shapes))
        for moment in first["memory_mb"]
    ]
    return table((f"{first['records']:,} records", *headings), [*times, *sizes])


def _milliseconds(value: float) -> str:
    if value < 0.01:
        return "< 0.01"
    if value < 10:
        return f"{value:.2g}"
    return f"{value:,.0f}"
