"""Simulations that record every output with its virtual time, for studies of latency."""

from quorate.kernel import NodeId, Output, World
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.monitor import Monitor


class OutputRecorder(Monitor):
    """Keeps every output with its time, in µs."""

    def __init__(self, world: World, simulation: Simulation) -> None:
        super().__init__(world, dict)
        self.outputs: list[tuple[int, NodeId, Output]] = []
        self._simulation = simulation

    def output(self, node: NodeId, output: Output) -> None:
        """Record a node's output with the current virtual time."""
        self.outputs.append((self._simulation.now_us, node, output))


def recorded(world: World, seed: int, faults: Faults) -> tuple[Simulation, OutputRecorder]:
    """Start a simulation, and return it together with the recorder of its outputs."""
    simulation = Simulation(world, seed, faults)
    recorder = OutputRecorder(world, simulation)
    simulation.monitor = recorder
    simulation.start()
    return simulation, recorder
