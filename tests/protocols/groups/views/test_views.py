"""View-synchronous multicast, rule by rule: Birman and Joseph, SOSP 1987; BSS, TOCS 9(3) 1991."""

import pytest

from quorate.kernel import (
    Ballot,
    Context,
    Emit,
    Ignore,
    Map,
    Receive,
    Send,
    Start,
    Timeout,
    Weighted,
)
from quorate.properties.delivery import Delivered
from quorate.protocols import build_world
from quorate.protocols.groups.views import Ack, Alive, Data, Group, Payload, Pledge, Settled, Talker
from quorate.workbench.modelcheck import check
from support.pins import counts, pin

NAMES = ("n1", "n2", "n3")
ONE = Payload("n1.1")


def member(name: str = "n2", *, uniform: bool = True, direct: bool = False) -> Talker:
    group = Group(Weighted(NAMES, (1, 1, 1), 2), 3, uniform, direct)
    return Talker(name, group).step(Start())[0]


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def delivered(effects: tuple[object, ...]) -> list[object]:
    outputs = [effect.output for effect in effects if isinstance(effect, Emit)]
    return [output.message for output in outputs if isinstance(output, Delivered)]


def test_a_non_uniform_multicast_is_delivered_at_once() -> None:
    _, effects = member(uniform=False).step(Receive("n1", Data(1, 1, ONE)))
    assert (sends(effects), delivered(effects)) == ([], ["n1.1"])


def test_a_uniform_multicast_is_delivered_once_all_members_have_it() -> None:
    after, effects = member().step(Receive("n1", Data(1, 1, ONE)))
    assert (sends(effects), delivered(effects)) == ([Send("n1", Ack(1, "n1", 1))], [])
    after, effects = after.step(Receive("n1", Settled(1, 1)))
    assert delivered(effects) == ["n1.1"]


def test_the_sender_announces_that_all_members_have_a_multicast() -> None:
    sender = member("n1")
    sender.messages = ("n1.1",)
    sender, effects = sender.step(Timeout("say"))
    assert sends(effects) == [Send("n2", Data(1, 1, ONE)), Send("n3", Data(1, 1, ONE))]
    sender, effects = sender.step(Receive("n2", Ack(1, "n1", 1)))
    assert (sends(effects), delivered(effects)) == ([], [])
    sender, effects = sender.step(Receive("n3", Ack(1, "n1", 1)))
    assert sends(effects) == [Send("n2", Settled(1, 1)), Send("n3", Settled(1, 1))]
    assert delivered(effects) == ["n1.1"]


def test_members_may_acknowledge_to_each_other_directly() -> None:
    after, effects = member(direct=True).step(Receive("n1", Data(1, 1, ONE)))
    assert sends(effects) == [Send("n1", Ack(1, "n1", 1)), Send("n3", Ack(1, "n1", 1))]
    _, effects = after.step(Receive("n3", Ack(1, "n1", 1)))
    assert delivered(effects) == ["n1.1"]


@pytest.mark.parametrize("number", [1, 3])
def test_multicasts_of_a_sender_are_accepted_once_and_in_order(number: int) -> None:
    after, _ = member(uniform=False).step(Receive("n1", Data(1, 1, ONE)))
    again = Receive("n1", Data(1, number, Payload("n1.3")))
    assert after.step(again) == (after, (Ignore("not its turn"),))


def test_multicasts_that_all_members_have_are_deleted() -> None:
    after, _ = member(uniform=False).step(Receive("n1", Data(1, 1, ONE)))
    assert after.held["n1"].messages == (ONE,)
    after, _ = after.step(Receive("n3", Alive(1, (1, 0, 0))))
    assert (after.held["n1"].base, after.held["n1"].messages) == (1, ())


def test_a_heartbeat_shows_what_must_be_resent() -> None:
    sender = member("n1")
    sender.multicast(Context("n1"), ONE)
    _, effects = sender.step(Receive("n3", Alive(1, (0, 0, 0))))
    assert sends(effects) == [Send("n3", Data(1, 1, ONE))]
    _, effects = sender.step(Receive("n3", Alive(1, (1, 0, 0))))
    assert sends(effects) == []


def test_messages_of_another_view_are_ignored() -> None:
    late = Receive("n1", Data(2, 1, ONE))
    assert member().step(late) == (member(), (Ignore("from another view"),))


def test_a_wedged_member_accepts_delivers_and_sends_nothing() -> None:
    wedged = member(uniform=False)
    wedged.pledge = Pledge(1, Ballot(1, "n1"))
    why = Ignore("wedged: missing messages come with the next view, or never")
    assert wedged.step(Receive("n1", Data(1, 1, ONE))) == (wedged, (why,))
    wedged.multicast(Context("n2"), ONE)
    assert wedged.outbox == (ONE,)
    assert wedged.held == Map()


@pytest.mark.parametrize(
    ("uniform", "distinct", "transitions"), [(False, 1_008, 1_996), (True, 8_720, 24_040)]
)
def test_it_holds_in_every_schedule_of_one_view(
    uniform: bool, distinct: int, transitions: int
) -> None:
    sizes = {"members": 3, "speakers": 3, "views": 1, "crashing": 0}
    result = check(build_world("views", "small", {"uniform": uniform, **sizes}))
    assert result.exit_code == 0
    pin("a view", counts(result), distinct=distinct, transitions=transitions)
