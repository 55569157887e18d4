"""Two-phase commit over a replicated log, rule by rule."""

from collections import Counter

import pytest

from quorate.kernel import Ballot, Emit, Ignore, Majority, Receive, Send, SetTimer, Start, Timeout
from quorate.properties.commit import Decided, Outcome, ending
from quorate.protocols import build_world
from quorate.protocols.commit.gray_lamport_commit import Abort, Commit, Prepared
from quorate.protocols.commit.paxos_commit import Accept, Accepted, Acceptor, Leader, Promise, Vote
from quorate.protocols.commit.replicated_commit import (
    AT_ONCE,
    Coordinator,
    Inquire,
    Participant,
    Transaction,
)
from quorate.workbench.modelcheck import check
from quorate.workbench.sim.fault_script import Crash, run_scripted
from support.pins import pin

RMS = ("rm1", "rm2")
TX = Transaction(RMS, Majority(("a1", "a2", "a3")), ("l1", "l2"), "tm")
B0, B1 = Ballot(), Ballot(1, "l1")
UNTIL_MS = 10_000


def coordinator() -> Coordinator:
    return Coordinator("tm", frozenset(RMS), tx=TX)


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def test_a_coordinator_sends_its_decision_only_to_acceptors() -> None:
    decided, effects = coordinator().step(Timeout("commit"))
    assert sends(effects) == [Send("a2", Vote("prepared"))]
    assert SetTimer("vote", AT_ONCE) in effects
    _, effects = decided.step(Timeout("vote"))  # its own acceptor, while the other one writes
    assert effects == (Send("a1", Vote("prepared")),)


def test_after_a_timeout_a_coordinator_proposes_abort() -> None:
    _, effects = coordinator().step(Timeout("abort"))
    assert sends(effects) == [Send("a2", Vote("aborted"))]


def test_a_coordinator_decides_once() -> None:
    decided, _ = coordinator().step(Timeout("abort"))
    after, effects = decided.step(Receive("rm1", Prepared()))
    assert (after, effects) == (decided, (Ignore("already decided"),))
    restarted, effects = decided.restart(coordinator()).step(Start(recovered=True))
    assert effects == ()
    assert restarted.step(Receive("rm1", Abort()))[1] == (Ignore("may have decided before"),)


def test_a_waiting_participant_asks_every_leader() -> None:
    waits = Participant("rm1", "tm", True, True, prepared=True, leaders=TX.leaders)
    _, effects = waits.step(Timeout("inquire"))
    assert sends(effects) == [Send("l1", Inquire()), Send("l2", Inquire())]


def test_acceptors_vote_only_for_the_decision() -> None:
    voted, effects = Acceptor("a2", TX, ("l1",)).step(Receive("tm", Vote("prepared")))
    assert voted.votes == (("tm", "prepared"),)
    assert sends(effects) == [Send("l1", Accepted(B0, voted.votes))]


def test_a_leader_commits_once_a_majority_has_voted_for_it() -> None:
    votes = Accepted(B0, (("tm", "prepared"),))
    one, effects = Leader("l1", TX).step(Receive("a1", votes))
    assert sends(effects) == []
    _, effects = one.step(Receive("a2", votes))
    assert Emit(Decided(Outcome.COMMITTED)) in effects
    assert sends(effects) == [Send(rm, Commit()) for rm in RMS]


def test_a_new_leader_adopts_the_recorded_decision_or_aborts() -> None:
    for votes, value in (((), "aborted"), ((("tm", "prepared"),), "prepared")):
        leads, _ = Leader("l1", TX).step(Timeout("lead"))
        one, _ = leads.step(Receive("a2", Promise(B1, B0, votes)))
        _, effects = one.step(Receive("a3", Promise(B1, B0, ())))
        assert {send.msg for send in sends(effects)} == {Accept(B1, (("tm", value),))}


def endings(protocol: str, nodes: tuple[str, ...]) -> Counter[str]:
    """How runs end in which one of these nodes stops permanently: before one of its steps, after
    some of its sends, or after the step."""
    world = build_world(protocol)
    found: Counter[str] = Counter()
    for moment, count in run_scripted(world, (), UNTIL_MS).steps:
        if moment.node in nodes:
            for sent in (*range(count), None):
                ran = run_scripted(world, (Crash(at=moment, sent=sent),), UNTIL_MS)
                found[ending(ran.monitor.global_state())] += 1
    return found


def test_no_crash_of_coordinator_acceptor_or_leader_blocks() -> None:
    found = endings("replicated_commit", ("n1", "n2", "a3"))
    assert set(found) == {"commits", "aborts"}
    # In two-phase commit, the coordinator must not stop.
    assert "waits" in endings("gray_lamport_commit", ("tm",))


def test_with_one_acceptor_it_is_two_phase_commit() -> None:
    world = build_world("replicated_commit", settings={"faults": 0})
    assert [role.me for role in world.processes] == ["rm1", "rm2", "rm3", "n1", "l2"]


def test_all_nodes_agree_on_the_outcome_in_every_schedule() -> None:
    for settings, counts in (
        ({"faults": 0}, {"distinct": 3_872, "transitions": 19_757, "depth": 21}),
        ({"participants": 1}, {"distinct": 14_270, "transitions": 89_101, "depth": 24}),
    ):
        result = check(build_world("replicated_commit", "small", settings))
        pin(str(settings), result, **counts)
        assert {verdict.verdict for verdict in result.verdicts} == {"holds"}


@pytest.mark.nightly
def test_it_holds_with_two_participants_and_three_acceptors() -> None:
    result = check(build_world("replicated_commit", "small"))
    pin("three acceptors", result, distinct=183_052, transitions=1_415_894, depth=28)
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
