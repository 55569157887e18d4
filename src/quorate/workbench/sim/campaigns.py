"""Campaigns: runs of many seeds on all cores. The result does not depend on the number of cores."""

import time
from collections.abc import Callable, Generator, Iterable, Iterator
from concurrent.futures import BrokenExecutor, Executor
from contextlib import contextmanager
from functools import partial
from itertools import pairwise
from typing import Any

import msgspec

from quorate._platform import shell
from quorate.kernel import Header, NodeId, Trace, World
from quorate.kernel.handler_coverage import Noted, forget, noted
from quorate.workbench.adversary import with_adversaries
from quorate.workbench.lint.shared_state import watch_shared_state
from quorate.workbench.mutants import build_world
from quorate.workbench.sim.fault_options import compatible_with, format_setting
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.parallel import spread
from quorate.workbench.sim.single_run import STEPS_MAX, SimulationResult, simulate
from quorate.workbench.sim.walk import Allowance, is_walkable
from quorate.workbench.sim.walk_schedulers import SCHEDULERS, WAVES, Schedulers, take_walk

CHUNK = 10
WALKS_MIN, WALKS_MAX = 2, 20
STEPS_PER_WALK = 300
"""A seed takes one walk for this many steps of its timed run. Both cost about the same time."""
UNLIMITED_CRASHES = 3
"""The most crashes in a walk of a world with unlimited faults, unless it declares more."""
UNDECIDED_MAX = 3
"""A campaign ends once at least this many runs, and over half of them all, were cut off."""


class Task(msgspec.Struct, frozen=True, kw_only=True):
    """What a campaign runs for each seed.

    A seed is a run in virtual time, followed by a few walks: short runs without time, which reach
    deep violations of invariants. Fault settings describe timed runs, so a task has walks only if
    it is a swarm without `fault_settings`. A synchronous world has none, unless it runs in rounds.

    A task names its world, because a world cannot be sent to another process.

    Attributes:
        protocol: The name of a protocol of the catalogue, or the path of a Python file.
        world: The name of one of its worlds.
        settings: The arguments of that world.
        mutant: The name of a mutant, to run in place of the protocol.
        adversaries: Pairs of a node and the name of its strategy.
        fault_settings: Settings of `Faults` that are the same for every seed.
        swarm: Whether each seed draws the other settings; otherwise they keep their defaults.
        steps_max: The number of steps after which a run is cut off.
        walks: If False, a seed is only its timed run.
        waves: If True, each seed takes 20 walks, all with the wave scheduler, which is made for
            protocols with quorums. If False, only a user's own protocol uses that scheduler, for
            every second walk.
    """

    protocol: str
    world: str = "main"
    settings: dict[str, Any] = {}
    mutant: str | None = None
    adversaries: tuple[tuple[NodeId, str], ...] = ()
    fault_settings: dict[str, Any] = {}
    swarm: bool = True
    steps_max: int = STEPS_MAX
    walks: bool = True
    waves: bool = False

    def command(self, seed: int) -> str:
        """Spell out the command that runs one seed again.

        Args:
            seed: The seed.

        Returns:
            A command line, quoted for a shell.
        """
        words = ["quorate", "simulate", self.protocol, "--seed", str(seed)]
        if self.world != "main":
            words += ["--world", self.world]
        if self.mutant:
            words += ["--mutant", self.mutant]
        for node, strategy in self.adversaries:
            words += ["--adversary", f"{node}={strategy}"]
        for name, value in (self.settings | self.fault_settings).items():
            words += ["--set", f"{name}={format_setting(value)}"]
        if self.waves:
            words.append("--waves")
        return shell.join(words if self.swarm else [*words, "--calm"])

    def build(self) -> World:
        """Build the world.

        Returns:
            The world, with its mutant and adversaries.

        Raises:
            UsageError: If the task names something that does not exist.
        """
        world = build_world(self.protocol, self.world, self.settings, self.mutant)
        return with_adversaries(world, self.adversaries)

    @classmethod
    def of(cls, header: Header) -> Task:
        """Make a task for the world of a trace.

        Args:
            header: The header of the trace.

        Returns:
            A task with that world, and with the default faults.
        """
        return cls(
            protocol=header.protocol,
            world=header.world,
            settings=header.settings,
            mutant=header.mutant,
            adversaries=header.adversaries,
        )

    def header(self) -> Header:
        """Describe the world for a trace.

        Returns:
            The header to pass to `simulate`.
        """
        return Header(
            protocol=self.protocol,
            world=self.world,
            mutant=self.mutant,
            settings=self.settings,
            adversaries=self.adversaries,
            executor="sim",
        )

    def faults(self, seed: int, world: World | None = None) -> Faults:
        """Choose the faults of one seed.

        Args:
            seed: The seed.
            world: The result of `build`, which saves building it again.

        Returns:
            The faults, with `fault_settings` applied.
        """
        world = world or self.build()
        drawn = Faults.swarm(seed, world) if self.swarm else Faults()
        compatible = compatible_with(self.fault_settings, world.synchronous)
        return drawn.with_settings(compatible | self.fault_settings)

    def allowance(self, world: World) -> Allowance:
        """Choose the faults of walks.

        As in timed runs, a world gets only the crashes that it allows. The catalogue's protocols
        also tolerate late messages from a node to itself.

        Args:
            world: The result of `build`.

        Returns:
            The faults that a walk may cause besides those of the network.
        """
        least = UNLIMITED_CRASHES if world.unlimited_faults and not world.has_reliable_links else 0
        return Allowance(max(world.crashes, least), delays_local=not self.is_own)

    @property
    def is_own(self) -> bool:
        """Whether the protocol is a user's file."""
        return self.protocol.endswith(".py")

    def run(self, seed: int, world: World, header: Header | None = None) -> SimulationResult:
        """Run one seed: in virtual time, and then, if it violates nothing, its walks.

        Args:
            seed: The seed.
            world: The result of `build`.
            header: If given, the run is recorded as a trace with this header.

        Returns:
            The first walk that violates a property, or else the timed run.
        """
        faults = self.faults(seed, world)
        timed = simulate(world, seed=seed, faults=faults, header=header, steps_max=self.steps_max)
        return followed_by_walks(self, world, timed, header)

    def traced(self, seed: int) -> tuple[SimulationResult, Trace]:
        """Run one seed, and record it.

        Args:
            seed: The seed.

        Returns:
            The run and its trace.
        """
        world = self.build()
        with watch_shared_state(world), _adding_command_to_errors(self, seed):
            run = self.run(seed, world, self.header())
        assert run.trace is not None  # because it has a header
        return run, run.trace


def has_walks(task: Task, world: World) -> bool:
    """Return whether `task` follows each timed run with walks: short runs that ignore time."""
    return task.walks and task.swarm and not task.fault_settings and is_walkable(world)


def _schedulers(task: Task, number: int) -> Schedulers:
    """Return the schedulers that may be used for the random walk `number` of each seed."""
    # The catalogue gets waves only on request, because its published seeds must stay repeatable.
    return WAVES if task.waves or (task.is_own and number % 2) else SCHEDULERS


def followed_by_walks(
    task: Task, world: World, timed: SimulationResult, header: Header | None = None
) -> SimulationResult:
    """Run the random walks for the seed of the run `timed`, and return the first that fails.

    If no walk violates a property, the result is the timed run.
    """
    if timed.violated or timed.bounded or not has_walks(task, world):
        return timed
    count = min(max(timed.steps // STEPS_PER_WALK, WALKS_MIN), WALKS_MAX)
    count = WALKS_MAX if task.waves else count

    for number in range(count):
        seed = timed.seed * WALKS_MAX + number
        walk = take_walk(world, seed, task.allowance(world), _schedulers(task, number))
        if walk.violated:
            trace = header and walk.trace(msgspec.structs.replace(header, seed=timed.seed))
            return msgspec.structs.replace(
                timed,
                violated=walk.violated,
                steps=len(walk.steps),
                deliveries=walk.deliveries,
                virtual_ms=0,
                trace_hash=trace and trace.hash(),
                trace=trace,
                walks=number + 1,
                undecided=(),
            )
    return msgspec.structs.replace(timed, walks=count)


class Campaign(msgspec.Struct, frozen=True, kw_only=True):
    """The result of many seeds.

    Attributes:
        asked: How many seeds were to be run.
        seeds: How many were run: fewer than `asked` if the campaign was interrupted.
        failures: The runs that violate a property.
        bounded: How many runs were cut off without a verdict.
        reached: The names of the Sometimes properties that held in some run.
        steps: The steps of all runs.
        deliveries: The messages that arrived in all runs.
        walks: How many walks were taken. Those without a violation are not counted in `steps` and
            `deliveries`.
        seconds: The real time that it took.
        cpu_seconds: The processor time of all processes.
        noted: What the runs exercised, from which warnings about unused handlers are derived.
        killed: Whether it was interrupted because the executor lost a process.
        undecided: The names of the `eventually` properties that a bound of the world has left
            unknown in some run.
    """

    asked: int
    seeds: int
    failures: tuple[SimulationResult, ...]
    bounded: int
    reached: tuple[str, ...]
    steps: int
    deliveries: int
    walks: int
    seconds: float
    cpu_seconds: float
    noted: frozenset[Noted] = frozenset()
    killed: bool = False
    undecided: tuple[str, ...] = ()

    @property
    def interrupted(self) -> bool:
        """Whether the campaign ended before all seeds were run."""
        return self.seeds < self.asked


class Batch(msgspec.Struct, frozen=True):
    """The runs of several seeds, their CPU time, and the notes from which warnings are derived."""

    runs: tuple[SimulationResult, ...]
    cpu_seconds: float
    noted: frozenset[Noted]


def run_seeds(task: Task, seeds: Iterable[int], stop_at_failure: bool = False) -> Batch:
    """Run some seeds in this process; with `stop_at_failure`, only up to the first violation."""
    began = time.process_time()
    forget()
    world = task.build()
    runs = []
    with watch_shared_state(world):
        for seed in seeds:
            with _adding_command_to_errors(task, seed):
                runs.append(task.run(seed, world))
            if stop_at_failure and runs[-1].violated:
                break
    return Batch(tuple(runs), time.process_time() - began, frozenset(noted))


@contextmanager
def _adding_command_to_errors(task: Task, seed: int) -> Iterator[None]:
    """Add the command that repeats a run as a note to any exception that ends the run."""
    try:
        yield
    except BaseException as error:
        error.add_note(f"to run it again: {task.command(seed)}")
        raise


def _batches(
    task: Task, seeds: range, executor: Executor | None, stop_at_failure: bool
) -> Generator[Batch]:
    """Yield the runs of all seeds in batches, in the order of the seeds.

    The first few seeds form a batch of their own, so that the campaign can end early if all of
    their runs are cut off.
    """
    run = partial(run_seeds, task, stop_at_failure=stop_at_failure)
    yield from spread(run, [seeds[:UNDECIDED_MAX]], executor)
    ends = UNDECIDED_MAX, *range(CHUNK, len(seeds), CHUNK), len(seeds)
    yield from spread(run, [seeds[at:end] for at, end in pairwise(ends) if at < end], executor)


def campaign(
    task: Task,
    *,
    first: int,
    count: int,
    executor: Executor | None = None,
    progress: Callable[[int], None] | None = None,
    stop_at_failure: bool = False,
) -> Campaign:
    """Run a task with many consecutive seeds.

    An interruption (Ctrl-C, or the loss of one of the executor's processes) ends it early, and so
    do runs that are mostly cut off. The result then covers the seeds run so far.

    Args:
        task: What to run.
        first: The first seed.
        count: The number of seeds.
        executor: Where to run them, as from `executor_for`. None runs them in this process.
        progress: Called now and then with the number of seeds that are done.
        stop_at_failure: End with the first seed that violates a property.

    Returns:
        The failures and the totals, which do not depend on the executor.

    Example:
        >>> from quorate.workbench.sim.campaigns import Task, campaign
        >>> result = campaign(Task(protocol="two_phase_commit"), first=0, count=5)
        >>> result.seeds, result.failures
        (5, ())
    """
    began = time.perf_counter()
    runs: list[SimulationResult] = []
    cpu_seconds = 0.0
    noted: set[Noted] = set()
    cut = 0
    killed = False

    batches = _batches(task, range(first, first + count), executor, stop_at_failure)
    try:
        for batch in batches:
            runs.extend(batch.runs)
            cpu_seconds += batch.cpu_seconds
            noted |= batch.noted
            if progress is not None:
                progress(len(runs))
            cut += sum(run.bounded for run in batch.runs)
            mostly_cut_off = cut >= UNDECIDED_MAX and 2 * cut > len(runs)
            if mostly_cut_off or (stop_at_failure and any(run.violated for run in batch.runs)):
                count = len(runs)
                break
    except (KeyboardInterrupt, BrokenExecutor) as error:
        killed = isinstance(error, BrokenExecutor)
    finally:
        batches.close()

    return Campaign(
        asked=count,
        seeds=len(runs),
        failures=tuple(run for run in runs if run.violated),
        bounded=cut,
        reached=tuple(sorted({name for run in runs for name in run.reached})),
        steps=sum(run.steps for run in runs),
        deliveries=sum(run.deliveries for run in runs),
        walks=sum(run.walks for run in runs),
        seconds=time.perf_counter() - began,
        cpu_seconds=cpu_seconds,
        noted=frozenset(noted),
        killed=killed,
        undecided=tuple(sorted({name for run in runs for name in run.undecided})),
    )
