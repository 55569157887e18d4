"""The failure detector, with the test as its clock."""

import pytest

from quorate.store.transports.failure_detector import Action, FailureDetector


def silence(detector: FailureDetector, now: float, *, is_idle: bool = False) -> tuple[float, float]:
    """Return after how many seconds of silence the detector asks for a ping, and suspects."""
    silent_since, pinged_s = now, 0.0
    while True:
        action, check_at = detector.check(now, silent_since, is_idle=is_idle)
        if action is Action.SUSPECT:
            detector.pinged_at = None
            return round(pinged_s, 2), round(now - silent_since, 2)
        if action is Action.PING:
            pinged_s = now - silent_since
        assert check_at > now
        now = check_at


def measured(round_trip_s: float, until: int = 60) -> FailureDetector:
    """Return a detector that has had two such samples."""
    detector = FailureDetector()
    for now in (until - round_trip_s, until):
        detector.add_sample(round_trip_s, now)
    return detector


@pytest.mark.parametrize(
    ("round_trip_s", "is_idle", "expected"),
    [
        (0.001, False, (0.25, 0.5)),
        (0.001, True, (1.5, 3.0)),
        (2.0, False, (0.25, 4.25)),
        (2.0, True, (1.5, 5.5)),
        (60.0, False, (0.25, 10.25)),
    ],
)
def test_a_replica_is_suspected_when_its_ping_times_out(
    round_trip_s: float, is_idle: bool, expected: tuple[float, float]
) -> None:
    """The timeout is twice the round trip, but between 0.25 and 10 s."""
    assert silence(measured(round_trip_s), 60, is_idle=is_idle) == expected


def test_only_two_slow_round_trips_in_a_row_raise_the_timeout() -> None:
    """A ping and a handshake wait out the same stall of 3 s. Even an idle client then pings again
    at once, and that ping takes 1 s."""
    detector = measured(0.001)
    detector.add_sample(3, now=63), detector.add_sample(2.5, now=63.01)
    assert detector.timeout_s(63.1) == 0.25
    assert detector.check(64, 64, is_idle=True)[0] is Action.PING
    detector.on_pong(65)
    assert (detector.timeout_s(65), detector.check(65, 65, is_idle=True)[0]) == (2, Action.WAIT)


def test_a_busy_client_pings_once_a_second_although_the_replica_is_not_silent() -> None:
    detector = measured(0.001)
    assert detector.check(60.9, 60.9, is_idle=False) == (Action.WAIT, 61)
    assert detector.check(61, 61, is_idle=True)[0] is Action.WAIT
    assert detector.check(61, 61, is_idle=False)[0] is Action.PING
    for _ in range(2):  # a Pong without a ping is no sample
        detector.on_pong(61.001)
    assert detector.check(62.1, 62.1, is_idle=False)[0] is Action.PING


def test_an_idle_client_waits_for_three_seconds_however_often_it_checks() -> None:
    detector = measured(0.001)
    assert detector.check(61.5, 60, is_idle=True)[0] is Action.PING
    assert detector.check(62.5, 60, is_idle=True) == (Action.WAIT, 63)


def test_bytes_postpone_a_suspicion_although_the_ping_has_no_response() -> None:
    """The Pong is queued behind a download, whose latest bytes arrived 0.4 s ago."""
    detector = measured(0.001)
    assert detector.check(61, 61, is_idle=False)[0] is Action.PING
    assert detector.check(70.4, 70, is_idle=False) == (Action.WAIT, 70.5)


def test_wrong_suspicions_double_the_timeout_until_work_succeeds_or_they_expire() -> None:
    detector = FailureDetector()
    timeouts = []
    for _ in range(8):
        detector.back_off(0)
        timeouts.append(detector.timeout_s(0))
    assert timeouts == [0.5, 1, 2, 4, 8, 10, 10, 10]
    assert detector.timeout_s(30) == 0.25
    detector.back_off(30)
    assert detector.timeout_s(30) == 0.5
    detector.on_success()
    assert detector.timeout_s(30) == 0.25


@pytest.mark.parametrize("interval_s", [1, 3, 10, 20, 29, 45, 1000])
def test_the_timeout_is_short_again_a_minute_after_a_slow_period(interval_s: int) -> None:
    """The round trip falls from 2 s to 1 ms. The result must not depend on how often the client
    makes a call, and so takes a sample."""
    detector = measured(2.0)
    for now in range(60 + interval_s, 121, interval_s):
        detector.add_sample(0.001, now)
    assert detector.timeout_s(120) == 0.25


def test_round_trips_that_always_overlap_still_raise_the_timeout() -> None:
    """Ten calls per second take 2 s each, as those of a busy client of a distant etcd do."""
    detector = FailureDetector()
    for tenths in range(20, 41):
        detector.add_sample(2, now=tenths / 10)
    assert detector.timeout_s(4) == 4
