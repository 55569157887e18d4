"""The simulator: runs any world in virtual time, with faults drawn from a seed."""

from quorate.workbench.sim.campaigns import Campaign, Task, campaign
from quorate.workbench.sim.fault_options import Timing, WhenFull
from quorate.workbench.sim.fault_summary import faults_in
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.parallel import executor_for
from quorate.workbench.sim.partitions import Shape
from quorate.workbench.sim.replayer import Replay, replay
from quorate.workbench.sim.shrinker import Shrunk, shrink
from quorate.workbench.sim.single_run import SimulationResult, simulate

__all__ = [
    "Campaign",
    "Faults",
    "Replay",
    "Shape",
    "Shrunk",
    "SimulationResult",
    "Task",
    "Timing",
    "WhenFull",
    "campaign",
    "executor_for",
    "faults_in",
    "replay",
    "shrink",
    "simulate",
]
