"""The tables of the page on overload."""

from collections.abc import Sequence

from docsite.markup import span, table
from docsite.results import Parts, Row, grouped, load_result


def _column(rows: Sequence[Row], field: str, format: str = ",.0f") -> str:
    return span((row[field] for row in rows), format)


def parts() -> Parts:
    """Return the values of the page's placeholders."""
    costs, crowd, surge = (load_result(f"overload-{name}") for name in ("costs", "crowd", "surge"))
    return {
        "costs": {
            name: _column(costs["rows"], name)
            for name in ("frame_us", "command_us", "idle_percent")
        },
        "handshake_ms": {
            curve: span((row["handshake_us"] / 1000 for row in runs), ".1f")
            for curve, runs in grouped(costs["rows"], "curve").items()
        },
        "surge": surge | {"table": _surges(surge)},
        "crowd": crowd | {"table": _crowds(crowd["rows"])},
    }


def _surges(result: Row) -> str:
    groups = grouped(result["rows"], "system", "multiple")
    systems = list(dict.fromkeys(system for system, _ in groups))
    headings = "system", "load", "offered per s", "useful per s", "locks lost", "last error, s"
    rows = [
        (
            system,
            f"{multiple:g} ×",
            *(_column(runs, name) for name in ("offered", "useful", "locks_lost", "last_error_s")),
        )
        for (system, multiple), runs in groups.items()
    ]
    return table(headings, sorted(rows, key=lambda row: systems.index(row[0])))


def _crowds(rows: Sequence[Row]) -> str:
    return table(
        ("clients", "age, s", "the leader is", "median client, s", "last client, s", "locks lost"),
        (
            (
                *crowd,
                _column(runs, "median_s", ".1f"),
                _column(runs, "longest_s", ".1f"),
                _column(runs, "locks_lost"),
            )
            for crowd, runs in grouped(rows, "clients", "age_s", "fault").items()
        ),
    )
