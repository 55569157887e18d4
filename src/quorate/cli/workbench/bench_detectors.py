"""The quality and the classes of all failure detectors: `quorate bench detectors`."""

from itertools import product
from typing import Annotated

import msgspec

from quorate._util import progress_display, terminal
from quorate._util.parameters import Json, Option
from quorate.workbench.studies.detectors.classes import (
    CLASSIFIED,
    MODELS,
    Membership,
    classify,
    show_classes,
)
from quorate.workbench.studies.detectors.quality import (
    DETECTORS,
    FAULTS,
    NODES,
    SEEDS,
    WATCHED_MS,
    Metric,
    first_ask,
    grade,
    show_quality,
)


class DetectorFigures(msgspec.Struct, frozen=True):
    """The quality and the classes of the detectors, as `--json` prints them."""

    nodes: int
    watched_ms: int
    seeds: int
    rows: list[Metric]
    classes: list[Membership]


def detectors_command(
    seeds: Annotated[
        int,
        Option(min=1, help="The number of seeds for each detector under each fault model."),
    ] = SEEDS,
    json: Json = False,
) -> int:
    """Compare the detection time, false suspicions and class of the failure detectors.

    All detectors run under the same seeded faults. Time is virtual, so the same seeds give the same
    results on any machine.
    """
    figures = measure(seeds)
    terminal.print_result(figures, show, json)
    return 0 if all(row.measured <= (row.limit or row.measured) for row in figures.rows) else 1


def measure(seeds: int) -> DetectorFigures:
    """Measure the quality of every detector, and classify it under every model."""
    rows: list[Metric] = []
    graded = product(DETECTORS, FAULTS)
    for detector, kind in progress_display.progress(
        graded, lambda pair: f"{pair[0].name}: {pair[1]}"
    ):
        rows += grade(detector, kind, seeds)
    rows += map(first_ask, (4, 8, 16))

    classified = product(CLASSIFIED, MODELS)
    classes = [
        classify(detector, model, seeds)
        for detector, model in progress_display.progress(
            classified, lambda pair: f"{pair[0].name}: {pair[1].name}"
        )
    ]
    return DetectorFigures(NODES, WATCHED_MS, seeds, rows, classes)


def show(figures: DetectorFigures) -> None:
    """Print the quality metrics and the classes of the failure detectors as tables."""
    terminal.say(
        f"{figures.nodes} nodes watch each other; {figures.seeds} seeds, "
        f"{figures.watched_ms / 1000:.0f} s of virtual time each. T_D: detection time, from a "
        "failure until a node suspects the failed one permanently. λ_M: mistakes a minute of one "
        "node about another. T_M: duration of a mistake. P_A: probability that a node is right "
        "about a live one. messages: sent by one node."
    )
    print()
    show_quality(figures.rows)
    print()
    show_classes(figures.classes)
