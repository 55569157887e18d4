"""Converts traces from the model checker and the simulator into moves of the playground."""

from collections.abc import Iterable

import msgspec

from quorate.errors import UsageError
from quorate.kernel import At, Choice, Crash, NodeId, Receive, Record, Timeout, Trace, TraceEvent
from quorate.kernel.events import core
from quorate.kernel.formatting import brief
from quorate.kernel.trace import message_digest
from quorate.workbench.playground.links import EXECUTOR, Playthrough
from quorate.workbench.playground.moves import (
    CrashNode,
    Deliver,
    Drop,
    Duplicate,
    Fire,
    Loss,
    Pick,
    StartNode,
)
from quorate.workbench.playground.session import Session
from quorate.workbench.trace_world import world_of
from quorate.workbench.traces.crash_effects import unheard_steps
from quorate.workbench.traces.step_descriptions import Link, handled, role_of


def run_of(trace: Trace, title: str = "") -> Playthrough:
    """Convert a trace to a run for the playground.

    The run opens at its last move, because the end of a trace shows its result.
    """
    session = Session(world_of(trace.header))
    follow(session, trace.records)
    header = msgspec.structs.replace(
        trace.header, executor=EXECUTOR, seed=None, violated=None, loop=None
    )
    return Playthrough(header, tuple(session.moves), title=title)


def follow(session: Session, records: Iterable[Record]) -> None:
    """Reproduce the steps of a trace by making the corresponding moves in `session`.

    Raises UsageError if one of the moves is impossible.
    """
    steps = tuple(records)
    unheard = unheard_steps(steps)
    crashing = {record.node for record in steps if isinstance(record.event, Crash)}
    for index, record in enumerate(steps):
        event = record.event
        loss = None
        if isinstance(event, Crash):
            loss = Loss(event.sent, event.forgets, event.undone, event.unheard)
            if event.during is None:
                session.make(CrashNode(record.node, loss))
                continue

        event = handled(event)
        at_ms = event.at_ms if isinstance(event, At) else None
        move = _move_for(session, record.node, event)
        first_sent = len(session.messages)
        session.make(
            msgspec.structs.replace(move, at_ms=at_ms, heard=index not in unheard, crash=loss)
        )
        _drop_lost(session, record, first_sent, crashing)


def _drop_lost(session: Session, record: Record, first_sent: int, crashing: set[NodeId]) -> None:
    """Drop the lost messages of a step, which would otherwise appear to be in flight.

    Over reliable links, a message to a node that crashes stays in flight. To drop it would break
    an assumption of the world, although only the crash has caused that loss.
    """
    losses = list(record.lost)
    for number in range(first_sent, len(session.messages) if losses else 0):
        message = session.messages[number]
        digest = message_digest(message.to, message.msg)
        may_drop = session.is_lossy or session.nodes[message.target].initial.me not in crashing
        if digest in losses and number in session.in_flight and may_drop:
            losses.remove(digest)
            session.make(Drop(number))


def _move_for(
    session: Session, node: NodeId, event: TraceEvent
) -> StartNode | Deliver | Fire | Pick:
    role = role_of(event, node)
    match core(event):
        case Receive(src, msg):
            return Deliver(_put_in_flight(session, (src, role, msg)))
        case Timeout(timer):
            return Fire(role, timer)
        case Choice(key, value):
            return Pick(role, key, value)
        case _:
            return StartNode(node)


def _put_in_flight(session: Session, envelope: Link) -> int:
    """Return the number of a copy of the message that is in flight.

    If there is no such copy, a traitor first sends the message, or the network duplicates it.
    """
    for number in session.in_flight:
        if session.envelope(number) == envelope:
            return number

    src, to, msg = envelope
    lies = session.world.byzantine.get(src, ())
    sent = [index for index in range(len(session.messages)) if session.envelope(index) == envelope]
    if (to, msg) in lies:
        session.make(Fire(src, str(lies.index((to, msg)))))
    elif sent:
        session.make(Duplicate(sent[-1]))
    else:
        raise UsageError(f"{to} receives {brief(msg)}, which {src} has not sent")
    return len(session.messages) - 1
