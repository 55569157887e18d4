"""The point of no return: the step that fixes the decision."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import Receive
from quorate.kernel.events import core
from quorate.protocols import build_world
from quorate.protocols.paxos.paxos import Accept
from quorate.workbench.studies.flp.point_of_no_return import points_of_no_return


def test_in_paxos_the_vote_that_completes_a_majority_decides() -> None:
    found = points_of_no_return(build_world("paxos", "late"))
    (point,) = found.points
    assert (found.states, point.decision, point.steps) == (167_212, "v1", {"Accept": 48})
    events = [core(record.event) for record in point.trace.records]
    votes = [e for e in events if isinstance(e, Receive) and isinstance(e.msg, Accept)]
    assert len(votes) == 2
    assert votes[-1] is events[-1]


def test_in_two_phase_commit_the_coordinator_decides() -> None:
    found = points_of_no_return(build_world("gray_lamport_commit", "small"))
    assert {point.decision for point in found.points} == {"committed", "aborted"}


def test_a_world_that_is_too_large_is_rejected() -> None:
    with pytest.raises(UsageError, match="100 states"):
        points_of_no_return(build_world("paxos", "late"), states_max=100)
