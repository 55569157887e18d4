"""Converts a trace to a space-time diagram: steps on nodes, and messages between steps.

Source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7) 1978.
"""

import enum
from collections.abc import Iterable

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    Crash,
    Effect,
    Emit,
    Header,
    Message,
    NodeId,
    Note,
    Output,
    Record,
    Send,
    SetTimer,
    Timeout,
    Trace,
    TraceEvent,
)
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.kernel.node_state import LEAVING, NodeState, by_role, until_send
from quorate.kernel.process import roles_of, unwrapped
from quorate.kernel.trace import digest, message_digest
from quorate.workbench.traces.crash_effects import unheard_steps
from quorate.workbench.traces.explanation import Explanation
from quorate.workbench.traces.notation import Notation, Show, Slots
from quorate.workbench.traces.step_descriptions import (
    Link,
    arrival_of,
    changes,
    describe_effects,
    handled,
    headline,
    role_of,
)

OUTSIDE = "outside"


class Step(msgspec.Struct, frozen=True, gc=False):
    """One step of a node: an event, and what the node did in response.

    Attributes:
        node: An index into the diagram's nodes.
        role: The role that took the step.
        effects: The effects of the step, except for those that a crash prevented.
        received: The message that the step received, as an index into the diagram's messages.
        sent: The indices of the messages that the step sent.
        before: The state of the node before the step.
        after: The state of the node after the step.
        failed: Whether the handler raised an exception.
        show: The function that formats the values in the step's texts.
    """

    at_us: int
    node: int
    role: NodeId
    event: TraceEvent
    title: str
    changes: tuple[str, ...]
    effects: tuple[Effect, ...]
    received: int | None
    sent: tuple[int, ...]
    before: Actor
    after: Actor
    failed: bool
    show: Show
    is_byzantine: bool = False

    @property
    def outputs(self) -> tuple[tuple[NodeId, Output], ...]:
        """The outputs of this step, each with its role."""
        emitted = by_role(self.role, self.effects)
        return tuple((role, effect.output) for role, effect in emitted if isinstance(effect, Emit))

    @property
    def done(self) -> tuple[str, ...]:
        """The effects of the step in words, except for those in `changes`."""
        return tuple(describe_effects(self.effects, self.show))

    @property
    def lost(self) -> tuple[str, ...]:
        """The fields that a crash has reset, in words."""
        reset = changes(self.before, self.after, self.show) if isinstance(self.event, Crash) else ()
        return tuple(f"loses {change}" for change in reset)

    def as_byzantine(self) -> Step:
        """Return a copy of this step that is labelled as the step of a role in `World.byzantine`.

        Such a role has a timer for each message that it may send. The timers exist only so that
        executors can schedule those messages, and would mean nothing to a reader.
        """
        effects = tuple(
            effect for effect in self.effects if type(unwrapped(effect)) is not SetTimer
        )
        what = "sends" if isinstance(core(self.event), Timeout) else self.title.partition(" ")[2]
        title = f"{self.role} (Byzantine) {what}"
        return msgspec.structs.replace(self, title=title, effects=effects, is_byzantine=True)

    def name_digests(self) -> None:
        """Format and cache this step's descriptions, which gives its digests their short names.

        Call this for each step in turn, so that the names d1, d2 and so on follow the order of the
        run.
        """
        _ = self.done, self.lost

    @property
    def line(self) -> str:
        """The step in one line, as in the trace."""
        return " | ".join((self.title, *self.changes, *self.done))


class Fate(enum.Enum):
    """What has become of a message when the trace ends. The value says it in words."""

    RECEIVED = "received"
    LOST = "lost"
    IN_TRANSIT = "still in transit"
    TRAITOR = "received by a traitor"  # the traitor's reaction is not modelled
    UNKNOWN = "lost or still in transit"  # the trace does not say which


class Sent(msgspec.Struct, frozen=True, gc=False):
    """A message between nodes; `sent` and `received` are indices of steps.

    `sent` is None if the sender's steps are not in the trace. `received` is None if no step in the
    trace received the message, and `SpaceTime.fate` then says why. `lost` is true if the trace
    records the loss. A message that arrived twice has two entries, and `again` is true in the
    second.
    """

    src: NodeId
    to: NodeId
    msg: Message
    source: int
    target: int
    sent: int | None
    received: int | None = None
    again: bool = False
    lost: bool = False

    @property
    def name(self) -> str:
        """The kind of message."""
        return type(self.msg).__name__

    @property
    def local(self) -> bool:
        """Whether the message never left its node, and so is not counted."""
        return self.source == self.target


class SpaceTime(msgspec.Struct, frozen=True):
    """A space-time diagram: a lane for each node, with steps and the messages between them.

    Attributes:
        nodes: The names of the lanes.
        inside: The number of lanes that belong to processes of the trace. These lanes come first.
            The other nodes exchange messages with them, but have no steps in the trace.
        notation: The notation for values, if the diagram is meant for people and not for a program.
        explanation: The explanation of the violation that the diagram shows, if any.
        traitors: The Byzantine roles, which take no step when they receive a message.
        knows_losses: Whether the trace records each loss. If so, a message that was neither
            received nor lost is still in transit.
    """

    header: Header
    nodes: tuple[NodeId, ...]
    inside: int
    steps: tuple[Step, ...]
    messages: tuple[Sent, ...]
    notes: tuple[Note, ...]
    notation: Notation | None = None
    explanation: Explanation | None = None
    traitors: frozenset[NodeId] = frozenset()
    knows_losses: bool = True

    def fate(self, message: Sent) -> Fate:
        """Return what has become of a message."""
        if message.received is not None:
            return Fate.RECEIVED
        if message.lost:
            return Fate.LOST
        if message.to in self.traitors:
            return Fate.TRAITOR
        return (
            Fate.IN_TRANSIT if self.knows_losses and message.target < self.inside else Fate.UNKNOWN
        )

    def show(self, value: object) -> str:
        """Format a value in the notation of this diagram."""
        return (self.notation or brief)(value)

    def compact(self, value: object) -> str:
        """Format a value without the names of its fields."""
        return (self.notation.compact if self.notation else brief)(value)

    def labels(self, message: Sent) -> tuple[str, str]:
        """Return two labels for a message's arrow: one with field names, and one without."""
        named, compact = self.show(message.msg), self.compact(message.msg)
        return named.removesuffix("()"), compact.removesuffix("()")

    def logs_after(self, step: Step) -> list[Slots]:
        """Return the logs of a step's node after that step, or [] if there is no notation."""
        if self.notation is None:
            return []
        return [row for role in roles_of(step.after) for row in self.notation.logs(role)]

    @property
    def timed(self) -> bool:
        """Whether `at_us` is a time, not the number of the step."""
        return self.header.executor not in ("check", "shrink", "walk")

    def remarks(self, steps: int) -> list[str]:
        """Return the notes to show after the first `steps` steps, or [] if the trace is timed."""
        return [] if self.timed else [note.note for note in self.notes if note.at_us == steps]

    def cause(self, step: Step) -> int | None:
        """Return the index of the step that sent the message that `step` received, if any."""
        return None if step.received is None else self.messages[step.received].sent


def build_diagram(
    trace: Trace, processes: Iterable[Actor], notation: Notation | None = None
) -> SpaceTime:
    """Build the diagram of a trace by replaying its steps from the initial states of its nodes.

    If a trace does not record causes, it does not say which of several equal messages on a link a
    step received. The diagram then picks the latest one that has not arrived yet. If all of them
    have arrived, it shows a duplicate of the latest.

    If a node occurs in `processes` several times, the later entries are its states after each
    crash. They are needed because the recording of a killed process may lack its last steps.

    Raises UsageError if a step differs from its record.
    """
    return _DiagramBuilder(trace, processes, notation).run()


class _DiagramBuilder:
    def __init__(self, trace: Trace, processes: Iterable[Actor], notation: Notation | None) -> None:
        self.trace = trace
        self.notation = notation
        self.show: Show = notation or brief
        self.starts: dict[NodeId, list[Actor]] = {}
        for process in processes:
            self.starts.setdefault(process.me, []).append(process)
        self.states = {name: NodeState(starts.pop(0)) for name, starts in self.starts.items()}
        self.lanes = {name: lane for lane, name in enumerate(self.states)}
        self.inside = len(self.lanes)
        self.hosts = {
            role.me: self.lanes[process.me]
            for process in (node.initial for node in self.states.values())
            for role in roles_of(process)
        }
        self.steps: list[Step] = []
        self.messages: list[Sent] = []
        self.waiting: dict[Link, list[int]] = {}
        self.latest: dict[Link, int] = {}

    def run(self) -> SpaceTime:
        silent = unheard_steps(self.trace.records)
        for index, record in enumerate(self.trace.records):
            node = self.states.get(record.node)
            if node is None:
                raise UsageError(f"step {index + 1}: unknown node {record.node}")
            try:
                event = record.event
                before = node.actor
                effects = self._replay_step(node, event, record.digest, record.line)
            except UsageError as error:
                raise UsageError(f"step {index + 1}, {record.node}: {error}") from error

            crashed = isinstance(event, Crash)
            if crashed and self.starts[record.node]:
                node.actor = self.starts[record.node].pop(0)
            if effects and index in silent:  # a crash came before anything left the node
                effects = tuple(e for e in effects if type(unwrapped(e)) not in LEAVING)
            self._add_step(record, before, node.actor, effects)

        names = {lane: name for name, lane in self.lanes.items()}
        return SpaceTime(
            self.trace.header,
            tuple(names[lane] for lane in sorted(names)),
            self.inside,
            tuple(self.steps),
            tuple(self.messages),
            self.trace.notes,
            self.notation,
            knows_losses=self.trace.header.executor != "runtime",  # a sender cannot see a loss
        )

    def _replay_step(
        self, node: NodeState, event: TraceEvent, recorded_digest: str, line: str
    ) -> tuple[Effect, ...] | None:
        """Replay a step, and return its effects, or None if it raises an error as recorded."""
        if isinstance(event, Crash):
            effects = () if event.during is None else node.step(event.during)
            node.crash(event)
            return until_send(effects, event.sent)
        try:
            effects = node.step(event)
        except UsageError:
            raise
        except Exception:
            if " raised " not in line:
                raise
            return None
        if digest(effects) != recorded_digest:
            raise UsageError("the step's effects differ from those recorded")
        return effects

    def _add_step(
        self, record: Record, before: Actor, after: Actor, effects: tuple[Effect, ...] | None
    ) -> None:
        event = record.event
        title = record.line if effects is None else headline(event, record.node, self.show)
        changed = () if isinstance(event, Crash) else tuple(changes(before, after, self.show))

        lane = self.lanes[record.node]
        taken = handled(event)
        role = role_of(taken, record.node)
        arrival = arrival_of(taken, record.node)
        received = None if arrival is None else self._receive(arrival, record.cause)

        sent = []
        losses = list(record.lost)
        for src, effect in by_role(role, effects or ()):
            if isinstance(effect, Send):
                lost = bool(losses) and message_digest(effect.to, effect.msg) in losses
                if lost:
                    losses.remove(message_digest(effect.to, effect.msg))
                sent.append(self._send((src, effect.to, effect.msg), lane, lost))

        step = Step(
            at_us=record.at_us,
            node=lane,
            role=role,
            event=event,
            title=title,
            changes=changed,
            effects=effects or (),
            received=received,
            sent=tuple(sent),
            before=before,
            after=after,
            failed=effects is None,
            show=self.show,
        )

        if self.notation is not None:
            step.name_digests()
        self.steps.append(step)

    def _send(self, link: Link, lane: int, lost: bool) -> int:
        number = len(self.messages)
        self.waiting.setdefault(link, []).append(number)
        self.latest[link] = number
        self.messages.append(Sent(*link, lane, self._lane(link[1]), len(self.steps), lost=lost))
        return number

    def _receive(self, link: Link, cause: int | None) -> int:
        """Record that the current step receives a message, and return the index of the message."""
        here = len(self.steps)
        number = self._pop_waiting(link, cause)
        if number is not None:
            arrived = msgspec.structs.replace(self.messages[number], received=here)
            self.messages[number] = arrived
            return number

        number = len(self.messages)
        first = self._sent_by_step(link, cause)
        if first is None:
            first = self.latest.get(link)
        if first is not None:
            again = msgspec.structs.replace(self.messages[first], received=here, again=True)
        else:
            again = Sent(*link, self._lane(link[0]), self._lane(link[1]), None, here)
        self.messages.append(again)
        return number

    def _pop_waiting(self, link: Link, cause: int | None) -> int | None:
        """Remove a message from those that have not arrived yet, and return its index, if any."""
        waiting = self.waiting.get(link, [])
        if cause is not None:
            number = next((n for n in waiting if self.messages[n].sent == cause), None)
            if number is not None:
                waiting.remove(number)
            if number is not None or self._sent_by_step(link, cause) is not None:
                return number

        if not waiting:
            return None
        last = len(waiting) - 1
        while last and self._sent_at(waiting[last - 1]) == self._sent_at(waiting[last]):
            last -= 1  # sent at the same time, so assume that they arrived in order
        return waiting.pop(last)

    def _sent_by_step(self, link: Link, cause: int | None) -> int | None:
        """Return a message that step `cause` sent on that link, and that has arrived before."""
        if cause is None or cause >= len(self.steps):
            return None
        messages = ((n, self.messages[n]) for n in self.steps[cause].sent)
        return next((n for n, m in messages if (m.src, m.to, m.msg) == link), None)

    def _sent_at(self, number: int) -> int:
        sent = self.messages[number].sent
        assert sent is not None  # a waiting message was sent in the trace
        return self.steps[sent].at_us if sent < len(self.steps) else -1

    def _lane(self, role: NodeId) -> int:
        """Return the lane of a role.

        Roles outside the trace get their own lanes, up to OUTSIDE_MAX.
        """
        lane = self.hosts.get(role)
        if lane is None:
            crowded = len(self.lanes) >= self.inside + OUTSIDE_MAX and role not in self.lanes
            name = OUTSIDE if crowded else str(role)  # by mistake it may be None, or an actor
            lane = self.lanes.setdefault(name, len(self.lanes))
        return lane


OUTSIDE_MAX = 8
