"""PBFT's normal case, rule by rule: Castro and Liskov, OSDI 1999, sections 4.1 and 4.2."""

import pytest

from quorate.kernel import Actor, Byzantine, Effect, Emit, Ignore, Message, Receive, Send, Signed
from quorate.properties.ordering import Accepted, Executed, Prepared
from quorate.protocols import build_world
from quorate.protocols.byzantine.pbft_normal_case import (
    Client,
    Commit,
    Operation,
    Prepare,
    PrePrepare,
    Replica,
    Reply,
    Request,
)
from quorate.workbench.modelcheck import check

QUORUM = Byzantine(("r1", "r2", "r3", "r4"), 1)
PRIMARY, BACKUP = (Replica(name, QUORUM, frozenset({"c1", "c2"})) for name in ("r1", "r2"))
RED, BLUE = Signed("c1", Operation("red")), Signed("c2", Operation("blue"))


def last_effects(actor: Actor, *received: tuple[str, Message]) -> tuple[Effect, ...]:
    effects: tuple[Effect, ...] = ()
    for src, message in received:
        actor, effects = actor.step(Receive(src, message))
    return effects


def phases(seq: int, operation: Signed[Operation]) -> list[tuple[str, Message]]:
    """The fewest messages with which r2 commits an operation."""
    name = operation.content.name
    commits = [(src, Commit(seq, name)) for src in ("r1", "r3")]
    return [("r1", PrePrepare(seq, operation)), ("r3", Prepare(seq, name)), *commits]


def test_the_primary_numbers_each_request_once() -> None:
    second = last_effects(PRIMARY, ("c1", Request(RED)), ("c2", Request(BLUE)))
    assert second == tuple(Send(name, PrePrepare(2, BLUE)) for name in ("r2", "r3", "r4"))
    repeated = last_effects(PRIMARY, ("c1", Request(RED)), ("c1", Request(RED)))
    assert repeated == (Ignore("not a new request to the primary"),)


@pytest.mark.parametrize(
    ("src", "message"),
    [
        ("r1", PrePrepare(1, BLUE)),
        ("r1", PrePrepare(2, RED)),
        ("r1", PrePrepare(2, Signed("r1", Operation("forged")))),
        ("r3", PrePrepare(2, BLUE)),
    ],
)
def test_a_backup_rejects_a_lying_pre_prepare(src: str, message: PrePrepare) -> None:
    effects = last_effects(BACKUP, ("r1", PrePrepare(1, RED)), (src, message))
    assert effects == (Ignore("not a new request and a new number from the primary"),)


def test_a_prepare_of_the_primary_is_not_a_second_vote() -> None:
    assert last_effects(BACKUP, ("r1", PrePrepare(1, RED)), ("r1", Prepare(1, "red"))) == ()


def test_prepares_that_overtake_the_pre_prepare_count() -> None:
    effects = last_effects(BACKUP, ("r3", Prepare(1, "red")), ("r1", PrePrepare(1, RED)))
    assert Emit(Prepared(1, "red")) in effects
    assert Send("r1", Commit(1, "red")) in effects


def test_operations_are_executed_in_the_order_of_their_numbers() -> None:
    assert last_effects(BACKUP, *phases(2, BLUE)) == ()
    assert last_effects(BACKUP, *phases(2, BLUE), *phases(1, RED)) == (
        Emit(Executed(1, "red")),
        Send("c1", Reply(1)),
        Emit(Executed(2, "blue")),
        Send("c2", Reply(2)),
    )


def test_late_votes_are_ignored() -> None:
    late_prepare = last_effects(BACKUP, *phases(1, RED), ("r4", Prepare(1, "red")))
    assert late_prepare == (Ignore("already prepared"),)
    late_commit = last_effects(BACKUP, *phases(1, RED), ("r4", Commit(1, "red")))
    assert late_commit == (Ignore("already executed"),)


def test_a_client_needs_equal_replies_from_two_replicas() -> None:
    client = Client("c1", QUORUM, "red")
    lies = [("r4", Reply(2)), ("r4", Reply(2)), ("r1", Reply(1))]
    assert last_effects(client, *lies) == ()
    assert last_effects(client, *lies, ("c2", Reply(2))) == (Ignore("not an awaited reply"),)
    assert last_effects(client, *lies, ("r2", Reply(1))) == (Emit(Accepted(1)),)


def test_no_schedule_lets_a_lying_primary_violate_an_invariant() -> None:
    result = check(build_world("pbft_normal_case", "small"), reduce=True)
    assert (result.exit_code, result.stop_reason) == (0, None)
