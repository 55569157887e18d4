"""The tables and the chart of the page on overload."""

from __future__ import annotations

from collections.abc import Sequence
from statistics import mean, median

from docsite.diagrams import ACCENTS, standalone, svg_picture, svg_text
from docsite.markup import span, table
from docsite.results import Row, grouped, load_result

# The plot's area, in pixels.
LEFT, RIGHT, TOP, BOTTOM = 60, 480, 50, 300
WIDTH = 720
LINE_HEIGHT = 18


def _column(rows: Sequence[Row], field: str, format: str = ",.0f") -> str:
    return span((row[field] for row in rows), format)


def parts() -> dict[str, object]:
    """Return the values of the page's placeholders."""
    costs, crowd, surge, simulated = (
        load_result(f"overload-{name}") for name in ("costs", "crowd", "surge", "simulated")
    )
    return {
        "costs": {
            name: _column(costs["rows"], name)
            for name in ("frame_us", "command_us", "idle_percent")
        },
        "handshake_ms": {
            curve: span((row["handshake_us"] / 1000 for row in runs), ".1f")
            for curve, runs in grouped(costs["rows"], "curve").items()
        },
        "surge": surge | {"table": _surges(surge), "generator": _generator(surge["rows"])},
        "crowd": crowd | {"table": _crowds(crowd["rows"])},
        "simulated_surges": _simulated_surges(simulated["surges"]),
        "simulated_crowds": _simulated_crowds(simulated["crowds"]),
        "healthy": _healthy(),
        "healthy_rounds": {ms: load_result(f"overload-healthy-{ms}ms")["rounds"] for ms in (1, 20)},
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


def _generator(rows: Sequence[Row]) -> dict[str, str]:
    """Describe how well the load generator has kept up."""
    shares = (100 * row["offered"] / (row["capacity"] * row["multiple"]) for row in rows)
    return {"percent": span(shares), "cores": f"{max(row['client_cores'] for row in rows):.1f}"}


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


def _simulated_surges(rows: Sequence[Row]) -> str:
    headings = "store", "calls", "load", "capacity per s", "useful per s", "elections", "locks lost"
    return table(
        (*headings, "errors 5 s later"),
        (
            (
                row["store"],
                row["job"],
                f"{row['multiple']} ×",
                round(row["capacity"]),
                round(row["useful"]),
                row["elections"],
                row["locks_lost"],
                row["late_errors"],
            )
            for row in rows
        ),
    )


def _simulated_crowds(rows: Sequence[Row]) -> str:
    return table(
        ("clients", "the leader is", "a handshake, ms", "last client, s", "locks lost"),
        (
            (
                row["clients"],
                row["failure"],
                round(1000 * row["handshake_s"]),
                f"{row['longest_s']:.1f}",
                row["locks_lost"],
            )
            for row in rows
        ),
    )


def _healthy() -> str:
    def cell(runs: Sequence[Row], *, has_window: bool) -> str:
        values = [row["value"] for row in runs if row["window"] is has_window]
        format = ".1f" if isinstance(values[0], float) else ",.0f"
        return f"{median(values):{format}} ({span(values, format)})"

    rows = [
        (
            f"{delay_ms} ms",
            load,
            cell(runs, has_window=False),
            cell(runs, has_window=True),
        )
        for delay_ms in (1, 20)
        for load, runs in grouped(
            load_result(f"overload-healthy-{delay_ms}ms")["rows"], "load"
        ).items()
    ]
    return table(("round trip", "figure", "without the window", "with it"), rows)


def chart() -> str:
    """Draw the useful rate against the offered load, both as multiples of the capacity."""
    rows = load_result("overload-surge")["rows"]
    x_max = max(round(row["multiple"]) for row in rows)
    y_max = 1 + int(max(row["useful"] / row["capacity"] for row in rows))

    def x(offered: float) -> float:
        return LEFT + (RIGHT - LEFT) * offered / x_max

    def y(useful: float) -> float:
        return BOTTOM - (BOTTOM - TOP) * useful / y_max

    title = "Successful writes, in multiples of each system's own capacity"
    shapes = [
        svg_text(LEFT, TOP - LINE_HEIGHT, title, anchor="start"),
        f'<path d="M{LEFT} {TOP}V{BOTTOM}H{RIGHT}" fill="none" stroke="currentColor"/>',
        f'<path d="M{LEFT} {y(1):.1f}H{RIGHT}" stroke="#9ca3af" stroke-dasharray="4"/>',
        *(svg_text(x(tick), BOTTOM + LINE_HEIGHT, str(tick)) for tick in range(x_max + 1)),
        *(svg_text(LEFT - 8, y(tick) + 4, str(tick), anchor="end") for tick in range(y_max + 1)),
        svg_text(x(x_max / 2), BOTTOM + 2 * LINE_HEIGHT, "offered load, without retries"),
    ]
    for colour, (system, runs) in zip(ACCENTS, grouped(rows, "system").items(), strict=False):
        line = []
        for group in grouped(runs, "multiple").values():
            dots = [
                (x(row["offered"] / row["capacity"]), y(row["useful"] / row["capacity"]))
                for row in group
            ]
            shapes += [
                f'<circle cx="{a:.1f}" cy="{b:.1f}" r="3" fill="{colour}"/>' for a, b in dots
            ]
            line.append([mean(axis) for axis in zip(*dots, strict=True)])
        points = " ".join(f"{a:.1f},{b:.1f}" for a, b in line)
        shapes.append(f'<polyline points="{points}" fill="none" stroke="{colour}"/>')
        shapes.append(svg_text(RIGHT + 16, line[-1][1] + 4, system, colour, anchor="start"))
    return standalone(svg_picture(WIDTH, BOTTOM + 3 * LINE_HEIGHT, title, shapes))
