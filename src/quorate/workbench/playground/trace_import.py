"""Converts traces from the model checker and the simulator into moves of the playground."""

from collections.abc import Iterable

from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.kernel import (
    At,
    Choice,
    Crash,
    Header,
    Kind,
    Network,
    NodeId,
    Receive,
    Record,
    Timeout,
    Trace,
    TraceEvent,
)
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
from quorate.workbench.playground.session import MOVES_MAX, RunTooLong, Session, TooLarge
from quorate.workbench.trace_world import as_checked, world_of
from quorate.workbench.traces.crash_effects import unheard_steps
from quorate.workbench.traces.step_descriptions import Link, arrival_of, handled, role_of


def run_of(trace: Trace, title: str = "") -> Playthrough:
    """Convert a trace to a run for the playground, in the world as its executor has modelled it.

    The run opens at its last move, because the end of a trace shows its result.

    Raises UsageError if the trace is too long, or if one of its steps is impossible.
    """
    header = trace.header
    session = _replayed(header, trace)
    if session.broken_assumptions and header.executor == "check":
        header = as_checked(header, session.world)
        session = _replayed(header, trace)
    header = replace(header, executor=EXECUTOR, seed=None, violated=None, loop=None)
    return Playthrough(header, tuple(session.moves), title=title)


def _replayed(header: Header, trace: Trace) -> Session:
    session = Session(world_of(header))
    kinds = {prop.name: prop.kind for prop in session.world.properties}
    is_stuck = kinds.get(header.violated or "") in (Kind.AT_REST, Kind.EVENTUALLY)
    stuck_at = len(trace.records) if header.loop is None else header.loop
    try:
        follow(
            session, trace.records, stuck_at if is_stuck and header.executor == "check" else None
        )
    except RunTooLong as error:
        raise TooLarge(
            f"a run in the playground must have at most {MOVES_MAX:,} moves, but this trace has "
            f"{len(trace.records):,} steps, and each lost or duplicated message takes a move too"
        ) from error
    return session


def follow(session: Session, records: Iterable[Record], stuck_at: int | None = None) -> None:
    """Reproduce the steps of a trace by making the corresponding moves in `session`.

    `stuck_at` is the index of the step from which the checker's run makes no progress, if any.

    Raises UsageError if one of the moves is impossible.
    """
    steps = tuple(records)
    unheard = unheard_steps(steps)
    last_crash = {step.node: i for i, step in enumerate(steps) if isinstance(step.event, Crash)}
    lost: list[int] = []
    for index, record in enumerate(steps):
        lost += _make_step(session, record, index not in unheard)
        # Over reliable links, a lost message waits for the crash that causes its loss.
        for number in tuple(lost):
            receiver = session.nodes[session.messages[number].target].initial.me
            may_wait = not session.is_lossy and last_crash.get(receiver, -1) > index
            if number not in session.in_flight:
                lost.remove(number)
            elif not may_wait or session.is_hit_by_crash(number):
                session.make(Drop(number))

        if index + 1 == stuck_at and not session.is_lossy:
            # The checker records no loss if a node takes a message and crashes. A fair run over
            # reliable links delivers all other messages that matter.
            later = {arrival_of(handled(step.event), step.node) for step in steps[stuck_at:]}
            left = [number for number in session.in_flight if session.envelope(number) not in later]
            _drop_hit(session, left)


def _make_step(session: Session, record: Record, heard: bool) -> list[int]:
    """Make the move for a step, and return the messages of that step that the trace has lost."""
    loss = None
    if isinstance(event := record.event, Crash):
        loss = Loss(event.sent, event.forgets, event.undone, event.unheard)
        if event.during is None:
            session.make(CrashNode(record.node, loss))
            return []

    event = handled(event)
    at_ms = event.at_ms if isinstance(event, At) else None
    move = _move_for(session, record.node, event)
    if isinstance(move, Deliver) and session.world.network in (Network.FIFO, Network.ROUNDS):
        _drop_hit(session, session.ahead_of(move.message))
    first_sent = len(session.messages)
    session.make(replace(move, at_ms=at_ms, heard=heard, crash=loss))

    digests = list(record.lost)
    lost = []
    for number in range(first_sent, len(session.messages) if digests else 0):
        message = session.messages[number]
        if (digest := message_digest(message.to, message.msg)) in digests:
            digests.remove(digest)
            lost.append(number)
    return lost


def _drop_hit(session: Session, numbers: list[int]) -> None:
    """Drop those of these messages that a receiver has lost in a crash, before it restarted."""
    for number in numbers:
        if session.is_hit_by_crash(number) and session.nodes[session.messages[number].target].up:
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
    if (to, msg) in lies and session.execution.hosts[src].up:
        session.make(Fire(src, str(lies.index((to, msg)))))
    elif sent:
        session.make(Duplicate(sent[-1]))
    else:
        raise UsageError(f"{to} receives {brief(msg)}, which {src} has not sent")
    return len(session.messages) - 1
