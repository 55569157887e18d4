"""Virtual time: the queue of the future events of a run. Nothing is random here."""

from __future__ import annotations

from collections.abc import Callable
from heapq import heappush
from itertools import count
from typing import Any

from quorate.kernel import Event
from quorate.workbench.sim.node import SimNode

Entry = tuple[int, int, int, Any, Any]
"""Time in µs, sequence number, kind, and two values whose meaning depends on the kind."""

DELIVER, FIRE, RELEASE, CALL, FAULT = range(5)
"""Kinds of entries: DELIVER node event, FIRE node (role, timer), RELEASE node (incarnation,
effects, sender), CALL function None, FAULT function None (dropped once healed)."""


class EventQueue:
    """Pending events, ordered by time and then by sequence number, and the current time.

    The hot loops of the engine push and pop `heap` themselves, which saves a call for each message.
    """

    __slots__ = ("heap", "now_us", "number")

    def __init__(self) -> None:
        self.now_us = 0
        self.heap: list[Entry] = []
        self.number = count(1).__next__

    def after(self, delay_us: int, function: Callable[[], object], fault: bool = False) -> None:
        """Call `function` after a delay; a fault is dropped if the world is healed before."""
        self.push(self.now_us + delay_us, FAULT if fault else CALL, function)

    def fault_first(self, fault: Callable[[], object]) -> None:
        """Let a fault happen before everything else in the queue."""
        heappush(self.heap, (self.now_us, -self.number(), FAULT, fault, None))

    def deliver(self, node: SimNode, event: Event, after_us: int = 0) -> None:
        """Let `event`, the arrival of a message, reach `node` after a delay."""
        heappush(self.heap, (self.now_us + after_us, self.number(), DELIVER, node, event))

    def push(self, at_us: int, kind: int, node: Any, what: Any = None) -> None:
        """Add any other entry to the queue."""
        heappush(self.heap, (at_us, self.number(), kind, node, what))

    def end_faults(self, latest_us: int) -> None:
        """Drop all pending faults, and let the messages in flight arrive by `latest_us`."""
        self.heap[:] = sorted(
            (min(entry[0], latest_us), *entry[1:]) if entry[2] == DELIVER else entry
            for entry in self.heap
            if entry[2] != FAULT
        )
