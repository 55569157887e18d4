"""`quorate bench cost`."""

import msgspec
import pytest

from quorate.cli.workbench import bench_cost
from quorate.protocols import find
from quorate.workbench.studies.cost import cost_rows
from support.cli.runner import Quorate


def test_costs_are_shown_beside_their_formulas(quorate: Quorate) -> None:
    code, out, _ = quorate("bench", "cost", "paxos")
    assert code == 0
    assert max(map(len, out.splitlines())) <= 80
    assert "acceptors=7 learners=5" in out
    rows = msgspec.json.decode(quorate("bench", "cost", "gray_lamport_commit", "--json")[1])["rows"]
    assert len(rows) == 7 * 2 * 5
    assert rows[-2] == {
        "protocol": "gray_lamport_commit",
        "participants": 8,
        "faults": 0,
        "colocated": True,
        "quantity": "write delays",
        "measured": 3,
        "formula": 3,
        "exception": 0,
        "settings": {"participants": 8, "colocated": True},
    }


def test_the_size_for_the_costs_of_all_protocols_can_be_chosen(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(bench_cost, "all_protocols", lambda: (find("paxos_commit"), find("lease")))
    monkeypatch.setattr(bench_cost, "cost_rows", lambda _: ())
    code, out, _ = quorate("bench", "cost", "--participants", 3, "--faults", 3)
    assert code == 0
    assert max(map(len, out.splitlines())) <= 80
    lines = [line.split() for line in out.splitlines()]
    assert ["faster", "colocated", "20*", "3", "7", "3", "2"] in lines
    assert ["lease", "acceptors=3", "6", "2", "4", "2"] in lines


def test_a_cost_that_differs_from_its_formula_is_reported_and_fails(
    quorate: Quorate, monkeypatch: pytest.MonkeyPatch
) -> None:
    right = next(cost_rows(find("lease")))
    wrong = msgspec.structs.replace(right, formula=9)
    monkeypatch.setattr(bench_cost, "cost_rows", lambda _: [wrong])
    code, out, _ = quorate("bench", "cost", "lease")
    assert code == 1
    assert "4, not 9" in out
    assert "1 differ from what the formula gives.\nlease acceptors=2: messages 4, not 9" in out
