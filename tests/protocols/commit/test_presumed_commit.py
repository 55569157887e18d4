"""Presumed commit, rule by rule: Mohan, Lindsay and Obermarck, TODS 11(4) 1986, section 4."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import Change, Emit, Persist, Receive, Send, Start, Timeout
from quorate.properties.commit import Decided, Forgotten, Outcome
from quorate.protocols import build_world, find
from quorate.protocols.commit.gray_lamport_commit import Abort, Commit, Inquire
from quorate.protocols.commit.presumed_abort import Ack
from quorate.protocols.commit.presumed_commit import Coordinator, Participant, Prepare
from quorate.workbench.modelcheck import check
from quorate.workbench.sim.failure_free import failure_free_diagram
from quorate.workbench.traces.cost import measure
from support.pins import pin

BOTH = frozenset({"rm1", "rm2"})
COMMITTED, ABORTED = Outcome.COMMITTED, Outcome.ABORTED


def coordinator(**fields: object) -> Coordinator:
    return Coordinator("tm", BOTH, BOTH, **fields)  # type: ignore[arg-type]


def participant(**fields: object) -> Participant:
    return Participant("rm1", "tm", False, True, **fields)  # type: ignore[arg-type]


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def forced(effects: tuple[object, ...]) -> list[Change]:
    return [c for e in effects if isinstance(e, Persist) and e.forced for c in e.changes]


def test_the_participants_are_on_disk_before_they_are_asked() -> None:
    _, effects = coordinator().step(Start())
    assert forced(effects) == [Change("owing", BOTH)]
    assert sends(effects) == [Send("rm1", Prepare()), Send("rm2", Prepare())]


def test_a_commit_is_forced_and_forgotten_at_once() -> None:
    after, effects = coordinator(prepared=BOTH, owing=BOTH).step(Timeout("commit"))
    assert forced(effects) == [Change("owing", frozenset())]
    assert sends(effects) == [Send("rm1", Commit()), Send("rm2", Commit())]
    assert Emit(Forgotten()) in effects
    back, effects = after.restart(coordinator()).step(Start(recovered=True))
    assert sends(effects) == []
    assert back.step(Receive("rm1", Inquire()))[1] == (Send("rm1", Commit()),)


def test_an_open_transaction_is_aborted_after_a_crash_until_all_know() -> None:
    back, effects = coordinator(owing=BOTH).step(Start(recovered=True))
    assert sends(effects) == [Send("rm1", Abort()), Send("rm2", Abort())]
    one, effects = back.step(Receive("rm1", Ack()))
    assert effects == ()
    assert sends(one.step(Timeout("again"))[1]) == [Send("rm2", Abort())]
    after, effects = one.step(Receive("rm2", Ack()))
    assert Emit(Forgotten()) in effects
    assert forced(effects) == []
    assert after.ended


def test_a_participant_neither_writes_a_commit_nor_acknowledges_it() -> None:
    after, effects = participant(prepared=True).step(Receive("tm", Commit()))
    assert after.outcome is COMMITTED
    assert not any(isinstance(effect, Persist | Send) for effect in effects)


def test_a_participant_forces_an_abort_and_acknowledges_it() -> None:
    after, effects = participant(prepared=True).step(Receive("tm", Abort()))
    assert forced(effects) == [Change("ended", True)]
    assert sends(effects) == [Send("tm", Ack())]
    back, effects = after.restart(participant()).step(Start(recovered=True))
    assert back.outcome is ABORTED
    assert Emit(Decided(ABORTED)) in effects


def test_at_least_one_participant_must_write() -> None:
    with pytest.raises(UsageError, match=r"readers.* 3$"):
        build_world("presumed_commit", settings={"readers": 3})


@pytest.mark.parametrize("participants", [2, 3, 5])
def test_the_number_of_forced_writes_is_that_of_the_paper(participants: int) -> None:
    # Table in section 5: a commit forces 2 records of the coordinator, 1 of each participant.
    settings = {"participants": participants, "readers": 0}
    cost = measure(failure_free_diagram(find("presumed_commit"), settings))
    assert cost.forced_writes == 2 + participants


def test_all_properties_hold_in_every_schedule() -> None:
    for readers, distinct, transitions in ((0, 1_002, 5_958), (1, 788, 4_565)):
        result = check(build_world("presumed_commit", "small", {"readers": readers}))
        pin("as it was", result, distinct=distinct, transitions=transitions)
        assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
