"""Lock-step runs: all messages take the same time, and timers expire as early as possible.

So a node behaves the same in any place, as long as it receives the same messages. Seats hold nodes
of one or more worlds, and can be connected in any way.
Source: the scenarios of Fischer, Lynch and Merritt, Easy Impossibility Proofs for Distributed
Consensus Problems, Distributed Computing 1(1) 1986.
"""

from __future__ import annotations

import heapq
import itertools
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    Actor,
    CancelTimer,
    Effect,
    Event,
    GlobalState,
    Header,
    Kind,
    Message,
    Network,
    NodeId,
    Receive,
    SetTimer,
    Start,
    Timeout,
    Timer,
    Trace,
    World,
    address,
    by_role,
    core,
    roles_of,
)
from quorate.kernel.values import encode_hook
from quorate.workbench.lint.predicate_dependencies import restart_on_actor_access
from quorate.workbench.modelcheck.counterexample import records_of_path
from quorate.workbench.modelcheck.evaluator import Evaluator
from quorate.workbench.modelcheck.local_state import LocalState
from quorate.workbench.modelcheck.state_vector import Path
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.traces.step_descriptions import arrival_of, role_of

DELAY_MS = 100
"""The delay of every message, which is the most that the synchronous model allows."""
UNTIL_MS = 60_000
STEPS_MAX = 10_000
DELIVER, FIRE = range(2)


class Staged(msgspec.Struct, frozen=True):
    """A run of a world in which some nodes were traitors.

    `lies`: the messages of each traitor, with their receivers. `trace`: the run, which can be
    replayed. `violated`: the properties that it violates.
    """

    lies: dict[NodeId, tuple[tuple[NodeId, Message], ...]]
    trace: Trace
    violated: tuple[str, ...]


class Seat(NamedTuple):
    """A node of a world."""

    model: Model
    process: int


class SeatStep(NamedTuple):
    """An event at a seat; seats have numbers."""

    seat: int
    event: Event


Route = Callable[[int, NodeId], int | None]
"""Returns the seat that gets a message from a given seat to a given name; None: nobody."""
Twist = Callable[[int, NodeId, Any], Message | None]
"""Returns what a seat sends to a name in place of a given message; None: nothing."""


def honest(seat: int, to: NodeId, message: Message) -> Message:
    """Send the message unchanged, as the protocol does."""
    return message


class Lockstep:
    """One run of some seats. `steps`: its events, in order. `over`: whether nothing is left to do.

    Raises UsageError for nodes that make random choices, and for endless runs.
    """

    def __init__(self, seats: Sequence[Seat], route: Route, twist: Twist = honest) -> None:
        self.steps: list[SeatStep] = []
        self._seats = seats
        self._route = route
        self._twist = twist
        self._locals = [LocalState(seat.model.initials[seat.process]) for seat in seats]
        self._due: dict[tuple[int, NodeId, Timer], tuple[int, int]] = {}  # time, number
        self._number = itertools.count().__next__
        self._heap: list[tuple[int, int, str, int, int, Event]] = []
        for number in range(len(seats)):
            self._step(0, number, Start())
        while self._heap and self._heap[0][0] <= UNTIL_MS:
            at_ms, kind, _, number, seat, event = heapq.heappop(self._heap)
            if kind == DELIVER or self._rings(seat, event, number):
                self._step(at_ms, seat, event)
            if len(self.steps) > STEPS_MAX:
                raise UsageError(f"the lock-step run did not terminate within {STEPS_MAX:,} steps")
        self.over = not self._heap

    def actor(self, seat: int) -> Actor:
        """The actor at a seat, as the run left it."""
        return self._locals[seat].actor

    def _rings(self, seat: int, event: Event, number: int) -> bool:
        role = role_of(event, self._locals[seat].actor.me)
        known = self._due.get((seat, role, core(event).timer))
        return known is not None and known[1] == number

    def _step(self, at_ms: int, seat: int, event: Event) -> None:
        self.steps.append(SeatStep(seat, event))
        model, process = self._seats[seat]
        local, effects, sent = model.apply(process, self._locals[seat], event)
        if local.failure:
            raise UsageError(f"{local.actor.me} raised {local.failure}")
        if local.offers:
            raise UsageError(
                f"a lock-step run requires a deterministic protocol, but {local.actor.me} "
                "calls ctx.choose"
            )
        self._locals[seat] = local
        self._set_timers(at_ms, seat, effects)
        for src, to, msg in sent:
            self._send(at_ms, seat, src, to, msg)

    def _set_timers(self, at_ms: int, seat: int, effects: Iterable[Effect]) -> None:
        actor = self._locals[seat].actor
        for role, effect in by_role(actor.me, effects):
            match effect:
                case SetTimer(timer, (least, _)):
                    number = self._number()
                    when = at_ms + least
                    self._due[seat, role, timer] = when, number
                    ring = address(actor, role, Timeout(timer))
                    heapq.heappush(self._heap, (when, FIRE, role, number, seat, ring))
                case CancelTimer(timer):
                    self._due.pop((seat, role, timer), None)
                case _:
                    pass

    def _send(self, at_ms: int, seat: int, src: NodeId, to: NodeId, msg: Message) -> None:
        target = self._route(seat, to)
        said = self._twist(seat, to, msg)
        if target is None or said is None:
            return
        event = address(self._locals[target].actor, to, Receive(src, said))
        # Messages that reach a seat at the same time arrive in the order of the senders' names.
        entry = (at_ms + DELAY_MS, DELIVER, src, self._number(), target, event)
        heapq.heappush(self._heap, entry)


@restart_on_actor_access
def staged(
    world: World,
    run: Lockstep,
    nodes: Mapping[int, int],
    traitors: frozenset[NodeId],
    header: Header,
) -> Staged:
    """The run as some seats saw it, in a world in which all other nodes are traitors.

    The traitors send what these seats received in their names. `nodes`: for each of the seats, its
    process in the world. Raises UsageError if a traitor would have to sign for others.
    """
    way: Path = [(nodes[step.seat], (step.event,)) for step in run.steps if step.seat in nodes]
    lies: dict[NodeId, dict[tuple[NodeId, Message], None]] = {name: {} for name in sorted(traitors)}
    for process, (event,) in way:
        arrival = arrival_of(event, world.processes[process].me)
        if arrival is not None and arrival[0] in traitors:
            src, role, msg = arrival
            lies[src][role, msg] = None
    said = {name: tuple(envelopes) for name, envelopes in lies.items()}
    promised = tuple(prop for prop in world.properties if prop.kind is not Kind.SOMETIMES)
    world = msgspec.structs.replace(world, byzantine=said, properties=promised, symmetry=())
    model = Model(world, Network.FIFO, 0)
    hosts = world.hosts()
    full: Path = [*((hosts[name], (Start(),)) for name in said), *way]
    violated = _judged(model, way, run.over)
    plain = {
        name: tuple((to, msgspec.to_builtins(msg, enc_hook=encode_hook)) for to, msg in pairs)
        for name, pairs in said.items()
    }
    header = msgspec.structs.replace(header, violated=next(iter(violated), None), lies=plain)
    return Staged(said, Trace(header, records_of_path(model, full)), violated)


def _judged(model: Model, way: Path, over: bool) -> tuple[str, ...]:
    """The properties that a run violates; if it is `over`, including those judged at the end."""
    evaluator = Evaluator(model)
    here = [
        LocalState(initial, up=p not in model.traitors) for p, initial in enumerate(model.initials)
    ]
    for process, (trace_event,) in way:
        here[process] = model.apply(process, here[process], trace_event)[0]
        evaluator.check_state(None, tuple(model.intern(p, local) for p, local in enumerate(here)))
    if not over:
        return tuple(evaluator.violations)
    evaluator.check_at_rest(None, tuple(model.intern(p, local) for p, local in enumerate(here)))
    actors = {role.me: role for local in here if local.up for role in roles_of(local.actor)}
    state = GlobalState(actors, tuple(output for local in here for output in local.outputs))
    awaited = [p for p in model.world.properties if p.kind is Kind.EVENTUALLY]
    return (*evaluator.violations, *(prop.name for prop in awaited if not prop.holds_in(state)))
