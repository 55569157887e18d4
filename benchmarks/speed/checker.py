"""How does the time of the model checker grow with the number of states?

Both engines check growing worlds, each in a process of its own. Seconds are processor time, so that
other programs do not count. Command: `python -m benchmarks.speed check`.
"""

from __future__ import annotations

import math
import multiprocessing
import resource
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from typing import Annotated, Any

from benchmarks.machine import describe_machine
from quorate._util import progress_display, terminal
from quorate._util.parameters import Json, Option
from quorate.protocols import build_world
from quorate.workbench.modelcheck import check
from quorate.workbench.studies.plots import log_log

Row = dict[str, Any]
PLAIN_MAX = 2_000_000  # the largest world that the plain engine is measured on
LARGE = 50_000  # states beyond which the start-up of a search does not matter
TLC_PER_SECOND = (130_000, 280_000)
"""Published rates of TLC for comparable models, in successors a second; not measured here."""

PAXOS: tuple[tuple[dict[str, object], int, bool], ...] = (
    ({}, 0, False),
    ({}, 1, False),
    ({"rounds": 2}, 0, True),
)
"""Settings, crashes, and whether to use reduction, which two rounds need."""


def check_command(
    participants_max: Annotated[
        int, Option(min=7, max=10, help="The most in two-phase commit.")
    ] = 9,
    plot: Annotated[
        Path | None,
        Option(metavar="FILE", help="Draw states against seconds: .svg, .png, .pdf."),
    ] = None,
    json: Json = False,
) -> int:
    """Measure both engines of the model checker on growing worlds."""
    rows = list(progress_display.progress(measure(participants_max), _name))
    growing = [r for r in rows if r["protocol"] == "gray_lamport_commit" and r["distinct"] > LARGE]
    data: Row = {
        "machine": describe_machine(),
        "rows": rows,
        "exponent": {
            engine: slope([r for r in growing if r["engine"] == engine])
            for engine in ("numpy", "plain")
        },
        "plain_over_numpy_seconds": ratios(rows),
    }
    if plot is not None:
        draw(rows, plot)
    if json:
        terminal.print_json(data)
        return 0
    terminal.table(
        ("world", "engine", "states", "seconds", "transitions/s", "MB"),
        [
            (
                _name(row),
                row["engine"],
                f"{row['distinct']:,}",
                f"{row['seconds']:.2f}",
                f"{row['transitions_per_second']:,.0f}",
                f"{row['peak_mb']:,.0f}",
            )
            for row in rows
        ],
    )
    for engine, exponent in data["exponent"].items():
        print(f"{engine}: from {LARGE:,} states on, seconds grow as states to the {exponent:.2f}")
    print(f"{data['machine']}; seconds of processor time")
    return 0


def measure(participants_max: int) -> Iterator[Row]:
    """Measure two-phase commit with 3 participants and more, then Paxos."""
    for participants in range(3, participants_max + 1):
        yield from _both("gray_lamport_commit", "tla", {"participants": participants}, 0, False)
    for settings, crashes, reduce in PAXOS:
        yield from _both("paxos", "small", settings, crashes, reduce)


def ratios(rows: list[Row]) -> dict[str, float]:
    """How many times as long the plain engine takes as the other one, by world."""
    seconds = {(_name(row), row["engine"]): row["seconds"] for row in rows}
    return {
        name: of_plain / seconds[name, "numpy"]
        for (name, engine), of_plain in seconds.items()
        if engine == "plain"
    }


def slope(rows: list[Row]) -> float:
    """The exponent with which seconds grow with states: least squares on logarithms."""
    points = [(math.log(row["distinct"]), math.log(row["seconds"])) for row in rows]
    x, y = (sum(axis) / len(points) for axis in zip(*points, strict=True))
    rise = sum((a - x) * (b - y) for a, b in points)
    return float(rise / sum((a - x) ** 2 for a, _ in points))


def draw(rows: list[Row], path: Path) -> None:
    """Draw states against seconds, both logarithmic. Raises UsageError without matplotlib."""
    with log_log(path, "distinct states", "seconds of one core") as axes:
        styles = {"gray_lamport_commit": "-", "paxos": "none"}
        for engine, marker in (("numpy", "o"), ("plain", "s")):
            for protocol, line in styles.items():
                some = [
                    (row["distinct"], row["seconds"])
                    for row in rows
                    if (row["engine"], row["protocol"], row["reduced"]) == (engine, protocol, False)
                ]
                filled = "full" if protocol == "gray_lamport_commit" else "none"
                label = f"{protocol.replace('_', ' ')}, {engine}"
                axes.plot(*zip(*some, strict=True), marker, ls=line, fillstyle=filled, label=label)
        growing = [
            r for r in rows if (r["protocol"], r["engine"]) == ("gray_lamport_commit", "numpy")
        ]
        slow, fast = ([r["transitions"] / rate for r in growing] for rate in TLC_PER_SECOND)
        axes.fill_between(
            [r["distinct"] for r in growing],
            fast,
            slow,
            color="grey",
            alpha=0.2,
            label="two phase commit at the published rates of TLC",
        )


def _name(row: Row) -> str:
    settings = "".join(f" {name}={value}" for name, value in row["settings"].items())
    crashes = f" crashes={row['crashes']}" if row["crashes"] else ""
    return f"{row['protocol']}{settings}{crashes}{' reduced' if row['reduced'] else ''}"


def _both(
    protocol: str, world: str, settings: Mapping[str, object], crashes: int, reduce: bool
) -> Iterator[Row]:
    numpy = _alone(protocol, world, settings, crashes, reduce, "numpy")
    yield numpy
    if numpy["distinct"] <= PLAIN_MAX:
        yield _alone(protocol, world, settings, crashes, reduce, "plain")


def _alone(*what: Any) -> Row:
    context = multiprocessing.get_context("spawn")
    with ProcessPoolExecutor(1, mp_context=context) as pool:
        return pool.submit(_measured, *what).result()


def _measured(
    protocol: str,
    world: str,
    settings: Mapping[str, object],
    crashes: int,
    reduce: bool,
    engine: str,
) -> Row:
    made = build_world(protocol, world, settings)
    began = time.process_time()
    result = check(made, engine=engine, crashes=crashes, reduce=reduce, graph_max=0)
    seconds = time.process_time() - began
    return {
        "protocol": protocol,
        "world": world,
        "settings": dict(settings),
        "crashes": crashes,
        "reduced": reduce,
        "engine": engine,
        "distinct": result.distinct,
        "transitions": result.transitions,
        "stop_reason": result.stop_reason,
        "seconds": seconds,
        "transitions_per_second": result.transitions / seconds,
        "peak_mb": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1_000,
    }
