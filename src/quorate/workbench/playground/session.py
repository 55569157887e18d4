"""Applies a player's moves to a world, one after the other.

The trace executor runs the actors, and its monitor judges them. A session adds what a player sees
and a trace leaves out: the copies of messages that are in flight, cut links, and a clock. The clock
only moves forward, to the time at which the chosen message or timer is due.
"""

import zlib
from collections.abc import Collection, Hashable
from typing import NamedTuple

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    At,
    Choice,
    Crash,
    Event,
    Kind,
    Message,
    Network,
    NodeId,
    Note,
    Send,
    SetTimer,
    Start,
    Timeout,
    Timer,
    TraceEvent,
    World,
)
from quorate.kernel.formatting import brief
from quorate.kernel.node_state import by_role
from quorate.kernel.process import address, reads_clock, roles_of
from quorate.workbench.adversary.strategy import is_faithful, with_strategy
from quorate.workbench.playground.forgery import Forger, Liar
from quorate.workbench.playground.moves import (
    CrashNode,
    Cut,
    Deliver,
    Drop,
    Duplicate,
    Fire,
    Heal,
    Lie,
    Loss,
    Move,
    Pick,
    StartNode,
    StepMove,
)
from quorate.workbench.playground.timing import Timing
from quorate.workbench.sim.trace_executor import ExecutedNode, Execution, Impossible
from quorate.workbench.traces.diagram_model import Sent, Step
from quorate.workbench.traces.notation import Notation
from quorate.workbench.traces.step_descriptions import Link, changes, handled, headline, role_of

LATENCY_MS = 5
SYNCHRONY_MS = 100
"""The longest delay in a synchronous world; see `World.synchronous`."""
MOVES_MAX = 5_000
SEED = 373
"""Determines the random timeouts and choices. Every seed gives valid runs. This one was chosen
because its runs begin without a long wait: in Multi-Paxos, a client soon asks the new leader."""


class ImpossibleMove(UsageError):
    """A move cannot be made. `index` is the number of moves before it."""

    def __init__(self, index: int, why: Impossible) -> None:
        super().__init__(f"move {index + 1} is impossible: {why}")
        self.index = index


class TooLarge(UsageError):
    """A run or its world exceeds a limit of the playground."""


class RunTooLong(TooLarge):
    """A run already has `MOVES_MAX` moves."""


class Pending(NamedTuple):
    """The timing of a message in flight or of an armed timer.

    `move` is the index of the move that sent the message or armed the timer, at `since_ms`.
    """

    move: int
    since_ms: int
    due_ms: int


class Session:
    """The state of a world after some moves.

    Attributes:
        log: What each move did. The indices of steps in `messages` refer to this list.
        states: The state of nodes and network after each move.
        messages: Every copy of every message so far.
        in_flight: The numbers of the messages that were neither delivered nor lost.
        forged: The numbers of the messages that are lies.
        cuts: The pairs of nodes that cannot reach each other.
        stops: Whether properties may see a node stop permanently, as in the checker.
        is_lossy: Whether the world allows messages to be lost.
        broken_assumptions: What the player did although the world rules it out, in words.
        notation: Formats the values in `log`.
        errors: The exceptions that handlers have raised.
        violations: For each violated invariant, the number of moves that led to the violation, and
            the roles after them.
    """

    def __init__(self, world: World, liars: Collection[NodeId] = ()) -> None:
        self._forger = Forger(world.processes)
        names = tuple(sorted(world.hosts()))
        processes = tuple(
            with_strategy(process, Liar, names) if process.me in liars else process
            for process in world.processes
        )
        self.world = msgspec.structs.replace(world, processes=processes)
        self.execution = Execution(self.world)
        self.nodes = list(self.execution.processes.values())
        self.lanes = self.world.hosts()
        self.stops = any(prop.kind is Kind.AT_REST for prop in world.properties)
        self.is_lossy = world.network is Network.SET and not world.synchronous

        self.now_ms = 0
        self.moves: list[Move] = []
        self.log: list[Step | Note] = []
        self.states: list[tuple[Hashable, tuple[Link, ...]]] = []
        self.messages: list[Sent] = []
        self.in_flight: dict[int, Pending] = {}
        self.forged: set[int] = set()
        self.cuts: set[frozenset[int]] = set()
        self.broken_assumptions: dict[str, None] = {}
        self.notation = Notation()
        self.violations: dict[str, tuple[int, dict[NodeId, Actor]]] = {}
        self.errors: list[Exception] = []
        self._armed: dict[tuple[NodeId, Timer], Pending] = {}
        self._delays_ms: dict[tuple[NodeId, Timer], tuple[int, int]] = {}
        self._timing = Timing()
        self._last_restart: dict[int, int] = {}  # by lane: the index of that move

    def make(self, move: Move) -> None:
        """Make a move. Raises UsageError if it is impossible; the session is then unusable."""
        if len(self.moves) >= MOVES_MAX:
            raise RunTooLong(f"a run is limited to {MOVES_MAX:,} moves; go back or reset")
        self._timing.add_move()
        try:
            entry = self._carry_out(move)
        except Impossible as why:
            raise ImpossibleMove(len(self.moves), why) from why

        self.moves.append(move)
        self.log.append(entry)
        for name in self.execution.monitor.broken - self.violations.keys():
            self.violations[name] = len(self.log), self.execution.roles()
        flying = tuple(map(self.envelope, self.in_flight))
        self.execution.waiting = dict.fromkeys(flying)
        self.states.append((self.execution.state(), flying))

    # Queries about the current state.

    def envelope(self, number: int) -> Link:
        """Return the sender, receiver and content of a message."""
        message = self.messages[number]
        return message.src, message.to, message.msg

    def timers(self, node: ExecutedNode) -> dict[tuple[NodeId, Timer], Pending]:
        """Return the armed timers of a node, by role and name."""
        return {timer: self._armed[timer] for timer in node.timers}

    def obstacle(self, number: int) -> str | None:
        """Return why a message in flight cannot be delivered now, or None if it can."""
        message = self.messages[number]
        receiver = self.nodes[message.target]
        if not receiver.up:
            return f"{receiver.initial.me} is down"
        if frozenset((message.source, message.target)) in self.cuts:
            return "the link is cut"
        if receiver.choices and not message.local:
            return f"{receiver.initial.me} has a choice to make first"
        return None

    def is_hit_by_crash(self, number: int) -> bool:
        """Return whether the receiver of a message in flight has been down since it was sent.

        Such a message may be lost on any network: the checker lets a node crash after it has taken
        a message from its link, and the simulator drops what arrives at a node that is down.
        """
        lane = self.messages[number].target
        is_down = self.nodes[lane].started and not self.nodes[lane].up
        return is_down or self._last_restart.get(lane, -1) > self.in_flight[number].move

    def ahead_of(self, number: int) -> list[int]:
        """Return the messages in flight that a FIFO link would deliver before message `number`."""
        link = self.envelope(number)[:2]
        return [
            other for other in self.in_flight if other < number and self.envelope(other)[:2] == link
        ]

    def forgeries(self, number: int) -> list[Message]:
        """Return the forged messages that the sender of message `number` could send instead."""
        message = self.messages[number]
        if message.local or message.src in self.world.byzantine:
            return []
        keys = [role.me for role in roles_of(self.nodes[message.source].initial)]
        return self._forger.forgeries(message.msg, keys)

    def draw(self, count: int, purpose: object) -> int:
        """Return a pseudorandom number below `count`, which is the same in every replay."""
        return zlib.crc32(f"{len(self.moves)} {purpose}".encode(), SEED) % count

    # The moves.

    def _carry_out(self, move: Move) -> Step | Note:
        match move:
            case StartNode(name):
                node = self._node(name)
                self.execution.gone.discard(name)
                if node.started:
                    self._last_restart[self.nodes.index(node)] = len(self.log)
                else:  # the nodes of a synchronous world start together
                    self._timing.at_most(0, len(self.log), 0)
                return self._step(move, node, Start(node.started), self.now_ms)
            case Deliver(number):
                return self._deliver(move, number)
            case Fire(role, timer):
                return self._fire(move, role, timer)
            case Pick(role, key, value):
                node = self._host(role)
                event = address(node.initial, role, Choice(key, value))
                return self._step(move, node, event, self.now_ms)
            case CrashNode(name, loss):
                return self._apply_event(self._node(name), _crash(None, loss))
            case Drop(number):
                is_hit = number in self.in_flight and self.is_hit_by_crash(number)
                self._pop_in_flight(number)
                self._assume(self.is_lossy or is_hit, "no message is lost")
                return self._note(f"lost: {self._described(number)}")
            case Duplicate(number):
                if not 0 <= number < len(self.messages):
                    raise Impossible(f"message {number} has not been sent")
                self._assume(self.world.network is Network.SET, "no message is duplicated")
                self._put_in_flight(msgspec.structs.replace(self.messages[number], again=True))
                return self._note(f"duplicated: {self._described(number)}")
            case Lie():
                return self._lie(move)
            case Cut(name, others):
                lane = self.nodes.index(self._node(name))
                ends = (self.nodes.index(self._node(other)) for other in others)
                self.cuts |= {frozenset((lane, end)) for end in ends if end != lane}
                return self._note(f"{name} is cut off from {', '.join(others)}")
            case Heal():
                self.cuts.clear()
                return self._note("all links work again")

    def _deliver(self, move: Deliver, number: int) -> Step:
        self._assume_punctual()
        pending = self._pop_in_flight(number)
        if why := self.obstacle(number):
            raise Impossible(why)

        message = self.messages[number]
        if self.world.network is Network.FIFO:
            self._assume(not self.ahead_of(number), "each link delivers in order")

        self.messages[number] = msgspec.structs.replace(message, received=len(self.log))
        node, event = self.execution.arrival(self.envelope(number))
        return msgspec.structs.replace(
            self._step(move, node, event, pending.due_ms), received=number
        )

    def _fire(self, move: Fire, role: NodeId, timer: Timer) -> Step:
        node = self._host(role)
        if (role, timer) not in node.timers:
            raise Impossible(f"{role} has no timer {brief(timer)}")
        # A traitor's timers only represent the messages that it may send, so they fire at once.
        due_ms = self.now_ms
        if role not in self.world.byzantine:
            armed = self._armed[role, timer]
            due_ms = armed.due_ms
            if self.world.synchronous:
                least, most = self._delays_ms[role, timer]
                self._timing.at_least(armed.move, len(self.log), least)
                self._assume_punctual()
                # If this fails, the timer is late. That delays no message, so it is allowed.
                self._timing.at_most(armed.move, len(self.log), most)
        return self._step(move, node, address(node.initial, role, Timeout(timer)), due_ms)

    def _assume_punctual(self) -> None:
        """Record if the present move comes too late for a message of a synchronous world."""
        for number, pending in self.in_flight.items() if self.world.synchronous else ():
            receiver = self.nodes[self.messages[number].target]
            if is_faithful(receiver.actor) and not self.is_hit_by_crash(number):
                in_time = self._timing.at_most(pending.move, len(self.log), SYNCHRONY_MS)
                self._assume(in_time, "messages arrive before a timeout")
                return  # the other messages were sent later

    def _lie(self, move: Lie) -> Note:
        self._pop_in_flight(move.message)
        honest = self.messages[move.message]
        forgeries = self.forgeries(move.message)
        sender = self.nodes[honest.source].initial.me
        if sender != move.node or not 0 <= move.forgery < len(forgeries):
            raise Impossible(f"{move.node} cannot forge the requested message")

        lie = forgeries[move.forgery]
        self._assume(False, f"{sender} does not lie")
        number = self._put_in_flight(msgspec.structs.replace(honest, msg=lie))
        self.forged.add(number)
        show = self.notation
        self.execution.sent.add(self.envelope(number))
        return self._note(f"{honest.src} lies to {honest.to}: {show(lie)}, not {show(honest.msg)}")

    def _step(self, move: StepMove, node: ExecutedNode, event: Event, due_ms: int) -> Step:
        self.now_ms = max(self.now_ms, due_ms if move.at_ms is None else move.at_ms)
        if reads_clock(node.initial):
            event = At(self.now_ms if move.at_ms is None else move.at_ms, event)
        happening = event if move.crash is None else _crash(event, move.crash)
        return self._apply_event(node, happening, move.heard)

    def _apply_event(self, node: ExecutedNode, event: TraceEvent, heard: bool = True) -> Step:
        """Apply an event to a node, and record the messages and timers that result."""
        me = node.initial.me
        lane = self.nodes.index(node)
        if isinstance(event, Crash):
            self._assume(self.world.may_crash(node.initial), f"{me} does not crash")
            if self.stops:
                self.execution.gone.add(me)

        done = self.execution.happen(me, event, heard)
        if done.error is not None:
            self.errors.append(done.error)
        sent = []
        for role, effect in by_role(me, done.left):
            if isinstance(effect, Send) and effect.to in self.lanes:
                target = self.lanes[effect.to]
                message = Sent(role, effect.to, effect.msg, lane, target, len(self.log))
                sent.append(self._put_in_flight(message))
            elif isinstance(effect, SetTimer):
                least, most = effect.after_ms
                due_ms = self.now_ms + least + self.draw(most - least + 1, (role, effect.timer))
                self._armed[role, effect.timer] = Pending(len(self.log), self.now_ms, due_ms)
                self._delays_ms[role, effect.timer] = effect.after_ms

        show = self.notation
        step = Step(
            at_us=self.now_ms * 1000,
            node=lane,
            role=role_of(handled(event), me),
            event=event,
            title=headline(event, me, show) if done.error is None else done.record(0, None).line,
            changes=()
            if isinstance(event, Crash)
            else tuple(changes(done.before, done.after, show)),
            effects=done.left,
            received=None,
            sent=tuple(sent),
            before=done.before,
            after=done.after,
            failed=done.error is not None,
            show=show,
        )
        step.name_digests()
        return step.as_byzantine() if step.role in self.world.byzantine else step

    def _put_in_flight(self, message: Sent) -> int:
        number = len(self.messages)
        self.messages.append(msgspec.structs.replace(message, received=None))
        due_ms = self.now_ms + (0 if message.local else LATENCY_MS)
        self.in_flight[number] = Pending(len(self.log), self.now_ms, due_ms)
        return number

    def _pop_in_flight(self, number: int) -> Pending:
        if number not in self.in_flight:
            raise Impossible(f"message {number} is not in flight")
        return self.in_flight.pop(number)

    def _node(self, name: NodeId) -> ExecutedNode:
        if name not in self.execution.processes:
            raise Impossible(f"unknown node {name!r}")
        return self.execution.processes[name]

    def _host(self, role: NodeId) -> ExecutedNode:
        if role not in self.execution.hosts:
            raise Impossible(f"unknown role {role!r}")
        return self.execution.hosts[role]

    def _described(self, number: int) -> str:
        src, to, message = self.envelope(number)
        return f"{src} → {to} {self.notation(message)}"

    def _note(self, text: str) -> Note:
        return Note(self.now_ms * 1000, text)

    def _assume(self, holds: bool, assumption: str) -> None:
        """Record that the player has broken an assumption of the world, unless `holds` is true."""
        if not holds:
            self.broken_assumptions[assumption] = None


def _crash(during: Event | None, loss: Loss) -> Crash:
    return Crash(during, loss.sent, loss.forgets, loss.undone, loss.unheard)
