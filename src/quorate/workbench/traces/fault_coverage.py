"""Finds out from a trace which faults happened in which states of the protocol.

A state is a short description of a role: the fields that differ from their initial values, with the
value if it is a flag or an enum. A lost message counts for the state of its sender just after the
send. A message that is late or repeated counts for the state of its receiver on arrival.
"""

from __future__ import annotations

import enum
from collections import Counter, deque
from collections.abc import Iterator

from quorate.kernel import (
    Actor,
    Crash,
    Effect,
    NodeId,
    NodeState,
    Note,
    Record,
    Send,
    Trace,
    World,
    by_role,
    roles_of,
    until_send,
)
from quorate.workbench.traces.crash_effects import unheard_steps
from quorate.workbench.traces.step_descriptions import arrival_of

FAULTS = (
    "crash",
    "crash within a step",
    "forced write lost",
    "unforced write lost",
    "pause",
    "cut off",
    "message lost",
    "message again",
    "message overtaken",
)
"""The kinds of faults, in the order in which they are shown."""

Pair = tuple[str, str, str]
"""A class of role, its state, and a fault, or SEEN."""
SEEN = ""
"""In place of a fault: the state occurred."""


def state_of(role: Actor, initial: Actor) -> str:
    """Describe the state of a role."""
    parts = []
    for name in role.__struct_fields__:
        value = getattr(role, name)
        if value == getattr(initial, name):
            continue
        if isinstance(value, enum.Enum):
            parts.append(f"{name} {value.value}")
        elif isinstance(value, bool):
            parts.append(name if value else f"not {name}")
        else:
            parts.append(name)
    return ", ".join(parts) or "as at boot"


def pairs_of(trace: Trace, world: World) -> Counter[Pair]:
    """How often each pair occurred in a run of a world.

    A message counts as lost if no step received it by the end of the run. Adversaries have no
    state; only the messages that they send count.
    """
    return _PairCounter(trace, world).pairs


class _PairCounter:
    def __init__(self, trace: Trace, world: World) -> None:
        self.pairs: Counter[Pair] = Counter()
        hosts = world.hosts()
        correct = set(range(len(world.processes))) - {hosts[name] for name in world.byzantine}
        self._nodes = {
            world.processes[i].me: NodeState(world.processes[i]) for i in sorted(correct)
        }
        self._hosts = {role for role, i in hosts.items() if i in correct}
        # By step, receiver and message: the sender's class and its state after the send.
        self._sent: dict[tuple[int, NodeId, object], tuple[str, str]] = {}
        self._delivered: set[tuple[int, NodeId, object]] = set()
        self._latest: dict[tuple[NodeId, NodeId], int] = {}
        self._run(trace)

    def _run(self, trace: Trace) -> None:
        silent = unheard_steps(trace.records)
        notes = deque(note for note in trace.notes if note.fault)
        for index, record in enumerate(trace.records):
            while notes and notes[0].at_us < record.at_us:
                self._count_fault(notes.popleft())
            if " raised " in record.line:
                return  # a violation, and the end of the run
            if record.node in self._nodes:
                self._take(index, record, index not in silent)
        for note in notes:
            self._count_fault(note)
        for key in self._sent.keys() - self._delivered:
            self.pairs[*self._sent[key], "message lost"] += 1

    def _take(self, index: int, record: Record, heard: bool) -> None:
        node = self._nodes[record.node]
        event = record.event
        effects: tuple[Effect, ...] = ()
        if isinstance(event, Crash):
            self._crash(node, event)
            if event.during is not None:
                effects = until_send(node.step(event.during), event.sent)
            node.crash(event)
        else:
            self._receive(node, record)
            effects = node.step(event)
            for where in self._states(node):
                self.pairs[*where, SEEN] += 1
        for role, effect in by_role(node.initial.me, effects if heard else ()):
            if isinstance(effect, Send) and effect.to in self._hosts:
                self._sent[index, effect.to, effect.msg] = self._state_of_role(node, role)

    def _receive(self, node: NodeState, record: Record) -> None:
        """Note the faults of a message that arrives."""
        arrival = arrival_of(record.event, record.node)
        if arrival is None or record.cause is None:
            return
        src, to, msg = arrival
        key = (record.cause, to, msg)
        where = self._state_of_role(node, to)
        if key in self._delivered:
            self.pairs[*where, "message again"] += 1
        self._delivered.add(key)
        link = src, to
        if record.cause < self._latest.get(link, 0):
            self.pairs[*where, "message overtaken"] += 1
        self._latest[link] = max(record.cause, self._latest.get(link, 0))

    def _crash(self, node: NodeState, event: Crash) -> None:
        for where in self._states(node):
            self.pairs[*where, "crash" if event.during is None else "crash within a step"] += 1
            if event.undone:
                self.pairs[*where, "forced write lost"] += 1
            if event.forgets:
                self.pairs[*where, "unforced write lost"] += 1

    def _count_fault(self, note: Note) -> None:
        for node in note.nodes:
            for where in self._states(self._nodes[node]) if node in self._nodes else ():
                self.pairs[*where, note.fault] += 1

    def _states(self, node: NodeState) -> Iterator[tuple[str, str]]:
        for role, initial in zip(roles_of(node.actor), roles_of(node.initial), strict=True):
            yield type(initial).__name__, state_of(role, initial)

    def _state_of_role(self, node: NodeState, name: NodeId) -> tuple[str, str]:
        """The class and the state of a role on a node."""
        pairs = zip(roles_of(node.actor), roles_of(node.initial), strict=True)
        return next(
            (type(initial).__name__, state_of(role, initial))
            for role, initial in pairs
            if initial.me == name
        )
