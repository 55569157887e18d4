"""Checks a world: runs an engine on it and gives a verdict on each property."""

import functools
import gc
import time
from collections.abc import Callable
from importlib.util import find_spec
from typing import Any, cast

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Header, Kind, Network, Trace, World
from quorate.kernel.handler_coverage import forget, noted
from quorate.kernel.process import messages_of
from quorate.workbench.bounded_runs import TIME_ENDS, time_ends
from quorate.workbench.garbage_collection import gc_disabled
from quorate.workbench.lint.predicate_dependencies import restart_on_actor_access
from quorate.workbench.lint.shared_state import watch_shared_state
from quorate.workbench.lint.world_warnings import find_warnings
from quorate.workbench.modelcheck.counterexample import records_of_path
from quorate.workbench.modelcheck.evaluator import Evaluator, state_verdict
from quorate.workbench.modelcheck.python_engine import PythonSearch
from quorate.workbench.modelcheck.reduction import ReducedProcessStates, Reduction
from quorate.workbench.modelcheck.result import Result
from quorate.workbench.modelcheck.search import (
    GRAPH_MAX,
    STATES_MAX,
    Limits,
    Progress,
    Search,
    SearchStats,
)
from quorate.workbench.modelcheck.state_bound import StateBound
from quorate.workbench.modelcheck.state_vector import ProcessStates
from quorate.workbench.modelcheck.symmetry.orbits import Orbits
from quorate.workbench.modelcheck.symmetry.soundness import OrbitEvaluator, SymmetricModel
from quorate.workbench.modelcheck.verdict import Status, Verdict
from quorate.workbench.modelcheck.world_model import Model

FIRST_REDUCED_STATES = 4_096
"""The size of the first reduced search, in states; each further one is four times as large."""
ENGINES = ("numpy", "plain")
HEADER = Header(protocol="", executor="check")
CRASHES_MAX = 255


def _requiring_a_world[F: Callable[..., Any]](function: F) -> F:
    """Raise UsageError if the first argument of a function is not a world."""

    @functools.wraps(function)
    def call(world: object, **options: Any) -> Any:
        if isinstance(world, World):
            return function(world, **options)
        from quorate.workbench.spec import Spec  # a check of a world does not need this

        cls = world if isinstance(world, type) else type(world)
        if issubclass(cls, Spec):
            raise UsageError(
                f"world must be a World, got the specification {cls.__name__}: "
                f"use check_spec({cls.__name__}())"
            )
        raise UsageError(f"world must be a World, got {world!r}")

    return cast("F", call)


@_requiring_a_world
@restart_on_actor_access
def check(
    world: World,
    *,
    engine: str = "numpy",
    network: Network | None = None,
    crashes: int | None = None,
    symmetry: bool = False,
    reduce: bool = False,
    states_max: int = STATES_MAX,
    depth_max: int = 0,
    memory_max_bytes: int = 0,
    keep_going: bool = False,
    header: Header | None = None,
    progress: Progress | None = None,
    graph_max: int = GRAPH_MAX,
) -> Result:
    """Explore every schedule of a world, and give a verdict on each of its properties.

    The search is breadth first, so a counterexample is as short as possible.

    Args:
        world: The processes, and the properties that they must satisfy.
        engine: "numpy" is fast, and "plain" is a simple search in pure Python. Both give the same
            counts and verdicts.
        network: How messages may be lost, duplicated and reordered. With None, `World.network`
            applies.
        crashes: The most crashes in one run, from 0 to 255. With None, `World.crashes` applies.
        symmetry: If several states differ only by a permutation of the nodes in `World.symmetry`,
            explore just one of those states. Liveness properties are then not checked.
        reduce: Skip steps and messages that no property can observe. Liveness properties are
            then not checked. Cannot be combined with `symmetry`.
        states_max: Stop once this many distinct states have been found.
        depth_max: Stop at this depth, where the initial states have depth 1; 0 for no limit.
        memory_max_bytes: Stop once the process uses this much memory; 0 for no limit.
        keep_going: Continue after the first violation, to get a verdict on every property.
        header: The header to put in the trace of each counterexample. `quorate replay` needs the
            header to find the world.
        progress: Called now and then with the number of distinct states, the number of
            transitions, the depth, and the number of states at that depth.
        graph_max: The most states for which the graph of transitions is kept in memory. With
            more states, the verdict on liveness properties is "unknown".

    Returns:
        The size of the state space and the verdicts. A violation is a result, not an exception.

    Raises:
        UsageError: If an option or the world is invalid, if a handler or a property depends
            on the order of a frozenset, if a field holds distinct values that compare as equal,
            such as 1 and True, or if `symmetry` is set and a step is not symmetric.
        ProtocolBug: If a handler is not deterministic, or changes a value in place.

    Example:
        A light that is meant to stay off, but has a timer that turns it on:

        >>> from quorate.workbench import Actor, World, always, check
        >>> class Light(Actor):
        ...     on: bool = False
        ...
        ...     def on_start(self, ctx, recovered):
        ...         ctx.set_timer("switch", 100)
        ...
        ...     def on_timer(self, ctx, timer):
        ...         self.on = True
        >>> dark = always("dark", lambda state: not state.actors["light"].on)
        >>> result = check(World(processes=(Light("light"),), properties=(dark,)))
        >>> result.violation.name
        'dark'
        >>> result.violation.trace.records[-1].line
        'light timeout switch | on ...'
    """
    network = network or world.network
    crashes = world.crashes if crashes is None else crashes
    _validate(world, engine, network, crashes, symmetry, reduce)

    header = msgspec.structs.replace(
        header or HEADER,
        network=None if network is world.network else network,
        crashes=None if crashes == world.crashes else crashes,
    )
    began = time.perf_counter()
    forget()  # the warnings are about this world only
    model = (SymmetricModel if symmetry else Model)(world, network, crashes)
    obstacle = _liveness_obstacle(model, reduce)
    limits = Limits(states_max, depth_max, memory_max_bytes)

    with gc_disabled(), watch_shared_state(world):
        if reduce:
            search, stats = _reduced_search(engine, model, keep_going, limits, progress)
        else:
            search = _full_search(engine, model, keep_going, 0 if obstacle else graph_max)
            stats = _run(search, limits, progress)

    return Result(
        **msgspec.structs.asdict(stats),
        seconds=time.perf_counter() - began,
        steps=model.steps,  # before the traces are made, which takes more steps
        engine=engine,
        network=network.value,
        crashes=crashes,
        symmetry=symmetry,
        reduced=reduce,
        bounds=_bounds(world),
        verdicts=_verdicts(search, stats.ending, obstacle, header, limits, progress),
        cut=_count_cut_states(search),
        warnings=find_warnings(
            world, noted, complete=not (stats.stop_reason or _count_cut_states(search))
        ),
    )


def _validate(
    world: World, engine: str, network: Network, crashes: int, symmetry: bool, reduce: bool
) -> None:
    messages_of(tuple(world.processes))  # rejects invalid classes of actors and messages
    if engine not in ENGINES:
        raise UsageError(f"engine must be one of {', '.join(ENGINES)}, got {engine!r}")
    if not isinstance(network, Network):
        raise UsageError(f"network must be one of {', '.join(map(str, Network))}, got {network!r}")
    if symmetry and reduce:
        raise UsageError("reduce and symmetry cannot be combined: choose one")
    if not 0 <= crashes <= CRASHES_MAX:
        raise UsageError(f"crashes must be between 0 and {CRASHES_MAX}, got {crashes}")


def _run(search: Search, limits: Limits, progress: Progress | None) -> SearchStats:
    """Run a search. An exception from a property gets a note with the steps that lead to it."""
    try:
        return search.run(limits, progress)
    except Exception as error:
        state = search.evaluator.raised_in
        if state is not None:
            records = records_of_path(search.process_states.model, search.path(state))
            error.add_note("after these steps: " + "; ".join(record.line for record in records))
        raise


def _engine(name: str) -> type[Search]:
    if name == "plain":
        return PythonSearch
    # Imported late: numpy takes a tenth of a second, which other commands can do without.
    from quorate.workbench.modelcheck.numpy_engine import NumpySearch

    return NumpySearch


def _full_search(engine: str, model: Model, keep_going: bool, keep_max: int) -> Search:
    """Create a search of all states or, with symmetry, of one state from each orbit."""
    process_states = ProcessStates(model, by_event=keep_max > 0)
    if isinstance(model, SymmetricModel):
        orbits = Orbits(process_states, model.symmetry)
        return _engine(engine)(
            process_states, OrbitEvaluator(model), keep_going, orbits, bound=_bound(model)
        )
    return _engine(engine)(
        process_states, Evaluator(model), keep_going, keep_max=keep_max, bound=_bound(model)
    )


def _bound(model: Model) -> StateBound | None:
    return None if model.world.within is None else StateBound(model)


def _count_cut_states(search: Search) -> int:
    """Return how many states a search did not explore, because they are beyond the bound."""
    return 0 if search.bound is None else len(search.bound.cut)


def _reduced_search(
    engine: str,
    model: Model,
    keep_going: bool,
    limits: Limits,
    progress: Progress | None,
) -> tuple[Search, SearchStats]:
    """Search with state-space reduction, and repeat the search until the reduction is safe.

    The reduction drops messages that it guesses will always be ignored. The search is repeated,
    with a higher limit on states each time, until it finishes and confirms those guesses, or until
    it reaches `limits` or appears to be infinite. A violation is always real, but the result is
    complete only if the guesses were confirmed.
    """
    reduction = Reduction(model, Evaluator(model).reads_actors or model.world.within is not None)
    states_max = FIRST_REDUCED_STATES
    while True:
        short = msgspec.structs.replace(limits, states_max=min(states_max, limits.states_max))
        process_states = ReducedProcessStates(model, reduction)
        search = _engine(engine)(process_states, Evaluator(model), keep_going, bound=_bound(model))
        stats = _run(search, short, progress)

        # The limit of one round is no reason to give up, even if a field has grown until then: it
        # may reach its bound in the next round.
        is_unfinished = stats.stop_reason == short.states_reason
        is_at_limit = stats.stop_reason in (limits.states_reason, limits.memory_reason)
        if is_at_limit or (stats.growing and not is_unfinished):
            return search, stats
        if reduction.is_settled() and not is_unfinished:
            return search, stats

        states_max *= 4
        del search, process_states
        if stats.distinct > FIRST_REDUCED_STATES:  # the next search needs the memory
            gc.collect()


def _liveness_obstacle(model: Model, reduced: bool) -> str | None:
    """Return the reason why Eventually properties cannot be checked, or None if they can."""
    if isinstance(model, SymmetricModel):
        # Fairness is per node, but a representative does not say which node is which. A cycle of
        # representatives on which "some node" always moves can stand for a run that starves one
        # node, or for a fair one.
        return "runs are not judged under symmetry: check without it"
    if time_ends(model.world):
        return TIME_ENDS
    if reduced:
        # The reduced graph lacks the cycles of invisible transitions, so a node that spins forever
        # without sending would go unnoticed.
        return "runs are not judged with reduction: check without it"
    if not any(prop.kind is Kind.EVENTUALLY for prop in model.world.properties):
        return "there is no such property"
    if find_spec("scipy") is None:
        return "this needs scipy: pip install 'quorate[lab]'"
    return None


def _liveness_verdicts(
    search: Search,
    stop_reason: str | None,
    obstacle: str | None,
    header: Header,
    limits: Limits,
    progress: Progress | None,
) -> list[Verdict]:
    """Return the verdicts on the Eventually properties, which depend on whole runs.

    If the runs cannot be judged, the verdicts are "unknown" and give the reason.
    """
    model = search.process_states.model
    eventual = [prop for prop in model.world.properties if prop.kind is Kind.EVENTUALLY]
    if eventual and not obstacle:
        # Imported here, because scipy takes a while to load and no other property needs it.
        from quorate.workbench.modelcheck.liveness.ballot_folding import ballots_grow
        from quorate.workbench.modelcheck.liveness.fairness import (
            check_liveness,
            explore_folded,
            runs_of,
        )

        with gc_disabled():
            lacks_cuts = model.world.delivers and model.crashes and not model.cuts_sends
            if lacks_cuts and stop_reason is None and search.kept is not None:
                search = _search_with_cuts(search)
                stop_reason = search.run(limits, progress).stop_reason
            if stop_reason is None and search.kept is not None:
                return check_liveness(runs_of(search), eventual, header)
            if search.bound is None and ballots_grow(model):
                return check_liveness(explore_folded(model, progress), eventual, header)
        obstacle = f"this needs the graph of over {search.keep_max:,} states"
        obstacle = obstacle if stop_reason is None else f"the search ended at {stop_reason}"
    is_bounded = time_ends(model.world)
    return [
        Verdict(prop.name, prop.kind.value, Status.UNKNOWN, obstacle or "", bounded=is_bounded)
        for prop in eventual
    ]


def _search_with_cuts(search: Search) -> Search:
    """Create a search for the fair runs of a world with `delivers`, to replace `search`.

    `search` has taken a send that a crash prevents for a lost message. These runs lose none, so its
    graph lacks those in which a node never sends the rest of a broadcast. Invariants do not need
    the additional states.
    """
    search.kept = None  # frees the memory of its graph
    first = search.process_states.model
    model = Model(first.world, first.network, first.crashes)
    model.assumes_delivery = True
    return type(search)(
        ProcessStates(model, by_event=True),
        Evaluator(model, ()),
        keep_going=True,
        keep_max=search.keep_max,
        bound=_bound(model),
    )


def _bounds(world: World) -> tuple[str, ...]:
    """Return descriptions of the bounds that a world declares, including any limit on time."""
    if world.clocks is None:
        return world.bounds
    return (*world.bounds, f"time ends after {world.clocks.ticks * world.clocks.tick_ms:,} ms")


def _verdicts(
    search: Search,
    stop_reason: str | None,
    obstacle: str | None,
    header: Header,
    limits: Limits,
    progress: Progress | None,
) -> tuple[Verdict, ...]:
    """Return all verdicts of a search, in the order in which the world lists its properties.

    Verdicts on handlers that raised an exception come first.
    """
    order = {
        prop.name: number
        for number, prop in enumerate(search.process_states.model.world.properties)
    }
    found = _state_verdicts(search, stop_reason, header)
    found += _liveness_verdicts(search, stop_reason, obstacle, header, limits, progress)
    return tuple(sorted(found, key=lambda verdict: order.get(verdict.name, -1)))


def _state_verdicts(search: Search, stop_reason: str | None, header: Header) -> list[Verdict]:
    """Return the verdicts on properties of single states, and on handlers that raised errors."""
    evaluator = search.evaluator
    model = search.process_states.model
    traces: dict[str, Trace] = {}
    for name, state in evaluator.violations.items():
        records = records_of_path(model, search.path(state))
        traces[name] = Trace(msgspec.structs.replace(header, violated=name), records)

    properties = [prop for prop in model.world.properties if prop.kind is not Kind.EVENTUALLY]
    failures = sorted(traces.keys() - {prop.name for prop in properties})
    found = [
        Verdict(name, Kind.ALWAYS.value, Status.VIOLATED, trace=traces[name]) for name in failures
    ]
    for prop in properties:
        is_cut = _count_cut_states(search) > 0
        verdict, reason = state_verdict(prop.name, prop.kind, evaluator, stop_reason, is_cut)
        found.append(Verdict(prop.name, prop.kind.value, verdict, reason, traces.get(prop.name)))
    return found
