"""The tables that compare replicated objects with their alternatives, and with plain instances."""

from collections import defaultdict

from docsite.markup import bold_if, table
from docsite.results import Parts, Row, load_result

Rates = dict[str, dict[str, float]]
"""Operations per second, by the label of the load and then by that of the system."""


def parts() -> Parts:
    """Return the values of the page's placeholders."""
    return {
        "lookups": _comparison(load_result("objects-lookups")),
        "searches": _comparison(load_result("objects-searches")),
        "network": _comparison(load_result("objects-network")),
        "method_table": _cost_table(load_result("objects-methods")["rows"]),
        "counters": _counters(),
        "embedded": _embedded(),
    }


def rates_of(rows: list[Row]) -> Rates:
    """Collect the rates of the rows of benchmarks/same_job.py."""
    rates: Rates = defaultdict(dict)
    for row in rows:
        rates[f"{row['processes']} × {row['mix']}"][_system_of(row)] = row["per_s"]
    return rates


def _system_of(row: Row) -> str:
    return f"{row['system']} on {row['store']}" if row["store"] else str(row["system"])


def _rate_table(rates: Rates) -> str:
    names = dict.fromkeys(system for measured in rates.values() for system in measured)
    systems = sorted(names, key=lambda name: " on " not in name)  # Quorate's stores come first
    lines = []
    for load, measured in rates.items():
        # A system without a local copy competes with its up-to-date reads.
        best = max((rates[load.replace("local", "up-to-date")] | measured).values())
        cells = {name: bold_if(f"{rate:,.0f}", rate == best) for name, rate in measured.items()}
        lines.append((load, *(cells.get(system, "–") for system in systems)))
    return table(("processes × operations", *systems), lines)


def _rounds_text(result: Row) -> str:
    spread = max(max(row["rounds"]) / min(row["rounds"]) for row in result["rows"])
    return (
        f"Each rate is the mean of {result['rounds']} rounds of {result['seconds']:g} s, "
        f"which differed by a factor of up to {spread:.1f}."
    )


def _comparison(result: Row) -> Parts:
    rates = _rate_table(rates_of(result["rows"]))
    return result | {"table": rates, "rounds_text": _rounds_text(result)}


def _counters() -> Parts:
    found = load_result("objects-counters")
    rates: Rates = defaultdict(dict)
    for row in found["rows"]:
        counter = "the same counter" if row["items"] == 100 else f"any of {row['items']:,} counters"
        rates[f"{row['processes']} × {counter}"][_system_of(row)] = row["calls_per_s"]
    return found | {"table": _rate_table(rates)}


def _embedded() -> Parts:
    found = load_result("embedded")
    figures = {
        "memory of one host (MiB)": "{memory_mib:.0f}",
        "time to the first call (s)": "{first_call_s:.1f}",
        "pause after a kill (s)": "{pause_s:.2f}",
        "calls per second, 1 caller on each host": "{rate_1:,.0f}",
        "calls per second, 64 callers on each host": "{rate_64:,.0f}",
    }
    systems = found["systems"]
    rows = [(name, *map(text.format_map, systems.values())) for name, text in figures.items()]
    return found | {"table": table(["", *systems], rows)}


def _cost_table(shapes: list[Row]) -> str:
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
        return "<0.01"
    if value < 10:
        return f"{value:.2g}"
    return f"{value:,.0f}"
