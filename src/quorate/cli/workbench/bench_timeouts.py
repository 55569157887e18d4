"""The command `quorate bench timeouts`."""

from collections.abc import Sequence
from pathlib import Path
from typing import Annotated

import msgspec

from quorate._util import progress_display, terminal
from quorate._util.parameters import Json, Option
from quorate.workbench.studies.paxos_timeouts import (
    DELAY_MS,
    LIMIT_MS,
    LOSS,
    SEEDS,
    DecisionTimes,
    sweep,
)
from quorate.workbench.studies.plots import log_log, plot_option


class TimeoutFigures(msgspec.Struct, frozen=True):
    """The results that `--json` prints. `delay_ms` is the mean delay of a message."""

    delay_ms: float
    loss: float
    limit_ms: int
    rows: list[DecisionTimes]


def timeouts_command(
    seeds: Annotated[int, Option(min=10, help="The number of runs for each timeout.")] = SEEDS,
    plot: Annotated[
        Path | None, plot_option("Plot the time to a decision against the timeout")
    ] = None,
    json: Json = False,
) -> int:
    """Measure how the retry timeout affects the time to a decision for three Paxos proposers.

    Time is virtual, so the same seeds give the same results on any machine.
    """
    rows = list(progress_display.progress(sweep(seeds), lambda row: f"{row.timeout_ms} ms"))
    if plot is not None:
        draw(rows, plot)
    if json:
        terminal.print_json(TimeoutFigures(DELAY_MS, LOSS, LIMIT_MS, rows))
    else:
        show(rows)
    return 0


def show(rows: Sequence[DecisionTimes]) -> None:
    """Print a table of the time that Paxos takes to decide with each timeout."""
    terminal.table(
        ("timeout ms", "decided", "median ms", "10 %", "90 %", "deliveries"),
        [
            (
                f"{row.timeout_ms:,}",
                f"{row.decided} of {row.seeds}",
                f"{row.median_ms:,}",
                f"{row.low_ms:,}",
                f"{row.high_ms:,}",
                f"{row.deliveries:,.0f}",
            )
            for row in rows
        ],
    )
    terminal.say(
        f"Messages take {DELAY_MS:g} ms on average, {LOSS:.0%} are lost, and the first leader "
        "stops. Each timeout is drawn from one to two times the value shown. Runs without a "
        f"decision count with {LIMIT_MS:,} ms."
    )


def draw(rows: Sequence[DecisionTimes], path: Path) -> None:
    """Plot the time to a decision against the timeout, on logarithmic axes."""
    with log_log(
        path, "timeout of a proposer, at least, ms", "time until some node decides, ms"
    ) as axes:
        x = [row.timeout_ms for row in rows]
        low = [row.low_ms for row in rows]
        high = [row.high_ms for row in rows]
        axes.fill_between(x, low, high, alpha=0.2, label="eight of ten seeds")
        axes.plot(x, [row.median_ms for row in rows], "o-", label="median")
        axes.axvline(
            4 * DELAY_MS, color="grey", ls="--", label="a round without rivals: four delays"
        )
        axes.axhline(LIMIT_MS, color="grey", ls=":", label="not decided by then")
