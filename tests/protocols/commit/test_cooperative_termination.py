"""Cooperative termination, rule by rule: Bernstein, Hadzilacos and Goodman, 1987, section 7.4."""

import pytest

from quorate.kernel import Emit, Ignore, Receive, Send, Start, Timeout
from quorate.properties.commit import Decided, Outcome
from quorate.protocols import build_world
from quorate.protocols.commit.cooperative_termination import NOTIFICATIONS, Inquire, Participant
from quorate.protocols.commit.gray_lamport_commit import Abort, Prepare
from quorate.workbench.modelcheck import check
from support.pins import pin

WAITS = "no participant waits for what another knows"


def participant(**fields: object) -> Participant:
    others = frozenset({"rm2", "rm3"})
    return Participant("rm1", "tm", True, True, others=others, **fields)  # type: ignore[arg-type]


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def test_a_waiting_participant_asks_everyone() -> None:
    _, effects = participant(prepared=True).step(Timeout("inquire"))
    assert sends(effects) == [Send(name, Inquire()) for name in ("rm2", "rm3", "tm")]


@pytest.mark.parametrize("outcome", list(Outcome))
def test_a_participant_that_knows_the_outcome_responds(outcome: Outcome) -> None:
    before = participant(prepared=True, outcome=outcome)
    assert before.step(Receive("rm2", Inquire())) == (
        before,
        (Send("rm2", NOTIFICATIONS[outcome]),),
    )


def test_an_uncertain_participant_cannot_help() -> None:
    before = participant(prepared=True)
    after, effects = before.step(Receive("rm2", Inquire()))
    assert (after, effects) == (before, (Ignore("as uncertain as the sender"),))


def test_a_participant_that_has_not_voted_aborts() -> None:
    after, effects = participant().step(Receive("rm2", Inquire()))
    assert after.outcome is Outcome.ABORTED
    assert Send("rm2", Abort()) in effects
    _, effects = after.step(Receive("tm", Prepare()))
    assert effects == (Send("tm", Abort()),)


def test_a_known_outcome_survives_a_crash() -> None:
    knew = participant(prepared=True, outcome=Outcome.COMMITTED)
    after, effects = knew.restart(participant()).step(Start(recovered=True))
    assert (after.outcome, effects) == (Outcome.COMMITTED, (Emit(Decided(Outcome.COMMITTED)),))


def test_no_participant_waits_for_what_another_knows_despite_crashes() -> None:
    result = check(build_world("cooperative_termination", "small"))
    pin("as it was", result, distinct=962, transitions=4_737, depth=13)
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}


def test_uncertain_participants_may_still_be_blocked() -> None:
    result = check(build_world("cooperative_termination", "blocking"), keep_going=True)
    fared = {verdict.name: verdict.verdict for verdict in result.verdicts}
    assert (fared["no participant is blocked"], fared[WAITS]) == ("violated", "holds")
