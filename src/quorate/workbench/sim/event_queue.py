"""Virtual time: the nodes of a run, and the calendar of their future events.

Links and faults add events here; Simulation, a subclass of Environment, executes them.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping
from heapq import heappush
from itertools import count
from typing import Any

from quorate.kernel import Actor, Effect, Event, NodeId, World, roles_of
from quorate.workbench.adversary import is_faithful
from quorate.workbench.sim.fault_budget import FaultBudget
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.monitor import Monitor
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.quiescence import changes_nothing

Entry = tuple[int, int, int, Any, Any]
"""Time in µs, sequence number, kind, and two values whose meaning depends on the kind."""

DELIVER, FIRE, RELEASE, CALL, FAULT = range(5)
"""Kinds of entries: DELIVER node event, FIRE node (role, timer), RELEASE node (incarnation,
effects, sender), CALL function None, FAULT function None (dropped once healed)."""


class Environment:
    """Holds the calendar, ordered by time and then by sequence number. Nothing is random here."""

    draw: Callable[[], float]  # of the network
    delay_min: int  # of a message, in µs
    delay_span: int

    def __init__(self, world: World, faults: Faults) -> None:
        self.faults = faults
        self.now_us = 0
        self.deliveries = 0
        self.steps = 0
        self.steps_max = sys.maxsize
        self.lost = 0
        self.moot = 0  # of these, those that a permanently lost node was to send or receive
        self.monitor = Monitor(world, self._roles)
        self.nodes = [SimNode(i, p, world.may_crash(p)) for i, p in enumerate(world.processes)]
        self.hosts = {name: self.nodes[i] for name, i in world.hosts().items()}
        self.fault_budget = FaultBudget(world, faults)
        self.cut: frozenset[tuple[int, int]] = frozenset()
        self.heap: list[Entry] = []
        self.number = count(1).__next__

    def _roles(self) -> Mapping[NodeId, Actor]:
        return {
            role.me: role
            for node in self.nodes
            if (node.up or not node.gone) and is_faithful(node.actor)
            for role in roles_of(node.actor if node.up and not node.unheard else node.shown)
        }

    def after(self, delay_us: int, function: Callable[[], object], fault: bool = False) -> None:
        """Call `function` after a delay; a fault is dropped if the world is healed before."""
        self.push(self.now_us + delay_us, FAULT if fault else CALL, function)

    def next(self, fault: Callable[[], object]) -> None:
        """Let a fault happen before everything else on the calendar."""
        heappush(self.heap, (self.now_us, -self.number(), FAULT, fault, None))

    def deliver(self, node: SimNode, event: Event, after_us: int = 0) -> None:
        """Let `event`, the arrival of a message, reach `node` after a delay."""
        heappush(self.heap, (self.now_us + after_us, self.number(), DELIVER, node, event))

    def push(self, at_us: int, kind: int, node: Any, what: Any = None) -> None:
        """Add any other entry to the calendar."""
        heappush(self.heap, (at_us, self.number(), kind, node, what))

    def at_rest(self) -> bool:
        """Whether nothing more can change, and no lost message could have changed anything.

        Traitors never rest, so they do not count.
        """
        if self.lost > self.moot or any(entry[2] not in (DELIVER, FIRE) for entry in self.heap):
            return False
        ahead = [(node, event) for _, _, kind, node, event in self.heap if kind == DELIVER]
        faithful = [node for node in self.nodes if is_faithful(node.actor)]
        return changes_nothing(ahead, faithful, self.hosts, self.monitor.view().emitted)

    # Implemented by Simulation.

    @property
    def calm(self) -> bool:
        """Whether messages are only delayed."""
        raise NotImplementedError

    def happen(self, entry: Entry) -> None:
        """Handle one entry of the calendar."""
        raise NotImplementedError

    def drain(self, node: SimNode) -> None:
        """Let a node handle the messages that it has sent itself."""
        raise NotImplementedError

    def do(self, node: SimNode, role: NodeId, effect: Effect) -> None:
        """Carry out an effect on the node itself."""
        raise NotImplementedError

    def crash(self, node: SimNode) -> None:
        """Crash a node: it loses volatile state, and perhaps writes that no other node knows of."""
        raise NotImplementedError

    def restart(self, node: SimNode) -> None:
        """Restart a node that is down, with the state on its disk."""
        raise NotImplementedError

    def resume(self, node: SimNode) -> None:
        """Wake a paused node: it handles everything that arrived in the meantime, in order."""
        raise NotImplementedError
