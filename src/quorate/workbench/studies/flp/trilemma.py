"""What does a consensus protocol give up: safety, fault tolerance or termination?

No deterministic protocol for asynchronous links has all three. So one that can decide either way
has a run in which nodes disagree, or a live node waits forever once another has stopped, or no node
ever decides although none stops and every message arrives. The state space is searched for each.

Source: Fischer, Lynch and Paterson, Impossibility of Distributed Consensus with One Faulty Process,
JACM 32(2) 1985.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from typing import Any

import msgspec

from quorate._util import terminal
from quorate.errors import UsageError
from quorate.kernel import (
    Crash,
    GlobalState,
    Header,
    Kind,
    Network,
    NodeId,
    Note,
    Output,
    Trace,
    World,
)
from quorate.properties import commit, consensus
from quorate.workbench import display
from quorate.workbench.modelcheck.local_state import LocalState, RawMove
from quorate.workbench.modelcheck.search import Limits, Progress
from quorate.workbench.modelcheck.world_model import Model
lazy from quorate.workbench.modelcheck.liveness.ballot_folding import ballots_grow
lazy from quorate.workbench.modelcheck.liveness.fairness import FairRuns, explore, explore_folded
lazy from quorate.workbench.modelcheck.liveness.scc import Lasso

STATES_MAX = 500_000
DISAGREES = "nodes disagree"
BLOCKS = "one node stops, another waits forever"
NEVER = "no node stops, and none ever decides"
VIOLATIONS = (DISAGREES, BLOCKS, NEVER)

Decision = Callable[[Output], Hashable | None]
"""A function that returns the decision in an output, or None if the output is not a decision."""


def decision_of(output: Output) -> Hashable | None:
    """Return the decided value or transaction outcome in `output`, or None if it is no decision."""
    if isinstance(output, consensus.Decided):
        return output.value
    return output.outcome.value if isinstance(output, commit.Decided) else None


def still_possible(decisions: Iterable[Hashable]) -> str:
    """Return the note for the end of a run, which names the decisions that can be reached."""
    return f"still possible: {' or '.join(sorted(map(str, decisions)))}"


class Violation(msgspec.Struct, frozen=True):
    """The result of the search for one of the three `VIOLATIONS`.

    If `result` is "found", `trace` shows the violation from the configuration `initial`. "excluded"
    means that no run has the violation, and "not found" means that the search was incomplete.
    """

    name: str
    result: str
    initial: str | None = None
    trace: Trace | None = None


class Initial(msgspec.Struct, frozen=True):
    """An initial configuration and the decisions that can be reached from it.

    The configuration is univalent if one decision is reachable, and bivalent if several are. Unless
    `complete` is true, the search may have missed some decisions.
    """

    name: str
    decisions: tuple[Hashable, ...]
    complete: bool


class FlpResult(msgspec.Struct, frozen=True):
    """The result for each of the three `VIOLATIONS`, and the valence of each initial configuration.

    `limits` says what kept the search from covering all runs.
    """

    violations: tuple[Violation, ...]
    initials: tuple[Initial, ...]
    limits: tuple[str, ...] = ()

    @property
    def given_up(self) -> Violation | None:
        """The first violation that was found."""
        return next(
            (violation for violation in self.violations if violation.result == "found"), None
        )

    @property
    def bivalent(self) -> tuple[str, ...]:
        """The initial configurations from which several decisions can be reached."""
        return tuple(one.name for one in self.initials if len(one.decisions) > 1)

    def to_json(self) -> dict[str, Any]:
        """Return the results of the search as a dict for JSON output, without the traces."""
        return {
            "gives_up": self.given_up.name if self.given_up else None,
            "violations": {violation.name: violation.result for violation in self.violations},
            "decisions": {one.name: one.decisions for one in self.initials},
            "bivalent": self.bivalent,
            "limits": self.limits,
        }


def flp(
    worlds: Mapping[str, World],
    *,
    decision: Decision = decision_of,
    network: Network | None = None,
    states_max: int = STATES_MAX,
    headers: Mapping[str, Header] = {},
    progress: Progress | None = None,
) -> FlpResult:
    """Search for the three `VIOLATIONS` from each initial configuration in `worlds`.

    At most one of the crashable nodes stops. If ballots grow without bound, no node stops.
    `network` replaces the network model of the worlds. Every message arrives, possibly more than
    once if the network is a set. `headers` has the trace header for each world's name. Raises
    UsageError for a protocol that flips coins, because the theorem does not apply to such a
    protocol.
    """
    found: dict[str, Violation] = {}
    limits: list[str] = []
    initials = []
    for name, world in worlds.items():
        links = world.network if network is None else network
        header = headers.get(name, Header(protocol="", executor="check"))
        decisions: set[Hashable] = set()
        complete = False

        for runs in _explored(world, links, states_max, progress):
            search = _Search(runs, decision)
            decisions |= search.decisions
            complete = runs.graph.stop_reason is None and runs.ballots is None
            limits += world.bounds
            if runs.graph.stop_reason is not None:
                limits.append(f"the search ended at {runs.graph.stop_reason}")
            if runs.ballots is not None:
                limits.append("ballots grow without end, so only some runs without a crash count")
            for violation, trace in search.violations(header):
                found.setdefault(violation, Violation(violation, "found", name, trace))
            if found:
                break
        initials.append(Initial(name, tuple(sorted(decisions, key=str)), complete))

    violations = (
        found.get(name) or Violation(name, "not found" if limits else "excluded")
        for name in VIOLATIONS
    )
    return FlpResult(tuple(violations), tuple(initials), tuple(dict.fromkeys(limits)))


class _Stopping(Model):
    """A model in which a crashed node never restarts."""

    def __init__(self, world: World, network: Network, crashes: int) -> None:
        super().__init__(world, network, crashes)
        self.stops = True

    def moves_after_crash(
        self, process: int, before: LocalState, crash: Crash, budget: int
    ) -> Iterator[RawMove]:
        down, effects, sent = self.apply(process, before, crash)
        stopped = LocalState(self.initials[process], outputs=down.outputs, up=False)
        yield RawMove((crash,), stopped, sent, self.outputs_of(process, effects), 1)


def _explored(
    world: World, network: Network, states_max: int, progress: Progress | None
) -> Iterator[FairRuns]:
    world = msgspec.structs.replace(world, delivers=True)  # the theorem needs no lost message
    model = Model(world, network, 0)
    if ballots_grow(model):
        yield from explore_folded(model, progress)
    else:
        yield explore(_Stopping(world, network, 1), Limits(states_max), progress)


class _Search:
    """Looks for violations in the runs from one initial configuration."""

    def __init__(self, runs: FairRuns, decision: Decision) -> None:
        self._runs = runs
        self._decision = decision
        self._reject_coins(runs.graph.model)
        self.decisions: set[Hashable] = set()
        self._deciders: set[NodeId] = set()
        where = runs.graph.where
        self._disagree = where(self._disagreeing, False)
        self._undecided = where(lambda state: not self._decided(state), False)
        self._waiting = where(self._some_waits)

    @staticmethod
    def _reject_coins(model: Model) -> None:
        for initial, locals in zip(model.initials, model.locals, strict=True):
            if any(local.offers for local in locals):
                raise UsageError(
                    f"the FLP analysis requires a deterministic protocol, but {initial.me} "
                    "calls ctx.choose"
                )

    def _decided(self, state: GlobalState) -> dict[NodeId, Hashable]:
        pairs = ((node, self._decision(output)) for node, output in state.emitted)
        return {node: value for node, value in pairs if value is not None}

    def _disagreeing(self, state: GlobalState) -> bool:
        decided = self._decided(state)
        self.decisions |= set(decided.values())
        self._deciders |= decided.keys()
        return len(set(decided.values())) > 1

    def _some_waits(self, state: GlobalState) -> bool:
        return bool((self._deciders & state.actors.keys()) - self._decided(state).keys())

    def violations(self, header: Header) -> Iterator[tuple[str, Trace]]:
        """Yield the name and a trace for each kind of violation that the search has found.

        The kinds are disagreement, blocking after a crash, and never deciding.
        """
        if self._disagree.any():
            first = int(self._disagree.argmax())
            stem = tuple(self._runs.graph.path(first)[1])
            yield DISAGREES, self._trace(Lasso(first, stem, ()), DISAGREES, header)

        whole = self._runs.all_running
        for violation, states in (
            (BLOCKS, self._waiting & ~whole),
            (NEVER, self._undecided & whole),
        ):
            lasso, _ = self._runs.run_in(states.nonzero()[0])
            if lasso is not None:
                yield violation, self._trace(lasso, violation, header)

    def _trace(self, lasso: Lasso, violation: str, header: Header) -> Trace:
        """Return the trace of a run.

        Its header names the property of the world that it violates, if there is one.
        """
        graph = self._runs.graph
        state = graph.global_state(lasso.at)
        kind = Kind.ALWAYS if violation == DISAGREES else Kind.EVENTUALLY
        broken = (
            prop.name
            for prop in graph.model.world.properties
            if prop.kind is kind and prop.per is None and not prop.holds(state)
        )
        named = msgspec.structs.replace(header, violated=next(broken, None))
        trace = self._runs.trace(lasso, named)
        if violation == NEVER and (possible := self._reachable(lasso.at)):
            note = Note(len(trace.records), still_possible(possible))
            return msgspec.structs.replace(trace, notes=(note,))
        return trace

    def _reachable(self, state: int) -> list[Hashable]:
        """Return the decisions that the explored runs reach from a state."""
        graph = self._runs.graph

        def is_reachable(value: Hashable) -> bool:
            decided = graph.where(lambda later: value in self._decided(later).values(), False)
            return bool(graph.leading_to(decided)[state])

        return [value for value in self.decisions if is_reachable(value)]


def _why_nothing(result: FlpResult) -> str | None:
    """Explain why the FLP theorem promises no violation here, or return None if unknown."""
    decisions = {decision for one in result.initials for decision in one.decisions}
    if not decisions:
        return (
            "No node decides in any run that was searched. The theorem is about protocols that "
            "output `Decided`, as those for consensus and commit do."
        )
    if result.given_up or result.limits:
        return None
    if len(decisions) == 1:
        return (
            "Only one decision is possible. The theorem is about protocols that can decide either "
            "way: give other initial configurations with --inputs."
        )
    return (
        "This world assumes more than the theorem allows, such as synchronous rounds, accurate "
        "news of failures, or nodes that cannot crash."
    )


def show(result: FlpResult) -> None:
    """Print the violations and the initial configurations, and the run of the first violation."""
    terminal.table(
        ("what goes wrong", "result", "initial configuration"),
        [
            (violation.name, violation.result, violation.initial or "")
            for violation in result.violations
        ],
    )
    print()
    terminal.table(
        ("initial configuration", "reachable decisions", "valence"),
        [
            (
                one.name,
                ", ".join(map(str, one.decisions)) + ("" if one.complete else " at least"),
                "bivalent" if one.name in result.bivalent else "univalent" if one.complete else "",
            )
            for one in result.initials
        ],
    )

    if result.limits:
        print()
        terminal.say(f"What was not found may still happen: {'; '.join(result.limits)}.")
    given_up = result.given_up
    if why := _why_nothing(result):
        print()
        terminal.say(why)

    if given_up is not None and given_up.trace is not None:
        print(f"\n{given_up.name[0].upper()}{given_up.name[1:]}:\n")
        display.print_run(given_up.trace)
