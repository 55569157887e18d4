"""Causal multicast, rule by rule: Birman, Schiper and Stephenson, TOCS 9(3) 1991, section 5.1."""

import pytest

from quorate.kernel import Context, Emit, Receive, Send, Start, Timeout, Weighted
from quorate.properties.delivery import Delivered
from quorate.protocols import build_world
from quorate.protocols.groups.causal_multicast import Member, Stamped
from quorate.protocols.groups.views import Data, Group, View
from quorate.workbench.modelcheck import check
from support.pins import pin

NAMES = ("p1", "p2", "p3")


def member(name: str = "p2", *messages: str) -> Member:
    new = Member(name, Group(Weighted(NAMES, (1, 1, 1), 2), 3))
    new.messages = messages
    return new.step(Start())[0]


def hears(listener: Member, src: str, number: int, stamped: Stamped) -> tuple[Member, list[str]]:
    """The member after it received a multicast, and what it delivers."""
    after, effects = listener.step(Receive(src, Data(1, number, stamped)))
    outputs = [effect.output for effect in effects if isinstance(effect, Emit)]
    return after, [output.message for output in outputs if isinstance(output, Delivered)]


def test_a_text_carries_the_vector_of_its_sender() -> None:
    speaker, _ = hears(member("p2", "b"), "p1", 1, Stamped("a", (0, 0, 0)))
    speaker, effects = speaker.step(Timeout("say"))
    assert Send("p3", Data(1, 1, Stamped("b", (1, 0, 0)))) in effects
    assert speaker.vector == (1, 1, 0)


def test_a_text_waits_for_those_it_depends_on() -> None:
    """p2 has delivered one message of p1. p3 had delivered two before it sent its first."""
    listener, told = hears(member(), "p1", 1, Stamped("a", (0, 0, 0)))
    assert (listener.vector, told) == ((1, 0, 0), ["a"])
    listener, told = hears(listener, "p3", 1, Stamped("c", (2, 0, 1)))
    assert (listener.vector, told) == ((1, 0, 0), [])
    listener, told = hears(listener, "p1", 2, Stamped("b", (1, 0, 0)))
    assert (listener.vector, told) == ((2, 0, 1), ["b", "c"])


def test_independent_texts_are_delivered_in_any_order() -> None:
    first, second = Stamped("a", (0, 0, 0)), Stamped("c", (0, 0, 0))
    one, _ = hears(member(), "p1", 1, first)
    other, _ = hears(member(), "p3", 1, second)
    assert hears(one, "p3", 1, second)[0].log == ("a", "c")
    assert hears(other, "p1", 1, first)[0].log == ("c", "a")


def test_a_new_view_drops_texts_that_depend_on_lost_ones() -> None:
    listener, _ = hears(member(), "p3", 1, Stamped("c", (1, 0, 0)))
    listener.outbox = (Stamped("b", (0, 1, 0)),)
    listener.enter(Context("p2"), View(2, ("p2", "p3"), (0, 0), (1, 1)))
    assert (listener.waiting, listener.log) == ((), ("b",))
    assert listener.held["p2"].messages == (Stamped("b", (0, 0)),)


TURNOVER = {"members": 2, "speakers": -2, "views": 2, "crashing": 1, "crashes": 1}


@pytest.mark.nightly(except_for=["settings0-690-1552"])
@pytest.mark.parametrize(
    ("settings", "distinct", "transitions"),
    [
        ({}, 690, 1_552),
        ({"uniform": True}, 7_688, 22_294),
        (TURNOVER, 10_431, 51_212),
    ],
)
def test_causes_come_first_in_every_schedule_with_a_crash_and_a_join(
    settings: dict[str, int], distinct: int, transitions: int
) -> None:
    result = check(build_world("causal_multicast", "small", settings))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("three nodes", result, distinct=distinct, transitions=transitions)


def test_equal_texts_that_wait_together_are_both_delivered() -> None:
    listener, _ = hears(member(), "p3", 1, Stamped("+1", (1, 0, 0)))
    listener, _ = hears(listener, "p3", 2, Stamped("+1", (1, 0, 0)))
    assert hears(listener, "p1", 1, Stamped("lunch?", (0, 0, 0)))[1] == ["lunch?", "+1", "+1"]
