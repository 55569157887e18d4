"""The faults in a trace: crashes, and messages that were lost, late or duplicated."""

from collections.abc import Iterable
from typing import NamedTuple

from quorate.kernel import At, Crash, Event, Kind, NodeId, Start, Trace, World
from quorate.kernel.events import core
from quorate.workbench.sim.editable_trace import (
    CausalEntry,
    CausalTrace,
    Ref,
    causal_trace_of,
    perform,
    violation_kind,
)


class Sent(NamedTuple):
    """A message from one process to another: when it was sent, and when it arrived each time."""

    ref: Ref
    source: NodeId
    target: NodeId
    kind: str
    step: int
    arrivals: tuple[int, ...]


def faults_in(world: World, trace: Trace) -> tuple[str, ...]:
    """List the crashes, partitions, drops, delays and duplicates in a trace.

    A message counts as lost if its receiver went on without it, and if the violation would not have
    happened had the message arrived before the receiver's next step.

    Args:
        world: The world in which the trace was recorded.
        trace: The trace, usually a shrunk one.

    Returns:
        A line of text for each fault. Steps are numbered from 1.
    """
    entries = causal_trace_of(world, trace)
    sent = _sent(world, entries)
    missed = [
        message
        for message in _undelivered(entries, sent)
        if _needs_loss(world, trace, entries, message)
    ]
    return (*_crashes(entries), *_dropped(missed, sent), *_delayed(sent), *_duplicated(sent))


def _sent(world: World, entries: CausalTrace) -> list[Sent]:
    arrivals: dict[Ref, list[int]] = {}
    for step, entry in enumerate(entries, start=1):
        if entry.cause is not None:
            arrivals.setdefault(entry.cause, []).append(step)
    hosts = {role: world.processes[index].me for role, index in world.hosts().items()}
    return [
        Sent(ref, hosts[ref[1]], hosts[ref[2]], ref[3], ref[0] + 1, tuple(arrivals.get(ref, ())))
        for ref in perform(world, entries, "").refs
        if ref[2] in hosts and hosts[ref[1]] != hosts[ref[2]]
    ]


def _crashes(entries: CausalTrace) -> Iterable[str]:
    for step, entry in enumerate(entries, start=1):
        event = entry.event
        if not isinstance(event, Crash):
            continue
        later = (
            number
            for number, other in enumerate(entries[step:], start=step + 1)
            if other.node == entry.node and isinstance(core(other.event), Start)
        )
        back = next(later, None)
        lost = event.forgets + event.undone
        yield (
            f"step {step}: {entry.node} crashes"
            + (f" in mid-step, after {event.sent} sends" if event.during is not None else "")
            + (f", {lost} writes lost" if lost else "")
            + (f", and restarts at step {back}" if back else ", and stays down")
        )


def _undelivered(entries: CausalTrace, sent: list[Sent]) -> list[Sent]:
    last = {entry.node: step for step, entry in enumerate(entries, start=1)}
    return [
        message
        for message in sent
        if not message.arrivals and last.get(message.target, 0) > message.step
    ]


def _needs_loss(world: World, trace: Trace, entries: CausalTrace, lost: Sent) -> bool:
    """Return whether the violation disappears if the message `lost` arrives after all.

    For an Eventually property the result is always True, because the shrinker has already tried to
    deliver each lost message.
    """
    kinds = {prop.name: prop.kind for prop in world.properties}
    name = trace.header.violated or ""
    if not name or kinds.get(name) is Kind.EVENTUALLY:
        return True

    performed = perform(world, entries[: lost.step], "")
    node, event = performed.execution.arrival(performed.refs[lost.ref])
    later = range(lost.step, len(entries))
    at = next(i for i in later if entries[i].node == lost.target)
    event = _with_clock_reading(event, lost.target, (*entries[at:], *reversed(entries[:at])))
    arrival = CausalEntry(len(entries), entries[at].at_us, node.initial.me, event, lost.ref)

    again = perform(world, (*entries[:at], arrival, *entries[at:]), violation_kind(name))
    if kinds.get(name) is Kind.AT_REST and again.execution.at_rest():
        again.execution.monitor.check_at_rest()
    return violation_kind(name) not in map(violation_kind, again.execution.monitor.broken)


def _with_clock_reading(event: Event, node: NodeId, near: CausalTrace) -> Event:
    """Add the nearest known reading of the node's clock to `event`, if the node has a clock."""
    events = (entry.event for entry in near if entry.node == node)
    known = next((timed.at_ms for timed in events if isinstance(timed, At)), None)
    return event if known is None else At(known, event)


def _dropped(missed: list[Sent], sent: list[Sent]) -> Iterable[str]:
    """Describe the links that delivered nothing, and then the other messages that were lost."""
    links = {(message.source, message.target) for message in sent if message.arrivals}
    cut: dict[NodeId, set[NodeId]] = {}
    for message in missed:
        if (message.source, message.target) not in links:
            cut.setdefault(message.source, set()).add(message.target)
    for source, targets in sorted(cut.items()):
        yield f"no message gets from {source} to {' or '.join(sorted(targets))}"
    for message in missed:
        if (message.source, message.target) in links:
            yield (
                f"step {message.step}: {message.kind} "
                f"from {message.source} to {message.target} is lost"
            )


def _delayed(sent: list[Sent]) -> Iterable[str]:
    """Describe each message that was overtaken on its link by a message from a later step."""
    newest: dict[tuple[NodeId, NodeId], int] = {}  # for each link, the latest step heard of so far
    late: set[Ref] = set()
    arrived = [message for message in sent if message.arrivals]
    for message in sorted(arrived, key=lambda message: (message.arrivals[0], message.step)):
        link = message.source, message.target
        newest[link] = max(newest.get(link, 0), message.step)
        if newest[link] > message.step:
            late.add(message.ref)
    for message in arrived:
        if message.ref in late:
            what = f"{message.kind} from {message.source} to {message.target}"
            yield f"step {message.step}: {what} is late: it arrives at step {message.arrivals[0]}"


def _duplicated(sent: list[Sent]) -> Iterable[str]:
    for message in sent:
        for again in message.arrivals[1:]:
            what = f"{message.kind} from {message.source} to {message.target}"
            yield f"step {message.step}: {what} arrives again at step {again}"
