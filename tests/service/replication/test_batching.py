"""When requests of many connections go through the protocol together."""

from __future__ import annotations

from quorate.service.replication.batching import Rounds


def test_a_round_waits_briefly_for_as_many_requests_as_before() -> None:
    rounds = Rounds()
    assert rounds.wait_s(0.0, 1) == 0
    rounds.begin(0.0)
    rounds.end(0.002, answered=2, waiting=1)
    assert 0 < rounds.wait_s(0.002, 2) < 0.01
    assert rounds.wait_s(0.002, 3) == 0
    assert rounds.wait_s(0.02, 1) == 0


def hangs(rounds: Rounds, now: float) -> bool:
    rounds.watch(now)
    return rounds.hangs


def test_a_round_hangs_if_it_takes_much_longer_than_usual() -> None:
    rounds = Rounds()
    assert not hangs(rounds, 100.0)
    rounds.begin(100.0)
    assert not hangs(rounds, 100.2)
    assert hangs(rounds, 101.0)
    for began in range(20):  # a disk or a distance for which this is usual
        rounds.begin(began)
        rounds.end(began + 1.0, answered=1, waiting=0)
    rounds.begin(100.0)
    assert not hangs(rounds, 102.0)


def test_a_stuck_round_is_reported_at_intervals() -> None:
    rounds = Rounds()
    rounds.begin(100.0)
    assert [now for now in range(100, 110) if rounds.is_stuck(now)] == [103, 106, 109]
    rounds.end(110.0, answered=1, waiting=0)
    assert not rounds.is_stuck(120.0)
