"""The interface of the engine, as links and the nemesis use it.

The engine creates these parts, so they cannot import its class.
"""

from typing import Protocol

from quorate.workbench.sim.event_queue import EventQueue
from quorate.workbench.sim.fault_budget import FaultBudget
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.monitor import Monitor
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.recorder import TraceRecorder


class Engine(Protocol):
    """The members of `Simulation` that the links and the nemesis use; see that class."""

    faults: Faults
    fifo: bool
    queue: EventQueue
    monitor: Monitor
    nodes: list[SimNode]
    fault_budget: FaultBudget
    cut: frozenset[tuple[int, int]]
    lost: int
    recorder: TraceRecorder

    def crash(self, node: SimNode) -> None:
        """Crash a node."""

    def restart(self, node: SimNode) -> None:
        """Restart a node that is down."""

    def resume(self, node: SimNode) -> None:
        """Resume a paused node."""
