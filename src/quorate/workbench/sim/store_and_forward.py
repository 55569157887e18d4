"""Store and forward: messages travel a graph from link to link, in buffers that may fill up.

A link carries one message at a time. With bounded buffers, a message that has arrived stays at the
head of its link until the next link has room, and a node whose link is full blocks in the middle of
its send. Each link or node waits for at most one other. When these waits form a cycle, nothing on
it will ever move again: a deadlock.
Source: Merlin and Schweitzer, Deadlock Avoidance in Store-and-Forward Networks, IEEE Transactions
on Communications 28(3) 1980; the lecture, "Bounded links, blocking send: may deadlock".
"""

from collections import deque
from collections.abc import Callable, Hashable
from functools import partial

from quorate.kernel import Event
from quorate.workbench.sim.engine_interface import Engine
from quorate.workbench.sim.fault_options import WhenFull
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.network import Links
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.topology import neighbours, routes

Packet = tuple[int, Event]
"""The index of a message's final receiver, and the event of its arrival there."""


class Hop:
    """A link from a node to a neighbour, with its queue of messages, first in, first out."""

    __slots__ = ("arrived", "end", "queue", "start")

    def __init__(self, start: int, end: int) -> None:
        self.start = start
        self.end = end
        self.queue: deque[Packet] = deque()
        self.arrived = False  # whether the first message in the queue has reached the other end


class ForwardingLinks(Links):
    """Links between neighbours only. A node that is down forwards nothing."""

    def __init__(self, simulation: Engine, draw: Callable[[], float]) -> None:
        names = [node.me for node in simulation.nodes]
        graph = neighbours(simulation.faults.topology, names)
        self._names = names
        self._next = routes(graph)
        self._links = {(a, b): Hop(a, b) for a, near in enumerate(graph) for b in near}
        self._outbox: list[deque[Packet]] = [deque() for _ in names]
        self._waits: dict[Hop | int, Hop | int] = {}
        self._hop_arrivals_us: dict[Hashable, int] = {}
        super().__init__(simulation, draw)

    def set(self, faults: Faults) -> None:
        super().set(faults)
        self.open = False
        self._capacity = faults.link_buffer
        self._drops = faults.link_full is WhenFull.DROP
        if not self._capacity:
            for waiter in self._waits:
                self._queue.after(0, partial(self._retry, waiter))

    def send(self, source: SimNode, target: SimNode, event: Event) -> None:
        at = source.index
        packet = (target.index, event)
        if self._outbox[at]:
            self._outbox[at].append(packet)
        elif not self._forward(at, packet):
            self._outbox[at].append(packet)
            source.blocked = True
            source.awake = False
            self._wait(at, self._next_link(at, packet))

    def crashed(self, node: SimNode) -> None:
        self._waits.pop(node.index, None)
        while self._outbox[node.index]:
            self._record_loss(self._outbox[node.index].popleft())
        self._wake_waiters(node.index)

    def _record_loss(self, packet: Packet) -> None:
        target, event = packet
        self._simulation.recorder.lose(self._names[target], event)

    def _next_link(self, at: int, packet: Packet) -> Hop:
        return self._links[at, self._next[packet[0]][at]]

    def _forward(self, at: int, packet: Packet) -> bool:
        """Put a message on the next link of its route. Returns False if that is full."""
        link = self._next_link(at, packet)
        if not self._capacity and not (self._simulation.fifo and link.queue):
            self._hop(link, packet)
        elif not self._capacity or len(link.queue) < self._capacity:
            link.queue.append(packet)
            if len(link.queue) == 1:
                self._carry(link)
        elif self._drops:
            self._simulation.lost += 1
            self._record_loss(packet)
        else:
            return False
        return True

    def _hop(self, link: Hop, packet: Packet) -> None:
        """Send a packet over a link without queueing it. This is for links with unlimited room."""
        delays_us = self._delays(link.start, link.end)
        if not delays_us:
            self._record_loss(packet)
        for delay_us in delays_us:
            if self._simulation.fifo:  # routes are fixed, so the order is kept from end to end
                delay_us = self._fifo_delay(self._hop_arrivals_us, link, delay_us)
            self._queue.after(delay_us, partial(self._reach, link.end, packet))

    def _carry(self, link: Hop) -> None:
        """Start transmitting the first message in a link's queue, or the next if that is lost."""
        while link.queue:
            delays = self._delays(link.start, link.end)
            if delays:
                return self._queue.after(delays[0], partial(self._arrive, link))
            self._record_loss(link.queue.popleft())
            self._wake_waiters(link)

    def _arrive(self, link: Hop) -> None:
        link.arrived = True
        self._leave(link)

    def _leave(self, link: Hop) -> None:
        """Deliver or forward the message that has reached the far end of `link`.

        If the receiver or the next link cannot take the message, record that `link` waits for it.
        """
        if self._reach(link.end, link.queue[0]):
            self._waits.pop(link, None)
            link.arrived = False
            self._advance_queue(link)
        elif link.queue[0][0] == link.end:
            self._wait(link, link.end)
        else:
            self._wait(link, self._next_link(link.end, link.queue[0]))

    def _reach(self, at: int, packet: Packet) -> bool:
        """Deliver or forward a message that is at a node. Returns False if it must wait."""
        node = self._simulation.nodes[at]
        if packet[0] == at:
            if not node.blocked:
                self._queue.deliver(node, packet[1], self._in_order(node, packet[1], 0))
            return not node.blocked
        if not node.up:
            self._simulation.lost += 1
            self._record_loss(packet)
            return True
        return self._forward(at, packet)

    def _advance_queue(self, link: Hop) -> None:
        link.queue.popleft()
        self._carry(link)
        self._wake_waiters(link)

    def _wake_waiters(self, what: Hop | int) -> None:
        """Let everything that waited for this link or node retry, one after the other."""
        for waiter in [blocked for blocked, on in self._waits.items() if on == what]:
            self._queue.after(0, partial(self._retry, waiter))

    def _retry(self, waiter: Hop | int) -> None:
        if isinstance(waiter, int):
            self._resume(waiter)
        elif waiter in self._waits:
            self._leave(waiter)

    def _resume(self, at: int) -> None:
        """Let a blocked node go on sending, as far as its links have room."""
        outbox = self._outbox[at]
        node = self._simulation.nodes[at]
        while outbox:
            if not self._forward(at, outbox[0]):
                return self._wait(at, self._next_link(at, outbox[0]))
            outbox.popleft()
        self._waits.pop(at, None)
        if node.blocked:
            node.blocked = False
            self._simulation.resume(node)
            self._wake_waiters(at)

    def _wait(self, waiter: Hop | int, on: Hop | int) -> None:
        """Record that a link or node waits for another, and report a cycle as a deadlock."""
        self._waits[waiter] = on
        cycle = [waiter]
        while on in self._waits and on not in cycle and self._is_full_or_blocked(on):
            cycle.append(on)
            on = self._waits[on]
        if on == waiter and self._is_full_or_blocked(on):
            self._simulation.monitor.deadlock(
                " waits for ".join(map(self._name_of, [*cycle, waiter]))
            )

    def _is_full_or_blocked(self, what: Hop | int) -> bool:
        """Return whether this link or node really is full or blocked.

        If it is not, those who wait for it will soon continue.
        """
        if isinstance(what, Hop):
            return len(what.queue) >= self._capacity
        return self._simulation.nodes[what].blocked

    def _name_of(self, what: Hop | int) -> str:
        if isinstance(what, Hop):
            return f"link {self._names[what.start]}→{self._names[what.end]}"
        return f"node {self._names[what]}"
