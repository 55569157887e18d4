"""The pages of measurements: their prose is in templates/, their figures in benchmarks/results/."""

from collections.abc import Callable

from docsite import cluster_jobs, growth, key_speeds, lock_speeds, object_jobs, overload
from docsite.markup import fill, table
from docsite.results import Parts, load_result, measured, table_of


def pages() -> dict[str, str]:
    """Render the pages, by their paths in docs/."""
    parts: dict[str, Callable[[], Parts]] = {
        "clusters": cluster_jobs.parts,
        "objects": object_jobs.parts,
        "locks": lock_speeds.parts,
        "speed": key_speeds.parts,
        "databases": _databases,
        "overload": overload.parts,
        "growth": growth.parts,
        "byzantine": _byzantine,
        "workbench": _checkers,
    }
    paths = {f"measurements/{name}.md": load_parts for name, load_parts in parts.items()}
    return {path: fill(path, measured=measured, **load()) for path, load in paths.items()}


def _databases() -> Parts:
    outbox, commit = load_result("outbox"), load_result("commit")
    rate = {"per second": "{per_s:,.0f}"}
    columns = {
        "costs": {"sent": "{sent}", "waiting": "{waiting:,}", **rate, "CPU ms": "{cpu_ms:.2f}"},
        "speeds": {"handler": "`{handler}`", "concurrency": "{concurrency}", **rate},
        "distant": {"sent": "{sent}", **rate},
    }
    tables = {name: table_of(outbox[name], {"": "{database}"} | it) for name, it in columns.items()}
    transfers = {
        "": "{method}",
        "threads": "{threads}",
        **rate,
        "× two plain commits": "{ratio:.2f} ({ratio_min:.2f}–{ratio_max:.2f})",
        "CPU ms": "{cpu_ms:.2f}",
    }
    return {
        "outbox": outbox | tables | {"key_count": outbox["keys"]},
        "commit": commit | {"table": table_of(commit["rows"], transfers)},
    }


def _byzantine() -> Parts:
    found = load_result("byzantine")
    rate = {"per second": "{per_second:,.0f}", "ratio": "{ratio:.2f}"}
    served = {"system": "{system}", "load": "{operation}", **rate}
    served |= {"p50/p99 ms": "{p50_ms:.1f}/{p99_ms:.1f}", "CPU µs": "{cpu_us:.0f}"}
    return found | {"served": table_of(found["served"], served)}


def _checkers() -> Parts:
    found = load_result("specifications")
    names = ("quorate", "tlc", "stateright")
    rows: list[tuple[object, ...]] = [
        (
            f"`{each['model']}`",
            each["quorate"]["states"],
            *(f"{each[name]['cpu_s']:.1f}" if name in each else "" for name in names),
            *(f"{each[name]['peak_mb']:,}" if name in each else "" for name in names),
        )
        for each in found["rows"]
    ]
    peers = "TLC", "Stateright"
    headings = ("model", "states", "CPU s: Quorate", *peers, "memory, MB: Quorate", *peers)
    return found | {"table": table(headings, rows)}
