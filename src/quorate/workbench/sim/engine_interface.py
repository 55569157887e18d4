"""The interface of the engine, as links, the nemesis and the fast path use it.

The engine creates these parts, so they cannot import its class.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Protocol

from quorate.kernel import Effect, NodeId
from quorate.workbench.sim.event_queue import Entry, EventQueue
from quorate.workbench.sim.fault_budget import FaultBudget
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.monitor import Monitor
from quorate.workbench.sim.node import SimNode


class Engine(Protocol):
    """The part of `Simulation` that its own parts use. The members are described there."""

    faults: Faults
    fifo: bool
    queue: EventQueue
    monitor: Monitor
    nodes: list[SimNode]
    hosts: dict[NodeId, SimNode]
    fault_budget: FaultBudget
    cut: frozenset[tuple[int, int]]
    steps: int
    deliveries: int
    lost: int
    draw: Callable[[], float]
    delay_min: int
    delay_span: int

    @property
    def calm(self) -> bool:
        """Whether messages are only delayed."""

    def dispatch(self, entry: Entry) -> None:
        """Handle one entry of the queue."""

    def drain(self, node: SimNode) -> None:
        """Let a node handle the messages that it has sent itself."""

    def do(self, node: SimNode, role: NodeId, effect: Effect) -> None:
        """Carry out an effect on the node itself."""

    def crash(self, node: SimNode) -> None:
        """Crash a node."""

    def restart(self, node: SimNode) -> None:
        """Restart a node that is down."""

    def resume(self, node: SimNode) -> None:
        """Resume a paused node."""
