"""Campaigns: runs of many seeds on all cores. The result does not depend on the number of cores."""

from __future__ import annotations

import shlex
import time
from collections.abc import Callable, Generator, Iterable
from concurrent.futures import BrokenExecutor, Executor
from functools import partial
from itertools import pairwise
from typing import Any

import msgspec

from quorate.kernel import Header, NodeId, Noted, Trace, World, forget, noted
from quorate.workbench.adversary import with_adversaries
from quorate.workbench.lint.shared_state import watch_shared_state
from quorate.workbench.mutants import build_world
from quorate.workbench.sim.faults import Faults, giving_way, written
from quorate.workbench.sim.parallel import spread
from quorate.workbench.sim.single_run import STEPS_MAX, Run, simulate

CHUNK = 10
UNDECIDED_MAX = 3
"""A campaign ends once at least this many runs, and over half of them all, were cut off."""


class Task(msgspec.Struct, frozen=True, kw_only=True):
    """What to run for each seed. With `swarm`, each seed draws its own faults."""

    protocol: str
    world: str = "main"
    settings: dict[str, Any] = {}
    mutant: str | None = None
    adversaries: tuple[tuple[NodeId, str], ...] = ()
    fault_settings: dict[str, Any] = {}
    swarm: bool = True
    steps_max: int = STEPS_MAX

    def command(self, seed: int) -> str:
        """The command line that runs one seed again."""
        words = ["quorate", "simulate", self.protocol, "--seed", str(seed)]
        if self.world != "main":
            words += ["--world", self.world]
        if self.mutant:
            words += ["--mutant", self.mutant]
        for node, strategy in self.adversaries:
            words += ["--adversary", f"{strategy}={node}"]
        for name, value in (self.settings | self.fault_settings).items():
            words += ["--set", f"{name}={written(value)}"]
        return shlex.join(words if self.swarm else [*words, "--calm"])

    def build(self) -> World:
        """The world to run. Raises UsageError if the task names something that does not exist."""
        world = build_world(self.protocol, self.world, self.settings, self.mutant)
        return with_adversaries(world, self.adversaries)

    @classmethod
    def of(cls, header: Header) -> Task:
        """A task with the world that a trace names."""
        return cls(
            protocol=header.protocol,
            world=header.world,
            settings=header.settings,
            mutant=header.mutant,
            adversaries=header.adversaries,
        )

    def header(self) -> Header:
        """The header of its traces."""
        return Header(
            protocol=self.protocol,
            world=self.world,
            mutant=self.mutant,
            settings=self.settings,
            adversaries=self.adversaries,
            executor="sim",
        )

    def faults(self, seed: int, world: World | None = None) -> Faults:
        """The faults for one seed; `world`: the result of `build`, if the caller has it."""
        world = world or self.build()
        drawn = Faults.swarm(seed, world, self.is_own) if self.swarm else Faults()
        way = giving_way(self.fault_settings, world.synchronous)
        return drawn.with_settings(way | self.fault_settings)

    @property
    def is_own(self) -> bool:
        """Whether the protocol is a user's file.

        Such a world gets only the faults that the checker explores. In the catalogue, a world's
        limits are for the checker alone.
        """
        return self.protocol.endswith(".py")

    def traced(self, seed: int) -> tuple[Run, Trace]:
        """Run one seed again, and return its trace too."""
        world = self.build()
        faults = self.faults(seed, world)
        with watch_shared_state(world):
            run = simulate(
                world, seed=seed, faults=faults, header=self.header(), steps_max=self.steps_max
            )
        assert run.trace is not None  # because it has a header
        return run, run.trace


class Campaign(msgspec.Struct, frozen=True, kw_only=True):
    """The result of many seeds: fewer than `asked` if the campaign was interrupted."""

    asked: int
    seeds: int
    failures: tuple[Run, ...]
    bounded: int
    reached: tuple[str, ...]
    steps: int
    deliveries: int
    seconds: float
    cpu_seconds: float
    noted: frozenset[Noted] = frozenset()
    killed: bool = False  # interrupted because the executor lost a process

    @property
    def interrupted(self) -> bool:
        """Whether it ended before all seeds were run."""
        return self.seeds < self.asked


class Batch(msgspec.Struct, frozen=True):
    """The runs of some seeds, their processor time, and what was noted."""

    runs: tuple[Run, ...]
    cpu_seconds: float
    noted: frozenset[Noted]


def run_seeds(task: Task, seeds: Iterable[int]) -> Batch:
    """Run some seeds, in this process."""
    began = time.process_time()
    forget()
    world = task.build()
    with watch_shared_state(world):
        runs = tuple(
            simulate(world, seed=seed, faults=task.faults(seed, world), steps_max=task.steps_max)
            for seed in seeds
        )
    return Batch(runs, time.process_time() - began, frozenset(noted))


def _batches(task: Task, seeds: range, executor: Executor | None) -> Generator[Batch, None, None]:
    """The runs of all seeds, in order.

    The first few run alone: if all of them are cut off, the campaign ends there.
    """
    run = partial(run_seeds, task)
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
    """Run seeds `first` to `first + count - 1`, on an executor or in this process.

    An interruption (Ctrl-C, or the loss of one of the executor's processes) ends it early; the
    result then covers the seeds run so far.
    """
    began = time.perf_counter()
    runs: list[Run] = []
    cpu_seconds = 0.0
    noted: set[Noted] = set()
    killed = False
    batches = _batches(task, range(first, first + count), executor)
    try:
        for batch in batches:
            runs.extend(batch.runs)
            cpu_seconds += batch.cpu_seconds
            noted |= batch.noted
            if progress is not None:
                progress(len(runs))
            cut = sum(run.bounded for run in runs)
            hopeless = cut >= UNDECIDED_MAX and 2 * cut > len(runs)
            if hopeless or (stop_at_failure and any(run.violated for run in batch.runs)):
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
        bounded=sum(run.bounded for run in runs),
        reached=tuple(sorted({name for run in runs for name in run.reached})),
        steps=sum(run.steps for run in runs),
        deliveries=sum(run.deliveries for run in runs),
        seconds=time.perf_counter() - began,
        cpu_seconds=cpu_seconds,
        noted=frozenset(noted),
        killed=killed,
    )
