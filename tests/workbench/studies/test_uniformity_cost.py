"""The cost of uniform delivery: what the study shows."""

from pathlib import Path

import pytest

from quorate.cli.workbench.bench_uniformity import draw
from quorate.workbench.studies.uniformity_cost import DeliveryCost, compare


@pytest.fixture(scope="module")
def measured() -> list[DeliveryCost]:
    """One seed for each flavour. Uniformity adds a message delay to each of its deliveries."""
    return list(compare(1))


def test_uniformity_costs_every_abcast_messages_and_time(measured: list[DeliveryCost]) -> None:
    rows = {(row.protocol, row.uniform): row for row in measured}
    assert all(a == b for row in rows.values() for a, b in row.costs.values())
    for protocol in ("abcast_by_token", "abcast_by_sequencer", "abcast_by_timestamps"):
        cheap, dear = rows[protocol, False], rows[protocol, True]
        assert cheap.costs["messages"] < dear.costs["messages"]
        assert cheap.costs["delays"] < dear.costs["delays"]
        assert (cheap.p50_ms, cheap.p99_ms) < (dear.p50_ms, dear.p99_ms)
        assert cheap.per_second > dear.per_second


def test_the_picture_names_every_flavour(measured: list[DeliveryCost], tmp_path: Path) -> None:
    draw(measured, tmp_path / "uniformity.svg")
    text = (tmp_path / "uniformity.svg").read_text()
    assert all(row.flavour in text for row in measured)
