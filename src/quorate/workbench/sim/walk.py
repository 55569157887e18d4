"""A walk: a short run without virtual time, in which a scheduler chooses each event.

A deep bug needs several rounds in a row that each stop at one particular step, such as "elected,
but nothing sent yet". In a timed run, that window lasts a millisecond, and faults come at random
times. A walk can stop after any step. It judges only invariants, and errors in handlers.

A violation must be a real one, so a walk does only what the checker's model of the world allows:

Links    A message may wait for any number of steps, which also stands for its loss. Only a SET
         network duplicates messages, and a FIFO link delivers only its oldest one.
Itself   Like a real node, a node handles its choices and its messages to itself at once, unless
         `Allowance` lets those messages be late. A crash may come first, and they are then lost.
Timers   A timer may expire at any moment, unless the world has clocks. Then it is never early.
Clocks   Time passes in the ticks of `World.clocks`, at one of the rates that the drift allows.
Crashes  Only correct nodes of `World.crashable` crash, within a budget. They restart at once.
Rounds   On the network ROUNDS, all messages arrive before any timer expires, and nobody crashes.
Lies     A Byzantine node may send any message of `World.byzantine` at any moment.
"""

import enum
import random
from collections import deque
from collections.abc import Collection, Hashable, Iterable
from typing import NamedTuple

import msgspec

from quorate.kernel import (
    At,
    Choice,
    Crash,
    Emit,
    Event,
    Header,
    Kind,
    Network,
    NodeId,
    Output,
    Receive,
    Request,
    Send,
    SetTimer,
    Start,
    Timeout,
    Timer,
    Trace,
    World,
)
from quorate.kernel.events import core
from quorate.kernel.node_state import by_role
from quorate.kernel.process import address, reads_clock, roles_of
from quorate.workbench.adversary.arbitrary_sender import Traitor
from quorate.workbench.adversary.strategy import is_faithful
from quorate.workbench.sim.editable_trace import is_timed
from quorate.workbench.sim.forks import shallow_fork
from quorate.workbench.sim.quiescence import Envelope
from quorate.workbench.sim.trace_executor import ExecutedStep, Execution

IDLE_MAX = 25
"""A walk ends after this many moves in a row that change no node."""
DUPLICATING = 0.3
"""The share of walks on a SET network in which a delivered message may arrive again."""
LYING = 0.3
"""The probability that `deliver_all` lets a lie arrive before a message."""
IN_ORDER = 0.8
"""The probability that `time_out` chooses the earliest timer."""


class Progress(enum.IntEnum):
    """The effect of one move of a walk: none, a change of a node's state, or a new output."""

    NONE = 0
    CHANGE = 1  # the node has another state
    OUTPUT = 2  # the node has emitted an output that is new


class Link(NamedTuple):
    """Identifies a queue of messages from one role to another.

    On a FIFO network, the two roles have one queue. Otherwise each distinct message has its own
    queue, so that messages can arrive in any order.
    """

    sender: NodeId
    receiver: NodeId
    message: Hashable


class Armed(NamedTuple):
    """A timer that one of the roles of a node has set."""

    node: NodeId
    role: NodeId
    timer: Timer


class Allowance(NamedTuple):
    """The faults that a walk may cause besides those of the network.

    Attributes:
        crashes: The most crashes in one walk.
        delays_local: Whether a node's messages to itself may be late, as in the model checker.
    """

    crashes: int
    delays_local: bool = False


def is_walkable(world: World) -> bool:
    """Return whether the world's model says in which orders events may come, without virtual time.

    In a synchronous world, a timeout proves that a node has failed, and a walk would report each
    such conclusion as a bug, unless the world runs in rounds. Actors that read a clock need
    `World.clocks` to say what it may show.
    """
    relies_on_delays = world.synchronous and world.network is not Network.ROUNDS
    return not relies_on_delays and (world.clocks is not None or not is_timed(world))


class Walk:
    """The state of one walk, and the moves that a scheduler can make.

    Attributes:
        draw: The source of all random choices.
        nodes: The names of the correct nodes, and of those that follow a strategy.
        node_of: The node of each role.
        clients: The nodes that have emitted a `Request`, or that cannot crash while others can.
        lies: For each node, the timers at which a Byzantine node sends it a message.
        links: The messages that can be delivered, oldest first.
        sent: The links that have got a message since a scheduler last cleared this.
        steps: Everything that has happened.
    """

    def __init__(
        self, world: World, draw: random.Random, allowance: Allowance, length: int
    ) -> None:
        invariants = tuple(prop for prop in world.properties if prop.kind is Kind.ALWAYS)
        self._execution = Execution(msgspec.structs.replace(world, properties=invariants))
        self._processes = self._execution.processes

        self._is_fifo = world.network in (Network.FIFO, Network.ROUNDS)
        self._may_duplicate = world.network is Network.SET
        self._duplicates = self._may_duplicate and draw.random() < DUPLICATING
        self._length = len(world.processes) + length
        self._crashes_left = allowance.crashes
        self._delays_local = allowance.delays_local and draw.random() < 0.5
        self._idle = 0
        self._outputs: set[Hashable] = set()
        self._clocks = _Clocks(world, draw)

        self.draw = draw
        self.node_of = {role: host.initial.me for role, host in self._execution.hosts.items()}
        traitors = {self.node_of[name] for name in world.byzantine}
        self.nodes = [node for node in self._processes if node not in traitors]
        self._crashable = [
            process.me
            for process in world.processes
            if world.may_crash(process) and is_faithful(self._processes[process.me].initial)
        ]
        exempt = [node for node in self.nodes if node not in self._crashable]
        self.clients = exempt if self._crashable else []
        self.lies = self._lies()

        self.links: dict[Link, tuple[Envelope, ...]] = {}
        self.sent: dict[Link, None] = {}
        self.steps: list[ExecutedStep] = []

        for node in self._processes:
            self._handle(node, Start())
        self._execution.monitor.check_all()

    def _lies(self) -> dict[NodeId, list[Armed]]:
        lies: dict[NodeId, list[Armed]] = {node: [] for node in self.nodes}
        for node, process in self._processes.items():
            for role in roles_of(process.initial):
                for number, (to, _) in enumerate(role.universe if type(role) is Traitor else ()):
                    lies.get(self.node_of[to], []).append(Armed(node, role.me, str(number)))
        return lies

    @property
    def violated(self) -> str | None:
        """The name of the first invariant that was violated, if any."""
        return self._execution.monitor.violated

    @property
    def deliveries(self) -> int:
        """How many messages have arrived."""
        return sum(type(core(step.event)) is Receive for step in self.steps)

    @property
    def is_running(self) -> bool:
        """Whether the scheduler should make another move."""
        return len(self.steps) < self._length and self._idle < IDLE_MAX and not self.violated

    @property
    def crashable(self) -> list[NodeId]:
        """The nodes that may crash now."""
        return self._crashable if self._crashes_left else []

    @property
    def may_tick(self) -> bool:
        """Whether the world has clocks, and time has not ended yet."""
        return self._clocks.ticks < self._clocks.ticks_max

    def timers(self, node: NodeId) -> list[Armed]:
        """Return the timers of a node that can expire before time ends."""
        armed = [Armed(node, *key) for key in self._processes[node].timers]
        return [timer for timer in armed if self._clocks.due_tick(timer) <= self._clocks.ticks_max]

    def ticks_until(self, armed: Armed) -> int:
        """Return how many ticks must pass before a timer may expire."""
        return max(self._clocks.due_tick(armed) - self._clocks.ticks, 0)

    def is_immediate(self, armed: Armed) -> bool:
        """Return whether a timer may have a length of 0, as those that submit requests often do."""
        return not self._processes[armed.node].timers[armed.role, armed.timer][0]

    def may_matter(self, output: Output) -> bool:
        """Guess whether an invariant depends on an output."""
        return self._execution.monitor.may_matter(output)

    def links_from(self, node: NodeId) -> list[Link]:
        """Return the links that hold messages sent by `node`, oldest first."""
        return [link for link in self.links if self.node_of[link.sender] == node]

    def sent_to(self, nodes: Collection[NodeId]) -> list[Link]:
        """Return the links to `nodes` that got a message since `sent` was last cleared."""
        return [link for link in self.sent if self.node_of[link.receiver] in nodes]

    def old_links_to(self, nodes: Collection[NodeId]) -> list[Link]:
        """Return the links to `nodes` that hold only older messages, oldest first.

        A message is older if it was sent before the scheduler last cleared `sent`.
        """
        links = (link for link in self.links if self.node_of[link.receiver] in nodes)
        return [link for link in links if link not in self.sent]

    def happens(self, probability: float) -> bool:
        """Return True with the given probability, but always False once the walk has ended."""
        return self.draw.random() < probability and self.is_running

    def fork(self, length: int) -> Walk:
        """Return a copy of this walk that may take up to `length` more steps.

        The copy is independent, except that both walks share the random number generator.
        """
        fork = shallow_fork(self)
        fork._execution = self._execution.fork()
        fork._processes = fork._execution.processes
        fork._clocks = shallow_fork(self._clocks)
        fork._length = len(self.steps) + length
        fork._idle = 0
        return fork

    def adopt(self, fork: Walk) -> None:
        """Take over the steps and the state of a fork, which must not be used any more."""
        vars(self).update(vars(fork))

    def trace(self, header: Header) -> Trace:
        """Return the steps so far, for replaying, shrinking and explaining."""
        records = tuple(step.record(number, None) for number, step in enumerate(self.steps))
        named = msgspec.structs.replace(header, executor="walk", violated=self.violated)
        return Trace(named, records)

    # The moves.

    def deliver(self, link: Link) -> Progress:
        """Deliver the oldest message of a link."""
        return self._handle(self.node_of[link.receiver], self._take(link))

    def deliver_and_crash(self, link: Link) -> None:
        """Deliver a message, and crash its receiver before it handles its messages to itself.

        The receiver must be in `crashable`.
        """
        node = self.node_of[link.receiver]
        self._step(node, self._take(link), local=deque())
        if not self.violated:
            self.crash(node)

    def expire(self, armed: Armed) -> Progress:
        """Let a timer expire. If the world has clocks, time first passes until the timer is due."""
        self._clocks.ticks = max(self._clocks.ticks, self._clocks.due_tick(armed))
        initial = self._processes[armed.node].initial
        return self._handle(armed.node, address(initial, armed.role, Timeout(armed.timer)))

    def lie(self, armed: Armed) -> Progress:
        """Make a Byzantine node send a message, and deliver that message at once.

        `armed` is the timer that sends the message. It must be one of the timers in `lies`.
        """
        if not self.is_running:
            return Progress.NONE
        self.expire(armed)
        link, _ = self.sent.popitem()
        progress = self.deliver(link)
        self.links.pop(link, None)  # a duplicate would be the same as another lie
        return progress

    def crash(self, node: NodeId) -> None:
        """Crash and restart `node`, which may lose some of its unforced writes.

        The node must be in `crashable`.
        """
        self._crashes_left -= 1
        crash = Crash(forgets=self.draw.randint(0, self._processes[node].losable()))
        self.steps.append(self._execution.happen(node, crash))
        self._handle(node, Start(recovered=True))

    def tick(self, count: int = 1) -> None:
        """Let time pass, but not beyond the last tick of the world."""
        self._clocks.ticks = min(self._clocks.ticks + count, self._clocks.ticks_max)

    def duplicate_messages(self) -> None:
        """Let each message arrive any number of times from now on, if the network allows that."""
        self._duplicates = self._may_duplicate

    def skip_codec_checks(self) -> None:
        """Speed up this walk by no longer testing that values survive encoding and decoding."""
        self._execution.skip_codec_checks()

    def wait(self) -> None:
        """Record that the scheduler found nothing to do.

        The walk ends after IDLE_MAX moves in a row that have made no progress.
        """
        self._idle += 1

    # Sequences of moves, which stop when the walk ends.

    def deliver_all(self, links: Iterable[Link]) -> None:
        """Deliver the messages of some links, and sometimes a Byzantine message before them."""
        for link in links:
            if (lies := self.lies[self.node_of[link.receiver]]) and self.happens(LYING):
                self.lie(self.draw.choice(lies))
            # On a FIFO link, the newest message waits behind the earlier ones.
            for _ in range(len(self.links.get(link, ())) if self._is_fifo else 1):
                if self.is_running and link in self.links:
                    self.deliver(link)

    def time_out(self, node: NodeId) -> None:
        """Expire the timers of `node` one by one, until the node sends a message.

        The earliest timer is usually chosen. Nothing happens if `sent` already holds a link.
        """
        # Some designs count the ticks of one timer, and send nothing at most of them.
        while self.is_running and not self.sent and (timers := self.timers(node)):
            self.draw.shuffle(timers)
            self.expire(min(timers, key=self.ticks_until) if self.happens(IN_ORDER) else timers[0])

    def expire_due(self, nodes: Iterable[NodeId]) -> None:
        """Let the timers of some nodes expire if their clocks say so, as at the end of a lease."""
        for node in nodes if self.may_tick else ():
            for armed in self.timers(node):
                if self.is_running and armed in self.timers(node) and not self.ticks_until(armed):
                    self.expire(armed)

    def pass_time(self) -> None:
        """Let time pass until a timer is due, or for a random part of that time.

        The part is drawn on a logarithmic scale, so that very short waits also occur.
        """
        timers = (armed for node in self.nodes for armed in self.timers(node))
        if self.may_tick and (due := [ticks for ticks in map(self.ticks_until, timers) if ticks]):
            part = round(max(due) ** self.draw.random())
            self.tick(self.draw.choice((min(due), self.draw.choice(due), part, part)))

    def request(self, client: NodeId, server: NodeId) -> list[Link]:
        """Let a client retry until it sends to `server`, and return the links of its requests.

        The attribute `sent` is left as it was.
        """
        sent, self.sent = self.sent, {}
        for _ in self.nodes:
            if self.sent_to([server]) or not (self.is_running and (timers := self.timers(client))):
                break
            self.expire(self.draw.choice(timers))
        requests, self.sent = self.sent_to([server]), sent
        return requests if self.is_running else []

    def _take(self, link: Link) -> Event:
        """Take the oldest message from a link, and return the event of its arrival."""
        envelope, *rest = self.links[link]
        if not self._duplicates:
            if rest:
                self.links[link] = tuple(rest)
            else:
                del self.links[link]
        self.sent.pop(link, None)
        return self._execution.arrival(envelope)[1]

    def _handle(self, node: NodeId, event: Event) -> Progress:
        """Let a node handle an event, and then its choices and its messages to itself."""
        process = self._processes[node]
        before, outputs = process.actor, len(self._outputs)
        local = deque([event])
        # A node may send to itself without end. The walk then stops, and timed runs report it.
        while local and not self.violated and len(self.steps) <= 2 * self._length:
            self._step(node, local.popleft(), local)
            if process.choices:
                (role, key), options = next(iter(process.choices.items()))
                choice = Choice(key, self.draw.choice(options))
                local.appendleft(address(process.initial, role, choice))

        progress = Progress.CHANGE if process.actor != before else Progress.NONE
        progress = Progress.OUTPUT if len(self._outputs) > outputs else progress
        if node in self.nodes:  # a lie counts as one move, at its receiver
            self._idle = 0 if progress else self._idle + 1
        return progress

    def _step(self, node: NodeId, event: Event, local: deque[Event]) -> None:
        """Take one step, queue its messages, and take note of its timers and outputs."""
        step = self._execution.happen(node, self._clocks.dated(node, event))
        self.steps.append(step)
        for role, effect in by_role(step.node, step.left):
            if type(effect) is Send:
                envelope = (role, effect.to, effect.msg)
                target = self.node_of.get(effect.to)
                if target == step.node and not self._delays_local:
                    local.append(self._execution.arrival(envelope)[1])
                elif target in self.nodes:  # nothing that a Byzantine node receives matters
                    link = Link(role, effect.to, None if self._is_fifo else effect.msg)
                    self.links[link] = (*self.links.get(link, ()), envelope)
                    self.sent[link] = None
            elif type(effect) is SetTimer:
                self._clocks.arm(Armed(step.node, role, effect.timer), effect.after_ms[0])
            elif type(effect) is Emit:
                self._outputs.add((role, effect.output))
                if isinstance(effect.output, Request) and step.node not in self.clients:
                    self.clients.append(step.node)


class _Clocks:
    """The clocks of a walk. In a world without clocks, every timer is due at once.

    The checker lets a timer expire early, although a real one never does. An acceptor that ends a
    lease with a timer would then grant the lease twice, and a walk must not report that.
    """

    def __init__(self, world: World, draw: random.Random) -> None:
        clocks = world.clocks
        self.ticks = 0
        self.ticks_max = clocks.ticks if clocks else 0
        self._paces_ms = {
            process.me: draw.choice(clocks.paces_ms) for process in world.processes if clocks
        }
        self._due_ticks: dict[Armed, int] = {}
        self._readers = {
            process.me
            for process in world.processes
            if reads_clock(process)
            and world.byzantine.keys().isdisjoint(role.me for role in roles_of(process))
        }

    def arm(self, armed: Armed, least_ms: int) -> None:
        """Note the first tick at which a timer may expire."""
        if self._paces_ms:
            self._due_ticks[armed] = self.ticks - (-least_ms // self._paces_ms[armed.node])

    def due_tick(self, armed: Armed) -> int:
        """Return the first tick at which a timer may expire."""
        return self._due_ticks.get(armed, 0)

    def dated(self, node: NodeId, event: Event) -> Event:
        """Return the event with the time on the node's clock, if the node reads one."""
        return At(self.ticks * self._paces_ms[node], event) if node in self._readers else event
