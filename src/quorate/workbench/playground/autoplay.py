"""The move that the page makes when the player lets the run go on by itself."""

from __future__ import annotations

from quorate.workbench.playground.moves import Deliver, Drop, Fire, Move, Pick, StartNode
from quorate.workbench.playground.session import Session


def next_move(session: Session) -> Move | None:
    """The event that is due first, or None if there is none.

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
    return min(due, key=lambda entry: entry[0])[1] if due else None
