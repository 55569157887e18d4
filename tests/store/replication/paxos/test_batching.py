"""When requests of many connections go through the protocol together."""

from quorate._util.histogram import Histogram
from quorate.store.replication.paxos.batching import Batcher


def test_a_round_waits_briefly_for_as_many_requests_as_before() -> None:
    batcher = Batcher(Histogram())
    assert batcher.delay_s(0.0, 1) == 0
    batcher.begin(0.0)
    batcher.end(0.002, completed=2, waiting=1)
    assert 0 < batcher.delay_s(0.002, 2) < 0.01
    assert batcher.delay_s(0.002, 3) == 0
    assert batcher.delay_s(0.02, 1) == 0


def stalled(batcher: Batcher, now: float) -> bool:
    batcher.check(now)
    return batcher.stalled


def test_a_round_stalls_if_it_takes_much_longer_than_usual() -> None:
    batcher = Batcher(Histogram())
    assert not stalled(batcher, 100.0)
    batcher.begin(100.0)
    assert not stalled(batcher, 100.2)
    assert stalled(batcher, 101.0)
    for began in range(20):  # a disk or a distance for which this is usual
        batcher.begin(began)
        batcher.end(began + 1.0, completed=1, waiting=0)
    batcher.begin(100.0)
    assert not stalled(batcher, 102.0)


def test_a_stuck_round_is_reported_at_intervals() -> None:
    batcher = Batcher(Histogram())
    batcher.begin(100.0)
    assert [now for now in range(100, 110) if batcher.report_stuck(now)] == [103, 106, 109]
    batcher.end(110.0, completed=1, waiting=0)
    assert not batcher.report_stuck(120.0)


def test_the_time_that_a_slow_disk_explains_does_not_make_a_round_stuck() -> None:
    batcher = Batcher(Histogram())
    batcher.begin(100.0)
    assert [now for now in range(100, 112) if batcher.report_stuck(now, disk_s=4)] == [107, 110]


def test_the_end_of_a_round_ends_its_stall_and_records_its_duration() -> None:
    latency = Histogram()
    batcher = Batcher(latency)
    batcher.begin(100.0)
    assert stalled(batcher, 101.0)
    batcher.end(101.0, completed=2, waiting=0)
    assert not batcher.stalled
    assert (latency.count, latency.sum_s) == (2, 2.0)


def test_a_round_of_an_earlier_term_may_end_without_having_begun() -> None:
    """A leader that steps down replaces its batchers, but may still apply its own entry."""
    latency = Histogram()
    Batcher(latency).end(100.0, completed=1, waiting=0)
    assert latency.sum_s == 0
