"""The backoff of the election timeout, which is 300 to 600 ms at first."""

from quorate.kernel import Context
from quorate.protocols.paxos.reconfigurable_paxos.election_timeout import ElectionTimeout


def test_steps_and_failed_elections_stretch_the_timeout_up_to_a_limit() -> None:
    """Each adds 300 ms, and at most eight count. With a leader, the timer runs in two halves."""
    assert ElectionTimeout(steps=1).range_ms(2, has_leader=False) == (1200, 2400)
    assert ElectionTimeout(steps=1).range_ms(2, has_leader=True) == (600, 1200)
    assert ElectionTimeout(steps=8).range_ms(8, has_leader=False) == (2700, 5400)
    assert ElectionTimeout(steps=7).raised(Context("n1"), 5).steps == 8


def test_only_contact_with_the_late_leader_adds_a_step() -> None:
    """A punctual leader, or the successor of a late one, shows no need for a longer timeout."""
    ctx = Context("n1")
    late = ElectionTimeout(leader_late=True)
    assert late.after_contact(ctx) == ElectionTimeout(steps=1)
    assert late.after_contact(ctx, is_same_leader=False) == ElectionTimeout()
    assert ElectionTimeout().after_contact(ctx) == ElectionTimeout()


def test_a_calm_period_drops_its_step_and_all_higher_ones() -> None:
    """The timer of step 2 leaves one step, and the later timer of step 3 brings none back."""
    ctx = Context("n1")
    assert ElectionTimeout(steps=3).after_timer(ctx, "calm 2").after_timer(ctx, "calm 3").steps == 1
