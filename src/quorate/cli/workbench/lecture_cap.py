"""The experiment of `quorate lecture cap`, which --live, --runs or --plot starts."""

from pathlib import Path
from typing import Annotated

import msgspec

from quorate._util import progress_display, terminal
from quorate._util.parameters import Option
from quorate.runtime import run
from quorate.workbench.studies.cap.experiment import (
    SIDES,
    Plan,
    StoreResult,
    simulate_store,
    summed_up,
)
from quorate.workbench.studies.cap.live import run_all
from quorate.workbench.studies.cap.stores import STORES
from quorate.workbench.studies.plots import picture, plot_option

Live = Annotated[bool, Option("--live", help="For cap: use real processes and disks.")]
Runs = Annotated[
    int | None,
    Option(min=1, help="For cap: the number of runs. Default: 10, or 1 with --live."),
]
Plot = Annotated[
    Path | None, plot_option("For cap: plot the fraction of calls that got a response")
]

RUNS = 10
PHASES = {"before": "before", "during": "during", "after": "after"}
ROWS = {
    "linearizable": "linearizable",
    "sequential": "sequentially consistent",
    "sessions": "session guarantees",
    "converged": "all read the same at the end",
}
LIVE = Plan(calls=40, cut=10, mend=20, reads=12, pace_ms=150)
"""The plan for real processes, which leaves enough time for a busy machine."""


class CapFigures(msgspec.Struct, frozen=True):
    """The results of the CAP experiment, as `--json` prints them."""

    plan: Plan
    runs: int
    live: bool
    rows: list[StoreResult]


def cap(runs: int | None, live: bool, plot: Path | None, json: bool) -> int:
    """Run the CAP experiment on each store, and print the results."""
    figures = measure(runs or (1 if live else RUNS), LIVE if live else Plan(), live)
    if plot is not None:
        draw(figures, plot)
    terminal.print_result(figures, show, json)
    return 0 if all(row.is_as_expected(figures.runs) for row in figures.rows) else 1


def measure(runs: int, plan: Plan, live: bool = False) -> CapFigures:
    """Run every store `runs` times. Each run has its own seed, and so different calls."""
    transcripts = []
    with progress_display.ticker() as tick:
        for seed in range(runs):
            tick.show(f"run {seed + 1} of {runs}")
            transcripts.append(
                run(run_all(plan, seed))
                if live
                else [simulate_store(store, plan, seed) for store in STORES]
            )
        by_store = zip(STORES, zip(*transcripts, strict=True), strict=True)
        return CapFigures(
            plan, runs, live, [summed_up(store, results) for store, results in by_store]
        )


def show(figures: CapFigures) -> None:
    """Print the results as a table, with one column for each store."""
    plan = figures.plan
    where = "processes of this machine" if figures.live else "simulated sites"
    terminal.say(
        f"Three {where}, each with a replica and a client that reads or writes every "
        f"{plan.pace_ms} ms. From call {plan.cut} to call {plan.mend} of {plan.calls}, the network "
        "is partitioned: two of them are the majority, the third is the minority."
    )
    print()

    lines = [
        (f"served {words}, {side}", *(f"{row.served[side][phase]:.0%}" for row in figures.rows))
        for phase, words in PHASES.items()
        for side in SIDES
    ]
    lines += [
        (words, *(_held(row, name, figures.runs) for row in figures.rows))
        for name, words in ROWS.items()
    ]
    lines.append(("writes reordered", *(f"{row.moved:,}" for row in figures.rows)))
    lines.append(("served writes that are lost", *(f"{row.lost:,}" for row in figures.rows)))
    terminal.table(("", *(row.kind for row in figures.rows)), lines)

    print()
    terminal.say(
        "; ".join(f"{row.kind}: {row.protocol}" for row in figures.rows) + " with votes=2."
    )


def _held(row: StoreResult, name: str, runs: int) -> str:
    unknown = f", {row.unknown[name]} unknown" if row.unknown[name] else ""
    return f"{row.holds[name]} of {runs}{unknown}"


def draw(figures: CapFigures, path: Path) -> None:
    """Plot the share of served calls over time, for each store and each side of the partition."""
    plan = figures.plan
    with picture(path, (7, 6)) as figure:
        every = figure.subplots(len(figures.rows), sharex=True)
        for axes, row in zip(every, figures.rows, strict=True):
            for side, style in zip(SIDES, ("-", "--"), strict=True):
                shares = row.series[side]
                seconds = [number * plan.pace_ms / 1_000 for number in range(len(shares))]
                axes.plot(seconds, [100 * share for share in shares], style, label=side)
            begin, end = (call * plan.pace_ms / 1_000 for call in (plan.cut, plan.mend))
            axes.axvspan(begin, end, color="grey", alpha=0.2, lw=0)
            axes.set_title(f"{row.kind}: {row.protocol}", loc="left", fontsize="medium")
            axes.set_ylim(-8, 108)
            axes.set_yticks((0, 50, 100))

        every[0].legend(loc="lower right")
        figure.supylabel("calls served, %", fontsize="medium")
        every[-1].set_xlabel("time, s; the network is cut where it is grey")
