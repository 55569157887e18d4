"""The benchmark of growth measures what it says. Only its counts are gated, and never its times."""

import pytest

from benchmarks.growth.__main__ import measure
from benchmarks.growth.bench import SCENARIOS, Interface, is_too_steep
from docsite import growth
from docsite.markup import fill
from quorate.store.replication.pbft.checkpoints import BACKLOG_RECORDS_MAX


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


def test_a_release_after_a_long_hold_takes_at_most_two_round_trips() -> None:
    """All 40 holders watch their keys. Each ends its watch and revokes its lease, which usually
    travel together. The rest of the allowance is for heartbeats."""
    rows = measure(SCENARIOS["locks"], Interface.ASYNC, 40, None)
    trips = {row["job"]: row["trips"] for row in rows}
    assert 39 <= trips["release"] <= 2 * 40 + 5


def test_pbft_hashes_its_changes_at_both_sizes() -> None:
    assert SCENARIOS["other_stores"].size > BACKLOG_RECORDS_MAX


@pytest.mark.parametrize(("gc_s", "cause"), [(4, "garbage collections"), (1, "do not show")])
def test_the_page_blames_the_collector_only_if_the_figures_do(
    gc_s: float, cause: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Only the asyncio client is too steep. Without 4 of its 16 s, it would be within the ratio."""
    row = {"scenario": "keys", "subject": "keys", "sizes": [1, 10], "job": "range", "power": 1}
    row |= {"is_peer": False, "gc_s": [0, gc_s], "trips": [1, 1], "mib": [0, 0]}
    rows = [
        row | {"through": "Client", "cpu_s": [1, 10]},
        row | {"through": "AsyncClient", "cpu_s": [1, 16]},
    ]
    monkeypatch.setattr(growth, "load_result", lambda _: {"rows": rows})
    parts = growth.parts()
    assert cause in str(parts["causes"])
    assert "| range | 1,000 → 10,000 | 10.0 | **16.0** | 1 | 0 |" in str(parts["table"])


@pytest.mark.parametrize(("larger_s", "is_listed"), [(10, False), (16, True)])
def test_the_page_lists_a_job_only_if_it_is_too_steep(
    larger_s: float, is_listed: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The page must be well-formed whether a new result has a steep row or none."""
    row = {"scenario": "keys", "subject": "keys", "sizes": [1, 10], "job": "range", "power": 1}
    row |= {"is_peer": False, "through": "Client", "gc_s": [0, 0], "trips": [1, 1], "mib": [0, 0]}
    result = {"rows": [row | {"cpu_s": [1, larger_s]}]}
    monkeypatch.setattr(growth, "load_result", lambda _: result)
    page = fill("measurements/growth.md", measured=str, **growth.parts())
    assert ("\n- “range” of `keys`" in page) == is_listed
    assert "\n\n## All jobs" in page
    assert "\n\n\n" not in page
