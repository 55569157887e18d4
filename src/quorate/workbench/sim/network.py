"""Links between nodes: which messages they lose, and how long the others take.

There are three models of time. Synchronous: every delay is within a bound that nodes may rely on.
Partially synchronous: the same, but only from some unknown time on. Asynchronous: delays are finite
but have no bound.
Source: Dwork, Lynch and Stockmeyer, Consensus in the Presence of Partial Synchrony, JACM 35(2)
1988.
"""

from collections.abc import Callable, Hashable

from quorate.kernel import Event, For
from quorate.kernel.events import core
from quorate.workbench.sim.engine_interface import Engine
from quorate.workbench.sim.fault_options import Timing
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.node import SimNode

TAIL = 1.2
"""Exponent of the heavy tail: delays have a mean, but no variance and no bound (Pareto, Lomax)."""


class Links:
    """A link from every node to every other node.

    `open` is true if the links do nothing but delay each message by a uniformly random time. The
    engine then schedules deliveries itself, which saves a call for each message.
    """

    def __init__(self, simulation: Engine, draw: Callable[[], float]) -> None:
        self._simulation = simulation
        self._queue = simulation.queue
        self._draw = draw
        # When the latest message of each FIFO link arrives.
        self._arrivals_us: dict[Hashable, int] = {}
        self.set(simulation.faults)

    def set(self, faults: Faults) -> None:
        """Apply the network settings of `faults` to all messages from now on."""
        self._faults = faults
        self._least, most = faults.delay_us
        self._span = most - self._least + 1
        self._gst_us = faults.gst_ms * 1000
        self._unbounded = faults.timing in (Timing.PARTIAL, Timing.ASYNCHRONOUS)
        is_faulty = faults.drop or faults.duplicate or faults.delay or faults.slow_nodes
        self.open = not (is_faulty or self._unbounded or self._simulation.fifo)

    def send(self, source: SimNode, target: SimNode, event: Event) -> None:
        """Carry `event`, the arrival of a message, to `target`."""
        delays_us = self._delays(source.index, target.index)
        if not delays_us:
            self._simulation.recorder.lose(target.me, event)
        for delay_us in delays_us:
            self._queue.deliver(target, event, self._in_order(target, event, delay_us))

    def cap_arrival_times(self, latest_us: int) -> None:
        """Cap the recorded arrival times at `latest_us`, as the queue does when faults end."""
        for link, at_us in self._arrivals_us.items():
            self._arrivals_us[link] = min(at_us, latest_us)

    def _in_order(self, target: SimNode, event: Event, delay_us: int) -> int:
        """Add the receiver's lag to a message's delay, and prevent overtaking on a FIFO link.

        As in the checker, a link leads from one role to another.
        """
        delay_us += target.lag_us
        if not self._simulation.fifo:
            return delay_us
        link = (core(event).src, event.role if type(event) is For else target.me)
        return self._fifo_delay(self._arrivals_us, link, delay_us)

    def _fifo_delay(self, arrivals_us: dict[Hashable, int], link: Hashable, delay_us: int) -> int:
        """Lengthen a delay so that the message does not arrive before the last one on its link."""
        # Entries for the same time leave the queue in the order in which they were added.
        now_us = self._queue.now_us
        arrivals_us[link] = max(now_us + delay_us, arrivals_us.get(link, 0))
        return arrivals_us[link] - now_us

    def crashed(self, node: SimNode) -> None:
        """Drop what a crashed node had yet to send."""

    def _delays(self, source: int, target: int) -> tuple[int, ...]:
        """Return the delay of each copy of a message on a link, in µs; () if it is lost."""
        draw = self._draw
        faults = self._faults
        delay_us = self._least + int(draw() * self._span)
        if self._unbounded:
            delay_us = self._unbounded_delay(delay_us)
        if (source, target) in self._simulation.cut or draw() < faults.drop:
            self._simulation.lost += 1
            return ()
        if draw() < faults.delay:
            delay_us += int(draw() * faults.extra_delay_us)
        if draw() < faults.duplicate:
            return delay_us, delay_us + int(draw() * 10 * self._span)
        return (delay_us,)

    def _unbounded_delay(self, bounded_us: int) -> int:
        now_us = self._queue.now_us
        if self._faults.timing is Timing.ASYNCHRONOUS:
            return self._least + self._heavy_tail()
        if now_us < self._gst_us:
            # Messages sent before that time arrive at most one bounded delay after it.
            return min(self._least + self._heavy_tail(), self._gst_us - now_us + bounded_us)
        return bounded_us

    def _heavy_tail(self) -> int:
        return int(self._span * ((1 - self._draw()) ** (-1 / TAIL) - 1))
