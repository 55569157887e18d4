"""The tables that compare replicated objects with their alternatives, and with plain instances."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable
from typing import Any

from docsite.bar_chart import Bar, bar_chart
from docsite.markup import notice, table
from docsite.results import grouped

Result = dict[str, Any]

SIMILAR_RATIO = 1.2
"""Two rates count as similar unless one exceeds the other by this factor."""
ON_POSTGRES = "Quorate on PostgreSQL"
CHARTED_LOADS = {
    "1 × change any record": "One process changes random records",
    "1 × 95 % local reads": "One process, 95 % reads (local in Quorate and ZODB)",
    "12 × change the same record": "Twelve processes change the same record",
}


def comparison(result: Result) -> Result:
    """Add a table of rates and a table of verdicts to a result of benchmarks/same_job.py."""
    rates: dict[str, dict[str, float]] = defaultdict(dict)
    ours: dict[str, None] = {}
    peers: dict[str, None] = {}
    for row in result["rows"]:
        system = system_of(row)
        if row["store"]:
            ours[system] = None
        else:
            peers[system] = None
        rates[f"{row['processes']} × {row['mix']}"][system] = row["per_s"]

    systems = [*ours, *peers]
    rate_rows, verdict_rows, best_rates = [], [], {}
    for load, measured in rates.items():
        cells = (round(measured[each]) if each in measured else "–" for each in systems)
        rate_rows.append((load, *cells))
        # A system without a local copy competes with its up-to-date reads.
        best = best_rates[load] = rates[load.replace("local", "up-to-date")] | measured
        for system in ours:
            verdicts = (verdict(best[system] / best[peer]) for peer in peers)
            verdict_rows.append((system, load, *verdicts))
    verdict_rows.sort(key=lambda row: systems.index(row[0]))
    return result | {
        "rates": table(("processes × operations", *systems), rate_rows),
        "verdicts": table(
            ("", "processes × operations", *(f"against {peer}" for peer in peers)), verdict_rows
        ),
        "best_rates": best_rates,
        "similar_ratio": SIMILAR_RATIO,
        "spread": round(max(max(row["rounds"]) / min(row["rounds"]) for row in result["rows"]), 1),
    }


def over_network(result: Result) -> Result:
    """Add a comparison for each round-trip time to the part `network` of benchmarks/same_job.py."""
    by_round_trip = {}
    for round_trip_ms in result["measured_round_trips_ms"]:
        rows = [row for row in result["rows"] if row["round_trip_ms"] == int(round_trip_ms)]
        by_round_trip[round_trip_ms] = comparison(result | {"rows": rows})
    spread = max(each["spread"] for each in by_round_trip.values())
    return result | {"by_round_trip": by_round_trip, "spread": spread}


def tally(compared: Result, peer: str) -> str:
    """Say under how many loads of a comparison Quorate on PostgreSQL beats a peer, or loses."""
    loads = compared["best_rates"].values()
    counts = Counter(verdict(rates[ON_POSTGRES] / rates[peer]).split()[-1] for rates in loads)
    return (
        f"faster in {counts['faster'] or 'none'} of the {len(loads)} rows, "
        f"and slower in {counts['slower'] or 'none'}"
    )


def network_chart(lookups: Result, network: Result) -> str:
    """Draw some rates of the parts `lookups` and `network` side by side."""
    columns = {"no network": comparison(lookups)}
    for round_trip_ms, compared in over_network(network)["by_round_trip"].items():
        columns[f"{round_trip_ms} ms round trip"] = compared

    systems = dict.fromkeys(map(system_of, network["rows"]))
    rows = {
        heading: {
            column: {system: Bar([compared["best_rates"][load][system]]) for system in systems}
            for column, compared in columns.items()
        }
        for load, heading in CHARTED_LOADS.items()
    }
    title = "Operations per second. Longer is better, and each panel has its own scale."
    return notice("benchmarks/results") + bar_chart(title, rows, ON_POSTGRES)


def fixed_load(result: Result) -> Result:
    """Add a table for each quantity to a result of benchmarks/fixed_load.py."""

    def tabulate(quantity: str, decimals: int, compare: Callable[[float], str]) -> str:
        loads: dict[str, dict[str, float]] = defaultdict(dict)
        for row in sorted(result["rows"], key=lambda row: row["mix"]):
            if row[quantity] is not None:
                loads[f"{row['processes']} × {row['mix']}"][system_of(row)] = row[quantity]
        rows = [
            (
                load,
                *(f"{values[system]:,.{decimals}f}" for system in systems),
                compare(values[ON_POSTGRES] / values["Django"]),
            )
            for load, values in loads.items()
        ]
        return table(("workers × operations", *systems, f"{ON_POSTGRES} against Django"), rows)

    systems = dict.fromkeys(map(system_of, result["rows"]))
    return result | {
        "cpu": tabulate("cpu_ms", 1, "{:.1f} × as much".format),
        "latency": tabulate("median_ms", 1, lambda ratio: verdict(1 / ratio)),
        "full_load": tabulate("full_load_per_s", 0, verdict),
    }


def system_of(row: Result) -> str:
    return f"{row['system']} on {row['store']}" if row["store"] else str(row["system"])


def verdict(ratio: float) -> str:
    """Describe the ratio of two rates in words."""
    if ratio >= SIMILAR_RATIO:
        return f"{ratio:.1f} × faster"
    if ratio <= 1 / SIMILAR_RATIO:
        return f"{1 / ratio:.1f} × slower"
    return "similar"


def method_costs(result: Result) -> Result:
    """Add a table for each number of records to a result of benchmarks/methods.py."""
    by_size = grouped(result["rows"], "records")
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
