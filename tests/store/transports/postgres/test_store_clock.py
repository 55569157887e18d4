"""A step of the database's clock is noticed, and does not advance the store's time."""

from unittest import mock

import pytest

from quorate._util import clock
from quorate.store.transports.postgres.store_clock import STEP_MAX_MS, StoreClock
from support.store.transports.postgres.model import head_with


@pytest.mark.parametrize(
    ("fields", "has_stepped", "trusted_ms"),
    [
        pytest.param({}, False, 0, id="no time has passed"),
        pytest.param({"clock_ms": STEP_MAX_MS}, False, STEP_MAX_MS, id="tolerated"),
        pytest.param({"clock_ms": 60_000}, True, 0, id="forwards"),
        pytest.param({"clock_ms": -1}, True, 0, id="backwards"),
        pytest.param({"now_ms": 60_000}, False, 60_000, id="already in the log"),
    ],
)
def test_only_a_plausible_time_is_trusted(
    fields: dict[str, int], has_stepped: bool, trusted_ms: int
) -> None:
    store_clock = StoreClock()
    head = head_with(**fields)
    with mock.patch.object(clock, "now", return_value=100):
        store_clock.observe(head_with(), 100)
        store_clock.observe(head, 100)
        assert store_clock.now_max_ms == trusted_ms + STEP_MAX_MS
    assert store_clock.has_stepped == has_stepped
    assert store_clock.database_ms(101_000) == head.clock_ms + 1_000
