"""Three-phase commit, rule by rule: Skeen 1981; Bernstein, Hadzilacos and Goodman, section 7.5."""

import pytest

from quorate.kernel import Emit, Ignore, Map, Network, Receive, Send, Start, Timeout
from quorate.properties.commit import Decided, Outcome
from quorate.protocols import build_world
from quorate.protocols.commit.three_phase_commit import (
    Abort,
    Ack,
    Commit,
    Coordinator,
    Inquire,
    Participant,
    PreCommit,
    Prepared,
    Returned,
    State,
    StateReq,
    Status,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim.campaigns import Task, campaign
from support.pins import counts, pin

RMS = ("rm1", "rm2", "rm3")
ALL = frozenset(RMS)
UNCERTAIN, PRECOMMITTED = Status.UNCERTAIN, Status.PRECOMMITTED


def participant(**fields: object) -> Participant:
    return Participant("rm1", "tm", succession=RMS, **fields)  # type: ignore[arg-type]


def took_over(mine: Status, *others: Status) -> tuple[Participant, list[Send]]:
    """rm1 after it has heard the states of all others, and the messages that it then sent."""
    before = participant(prepared=True, precommitted=mine is PRECOMMITTED)
    after, _ = before.step(Timeout("suspect"))
    effects: tuple[object, ...] = ()
    for node, status in zip(RMS[1:], others, strict=True):
        after, effects = after.step(Receive(node, State(status)))
    return after, [effect for effect in effects if isinstance(effect, Send)]


def test_a_coordinator_sends_precommit_before_it_commits() -> None:
    ready = Coordinator("tm", ALL, prepared=ALL)
    told, effects = ready.step(Timeout("commit"))
    assert [e for e in effects if isinstance(e, Send)] == [Send(n, PreCommit()) for n in RMS]
    assert told.outcome is None
    for node in RMS[:-1]:
        told, effects = told.step(Receive(node, Ack()))
        assert not any(isinstance(effect, Send) for effect in effects)
    _, effects = told.step(Receive("rm3", Ack()))
    assert Send("rm1", Commit()) in effects


def test_a_coordinator_commits_without_acknowledgements_of_stopped_nodes() -> None:
    told, _ = Coordinator("tm", ALL, prepared=ALL).step(Timeout("commit"))
    one, _ = told.step(Receive("rm2", Ack()))
    after, _ = one.step(Timeout("acks"))
    assert after.outcome is Outcome.COMMITTED


def test_a_coordinator_without_acknowledgements_asks_for_the_outcome() -> None:
    told, _ = Coordinator("tm", ALL, prepared=ALL).step(Timeout("commit"))
    after, effects = told.step(Timeout("acks"))
    assert after.outcome is None
    assert [e for e in effects if isinstance(e, Send)] == [Send(n, Inquire()) for n in RMS]
    done, effects = after.step(Receive("rm1", Abort()))
    assert (done.outcome, Send("rm2", Abort()) in effects) == (Outcome.ABORTED, True)


def test_a_coordinator_that_misses_a_vote_aborts() -> None:
    waiting, _ = Coordinator("tm", ALL).step(Receive("rm1", Prepared()))
    after, effects = waiting.step(Timeout("abort"))
    assert after.outcome is Outcome.ABORTED
    assert Send("rm2", Abort()) in effects


def test_a_participant_acknowledges_and_waits_on() -> None:
    after, effects = participant(prepared=True).step(Receive("tm", PreCommit()))
    assert after.status is PRECOMMITTED
    assert Send("tm", Ack()) in effects


def test_a_waiting_participant_asks_the_others_for_their_states() -> None:
    _, effects = participant(prepared=True).step(Timeout("suspect"))
    assert [e for e in effects if isinstance(e, Send)] == [
        Send("rm2", StateReq()),
        Send("rm3", StateReq()),
    ]
    other = Participant("rm2", "tm", succession=RMS, prepared=True)
    _, effects = other.step(Receive("rm1", StateReq()))
    assert Send("rm1", State(UNCERTAIN)) in effects


@pytest.mark.parametrize("mine", [UNCERTAIN, PRECOMMITTED])
def test_rule_1_any_aborted_aborts(mine: Status) -> None:
    _, sends = took_over(mine, Status.ABORTED, UNCERTAIN)
    assert sends == [Send("rm2", Abort()), Send("rm3", Abort())]


@pytest.mark.parametrize("mine", [UNCERTAIN, PRECOMMITTED])
def test_rule_2_any_committed_commits(mine: Status) -> None:
    _, sends = took_over(mine, UNCERTAIN, Status.COMMITTED)
    assert sends == [Send("rm2", Commit()), Send("rm3", Commit())]


def test_rule_3_all_uncertain_abort() -> None:
    after, sends = took_over(UNCERTAIN, UNCERTAIN, UNCERTAIN)
    assert after.outcome is Outcome.ABORTED
    assert sends == [Send("rm2", Abort()), Send("rm3", Abort())]


def test_rule_4_any_precommitted_sends_precommit_to_the_uncertain() -> None:
    after, sends = took_over(UNCERTAIN, PRECOMMITTED, UNCERTAIN)
    assert (after.outcome, after.status) == (None, PRECOMMITTED)
    assert sends == [Send("rm3", PreCommit())]
    done, effects = after.step(Receive("rm3", Ack()))
    assert done.outcome is Outcome.COMMITTED
    assert Send("rm2", Commit()) in effects


def test_a_node_that_stops_while_it_is_asked_is_not_awaited() -> None:
    asking, _ = participant(prepared=True).step(Timeout("suspect"))
    one, _ = asking.step(Receive("rm2", State(PRECOMMITTED)))
    after, effects = one.step(Timeout("collect"))
    assert after.unacknowledged == frozenset()
    done, effects = after.step(Timeout("collect"))
    assert Emit(Decided(Outcome.COMMITTED)) in effects
    assert done.outcome is Outcome.COMMITTED


def test_unexpected_responses_are_ignored() -> None:
    idle = participant(prepared=True)
    for message in (State(UNCERTAIN), Ack()):
        assert idle.step(Receive("rm2", message)) == (idle, (Ignore("not asking"),))
    assert idle.states == Map()


def test_a_restarted_coordinator_aborts_if_it_had_sent_no_precommit() -> None:
    after, _ = Coordinator("tm", ALL).step(Start(recovered=True))
    assert after.outcome is Outcome.ABORTED


def test_a_restarted_coordinator_asks_for_the_outcome_after_precommit() -> None:
    told, effects = Coordinator("tm", ALL, precommits=True).step(Start(recovered=True))
    assert [e for e in effects if isinstance(e, Send)] == [Send(n, Inquire()) for n in RMS]
    after, effects = told.step(Receive("rm1", Commit()))
    assert (after.outcome, Send("rm3", Commit()) in effects) == (Outcome.COMMITTED, True)


def test_a_node_that_knows_the_outcome_tells_restarted_ones() -> None:
    ended = participant(prepared=True, precommitted=True, outcome=Outcome.COMMITTED)
    for question in (Inquire(), Returned(UNCERTAIN)):
        assert ended.step(Receive("rm2", question)) == (ended, (Send("rm2", Commit()),))
    decided = Coordinator("tm", ALL, outcome=Outcome.ABORTED)
    assert decided.step(Receive("rm2", Inquire())) == (decided, (Send("rm2", Abort()),))


def test_a_node_without_the_outcome_responds_later() -> None:
    here = participant(prepared=True)
    assert here.step(Receive("tm", Inquire())) == (here, (Ignore("not decided yet"),))
    assert here.step(Receive("rm2", Returned(UNCERTAIN))) == (
        here,
        (Ignore("others will tell it the outcome"),),
    )
    open_ = Coordinator("tm", ALL)
    assert open_.step(Receive("rm2", Inquire())) == (open_, (Ignore("not decided yet"),))


def returned(status: Status, *others: Status) -> Participant:
    """rm1 after a crash of itself and these others."""
    before = participant(prepared=True, precommitted=status is PRECOMMITTED)
    after, _ = before.step(Start(recovered=True))
    for node, other in zip(RMS[1:], others, strict=False):
        after, _ = after.step(Receive(node, Returned(other)))
    return after


def test_a_restarted_node_asks_all_and_reports_its_state() -> None:
    _, effects = participant(prepared=True).step(Start(recovered=True))
    says = Returned(UNCERTAIN)
    assert [effect for effect in effects if isinstance(effect, Send)] == [
        Send("rm2", says),
        Send("rm3", says),
        Send("tm", Inquire()),
    ]


def test_a_node_that_crashed_before_it_was_prepared_aborts() -> None:
    after, _ = participant().step(Start(recovered=True))
    assert after.outcome is Outcome.ABORTED


def test_a_restarted_node_does_not_take_part() -> None:
    back = returned(UNCERTAIN)
    late = (Ignore("others may rely on its earlier state"),)
    assert back.step(Receive("tm", PreCommit())) == (back, late)
    reason = (Ignore("others may have decided without it"),)
    assert back.step(Receive("rm2", StateReq())) == (back, reason)


def test_after_a_total_failure_nodes_wait_for_the_last_one() -> None:
    assert returned(PRECOMMITTED, PRECOMMITTED).outcome is None
    assert returned(UNCERTAIN, UNCERTAIN, UNCERTAIN).outcome is Outcome.ABORTED
    assert returned(UNCERTAIN, UNCERTAIN, PRECOMMITTED).outcome is Outcome.COMMITTED


def test_an_outcome_decided_for_all_is_repeated_after_a_crash() -> None:
    after, effects = participant(prepared=True, concluded=Outcome.ABORTED).step(Start(True))
    assert after.outcome is Outcome.ABORTED
    assert Send("rm3", Abort()) in effects


@pytest.mark.nightly("size2-283532-2814320-29")
@pytest.mark.parametrize(
    ("size", "distinct", "transitions", "depth"),
    [
        ({"participants": 2, "crashes": 1}, 980, 4_563, 17),
        ({"participants": 2, "crashes": 3}, 13_826, 108_319, 21),
        pytest.param({"participants": 3, "crashes": 2}, 283_532, 2_814_320, 29),
    ],
)
def test_recovery_holds_in_every_schedule(
    size: dict[str, int], distinct: int, transitions: int, depth: int
) -> None:
    result = check(build_world("three_phase_commit", "small", size))
    pin(str(size), counts(result), distinct=distinct, transitions=transitions, depth=depth)
    assert result.exit_code == 0


@pytest.mark.parametrize("network", [Network.FIFO, Network.SET])
def test_one_slow_message_leads_to_disagreement(network: Network) -> None:
    result = check(build_world("three_phase_commit", "asynchronous"), network=network)
    assert result.violation is not None
    assert result.violation.name == "AC1 agreement"
    assert result.violation.trace is not None
    assert len(result.violation.trace.records) == 13


@pytest.mark.nightly
def test_a_partition_leads_to_disagreement() -> None:
    cut = {
        "timing": "uniform",
        "partition_rate": 50,
        "unsafe_ms": 10_000,
        "partition_ms": "9000,9000",
    }
    task = Task(protocol="three_phase_commit", fault_settings=cut, swarm=False)
    result = campaign(task, first=0, count=300, stop_at_failure=True)
    assert {run.violated for run in result.failures} >= {"AC1 agreement"}
