"""Which signals count as a request to stop."""

from __future__ import annotations

from signal import SIGINT, SIGTERM
from unittest import mock

import pytest

from quorate.service.client.jobs import signals


@pytest.mark.parametrize(
    ("arrivals", "requests"),
    [
        ([(0.0, SIGTERM), (0.01, SIGTERM)], 1),
        ([(0.0, SIGTERM), (0.01, SIGINT)], 2),
        ([(0.0, SIGINT), (0.3, SIGINT)], 2),
        ([(0.0, SIGINT), (0.15, SIGINT), (0.3, SIGINT)], 2),
    ],
)
def test_an_immediate_repeat_of_a_signal_does_not_count(
    arrivals: list[tuple[float, int]], requests: int
) -> None:
    on_signal = mock.Mock()
    handlers = signals.StopSignals(on_signal)
    with mock.patch.object(signals, "clock") as clock:
        for now, number in arrivals:
            clock.now.return_value = now
            handlers._handle(number, None)
    assert on_signal.call_count == requests
