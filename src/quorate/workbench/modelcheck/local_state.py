"""The local state of a process, its moves, and how one step of its actor is checked."""

from typing import Any, NamedTuple

from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import (
    Actor,
    At,
    Choice,
    Crash,
    Effect,
    Event,
    NodeId,
    Output,
    Receive,
    Timeout,
    Timer,
    TraceEvent,
)
from quorate.kernel.events import core
from quorate.kernel.process import roles_of
from quorate.workbench.modelcheck.observer_states import Emitted

Offer = tuple[NodeId, str, tuple[int | str, ...]]
Outputs = tuple[tuple[NodeId, Output], ...]
Envelope = tuple[NodeId, NodeId, Any]
"""Sender, receiver, message."""


class Clock(NamedTuple):
    """The time on a node's clock, and how far it advances with each tick."""

    at_ms: int
    pace_ms: int


class LocalState(NamedTuple):
    """A process between two steps, with everything that determines its next moves."""

    actor: Actor
    timers: frozenset[tuple[NodeId, Timer]] = frozenset()
    offers: tuple[Offer, ...] = ()
    outputs: Outputs = ()
    unforced: tuple[Any, ...] = ()
    up: bool = True
    failure: str = ""
    rounds: int = 0  # the number of lock-step rounds that the process has ended
    clock: Clock | None = None  # only set if the process has a Timed role

    def armed(self) -> list[tuple[NodeId, Timer]]:
        """Return the armed timers, each with its role, in the order of their names."""
        return sorted(self.timers, key=lambda t: (t[0], t[1] if type(t[1]) is tuple else (t[1],)))

    def takes(self, event: Event) -> bool:
        """Return whether the process can handle an event now.

        The process must be up. While it has a choice to make, it handles only choices and its
        messages to itself.
        """
        if not self.offers:
            return self.up
        what = core(event)
        names = [role.me for role in roles_of(self.actor)]
        return type(what) is Choice or (type(what) is Receive and what.src in names)

    def dated(self, event: Event) -> Event:
        """Add the time on this process's clock to an event, if the process has a clock."""
        return event if self.clock is None else At(self.clock.at_ms, event)


class Move(NamedTuple):
    """One possible move of a process, whose parts are given by their numbers in the model.

    Attributes:
        local: The next local state.
        sent: The envelopes that the move sends.
        emitted: The outputs that observers see, or 0 if there are none.
        crashes: How many crashes the move contains.
        trace_events: The events to record in a trace.
        idle: Whether the move only emits outputs, so that it matters only if an observer changes.
        tick: Whether the move ends a lock-step round.
    """

    local: int
    sent: tuple[int, ...]
    emitted: int
    crashes: int
    trace_events: tuple[TraceEvent, ...]
    idle: bool = False
    tick: bool = False


class RawMove(NamedTuple):
    """A move of a process that holds the actual state, messages and outputs.

    The model converts it to a `Move`, which refers to these values by number.
    """

    trace_events: tuple[TraceEvent, ...]
    local: LocalState
    sent: list[Envelope]
    emitted: Emitted
    crashes: int


def ends_round(trace_event: TraceEvent) -> bool:
    """Return whether an event is a timeout, or a crash during the handling of a timeout."""
    during = trace_event.during if isinstance(trace_event, Crash) else trace_event
    return type(core(during)) is Timeout


def _require_hashable(step: tuple[Actor, tuple[Effect, ...]]) -> tuple[Actor, tuple[Effect, ...]]:
    """Return `step`. Raises UsageError if it sends or outputs a mutable value, such as a list."""
    for effect in step[1]:
        try:
            hash(effect)
        except TypeError as error:
            raise UsageError(
                f"messages and outputs must be immutable, but {step[0].me} produced {effect!r} "
                f"({error}): use tuple, frozenset or Map"
            ) from error
    return step


def checked_step(actor: Actor, event: Event) -> tuple[Actor, tuple[Effect, ...], str]:
    """Run a handler, and return the new actor, its effects, and the text of its error or "".

    Raises ProtocolBug if the handler is not deterministic, or mutates a value.
    """
    # The search handles each event once and trusts the result in every global state. A handler
    # that is not a pure function would make that unsound, so it is run twice.
    was = hash(actor)
    try:
        first = _require_hashable(actor.step(event))
        again = actor.step(event)
    except UsageError:
        raise
    except Exception as error:
        return actor, (), f"{type(error).__name__}: {error}"

    if first != again:
        raise ProtocolBug(
            f"handlers must be deterministic, but {actor.me} handled {event!r} in two different "
            "ways: use ctx.choose and timers instead of randomness and clocks"
        )
    if hash(actor) != was:
        raise ProtocolBug(
            f"handlers must not mutate values, but {actor.me} did while handling {event!r}: "
            "assign a new value to the field"
        )
    return *first, ""
