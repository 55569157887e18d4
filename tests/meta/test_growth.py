"""The benchmark of growth measures what it says. Only its counts are gated, and never its times."""

from __future__ import annotations

import pytest

from benchmarks.growth.__main__ import measure
from benchmarks.growth.bench import SCENARIOS, Interface, is_too_steep


@pytest.mark.slow
def test_round_trips_are_counted_on_the_wire() -> None:
    """Each creation needs the response to the previous one. A listing of 40 objects reads five
    pages, and the first two objects; the rest of the allowance is for heartbeats."""
    rows = measure(SCENARIOS["many_objects"], Interface.ASYNC, 40, None)
    trips = {row["job"]: row["trips"] for row in rows}
    assert trips["create"] >= 40
    assert 5 <= trips["list_objects"] < 40


@pytest.mark.parametrize(
    ("cpu_s", "power", "is_steep"),
    [([1, 13], 1, False), ([1, 14], 1, True), ([1, 130], 2, False), ([0.001, 0.1], 1, False)],
)
def test_a_row_is_steep_if_it_outgrows_its_job(
    cpu_s: list[float], power: int, is_steep: bool
) -> None:
    """The last row is too cheap to be measured at its usual size."""
    assert is_too_steep({"cpu_s": cpu_s, "power": power, "is_peer": False}) == is_steep
