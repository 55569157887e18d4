"""Writes the passages of the README that quote benchmarks/results, as a part of `make pages`."""

from __future__ import annotations

import re
from typing import Any

import jinja2

from docsite import ROOT, object_jobs
from docsite.measurements import clusters
from docsite.object_jobs import ON_POSTGRES, Result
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
        "tickets": f"{load_result('embedded-faults')['sold']:,}",
        "guards": len(_rows("guards") + _rows("liars", "guards")),
    }


def _violations(campaigns: list[Result]) -> str:
    failures = sum(len(campaign["failures"]) for campaign in campaigns)
    return f"{failures} violations in {sum(campaign['seeds'] for campaign in campaigns):,} runs"


def _speed() -> dict[str, Any]:
    return {
        "clusters": clusters(),
        "ratio": _ratio,
        "near": object_jobs.comparison(load_result("objects-lookups")),
        "far": object_jobs.over_network(load_result("objects-network"))["by_round_trip"]["5"],
        "redis": _lead_of_redis(),
        "memory": _memory_ratio(),
    }


def _ratio(compared: Result, load: str, peer: str, *, inverse: bool = False) -> str:
    """Divide the rate of Quorate on PostgreSQL by that of a peer, or the other way round."""
    rates = compared["best_rates"][load]
    ratio = rates[ON_POSTGRES] / rates[peer]
    return f"{1 / ratio if inverse else ratio:.1f}"


def _lead_of_redis() -> str:
    """Give the range of factors by which Redis is faster than a counter in a replicated object."""
    factors = []
    for ours in _rows("objects", "redis", system="MutableMapping", callers=1):
        load = {name: ours[name] for name in ("processes", "callers", "items")}
        (redis,) = _rows("objects", "redis", system="Redis with fsync", **load)
        factors.append(redis["calls_per_s"] / ours["calls_per_s"])
    return f"{min(factors):.0f} to {max(factors):.0f}"


def _memory_ratio() -> int:
    rows = _rows("objects-methods", records=50_000, is_frozen=False)
    memory = {row["field"]: row["memory_mb"]["after the searches"] for row in rows}
    return round(memory["dict"] / memory["plain"])


def _rows(name: str, part: str = "rows", **wanted: object) -> list[Result]:
    """Return the recorded rows of a benchmark that have the wanted values."""
    return [row for row in load_result(name)[part] if wanted.items() <= row.items()]
