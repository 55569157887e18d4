"""The command `quorate bench cost`."""

import itertools
from collections.abc import Callable, Iterator, Sequence
from typing import Annotated, Any

import msgspec

from quorate._util import progress_display, terminal
from quorate._util.parameters import Argument, Json, Option
from quorate._util.sizes import format_count
from quorate.protocols import Protocol, all_protocols, find, settings_of
from quorate.workbench.studies.cost import (
    CostFigure,
    cost_rows,
    size_rows,
    sizes,
)

HEADINGS = {
    "messages": "messages",
    "delays": "delays",
    "forced writes": "forced writes",
    "write delays": "write delays",
    "spontaneous write delays": "unasked",
}
WRONG_MAX = 10


def cost_command(
    protocol: Annotated[
        str | None,
        Argument(metavar="PROTOCOL", help="The protocols to measure. Default: all."),
    ] = None,
    participants: Annotated[
        int,
        Option(min=2, help="The number of participants in the transactions that are shown."),
    ] = 5,
    faults: Annotated[int, Option(min=0, help="The number of acceptor failures to tolerate.")] = 1,
    every: Annotated[bool, Option("--all", help="Show the costs for all measured sizes.")] = False,
    json: Json = False,
) -> int:
    """Measure the cost of failure-free runs at several sizes, and compare it with the formulas."""
    chosen = all_protocols() if protocol is None else (find(protocol),)
    rows = [
        row
        for entry in progress_display.progress(chosen, lambda protocol: protocol.name)
        for row in cost_rows(entry)
    ]

    if json:
        lines = ",\n".join(msgspec.json.encode(row).decode() for row in rows)
        print(f'{{"rows": [\n{lines}\n]}}')
    elif every or protocol is not None:
        for entry in chosen:
            _table(entry.name, [row for row in rows if row.protocol == entry.name], _size)
            print()
        _verdict(rows)
    else:
        rows += _summary(chosen, participants, faults)
        _verdict(rows)
    return 0 if all(row.measured == row.formula for row in rows) else 1


def _summary(chosen: Sequence[Protocol], participants: int, faults: int) -> list[CostFigure]:
    """Print the cost of each protocol at one size, and return the figures.

    Settings other than `participants` and `faults` keep their default sizes.
    """
    asked = {"participants": participants, "faults": faults}
    commit: list[CostFigure] = []
    others: list[CostFigure] = []
    for protocol in chosen:
        for settings in _shapes(protocol, asked):
            (commit if "participants" in settings else others).extend(size_rows(protocol, settings))

    people = f"{participants} participants"
    if commit:
        _table(f"{people}, {format_count(faults, 'fault')}", commit, _shape)
        print()
    if others:
        _table("others", others, lambda row: f"{row.protocol} {_size(row)}")
        print()
    return commit + others


def _shapes(protocol: Protocol, asked: dict[str, int]) -> Iterator[dict[str, Any]]:
    """Yield a protocol's settings once for each combination of the booleans that affect its cost.

    The other settings come from `asked`, or keep their defaults.
    """
    defaults = {**settings_of(protocol.worlds["main"]), **protocol.failure_free, **asked}
    choices = [
        (False, True) if kind is bool else (defaults[name],)
        for name, kind in sizes(protocol).items()
    ]
    for values in itertools.product(*choices):
        yield dict(zip(sizes(protocol), values, strict=True))


def _shape(row: CostFigure) -> str:
    flags = " ".join(name for name, on in row.settings.items() if on is True)
    return f"  {flags}" if flags else row.protocol


def _size(row: CostFigure) -> str:
    chosen = {name: value for name, value in row.settings.items() if value is not False}
    return " ".join(k if value is True else f"{k}={value}" for k, value in chosen.items())


def _table(title: str, rows: Sequence[CostFigure], label: Callable[[CostFigure], str]) -> None:
    runs: dict[tuple[str, str], dict[str, str]] = {}
    for row in rows:
        differs = "" if row.measured == row.formula else f", not {row.formula}"
        mark = "*" if row.exception else ""
        run = runs.setdefault((row.protocol, label(row)), {})
        run[row.quantity] = f"{row.measured}{mark}{differs}"

    shown = [name for name in HEADINGS if any(name in found for found in runs.values())]
    cells = ((run, *(found.get(name, "") for name in shown)) for (_, run), found in runs.items())
    terminal.table((title, *(HEADINGS[name] for name in shown)), cells)


def _verdict(rows: Sequence[CostFigure]) -> None:
    if any(row.quantity == "spontaneous write delays" for row in rows):
        terminal.say("unasked: write delays if participants prepare without being asked.")
    wrong = [row for row in rows if row.measured != row.formula]
    small = sum(row.exception != 0 for row in rows)
    found = f"{len(wrong)} differ from" if wrong else "each is"
    terminal.say(f"{len(rows):,} figures measured: {found} what the formula gives.")
    for row in wrong[:WRONG_MAX]:
        print(f"{row.protocol} {_size(row)}: {row.quantity} {row.measured}, not {row.formula}")
    if small:
        terminal.say(
            f"{small} of them, marked *, are of sizes too small for the formula of the paper, "
            "which is corrected there."
        )
