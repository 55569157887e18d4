"""The simulator: runs any world in virtual time, with faults drawn from a seed.

To study the source, read `engine` first.
"""

from quorate.workbench.sim.fault_options import Timing, WhenFull
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.partitions import Shape
from quorate.workbench.sim.replayer import Replay, replay
from quorate.workbench.sim.single_run import SimulationResult, simulate

__all__ = [
    "Faults",
    "Replay",
    "Shape",
    "SimulationResult",
    "Timing",
    "WhenFull",
    "replay",
    "simulate",
]
