"""Skeen's protocol, rule by rule: Birman and Joseph, TOCS 5(1) 1987, section 3.2."""

import pytest

from quorate.kernel import Context, Emit, Ignore, Receive, Send, Start, Timeout, Weighted
from quorate.properties.delivery import Delivered
from quorate.protocols import build_world
from quorate.protocols.groups.abcast_by_timestamps import Member, Numbered, Offer, Place, Time
from quorate.protocols.groups.views import Data, Group
from quorate.workbench.modelcheck import check
from support.pins import pin

NAMES = ("n1", "n2", "n3")


def member(name: str, *messages: str) -> Member:
    new = Member(name, Group(Weighted(NAMES, (1, 1, 1), 2), 3))
    new.messages = messages
    return new.step(Start())[0]


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def hears(
    listener: Member, src: str, number: int, what: Numbered | Place
) -> tuple[Member, list[str]]:
    """The member after it received a multicast, and what it delivers."""
    after, effects = listener.step(Receive(src, Data(1, number, what)))
    outputs = [effect.output for effect in effects if isinstance(effect, Emit)]
    return after, [output.message for output in outputs if isinstance(output, Delivered)]


def test_each_text_is_offered_a_later_timestamp() -> None:
    listener, effects = member("n2").step(Receive("n1", Data(1, 1, Numbered("a", 1))))
    assert sends(effects) == [Send("n1", Offer(1, 1, Time(1, "n2")))]
    _, effects = listener.step(Receive("n3", Data(1, 1, Numbered("c", 1))))
    assert sends(effects) == [Send("n3", Offer(1, 1, Time(2, "n2")))]


def test_the_latest_timestamp_offered_is_final() -> None:
    speaker, _ = member("n1", "a").step(Timeout("say"))
    speaker, effects = speaker.step(Receive("n2", Offer(1, 1, Time(4, "n2"))))
    assert sends(effects) == []
    speaker, effects = speaker.step(Receive("n3", Offer(1, 1, Time(2, "n3"))))
    told = Data(1, 2, Place(1, Time(4, "n2")))
    assert sends(effects) == [Send("n2", told), Send("n3", told)]
    assert (speaker.log, speaker.clock, len(speaker.offers)) == (("a",), 4, 0)
    late = Receive("n2", Offer(1, 1, Time(4, "n2")))
    assert speaker.step(late)[1] == (Ignore("its position is final, or it gets none in this view"),)


def test_a_text_waits_while_another_may_precede_it() -> None:
    listener, _ = hears(member("n2"), "n1", 1, Numbered("a", 1))
    listener, _ = hears(listener, "n3", 1, Numbered("c", 1))
    listener, told = hears(listener, "n3", 2, Place(1, Time(3, "n1")))
    assert told == []
    assert hears(listener, "n1", 2, Place(1, Time(2, "n3")))[1] == ["a", "c"]
    assert hears(listener, "n1", 2, Place(1, Time(4, "n3")))[1] == ["c", "a"]


def test_heartbeats_repeat_an_offer_until_the_timestamp_is_final() -> None:
    listener, _ = hears(member("n2"), "n1", 1, Numbered("a", 1))
    offer = Send("n1", Offer(1, 1, Time(1, "n2")))
    assert offer in listener.step(Timeout("beat"))[1]
    listener, _ = hears(listener, "n1", 2, Place(1, Time(1, "n3")))
    assert offer not in listener.step(Timeout("beat"))[1]


def test_at_the_end_of_a_view_texts_without_a_timestamp_are_delivered_by_sender() -> None:
    listener, _ = hears(member("n2"), "n3", 1, Numbered("c", 1))
    listener, _ = hears(listener, "n1", 1, Numbered("a", 1))
    listener, _ = hears(listener, "n1", 2, Numbered("b", 2))
    listener, _ = hears(listener, "n1", 3, Place(2, Time(5, "n3")))
    listener.ended(Context("n2"))
    assert listener.log == ("b", "a", "c")


TURNOVER = {"members": 2, "speakers": 1, "views": 2, "crashing": 1, "crashes": 1}


@pytest.mark.parametrize(
    ("settings", "distinct", "transitions"),
    [
        ({"speakers": 2}, 916, 2_133),
        ({"uniform": True, "speakers": 1}, 92, 222),
        (TURNOVER, 9_990, 44_881),
    ],
)
def test_all_members_agree_in_every_schedule_with_a_crash_and_a_join(
    settings: dict[str, int], distinct: int, transitions: int
) -> None:
    result = check(build_world("abcast_by_timestamps", "small", settings))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("three nodes", result, distinct=distinct, transitions=transitions)


def test_a_member_that_is_alone_places_each_queued_text_once() -> None:
    group = Group(Weighted(("n1",), (1,), 1), members=1)
    _, effects = Member("n1", group, outbox=(Numbered("a", 1), Numbered("b", 2))).step(Start())
    outputs = [effect.output for effect in effects if isinstance(effect, Emit)]
    assert [each.message for each in outputs if isinstance(each, Delivered)] == ["a", "b"]


def test_an_offer_from_another_view_does_not_count() -> None:
    speaker, _ = member("n1", "a").step(Timeout("say"))
    assert speaker.step(Receive("n2", Offer(2, 1, Time(4, "n2"))))[0] == speaker
