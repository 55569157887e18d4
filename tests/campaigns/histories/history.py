"""One run of the simulator of actors, with a network and a schedule that favour rare paths.

Uniformly random faults mostly hit heartbeats. Here, a fault can single out a type of message, and
often follows directly on a message of a rare type. Each seed also leaves out some kinds of faults,
so that the others go further (Groce et al., Swarm Testing, ISSTA 2012).
"""

import random
from collections import Counter, defaultdict, deque
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from quorate.kernel import Message, NodeId, Receive, Timeout, World
from quorate.workbench.garbage_collection import gc_disabled
from quorate.workbench.sim import Faults
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.network import Links
from quorate.workbench.sim.node import SimNode

Action = Callable[[SimNode], object]
"""A fault or a request, which happens at the given node."""

FAULTS = Faults(crash_rate=0.05, mid_step=0.0, down_ms=(1, 300))
DURATION_MAX_US = 60_000_000


class Ended(BaseException):
    """Ends a history. The simulator would take an `Exception` for the failure of a handler."""

    def __init__(self, violated: str | None = None) -> None:
        self.violated = violated


def require(condition: object, invariant: str) -> None:
    """End the history with a violation of the named invariant, unless the condition holds."""
    if not condition:
        raise Ended(invariant)


class Outcome(NamedTuple):
    """The property that a history has violated, if any, and how often it reached each situation."""

    violated: str | None
    reached: Counter[str]


class Packet(NamedTuple):
    """A message in transit, with the `label` that the host of its sender has attached."""

    src: NodeId
    to: NodeId
    message: Message
    label: Any = None


class Blockage(NamedTuple):
    """Stops the messages of some `types`, or of all types if that is empty, on some links."""

    links: set[tuple[NodeId, NodeId]]
    types: Sequence[type]
    until_us: int
    drops: bool  # otherwise the messages arrive after the blockage has ended


class History(Links):
    """The links of a simulation, and the schedule of its faults.

    Attributes:
        draw: The source of all random choices of the scenario.
        replicas: The nodes at which actions happen.
        reached: How often each situation has occurred.
        sent: All packets so far, by the type of their message.
        blockages: The latest blockages. With more at once, a cluster would hardly make progress.
        is_resting: Whether the actions are suspended, so that the cluster can make progress.
        on_send: Takes each packet that a node sends, and normally passes it to `transmit`.
        on_arrival: Takes each packet that arrives, and normally passes it to `deliver`.
    """

    def __init__(self, world: World, draw: random.Random) -> None:
        self.simulation = Simulation(world, draw.getrandbits(32), FAULTS)
        super().__init__(self.simulation, draw.random)
        self.open = False
        self.simulation.links = self
        self.draw = draw
        self.replicas = [node for node in self.simulation.nodes if node.may_fail]
        self.reached = Counter[str]()
        self.sent: dict[type, list[Packet]] = defaultdict(list)
        self.is_resting = False
        self.on_send: Callable[[Packet], None] = self.transmit
        self.on_arrival: Callable[[Packet], None] = self.deliver
        self.blockages = deque[Blockage](maxlen=2)
        self._weights: dict[Action, float] = {}
        self._late_share = draw.choice((0, 0.01, 0.05))

    def run(self, weights: Mapping[Action, float], period_ms: int, steps: int) -> Outcome:
        """Run for some steps, with one of the weighted actions about every `period_ms`."""
        for action, weight in weights.items():
            self._weights[action] = weight * self.draw.choice((0.01, 1, 1, 3))
        self.repeat(period_ms, self._act)
        try:
            with gc_disabled():
                self.simulation.start()
                self.simulation.run(DURATION_MAX_US, steps)
        except Ended as ended:
            return Outcome(ended.violated, self.reached)
        return Outcome(self.simulation.monitor.violated, self.reached)

    def chance(self, probability: float) -> bool:
        """Return True with the given probability."""
        return self.draw.random() < probability

    def some[T](self, items: Sequence[T]) -> list[T]:
        """Draw at least one of the items."""
        return self.draw.sample(items, self.draw.randint(1, len(items)))

    def within(self, most_ms: int, function: Callable[[], object]) -> None:
        """Call a function after a random delay."""
        self._queue.after(int(self.draw.random() * most_ms * 1000), function)

    def repeat(self, period_ms: int, action: Action) -> None:
        """Perform an action at a random replica, about once in each period."""

        def perform() -> None:
            self.repeat(period_ms, action)
            action(self.draw.choice(self.replicas))

        self.within(2 * period_ms, perform)

    def _act(self, node: SimNode) -> None:
        if self.is_resting:
            return
        (action,) = self.draw.choices(list(self._weights), list(self._weights.values()))
        action(node)

    # The network.

    def send(self, source: SimNode, target: SimNode, event: Any) -> None:
        self.on_send(Packet(source.me, target.me, event.msg))

    def transmit(self, packet: Packet) -> None:
        """Send a packet. The rarer its type, the likelier is an action at one of its ends."""
        alike = self.sent[type(packet.message)]
        alike.append(packet)
        if self.chance(1 / (4 + len(alike))):
            node = self.simulation.hosts[self.draw.choice((packet.src, packet.to))]
            if node.may_fail:
                self.within(4, partial(self._act, node))
        self.within(1500 if self.chance(self._late_share) else 4, partial(self._arrive, packet))

    def _arrive(self, packet: Packet) -> None:
        for links, types, until_us, drops in self.blockages:
            is_active = self._queue.now_us < until_us
            if is_active and packet[:2] in links and (not types or type(packet.message) in types):
                if not drops:
                    delay_us = until_us - self._queue.now_us + self.draw.randrange(50_000)
                    self._queue.after(delay_us, partial(self.on_arrival, packet))
                return
        self.on_arrival(packet)

    def deliver(self, packet: Packet) -> None:
        """Let the receiver handle a packet now, unless the receiver is down."""
        node = self.simulation.hosts[packet.to]
        if node.up:
            self.simulation.take(node, Receive(packet.src, packet.message))

    def block(self, links: set[tuple[NodeId, NodeId]], types: Sequence[type] = ()) -> None:
        """Stop messages on some links for a while: those of the given types, or else all."""
        duration_us = self.draw.randrange(self.draw.choice((200_000, 800_000, 2_500_000)))
        blockage = Blockage(links, types, self._queue.now_us + duration_us, self.chance(0.7))
        self.blockages.append(blockage)

    # The actions that apply to every protocol.

    def partition(self, node: SimNode) -> None:
        """Cut a replica off from the other replicas, alone or together with a second one."""
        side = {node.me, self.draw.choice(self.replicas).me if self.chance(0.4) else node.me}
        names = [each.me for each in self.replicas]
        self.block({(a, b) for a in names for b in names if (a in side) != (b in side)})

    def block_types(self, node: SimNode) -> None:
        """Stop a few types of messages on their way to a replica, or to all but that replica."""
        names = list(self.simulation.hosts)
        receivers = {node.me} if self.chance(0.5) else {*names} - {node.me}
        types = [kind for kind in self.sent if self.chance(0.25)]
        self.block({(src, to) for src in names for to in receivers}, types)

    def duplicate(self, node: SimNode) -> None:
        """Deliver old messages to a replica again, of any age, and rare types as often as any."""
        for packets in [packets for packets in self.sent.values() if self.chance(0.3)]:
            received = [packet for packet in packets if packet.to == node.me]
            first = self.draw.randrange(len(received) or 1)
            for packet in received[first : first + 2]:
                self.on_arrival(packet)

    def crash(self, node: SimNode) -> None:
        """Crash a replica, which may lose its lazy writes. The simulator restarts it soon."""
        if node.up:
            self.simulation.crash(node)

    def expire(self, node: SimNode, timer: str) -> None:
        """Let a timer expire early, if it is running."""
        if node.timers.pop((node.me, timer), None):
            self.simulation.take(node, Timeout(timer))
