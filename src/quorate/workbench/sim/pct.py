"""Probabilistic concurrency testing (PCT) for messages.

Source   Burckhardt et al., A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs,
         ASPLOS 2010; for messages, Ozkan et al., Randomized Testing of Distributed Systems with
         Probabilistic Guarantees, OOPSLA 2018 (PCTCP)
Chains   The first message that a step sends continues the chain of the message that the step
         handled; every other message begins a new chain. Each chain has a priority. At d - 1 random
         messages, the sending chain falls behind all others.
Deviation  Here, a priority is a delay. Timers never end, so a strict order would starve the last
         chain. The paper's bound on the chance to find a bug therefore does not apply. On
         synchronous links, delays stay within the bound of the links. On FIFO links, a message
         also waits for those that were sent before it, whatever their priorities.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from quorate.kernel import Event
from quorate.workbench.sim.engine_interface import Engine
from quorate.workbench.sim.event_queue import DELIVER
from quorate.workbench.sim.fault_options import Scheduler, Timing
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.network import Links
from quorate.workbench.sim.node import SimNode

MESSAGES = 1_000  # the points lie among this many messages, mostly early ones
LAST = 3  # how many times longer the last chain takes than any other


class PctLinks(Links):
    """A link from every node to every other; a message's delay depends on its chain."""

    def __init__(self, simulation: Engine, draw: Callable[[], float]) -> None:
        self._messages = 0
        self._chain: int | None = None  # the delay, in µs, of the chain that is being handled
        depth = simulation.faults.depth
        self._points = {int(MESSAGES ** draw()) for _ in range(depth - 1)}
        super().__init__(simulation, draw)

    def set(self, faults: Faults) -> None:
        self._prioritises = faults.scheduler is Scheduler.PCT
        super().set(faults)
        self.open = self.open and not self._prioritises
        self._most = faults.delay_us[1]  # the longest delay of a chain
        self._last = self._most  # the delay of a chain that has fallen behind
        if faults.timing is not Timing.SYNCHRONOUS:
            self._most = faults.extra_delay_us + self._least
            self._last = LAST * self._most

    def send(self, source: SimNode, target: SimNode, event: Event) -> None:
        if not self._prioritises:
            return super().send(source, target, event)
        self._messages += 1
        chain = self._chain
        self._chain = None
        most = self._most
        if self._messages in self._points:
            chain = self._last
        elif chain is None:
            chain = int(self._least * (most / self._least) ** self._draw()) if self._least else most
        self._taken = chain
        for delay_us in self._delays(source.index, target.index):
            arrive = partial(self._arrive, chain, target, event)
            self._queue.after(self._in_order(target, event, delay_us), arrive)

    def hastened(self, latest_us: int) -> None:
        """Do nothing: the messages of chains are calls in the queue, which keep their times."""

    def _delays(self, source: int, target: int) -> tuple[int, ...]:
        if not self._prioritises:
            return super()._delays(source, target)
        draw = self._draw
        faults = self._faults
        if (source, target) in self._simulation.cut or draw() < faults.drop:
            self._simulation.lost += 1
            return ()
        if draw() < faults.duplicate:
            return self._taken, self._taken + int(draw() * 10 * self._span)
        return (self._taken,)

    def _arrive(self, chain: int, target: SimNode, event: Event) -> None:
        """Deliver a message; the first one sent in response continues its chain."""
        self._chain = chain
        self._simulation.dispatch((self._queue.now_us, 0, DELIVER, target, event))
        self._chain = None
