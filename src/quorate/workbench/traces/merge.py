"""Merges the recordings of real nodes into one run, and checks each step against the actors.

An actor's state and the event determine its next step. So a recording can be followed step by step:
each step must have been possible, and must have had the recorded effects.
"""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise
from typing import NamedTuple

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, Crash, NodeId, Record, Send, Start, Trace
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.kernel.node_state import LEAVING, NodeState, by_role
from quorate.kernel.process import roles_of
from quorate.kernel.trace import digest
from quorate.workbench.traces.step_descriptions import Link, arrival_of, describe, role_of


class Departure(NamedTuple):
    """The first recorded step that the protocol's actors could not have taken.

    Attributes:
        recording: The index of the recording that contains the step.
        step: The index of the step in that recording.
        why: The reason why the step is impossible.
    """

    recording: int
    step: int
    why: str


class Merged(NamedTuple):
    """The result of merging the recordings of several nodes into one trace.

    If a recorded step is impossible for its actor, the trace ends there, and `departure` identifies
    the step.
    """

    trace: Trace
    departure: Departure | None


class _Impossible(Exception):
    """The actors do not allow a recorded step; the message says why."""


class _Recording:
    """A node's recording, and how far it has been followed.

    `previous` is the preceding recording of the same node, which ended with a crash or a stop.
    """

    def __init__(self, number: int, initial: Actor, trace: Trace, first_us: int) -> None:
        self.number = number
        self.node = NodeState(initial)
        self.records = trace.records
        self.offset_us = _began_us(trace) - first_us
        first = core(trace.records[0].event) if trace.records else None
        self.has_first_start = isinstance(first, Start) and not first.recovered
        self.next = 0
        self.previous: _Recording | None = None

    @property
    def is_finished(self) -> bool:
        return self.next == len(self.records)

    @property
    def is_running(self) -> bool:
        """Whether this recording has steps left, and the node's earlier recordings are finished."""
        return not self.is_finished and (self.previous is None or self.previous.is_finished)

    @property
    def at_us(self) -> int:
        return self.offset_us + self.records[self.next].at_us

    def covers(self, at_us: int) -> bool:
        """Return whether everything that the node sent until `at_us` must be in the recording.

        This is so if the recording begins with the node's first start and continues past that time.
        The last steps of a killed process may be missing. A node without durable state may have run
        before without knowing it.
        """
        return self.has_first_start and 0 <= at_us - self.offset_us <= self.records[-1].at_us

    def awaits(self) -> Link | None:
        """Return the message that the next step receives, if any."""
        record = self.records[self.next]
        return arrival_of(record.event, record.node)

    def take(self) -> list[Link]:
        """Replay the next step, and return the messages that it sent.

        Raises _Impossible if the actor does not allow the step.
        """
        record = self.records[self.next]
        event = core(record.event)
        role = role_of(record.event, record.node)
        if isinstance(event, Start) != (self.next == 0) or isinstance(event, Crash):
            raise _Impossible("a recording must contain exactly one start, as its first event")
        if not self.node.use(role, event):
            raise _Impossible(f"the node was not waiting for {brief(event)}")

        try:
            effects = self.node.step(record.event)  # type: ignore[arg-type]
        except Exception as error:
            raise _Impossible(f"the handler raised {error!r}") from error
        if digest(effects) != record.digest:
            raise _Impossible("the step's effects differ from those recorded")
        self.next += 1

        sent = []
        for src, effect in by_role(role, effects):
            if isinstance(effect, Send):
                sent.append((src, effect.to, effect.msg))
            elif not isinstance(effect, LEAVING):
                self.node.perform(src, effect)
        return sent


def merge(recordings: Sequence[tuple[Actor, Trace]]) -> Merged:
    """Merge the recordings of several nodes into one trace.

    Each recording is paired with the state that its node had when the recording began.

    Steps are ordered by the nodes' clocks. Because these clocks disagree, a step is moved after the
    one that sent its message if necessary. Times count from the start of the first node. Messages
    from nodes that were not recorded, or from before a restart, are accepted as they are.

    Several recordings of one node are its successive starts, and a crash is put between them.
    Raises UsageError if two of them began at the same time.
    """
    if not recordings:
        raise UsageError("at least one recording is required")

    first_us = min(_began_us(trace) for _, trace in recordings)
    parts = [
        _Recording(i, initial, trace, first_us) for i, (initial, trace) in enumerate(recordings)
    ]
    _chain_restarts(parts)
    hosts = {role.me: part for part in parts for role in roles_of(part.node.actor)}

    sent: defaultdict[Link, int] = defaultdict(int)
    merged: list[Record] = []
    departure = None
    while waiting := [part for part in parts if part.is_running]:
        hosts |= {role.me: part for part in waiting for role in roles_of(part.node.initial)}
        ready = [part for part in waiting if _is_enabled(part, hosts, sent)]
        ready = ready or [part for part in waiting if _may_be_unrecorded(part, hosts, sent)]
        if not ready:
            departure = _unsent_message(waiting, hosts)
            break

        part = min(ready, key=lambda candidate: candidate.at_us)
        link = part.awaits()
        at_us = part.at_us
        record = part.records[part.next]
        try:
            messages = part.take()
        except _Impossible as error:
            departure = Departure(part.number, part.next, str(error))
            break

        if link is not None and sent.get(link):
            sent[link] -= 1
        for message in messages:
            sent[message] += 1

        at_us = max(at_us, merged[-1].at_us if merged else 0)
        if part.previous is not None and part.next == 1:
            actor = part.previous.node.actor
            line = describe(actor, Crash(), actor, ())
            merged.append(Record(at_us, record.node, Crash(), digest(()), line))
        merged.append(msgspec.structs.replace(record, at_us=at_us))

    header = msgspec.structs.replace(recordings[0][1].header, settings={"nodes": len(parts)})
    return Merged(Trace(header, tuple(merged)), departure)


def _unsent_message(waiting: list[_Recording], hosts: dict[NodeId, _Recording]) -> Departure:
    """Return the step that is to blame when every recording waits for a message.

    This follows each recording to its end, so the recordings cannot be used afterwards.
    """
    # One wrong step soon blocks the other nodes, which wait for the messages that follow it. The
    # clocks cannot tell which step came first, because they disagree. So a step is blamed last if
    # its message is sent later, and next to last if its sender's later steps are unknown.
    steps = [(part.at_us, part, part.next, part.awaits()) for part in waiting]
    sent_later = set[Link]()
    for part in waiting:
        with suppress(_Impossible):
            while not part.is_finished:
                sent_later.update(part.take())

    *_, departure = min(
        (
            link in sent_later,
            link is not None and not hosts[link[0]].is_finished,
            at_us,
            Departure(part.number, step, f"the message to {part.node.initial.me} was never sent"),
        )
        for at_us, part, step, link in steps
    )
    return departure


def _chain_restarts(parts: list[_Recording]) -> None:
    """Link each recording to the one of the same node that began before it."""
    recorded = [part for part in parts if part.records]
    recorded.sort(key=lambda part: (part.node.initial.me, part.offset_us))
    for earlier, later in pairwise(recorded):
        name = later.node.initial.me
        if earlier.node.initial.me != name:
            continue
        if earlier.offset_us == later.offset_us:
            raise UsageError(
                f"duplicate recording of {name}: two files have the same start time; pass each "
                "file only once"
            )
        later.previous = earlier
        later.has_first_start = False  # even without durable state, the node has run before


def starts_of(recordings: Sequence[tuple[Actor, Trace]]) -> list[Actor]:
    """Return the state of each node at each of its starts, in order, for `build_diagram`."""
    names = [initial.me for initial, _ in recordings]
    recorded = {initial.me for initial, trace in recordings if trace.records}
    kept = [
        recording
        for recording in recordings
        if recording[1].records or recording[0].me not in recorded
    ]
    kept.sort(key=lambda recording: (names.index(recording[0].me), _began_us(recording[1])))
    return [initial for initial, _ in kept]


def _is_enabled(part: _Recording, hosts: dict[NodeId, _Recording], sent: dict[Link, int]) -> bool:
    """Return whether a recording's next step can be replayed without waiting for another node.

    This is so if the step receives no message, or if its message has been sent. A message also
    needs no recorded send if its sender was not recorded, or may have sent it before a restart. A
    message from the node itself may come from the program that runs the node.
    """
    link = part.awaits()
    if link is None or sent.get(link, 0) > 0:
        return True
    sender = hosts.get(link[0], part)
    return sender is part or (not sender.has_first_start and part.at_us < sender.offset_us)


def _may_be_unrecorded(
    part: _Recording, hosts: dict[NodeId, _Recording], sent: dict[Link, int]
) -> bool:
    """Return whether the next step may receive a message that no recorded step had just sent.

    The message may be a duplicate, or its sender's recording may be incomplete.
    """
    link = part.awaits()
    return link is None or link in sent or not hosts[link[0]].covers(part.at_us)


def _began_us(trace: Trace) -> int:
    began: int = trace.header.settings.get("began_us", 0)
    return began
