"""Exponential backoff between attempts."""

from quorate._util.backoff import Backoff


def test_delays_grow_to_their_limit_until_a_reset() -> None:
    backoff = Backoff(1, 5, jitter=None)
    assert [backoff.next_delay_s() for _ in range(5)] == [1, 2, 4, 5, 5]
    backoff.reset()
    assert backoff.next_delay_s() == 1


def test_a_long_outage_does_not_overflow() -> None:
    assert Backoff(1, 5, jitter=None).delay_s(10**9) == 5
    assert Backoff(0, 5, jitter=None).delay_s(10**9) == 0


def test_jitter_spreads_delays_over_its_range() -> None:
    backoff = Backoff(1, 4, jitter=(0.5, 1.5))
    delays = [backoff.delay_s(9) for _ in range(200)]
    assert 2 <= min(delays) < 3
    assert 5 < max(delays) <= 6
