"""Pages that show the results in benchmarks/results/, and helpers that write Markdown."""

from __future__ import annotations

import io
import json
import os
from collections.abc import Callable, Mapping
from contextlib import redirect_stdout
from functools import partial
from importlib import import_module
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[1]
STUDIES = "quorate.workbench.studies"
RESULTS = ROOT / "benchmarks" / "results"


def page(name: str, **parts: object) -> str:
    """A page of scripts/pages/ with its parts filled in."""
    return (ROOT / "scripts" / "pages" / f"{name}.md").read_text().format(**parts)


def table(headings: tuple[str, ...], rows: list[tuple[object, ...]]) -> str:
    """A table in Markdown. Integers are right-aligned and have thousands separators."""
    told = [[f"{c:,}" if isinstance(c, int) else str(c) for c in row] for row in rows]
    first = rows[0] if rows else headings
    marks = ["---:" if isinstance(cell, int) else "---" for cell in first]
    lines = [headings, marks, *told]
    return "".join(f"| {' | '.join(line)} |\n" for line in lines)


def block(text: str) -> str:
    """A block of preformatted text."""
    return f"```text\n{text}```\n"


def printed(write: Callable[[], object]) -> str:
    """What a function writes to stdout, on a terminal of 80 columns."""
    before = os.environ.get("COLUMNS")
    os.environ["COLUMNS"] = "80"
    try:
        with redirect_stdout(io.StringIO()) as out:
            write()
    finally:
        if before is None:
            del os.environ["COLUMNS"]
        else:
            os.environ["COLUMNS"] = before
    return out.getvalue().rstrip() + "\n"


def _result(name: str) -> dict[str, Any]:
    found: dict[str, Any] = json.loads((RESULTS / f"{name}.json").read_text())
    return found


def _shown(name: str, study: str, kind: str) -> str:
    """The page of a study: its recorded results, as its command prints them."""
    import msgspec

    module = import_module(study)
    report = msgspec.json.decode(
        (RESULTS / f"{name}.json").read_bytes(), type=getattr(module, kind)
    )
    return page(name, figures=block(printed(lambda: module.show(report))))


def _speed() -> str:
    service, failover, store = map(_result, ("service", "failover", "store"))
    found = {
        (r["operation"], r["clients"], r["connections"] < r["clients"], r["system"]): r
        for r in service["rows"]
    }
    rows: list[tuple[object, ...]] = []
    for (operation, callers, shared, system), ours in found.items():
        theirs = found.get((operation, callers, shared, "etcd"))
        if system == "etcd" or theirs is None:
            continue
        rates = ours["per_second"], theirs["per_second"]
        cells = (*map(round, rates), f"{rates[0] / rates[1]:.1f} ×")
        times = (f"{r['p50_ms']:.1f} / {r['p99_ms']:.1f}" for r in (ours, theirs))
        what = {"put": "writes", "get": "reads"}[operation]
        costs = (round(r["cpu_us"]) for r in (ours, theirs))
        rows.append((callers, what, "shared" if shared else "own", *cells, *times, *costs))
    headings = (
        *("callers", "", "connection", "Quorate/s", "etcd/s", "ratio"),
        *("p50 / p99 ms", "etcd", "CPU µs", "etcd"),
    )
    gaps: list[tuple[object, ...]] = [
        (r["leader"], r["times"], f"{r['p50_s']:.2f} s", f"{r['p99_s']:.2f} s")
        for r in failover["rows"]
    ]
    sizes: list[tuple[object, ...]] = [
        (f"memory of a replica with {store['keys']:,} keys of {store['value_bytes']:,} bytes",
         f"{store['memory_mb']:,.0f} MB"),
        ("its start", f"{store['start_s']:.1f} s"),
        ("a new disk, until the replica votes again", f"{store['catch_up_s']:.1f} s"),
        ("a snapshot, under load", f"{store['snapshot_s']:.1f} s"),
        ("p50 / p99 of writes before it", _span(store, "before")),
        ("p50 / p99 of writes meanwhile", _span(store, "during")),
    ]  # fmt: skip
    return page(
        "speed",
        throughput=table(headings, rows),
        machine=service["machine"],
        failover=table(("leader", "times", "p50", "p99"), gaps),
        sizes=table(("what", "figure"), sizes),
    )


def _checkers() -> str:
    found = _result("specifications")
    names = ("quorate", "tlc", "stateright")
    rows: list[tuple[object, ...]] = [
        (
            f"`{each['model']}`",
            each["quorate"]["states"],
            *(f"{each[name]['cpu_s']:.1f} s" if name in each else "" for name in names),
            *(f"{each[name]['peak_mb']:,} MB" if name in each else "" for name in names),
        )
        for each in found["rows"]
    ]
    headings = ("model", "states", "Quorate", "TLC", "Stateright", "memory", "TLC", "Stateright")
    return page(
        "checkers", table=table(headings, rows), machine=found["machine"], note=found["note"]
    )


def _span(store: dict[str, Any], when: str) -> str:
    return f"{store[f'p50_{when}_ms']:.1f} / {store[f'p99_{when}_ms']:.1f} ms"


def _locks() -> str:
    found = _result("locks")
    names = {"redis_py": "redis-py", "postgresql": "PostgreSQL, psycopg", "quorate": "**Quorate**"}
    systems = [
        (f"{names.get(row['system'], row['system'])} {row['version']}", row)
        for row in found["rows"]
    ]

    def of_systems(columns: dict[str, str], absent: str) -> str:
        rows: list[tuple[object, ...]] = []
        for name, row in systems:
            cells = (row.get(key, "–") for key in columns.values())
            rows.append((name, *(absent if cell is None else cell for cell in cells)))
        return table(("", *columns), rows)

    trouble = {
        "two at work, s: in a body longer than the lease": "both_s_in_a_long_body",
        "after a pause": "both_s_after_a_pause",
        "after a restart of the service": "both_s_after_a_restart",
        "taken over, s: after a kill": "taken_over_s_after_a_kill",
        "after a pause began": "taken_over_s_after_a_pause_began",
    }
    cost = {
        "acquire and release, median ms: alone": "median_ms_1",
        "64 that want it": "median_ms_64",
        "longest": "longest_ms_64",
        "lines to write": "lines",
    }
    ledger = _result("ledger")
    kinds = {
        "seeds": "seeds",
        "with doubled rows": "seeds_with_doubled_rows",
        "in processes: pauses": "pauses",
        "rows": "rows",
        "doubled": "doubled",
    }
    fences = [
        ("with a fence" if row["fenced"] else "without", *(row[key] for key in kinds.values()))
        for row in ledger
    ]
    website = _result("website")
    gaps = [
        (row["how"], website["strikes"], row["median_s"], row["longest_s"])
        for row in website["rows"]
    ]
    return page(
        "locks",
        website=website,
        gaps=table(("", "times", "nobody at work, s: median", "longest"), gaps),
        ledger=table(("", *kinds), fences),
        minutes=ledger[0]["minutes"],
        ttl_s=found["ttl_s"],
        machine=found["machine"],
        load=found["load"],
        trouble=of_systems(trouble, "never"),
        cost=of_systems(cost, "–"),
    )


def _faults() -> str:
    found, guards = _result("simulated"), _result("guards")
    headings = ("faults at a time", "seeds", "operations", "virtual s", "CPU s", "violations")
    names = ("at_once", "seeds", "operations", "virtual_seconds", "cpu_seconds")
    rows = found["rows"]
    kinds = sorted(kind for kind in rows[0]["struck"] if not kind.startswith("history "))
    lines = found["lines"]
    return page(
        "service-under-faults",
        seeds=table(headings, [(*map(row.get, names), len(row["failures"])) for row in rows]),
        struck=table(
            ("fault", "one at a time", "two at a time"),
            [(kind, *(row["struck"].get(kind, 0) for row in rows)) for kind in kinds],
        ),
        lines=lines["lines"],
        ran=lines["ran"] / lines["lines"],
        line_seeds=lines["seeds"],
        guards=table(
            ("guard removed", "broken promise", "seeds"),
            [(each["guard"], each["broken"], each["seeds"]) for each in guards["rows"]],
        ),
        machine=found["machine"],
    )


def _campaigns() -> str:
    found = {name: _result(name) for name in ("seeds", "traitors", "ablation", "coverage")}

    def violations(name: str, subject: str) -> str:
        return table(
            (subject, "seeds", "deliveries", "violations"),
            [
                (each[subject], each["seeds"], each["deliveries"], len(each["failures"]))
                for each in found[name]["rows"]
            ],
        )

    visited = ("protocol", "seeds", "reachable", "visited")
    return page(
        "what-seeds-find",
        machine=found["seeds"]["machine"],
        seeds=violations("seeds", "protocol"),
        traitors=violations("traitors", "adversary"),
        ablation=found["ablation"]["command"],
        guards=table(
            ("protocol", "guard removed", "seeds, random", "seeds, pct", "steps"),
            _hunts(found["ablation"]["rows"]),
        ),
        coverage=table(
            ("protocol", "seeds", "reachable states", "visited", "share", "state × fault pairs"),
            [
                (
                    *map(each.get, visited),
                    f"{each['share']:.1%}",
                    f"{each['pairs']} of {each['pairs_possible']}",
                )
                for each in found["coverage"]["rows"]
            ],
        ),
    )


def _hunts(found: list[dict[str, Any]]) -> list[tuple[object, ...]]:
    import msgspec

    from quorate.workbench.studies.mutant_search import SearchResult, by_mutant

    rows: list[tuple[object, ...]] = []
    for names, hunts in by_mutant(msgspec.convert(found, list[SearchResult])).items():
        seeds = [hunts[how].seed for how in ("random", "pct")]
        small = min((h.shrunk for h in hunts.values() if h.shrunk is not None), default="–")
        cells = ["–" if seed is None else seed + 1 for seed in seeds]
        rows.append((*names, *cells, small))
    return rows


MEASURED: Mapping[str, Callable[[], str]] = {
    "cap": partial(_shown, "cap", f"{STUDIES}.cap.command", "CapFigures"),
    "checkers": _checkers,
    "detectors": partial(_shown, "detectors", f"{STUDIES}.detectors.command", "DetectorFigures"),
    "speed": _speed,
    "locks": _locks,
    "service-under-faults": _faults,
    "uniformity": partial(_shown, "uniformity", f"{STUDIES}.uniformity_cost", "UniformityFigures"),
    "byzantine": partial(
        _shown, "byzantine", "benchmarks.speed.byzantine_replicas", "ByzantineFigures"
    ),
    "what-seeds-find": _campaigns,
}
"""The functions that make the pages of measurements in docs/reference/."""
