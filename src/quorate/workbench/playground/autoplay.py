"""The moves that the page makes when the player lets the run go on by itself."""

import math

from quorate.kernel.events import core
from quorate.workbench.playground.moves import Deliver, Drop, Fire, Move, Pick, StartNode
from quorate.workbench.playground.session import Session
from quorate.workbench.traces.diagram_model import Step
from quorate.workbench.traces.step_descriptions import handled

FRAME_MOVES_MAX = 50
"""The most moves in one frame. Without a limit, events that take no time could go on forever."""


def play_frame(session: Session) -> None:
    """Make the next move, and the others that are due at the same time.

    The page shows these moves together as one frame, so a broadcast takes as long as a single
    message. A frame ends early at a move that violates an invariant.
    """
    violations = len(session.violations)
    until_ms = math.inf
    for _ in range(FRAME_MOVES_MAX):
        move = next_move(session, until_ms)
        if move is None or len(session.violations) > violations:
            return
        session.make(move)
        until_ms = session.now_ms


def is_repetition(session: Session, start: int) -> bool:
    """Return whether the moves from `start` on only repeat earlier ones, as heartbeats do."""
    events = [
        (entry.node, core(handled(entry.event)), tuple(entry.outputs))
        if isinstance(entry, Step)
        else entry.note
        for entry in session.log
    ]
    earlier = events[:start]
    return all(event in earlier for event in events[start:])


def next_move(session: Session, until_ms: float = math.inf) -> Move | None:
    """Return the event that is due first, or None if no event is due by `until_ms`.

    This causes no fault of its own: crashed nodes stay down, cut links stay cut, and traitors are
    silent. A message that cannot arrive is lost, or waits if the world's links are reliable.
    """
    for node in session.nodes:
        if not node.started:
            return StartNode(node.initial.me)
        for (role, key), options in node.choices.items():
            return Pick(role, key, options[session.draw(len(options), key)])

    due: list[tuple[int, Move]] = []
    for number, pending in session.in_flight.items():
        if session.obstacle(number) is None:
            due.append((pending.due_ms, Deliver(number)))
        elif session.is_lossy:
            due.append((pending.due_ms, Drop(number)))
    for node in session.nodes:
        for (role, timer), pending in session.timers(node).items():
            if role not in session.world.byzantine:
                due.append((pending.due_ms, Fire(role, timer)))
    due = [entry for entry in due if entry[0] <= until_ms]
    return min(due, key=lambda entry: entry[0])[1] if due else None
