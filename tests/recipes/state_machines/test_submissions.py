"""Which entries of a process count as settled, and which as untraceable."""

from quorate.recipes.state_machines.log import Segment
from quorate.recipes.state_machines.submissions import Submission, Submissions


def test_the_end_of_a_segment_settles_its_entries_but_not_those_of_the_next_one() -> None:
    submissions = Submissions()
    old, new = Submission("old", Segment(1, "a")), Submission("new", Segment(2, "b"))
    with submissions.tracking(old), submissions.tracking(new):
        submissions.end_segment(1)
        assert (old.is_settled, new.is_settled) == (True, False)
        submissions.lose_track()
        assert (old.is_untraceable, new.is_untraceable) == (False, True)


def test_an_entry_is_tracked_only_during_its_block() -> None:
    submissions = Submissions()
    with submissions.tracking(Submission("id", Segment(0, "a"))) as submission:
        assert submissions.get("id") is submission
    assert not submissions
