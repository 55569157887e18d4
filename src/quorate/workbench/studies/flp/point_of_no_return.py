"""Which step settles the decision?

A state is bivalent if several decisions can be reached from it, and univalent if only one can. The
state space is searched for the steps that lead from bivalent to univalent states. States in which a
limit of the world stops a role are left out, since the limit itself may rule out a decision.

Source: Fischer, Lynch and Paterson, Impossibility of Distributed Consensus with One Faulty Process,
JACM 32(2) 1985, section 3.
"""

from collections import Counter
from collections.abc import Hashable
from typing import Any

import msgspec
import numpy as np
import numpy.typing as npt

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.kernel import GlobalState, Header, Network, Note, Receive, Trace, TraceEvent, World
from quorate.kernel.events import core
from quorate.workbench import display, listing
from quorate.workbench.modelcheck.liveness.fairness import FairRuns, explore
from quorate.workbench.modelcheck.liveness.scc import Lasso
from quorate.workbench.modelcheck.search import Limits, Progress
from quorate.workbench.modelcheck.world_model import Model
from quorate.workbench.studies.flp.trilemma import STATES_MAX, Decision, decision_of


class Point(msgspec.Struct, frozen=True):
    """A shortest path to a state from which only `decision` can be reached.

    `steps` counts all steps in the state space that settle this decision, by the type of their
    message or event.
    """

    decision: Hashable
    trace: Trace
    steps: dict[str, int]


class PointsOfNoReturn(msgspec.Struct, frozen=True):
    """The points of no return of a world: one for each decision, with the shortest path first.

    `states` is the number of states, and `open` is the number of bivalent states.
    """

    points: tuple[Point, ...]
    states: int
    open: int

    def to_json(self) -> dict[str, Any]:
        """Return the points as a dict for JSON output, without their traces.

        The key `after` of each point holds the number of steps that lead to the point.
        """
        points = [
            {"decision": point.decision, "steps": point.steps, "after": len(point.trace.records)}
            for point in self.points
        ]
        return {"states": self.states, "open": self.open, "points": points}


def points_of_no_return(
    world: World,
    *,
    decision: Decision = decision_of,
    network: Network | None = None,
    states_max: int = STATES_MAX,
    header: Header | None = None,
    progress: Progress | None = None,
) -> PointsOfNoReturn:
    """Explore a world without crashes, and find the steps that settle the decision.

    Raises UsageError if it has more than `states_max` states, since reachable decisions are then
    unknown.
    """
    links = world.network if network is None else network
    runs = explore(Model(world, links, 0), Limits(states_max), progress)
    graph = runs.graph
    if graph.stop_reason is not None:
        raise UsageError(
            f"the world is too large to explore completely (stopped at {graph.stop_reason}); "
            "use a smaller one"
        )

    where = graph.where
    decisions = set[Hashable]()

    def decided(state: GlobalState) -> set[Hashable]:
        return {value for _, output in state.emitted if (value := decision(output)) is not None}

    def note(state: GlobalState) -> bool:
        decisions.update(decided(state))
        return False

    where(note, False)
    bounded = where(world.bounded) if world.bounded else np.zeros(len(graph), dtype=bool)
    target = graph.target
    source = graph.sources()
    order = sorted(decisions, key=str)

    reach = [
        graph.leading_to(where(lambda state, value=value: value in decided(state), False))
        for value in order
    ]
    several = np.sum(reach, axis=0) > 1
    settles = several[source] & ~several[target] & ~bounded[target]

    points = []
    for value, can in zip(order, reach, strict=True):
        steps = np.flatnonzero(settles & can[target])
        if len(steps):
            points.append(_point(runs, value, steps, header))
    points.sort(key=lambda point: len(point.trace.records))
    return PointsOfNoReturn(tuple(points), len(graph), int(several.sum()))


def _point(
    runs: FairRuns, value: Hashable, steps: npt.NDArray[np.intp], header: Header | None
) -> Point:
    graph = runs.graph
    last = int(steps[0])  # states are numbered in the order of their distance
    _, path = graph.path(graph.source(last))
    lasso = Lasso(int(graph.target[last]), (*path, last), ())

    kinds: Counter[str] = Counter()
    names: dict[int, str] = {}
    for step in steps.tolist():
        label = graph.label[step]
        if label not in names:
            names[label] = _event_name(graph.event(step)[1])
        kinds[names[label]] += 1

    trace = runs.trace(lasso, header or Header(protocol="", executor="check"))
    note = Note(len(trace.records), f"the point of no return: only {value} can be decided now")
    return Point(value, msgspec.structs.replace(trace, notes=(note,)), dict(kinds.most_common()))


def _event_name(trace_events: tuple[TraceEvent, ...]) -> str:
    """Return the name of the type of message, or of the other event, that a step handles."""
    event = core(trace_events[-1])
    return type(event.msg).__name__ if isinstance(event, Receive) else type(event).__name__


def show(found: PointsOfNoReturn) -> None:
    """Print the path to each point, and the kinds of step that settle the decision."""
    print(f"{found.states:,} states, {found.open:,} of them bivalent")
    for point in found.points:
        kinds = ", ".join(f"{kind} {count} times" for kind, count in point.steps.items())
        print()
        terminal.say(
            f"After the last of these steps, {point.decision} is the only decision that can be "
            f"reached. In the whole state space such a step is: {kinds}."
        )
        print()
        listing.print_steps(display.lines_of(point.trace), None, "", None)
        terminal.say(f"      ══ {point.trace.notes[-1].note} ══")
    if not found.points:
        print("no step settles a decision before a limit of the world does")
