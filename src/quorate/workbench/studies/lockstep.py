"""Lock-step runs, in which all messages take the same time and timers expire at the earliest.

In such a run, a node's behaviour depends only on the messages that it receives. A run consists of
numbered copies of nodes. The copies may come from several worlds, and can be connected in any way.

Source: the scenarios of Fischer, Lynch and Merritt, Easy Impossibility Proofs for Distributed
Consensus Problems, Distributed Computing 1(1) 1986.
"""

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
)
from quorate.kernel.events import core
from quorate.kernel.node_state import by_role
from quorate.kernel.process import address, roles_of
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


class TraitorRun(msgspec.Struct, frozen=True):
    """A run of a world in which some nodes were traitors.

    `lies` has the messages of each traitor, with their receivers. `trace` can be replayed, and
    `violated` names the properties that the run violates.
    """

    lies: dict[NodeId, tuple[tuple[NodeId, Message], ...]]
    trace: Trace
    violated: tuple[str, ...]


class NodeCopy(NamedTuple):
    """A copy of a node in a lock-step run: the model of its world, and its index in that world."""

    model: Model
    process: int


class CopyStep(NamedTuple):
    """An event of a lock-step run, with the number of the node copy that handles it."""

    copy: int
    event: Event


Route = Callable[[int, NodeId], int | None]
"""Maps the sending copy and the receiver's name to the receiving copy, or to None for nobody."""
Tamper = Callable[[int, NodeId, Any], Message | None]
"""Maps the sending copy, the receiver's name and a message to the message to send, or to None."""


def honest(copy: int, to: NodeId, message: Message) -> Message:
    """Send the message unchanged, as the protocol does."""
    return message


class Lockstep:
    """A lock-step run of some node copies, which the constructor performs.

    `steps` has the events in order, and `over` says whether no event was left at the end. Raises
    UsageError if a node makes a random choice or raises an exception, or if the run is endless.
    """

    def __init__(self, copies: Sequence[NodeCopy], route: Route, tamper: Tamper = honest) -> None:
        self.steps: list[CopyStep] = []
        self._copies = copies
        self._route = route
        self._tamper = tamper
        self._locals = [LocalState(copy.model.initials[copy.process]) for copy in copies]
        self._due: dict[tuple[int, NodeId, Timer], tuple[int, int]] = {}  # time, number
        self._number = itertools.count().__next__
        self._heap: list[tuple[int, int, str, int, int, Event]] = []

        for number in range(len(copies)):
            self._step(0, number, Start())
        while self._heap and self._heap[0][0] <= UNTIL_MS:
            at_ms, kind, _, number, copy, event = heapq.heappop(self._heap)
            if kind == DELIVER or self._is_timer_current(copy, event, number):
                self._step(at_ms, copy, event)
            if len(self.steps) > STEPS_MAX:
                raise UsageError(f"the lock-step run did not terminate within {STEPS_MAX:,} steps")
        self.over = not self._heap

    def actor(self, copy: int) -> Actor:
        """Return the actor of a node copy, in its state at the end of the run."""
        return self._locals[copy].actor

    def _is_timer_current(self, copy: int, event: Event, number: int) -> bool:
        """Return whether a timeout is still valid, because its timer was not reset or cancelled."""
        role = role_of(event, self._locals[copy].actor.me)
        known = self._due.get((copy, role, core(event).timer))
        return known is not None and known[1] == number

    def _step(self, at_ms: int, copy: int, event: Event) -> None:
        self.steps.append(CopyStep(copy, event))
        model, process = self._copies[copy]
        local, effects, sent = model.apply(process, self._locals[copy], event)
        if local.failure:
            raise UsageError(f"{local.actor.me} raised {local.failure}")
        if local.offers:
            raise UsageError(
                f"a lock-step run requires a deterministic protocol, but {local.actor.me} "
                "calls ctx.choose"
            )

        self._locals[copy] = local
        self._set_timers(at_ms, copy, effects)
        for src, to, msg in sent:
            self._send(at_ms, copy, src, to, msg)

    def _set_timers(self, at_ms: int, copy: int, effects: Iterable[Effect]) -> None:
        actor = self._locals[copy].actor
        for role, effect in by_role(actor.me, effects):
            match effect:
                case SetTimer(timer, (least, _)):
                    number = self._number()
                    when = at_ms + least
                    self._due[copy, role, timer] = when, number
                    timeout = address(actor, role, Timeout(timer))
                    heapq.heappush(self._heap, (when, FIRE, role, number, copy, timeout))
                case CancelTimer(timer):
                    self._due.pop((copy, role, timer), None)
                case _:
                    pass

    def _send(self, at_ms: int, copy: int, src: NodeId, to: NodeId, msg: Message) -> None:
        target = self._route(copy, to)
        said = self._tamper(copy, to, msg)
        if target is None or said is None:
            return
        event = address(self._locals[target].actor, to, Receive(src, said))
        # Messages that reach a copy at the same time arrive in the order of the senders' names.
        entry = (at_ms + DELAY_MS, DELIVER, src, self._number(), target, event)
        heapq.heappush(self._heap, entry)


@restart_on_actor_access
def as_traitor_run(
    world: World,
    run: Lockstep,
    nodes: Mapping[int, int],
    traitors: frozenset[NodeId],
    header: Header,
) -> TraitorRun:
    """Convert part of a lock-step run into a run of `world` with traitors.

    The node copies in `nodes` see the same events as before, and all other nodes become traitors.

    `nodes` maps the number of each such copy to its process in the world. The traitors send the
    messages that these copies received under the traitors' names. Raises UsageError if a traitor
    would have to forge a signature.
    """
    path: Path = [(nodes[step.copy], (step.event,)) for step in run.steps if step.copy in nodes]
    lies: dict[NodeId, dict[tuple[NodeId, Message], None]] = {name: {} for name in sorted(traitors)}
    for process, (event,) in path:
        arrival = arrival_of(event, world.processes[process].me)
        if arrival is not None and arrival[0] in traitors:
            src, role, msg = arrival
            lies[src][role, msg] = None

    said = {name: tuple(envelopes) for name, envelopes in lies.items()}
    promised = tuple(prop for prop in world.properties if prop.kind is not Kind.SOMETIMES)
    world = msgspec.structs.replace(world, byzantine=said, properties=promised, symmetry=())
    model = Model(world, Network.FIFO, 0)
    hosts = world.hosts()
    full: Path = [*((hosts[name], (Start(),)) for name in said), *path]

    violated = _violated_properties(model, path, run.over)
    plain = {
        name: tuple((to, msgspec.to_builtins(msg, enc_hook=encode_hook)) for to, msg in pairs)
        for name, pairs in said.items()
    }
    header = msgspec.structs.replace(header, violated=next(iter(violated), None), lies=plain)
    return TraitorRun(said, Trace(header, records_of_path(model, full)), violated)


def _violated_properties(model: Model, path: Path, over: bool) -> tuple[str, ...]:
    """Return the properties that a run violates. Liveness is checked only if the run is `over`."""
    evaluator = Evaluator(model)
    here = [
        LocalState(initial, up=p not in model.traitors) for p, initial in enumerate(model.initials)
    ]
    for process, (trace_event,) in path:
        here[process] = model.apply(process, here[process], trace_event)[0]
        evaluator.check_state(None, tuple(model.intern(p, local) for p, local in enumerate(here)))
    if not over:
        return tuple(evaluator.violations)
    evaluator.check_at_rest(None, tuple(model.intern(p, local) for p, local in enumerate(here)))
    actors = {role.me: role for local in here if local.up for role in roles_of(local.actor)}
    state = GlobalState(actors, tuple(output for local in here for output in local.outputs))
    awaited = [p for p in model.world.properties if p.kind is Kind.EVENTUALLY]
    return (*evaluator.violations, *(prop.name for prop in awaited if not prop.holds_in(state)))
