"""The signed generals: what a lieutenant accepts, and how many traitors they withstand."""

from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.kernel import Emit, Ignore, Receive, Send, Signed, Start
from quorate.properties.consensus import Commanded, Decided
from quorate.protocols import build_world
from quorate.protocols.byzantine.signed_generals import (
    ATTACK,
    RETREAT,
    Commander,
    Endorsed,
    Endorsement,
    Lieutenant,
    Path,
    signed_by,
)
from quorate.workbench.modelcheck import Result, check
from quorate.workbench.sim import Faults, replay, simulate
from support.pins import pin

ALL = frozenset({"p2", "p3", "p4"})


def lieutenant(faults: int = 1, round: int = 1, orders: tuple[str, ...] = ()) -> Lieutenant:
    return Lieutenant("p2", "p1", ALL, faults, round, orders=frozenset(orders))


def told(src: str, path: Path, order: str = ATTACK, battle: int = 1) -> Receive:
    return Receive(src, signed_by(path, order, battle))


def test_the_commander_signs_his_order() -> None:
    effects = Commander("p1", ALL, ATTACK).step(Start())[1]
    assert effects[:2] == (Emit(Commanded(ATTACK)), Emit(Decided(ATTACK)))
    assert set(effects[2:]) == {Send(name, signed_by(("p1",), ATTACK)) for name in ALL}


def test_a_lieutenant_signs_an_order_and_relays_it_to_all_who_have_not() -> None:
    after, effects = lieutenant().step(told("p1", ("p1",)))
    assert after == lieutenant(orders=(ATTACK,))
    assert effects == tuple(Send(to, signed_by(("p1", "p2"), ATTACK)) for to in ("p3", "p4"))
    _, effects = lieutenant(faults=2).step(told("p3", ("p1", "p3")))
    assert effects == (Send("p4", signed_by(("p1", "p3", "p2"), ATTACK)),)


def test_nothing_is_relayed_in_the_last_round() -> None:
    after, effects = lieutenant(round=2).step(told("p3", ("p1", "p3")))
    assert (after, effects) == (lieutenant(round=2, orders=(ATTACK,)), ())


def test_a_known_or_third_order_is_not_relayed() -> None:
    for orders in ((ATTACK,), (RETREAT, "wait")):
        before = lieutenant(orders=orders)
        assert before.step(told("p1", ("p1",))) == (before, (Ignore("nothing new"),))


def test_the_second_order_is_relayed_as_proof_of_treason() -> None:
    after, effects = lieutenant(orders=(RETREAT,)).step(told("p1", ("p1",)))
    assert after.orders == {ATTACK, RETREAT}
    assert len(effects) == 2


def test_a_lieutenant_obeys_a_single_order_and_otherwise_retreats() -> None:
    assert lieutenant(orders=(ATTACK,)).verdict() == ATTACK
    assert lieutenant(orders=(ATTACK, RETREAT)).verdict() == RETREAT
    assert lieutenant().verdict() == RETREAT


# Row G7 of the catalogue of adversaries.


@pytest.mark.parametrize(
    ("src", "path"),
    [
        ("p3", ("p3",)),  # the commander has not signed
        ("p1", ("p1", "p1")),  # one signer twice
        ("p3", ("p1",)),  # its sender has not signed
        ("p3", ("p1", "p2", "p3")),  # the receiver has
        ("p3", ("p1", "p9", "p3")),  # a stranger
        ("p1", ()),
    ],
)
def test_g7_an_invalid_chain_of_signatures_is_rejected(src: str, path: Path) -> None:
    before = lieutenant(faults=2)
    none = Ignore("no chain of signatures from the commander to its sender")
    assert before.step(told(src, path)) == (before, (none,))


@pytest.mark.parametrize("round", [2, 3])
def test_g7_fewer_signatures_than_rounds_are_rejected(round: int) -> None:
    late = lieutenant(faults=2, round=round)
    path = ("p1", "p3")[: round - 1]
    assert late.step(told(path[-1], path)) == (late, (Ignore("too few signatures for its round"),))


def test_g7_a_signature_from_another_context_is_rejected() -> None:
    before = lieutenant()
    first = Signed("p1", Endorsement(1, ATTACK, ()))
    others = [
        signed_by(("p1",), ATTACK, battle=2),
        Endorsed(RETREAT, (first,)),
        Endorsed(ATTACK, (first, Signed("p3", Endorsement(1, ATTACK, ())))),
        Endorsed(ATTACK, (first, Signed("p3", Endorsement(1, RETREAT, ("p1",))))),
    ]
    for message in others:
        src = message.chain[-1].signer
        after, effects = before.step(Receive(src, message))
        assert after == before
        assert isinstance(effects[0], Ignore)


def test_g7_nobody_can_sign_for_a_loyal_general() -> None:
    world = build_world("signed_generals", "small", {"traitors": "p3"})
    forged = {"p3": (("p2", signed_by(("p1", "p3"), RETREAT)),)}
    with pytest.raises(UsageError, match=r"p3.*key.*p1"):
        check(type(world)(**{**_fields(world), "byzantine": forged}))


def _fields(world: Any) -> dict[str, Any]:
    return {name: getattr(world, name) for name in world.__struct_fields__}


# How many traitors.


def run(**settings: Any) -> Result:
    return check(build_world("signed_generals", "main", settings))


def test_three_generals_withstand_a_traitor() -> None:
    small = check(build_world("signed_generals", "small"))
    assert {verdict.verdict for verdict in small.verdicts} == {"holds"}
    pin("SM(1), three generals, a traitor commands", small, distinct=104, transitions=221)


@pytest.mark.nightly
def test_g8_colluders_who_share_keys_are_tolerated_up_to_the_limit() -> None:
    assert run(faults=2, traitors="p1,p3").exit_code == 0
    assert run(generals=5, faults=2, traitors="p1,p3").exit_code == 0


@pytest.mark.parametrize(("generals", "faults", "traitors"), [(4, 1, "p1,p3"), (5, 2, "p1,p3,p4")])
def test_g8_one_more_colluder_reveals_an_order_in_the_last_round(
    generals: int, faults: int, traitors: str
) -> None:
    settings = {"generals": generals, "faults": faults, "traitors": traitors}
    violation = run(**settings).violation
    assert violation is not None
    assert violation.name == "agreement"
    assert violation.trace is not None
    again = replay(build_world("signed_generals", "main", settings), violation.trace)
    assert (again.violated, again.difference) == ("agreement", None)


def test_a_single_traitor_cannot_discredit_a_loyal_commander() -> None:
    for order in (ATTACK, RETREAT):
        verdicts = {v.name: v.verdict for v in run(traitors="p3", order=order).verdicts}
        assert set(verdicts.values()) == {"holds"}


def test_the_number_of_messages_is_that_of_the_paper() -> None:
    calm = Faults(unsafe_ms=0, delay_us=(1_000, 1_000))
    for generals in range(4, 11):
        for faults in (1, 2, 3):
            size = {"generals": generals, "faults": faults, "traitors": ""}
            run = simulate(build_world("signed_generals", "main", size), seed=0, faults=calm)
            assert run.deliveries == (generals - 1) ** 2
