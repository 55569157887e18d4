"""What does each protocol cost without failures, and is that what its formula says?

The cost of a run is the number of messages, message delays, forced writes (fsync) and write delays,
counted as in `quorate.kernel.cost`. Every protocol states its cost as a formula of the numbers
of its nodes; here failure-free runs of many sizes are measured and compared with it.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006, sections 1 and 4.3.
Command: `quorate bench cost`.
"""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Annotated, Any

import msgspec

from quorate._util import terminal
from quorate._util.introspection import annotations_of
from quorate._util.parameters import Argument, Json, Option
from quorate._util.sizes import format_count
from quorate.errors import UsageError
from quorate.kernel.cost import QUANTITIES, Cost
from quorate.protocols import Protocol, all_protocols, find, settings_of
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.traces.cost import measure

SIZES = (-1, 0, 1, 2, 4)
"""The offsets from its default at which a size setting is measured, unless it is in `RANGES`."""

RANGES: Mapping[str, Sequence[int]] = {"participants": range(2, 9), "faults": range(4)}
"""The values at which the size settings with these names are measured."""

NODES = ("participants", "nodes", "acceptors", "senders")


class CostFigure(msgspec.Struct, frozen=True, kw_only=True):
    """One cost of a run, such as its number of messages, with the measured and predicted values.

    `participants` is the number of nodes that take part, whatever the protocol calls them. `faults`
    is the number of acceptors that may stop without blocking the protocol. `exception` corrects the
    formula for systems that are too small for it to apply, and is nearly always 0.
    """

    protocol: str
    participants: int
    faults: int
    colocated: bool
    quantity: str
    measured: int
    formula: int
    exception: int
    settings: dict[str, Any]


def expected(protocol: Protocol, settings: Mapping[str, object]) -> Cost:
    """Return the cost that the protocol's formula predicts for these settings."""
    known = {**settings_of(protocol.worlds["main"]), **protocol.failure_free, **settings}
    return protocol.cost(**{name: known[name] for name in sizes(protocol)})


def cost_rows(
    protocol: Protocol, ranges: Mapping[str, Sequence[int]] = RANGES
) -> Iterator[CostFigure]:
    """Measure failure-free runs of many sizes, and skip the sizes that the world rejects."""
    choices = [_range(protocol, name, kind, ranges) for name, kind in sizes(protocol).items()]
    for values in itertools.product(*choices):
        try:
            yield from size_rows(protocol, dict(zip(sizes(protocol), values, strict=True)))
        except UsageError:
            continue


def size_rows(protocol: Protocol, settings: dict[str, Any]) -> Iterator[CostFigure]:
    """Measure the failure-free run of one size, and yield one figure for each quantity.

    If participants can prepare without being asked, the write delays of that variant are measured,
    too. Raises UsageError for a size that the world rejects.
    """
    formula = expected(protocol, settings)
    nodes = next((settings[name] for name in NODES if name in settings), 0)
    majority = (nodes - 1) // 2 if "2f + 1" in protocol.model else 0

    def figure(quantity: str, measured: int, exact: int, exception: int) -> CostFigure:
        return CostFigure(
            protocol=protocol.name,
            participants=nodes,
            faults=settings.get("faults", majority),
            colocated=settings.get("colocated", False),
            quantity=quantity.replace("_", " "),
            measured=measured,
            formula=exact,
            exception=exception,
            settings=settings,
        )

    measured = measure(failure_free_diagram(protocol, settings), formula.counted)
    for name in QUANTITIES:
        exact = formula.exact(name)
        yield figure(name, getattr(measured, name), exact, exact - getattr(formula, name))
    if formula.spontaneous_write_delays is not None:
        measured = measure(failure_free_diagram(protocol, settings | {"spontaneous": True}))
        name = "spontaneous_write_delays"
        exact = formula.spontaneous_write_delays
        yield figure(name, measured.write_delays, exact, 0)


def sizes(protocol: Protocol) -> dict[str, Any]:
    """Return the names and types of the settings on which the cost formula depends."""
    hints = annotations_of(protocol.cost)
    return {name: kind for name, kind in hints.items() if name != "return"}


def _range(
    protocol: Protocol, name: str, kind: Any, ranges: Mapping[str, Sequence[int]]
) -> Sequence[Any]:
    if name in ranges:
        return ranges[name]
    if kind is bool:
        return (False, True)
    if kind is not int:
        return tuple(kind)  # an enumeration
    default = {**settings_of(protocol.worlds["main"]), **protocol.failure_free}[name]
    return tuple(default + more for more in SIZES if default + more >= 1)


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
        for entry in terminal.progress(chosen, lambda protocol: protocol.name)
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
