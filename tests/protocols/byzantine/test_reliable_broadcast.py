"""Reliable broadcast: the effect of each message, and what one traitor cannot cause."""

from typing import Any

import msgspec
import pytest

from quorate.errors import UsageError
from quorate.kernel import (
    Byzantine,
    Change,
    Effect,
    Emit,
    Ignore,
    Map,
    Message,
    Persist,
    Receive,
    Send,
    SetTimer,
    Start,
    World,
)
from quorate.properties.reliable_broadcast import Broadcast, Delivered
from quorate.protocols import build_world
from quorate.protocols.byzantine.reliable_broadcast import (
    RETRY_MS,
    Echo,
    Initial,
    Node,
    Ready,
)
from quorate.workbench.modelcheck import check
from support.pins import pin

NODES = ("p1", "p2", "p3", "p4")


def node(**fields: Any) -> Node:
    return Node("p2", Byzantine(NODES, 1), "p1", **fields)


def votes(*who: str) -> Map[str, str]:
    return Map(dict.fromkeys(who, "a"))


def to_others(m: Message) -> tuple[Effect, ...]:
    return tuple(Send(node, m) for node in ("p1", "p3", "p4"))


def log(*fields: str) -> Persist:
    return Persist(tuple(Change(field, "a") for field in fields))


def test_the_sender_sends_to_all_including_itself() -> None:
    sender = Node("p1", Byzantine(NODES, 1), "p1", "a")
    _, effects = sender.step(Start())
    assert effects[0] == Emit(Broadcast("a"))
    assert set(effects[1:]) == {SetTimer("again", RETRY_MS)} | {
        Send(node, Initial("a")) for node in NODES
    }


def test_the_senders_message_is_echoed_once() -> None:
    after, effects = node().step(Receive("p1", Initial("a")))
    assert after == node(echoed="a", echoes=votes("p2"))
    assert effects == (log("echoed"), *to_others(Echo("a")))
    again = (Ignore("not from the sender, or not its first"),)
    assert after.step(Receive("p1", Initial("b"))) == (after, again)
    assert node().step(Receive("p3", Initial("b"))) == (node(), again)


def test_three_echoes_lead_to_ready() -> None:
    before = node(echoed="a", echoes=votes("p2", "p3"))
    after, effects = before.step(Receive("p4", Echo("a")))
    assert after.ready == "a"
    assert effects == (log("ready"), *to_others(Ready("a")))
    assert before.step(Receive("p4", Echo("b")))[0].ready is None


def test_two_ready_messages_lead_to_ready() -> None:
    after, effects = node(readies=votes("p3")).step(Receive("p4", Ready("a")))
    assert (after.ready, after.delivered) == ("a", "a")
    assert effects == (log("ready", "delivered"), *to_others(Ready("a")), Emit(Delivered("a")))
    assert node().step(Receive("p4", Ready("a")))[0].ready is None


def test_three_ready_messages_lead_to_delivery() -> None:
    before = node(ready="a", readies=votes("p2", "p3"))
    after, effects = before.step(Receive("p4", Ready("a")))
    assert after.delivered == "a"
    assert effects == (log("delivered"), Emit(Delivered("a")))


def test_only_the_first_message_of_a_node_counts() -> None:
    before = node(echoes=votes("p3"), readies=votes("p3"))
    said = (Ignore("already echoed"),)
    assert before.step(Receive("p3", Echo("b"))) == (before, said)
    assert before.step(Receive("p3", Ready("b"))) == (before, (Ignore("already ready"),))


def test_after_a_crash_a_node_repeats_its_messages() -> None:
    before = node(echoed="a", ready="a", delivered="a", readies=votes("p2", "p3", "p4"))
    after = before.restart(node())
    _, effects = after.step(Start(recovered=True))
    assert effects == (
        Emit(Delivered("a")),
        SetTimer("again", RETRY_MS),
        *to_others(Echo("a")),
        *to_others(Ready("a")),
    )


def test_fewer_than_four_nodes_cannot_withstand_a_traitor() -> None:
    with pytest.raises(UsageError, match=r"faults=1.* 4 "):
        build_world("reliable_broadcast", settings={"nodes": 3})


# Every schedule, and everything that a traitor may say.


def saying(traitor: str, lies: tuple[tuple[str, Message], ...]) -> World:
    base = build_world("reliable_broadcast", settings={"traitors": traitor})
    return msgspec.structs.replace(base, byzantine={traitor: lies})


@pytest.mark.nightly
def test_a_lying_receiver_changes_nothing() -> None:
    world = build_world("reliable_broadcast", settings={"traitors": "p4"})
    promised = tuple(p for p in world.properties if p.name in ("consistency", "integrity"))
    result = check(msgspec.structs.replace(world, properties=promised))
    assert (result.exit_code, result.stop_reason) == (0, None)
    pin("four nodes, p4 a traitor", result, distinct=1_233_873)


SPLIT = tuple(
    (to, kind(value))
    for to, value in (("p2", "a"), ("p3", "a"), ("p4", "b"))
    for kind in (Initial, Echo, Ready)
)


def test_an_equivocating_sender_changes_nothing() -> None:
    result = check(saying("p1", SPLIT))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("four nodes, p1 says a, a and b", result, distinct=33_920)


def test_g9_a_sender_that_falls_silent_reaches_all_or_nobody() -> None:
    few = tuple((to, kind("a")) for to in ("p2", "p3") for kind in (Initial, Echo))
    result = check(saying("p1", few))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}


def test_two_traitors_of_four_can_make_two_deliver_differently() -> None:
    base = build_world("reliable_broadcast", settings={"traitors": "p1,p4"})
    lies: dict[str, tuple[tuple[str, Message], ...]] = {
        "p1": tuple(
            (to, kind(value))
            for to, value in (("p2", "a"), ("p3", "b"))
            for kind in (Initial, Echo, Ready)
        ),
        "p4": tuple(
            (to, kind(value)) for to, value in (("p2", "a"), ("p3", "b")) for kind in (Echo, Ready)
        ),
    }
    violation = check(msgspec.structs.replace(base, byzantine=lies)).violation
    assert violation is not None
    assert violation.name == "consistency"
