"""The rules by which a client limits its requests, and rejects calls from its backlog."""

import pytest

from quorate.store.transports.backlog import (
    BANDWIDTH_MIN,
    FRAMES_MAX,
    MEMORY_S,
    Bandwidth,
    FlushNotice,
    Latency,
    Window,
)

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


def transfer(window: Window, size: int, began_at: float, took_s: float) -> int:
    """Send 64 calls with a timeout of 30 s in one request. Returns the room afterwards."""
    window.on_sent(1, 64, 30, began_at)
    window.bandwidth.note_transfer(size, began_at + took_s)
    window.on_response(1, began_at + took_s)
    return window.room


@pytest.mark.parametrize(
    ("earlier_size", "size", "took_s", "room"),
    [
        pytest.param(0, 500_000, 2.1, 32, id="a narrow link"),
        pytest.param(0, 500_000, 1.9, 64, id="a link that is just wide enough"),
        pytest.param(0, 60_000, 9, 64, id="too few bytes to occupy a link"),
        pytest.param(500_000, 500_000, 9, 64, id="the link has carried as much in no time"),
        pytest.param(10_000, 500_000, 2.1, 32, id="the link has only let a short burst pass"),
    ],
)
def test_a_generous_timeout_does_not_let_calls_occupy_the_link_for_over_2_s(
    earlier_size: int, size: int, took_s: float, room: int
) -> None:
    """There is no notice. A response of 9 s that the link cannot explain is a slow flush."""
    window = Window(4, 64)
    transfer(window, earlier_size, 0, 0.001)
    assert transfer(window, size, 1, took_s) == room


@pytest.mark.parametrize(("flush_s", "room"), [(0.2, 32), (2.0, 64)])
def test_the_time_of_a_reported_flush_was_not_spent_on_the_link(flush_s: float, room: int) -> None:
    """500 kB take 2.5 s. An earlier flush of 9 s explains nothing of that."""
    window = Window(4, 64)
    transfer(window, 0, 0, 0.001)
    window.on_flush(FlushNotice(9), 0.5)
    window.on_sent(1, 64, 30, 1)
    window.on_flush(FlushNotice(flush_s), 3.4)
    window.bandwidth.note_transfer(500_000, 3.5)
    window.on_response(1, 3.5)
    assert window.room == room


@pytest.mark.parametrize(
    ("is_busy", "took_s", "room"),
    [
        pytest.param(False, 2.1, 63, id="the link seemed narrow"),
        pytest.param(True, 0.4, 31, id="the store was busy"),
        pytest.param(False, 28, 31, id="the calls nearly timed out"),
    ],
)
def test_a_stall_restores_a_limit_that_was_lowered_for_the_link(
    is_busy: bool, took_s: float, room: int
) -> None:
    """A first response is late. Pings then pass while one more call waits for 2 s, so the link was
    not the cause. A limit that was lowered for another reason remains."""
    window = Window(4, 64)
    transfer(window, 0, 29, 0.001)
    if is_busy:
        window.on_busy(33 - took_s)
    transfer(window, 500_000 if took_s < 3 else 0, 33 - took_s, took_s)
    window.on_sent(2, 1, 30, 34)
    window.on_prompt_pong(35)
    assert window.room == 31
    window.on_prompt_pong(36)
    assert window.room == room


def test_the_pong_of_an_idle_client_shows_no_stall() -> None:
    """The link has been silent for 3 s only because nothing was sent."""
    window = Window(4, 64)
    transfer(window, 0, 0, 0.001)
    transfer(window, 500_000, 1, 2.1)
    window.on_prompt_pong(6.1)
    assert window.room == 32


def test_the_time_before_several_pongs_counts_only_once() -> None:
    """Three pongs show that the link was free for 0.5 of 2.7 s. The other 2.2 s are too long."""
    window = Window(4, 64)
    transfer(window, 0, 0, 0.001)
    window.on_sent(1, 64, 30, 1)
    for now in 1.3, 1.4, 1.5:
        window.on_prompt_pong(now)
    window.bandwidth.note_transfer(500_000, 3.7)
    window.on_response(1, 3.7)
    assert window.room == 32


def test_the_bandwidth_is_that_of_the_best_half_second() -> None:
    """Responses arrive eight times a second, at 40 kB/s, then at 200 kB/s, and then at 40 kB/s
    again. A single one is too small to show the bandwidth, and the average is far below it. The
    estimate is still the same in the next period of 30 s."""
    bandwidth = Bandwidth()
    bandwidth.begin_sample(0)
    for number, size in enumerate([5_000] * 80 + [25_000] * 8 + [5_000] * 200, 1):
        bandwidth.note_transfer(size, number / 8)
    assert bandwidth.bytes_per_s == 200_000


def test_forgotten_bytes_are_not_part_of_the_next_sample() -> None:
    """A response for 500 kB is forgotten, and a small one follows within the same half second."""
    bandwidth = Bandwidth()
    bandwidth.begin_sample(0)
    bandwidth.note_transfer(500_000, 0.1)
    bandwidth.forget(0.1)
    bandwidth.note_transfer(100, 0.2)
    assert bandwidth.bytes_per_s == BANDWIDTH_MIN


def test_a_link_that_has_become_narrow_is_noticed_within_a_minute() -> None:
    """The bandwidth of the first period of 30 s counts during the second, but not the third."""
    window = Window(4, 64)
    transfer(window, 500_000, 0, 0.001)
    rooms = []
    for began_at in 31, 65:
        transfer(window, 0, began_at, 0.001)
        rooms.append(transfer(window, 500_000, began_at + 1, 2.1))
    assert rooms == [64, 32]


def test_a_window_stays_as_it_is_if_growing_would_exceed_2_s_on_the_link() -> None:
    """After a late response, 32 calls take 1.5 s, so 48 would take 2.25 s. The link is idle between
    two requests, but the overload is not over, so the limit is not reset after 5 s either."""
    window = Window(4, 64)
    transfer(window, 50_000, 0, 0.5)
    rooms = [transfer(window, 250_000, 1, 2.5)]
    rooms += [transfer(window, 150_000, 4.2 + 1.5 * number, 1.5) for number in range(4)]
    assert rooms == [32] * 5


def test_responses_that_arrive_together_do_not_inflate_the_bandwidth() -> None:
    """The link carries 100 kB/s. Two responses of 60 kB come after 1.2 s. If the second seemed to
    have taken 0.5 s, the 230 kB of a later request would seem to need less than 2 s."""
    window = Window(4, 64)
    window.on_sent(1, 1, 30, 0)
    window.bandwidth.note_transfer(60_000, 1.2), window.bandwidth.note_transfer(60_000, 1.201)
    window.on_response(1, 1.201)
    assert transfer(window, 230_000, 2, 2.3) == 32


def test_a_write_that_has_expired_on_its_way_says_nothing_about_the_bandwidth() -> None:
    """A fast response seems to be for 500 kB, but may be for a NoOp."""
    window = Window(4, 64)
    transfer(window, 500_000, 0, 0.001)
    window.bandwidth.forget(0.001)
    assert transfer(window, 500_000, 1, 2.1) == 32


def test_exhausted_bytes_are_an_overload_but_make_no_response_late() -> None:
    """Flushes take 1 s, which would be late after a notice. A call has 0.5 s left."""
    window = Window(4, 64)
    for id, (sent_at, now) in enumerate([(0, 0.01), (1, 2), (2, 3)]):
        window.on_sent(id, 64, TIMEOUT_S, sent_at)
        window.on_bytes_exhausted(sent_at)
        window.on_response(id, now)
    assert (window.room, window.has_no_chance(3.5, TIMEOUT_S, 3 + TIMEOUT_S, 3)) == (64, True)


@pytest.mark.parametrize(("flush_s", "is_overload"), [(1.5, True), (2.1, False)])
def test_bytes_that_are_exhausted_by_a_stalled_disk_are_no_overload(
    flush_s: float, is_overload: bool
) -> None:
    """The same, but the database reports a flush, which is a stall if it takes over 1.5 s."""
    window = Window(4, 64)
    window.on_flush(FlushNotice(flush_s), 0)
    for id, (sent_at, now) in enumerate([(0, 0.01), (1, 2), (2, 3)]):
        window.on_sent(id, 64, TIMEOUT_S, sent_at)
        window.on_bytes_exhausted(sent_at)
        window.on_response(id, now)
    assert window.has_no_chance(3.5, TIMEOUT_S, 3 + TIMEOUT_S, 3) == is_overload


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
