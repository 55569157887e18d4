"""Evaluates each property in the current state of a session."""

import enum
from collections import Counter
from typing import Any

import msgspec

from quorate.kernel import GlobalState, Kind, Property
from quorate.kernel.ballot_cycles import repeats
from quorate.kernel.process import reads_clock
from quorate.workbench.bounded_runs import TIME_ENDS, bound_reason, ends_at_bound, time_ends
from quorate.workbench.playground.moves import Deliver, Drop, Fire, Pick
from quorate.workbench.playground.session import Session

CYCLE_MAX = 200
"""The longest cycle that is looked for, in moves."""


class Status(enum.Enum):
    """The status of a property in this run, which says nothing about other runs."""

    HOLDS = "holds"
    OPEN = "open"
    VIOLATED = "violated"


class Verdict(msgspec.Struct, frozen=True):
    """The status of one property in the playground's current run, with an explanation."""

    name: str
    kind: Kind
    status: Status
    reason: str


def verdicts(session: Session) -> list[Verdict]:
    """Return a verdict for each handler that has failed, followed by one for each property."""
    monitor = session.execution.monitor
    monitor.check_all()
    properties = session.world.properties
    failures = sorted(monitor.broken - {prop.name for prop in properties})
    return [
        *(Verdict(name, Kind.ALWAYS, Status.VIOLATED, "violated") for name in failures),
        *(Verdict(prop.name, prop.kind, *_judge(session, prop)) for prop in properties),
    ]


def _judge(session: Session, prop: Property) -> tuple[Status, str]:
    monitor = session.execution.monitor
    if prop.name in monitor.broken:
        return Status.VIOLATED, "violated"

    has_begun = all(node.started for node in session.nodes)
    # After a crash within a step, no state of that node matches its outputs.
    lacks_state = monitor.unsettled and monitor.reads_states and prop.kind is Kind.ALWAYS
    if lacks_state or not has_begun:
        return Status.OPEN, f"not judged until {min(monitor.unsettled)} is up"

    if prop.kind is Kind.ALWAYS:
        return Status.HOLDS, "so far"
    if prop.kind is Kind.SOMETIMES:
        return (
            (Status.HOLDS, "reached") if prop.name in monitor.reached else (Status.OPEN, "not yet")
        )
    return _judge_ending(session, prop)


def _judge_ending(session: Session, prop: Property) -> tuple[Status, str]:
    """Evaluate an `eventually` or `at_rest` property, assuming that crashed nodes stay down."""
    state = session.execution.monitor.global_state()
    down = {name for name, node in session.execution.hosts.items() if not node.up}
    running = {name: actor for name, actor in state.actors.items() if name not in down}
    try:
        holds = prop.holds_in(GlobalState(running, state.emitted))
    except KeyError as error:
        if down.isdisjoint(error.args):
            raise
        return Status.OPEN, f"not judged while {error.args[0]} is down"

    if holds and prop.kind is Kind.EVENTUALLY:
        return Status.HOLDS, "for now"
    if session.execution.at_rest():
        if holds:
            return Status.HOLDS, "at rest"
        unless = " while nodes stay down" if down else ""
        return _judge_stuck(session, prop, f"blocked: nothing more can change{unless}")
    if prop.kind is Kind.AT_REST:
        return Status.OPEN, "not at rest yet"

    first = _cycle_start(session)
    if first is not None:
        moves = f"moves {first + 1} to {len(session.moves)}"
        return _judge_stuck(session, prop, f"livelock: {moves} can repeat forever")
    return Status.OPEN, "not yet"


def _judge_stuck(session: Session, prop: Property, how: str) -> tuple[Status, str]:
    """Judge a property that is false in a run that makes no more progress, as the checker does."""
    world = session.world
    if prop.kind is Kind.EVENTUALLY:
        if time_ends(world):
            return Status.OPEN, f"unknown: {TIME_ENDS}"
        state = session.execution.monitor.global_state()
        if ends_at_bound(world, state, (node.visible for node in session.nodes)):
            return Status.OPEN, f"unknown: {bound_reason(world)}"
        has_lost = session.is_lossy and any(isinstance(move, Drop) for move in session.moves)
        if has_lost and world.has_reliable_links:
            return Status.OPEN, "unknown: this world assumes that every message arrives in the end"
    return Status.VIOLATED, how


def _cycle_start(session: Session) -> int | None:
    """Return the index from which the latest moves can repeat forever, or None if they cannot.

    The moves must lead back to the same state, apart from higher ballots. They must also be fair:
    they contain no fault, and leave no older message or timer waiting.
    """
    if any(reads_clock(node.initial) for node in session.nodes):
        return None  # the state of such a node includes the time, which never repeats

    timers = (pending for node in session.nodes for pending in session.timers(node).values())
    waiting = [pending.move for pending in (*session.in_flight.values(), *timers)]
    if not waiting or any(node.choices for node in session.nodes):
        return None

    end = len(session.moves)
    nodes, flying = session.states[-1]
    for first in range(end - 1, max(0, end - CYCLE_MAX), -1):
        if not isinstance(session.moves[first], Deliver | Fire | Pick):
            break
        nodes_before, flying_before = session.states[first - 1]
        if first <= min(waiting) and len(flying_before) == len(flying):
            before = (nodes_before, _bag(flying_before))
            if repeats(before, (nodes, _bag(flying)), session.world.rounds):
                return first
    return None


def _bag(items: tuple[Any, ...]) -> frozenset[tuple[Any, int]]:
    return frozenset(Counter(items).items())
