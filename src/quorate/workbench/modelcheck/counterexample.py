"""Converts the path to a state into the records of a trace."""

from collections.abc import Iterator
from typing import Any

from quorate.kernel import Event, Message, NodeId, Receive, Record, Timeout, TraceEvent
from quorate.kernel.process import address
from quorate.kernel.trace import digest
from quorate.workbench.lint.introspection import error_location
from quorate.workbench.modelcheck.local_state import LocalState
from quorate.workbench.modelcheck.state_vector import Path
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.traces.step_descriptions import arrival_of, describe, handled


def records_of_path(model: Model, path: Path) -> tuple[Record, ...]:
    """Execute the events of a path from the initial states, and return a record of each step."""
    here = [LocalState(initial) for initial in model.initials]
    records: list[Record] = []
    for process, trace_event in _with_byzantine_sends(model, path):
        me = model.initials[process].me
        before = here[process]
        after, effects, _ = model.apply(process, before, trace_event)
        line = describe(before.actor, trace_event, after.actor, effects)
        if after.failure:
            line += f" | raised {after.failure}{_failure_location(before, trace_event)}"
        records.append(Record(len(records), me, trace_event, digest(effects), line))
        here[process] = after
    return tuple(records)


def with_losses(model: Model, records: tuple[Record, ...], loop: int | None) -> tuple[Record, ...]:
    """Mark the lost messages in a run that repeats from step `loop`, or ends if that is None.

    A message counts as lost if it is not sent again in the loop, and if its arrival would still
    have an effect. A fair run over reliable links would have had to deliver such a message.
    """
    processes = {initial.me: process for process, initial in enumerate(model.initials)}
    here = [LocalState(initial) for initial in model.initials]
    sends = []
    for record in records:
        process = processes[record.node]
        here[process], _, sent = model.apply(process, here[process], record.event)
        sends.append(sent)

    repeated = set() if loop is None else {envelope for sent in sends[loop:] for envelope in sent}
    marked = list(records)
    for index, sent in enumerate(sends):
        for src, to, msg in sent:
            if (src, to, msg) not in repeated and to in model.hosts:
                process = model.hosts[to]
                event = address(model.initials[process], to, Receive(src, msg))
                after, _, responses = model.apply(process, here[process], event)
                if after != here[process] or responses:
                    marked[index] = marked[index].losing(to, msg)
    return tuple(marked)


def _failure_location(before: LocalState, event: Any) -> str:
    """Return the line of code at which a handler fails."""
    try:
        before.actor.step(event)
    except Exception as error:
        return error_location(error)
    return ""


def _with_byzantine_sends(model: Model, path: Path) -> Iterator[tuple[int, TraceEvent]]:
    """Yield each event of `path` with its process, and insert the sends of Byzantine nodes.

    The search records only the arrival of a Byzantine message. The step that sends the message is
    inserted just before that arrival.
    """
    for process, trace_events in path:
        for trace_event in trace_events:
            arrival = arrival_of(handled(trace_event), model.initials[process].me)
            if arrival is not None:
                yield from _byzantine_send(model, *arrival)
            yield process, trace_event


def _byzantine_send(
    model: Model, src: NodeId, to: NodeId, msg: Message
) -> Iterator[tuple[int, Event]]:
    """Yield the step in which a Byzantine node sends this message, if the message is a lie."""
    universe = model.world.byzantine.get(src, ())
    if (to, msg) in universe:
        traitor = model.world.hosts()[src]
        timer = Timeout(str(universe.index((to, msg))))
        yield traitor, address(model.initials[traitor], src, timer)
