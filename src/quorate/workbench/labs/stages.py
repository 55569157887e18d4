"""The stages of a lab that run in virtual time, and the grade that each one gives."""

import enum
import itertools
import random
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from typing import Any, ClassVar

import msgspec

from quorate.errors import ProtocolBug, UsageError
from quorate.kernel import Clocks, Header, Kind, NodeId, Output, Trace, World
from quorate.protocols import build_world
from quorate.workbench.labs.fault_models import FaultModel, no_faults
from quorate.workbench.lint.shared_state import shared_state_warnings, watch_shared_state
from quorate.workbench.sim import Faults, SimulationResult, simulate
from quorate.workbench.sim.editable_trace import is_timed
from quorate.workbench.sim.fault_schedule import Act
from quorate.workbench.sim.walk import Allowance, Walk, is_walkable
from quorate.workbench.sim.walk_schedulers import SCHEDULERS, WAVES, Schedulers, take_walk
from quorate.workbench.traces.cost import measure
from quorate.workbench.traces.diagram_model import build_diagram
lazy from quorate.workbench.modelcheck import Status, check

STEPS_MAX = 100_000
"""The most steps of one simulated run. The catalogue's protocols need a few thousand."""

FURTHER_SEEDS = 8
"""How many more seeds are tried after a failure, in the hope of a shorter failing run."""

FURTHER_STEPS = 10_000
"""No more seeds are tried once the failing runs have taken this many steps in all."""

FURTHER_WALKS = 300
"""How many more walks are tried after an exception, in the hope of a violated property."""

SEEDS_PER_CASE = 1_000_000
"""The walks of each case have their own seeds, or else all cases would meet the same faults."""

WALK_CLOCKS = Clocks(tick_ms=50, ticks=10_000, drift_ppm=0)
"""Time in the walks of a solution that reads a clock, unless the lab's world has clocks."""

COST_SEEDS = 5
STEP_FAILS = "no step fails "


class Mark(enum.StrEnum):
    """The outcome of a stage."""

    PASSED = "passed"
    CUT_SHORT = "cut short"  # a search or a real run reached its limit without a verdict
    FAILED = "failed"
    SKIPPED = "skipped"

    @property
    def passes(self) -> bool:
        """Whether the student gets credit for the stage.

        A stage that was cut short counts, because a correct solution may have too many states to
        explore.
        """
        return self in (Mark.PASSED, Mark.CUT_SHORT)


class Grade(msgspec.Struct, frozen=True):
    """The result of one stage.

    `detail` says what was checked, or what went wrong. `violated` names the broken property, and
    `trace` is a run that shows the failure.
    """

    mark: Mark
    detail: str
    violated: str | None = None
    trace: Trace | None = None


class Case(msgspec.Struct, frozen=True):
    """One configuration in which a stage runs the solution.

    Attributes:
        world: The name of one of the lab's worlds.
        settings: The arguments of that world's function.
    """

    world: str = "main"
    settings: Mapping[str, Any] = {}


def combinations(world: str = "main", /, **choices: Iterable[Any]) -> tuple[Case, ...]:
    """Return a case for each combination of some settings.

    A stage draws its faults without regard to the case, so with these cases, each setting is tested
    together with every other setting and every kind of fault. A list of hand-picked cases misses
    the bugs that need two conditions at once, such as a crash during a long lease.

    Args:
        world: The name of one of the lab's worlds.
        **choices: For each setting of that world, the values that it may have.

    Returns:
        The cases, for the `cases` of a stage.

    Example:
        >>> from quorate.workbench.labs import combinations
        >>> [case.settings for case in combinations(clients=(2, 3), down=("a1",))]
        [{'clients': 2, 'down': 'a1'}, {'clients': 3, 'down': 'a1'}]
    """
    rows = itertools.product(*choices.values())
    return tuple(Case(world, dict(zip(choices, row, strict=True))) for row in rows)


class Stage(msgspec.Struct, frozen=True, kw_only=True):
    """The base class of stages."""

    name: str
    summary: str
    cases: tuple[Case, ...] = (Case(),)

    def grade(self, file: str) -> Grade:
        """Judge a solution, in this process and without a time limit.

        Args:
            file: The path of the solution.

        Returns:
            The mark, what was checked, and a failing run if there is one.
        """
        raise NotImplementedError

    def extent(self) -> str:
        """Describe how much the stage checks.

        Returns:
            A few words for the handout, such as "200 simulated runs".
        """
        raise NotImplementedError


class Simulated(Stage, frozen=True, kw_only=True):
    """A stage that simulates runs under random faults, and requires progress once they have ended.

    Attributes:
        name: The name of the stage in reports, and for `--stage`.
        summary: What happens in the stage, for the handout.
        cases: The configurations. Successive runs use them in rotation.
        faults: Draws the faults of a run from a `random.Random`, as `lossy` does.
        runs: The number of runs. Their seeds are fixed, so a grade can be repeated.
    """

    faults: FaultModel
    runs: int

    def grade(self, file: str) -> Grade:
        worlds = [world_for(file, case) for case in self.cases]
        failures: list[SimulationResult] = []
        for seed in range(self.runs):
            if failures and seed > failures[0].seed + FURTHER_SEEDS:
                break
            if sum(run.steps for run in failures) >= FURTHER_STEPS:
                break
            run = simulate_solution(
                worlds[seed % len(worlds)], seed, self.faults(random.Random(seed))
            )
            if run.violated:
                failures.append(run)
            elif run.bounded and not failures:
                return _too_long(run)

        if not failures:
            return Grade(Mark.PASSED, f"no violation in {self.extent()}")

        shortest = min(failures, key=lambda run: run.steps)
        seed = shortest.seed
        header = header_for(file, self.cases[seed % len(worlds)], "sim")
        run = simulate_solution(
            worlds[seed % len(worlds)], seed, self.faults(random.Random(seed)), header
        )

        if run.violated != shortest.violated:
            raise ProtocolBug(
                f"handlers must be deterministic, but a violation of {shortest.violated} could "
                "not be reproduced: do not use random, time or global variables"
            )
        return violation(run.violated, run.trace)

    def extent(self) -> str:
        return f"{self.runs:,} simulated runs"


class Walks(Stage, frozen=True, kw_only=True):
    """A stage that tests the invariants in walks, which are short runs that ignore time.

    `quorate simulate` takes such walks, too. A walk may stop a round at any step, so it finds bugs
    that need several changes of leader. Timed runs rarely reach these bugs, and the model checker
    would have to explore too many states. The stage also simulates the world "main" once without
    faults, so that a solution that does nothing fails.

    Attributes:
        name: The name of the stage in reports, and for `--stage`.
        summary: What happens in the stage, for the handout.
        cases: The configurations. A synchronous world must have the network `ROUNDS`.
        walks: The number of walks in each configuration. Their seeds are fixed.
        crashes: The maximum number of crashes in a walk. Use it to exceed `World.crashes`, which is
            meant for the model checker. The higher of the two limits applies.
    """

    walks: int
    crashes: int = 0
    _schedulers: ClassVar[Schedulers] = SCHEDULERS

    def grade(self, file: str) -> Grade:
        progress = without_faults(file)
        if not progress.mark.passes:
            return progress

        worlds = [self._world(file, case) for case in self.cases]
        with ExitStack() as watchers:
            for world in worlds:
                watchers.enter_context(rejecting_shared_state(world))
            return self._judge(file, self._walks(worlds))

    def _judge(self, file: str, walks: Iterable[tuple[Case, Walk]]) -> Grade:
        """Grade the walks, and prefer a violated property to an exception as the failure."""
        exception: Grade | None = None
        further = 0
        for case, walk in walks:
            # An exception is often a late effect of a broken invariant, which explains more.
            is_exception = str(walk.violated).startswith(STEP_FAILS)
            if walk.violated and not (is_exception and exception):
                grade = violation(walk.violated, walk.trace(header_for(file, case, "walk")))
                if not is_exception:
                    return grade
                exception = grade
            further += exception is not None
            if further > FURTHER_WALKS:
                break
        return exception or Grade(Mark.PASSED, f"no violation in {self.extent()}")

    def _walks(self, worlds: list[World]) -> Iterator[tuple[Case, Walk]]:
        for number, (index, world) in itertools.product(range(self.walks), enumerate(worlds)):
            allowance = Allowance(max(world.crashes, self.crashes))
            seed = index * SEEDS_PER_CASE + number
            yield self.cases[index], take_walk(world, seed, allowance, self._schedulers)

    def _world(self, file: str, case: Case) -> World:
        world = world_for(file, case)
        if world.clocks is None and is_timed(world):
            world = msgspec.structs.replace(world, clocks=WALK_CLOCKS)
        if not is_walkable(world):
            raise UsageError(
                f"stage {self.name} requires a world that is asynchronous or runs in rounds, got "
                f"the synchronous world {case.world}"
            )
        return world

    def extent(self) -> str:
        return f"{self.walks * len(self.cases):,} walks"


class Waves(Walks, frozen=True, kw_only=True):
    """A stage of walks in which leaders take turns, and each wave of messages has its own quorum.

    Use this stage for a task that is solved with quorums. A wave consists of the messages that a
    leader sends at once, and their responses. Several consecutive leaders are interrupted, their
    quorums overlap as little as possible, and old responses arrive among the current ones. Each
    decision is probed at once: the walk is forked, and each quorum without the deciding node goes
    on alone. `Walks` tries a wider range of schedules, but rarely produces a schedule of this kind.

    Attributes:
        name: The name of the stage in reports, and for `--stage`.
        summary: What happens in the stage, for the handout.
        cases: The configurations. A synchronous world must have the network `ROUNDS`.
        walks: The number of walks in each configuration. Their seeds are fixed.
        crashes: The maximum number of crashes in a walk, unless `World.crashes` is higher.
    """

    _schedulers: ClassVar[Schedulers] = WAVES


class Exhaustive(Stage, frozen=True, kw_only=True):
    """A stage that model-checks the invariants: it explores every schedule of a small world.

    If a search reaches a limit without finding a violation, the stage is marked "cut short": the
    student gets credit, and the report says that the check is incomplete. The same happens if no
    state satisfies a `sometimes` property, which shows that the world's bounds are too tight for
    this design. The stage also simulates the world "main" once without faults, so that a solution
    that does nothing fails.

    Attributes:
        name: The name of the stage in reports, and for `--stage`.
        summary: What happens in the stage, for the handout.
        cases: The configurations, each of which is searched.
        states_max: The most states to explore in each configuration. The limit is a count and not
            a time, so that a solution gets the same grade on every machine.
        reduce: Whether to skip the steps that no property can observe, as `check` does.
        liveness: Whether `eventually` properties must hold in every fair schedule, too. Set this
            only if the actors are not `limited`, and the task can be solved without assumptions on
            timing. Consensus, for example, needs such assumptions. Without `liveness`, use
            `Outages` to fail a solution that gives up.
    """

    states_max: int = 100_000
    reduce: bool = False
    liveness: bool = False

    def grade(self, file: str) -> Grade:
        progress = without_faults(file)
        if not progress.mark.passes:
            return progress

        states = 0
        bounds: dict[str, None] = {}
        gaps = []
        for case in self.cases:
            world = world_for(file, case)
            checked = (
                prop
                for prop in world.properties
                if self.liveness or prop.kind is not Kind.EVENTUALLY
            )
            result = check(
                msgspec.structs.replace(world, properties=tuple(checked)),
                header=header_for(file, case, "check"),
                states_max=self.states_max,
                reduce=self.reduce,
            )

            for verdict in result.verdicts:
                if verdict.trace is not None:
                    return violation(verdict.name, verdict.trace)

            states += result.distinct
            bounds |= dict.fromkeys(result.bounds)
            if result.cut:
                bounds["up to the bound `within`"] = None
            if result.stop_reason:
                gaps.append(f"ended at {result.stop_reason}")
            elif unmet := next((v for v in result.verdicts if v.verdict is not Status.HOLDS), None):
                gaps.append(
                    f"never got to {unmet.name!r} within the bounds"
                    if unmet.kind == Kind.SOMETIMES.value
                    else f"left {unmet.name!r} open ({unmet.reason})"
                )

        if gaps:
            return Grade(
                Mark.CUT_SHORT,
                f"no violation was found, but not all schedules were checked: {len(gaps)} of "
                f"{len(self.cases)} searches {', or '.join(dict.fromkeys(gaps))}",
            )

        within = f" ({'; '.join(bounds)})" if bounds else ""
        judged = "the invariants and liveness" if self.liveness else "the invariants"
        return Grade(Mark.PASSED, f"{judged} hold in all {states:,} states{within}")

    def extent(self) -> str:
        return "model checking"


class MessageCost(Stage, frozen=True, kw_only=True):
    """A stage that counts the messages between nodes in runs without faults.

    Everything that an actor sends to one node in one step counts as one message.

    Attributes:
        name: The name of the stage in reports, and for `--stage`.
        summary: What happens in the stage, for the handout.
        cases: The configurations. The run with the most messages determines the grade.
        messages_max: The most messages that a run may take.
        during_ms: How long messages are counted, in virtual time. With 0, they are counted until
            the last new output.
        until: If given, messages are counted until the first output of this type instead.
    """

    messages_max: int
    during_ms: int = 0
    until: type[Output] | None = None

    def grade(self, file: str) -> Grade:
        counted = []
        for case in self.cases:
            world = world_for(file, case)
            for seed in range(COST_SEEDS):
                faults = no_faults(random.Random(seed))
                faults = msgspec.structs.replace(faults, unsafe_ms=self.during_ms)
                run = simulate_solution(world, seed, faults, header_for(file, case, "sim"))
                if run.violated:  # otherwise a solution that sends nothing would be the cheapest
                    return violation(run.violated, run.trace)
                if run.bounded:
                    return _too_long(run)
                assert run.trace is not None  # because it has a header
                trace = self._counted_part(run.trace, world)
                counted.append((measure(build_diagram(trace, world.processes)).messages, trace))

        messages, trace = max(counted, key=lambda pair: pair[0])
        detail = f"{messages:,} messages (limit {self.messages_max:,})"
        if messages > self.messages_max:
            return Grade(Mark.FAILED, detail, trace=trace)
        return Grade(Mark.PASSED, detail)

    def _counted_part(self, trace: Trace, world: World) -> Trace:
        """Return the beginning of a trace, up to the last step whose messages are counted."""
        if self.during_ms:
            end = sum(record.at_us <= self.during_ms * 1000 for record in trace.records)
        else:
            first_seen: dict[tuple[NodeId, Output], int] = {}
            for number, step in enumerate(build_diagram(trace, world.processes).steps, start=1):
                for emitted in step.outputs:
                    first_seen.setdefault(emitted, number)
            awaited = (at for (_, output), at in first_seen.items() if type(output) is self.until)
            end = next(awaited, max(first_seen.values(), default=len(trace.records)))
        return Trace(trace.header, trace.records[:end])

    def extent(self) -> str:
        output = f"the first {self.until.__name__}" if self.until else "the last output"
        end = f"in the first {self.during_ms:,} ms" if self.during_ms else f"until {output}"
        return f"at most {self.messages_max:,} messages {end}"


def world_for(file: str, case: Case) -> World:
    """Build the world of a case with the actors of a solution."""
    return build_world(file, case.world, case.settings)


def header_for(file: str, case: Case, executor: str) -> Header:
    """Return the header from which `quorate play` builds the same world again."""
    return Header(protocol=file, world=case.world, settings=dict(case.settings), executor=executor)


def violation(name: str | None, trace: Trace | None) -> Grade:
    """Return the grade for a violated property, or for an exception in a handler."""
    error = str(name).removeprefix(STEP_FAILS)
    detail = f"violates {name}" if error == name else f"a handler raised an exception {error}"
    return Grade(Mark.FAILED, detail, name, trace)


def without_faults(file: str, cases: tuple[Case, ...] = (Case(),)) -> Grade:
    """Grade a solution by simulating each case once without faults, and requiring progress.

    This catches a solution that does nothing, which would satisfy every invariant.
    """
    stage = Simulated(name="", summary="", cases=cases, faults=no_faults, runs=len(cases))
    return stage.grade(file)


def simulate_solution(
    world: World,
    seed: int,
    faults: Faults,
    header: Header | None = None,
    acts: tuple[Act, ...] = (),
) -> SimulationResult:
    """Simulate one run of a solution, within the limit on steps that the handout names."""
    with rejecting_shared_state(world):
        return simulate(
            world, seed=seed, faults=faults, header=header, steps_max=STEPS_MAX, acts=acts
        )


@contextmanager
def rejecting_shared_state(world: World) -> Iterator[None]:
    """Raise ProtocolBug if the actors change a global variable within the block."""
    with watch_shared_state(world):
        yield
    # All nodes of a run share one Python process. Nodes that agree through a global variable would
    # pass every stage, and fail on separate machines.
    for warning in shared_state_warnings(world):
        raise ProtocolBug(warning)


def _too_long(run: SimulationResult) -> Grade:
    return Grade(
        Mark.FAILED,
        f"a run was stopped without a verdict after {run.steps:,} steps in {run.virtual_ms:,} ms "
        "of virtual time: look for messages that trigger each other forever, or very short timers",
    )
