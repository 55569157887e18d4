"""Two-phase commit: each step and each failure on the lecture's slides, and the state space."""

import pytest
from msgspec.structs import replace

from quorate.kernel import Actor, Event, Ignore, Message, NodeId, Receive, Send, Start, Timeout
from quorate.properties.commit import Outcome
from quorate.protocols import build_world
from quorate.protocols.commit.two_phase_commit import (
    Abort,
    Commit,
    Coordinator,
    Participant,
    Prepare,
    Vote,
)
from quorate.workbench.modelcheck import check
from support.pins import pin

TM = Coordinator("tm", frozenset({"rm1", "rm2"}))
RM = Participant("rm1", "tm")
YES, NO = Vote(yes=True), Vote(yes=False)
PREPARE = Receive("tm", Prepare())
RESTART = Start(recovered=True)
TIMEOUT = Timeout("timeout")


def last_sends(actor: Actor, *events: Event) -> list[tuple[NodeId, Message]]:
    for event in events:
        actor, effects = actor.step(event)
    return [(each.to, each.msg) for each in effects if isinstance(each, Send)]


def to_both(message: Message) -> list[tuple[NodeId, Message]]:
    return [("rm1", message), ("rm2", message)]


def test_the_coordinator_begins_by_asking_every_participant() -> None:
    assert last_sends(TM, Start()) == to_both(Prepare())


def test_the_coordinator_commits_once_every_participant_has_voted_to() -> None:
    assert last_sends(TM, Receive("rm1", YES), Receive("rm1", YES)) == []
    assert last_sends(TM, Receive("rm1", YES), Receive("rm2", YES)) == to_both(Commit())


@pytest.mark.parametrize("event", [Receive("rm2", NO), TIMEOUT, RESTART])
def test_the_coordinator_aborts_after_a_veto_a_timeout_or_a_crash(event: Event) -> None:
    assert last_sends(TM, Receive("rm1", YES), event) == to_both(Abort())


def test_the_coordinator_repeats_its_decision() -> None:
    committed = replace(TM, outcome=Outcome.COMMITTED)
    assert last_sends(committed, RESTART) == to_both(Commit())
    assert last_sends(committed, Receive("rm2", YES)) == [("rm2", Commit())]


@pytest.mark.parametrize("can_commit", [True, False])
def test_a_participant_votes_once_by_whether_it_can_commit(can_commit: bool) -> None:
    participant = replace(RM, can_commit=can_commit)
    assert last_sends(participant, PREPARE) == [("tm", Vote(can_commit))]
    assert participant.step(PREPARE)[0].step(PREPARE)[1] == (Ignore("already voted"),)


@pytest.mark.parametrize("event", [TIMEOUT, RESTART])
def test_only_a_participant_that_has_not_prepared_aborts_alone(event: Event) -> None:
    assert RM.step(event)[0].outcome is Outcome.ABORTED
    assert last_sends(RM, event) == [("tm", NO)]
    assert last_sends(RM, PREPARE, event) == [("tm", YES)]


@pytest.mark.parametrize(
    ("message", "outcome"), [(Commit(), Outcome.COMMITTED), (Abort(), Outcome.ABORTED)]
)
def test_a_prepared_participant_adopts_the_decision(message: Message, outcome: Outcome) -> None:
    after, _ = RM.step(PREPARE)[0].step(Receive("tm", message))
    assert after.outcome is outcome
    assert after.step(Receive("tm", message))[1] == (Ignore("already ended"),)


@pytest.mark.parametrize(("world", "distinct"), [("small", 223), ("veto", 95)])
def test_every_schedule_with_a_crash_is_correct(world: str, distinct: int) -> None:
    result = check(build_world("two_phase_commit", world))
    assert (result.exit_code, result.stop_reason) == (0, None)
    pin(f"two-phase commit, {world}", result, distinct=distinct)


@pytest.mark.parametrize(("crashes", "violated"), [(0, None), (1, "no participant is blocked")])
def test_only_a_stopped_coordinator_blocks_participants(crashes: int, violated: str | None) -> None:
    violation = check(build_world("two_phase_commit", "blocking"), crashes=crashes).violation
    assert (violation and violation.name) == violated
