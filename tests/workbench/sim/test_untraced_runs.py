"""A run without a trace skips bookkeeping, and gives the same results as a traced one."""

from typing import Any

import pytest

from quorate.kernel import World
from quorate.protocols import build_world
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.engine import Simulation
from support.workbench.sim.toys import Babbler, Chooser, Clumsy, Counter, Sender, toy_world

TOYS = toy_world(Sender("s", ("c", "nobody"), count=30, every_ms=20), Counter("c"), Chooser("h"))
WORLDS = {
    "toys": TOYS,
    "paxos": build_world("paxos", "main", {}),
    "multi_paxos": build_world("multi_paxos", "main", {"nodes": 5, "values": 5, "truncate": 2}),
}
CONDITIONS: dict[str, dict[str, Any]] = {
    "calm": {},
    "partitions": {"partition_rate": 2.0, "partition_ms": (50, 200)},
    "pauses": {"pause_rate": 2.0, "pause_ms": (50, 200)},
    "losses until healed": {"drop": 0.2},
}


@pytest.mark.parametrize("conditions", CONDITIONS)
@pytest.mark.parametrize("name", WORLDS)
def test_an_untraced_run_gives_the_same_result(name: str, conditions: str) -> None:
    def end(tracing: bool) -> tuple[Any, ...]:
        faults = Faults(unsafe_ms=1_500, **CONDITIONS[conditions])
        simulation = Simulation(WORLDS[name], 7, faults, tracing)
        simulation.start()
        simulation.run(1_500_000, 100_000)
        simulation.heal()
        simulation.run(3_000_000, 100_000)
        state = simulation.monitor.global_state()
        return simulation.steps, simulation.deliveries, simulation.lost, state.emitted, state.actors

    assert end(tracing=False) == end(tracing=True)


def stopped(world: World) -> str | None:
    return simulate(world, seed=0, faults=Faults()).violated


def test_an_untraced_run_finds_errors_and_endless_loops() -> None:
    assert stopped(toy_world(Sender("s", ("c",)), Clumsy("c"))) == "no step fails (c: KeyError: 1)"
    endless = "no step fails (b: ProtocolBug: it sends to itself without end)"
    assert stopped(toy_world(Sender("s", ("b",)), Babbler("b"))) == endless
