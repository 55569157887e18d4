"""Command consensus from consensus, step by step: the lecture, "Equivalence of Consensus
Variants"."""

import pytest

from quorate.kernel import (
    CancelTimer,
    Emit,
    Ignore,
    InstanceOutput,
    Network,
    Receive,
    Send,
    SetTimer,
    Start,
    Timeout,
)
from quorate.properties.consensus import Commanded, Decided, Failed, Proposed
from quorate.protocols import build_world
from quorate.protocols.consensus.command_consensus import (
    DEFAULT,
    Back,
    Commander,
    Invoke,
    Lieutenant,
    Order,
)
from quorate.workbench.modelcheck import check
from support.pins import pin

COMMANDER = Commander("p1", ("p2", "p3"), "attack")


def lieutenant(**fields: object) -> Lieutenant:
    return Lieutenant("p2", "p1", 200, **fields)  # type: ignore[arg-type]


def test_step_1_the_commander_proposes_to_all_subordinates() -> None:
    _, effects = COMMANDER.step(Start())
    assert effects == (
        Emit(Commanded("attack")),
        Send("p2", Order("attack")),
        Send("p3", Order("attack")),
        Emit(Decided("attack")),
    )


def test_step_2_subordinates_run_consensus_on_the_order() -> None:
    after, effects = lieutenant().step(Receive("p1", Order("attack")))
    assert effects == (CancelTimer("suspect"), Send("p2.c", Invoke("attack")))
    assert not after.is_waiting


def test_a_lieutenant_outputs_only_the_decision_of_its_instance() -> None:
    before = lieutenant(is_waiting=False)
    assert before.step(InstanceOutput("p2.c", Decided("attack")))[1] == (Emit(Decided("attack")),)
    assert before.step(InstanceOutput("p2.c", Proposed("attack")))[1] == ()


@pytest.mark.parametrize("event", [Timeout("suspect"), Receive("p1", Back(0))])
def test_it_proposes_the_default_if_the_commander_has_failed(event: Timeout | Receive) -> None:
    _, effects = lieutenant().step(event)
    assert Send("p2.c", Invoke(DEFAULT)) in effects


def test_it_proposes_once() -> None:
    before = lieutenant(is_waiting=False)
    _, effects = before.step(Receive("p1", Order("attack")))
    assert effects == (Ignore("already proposed, or failed"),)


def test_a_lieutenant_waits_for_the_order_until_its_timeout() -> None:
    assert lieutenant().step(Start())[1] == (SetTimer("suspect", (200, 200)),)
    assert Lieutenant("p2", "p1").step(Start())[1] == ()


def test_a_restarted_node_drops_out() -> None:
    after, effects = lieutenant().step(Start(recovered=True))
    assert (after.is_waiting, effects) == (False, (Emit(Failed()),))
    _, effects = COMMANDER.step(Start(recovered=True))
    assert effects == (Emit(Failed()), Send("p2", Back(0)), Send("p3", Back(0)))


def test_the_construction_solves_command_consensus() -> None:
    result = check(build_world("command_consensus", "small"))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("as it was", result, distinct=140, transitions=291, depth=10)


def test_the_construction_solves_it_for_four_generals() -> None:
    result = check(build_world("command_consensus", "small", {"generals": 4}))
    assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
    pin("as it was", result, distinct=7_343, transitions=29_259, depth=20)


def test_agreement_is_not_uniform_if_failure_notices_overtake_messages() -> None:
    world = build_world("command_consensus", "small")
    result = check(world, network=Network.MULTISET, keep_going=True)
    fared = {verdict.name: verdict.verdict for verdict in result.verdicts}
    assert fared.pop("agreement") == "violated"
    assert set(fared.values()) == {"holds"}  # including agreement of the correct nodes
