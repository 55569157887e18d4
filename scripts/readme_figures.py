"""Writes the passages of the README that quote benchmarks/results, as a part of `make pages`."""

from __future__ import annotations

import re
from typing import Any

import jinja2

from docsite import ROOT, object_jobs
from docsite.cluster_jobs import ClusterComparison
from docsite.markup import span, table
from docsite.measurements import clusters
from docsite.object_jobs import Result
from docsite.results import load_result

README = ROOT / "README.md"
PASSAGE = re.compile(
    r"(<!-- `make pages` writes this from (\S+)\. -->)(.*?)(?=<!-- End of the generated)", re.DOTALL
)
"""A generated passage: its opening comment, the path of its template, and its text."""


def with_recorded_figures(readme: str) -> str:
    """Render each generated passage of the README again."""
    figures = _faults() | _speed()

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


def _faults() -> dict[str, Any]:
    paxos, pbft = _rows("simulated"), _rows("liars")
    return {
        "paxos": _violations(paxos),
        "pbft": _violations(pbft),
        "volumes": _violations(_rows("volumes")),
        "objects": _violations([load_result("objects-seeds")]),
        "fault_kinds": sum(not kind.startswith("history ") for kind in paxos[0]["struck"]),
        "liar_kinds": len(pbft[0]["lied"]),
        # These three campaigns fail, instead of recording a result, if a check does not hold.
        "power_cuts": sum(row["cuts"] for row in _rows("power-loss")),
        "lost_releases": sum(row["lost_releases"] for row in _rows("power-loss")),
        "tickets": f"{load_result('embedded-faults')['sold']:,}",
        "guards": len(_rows("guards") + _rows("liars", "guards")),
    }


def _violations(campaigns: list[Result]) -> str:
    failures = sum(len(campaign["failures"]) for campaign in campaigns)
    runs, operations, seconds = (
        sum(campaign[key] for campaign in campaigns)
        for key in ("seeds", "operations", "virtual_seconds")
    )
    work = f"{operations:,} operations, {seconds / 60:,.0f} minutes"
    return f"{failures} violations in {runs:,} runs ({work})"


def _speed() -> dict[str, Any]:
    comparison = clusters()
    crowd = load_result("overload-crowd")
    lookups = object_jobs.comparison(load_result("objects-lookups"))
    changes_per_s = [rates for mix, rates in lookups["best_rates"].items() if "change" in mix]
    return {
        "clusters": comparison,
        "failures": _failures(comparison),
        "sqlite_ratio": span(row["SQLite"] / row["Quorate on a folder"] for row in changes_per_s),
        "crowd": span((row["clients"] for row in crowd["rows"]), ","),
        "crowd_s": span((row["longest_s"] for row in crowd["rows"]), ".1f"),
    }


def _failures(comparison: ClusterComparison) -> str:
    """Tabulate what callers see when things go wrong, for each system that was measured."""
    tuned = "Quorate", "etcd, tuned", "ZooKeeper, tuned", "NATS"
    pauses_s = comparison.pauses_s
    slow_disk = [row for row in _rows("slow-leader") if "fsync" in row["fault"]]
    write_ms = [
        span(row["late_ms"] for row in slow_disk if system in row["system"])
        for system in ("Quorate", "etcd")
    ]
    pages = "docs/measurements"
    rows = {
        f"[The leader is killed]({pages}/objects.md#when-the-leader-fails): pause, s": [
            pauses_s["killed"][system] for system in tuned
        ],
        "It falls silent: pause, s": [pauses_s["silent"][system] for system in tuned],
        f"[Its disk is slow]({pages}/service-under-faults.md#compared-with-etcd): "
        "a write 10 s later, ms": [*write_ms, "–", "–"],
    }
    headings = "", *(system.removesuffix(", tuned") for system in tuned)
    return table(headings, ([title, *cells] for title, cells in rows.items()))


def _rows(name: str, part: str = "rows") -> list[Result]:
    return list(load_result(name)[part])
