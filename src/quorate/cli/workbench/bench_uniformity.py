"""The command `quorate bench uniformity`."""

from collections.abc import Sequence
from pathlib import Path
from typing import Annotated

import msgspec

from quorate._util import progress_display, terminal
from quorate._util.parameters import Json, Option
from quorate.workbench.studies.plots import picture, plot_option
from quorate.workbench.studies.uniformity_cost import (
    HANDLE_US,
    MESSAGES,
    NODES,
    SEEDS,
    DeliveryCost,
    compare,
)


class UniformityFigures(msgspec.Struct, frozen=True):
    """The results that `--json` prints, with one row for each flavour of ordered delivery."""

    nodes: int
    seeds: int
    messages: int
    handle_us: int
    rows: list[DeliveryCost]


def uniformity_command(
    seeds: Annotated[int, Option(min=1, help="The number of runs for each protocol.")] = SEEDS,
    plot: Annotated[Path | None, plot_option("Plot the latency of a sender")] = None,
    json: Json = False,
) -> int:
    """Compare the cost of uniform and non-uniform atomic broadcast, and of consensus per message.

    All protocols run under the same seeded faults. Time is virtual, so the same seeds give the same
    results on any machine.
    """
    rows = list(progress_display.progress(compare(seeds), lambda row: row.flavour))
    figures = UniformityFigures(NODES, seeds, MESSAGES, HANDLE_US, rows)
    if plot is not None:
        draw(rows, plot)
    terminal.print_result(figures, show, json)
    return 0 if all(a == b for row in rows for a, b in row.costs.values()) else 1


def show(figures: UniformityFigures) -> None:
    """Print a table of the cost and the latency of each variant of ordered multicast."""
    terminal.table(
        ("", "uniform", "messages", "delays", "fsyncs", "p50 ms", "p99 ms", "/s"),
        [
            (
                row.flavour,
                "yes" if row.uniform else "no",
                *(
                    str(measured) if measured == formula else f"{measured}, not {formula}"
                    for measured, formula in (
                        row.costs[name] for name in ("messages", "delays", "forced writes")
                    )
                ),
                f"{row.p50_ms:.1f}",
                f"{row.p99_ms:.1f}",
                f"{row.per_second:,}",
            )
            for row in figures.rows
        ],
    )
    terminal.say(
        f"{figures.nodes} nodes. The sender holds the token, but is not the sequencer; Multi-Paxos "
        "has a stable leader, and its client is a node of its own; Paxos and Chandra-Toueg decide "
        "each message in an instance of its own. Messages, message delays and forced writes "
        "(fsync) are those of a failure-free run, and equal to the formula."
    )
    print()
    terminal.say(
        "p50, p99: latency until the sender knows the position of its message, over "
        f"{figures.seeds * figures.messages} messages. A message takes 0.5 to 2 ms, one in a "
        "hundred up to 20 ms more, and an fsync 1 ms. /s: multicasts a second that the busiest "
        f"node can handle, at {figures.handle_us} µs for each message sent or received."
    )


def draw(rows: Sequence[DeliveryCost], path: Path) -> None:
    """Plot the median and 99th percentile latency of each multicast variant to `path`."""
    names = list(dict.fromkeys(row.flavour for row in rows))
    with picture(path, (7, 4)) as figure:
        axes = figure.add_subplot()
        for uniform, label, colour in ((False, "not uniform", "C1"), (True, "uniform", "C0")):
            chosen = [row for row in rows if row.uniform is uniform]
            at = [-names.index(row.flavour) + (0.0 if uniform else 0.25) for row in chosen]
            axes.barh(at, [row.p50_ms for row in chosen], 0.25, color=colour, label=label)
            axes.plot([row.p99_ms for row in chosen], at, "|", color=colour, markersize=12)

        axes.set_yticks([-place for place in range(len(names))], names)
        axes.set_xlabel("ms until a sender knows the place of its message: median, and 99 %")
        axes.grid(alpha=0.3, axis="x")
        axes.legend()
