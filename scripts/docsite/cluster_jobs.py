"""The tables that compare a cluster with other replicated systems."""

import math
from collections.abc import Iterable
from statistics import median

from docsite.markup import bold_if, span, table
from docsite.results import Parts, Row, grouped, load_result

UPDATE = "one UPDATE"
FAULTS = "killed", "silent"


def parts() -> Parts:
    """Return the values of the page's placeholders."""
    rates, stores, tasks, faults = (
        load_result(f"clusters-{name}") for name in ("rates", "stores", "tasks", "faults")
    )
    return {
        "rates": rates,
        "stores": stores,
        "tasks": tasks,
        "faults": faults,
        "round_trip": round_trip(rates),
        "rate_table": _rate_table(rates, "processes × operations"),
        "store_table": _rate_table(stores, "processes × operations"),
        "task_table": _rate_table(tasks, "processes × tasks × operations"),
        "fault_table": _fault_table(faults),
        "slow": _slow_leader(),
    }


def round_trip(result: Row) -> str:
    """Format the measured round-trip time of each link, with its unit."""
    return f"{round(result['round_trip_ms'], 1):g} ms"


def _range(values: Iterable[float], format: str) -> str:
    return span(values, format).replace(" to ", "–")


def _median_and_range(values: list[float], format: str, *, is_best: bool = False) -> str:
    middle = bold_if(f"{median(values):{format}}", is_best)
    return f"{middle} ({_range(values, format)})"


def _rate_table(result: Row, heading: str) -> str:
    lines = []
    for load, rows in grouped(result["rows"], "load").items():
        rates = {name: [it["per_s"] for it in own] for name, own in grouped(rows, "system").items()}
        best = max(map(median, rates.values()))
        cells = {
            name: _median_and_range(values, ",.0f", is_best=median(values) == best)
            for name, values in rates.items()
        }
        lines.append((load, *(cells.get(name, "–") for name in result["systems"])))
    return table((heading, *result["systems"]), lines)


def _fault_table(result: Row) -> str:
    lines = []
    by_system = grouped(result["rows"], "system")
    for system in result["systems"]:
        trials = grouped(by_system[system], "fault")
        pauses = ([row["pause_s"] for row in trials[fault]] for fault in FAULTS)
        totals = (sum(row[count] for row in by_system[system]) for count in ("errors", "doubled"))
        lines.append((system, *(_median_and_range(it, ".2f") for it in pauses), *totals))
    headings = (f"pause if {fault}, s" for fault in FAULTS)
    return table(("", *headings, "exceptions", "changes applied twice"), lines)


def _slow_leader() -> Parts:
    def column(rows: list[Row], field: str, format: str = ",.0f") -> str:
        values = (math.inf if row[field] is None else row[field] for row in rows)
        return _range(values, format).replace("inf", "no write")

    found = load_result("slow-leader")
    trials = grouped(found["rows"], "fault", "system")
    times = {"before": "before_ms", "first 10 s": "early_ms", "next 15 s": "late_ms"}
    lines = []
    for fault, of_fault in grouped(found["rows"], "fault").items():
        for index, (system, rows) in enumerate(grouped(of_fault, "system").items()):
            figures = *(column(rows, it) for it in times.values()), column(rows, "gap_s", ".1f")
            lines.append(("" if index else fault, system, *figures))
    headings = "fault of the leader", "", *(f"{when} (ms)" for when in times), "longest gap (s)"
    return found | {"table": table(headings, lines), "rounds": len(found["rows"]) // len(trials)}
