"""The finite worlds of the served replica hold, and the guide to clusters says what they cover.

The table in the guide is written by these tests. After a change of the replica, refresh it with
`QUORATE_SEEDS=1 pytest --rewrite` on this file, without `-n`. The times in the table are recorded
by that command, and are never compared.
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any, NamedTuple

import pytest

from quorate.kernel import Kind, Network
from quorate.kernel.actor import plan_of
from quorate.protocols import build_world, paragraphs
from quorate.protocols.paxos.reconfigurable_paxos import Replica
from quorate.protocols.paxos.reconfigurable_paxos.bounded_replica import BoundedReplica
from quorate.protocols.paxos.reconfigurable_paxos.clients import ReadPath
from quorate.protocols.paxos.reconfigurable_paxos.finite_worlds import WORLDS
from quorate.workbench.modelcheck import check
from quorate.workbench.mutants import find_mutant
from support.meta.source import ROOT

PROTOCOL = "reconfigurable_paxos"
GUIDE = ROOT / "docs/guides/run-a-cluster.md"
BEGIN = "<!-- Written by tests/protocols/paxos/reconfigurable_paxos/test_finite_worlds.py. -->\n\n"
END = "\n<!-- End of the generated text. -->"
COLUMNS = {
    ReadPath.READ_INDEX: "States, if the leader confirms reads",
    ReadPath.ONE_ROUND_TRIP: "States, if the client confirms reads",
}
"""The heading of the table's column for each way of reading."""


class Row(NamedTuple):
    """A check of a world. With `reorders`, links reorder messages, and the search is reduced."""

    world: str
    settings: Mapping[str, object] = {}
    reorders: bool = False
    marks: tuple[pytest.MarkDecorator, ...] = ()

    @property
    def options(self) -> str:
        """What follows `--world` in the command that repeats the check."""
        words = [self.world, *(f"--set {name}={value}" for name, value in self.settings.items())]
        return " ".join(words) + (" --network multiset --reduce" if self.reorders else "")

    def description(self) -> list[str]:
        """The cells of the row that are the same for all ways of reading."""
        world = build_world(PROTOCOL, self.world, self.settings)
        in_order = world.network is Network.FIFO and not self.reorders
        bounds = "; ".join((*world.bounds, f"messages arrive in {'' if in_order else 'any '}order"))
        return [f"`{self.options}`", paragraphs(WORLDS[self.world])[0], f"A{bounds[1:]}."]


QUICK = (pytest.mark.slow, pytest.mark.essential)
SLOW = (pytest.mark.slow,)
NIGHTLY = (pytest.mark.nightly,)
ROWS = [
    Row("deposed_leader", marks=QUICK),
    Row("new_leader", marks=QUICK),
    Row("small", marks=QUICK),
    Row("promoted_learner", marks=QUICK),
    Row("inherited_change", marks=QUICK),
    Row("outdated_members", marks=QUICK),
    Row("unaware_member", marks=SLOW),
    Row("emptied_disk", marks=QUICK),
    Row("copied_disk", marks=QUICK),
    Row("rolled_back_disk", marks=QUICK),
    Row("foreign_volume", marks=SLOW),
    Row("foreign_volume", {"is_copy": True}, marks=SLOW),
    Row("readmitted_disk", marks=SLOW),
    Row("crash", marks=QUICK),
]


def cases() -> list[Any]:
    """Every row with every way of reading. Only the read index is checked in the quick tier."""
    return [
        pytest.param(
            row,
            reads,
            id=f"{row.options}-{reads}",
            marks=SLOW if row.marks is QUICK and reads is not ReadPath.READ_INDEX else row.marks,
        )
        for row in ROWS
        for reads in ReadPath
    ]


def guide_with(row: Row, reads: ReadPath, states: int, seconds: float | None) -> str:
    """The guide, with a new result in one cell. Without `seconds`, the cell keeps its time."""
    before, _, rest = GUIDE.read_text().partition(BEGIN)
    table, _, after = rest.partition(END)
    lines = [line.strip("| ").split(" | ") for line in table.splitlines()[2:]]
    results = {cells[0]: dict(zip(ReadPath, cells[3:], strict=False)) for cells in lines}

    own = results.setdefault(f"`{row.options}`", {})
    duration = own.get(reads, "").partition(" in ")[2] if seconds is None else f"{seconds:.1f} s"
    own[reads] = f"{states:,} in {duration}"

    rows = [["World", "What happens", "Bounds", *COLUMNS.values()], ["---"] * (3 + len(COLUMNS))]
    for each in ROWS:
        cells = each.description()
        rows.append(cells + [results.get(cells[0], {}).get(path, "not run") for path in ReadPath])
    return before + BEGIN + "".join(f"| {' | '.join(cells)} |\n" for cells in rows) + END + after


@pytest.mark.parametrize(("row", "reads"), cases())
def test_a_world_holds_in_as_many_states_as_the_guide_says(
    row: Row, reads: ReadPath, request: pytest.FixtureRequest
) -> None:
    """The search is complete, no invariant is violated, and some run serves a read or makes the
    world's change of members, so that the invariants are not vacuous."""
    world = build_world(PROTOCOL, row.world, {**row.settings, "reads": reads})
    assert any(prop.kind is Kind.SOMETIMES for prop in world.properties)
    began = time.process_time()
    result = check(world, network=Network.MULTISET if row.reorders else None, reduce=row.reorders)
    assert (result.exit_code, result.stop_reason) == (0, None), str(result)

    if request.config.getoption("--rewrite"):
        GUIDE.write_text(guide_with(row, reads, result.distinct, time.process_time() - began))
    assert GUIDE.read_text() == guide_with(row, reads, result.distinct, None), __doc__


def test_the_guide_lists_every_finite_world() -> None:
    """A world without a row would never be checked."""
    assert {row.world for row in ROWS} == set(WORLDS)


def test_the_worlds_replace_no_code_that_handles_a_message() -> None:
    """The worlds override only the methods of the served replica for starts and timers."""
    overridden = {name for name in vars(BoundedReplica) if callable(getattr(Replica, name, None))}
    assert {name for name in overridden if name[0] != "_"} == {"step", "on_start", "on_timer"}
    assert plan_of(Replica).handlers.items() <= plan_of(BoundedReplica).handlers.items()


@pytest.mark.slow
@pytest.mark.essential
@pytest.mark.parametrize(
    "name", ["reads_without_quorum", "counts_old_heartbeats", "reads_before_barrier"]
)
def test_the_checker_finds_a_stale_read_if_a_rule_for_reads_is_removed(name: str) -> None:
    """The same worlds hold with the rules in place. The second tier checks all other mutants."""
    violation = check(find_mutant(PROTOCOL, name).trial()).violation
    assert violation is not None
    assert violation.name == "no stale read"
