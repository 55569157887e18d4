"""ABCAST by consensus: the reduction of Chandra and Toueg, JACM 43(2) 1996, section 7."""

from quorate.kernel import (
    Emit,
    Ignore,
    Majority,
    Receive,
    Send,
    Start,
    Timeout,
)
from quorate.properties.consensus import Decided
from quorate.properties.delivery import Delivered, Multicast
from quorate.protocols import build_world
from quorate.protocols.groups.abcast_by_consensus import (
    Decide,
    Entry,
    Estimate,
    InSlot,
    Instance,
    Invoke,
    Orderer,
    Propose,
    Tell,
    encode_batch,
)
from quorate.workbench.modelcheck import check
from support.pins import pin

A, B, C, D = ("n1", 1, "a"), ("n1", 2, "b"), ("n2", 1, "c"), ("n2", 2, "d e")
INITIAL = Orderer("n1", ("n1", "n2"), ("a", "b"), window=1)
STARTED, _ = INITIAL.step(Start())


def decision(slot: int, *batch: Entry) -> Receive:
    return Receive("n2", InSlot(slot, Decide(encode_batch(frozenset(batch)))))


def outputs(effects: tuple[object, ...]) -> list[object]:
    return [effect.output for effect in effects if isinstance(effect, Emit)]


def sends(effects: tuple[object, ...]) -> list[Send]:
    return [effect for effect in effects if isinstance(effect, Send)]


def test_a_message_is_sent_to_all_and_proposed() -> None:
    after, effects = INITIAL.step(Start())
    assert outputs(effects) == [Multicast("a")]
    assert sends(effects) == [Send("n2", Tell((A,)))]
    assert after.instances[1].estimate == encode_batch(frozenset({A}))


def test_a_message_is_repeated_until_it_is_delivered() -> None:
    assert sends(STARTED.step(Timeout("tell"))[1]) == [Send("n2", Tell((A,)))]


def test_a_known_message_is_ignored() -> None:
    told = Receive("n2", Tell((C,)))
    for known, _ in (STARTED.step(told), STARTED.step(decision(1, C))):
        assert known.step(told) == (known, (Ignore("already known"),))


def test_an_unknown_node_is_ignored() -> None:
    assert STARTED.step(Receive("n9", Tell((C,)))) == (STARTED, (Ignore("an unknown node"),))


def test_batches_are_delivered_in_the_order_of_their_instances() -> None:
    early, effects = STARTED.step(decision(2, D))
    assert outputs(effects) == []
    _, effects = early.step(decision(1, C))
    assert outputs(effects) == [Delivered(1, 1, "c", "n2"), Delivered(1, 2, "d e", "n2")]


def test_the_next_proposal_has_all_messages_that_are_not_delivered() -> None:
    told, _ = STARTED.step(Receive("n2", Tell((C,))))
    after, _ = told.step(decision(1, A))
    assert after.instances[2].estimate == encode_batch(frozenset({B, C}))


def instance(initial_value: str = "", **fields: object) -> Instance:
    return Instance("n1.1", Majority(("n1.1", "n2.1", "n3.1")), initial_value, **fields)  # type: ignore[arg-type]


def test_an_instance_without_a_proposal_takes_no_part() -> None:
    quiet, effects = instance().step(Start(False))
    assert effects == ()
    for message in (Estimate(1, "x", 0), Propose(1, "x")):
        assert quiet.step(Receive("n2.1", message)) == (
            quiet,
            (Ignore("nothing to propose yet"),),
        )


def test_an_instance_without_a_proposal_learns_the_decision() -> None:
    after, effects = instance().step(Receive("n2.1", Decide("x")))
    assert after.decided == "x"
    assert outputs(effects) == [Decided("x")]


def test_an_instance_without_a_proposal_asks_for_the_decision() -> None:
    asking, effects = instance().step(Receive("n1", Invoke("")))
    assert sends(effects) == []
    _, effects = asking.step(Timeout("ask"))
    assert sends(effects) == [Send(n, Estimate(0, "", 0)) for n in ("n2.1", "n3.1")]
    _, effects = instance(decided="x").step(Receive("n2.1", Estimate(0, "", 0)))
    assert sends(effects) == [Send("n2.1", Decide("x"))]


def test_an_instance_keeps_its_first_proposal() -> None:
    begun, _ = instance().step(Receive("n1", Invoke("a")))
    assert begun.estimate == "a"
    assert begun.step(Receive("n1", Invoke("a b"))) == (begun, (Ignore("already begun"),))


def test_delivered_messages_survive_a_crash() -> None:
    after, _ = STARTED.step(decision(1, A))
    _, effects = after.restart(INITIAL).step(Start(recovered=True))
    assert outputs(effects) == [Delivered(1, 1, "a", "n1"), Multicast("b", 2)]


def test_all_deliver_the_same_in_every_schedule() -> None:
    """If no rounds are left after a crash, a request need not be delivered."""
    for settings, verdicts, counts in (
        ({}, {"holds"}, {"distinct": 216, "transitions": 1_257, "depth": 15}),
        (
            {"crashes": 1},
            {"holds", "unknown"},
            {"distinct": 940, "transitions": 5_795, "depth": 16},
        ),
        (
            {"nodes": 3, "senders": 1},
            {"holds"},
            {"distinct": 1_288, "transitions": 9_373, "depth": 17},
        ),
    ):
        result = check(build_world("abcast_by_consensus", "small", settings))
        assert {verdict.verdict for verdict in result.verdicts} == verdicts
        pin("as it was", result, **counts)
