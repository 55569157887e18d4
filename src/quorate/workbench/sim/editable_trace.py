"""Causal traces, which can be edited because each arrival names the send that caused it.

When a step is dropped, the steps that depend on it change or become impossible. The trace can
still be performed: an arrival brings what its cause sends now, and impossible entries are skipped.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Any, NamedTuple

from quorate.kernel import (
    Choice,
    Crash,
    Effect,
    Event,
    NodeId,
    Receive,
    Record,
    Send,
    Start,
    Trace,
    TraceEvent,
    World,
)
from quorate.kernel.events import At, For, core
from quorate.kernel.node_state import NodeState, by_role, forces
from quorate.kernel.process import reads_clock
from quorate.workbench.sim.trace_executor import (
    Envelope,
    ExecutedNode,
    ExecutedStep,
    Execution,
    Impossible,
)
from quorate.workbench.traces.crash_effects import final_crashes, unheard_steps
from quorate.workbench.traces.step_descriptions import arrival_of, handled, role_of

Ref = tuple[int, NodeId, NodeId, str, int]
"""Identifies a message by its origin.

The items are the number of the entry that sent the message, the sender, the receiver, the name of
the message's class, and its index among the messages that agree in all of these.
"""


class CausalEntry(NamedTuple):
    """One event of a causal trace.

    If the event is the arrival of a message, `cause` is the origin of that message. `heard` says
    whether the sends and outputs of the step left the node. `final` marks a crash after which the
    node never restarts.
    """

    number: int
    at_us: int
    node: NodeId
    event: TraceEvent
    cause: Ref | None
    heard: bool = True
    final: bool = False


CausalTrace = tuple[CausalEntry, ...]


class CausalRun:
    """Executes a causal trace, and skips the entries that have become impossible.

    Attributes:
        entries: The entries that were executed.
        steps: The result of each of those entries.
        refs: All messages that were sent, by their origin.
    """

    def __init__(self, world: World) -> None:
        self.execution = Execution(world)
        self.entries: list[CausalEntry] = []
        self.steps: list[ExecutedStep] = []
        self.refs: dict[Ref, Envelope] = {}
        self._latest: dict[tuple[NodeId, NodeId, str], Envelope] = {}
        self._silent: Counter[NodeId] = Counter()  # a node's latest steps without visible effects
        self._forced: Counter[NodeId] = Counter()  # how many of them had forced writes

    def take(self, entry: CausalEntry) -> None:
        """Perform an entry, adapted to the current state, if that is possible."""
        node = entry.node
        process = self.execution.processes.get(entry.node)
        event = None if process is None else self._adapted_event(entry, process)
        if event is None:
            return

        if entry.final:
            self.execution.gone.add(node)
        try:
            step = self.execution.happen(node, event, entry.heard)
        except Impossible:
            return

        self.entries.append(entry)
        self.steps.append(step)
        if isinstance(event, Crash) or entry.heard:
            self._silent[node] = 0
            self._forced[node] = 0
        else:
            self._silent[node] += 1
            self._forced[node] += forces(step.effects)

        for ref, envelope in refs_of(entry.number, node, step.left).items():
            self.refs[ref] = envelope
            self._latest[ref[1:4]] = envelope

    def _adapted_event(self, entry: CausalEntry, process: ExecutedNode) -> TraceEvent | None:
        """Return the event of an entry, adapted to the current state; None if it is impossible."""
        event = entry.event
        if isinstance(event, Crash):
            return self._adapted_crash(entry, event, process)
        inner = core(event)
        if isinstance(inner, Start):
            return _rewrapped(event, Start(process.started))
        if isinstance(inner, Choice):
            role = role_of(event, entry.node)
            options = process.choices.get((role, inner.key), ())
            return event if inner.value in options else None
        return self._adapted_arrival(entry, event)

    def _adapted_crash(
        self, entry: CausalEntry, crash: Crash, process: ExecutedNode
    ) -> Crash | None:
        during = None if crash.during is None else self._adapted_arrival(entry, crash.during)
        if during is None and crash.during is not None:
            return None
        undone = min(crash.undone, self._forced[entry.node])
        try:
            losable = _losable(process, undone, during)
        except Exception:  # the step that the crash cuts short is no longer possible
            return None
        forgets = min(crash.forgets, losable)
        unheard = self._silent[entry.node]
        return Crash(during, crash.sent, forgets, undone, unheard)

    def _adapted_arrival(self, entry: CausalEntry, event: Event) -> Event | None:
        """Return the arrival `event`, updated to carry the message that its sender now sends.

        Editing the trace may have removed that send. The original message is then used if another
        step has sent it, or else the latest message of the same type on the same link. Returns None
        if there is no such message.
        """
        asked = arrival_of(event, entry.node)
        if asked is None or entry.cause is None:
            return event
        found = self.refs.get(entry.cause)
        if found is None:
            found = asked if asked in self.execution.sent else self._latest.get(entry.cause[1:4])
        return None if found is None else _rewrapped(event, Receive(found[0], found[2]))


def refs_of(number: int, me: NodeId, left: Sequence[Effect]) -> dict[Ref, Envelope]:
    """Return the messages among the effects `left`, each under a key that identifies its send.

    A key holds the entry's `number`, the sender, the receiver, the message type, and a counter that
    distinguishes otherwise equal keys.
    """
    found: dict[Ref, Envelope] = {}
    count: Counter[tuple[NodeId, NodeId, str]] = Counter()
    for role, effect in by_role(me, left):
        if isinstance(effect, Send):
            key = (role, effect.to, type(effect.msg).__name__)
            found[(number, *key, count[key])] = (role, effect.to, effect.msg)
            count[key] += 1
    return found


def causal_trace_of(world: World, trace: Trace) -> CausalTrace:
    """Convert a trace to an editable form, in which each arrival names the send that caused it.

    Raises Impossible if the trace could not have happened.
    """
    execution = Execution(world)
    silent = unheard_steps(trace.records)
    stops = final_crashes(trace.records)
    waiting: dict[Envelope, list[Ref]] = {}  # the origins of equal messages
    latest: dict[Envelope, Ref] = {}
    entries: list[CausalEntry] = []

    for number, record in enumerate(trace.records):
        heard = number not in silent
        envelope = arrival_of(handled(record.event), record.node)
        cause: Ref | None = None
        if envelope is not None:
            cause = _origin(record, waiting.get(envelope, []), latest.get(envelope))
        entry = CausalEntry(number, record.at_us, record.node, record.event, cause, heard)
        entries.append(entry._replace(final=number in stops))
        step = execution.happen(record.node, record.event, heard)
        for ref, message in refs_of(number, record.node, step.left).items():
            waiting.setdefault(message, []).append(ref)
            latest[message] = ref
    return tuple(entries)


def _origin(record: Record, waiting: list[Ref], latest: Ref | None) -> Ref:
    """Decide which of several equal messages `record` receives, and remove it from `waiting`.

    The message from the step that the record names as its cause is preferred, then the oldest
    waiting message, and then `latest`. Raises Impossible if the message was never sent.
    """
    if latest is None:
        raise Impossible("the received message was never sent")
    named = next((ref for ref in waiting if ref[0] == record.cause), None)
    found = named or (waiting[0] if waiting else latest)
    if found in waiting:
        waiting.remove(found)
    return found


def perform(world: World, entries: Sequence[CausalEntry], violates: str) -> CausalRun:
    """Execute `entries` until the property named `violates` is violated, and return the run.

    Entries that have become impossible are skipped.
    """
    run = CausalRun(world)
    for entry in _with_heard_steps_restored(entries):
        run.take(entry)
        if violates in map(violation_kind, run.execution.monitor.broken):
            break
    return run


def _with_heard_steps_restored(entries: Sequence[CausalEntry]) -> list[CausalEntry]:
    """Restore the sends and outputs of steps that lost them to a crash that has been removed.

    Returns the entries with `heard` set for those steps. A step keeps `heard=False` only if its
    node crashes before its next step with `heard=True`.
    """
    crashing: set[NodeId] = set()
    found = []
    for entry in reversed(entries):
        if isinstance(entry.event, Crash):
            crashing.add(entry.node)
        elif entry.heard or entry.node not in crashing:
            crashing.discard(entry.node)
            entry = entry._replace(heard=True)
        found.append(entry)
    return found[::-1]


def violation_kind(name: str) -> str:
    """Return a violation's name without its details, so that equal kinds have equal names."""
    return name.partition(" (")[0]


def recorded(
    performed: CausalRun, timed: bool, lost: frozenset[Ref] = frozenset()
) -> tuple[Record, ...]:
    """Convert an executed causal trace to records, and mark the messages in `lost` as lost.

    If `timed` is false, each record has its step number in place of a time.
    """
    index = {entry.number: number for number, entry in enumerate(performed.entries)}
    records: list[Record] = []
    for entry, step in zip(performed.entries, performed.steps, strict=True):
        cause = index.get(entry.cause[0]) if entry.cause else None
        records.append(step.record(entry.at_us if timed else len(records), cause))
    for ref in sorted(lost & performed.refs.keys()):
        _, to, msg = performed.refs[ref]
        records[index[ref[0]]] = records[index[ref[0]]].losing(to, msg)
    return tuple(records)


def is_timed(world: World) -> bool:
    """Return whether any actor of a world reads a clock."""
    return any(map(reads_clock, world.processes))


def _losable(node: NodeState, undone: int, during: Event | None) -> int:
    """Count the unforced writes that a crash can lose, including those of an interrupted step."""
    if undone or during is None:
        return node.losable(undone)
    trial = NodeState(node.initial)
    trial.actor = node.actor
    trial.unforced = node.unforced
    trial.step(during)
    return trial.losable()


def _rewrapped(event: Any, inner: Event) -> Event:
    """Return `inner` with the same clock reading and role as `event`, if `event` has them."""
    if isinstance(event, At):
        return At(event.at_ms, _rewrapped(event.event, inner))
    if isinstance(event, For):
        return For(event.role, _rewrapped(event.event, inner))
    return inner
