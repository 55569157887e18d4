"""The helper that compares counts with known ones reports each change."""

import pytest

from quorate.protocols import build_world
from quorate.workbench.modelcheck import check
from support.pins import counts, pin

FOUND = {"distinct": 289, "transitions": 760, "depth": 11}


def test_a_changed_count_is_named_with_the_unchanged_ones() -> None:
    with pytest.raises(pytest.fail.Exception) as error:
        pin("TwoPhase, published", FOUND, distinct=288, transitions=762, depth=11)
    assert str(error.value) == (
        "TwoPhase, published: distinct moved from 288 to 289 (+1); "
        "transitions moved from 762 to 760 (-2); depth stays 11"
    )


def test_unchanged_counts_pass() -> None:
    pin("TwoPhase, published", FOUND, distinct=289, depth=11)


def test_counts_of_an_incomplete_search_are_rejected() -> None:
    result = check(build_world("paxos", "small"), states_max=100)
    with pytest.raises(pytest.fail.Exception, match="100 states"):
        counts(result)
