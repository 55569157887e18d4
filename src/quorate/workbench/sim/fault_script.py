"""Scripted runs, which use no randomness: each fault names the step or message that it hits.

Messages take 1 ms, and a given timer of a node takes the same time in every run. So two runs are
the same up to the first fault in which they differ.
"""

from collections import Counter
from collections.abc import Iterable
from heapq import heappop, heappush
from itertools import count

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    CancelTimer,
    Choice,
    Choose,
    Effect,
    Event,
    Header,
    NodeId,
    Receive,
    Record,
    Send,
    SetTimer,
    Start,
    Timeout,
    Timer,
    Trace,
    TraceEvent,
    World,
    events,
)
from quorate.kernel.events import core
from quorate.kernel.node_state import by_role
from quorate.kernel.process import address, unwrapped
from quorate.workbench.sim.editable_trace import is_timed
from quorate.workbench.sim.monitor import Monitor
from quorate.workbench.sim.trace_executor import (
    Envelope,
    ExecutedNode,
    ExecutedStep,
    Execution,
    Impossible,
)
from quorate.workbench.traces.step_descriptions import role_of

DELAY_MS = 1
UNTIL_MS = 60_000
HEADER = Header(protocol="", executor="sim")


class Moment(msgspec.Struct, frozen=True, kw_only=True):
    """The step in which a node handles a given event for the `nth` time.

    `event` is the name of a message class, of a timer or of a choice, or "start".
    """

    node: NodeId
    event: Timer
    nth: int = 1


class Crash(msgspec.Struct, frozen=True, kw_only=True):
    """A crash of a node at a given step. By default, the node crashes right after the step.

    Attributes:
        at: The step.
        sent: If set, the node crashes within the step, after this many sends.
        before: Whether the node crashes just before the step instead.
        restart_ms: How long the node is down. With None, it never restarts.
        loses_disk: Whether the node restarts with an empty disk.
    """

    at: Moment
    sent: int | None = None
    before: bool = False
    restart_ms: int | None = None
    loses_disk: bool = False


class Pause(msgspec.Struct, frozen=True, kw_only=True):
    """A pause of a node after the step `at`.

    Afterwards, the node handles the events that it has missed, in order.
    """

    at: Moment
    pause_ms: int


class Delivery(msgspec.Struct, frozen=True, kw_only=True):
    """A rule that delays, drops or duplicates messages. The first matching rule applies.

    Attributes:
        arrives_ms: The delay of each copy. With (), the message is lost; with (1, 1), it arrives
            twice.
        message: The name of the message class to match, or "" for any.
        src: The sending role to match, or "" for any.
        to: The receiving role to match, or "" for any.
        nth: Which of the matching messages is affected, counted from 1, or 0 for all of them.
        in_order: Whether later messages between the same two roles wait for the affected message.
    """

    arrives_ms: tuple[int, ...]
    message: str = ""
    src: NodeId = ""
    to: NodeId = ""
    nth: int = 0
    in_order: bool = False


class Partition(msgspec.Struct, frozen=True, kw_only=True):
    """A partition between the roles in `side` and all other roles.

    Messages that cross the partition are lost if they are sent between `since_ms` and `until_ms`.
    If `until_ms` is 0, the partition never ends. If `one_way` is true, only the messages from
    `side` are lost.
    """

    side: frozenset[NodeId]
    since_ms: int = 0
    until_ms: int = 0
    one_way: bool = False


class GrowingDelay(msgspec.Struct, frozen=True, kw_only=True):
    """Delays that grow: a message takes 1 ms plus `times` the age of the run when it is sent."""

    times: float


Fault = Crash | Pause | Delivery | Partition | GrowingDelay


class ScriptedRun(msgspec.Struct, frozen=True):
    """The result of a scripted run.

    Attributes:
        trace: The record of every step.
        monitor: The monitor, which knows the outputs and the violated properties.
        changed_ms: The virtual time at which the state of a node last changed.
        steps: Each step that was taken, with the number of messages that it sent.
        messages: For each message that was sent, a `Delivery` that matches only that message.
    """

    trace: Trace
    monitor: Monitor
    changed_ms: int
    steps: tuple[tuple[Moment, int], ...]
    messages: tuple[Delivery, ...]


def run_scripted(
    world: World,
    faults: Iterable[Fault] = (),
    until_ms: int = UNTIL_MS,
    header: Header = HEADER,
) -> ScriptedRun:
    """Run a world with these faults up to a virtual time, or until nothing more can happen.

    Raises UsageError if a role of the world reads a clock, and if a fault never happened, because
    such a run would show nothing.
    """
    if is_timed(world):
        raise UsageError(
            "a fault script requires a world without Timed actors, whose clocks would have to be "
            "random"
        )

    run = _Run(world, tuple(faults))
    run.run(until_ms)
    idle = [fault for fault in run.faults if fault not in run.triggered]
    if idle:
        raise UsageError(f"fault was never triggered: {idle[0]}")

    trace = Trace(header, tuple(run.records))
    return ScriptedRun(
        trace, run.execution.monitor, run.changed_ms, tuple(run.steps), tuple(run.messages)
    )


class _Run:
    """The state of a scripted run.

    Each entry of the heap holds a time in ms, a sequence number, a node, an event, and the index of
    the step that sent the event's message, if any.
    """

    def __init__(self, world: World, faults: tuple[Fault, ...]) -> None:
        self.execution = Execution(world)
        self.faults = faults
        self.triggered: set[Fault] = set()
        self.records: list[Record] = []
        self.steps: list[tuple[Moment, int]] = []
        self.messages: list[Delivery] = []
        self.changed_ms = 0
        self._now_ms = 0
        self._heap: list[tuple[int, int, NodeId, Event, int | None]] = []
        self._number = count().__next__
        self._due: dict[tuple[NodeId, NodeId, Timer], int] = {}  # node, role, timer: its entry
        self._taken: Counter[Moment] = Counter()
        self._match_counts: Counter[Delivery] = Counter()
        self._sent: Counter[tuple[str, NodeId, NodeId]] = Counter()
        self._held_ms: dict[tuple[NodeId, NodeId], int] = {}  # until when a link delivers nothing
        self._paused_until_ms: dict[NodeId, int] = {}

    def run(self, until_ms: int) -> None:
        """Run until a virtual time, or until nothing is left to do."""
        for node in self.execution.processes:
            self._push(0, node, Start())
        while self._heap and self._heap[0][0] <= until_ms:
            at_ms, number, node, event, cause = heappop(self._heap)
            paused_until_ms = self._paused_until_ms.get(node, 0)
            if at_ms < paused_until_ms:
                later = self._push(paused_until_ms, node, event, cause)
                for timer, entry in self._due.items():
                    if entry == number:
                        self._due[timer] = later
                continue

            self._now_ms = at_ms
            if self._is_possible(number, node, event):
                self._take(node, event, cause)
            else:
                self._lose(node, event, cause)

    def _lose(self, node: NodeId, event: Event, cause: int | None) -> None:
        """If `event` is the arrival of a message, mark it as lost in the sending step `cause`."""
        if cause is not None and isinstance(received := core(event), Receive):
            self.records[cause] = self.records[cause].losing(role_of(event, node), received.msg)

    def _push(self, at_ms: int, node: NodeId, event: Event, cause: int | None = None) -> int:
        number = self._number()
        heappush(self._heap, (at_ms, number, node, event, cause))
        return number

    def _is_possible(self, number: int, node: NodeId, event: Event) -> bool:
        inner = core(event)
        process = self.execution.processes[node]
        if isinstance(inner, Timeout):
            timer = (node, role_of(event, node), inner.timer)
            return self._due.get(timer) == number and self._due.pop(timer) == number
        return process.up or isinstance(inner, Start)

    def _take(self, node: NodeId, event: Event, cause: int | None) -> None:
        same = Moment(node=node, event=_event_name(event), nth=0)
        self._taken[same] += 1
        moment = msgspec.structs.replace(same, nth=self._taken[same])
        triggered = [f for f in self.faults if isinstance(f, Crash | Pause) and f.at == moment]
        self.triggered.update(triggered)

        fault = next((fault for fault in triggered if isinstance(fault, Crash)), None)
        if fault is None or (fault.sent is None and not fault.before):
            step = self._happen(node, event, cause)
            sends = sum(isinstance(unwrapped(effect), Send) for effect in step.effects)
            self.steps.append((moment, sends))
        if fault is not None:
            if fault.before:
                self._lose(node, event, cause)
            during = None if fault.before or fault.sent is None else event
            self._crash(
                node, fault, events.Crash(during, fault.sent or 0), cause if during else None
            )

        for pause in triggered:
            if isinstance(pause, Pause):
                self._paused_until_ms[node] = self._now_ms + pause.pause_ms

    def _crash(self, node: NodeId, fault: Crash, crash: events.Crash, cause: int | None) -> None:
        if fault.restart_ms is None:
            self.execution.gone.add(node)
        try:
            self._happen(node, crash, cause)
        except Impossible as error:
            raise UsageError(f"cannot inject fault ({error}): {fault}") from None
        process = self.execution.processes[node]
        self._due = {timer: entry for timer, entry in self._due.items() if timer[0] != node}
        if fault.loses_disk:
            process.actor = process.initial
        if fault.restart_ms is not None:
            self._push(self._now_ms + fault.restart_ms, node, Start(recovered=True))

    def _happen(self, node: NodeId, event: TraceEvent, cause: int | None) -> ExecutedStep:
        step = self.execution.happen(node, event)
        self.records.append(step.record(self._now_ms * 1_000, cause))
        if step.before != step.after:
            self.changed_ms = self._now_ms
        process = self.execution.processes[node]
        for role, effect in by_role(node, step.left):
            self._carry_out(process, role, effect)
        return step

    def _carry_out(self, process: ExecutedNode, role: NodeId, effect: Effect) -> None:
        match effect:
            case Send(to, msg) if to in self.execution.hosts:
                host, event = self.execution.arrival((role, to, msg))
                delays_ms = self._delays((role, to, msg))
                if not delays_ms:
                    self._lose(host.initial.me, event, len(self.records) - 1)
                for after_ms in delays_ms:
                    at_ms = max(self._now_ms + after_ms, self._held_ms.get((role, to), 0))
                    at_ms = self._now_ms if host is process else at_ms
                    self._push(at_ms, host.initial.me, event, len(self.records) - 1)
            case SetTimer(timer, (least, most)):
                # Each node gets its own delay; otherwise two nodes could collide forever.
                names = list(self.execution.processes)
                share = (names.index(process.initial.me) + 1) / (len(names) + 1)
                event = address(process.initial, role, Timeout(timer))
                at_ms = self._now_ms + least + int((most - least) * share)
                self._due[process.initial.me, role, timer] = self._push(
                    at_ms, process.initial.me, event
                )
            case CancelTimer(timer):
                self._due.pop((process.initial.me, role, timer), None)
            case Choose(key, options):
                choice = address(process.initial, role, Choice(key, options[0]))
                self._push(self._now_ms, process.initial.me, choice)
            case _:
                pass

    def _delays(self, envelope: Envelope) -> tuple[int, ...]:
        src, to, msg = envelope
        kind = type(msg).__name__
        self._sent[kind, src, to] += 1
        nth = self._sent[kind, src, to]
        self.messages.append(
            Delivery(arrives_ms=(DELAY_MS,), message=kind, src=src, to=to, nth=nth)
        )

        cuts = [f for f in self.faults if isinstance(f, Partition) and self._is_cut(f, src, to)]
        if cuts:
            self.triggered.update(cuts)
            return ()

        for fault in self.faults:
            if isinstance(fault, Delivery) and _matches(fault, kind, src, to):
                self._match_counts[fault] += 1
                if fault.nth in (0, self._match_counts[fault]):
                    self.triggered.add(fault)
                    if fault.in_order:
                        self._held_ms[src, to] = self._now_ms + max(fault.arrives_ms, default=0)
                    return fault.arrives_ms

        growing = [fault for fault in self.faults if isinstance(fault, GrowingDelay)]
        self.triggered.update(growing)
        return (DELAY_MS + int(self._now_ms * sum(fault.times for fault in growing)),)

    def _is_cut(self, partition: Partition, src: NodeId, to: NodeId) -> bool:
        lasts = partition.since_ms <= self._now_ms < (partition.until_ms or self._now_ms + 1)
        crosses = (src in partition.side) > (to in partition.side) or (
            not partition.one_way and (src in partition.side) < (to in partition.side)
        )
        return lasts and crosses


def _matches(delivery: Delivery, kind: str, src: NodeId, to: NodeId) -> bool:
    return delivery.message in ("", kind) and delivery.src in ("", src) and delivery.to in ("", to)


def _event_name(event: Event) -> Timer:
    """Return the name that a Moment uses for `event`."""
    match core(event):
        case Receive(_, msg):
            return type(msg).__name__
        case Timeout(timer):
            return timer
        case Choice(key, _):
            return key
        case _:
            return "start"
