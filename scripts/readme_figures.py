"""Writes the passages of the README that quote benchmarks/results, as a part of `make pages`."""

from __future__ import annotations

import re
from typing import Any

import jinja2

from docsite import ROOT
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
    return f"{failures} violations in {sum(campaign['seeds'] for campaign in campaigns):,} runs"


def _speed() -> dict[str, Any]:
    return {
        "clusters": clusters(),
        "loopback": clusters("-loopback"),
        "update": _lead_of_one_update(),
        "redis": _lead_of_redis(),
    }


def _lead_of_one_update() -> str:
    """Give the range of factors by which one UPDATE is faster, over all round trips and loads."""
    rows = _rows("objects-lookups") + _rows("objects-network")
    changes = [row for row in rows if row["mix"].startswith("change")]
    ours = [row["per_s"] for row in changes if row["store"] == "PostgreSQL"]
    theirs = [row["per_s"] for row in changes if row["system"] == "one UPDATE"]
    return _range_of_ratios(theirs, ours)


def _lead_of_redis() -> str:
    """Give the range of factors by which Redis is faster than a counter in a replicated object."""
    theirs, ours = (
        [row["calls_per_s"] for row in _rows("objects", "redis", system=system)]
        for system in ("Redis with fsync", "MutableMapping")
    )
    return _range_of_ratios(theirs, ours)


def _range_of_ratios(rates: list[float], others: list[float]) -> str:
    """Divide two systems' rates, which a benchmark has measured under the same series of loads."""
    ratios = [rate / other for rate, other in zip(rates, others, strict=True)]
    return " to ".join(f"{ratio:.{int(ratio < 10)}f}" for ratio in (min(ratios), max(ratios)))


def _rows(name: str, part: str = "rows", **wanted: object) -> list[Result]:
    """Return the recorded rows of a benchmark that have the wanted values."""
    return [row for row in load_result(name)[part] if wanted.items() <= row.items()]
