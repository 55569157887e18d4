"""Checks Eventually properties, by searching for a fair run in which one keeps being false.

Fairness is weak, and applies to each class of events (the delivery of an envelope, a timer, a
choice): an event that stays enabled from some point on does happen. If messages may be lost, only
those sent over and over must arrive, as in the simulator. Deliveries that change nothing, crashes
and messages of Byzantine nodes do not count as enabled. Crashed nodes restart. Runs in which one
does not, or in which a handler raises an error, are not judged.

So `Eventually` is violated exactly if a fair component of the graph of all states has a state in
which the property fails. A component does not count if, in all of its states, a bound of the world
keeps some role from going on. Without the bound, the run might continue.
"""

import sys
from collections.abc import Iterable, Iterator, Sequence

import msgspec
import numpy as np

from quorate.kernel import Header, Property, Trace
from quorate.workbench.bounded_runs import at_bound, bound_reason
from quorate.workbench.lint.predicate_dependencies import ActorsRead
from quorate.workbench.modelcheck.counterexample import records_of_path, with_losses
from quorate.workbench.modelcheck.evaluator import Evaluator
from quorate.workbench.modelcheck.liveness.ballot_folding import BallotFolding
from quorate.workbench.modelcheck.liveness.scc import Components, Lasso
from quorate.workbench.modelcheck.liveness.state_graph import StateGraph
from quorate.workbench.modelcheck.local_state import LocalState
from quorate.workbench.modelcheck.numpy_engine import NumpySearch
from quorate.workbench.modelcheck.python_engine import PythonSearch
from quorate.workbench.modelcheck.search import Limits, Progress, Search
from quorate.workbench.modelcheck.state_table import Numbers
from quorate.workbench.modelcheck.state_vector import Path, ProcessStates
from quorate.workbench.modelcheck.verdict import BOUNDED, Status, Verdict
from quorate.workbench.modelcheck.world_model import Model

FOLDED = ((15_000, (2, 4, 6)), (120_000, (4, 6, 8)))
"""The sizes of the folded searches: a limit on states, and the limits on messages in flight."""


def check_liveness(
    runs: Iterable[FairRuns], properties: Sequence[Property], header: Header
) -> list[Verdict]:
    """Return a verdict on each Eventually property.

    The graphs in `runs` are tried in order, until one gives a verdict other than "unknown".
    """
    verdicts: dict[str, Verdict] = {}
    for some in runs:
        for prop in properties:
            verdicts[prop.name] = some.judge(prop, header)
        properties = [prop for prop in properties if verdicts[prop.name].verdict is Status.UNKNOWN]
        if not properties:
            break
    return list(verdicts.values())


def runs_of(search: Search) -> list[FairRuns]:
    """Build the state graph of a finished search, and return its `FairRuns` in a list.

    The search must have found all states and kept all transitions.
    """
    return [FairRuns(StateGraph(search, None))]


def explore(model: Model, limits: Limits, progress: Progress | None = None) -> FairRuns:
    """Search the states of a model within `limits`, and return its fair runs."""
    process_states = ProcessStates(model, by_event=True)
    search = NumpySearch(
        process_states, Evaluator(model, ()), keep_going=True, keep_max=sys.maxsize
    )
    found = search.run(limits, progress)
    return FairRuns(StateGraph(search, found.stop_reason))


def explore_folded(original: Model, progress: Progress | None = None) -> Iterator[FairRuns]:
    """Yield the runs of a model whose ballots grow forever, in larger and larger searches."""
    for states_max, flights in FOLDED:
        for flight_max in flights:
            model = Model(original.world, original.network, original.crashes)
            model.queues = True  # consume messages that change nothing, or they would pile up
            process_states = ProcessStates(model, by_event=True)
            search = PythonSearch(
                process_states, Evaluator(model, ()), keep_going=True, keep_max=sys.maxsize
            )
            ballots = BallotFolding(process_states, flight_max)
            search.fold = ballots.fold
            found = search.run(Limits(states_max), progress)
            yield FairRuns(StateGraph(search, found.stop_reason), ballots)


class FairRuns:
    """The fair runs in a graph of states, from which liveness verdicts are derived.

    `all_running` marks the states in which no node is down. `ballots` is given if the graph is
    folded, in which case some states have been left out on purpose.
    """

    def __init__(self, graph: StateGraph, ballots: BallotFolding | None = None) -> None:
        self.graph = graph
        self.ballots = ballots
        self.components = Components(graph, ballots)
        self.all_running = graph.all_up()

    @property
    def fairness(self) -> str:
        """The fairness assumption to show with a verdict, or "" if no message can be lost."""
        assumption = "assuming that a message that keeps being resent eventually arrives"
        return assumption if self.graph.losable.any() else ""

    def judge(self, prop: Property, header: Header) -> Verdict:
        """Return the verdict on one Eventually property."""
        fair = np.flatnonzero(self.all_running & self.components.fair[self.components.component_of])
        try:
            holds = self.graph.where(prop.holds_in, prop.reads_actors, fair)
        except ActorsRead:
            holds = self.graph.where(prop.holds_in, True, fair)
        fails = fair[~holds]

        # A state beyond the bound has no transitions in the graph, so a run seems to end there.
        is_cut = np.isin(fails, self.graph.cut)
        lasso, is_bounded = self.run_in(fails[~is_cut])
        if lasso is not None:
            trace = self.trace(lasso, msgspec.structs.replace(header, violated=prop.name))
            return Verdict(prop.name, prop.kind.value, Status.VIOLATED, self.fairness, trace)

        if is_cut.any():
            reason = "it fails only where `within` ends a run"
            return Verdict(prop.name, prop.kind.value, Status.UNKNOWN, reason, bounded=True)

        unknown = self._why_unknown(is_bounded)
        bounds = "; ".join(self.graph.model.world.bounds)
        reason = unknown or (f"within the bounds: {bounds}" if bounds else self.fairness)
        if self.graph.cut.size and not unknown:
            reason = ", ".join(filter(None, (reason, BOUNDED)))
        status = Status.UNKNOWN if unknown else Status.HOLDS
        return Verdict(prop.name, prop.kind.value, status, reason, bounded=is_bounded)

    def _why_unknown(self, is_bounded: bool) -> str | None:
        """Return why a property is undecided even though no violating run was found.

        Returns None if the absence of such a run proves that the property holds.
        """
        if is_bounded:
            return bound_reason(self.graph.model.world)
        if self.ballots is not None:
            # A folded graph lacks the states with many messages in flight, so it can show a
            # violation, but never that there is none.
            return "no run that repeats itself was found"
        if self.graph.stop_reason is not None:
            return f"the search for runs ended at {self.graph.stop_reason}"
        return None

    def run_in(self, states: Numbers) -> tuple[Lasso | None, bool]:
        """Find a fair run that visits one of `states` infinitely often.

        Returns the run, or None, together with a flag. The flag is True if no run is returned, but
        a candidate was ignored because it may be stuck only at one of the world's bounds.
        """
        component_of = self.components.component_of
        starts = states[self.components.fair[component_of[states]]]
        free = starts[self._unbounded(starts)]
        tried: set[int] = set()
        for start in free.tolist():
            # The first state of a component is the nearest; without folding, it is sufficient.
            if component_of[start] not in tried:
                tried.add(int(component_of[start]))
                lasso = self.components.lasso(start)
                if lasso is not None:
                    return lasso, False
        return None, len(starts) > len(free)

    def _unbounded(self, starts: Numbers) -> Numbers | slice:
        """Return the indices of the states in `starts` that are not stuck at a bound.

        A state qualifies if its strongly connected component contains a state in which no bound of
        the world stops any role.
        """
        is_at_bound = at_bound(self.graph.model.world)
        component_of = self.components.component_of
        if is_at_bound is None or not starts.size:
            return slice(None)
        free = np.zeros(self.components.count, dtype=bool)
        free[component_of[starts]] = True
        members = np.flatnonzero(free[component_of])
        # Only the world's own predicate reads actors, so the other one needs far fewer calls.
        reads_actors = self.graph.model.world.bounded is not None
        bounded = self.graph.where(is_at_bound, reads_actors, members)
        free[:] = False
        free[component_of[members[~bounded]]] = True
        return np.flatnonzero(free[component_of[starts]])

    def trace(self, lasso: Lasso, header: Header) -> Trace:
        """Return an infinite run as a trace: the steps that lead to its loop, and one lap of it."""
        model = self.graph.model
        start, _ = self.graph.path(lasso.at)
        stem, by = self._events(lasso.stem, 0)
        lap, _ = self._events(lasso.cycle, by)
        if self.ballots is not None:
            before = self._locals([*start, *stem])
            self.ballots.confirm(before, [(p, event) for p, events in lap for event in events])

        records = records_of_path(model, [*start, *stem, *lap])
        loop = len(records_of_path(model, [*start, *stem])) if lap else None
        if self.graph.losable.any() and self.ballots is None:
            records = with_losses(model, records, loop)
        return Trace(msgspec.structs.replace(header, loop=loop), records)

    def _events(self, transitions: Sequence[int], by: int) -> tuple[Path, int]:
        """Return the events of some transitions with their real round numbers.

        `by` is the amount that folding has added to every round before these transitions. The
        second result is that amount after them.
        """
        path: Path = []
        for number in transitions:
            process, trace_events = self.graph.event(number)
            if self.ballots is not None:
                trace_events = self.ballots.moved(trace_events, -by)
                by += self.ballots.added(self.graph, number)
            path.append((process, trace_events))
        return path, by

    def _locals(self, path: Path) -> tuple[LocalState, ...]:
        here = [LocalState(initial) for initial in self.graph.model.initials]
        for process, trace_events in path:
            for trace_event in trace_events:
                here[process], _, _ = self.graph.model.apply(process, here[process], trace_event)
        return tuple(here)
