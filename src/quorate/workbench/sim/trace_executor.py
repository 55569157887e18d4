"""Executes given events in a world, and rejects any event that is impossible at that point.

A message stays deliverable once sent, so loss, duplication and reordering need no events.
"""

from typing import Any, NamedTuple

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Crash,
    Effect,
    Emit,
    Event,
    NodeId,
    Output,
    Record,
    Send,
    Start,
    TraceEvent,
    World,
)
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.kernel.node_state import LEAVING, NodeState, by_role, until_send
from quorate.kernel.process import roles_of, unwrapped
from quorate.kernel.trace import digest
from quorate.workbench.adversary.arbitrary_sender import with_traitors
from quorate.workbench.adversary.strategy import is_faithful
from quorate.workbench.lint.introspection import error_location
from quorate.workbench.round_trips import round_trips
from quorate.workbench.sim.forks import shallow_fork
from quorate.workbench.sim.monitor import Monitor
from quorate.workbench.sim.quiescence import Envelope, arrival, changes_nothing
from quorate.workbench.traces.step_descriptions import arrival_of, describe, role_of


class Impossible(Exception):
    """The event is not possible at this point; the text says why."""


class ExecutedStep(NamedTuple):
    """The result of one event at a node.

    `effects` holds everything that the handler asked for. `left` holds the effects that were
    actually carried out, which may be fewer because of a crash.
    """

    node: NodeId
    event: TraceEvent
    before: Actor
    after: Actor
    effects: tuple[Effect, ...]
    left: tuple[Effect, ...]
    error: Exception | None = None

    def record(self, at_us: int, cause: int | None) -> Record:
        """Return the step as a record of a trace."""
        line = describe(self.before, self.event, self.after, self.effects)
        if self.error is not None:
            line = f"{self.node} raised {self.error!r}{error_location(self.error)}"
        return Record(at_us, self.node, self.event, digest(self.effects), line, cause)


class ExecutedNode(NodeState):
    """A node that rejects impossible events."""

    def __init__(self, initial: Actor) -> None:
        super().__init__(initial)
        self.started = False
        self.up = False
        self.visible = initial  # the actor as others know it
        self.is_faithful = is_faithful(initial)

    def fork(self) -> ExecutedNode:
        """Return an independent node in the same state."""
        fork = shallow_fork(self)  # this does not copy the slots of the base class
        fork.initial = self.initial
        fork.actor = self.actor
        fork.unforced = self.unforced
        fork.undurable = self.undurable.copy()
        fork.timers = self.timers.copy()
        fork.choices = self.choices.copy()
        return fork

    def check(self, role: NodeId, event: Event) -> None:
        """Raise Impossible unless `event` can happen at this node now.

        A timeout or choice is removed from the pending ones, and a start marks the node as up.
        """
        if isinstance(event, Start):
            if self.up:
                raise Impossible("the node is already running")
            if event.recovered != self.started:
                raise Impossible(
                    "the node must recover from its crash"
                    if self.started
                    else "the node cannot recover without a crash"
                )
            self.started = True
            self.up = True
        elif not self.up:
            raise Impossible("the node is down" if self.started else "the node has not started")
        if not self.use(role, event):
            raise Impossible(f"the node was not waiting for {brief(event)}")

    def crash(self, event: Crash) -> None:
        super().crash(event)
        self.up = False


class Execution:
    """The nodes of a world, everything that they have sent and output, and the monitor.

    `waiting` holds the messages that have not arrived since they were last sent.
    """

    def __init__(self, world: World) -> None:
        world = with_traitors(world)
        self.processes = {process.me: ExecutedNode(process) for process in world.processes}
        self.sent: set[Envelope] = set()
        self.waiting: dict[Envelope, None] = {}
        self.emitted: list[tuple[NodeId, Output]] = []
        self.monitor = Monitor(world, self.roles)
        self.gone: set[NodeId] = set()  # the nodes that stay down once they have crashed
        names = ((name, world.processes[i].me) for name, i in world.hosts().items())
        self._round_trips = round_trips(world)
        self.hosts = {name: self.processes[me] for name, me in names}

    def fork(self) -> Execution:
        """Return an independent execution in the same state."""
        fork = shallow_fork(self)
        fork.processes = {me: node.fork() for me, node in self.processes.items()}
        fork.hosts = {role: fork.processes[host.initial.me] for role, host in self.hosts.items()}
        fork.monitor = self.monitor.fork(fork.roles)
        return fork

    def skip_codec_checks(self) -> None:
        """Stop verifying that values come back the same from the disk and the network."""
        self._round_trips = {}

    def roles(self) -> dict[NodeId, Actor]:
        """Return the roles that properties see, which excludes Byzantine and stopped nodes."""
        return {
            role.me: role
            for process in self.processes.values()
            if (process.up or process.initial.me not in self.gone) and process.is_faithful
            for role in roles_of(process.visible)
        }

    def state(self) -> tuple[Any, ...]:
        """Return the state of every node, with its timers and choices."""
        return tuple(
            (me, node.actor, node.up, frozenset(node.timers), frozenset(node.choices.items()))
            for me, node in self.processes.items()
        )

    def happen(self, node: NodeId, event: TraceEvent, heard: bool = True) -> ExecutedStep:
        """Execute `event` at a node. If `heard` is false, its sends and outputs are discarded.

        Raises Impossible if the event cannot happen now. An exception from a handler is reported to
        the monitor as a violation.
        """
        process = self.processes.get(node)
        if process is None:
            raise Impossible("unknown node")

        before = process.actor
        if isinstance(event, Crash):
            effects = self._crash(process, event)
            self._judge()
            return ExecutedStep(node, event, before, process.actor, (), effects)

        try:
            effects = self._step(process, event)
        except Impossible, UsageError:
            raise
        except Exception as error:
            self.monitor.fail(node, error)
            return ExecutedStep(node, event, before, before, (), (), error)

        left = effects
        if not heard:
            left = tuple(effect for effect in effects if type(unwrapped(effect)) not in LEAVING)
        else:
            process.visible = process.actor
            self.monitor.unsettled.discard(node)
        self._apply(process, left)
        self._judge()
        return ExecutedStep(node, event, before, process.actor, effects, left)

    def _judge(self) -> None:
        if self.monitor.due or self.monitor.reads_states:
            self.monitor.check_state()

    def _crash(self, process: ExecutedNode, event: Crash) -> tuple[Effect, ...]:
        left: tuple[Effect, ...] = ()
        if event.during is not None:
            sends = _sends(process.actor, event.during)  # before the step changes the actor
            if event.sent >= sends:
                raise Impossible(f"the step sends only {sends} message(s)")
            left = until_send(self._step(process, event.during), event.sent)
            self.monitor.cut_short(process.initial.me, left)
            self._apply(process, left)
        elif not process.up:
            raise Impossible("the node is down" if process.started else "the node has not started")
        process.crash(event)
        if process.initial.me in self.gone:
            self.monitor.unsettled.discard(process.initial.me)
        return left

    def _step(self, process: ExecutedNode, event: Event) -> tuple[Effect, ...]:
        me = process.initial.me
        envelope = arrival_of(event, me)
        if envelope is not None and envelope not in self.sent:
            raise Impossible("the received message was never sent")
        process.check(role_of(event, me), core(event))
        if envelope is not None:
            self.waiting.pop(envelope, None)
        effects = process.step(event)
        if me in self._round_trips:
            self._round_trips[me].check(effects)
        return effects

    def _apply(self, process: ExecutedNode, effects: tuple[Effect, ...]) -> None:
        for role, effect in by_role(process.initial.me, effects):
            if isinstance(effect, Send):
                try:
                    self.sent.add((role, effect.to, effect.msg))
                except TypeError as error:
                    raise UsageError(
                        f"messages must be immutable, but {role} sent {effect.msg!r} ({error}): "
                        "use tuple, frozenset or Map"
                    ) from error
                if effect.to in self.hosts:
                    self.waiting[role, effect.to, effect.msg] = None
            elif isinstance(effect, Emit):
                self.emitted.append((role, effect.output))
                self.monitor.output(role, effect.output)
            else:
                process.perform(role, effect)

    def arrival(self, envelope: Envelope) -> tuple[ExecutedNode, Event]:
        """Return the receiver of a message that was sent, and the event of its arrival."""
        return arrival(self.hosts, envelope)

    def at_rest(self) -> bool:
        """Return whether no pending message, timer or choice can change a correct node.

        Byzantine nodes are ignored, because they can always send another message.
        """
        faithful = [node for node in self.processes.values() if node.is_faithful]
        if any(not node.started or node.choices for node in faithful):
            return False
        ahead = map(self.arrival, self.waiting)
        return changes_nothing(ahead, faithful, self.hosts, self.emitted)


def _sends(actor: Actor, event: Event) -> int:
    """Return how many messages an actor would send. Raises Impossible if its handler would fail."""
    try:
        _, effects = actor.step(event)
    except UsageError:
        raise
    except Exception as error:
        raise Impossible(f"the handler raised {error!r}") from error
    return sum(isinstance(unwrapped(effect), Send) for effect in effects)
