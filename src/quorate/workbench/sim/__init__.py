"""The simulator: runs any world in virtual time, with faults drawn from a seed."""

from quorate.workbench.sim.campaigns import Campaign, Task, campaign, run_seeds
from quorate.workbench.sim.fault_summary import faults_in
from quorate.workbench.sim.faults import Faults, Scheduler
from quorate.workbench.sim.parallel import executor_for, spread
from quorate.workbench.sim.replayer import Replay, replay
from quorate.workbench.sim.sandbox import Sandbox
from quorate.workbench.sim.shrinker import Shrunk, shrink
from quorate.workbench.sim.single_run import Run, simulate

__all__ = [
    "Campaign", "Faults", "Replay", "Run", "Sandbox", "Scheduler", "Shrunk", "Task", "campaign",
    "executor_for", "faults_in", "replay", "run_seeds", "shrink", "simulate", "spread",
]  # fmt: skip
