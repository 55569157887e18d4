"""Virtual time: the queue of the future events of a run. Nothing is random here."""

from collections.abc import Callable
from heapq import heappush
from itertools import count
from typing import Any

from quorate.kernel import Event
from quorate.workbench.sim.node import SimNode

Entry = tuple[int, int, int, Any, Any]
"""Time in µs, sequence number, kind, and two values whose meaning depends on the kind."""

DELIVER, FIRE, RELEASE, CALL, FAULT = range(5)
"""The kinds of entries. The kind determines the last two values of an `Entry`.

DELIVER has a node and an event. FIRE has a node and (role, timer). RELEASE, which lets the effects
of a step leave after its fsync, has a node and (incarnation, effects, sending step, actor). CALL
and FAULT have a function and None. FAULT entries are dropped when the faults end.
"""


class EventQueue:
    """Pending events, ordered by time and then by sequence number, and the current time.

    The hot loops of the engine push and pop `heap` themselves, which saves a call for each message.
    A calendar queue or a sorted list is no faster than the heap.
    """

    __slots__ = ("heap", "now_us", "number")

    def __init__(self) -> None:
        self.now_us = 0
        self.heap: list[Entry] = []
        self.number = count(1).__next__

    def after(self, delay_us: int, function: Callable[[], object], fault: bool = False) -> None:
        """Call `function` after a delay.

        If `fault` is true, the call is cancelled when the faults end.
        """
        self.push(self.now_us + delay_us, FAULT if fault else CALL, function)

    def fault_first(self, fault: Callable[[], object]) -> None:
        """Let a fault happen before everything else in the queue."""
        heappush(self.heap, (self.now_us, -self.number(), FAULT, fault, None))

    def deliver(self, node: SimNode, event: Event, after_us: int = 0) -> None:
        """Let `event`, the arrival of a message, reach `node` after a delay."""
        heappush(self.heap, (self.now_us + after_us, self.number(), DELIVER, node, event))

    def push(self, at_us: int, kind: int, node: Any, what: Any = None) -> None:
        """Add an entry of any kind to the queue, for the virtual time `at_us`."""
        heappush(self.heap, (at_us, self.number(), kind, node, what))

    def end_faults(self, latest_us: int) -> None:
        """Drop all pending faults, and let the messages in flight arrive by `latest_us`."""
        self.heap[:] = sorted(
            (min(entry[0], latest_us), *entry[1:]) if entry[2] == DELIVER else entry
            for entry in self.heap
            if entry[2] != FAULT
        )
