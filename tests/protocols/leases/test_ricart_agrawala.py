"""Ricart and Agrawala's mutual exclusion, rule by rule: CACM 24(1) 1981, section 2."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import Emit, Ignore, Receive, Send, SetTimer, Timeout
from quorate.properties.exclusion import Asked, Entered, Left
from quorate.protocols import build_world
from quorate.protocols.leases.ricart_agrawala import Node, Reply, Request
from quorate.workbench.modelcheck import check
from support.pins import pin

OTHERS = ("n1", "n3")


def asking(*given: str, inside: bool = False) -> Node:
    return Node("n2", OTHERS, 1, 5, 5, frozenset(given), inside)


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def test_a_request_has_a_later_timestamp_than_all_known_ones() -> None:
    after, effects = Node("n2", OTHERS, 1, 4).step(Timeout("request"))
    assert (after.clock, after.asked, after.turns) == (5, 5, 0)
    assert sends(effects) == [Send("n1", Request(5)), Send("n3", Request(5))]
    assert Emit(Asked((5, "n2"))) in effects


def test_an_idle_node_replies_at_once() -> None:
    after, effects = Node("n2", OTHERS, 1, 4).step(Receive("n1", Request(9)))
    assert sends(effects) == [Send("n1", Reply(9))]
    assert after.clock == 9


@pytest.mark.parametrize(
    ("src", "time", "put_off"),
    [("n1", 4, False), ("n1", 5, False), ("n3", 5, True), ("n1", 6, True)],
)
def test_the_earlier_request_goes_first_and_names_break_ties(
    src: str, time: int, put_off: bool
) -> None:
    after, effects = asking().step(Receive(src, Request(time)))
    assert sends(effects) == ([] if put_off else [Send(src, Reply(time))])
    assert after.waiting == ({(time, src)} if put_off else set())


def test_a_node_enters_after_replies_of_all_others() -> None:
    after, effects = asking("n1").step(Receive("n3", Reply(5)))
    assert after.inside
    assert Emit(Entered((5, "n2"))) in effects
    after, effects = asking("n1").step(Receive("n1", Reply(5)))
    assert not after.inside


def test_replies_to_earlier_requests_do_not_count() -> None:
    after, effects = asking("n1").step(Receive("n3", Reply(4)))
    assert (after, effects) == (asking("n1"), (Ignore("not for the current request"),))


def test_a_repeated_reply_does_not_let_a_node_in_twice() -> None:
    inside = asking("n1", "n3", inside=True)
    assert inside.step(Receive("n3", Reply(5))) == (
        inside,
        (Ignore("not for the current request"),),
    )


def test_a_node_that_leaves_replies_to_all_deferred_requests() -> None:
    inside, _ = asking("n1", "n3", inside=True).step(Receive("n3", Request(7)))
    after, effects = inside.step(Timeout("leave"))
    assert Emit(Left((5, "n2"))) in effects
    assert sends(effects) == [Send("n3", Reply(7))]
    assert (after.asked, after.inside, after.waiting) == (None, False, frozenset())
    assert any(isinstance(effect, SetTimer) and effect.timer == "request" for effect in effects)


def test_a_request_is_repeated_to_nodes_that_have_not_replied() -> None:
    _, effects = asking("n1").step(Timeout("repeat"))
    assert sends(effects) == [Send("n3", Request(5))]


def test_exclusion_and_progress_hold_in_every_schedule() -> None:
    for settings, counts in (
        ({}, {"distinct": 35, "transitions": 118, "depth": 9}),
        ({"turns": 2}, {"distinct": 217, "transitions": 1_069, "depth": 17}),
        ({"nodes": 3}, {"distinct": 2_879, "transitions": 24_097, "depth": 19}),
    ):
        result = check(build_world("ricart_agrawala", "small", settings))
        assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
        pin("as it was", result, **counts)


def test_a_single_node_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"^nodes "):
        build_world("ricart_agrawala", settings={"nodes": 1})
