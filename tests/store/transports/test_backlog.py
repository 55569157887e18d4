"""The rules by which a client limits its requests, and rejects calls from its backlog."""

from __future__ import annotations

import pytest

from quorate.store.transports.backlog import FRAMES_MAX, MEMORY_S, Latency, Window

TIMEOUT_S = 8.0
"""With this timeout, a busy store is late if it takes 0.25 s longer than the fastest."""


class Sender:
    """Fills a window of 4 to 64 calls, and waits for all responses."""

    def __init__(self, *, is_store_busy: bool = True) -> None:
        self.is_store_busy = is_store_busy
        self.window = Window(4, 64)
        self.now = 0.0

    def round_trip(self, latency_s: float, calls: int = 64, timeout_s: float = TIMEOUT_S) -> int:
        """Send up to `calls` calls in one request. Returns the room afterwards."""
        self.window.on_sent(1, min(calls, self.window.room), timeout_s, self.now)
        self.now += latency_s
        if self.is_store_busy:
            self.window.on_busy(self.now)
        self.window.on_response(1, self.now)
        return self.window.room


def test_late_responses_halve_the_window_and_timely_ones_raise_it_by_half() -> None:
    """After a response in 0.01 s, one in 0.25 s is still timely, and one in 0.3 s is late."""
    sender = Sender()
    latencies_s = [0.01, 0.25, *[0.3] * 5, *[0.01] * 8]
    rooms = [sender.round_trip(latency_s) for latency_s in latencies_s]
    assert rooms == [64, 64, 32, 16, 8, 4, 4, 6, 9, 13, 20, 30, 45, 64, 64]


def test_without_a_notice_only_a_call_that_nearly_times_out_is_late() -> None:
    """The store was busy during the first call only. The later calls have a timeout of 1 s."""
    sender = Sender()
    sender.round_trip(0.01)
    sender.is_store_busy = False
    assert [sender.round_trip(took_s, timeout_s=1) for took_s in (0.01, 0.89, 0.91)] == [64, 64, 32]


@pytest.mark.parametrize(
    ("is_store_busy", "latency_s", "is_rejected"),
    [(False, 1, False), (True, 0.2, True), (False, 7.5, True)],
)
def test_a_call_is_rejected_only_during_an_overload(
    is_store_busy: bool, latency_s: float, is_rejected: bool
) -> None:
    """A call has 0.5 s left, which is less than three round trips. That is a reason to reject it
    if the store is busy, or if calls that nearly timed out have lowered the limit."""
    sender = Sender(is_store_busy=is_store_busy)
    for took_s in 0.01, latency_s, latency_s:
        sender.round_trip(took_s)
    now = sender.now
    assert sender.window.has_no_chance(now + 0.5, TIMEOUT_S, now + TIMEOUT_S, now) == is_rejected


def test_a_short_timeout_allows_less_queueing() -> None:
    """An eighth of a timeout of 1 s is less than 0.2 s."""
    sender = Sender()
    sender.round_trip(0.01)
    assert sender.round_trip(0.2, timeout_s=1) == 32


def test_the_requests_of_one_round_trip_shrink_the_window_once() -> None:
    """All 40 requests time out together, after four times the 0.25 s that would be timely."""
    window = Window(4, 64)
    for id in range(40):
        window.on_sent(id, 1, TIMEOUT_S, 0)
    window.on_busy(0.5)
    for id in range(40):
        window.on_end(id, 1)
    assert window.room == 10


def test_a_distant_store_is_not_throttled() -> None:
    """Each response takes 2 s, and none takes longer than the others."""
    sender = Sender()
    assert {sender.round_trip(2) for _ in range(10)} == {64}


def test_a_link_that_has_become_slow_is_throttled_only_for_a_while() -> None:
    """The fast response is forgotten after at most 10 s, and the window then grows for 7 s."""
    sender = Sender()
    sender.round_trip(0.01)
    rooms = [sender.round_trip(1) for _ in range(20)]
    assert (min(rooms), rooms[-1]) == (4, 64)


def test_the_fastest_response_of_the_previous_period_still_counts() -> None:
    """Otherwise the first late response of each period of 5 s would pass for the fastest."""
    latency = Latency()
    latency.note_response(0, 0.5)
    latency.note_response(5, 7)
    assert latency.fastest_s == 0.5


def test_a_window_measures_its_requests_and_forgets_them_with_their_connection() -> None:
    """Two requests in a row take 0.5 s each, so a call needs 1.5 s."""
    window = Window(4, 64)
    for id in 1, 2:
        window.on_sent(id, 1, TIMEOUT_S, id)
        window.on_end(id, id + 0.5)
    assert window.latency.has_no_chance(3 + 1.4, TIMEOUT_S, 3 + 8, 3)
    window.on_sent(3, 2, TIMEOUT_S, 3)
    assert window.room == 62
    window.clear()
    assert window.room == 64


def test_a_client_with_few_calls_keeps_its_window() -> None:
    """A lost packet delays its four calls, which must not slow down its next burst."""
    sender = Sender()
    sender.round_trip(0.01)
    assert sender.round_trip(1, calls=4) == 64


def test_an_unused_window_does_not_grow_until_the_overload_is_long_past() -> None:
    """Single calls say nothing about the room for 32. After MEMORY_S, the client starts afresh."""
    sender = Sender()
    sender.round_trip(0.01), sender.round_trip(0.3)
    assert {sender.round_trip(0.01, calls=1) for _ in range(20)} == {32}
    sender.window.on_sent(2, 1, TIMEOUT_S, sender.now)  # the overload may last while this waits
    sender.now += MEMORY_S
    assert sender.round_trip(0.01, calls=1) == 31
    sender.window.on_end(2, sender.now)
    sender.now += MEMORY_S + 1
    assert sender.round_trip(0.01, calls=1) == 64


def test_frames_are_limited_only_while_they_queue_at_the_store() -> None:
    """The round trip is 1 s. Frames queue once the oldest has taken twice as long."""
    sender = Sender()
    sender.round_trip(1)
    window = sender.window
    for id in range(FRAMES_MAX):
        assert window.room_in_frame(3.1) == 64 - id
        window.on_sent(id, 1, TIMEOUT_S, 1)
    assert (window.room_in_frame(2.9), window.room_in_frame(3.1)) == (64 - FRAMES_MAX, 0)


@pytest.mark.parametrize(
    ("latencies_s", "left_s", "newest_left_s", "is_rejected"),
    [
        pytest.param([0.5, 0.5], 1.4, 8, True, id="less than three round trips are left"),
        pytest.param([0.5, 0.5], 1.6, 8, False, id="three round trips are left"),
        pytest.param([0.5, 0.5], 1.4, 1.4, False, id="no later call has a better chance"),
        pytest.param([0.01, 3], 1.4, 8, False, id="the store has stalled once"),
        pytest.param([3, 3, 0.01], 1.4, 8, False, id="the store is fast again"),
        pytest.param([3, 3], 4.1, 8, False, id="the call has waited for less than half"),
    ],
)
def test_which_calls_have_no_chance(
    latencies_s: list[float], left_s: float, newest_left_s: float, is_rejected: bool
) -> None:
    """Each round trip has two requests, which count as one observation."""
    latency, now = Latency(), 0.0
    for latency_s in latencies_s:
        latency.note_end(now, now + latency_s), latency.note_end(now, now + latency_s)
        now += latency_s
    assert latency.has_no_chance(now + left_s, TIMEOUT_S, now + newest_left_s, now) == is_rejected
