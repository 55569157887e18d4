"""The adversary of Fischer, Lynch and Paterson: no decision, although every message arrives."""

import pytest

from quorate.errors import UsageError
from quorate.kernel import Crash, Receive, Timeout, Trace
from quorate.kernel.events import core
from quorate.protocols import build_world
from quorate.workbench.sim import replay
from quorate.workbench.studies.flp.adversary import stall

DUEL = ("paxos", "duel")
ROTATING = ("chandra_toueg", "main")


@pytest.mark.parametrize(("protocol", "world", "stages"), [(*DUEL, 30), (*ROTATING, 60)])
def test_the_stalled_run_never_decides_and_is_valid(protocol: str, world: str, stages: int) -> None:
    built = build_world(protocol, world)
    found = stall(built, stages)
    assert (found.stages, found.stuck) == (stages, None)
    assert len(found.decisions) > 1
    again = replay(built, found.trace)
    assert again.difference is None
    assert not any(isinstance(record.event, Crash) for record in found.trace.records)
    assert not any("Decided" in record.line for record in found.trace.records)


def rounds_of(trace: Trace, node: str) -> int:
    events = [core(record.event) for record in trace.records if record.node == node]
    return sum(isinstance(event, Receive | Timeout) for event in events)


def test_every_node_takes_its_oldest_message_in_turn() -> None:
    found = stall(build_world(*ROTATING), 30)
    assert found.turns == {"n1": 10, "n2": 10, "n3": 10}
    assert all(rounds_of(found.trace, node) >= turns for node, turns in found.turns.items())


def test_more_stages_deliver_more_messages() -> None:
    few, many = (stall(build_world(*ROTATING), stages) for stages in (15, 60))
    assert many.trace.records[: len(few.trace.records)] == few.trace.records
    for node in ("n1", "n2", "n3"):
        assert rounds_of(many.trace, node) > rounds_of(few.trace, node)


def test_a_protocol_with_one_possible_decision_is_not_stalled() -> None:
    found = stall(build_world("flooding_consensus", "small"), 5)
    assert (found.stages, found.stuck, len(found.decisions)) == (0, "n1", 1)


def test_an_immediate_decision_cannot_be_stalled() -> None:
    """A node decides when it receives a second vote, which fixes the decision."""
    world = build_world("flooding_consensus", "patient", {"votes": "011", "waits": 2})
    found = stall(world, 20)
    assert found.decisions == ("0", "1")
    assert found.stuck is not None


def test_a_protocol_that_flips_coins_is_rejected() -> None:
    with pytest.raises(UsageError, match=r"ctx\.choose"):
        stall(build_world("ben_or", "main"), 50)
