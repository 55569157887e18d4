"""The cost of uniform delivery: the recorded figures, and what they show."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest

from quorate.cli.workbench.bench_uniformity import UniformityFigures, draw
from quorate.workbench.studies import uniformity_cost
from support.meta.source import ROOT

ON_RECORD = msgspec.json.decode(
    (ROOT / "benchmarks" / "results" / "uniformity.json").read_bytes(), type=UniformityFigures
)


@pytest.mark.nightly
@pytest.mark.slow
def test_the_recorded_figures_are_up_to_date(monkeypatch: pytest.MonkeyPatch) -> None:
    """This checks a part of the file, which `make bench PART=studies` writes."""
    some = [each for each in uniformity_cost.FLAVOURS if each.protocol in ("multi_paxos", "paxos")]
    some.append(uniformity_cost.FLAVOURS[0])
    monkeypatch.setattr(uniformity_cost, "FLAVOURS", some)
    named = [row for row in ON_RECORD.rows if row.flavour in {each.name for each in some}]
    assert list(uniformity_cost.compare(ON_RECORD.seeds)) == [*named[2:], named[0]]


def test_uniformity_costs_every_abcast_messages_and_time() -> None:
    rows = {(row.protocol, row.uniform): row for row in ON_RECORD.rows}
    assert all(a == b for row in rows.values() for a, b in row.costs.values())
    for protocol in ("abcast_by_token", "abcast_by_sequencer", "abcast_by_timestamps"):
        cheap, dear = rows[protocol, False], rows[protocol, True]
        assert cheap.costs["messages"] < dear.costs["messages"]
        assert cheap.costs["delays"] < dear.costs["delays"]
        assert (cheap.p50_ms, cheap.p99_ms) < (dear.p50_ms, dear.p99_ms)
        assert cheap.per_second > dear.per_second


@pytest.mark.slow
def test_the_picture_names_every_flavour(tmp_path: Path) -> None:
    draw(ON_RECORD.rows, tmp_path / "uniformity.svg")
    text = (tmp_path / "uniformity.svg").read_text()
    assert all(row.flavour in text for row in ON_RECORD.rows)
