"""What does each protocol cost without failures, and is that what its formula says?

The cost of a run is the number of messages, message delays, forced writes (fsync) and write delays,
counted as in `quorate.kernel.cost`. Every protocol states its cost as a formula of the numbers
of its nodes; here failure-free runs of many sizes are measured and compared with it.

Source: Gray and Lamport, Consensus on Transaction Commit, TODS 31(1) 2006, sections 1 and 4.3.
Command: `quorate bench cost`.
"""

import itertools
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import msgspec

from quorate._util.introspection import annotations_of
from quorate.errors import UsageError
from quorate.kernel.cost import QUANTITIES, Cost
from quorate.protocols import Protocol, settings_of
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
