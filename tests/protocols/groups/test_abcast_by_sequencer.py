"""ABCAST by a sequencer: Birman, Schiper and Stephenson, TOCS 9(3) 1991."""

from typing import Any

import pytest

from quorate.kernel import Context, Emit, Receive, Send, Start, Timeout, Weighted
from quorate.properties.delivery import Delivered
from quorate.protocols import build_world
from quorate.protocols.groups.abcast_by_sequencer import Member, Next
from quorate.protocols.groups.abcast_by_token import Passer
from quorate.protocols.groups.views import Data, Group, Payload, View
from quorate.workbench.modelcheck import check
from support.pins import pin

NAMES = ("n1", "n2", "n3")
A, B = Payload("a"), Payload("b")


def member(name: str, *messages: str, role: type[Member] = Member, uniform: bool = False) -> Member:
    new = role(name, Group(Weighted(NAMES, (1, 1, 1), 2), 3, uniform))
    new.messages = messages
    return new.step(Start())[0]


def hears(listener: Member, src: str, number: int, what: Any) -> tuple[Member, list[str], set[Any]]:
    """The member after it received a multicast, what it delivers, and what it multicasts."""
    after, effects = listener.step(Receive(src, Data(1, number, what)))
    outputs = [effect.output for effect in effects if isinstance(effect, Emit)]
    sent = [effect.msg for effect in effects if isinstance(effect, Send)]
    return (
        after,
        [output.message for output in outputs if isinstance(output, Delivered)],
        {msg.payload for msg in sent if isinstance(msg, Data)},
    )


def test_the_sequencer_orders_a_text_as_soon_as_it_has_it() -> None:
    _, delivered, said = hears(member("n1"), "n2", 1, A)
    assert (delivered, said) == (["a"], {Next("n2")})
    _, delivered, said = hears(member("n1", uniform=True), "n2", 1, A)
    assert (delivered, said) == ([], {Next("n2")})


def test_texts_of_the_sequencer_are_delivered_at_once() -> None:
    assert hears(member("n2"), "n1", 1, A)[1:] == (["a"], set())


def test_other_members_wait_for_both_the_text_and_its_turn() -> None:
    early, delivered, _ = hears(member("n3"), "n2", 1, A)
    assert delivered == []
    assert hears(early, "n1", 1, Next("n2"))[1] == ["a"]
    early, delivered, _ = hears(member("n3"), "n1", 1, Next("n2"))
    early, delivered, _ = hears(early, "n1", 2, B)
    assert delivered == []
    assert hears(early, "n2", 1, A)[1] == ["a", "b"]


def test_at_the_end_of_a_view_unordered_texts_are_delivered_by_sender() -> None:
    waiting, _, _ = hears(member("n2"), "n3", 1, B)
    waiting.multicast(Context("n2"), A)
    waiting.outbox = (Next("n3"), Payload("c"))
    waiting.ended(Context("n2"))
    assert waiting.log == ("a", "b")
    waiting.enter(Context("n2"), View(2, ("n2", "n3"), (0, 0), (1, 1)))
    assert (waiting.sequencer, waiting.log) == ("n2", ("a", "b", "c"))


def passer(name: str, *messages: str, uniform: bool = False) -> Member:
    return member(name, *messages, role=Passer, uniform=uniform)


def test_the_token_goes_to_the_sender_of_the_next_text() -> None:
    giver, delivered, said = hears(passer("n1"), "n2", 1, A)
    assert (delivered, said, giver.sequencer) == (["a"], {Next("n2")}, "n2")
    assert hears(giver, "n3", 1, B)[1:] == ([], set())
    taker, _ = passer("n2", "a", "b").step(Timeout("say"))
    taker, delivered, _ = hears(taker, "n1", 1, Next("n2"))
    assert (delivered, taker.sequencer) == (["a"], "n2")
    _, effects = taker.step(Timeout("say"))
    assert Emit(Delivered(1, 2, "b", "n2")) in effects


def test_the_new_token_holder_orders_the_waiting_texts() -> None:
    taker, _ = passer("n2", "a").step(Timeout("say"))
    taker, delivered, said = hears(taker, "n3", 1, B)
    assert (delivered, said) == ([], set())
    taker, delivered, said = hears(taker, "n1", 1, Next("n2"))
    assert (delivered, said, taker.sequencer) == (["a", "b"], {Next("n3")}, "n3")


def test_a_member_without_the_token_orders_nothing() -> None:
    giver, _, said = hears(passer("n1", uniform=True), "n2", 1, A)
    assert (said, giver.sequencer) == ({Next("n2")}, "n1")
    assert hears(giver, "n3", 1, B)[1:] == ([], set())


TURNOVER = {"members": 2, "speakers": -2, "views": 2, "crashing": 1, "crashes": 1}


@pytest.mark.nightly(
    except_for=["abcast_by_token-settings3-2963-8132", "abcast_by_sequencer-settings0-2209-6038"]
)
@pytest.mark.parametrize(
    ("protocol", "settings", "distinct", "transitions"),
    [
        ("abcast_by_sequencer", {}, 2_209, 6_038),
        ("abcast_by_sequencer", {"uniform": True, "speakers": -2}, 20_132, 89_657),
        ("abcast_by_sequencer", TURNOVER, 23_252, 115_351),
        ("abcast_by_token", {}, 2_963, 8_132),
        ("abcast_by_token", {"uniform": True, "speakers": -2}, 5_950, 22_133),
        ("abcast_by_token", TURNOVER, 20_703, 104_699),
    ],
)
def test_all_members_agree_in_every_schedule_with_a_crash_and_a_join(
    protocol: str, settings: dict[str, int], distinct: int, transitions: int
) -> None:
    result = check(build_world(protocol, "small", settings))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("three nodes", result, distinct=distinct, transitions=transitions)
