"""Asks the model checker for the shortest way from the state of a session to a violation."""

from importlib.util import find_spec

import msgspec

from quorate.errors import UsageError
from quorate.kernel import (
    Crash,
    Effect,
    Kind,
    Observer,
    Property,
    Record,
    Timeout,
    TraceEvent,
    World,
)
from quorate.kernel.events import core
from quorate.workbench.garbage_collection import gc_disabled
from quorate.workbench.lint.predicate_dependencies import restart_on_actor_access
from quorate.workbench.modelcheck.evaluator import Evaluator
from quorate.workbench.modelcheck.inbox import CapacityExceeded
from quorate.workbench.modelcheck.local_state import Clock, Envelope, LocalState, Move
from quorate.workbench.modelcheck.python_engine import PythonSearch
from quorate.workbench.modelcheck.search import Limits, Search, SearchStats
from quorate.workbench.modelcheck.state_vector import ProcessStates
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.playground.moves import Heal, StartNode
from quorate.workbench.playground.session import Session
from quorate.workbench.playground.trace_import import follow
from quorate.workbench.sim.editable_trace import is_timed
from quorate.workbench.traces.diagram_model import Step
from quorate.workbench.traces.step_descriptions import handled

# The player is waiting for the result, so these limits end a search after a few seconds.
STATES_MAX = 300_000
HANDLER_CALLS_MAX = 10_000


class SearchOutcome(msgspec.Struct, frozen=True):
    """The result of a search for a violation: whether one was found, and a text to display."""

    found: bool
    text: str


def search_obstacle(session: Session) -> str | None:
    """Return why no search can start from the state of a session, or None if one can."""
    if is_timed(session.world) and session.world.clocks is None:
        return "the nodes read clocks, for which this world has no model; try `quorate simulate`"
    if not _safety(session):
        return "this world has no safety property; `quorate check` also checks liveness"
    if all(prop.name in session.execution.monitor.broken for prop in _safety(session)):
        return "each safety property is violated already; go back to an earlier move"
    return None


def _safety(session: Session) -> list[Property]:
    return [prop for prop in session.world.properties if prop.kind in (Kind.ALWAYS, Kind.AT_REST)]


def find_violation(session: Session) -> SearchOutcome:
    """Search from the state of a session, and make the moves that lead to a violation, if any.

    The checker models neither cut links nor nodes that are temporarily down. So the session's links
    are repaired first, and its nodes are restarted unless the world lets them stop permanently.

    Raises UsageError if the world cannot be checked.
    """
    if obstacle := search_obstacle(session):
        raise UsageError(f"cannot search for a violation: {obstacle}")
    before = len(session.moves)
    if session.cuts:
        session.make(Heal())
    for node in session.nodes:
        if not node.up and not (node.started and session.stops):
            session.make(StartNode(node.initial.me))

    monitor = session.execution.monitor
    open_properties = tuple(prop for prop in _safety(session) if prop.name not in monitor.broken)
    actors = monitor.global_state().actors.values()
    observers = tuple(actor for actor in actors if isinstance(actor, Observer))
    world = msgspec.structs.replace(session.world, properties=open_properties, observers=observers)
    search, stats = _search(world, session)

    for name, state in search.evaluator.violations.items():
        path = search.path(state)
        nodes = [process.me for process in world.processes]
        follow(session, (Record(0, nodes[p], event, "") for p, events in path for event in events))
        count = len(session.moves) - before
        moves = "1 more move violates" if count == 1 else f"{count} more moves violate"
        return SearchOutcome(True, f"{moves} “{name}”.")
    return SearchOutcome(False, _coverage(search.process_states.model, stats))


@restart_on_actor_access
def _search(world: World, session: Session) -> tuple[Search, SearchStats]:
    engine: type[Search] = PythonSearch
    if find_spec("numpy"):
        from quorate.workbench.modelcheck.numpy_engine import NumpySearch

        engine = NumpySearch
    model = _SessionModel(world, session)
    search = engine(ProcessStates(model), Evaluator(model))
    with gc_disabled():
        stats = search.run(Limits(STATES_MAX))
    model.is_limited = False  # finding the path may take a few more calls
    return search, stats


def _coverage(model: Model, stats: SearchStats) -> str:
    """Describe what a search that found no violation has covered, and what it has not."""
    if stats.stop_reason is None and stats.distinct == 1:
        result = "No violation in this state, and no other state can follow."
    elif stats.stop_reason is None:
        result = f"No violation in any of the {stats.distinct:,} states that can follow."
    else:
        result = (
            f"Unknown: no violation in {stats.distinct:,} states, but the search ended at "
            f"{stats.stop_reason}. Try from a later move, or in a smaller world."
        )
    checked = ", ".join(prop.name for prop in model.world.properties)
    limits = (f"network: {model.network.value}", f"more crashes: {model.crashes}")
    return (
        f"{result} Checked: {checked} ({'; '.join((*limits, *model.world.bounds))}). "
        "Not checked: liveness, lies that the world does not declare, and new copies of messages "
        "that are no longer in flight."
    )


class _SessionModel(Model):
    """A model for the checker whose initial state is the current state of a playground session."""

    def __init__(self, world: World, session: Session) -> None:
        self._session = session
        self._past = [entry for entry in session.log if isinstance(entry, Step)]
        crashed = sum(isinstance(step.event, Crash) for step in self._past)
        super().__init__(world, world.network, max(0, world.crashes - crashed))
        self.is_limited = True

    def initial_moves(self, process: int) -> tuple[Move, ...]:
        session = self._session
        flying = map(session.envelope, session.in_flight)
        sent = tuple(
            self.envelope((src, to, msg))
            for src, to, msg in flying
            if session.lanes[src] == process and to in self.hosts
        )
        local = self._local_state(process)
        states = [local]
        if process in self.timed and self.world.clocks is not None:
            clocks = (Clock(session.now_ms, pace) for pace in self.world.clocks.paces_ms)
            states = [local._replace(clock=clock) for clock in clocks]
        return tuple(Move(self.intern(process, state), sent, 0, 0, ()) for state in states)

    def apply(
        self, process: int, before: LocalState, trace_event: TraceEvent
    ) -> tuple[LocalState, tuple[Effect, ...], list[Envelope]]:
        if self.is_limited and self.steps >= HANDLER_CALLS_MAX:
            raise CapacityExceeded(f"{HANDLER_CALLS_MAX:,} calls of handlers")
        return super().apply(process, before, trace_event)

    def _local_state(self, process: int) -> LocalState:
        session = self._session
        node = session.nodes[process]
        if process in self.traitors:
            return LocalState(node.initial, up=False)

        outputs = (
            emission
            for emission in session.execution.emitted
            if session.lanes[emission[0]] == process
        )
        events = (core(handled(step.event)) for step in self._past if step.node == process)
        return LocalState(
            node.actor,
            timers=frozenset(node.timers),
            offers=tuple((*asked, node.choices[asked]) for asked in sorted(node.choices)),
            outputs=tuple(dict.fromkeys(outputs)),
            unforced=node.unforced if self.crashes else (),
            up=node.up,
            rounds=sum(isinstance(event, Timeout) for event in events) if self.lockstep else 0,
        )
