"""Writes the passages of the README that quote benchmarks/results, as a part of `make pages`."""

import re
from statistics import median
from typing import Any

import jinja2

from docsite import ROOT, object_jobs
from docsite.cluster_jobs import UPDATE, round_trip
from docsite.markup import bold_if, span, table
from docsite.results import Row, grouped, load_result

README = ROOT / "README.md"
PASSAGE = re.compile(
    r"(<!-- `make pages` writes this from (\S+)\. -->)(.*?)(?=<!-- End of the generated)", re.DOTALL
)
"""A generated passage: its opening comment, the path of its template, and its text."""
SYSTEMS = "Quorate", "etcd", "ZooKeeper", "NATS", "PostgreSQL"
TUNED = "Quorate", "etcd, tuned", "ZooKeeper, tuned", "NATS"
"""The names of the same systems in the measurement of failovers, which lacks PostgreSQL."""
LOADS = {
    "Changes per second: 64 asyncio tasks": "1 × 64 × change any record",
    "Changes per second: 12 blocking processes": "12 × change any record",
    "Reads per second: 64 asyncio tasks": "1 × 64 × 95 % up-to-date reads",
}
FAULTS = {"Seconds without service after the leader crashes": "killed"}


def with_recorded_figures(readme: str) -> str:
    """Render each generated passage of the README again."""
    figures = _speed()

    def render(passage: re.Match[str]) -> str:
        comment, path, old = passage.groups()
        source = (ROOT / path).read_text("utf-8")
        new = jinja2.Template(source, undefined=jinja2.StrictUndefined).render(figures)
        # The Markdown formatter decides where the lines end.
        return passage[0] if new.split() == old.split() else f"{comment}\n\n{new}\n\n"

    return PASSAGE.sub(render, readme)


def update() -> None:
    """Bring the README's figures up to date."""
    README.write_text(with_recorded_figures(README.read_text("utf-8")), "utf-8")


def _speed() -> dict[str, Any]:
    tasks, rates, faults = (load_result(f"clusters-{it}") for it in ("tasks", "rates", "faults"))
    lookups = object_jobs.rates_of(load_result("objects-lookups")["rows"])
    changes_per_s = [row for load, row in lookups.items() if "change" in load]
    return {
        "round_trip": round_trip(rates),
        "table": _table(tasks, rates, faults),
        "sqlite_ratio": span(row["SQLite"] / row["Quorate on a folder"] for row in changes_per_s),
    }


def _table(tasks: Row, rates: Row, faults: Row) -> str:
    """Tabulate the medians of the rates and of the pauses. The best one of each row is bold."""
    per_s = grouped([*tasks["rows"], *rates["rows"]], "load", "system")
    pauses_s = grouped(faults["rows"], "fault", "system")
    rows = []
    for title, load in LOADS.items():
        names = SYSTEMS if (load, SYSTEMS[-1]) in per_s else (*SYSTEMS[:-1], UPDATE)
        medians = [median(row["per_s"] for row in per_s[load, name]) for name in names]
        rows.append([title, *(bold_if(f"{it:,.0f}", it == max(medians)) for it in medians)])
    for title, fault in FAULTS.items():
        medians = [median(row["pause_s"] for row in pauses_s[fault, name]) for name in TUNED]
        cells = (bold_if(f"{it:.2f}", it == min(medians)) for it in medians)
        rows.append([title, *cells, "no failover"])
    return table(("", *SYSTEMS), rows)
