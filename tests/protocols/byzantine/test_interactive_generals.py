"""Interactive consistency by the Byzantine generals: all have the same vector despite a traitor."""

from itertools import product
from typing import Any

import pytest

from quorate.errors import UsageError
from quorate.kernel import Message, Network, NodeId, Process
from quorate.kernel.process import runner_of
from quorate.protocols import build_world
from quorate.protocols.byzantine.byzantine_generals import ATTACK, RETREAT, Says
from quorate.protocols.consensus.interactive_consistency import Collector
from quorate.workbench.modelcheck import check
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task, campaign
from quorate.workbench.studies.lockstep import Lockstep, NodeCopy
from support.pins import pin


class Hall:
    """The real nodes in lock-step. One of them may say anything in every instance."""

    def __init__(self, nodes: int, faults: int, traitor: NodeId) -> None:
        size = {"nodes": nodes, "faults": faults, "traitors": ""}
        world = build_world("interactive_generals", "main", size)
        model = Model(world, Network.FIFO, 0)
        self.hosts, self.traitor = world.hosts(), traitor
        self.copies = [NodeCopy(model, number) for number in range(nodes)]
        self.places: list[tuple[tuple[str, ...], str]] = []
        self.vectors(None)

    def vectors(self, lies: dict[Any, str] | None) -> dict[NodeId, dict[NodeId, str]]:
        """The vector of each other node. None: nobody lies, and all chances to lie are recorded."""

        def tamper(copy: int, to: NodeId, message: Any) -> Message:
            place = message.path, to
            if runner_of(message.path[-1]) != self.traitor:
                return Says(message.order, message.path)
            if lies is None:
                self.places.append(place)
                return Says(message.order, message.path)
            return Says(lies[place], message.path)

        run = Lockstep(self.copies, lambda _, to: self.hosts[to], tamper)
        vectors = {}
        for copy in range(len(self.copies)):
            process = run.actor(copy)
            assert isinstance(process, Process)
            collector = process.actors[0]
            assert isinstance(collector, Collector)
            if process.me != self.traitor:
                vectors[process.me] = dict(collector.decided.items())
        return vectors


WISHES = {"n1": ATTACK, "n2": RETREAT, "n3": ATTACK, "n4": RETREAT}


def test_every_behaviour_of_a_traitor_in_all_four_instances_leaves_one_vector() -> None:
    hall = Hall(4, 1, "n4")
    assert len(hall.places) == 3 + 3 * 2  # once as a commander, three times as a lieutenant
    for choice in product((ATTACK, RETREAT), repeat=len(hall.places)):
        vectors = hall.vectors(dict(zip(hall.places, choice, strict=True)))
        one, *others = vectors.values()
        assert all(other == one for other in others)
        assert all(one[node] == WISHES[node] for node in ("n1", "n2", "n3"))


def test_one_traitor_among_three_falsifies_a_proposal() -> None:
    hall = Hall(3, 1, "n3")
    wrong = 0
    for choice in product((ATTACK, RETREAT), repeat=len(hall.places)):
        vectors = hall.vectors(dict(zip(hall.places, choice, strict=True)))
        wrong += any(each[node] != WISHES[node] for each in vectors.values() for node in vectors)
    # Only one of the four lies matters, the one about n1, who attacks: in half of all runs.
    assert (len(hall.places), wrong) == (4, 8)


def test_the_number_of_messages_is_that_of_all_instances() -> None:
    calm = Faults(unsafe_ms=0, delay_us=(1_000, 1_000))
    found = {}
    for nodes, faults in ((4, 1), (4, 2), (5, 1), (5, 2), (5, 3), (6, 1), (7, 1)):
        size = {"nodes": nodes, "faults": faults, "traitors": ""}
        run = simulate(build_world("interactive_generals", "main", size), seed=0, faults=calm)
        found[nodes, faults] = run.deliveries
    assert found == {
        (4, 1): 36, (4, 2): 60, (5, 1): 80, (5, 2): 200, (5, 3): 320, (6, 1): 150, (7, 1): 252,
    }  # fmt: skip


def test_too_many_messages_are_rejected() -> None:
    with pytest.raises(UsageError, match="3,612"):
        build_world("interactive_generals", "main", {"nodes": 7, "faults": 3})


def test_seeds_show_that_too_few_nodes_are_unsafe() -> None:
    task = Task(protocol="interactive_generals", settings={"nodes": 3, "traitors": "n3"})
    broken = {run.violated for run in campaign(task, first=0, count=60).failures}
    assert broken <= {"agreement", "completeness"}
    assert broken


def test_without_traitors_three_nodes_agree_in_every_schedule() -> None:
    for faults, distinct in ((0, 109), (1, 989)):
        world = build_world("interactive_generals", "small", {"faults": faults})
        result = check(world)
        assert {verdict.verdict for verdict in result.verdicts} == {"holds"}
        pin(f"three nodes, {faults + 1} rounds", result, distinct=distinct)
