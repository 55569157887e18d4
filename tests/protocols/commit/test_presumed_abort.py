"""Presumed abort, rule by rule: Mohan, Lindsay and Obermarck, TODS 11(4) 1986, section 3."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import Change, Emit, Ignore, Persist, Receive, Send, Start, Timeout
from quorate.properties.commit import Decided, Forgotten, Outcome, Released
from quorate.protocols import build_world, find
from quorate.protocols.commit.gray_lamport_commit import Inquire, Prepare
from quorate.protocols.commit.presumed_abort import (
    Abort,
    Ack,
    Commit,
    Coordinator,
    Participant,
    Prepared,
    Read,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.traces.cost import measure
from support.pins import pin

BOTH = frozenset({"rm1", "rm2"})
COMMITTED, ABORTED = Outcome.COMMITTED, Outcome.ABORTED


def coordinator(**fields: object) -> Coordinator:
    return Coordinator("tm", BOTH, frozenset({"rm2"}), **fields)  # type: ignore[arg-type]


def participant(**fields: object) -> Participant:
    return Participant("rm1", "tm", True, True, **fields)  # type: ignore[arg-type]


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def forced(effects: tuple[object, ...]) -> list[Change]:
    return [c for e in effects if isinstance(e, Persist) and e.forced for c in e.changes]


def test_a_commit_is_forced_to_disk_with_the_participants() -> None:
    after, effects = coordinator(prepared=BOTH).step(Timeout("commit"))
    assert forced(effects) == [Change("owing", BOTH)]
    assert sends(effects) == [Send("rm1", Commit()), Send("rm2", Commit())]
    assert after.outcome is COMMITTED


def test_a_commit_is_repeated_until_all_have_acknowledged_it() -> None:
    one, effects = coordinator(outcome=COMMITTED, owing=BOTH).step(Receive("rm1", Ack()))
    assert effects == ()
    _, effects = one.step(Timeout("again"))
    assert sends(effects) == [Send("rm2", Commit())]
    after, effects = one.step(Receive("rm2", Ack()))
    assert forced(effects) == []
    assert Emit(Forgotten()) in effects
    assert after.ended
    assert after.step(Receive("rm2", Ack()))[1] == (Ignore("needs no acknowledgement"),)


def test_an_abort_is_not_written_and_is_forgotten_at_once() -> None:
    after, effects = coordinator().step(Timeout("abort"))
    assert not any(isinstance(effect, Persist) for effect in effects)
    assert Emit(Forgotten()) in effects
    assert sends(effects) == [Send("rm1", Abort()), Send("rm2", Abort())]
    assert after.step(Receive("rm1", Inquire()))[1] == (Send("rm1", Abort()),)


def test_an_unrecorded_transaction_is_presumed_aborted() -> None:
    for before in (coordinator(), coordinator(owing=BOTH, ended=True)):
        after, effects = before.step(Start(recovered=True))
        assert sends(effects) == []
        assert after.step(Receive("rm1", Inquire()))[1] == (Send("rm1", Abort()),)
    after, effects = coordinator(owing=BOTH).step(Start(recovered=True))
    assert sends(effects) == [Send("rm1", Commit()), Send("rm2", Commit())]


def test_a_participant_forces_a_commit_and_acknowledges_it_each_time() -> None:
    after, effects = participant(prepared=True).step(Receive("tm", Commit()))
    assert forced(effects) == [Change("ended", True)]
    assert sends(effects) == [Send("tm", Ack())]
    assert sends(after.step(Receive("tm", Commit()))[1]) == [Send("tm", Ack())]
    back, effects = after.restart(participant()).step(Start(recovered=True))
    assert (back.outcome, sends(effects)) == (COMMITTED, [])
    assert Emit(Decided(COMMITTED)) in effects


def test_a_participant_neither_forces_an_abort_nor_acknowledges_it() -> None:
    after, effects = participant(prepared=True).step(Receive("tm", Abort()))
    assert after.outcome is ABORTED
    assert not any(isinstance(effect, Persist | Send) for effect in effects)
    _, effects = after.restart(participant()).step(Start(recovered=True))
    assert sends(effects) == [Send("tm", Inquire())]


def test_a_committed_participant_ignores_a_presumed_abort() -> None:
    before = participant(prepared=True, outcome=COMMITTED, ended=True)
    after, effects = before.step(Receive("tm", Abort()))
    assert (after, effects) == (before, (Ignore("an answer from before the transaction ended"),))


# Section 3.2: read-only participants.


def test_a_read_only_participant_writes_nothing_and_says_so() -> None:
    reader = participant(reads=True)
    after, effects = reader.step(Receive("tm", Prepare()))
    assert not any(isinstance(effect, Persist) for effect in effects)
    assert Emit(Released(voted=True)) in effects
    assert sends(effects) == [Send("tm", Read())]
    assert sends(after.step(Receive("tm", Prepare()))[1]) == [Send("tm", Read())]


def test_a_read_only_participant_does_not_get_the_outcome() -> None:
    one, _ = coordinator().step(Receive("rm1", Prepared()))
    two, _ = one.step(Receive("rm2", Read()))
    after, effects = two.step(Timeout("commit"))
    assert forced(effects) == [Change("owing", frozenset({"rm1"}))]
    assert sends(effects) == [Send("rm1", Commit())]
    assert Emit(Forgotten()) in after.step(Receive("rm1", Ack()))[1]


def test_a_read_only_participant_may_abort() -> None:
    after, effects = participant(reads=True).step(Timeout("abort"))
    assert Emit(Released(voted=False)) in effects
    assert sends(after.step(Receive("tm", Prepare()))[1]) == [Send("tm", Abort())]


def test_at_least_one_participant_must_write() -> None:
    with pytest.raises(UsageError, match=r"readers.* 2$"):
        build_world("presumed_abort", settings={"participants": 2, "readers": 2})


# As a whole.


@pytest.mark.parametrize("participants", [2, 3, 5])
def test_the_number_of_forced_writes_is_that_of_the_paper(participants: int) -> None:
    # Table in section 5: a commit forces 1 record of the coordinator, 2 of each participant.
    settings = {"participants": participants, "readers": 0}
    cost = measure(failure_free_diagram(find("presumed_abort"), settings))
    assert cost.forced_writes == 1 + 2 * participants


def test_all_properties_hold_in_every_schedule() -> None:
    for readers, distinct, transitions in ((0, 377, 1_796), (1, 221, 870)):
        result = check(build_world("presumed_abort", "small", {"readers": readers}))
        pin("as it was", result, distinct=distinct, transitions=transitions)
        assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
