"""Multi-Paxos, rule by rule: elections, and which leader a node follows."""

import pytest

from quorate.kernel import Ballot, Flexible, Majority, Persist, Receive, Send, Start, Timeout
from quorate.protocols import build_world
from quorate.protocols.paxos.multi_paxos import (
    Accept,
    Accepted,
    CatchUp,
    Heartbeat,
    Learn,
    Nack,
    Prepare,
    Promise,
    Propose,
    Replica,
    ReplicaState,
)
from quorate.workbench.modelcheck import check
from support.pins import pin

NAMES = ("n1", "n2", "n3")
FIRST, MINE = Ballot(1, "n1"), Ballot(2, "n2")


def candidate() -> Replica:
    """n2, which followed n1 at its first ballot and then stopped hearing from it."""
    quorum = Majority(NAMES)
    replica = Replica("n2", Flexible(quorum, quorum)).step(Start())[0]
    replica = replica.step(Receive("n1", Accept(FIRST, 1, b"a", 0)))[0]
    return replica.step(Timeout("election"))[0]


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def test_a_candidate_promises_nothing_before_it_has_a_quorum() -> None:
    alone = candidate()
    assert (alone.state, alone.ballot, alone.promised) == (ReplicaState.CANDIDATE, MINE, FIRST)
    leader, effects = alone.step(Receive("n3", Promise(MINE, (), "n3")))
    assert (leader.state, leader.promised) == (ReplicaState.LEADER, MINE)
    assert isinstance(effects[0], Persist)
    assert Send("n3", Accept(MINE, 1, b"a", 0)) in effects  # its own vote counts, too


def test_an_accepted_value_is_decided_once_earlier_ones_are_learned() -> None:
    """It learns them from the former leader. No node accepts slot 2 again, so it must not wait."""
    leader = candidate().step(Receive("n3", Promise(MINE, (), "n3")))[0]
    leader = leader.step(Receive("n2", Propose(b"b")))[0]
    for node in NAMES:
        leader = leader.step(Receive(node, Accepted(MINE, 2, node)))[0]
    assert leader.decided == 0
    leader = leader.step(Receive("n1", Learn(FIRST, ((1, b"a"),), 1)))[0]
    assert (leader.decided, leader.in_flight) == (2, ())


def test_a_node_that_learned_a_decision_accepts_nothing_from_earlier_leaders() -> None:
    """Otherwise, it would forget the decision, and report a wrong or an outdated value."""
    quorum, later = Majority(NAMES), Ballot(2, "n3")
    learner = Replica("n2", Flexible(quorum, quorum)).step(Start())[0]
    learner = learner.step(Receive("n3", Learn(later, ((1, b"b"),), 1)))[0]
    learner, effects = learner.step(Receive("n1", Accept(FIRST, 1, b"a", 0)))
    assert sends(effects) == [Send("n1", Nack(FIRST, later))]
    _, effects = learner.step(Receive("n1", CatchUp(0)))
    assert sends(effects) == [Send("n1", Learn(later, ((1, b"b"),), 1))]


def test_a_node_that_was_cut_off_follows_its_leader_again() -> None:
    back, effects = candidate().step(Receive("n1", Heartbeat(FIRST, 0, 0)))
    assert (back.state, back.leader) == (ReplicaState.FOLLOWER, "n1")
    assert not [each for each in sends(effects) if isinstance(each.msg, Nack)]
    late, _ = back.step(Receive("n3", Promise(MINE, (), "n3")))
    assert late.state is ReplicaState.FOLLOWER


def test_each_attempt_is_at_a_higher_ballot() -> None:
    again, effects = candidate().step(Timeout("election"))
    assert again.ballot == Ballot(3, "n2")
    assert Send("n3", Prepare(Ballot(3, "n2"), 0)) in effects


def test_of_two_candidates_the_lower_ballot_gives_way() -> None:
    rival = candidate()
    kept, effects = rival.step(Receive("n1", Prepare(Ballot(2, "n1"), 0)))
    assert (kept, effects) == (rival, (Send("n1", Nack(Ballot(2, "n1"), MINE)),))
    given, _ = rival.step(Receive("n3", Prepare(Ballot(2, "n3"), 0)))
    assert (given.state, given.promised) == (ReplicaState.FOLLOWER, Ballot(2, "n3"))


@pytest.mark.nightly("0-79176-778677-26")
@pytest.mark.parametrize(
    ("crashes", "distinct", "transitions", "depth"),
    [(0, 79_176, 778_677, 26), (1, 286_176, 3_021_241, 28)],
)
def test_two_possible_leaders_agree_on_the_log_in_every_schedule(
    crashes: int, distinct: int, transitions: int, depth: int
) -> None:
    result = check(build_world("multi_paxos", "small", {"crashes": crashes}))
    assert (result.exit_code, result.stop_reason) == (0, None)
    pin("two leaders", result, distinct=distinct, transitions=transitions, depth=depth)
