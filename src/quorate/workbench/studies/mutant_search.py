"""Which checks of a protocol matter, and how many seeds does it take to notice that one is missing?

A mutant is a protocol without one of its checks. Each is simulated with seeds 0, 1, and so on until
one violates the property that the check is there for; that run is then shrunk. Mutants that no seed
finds need the model checker: `quorate check PROTOCOL --mutants`.

Command: `quorate simulate PROTOCOL --mutants`, or `--all --mutants`.
"""

import time
from collections.abc import Iterable, Sequence
from concurrent.futures import Executor
from contextlib import closing

import msgspec

from quorate._util import progress_display, terminal
from quorate.kernel import Kind, World
from quorate.workbench.mutants import find_mutant, find_mutants
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.parallel import spread
from quorate.workbench.sim.shrinker import shrink


class Search(msgspec.Struct, frozen=True):
    """A request to simulate one mutant until it fails.

    The mutant is given by name, because a world cannot be sent to another process.
    """

    protocol: str
    mutant: str
    seeds: int
    shrinks: bool = True


class SearchResult(msgspec.Struct, frozen=True, kw_only=True):
    """The result of simulating one mutant with up to `seeds` seeds.

    `seed` is the first seed that catches the mutant, or None. `steps` is the length of that run,
    and `shrunk` is its length after shrinking. A `sometimes` property counts as violated if no seed
    satisfies it.
    """

    protocol: str
    mutant: str
    summary: str
    breaks: str
    seeds: int
    seed: int | None
    steps: int | None
    shrunk: int | None
    command: str | None
    cpu_seconds: float


def searches(protocols: Iterable[str], seeds: int) -> list[Search]:
    """Return a search for each mutant of the given protocols."""
    return [
        Search(protocol, mutant.name, seeds)
        for protocol in protocols
        for mutant in find_mutants(protocol)
    ]


def trial_of(protocol: str, name: str) -> tuple[Task, World]:
    """Return the simulation task and the world for testing the mutant `name`.

    The world checks only the property that the mutant is expected to violate.
    """
    mutant = find_mutant(protocol, name)
    task = Task(protocol=protocol, mutant=name, settings=dict(mutant.at_large))
    world = task.build()
    broken = tuple(prop for prop in world.properties if prop.name == mutant.breaks)
    return task, msgspec.structs.replace(world, properties=broken)


def search(wanted: Search) -> SearchResult:
    """Simulate a mutant until a seed finds it, and shrink that run if asked to."""
    began = time.process_time()
    mutant = find_mutant(wanted.protocol, wanted.mutant)
    task, world = trial_of(wanted.protocol, wanted.mutant)
    (prop,) = world.properties
    seed = _first_failing_seed(task, world, wanted.seeds)

    steps = None
    shrunk = None
    if seed is not None and wanted.shrinks and prop.kind is not Kind.SOMETIMES:
        run = task.run(seed, world, task.header())
        assert run.trace is not None
        steps = len(run.trace.records)
        shrunk = shrink(run.trace).after

    return SearchResult(
        protocol=wanted.protocol,
        mutant=mutant.name,
        summary=mutant.summary,
        breaks=mutant.breaks,
        seeds=wanted.seeds,
        seed=seed,
        steps=steps,
        shrunk=shrunk,
        command=None if seed is None else task.command(seed),
        cpu_seconds=time.process_time() - began,
    )


def _first_failing_seed(task: Task, world: World, seeds: int) -> int | None:
    """Return the first seed that violates the world's only property, or None.

    If no seed satisfies a `sometimes` property, the result is the last seed.
    """
    (prop,) = world.properties
    for seed in range(seeds):
        run = task.run(seed, world)
        if run.violated == prop.name:
            return seed
        if prop.name in run.reached:
            return None
    return seeds - 1 if prop.kind is Kind.SOMETIMES else None


def find_all(work: Sequence[Search], executor: Executor | None, json: bool) -> int:
    """Run the searches, and print how many seeds each one took.

    Returns the exit code, which is 2 if a mutant was not caught or the user interrupted.
    """
    found: list[SearchResult] = []
    with closing(spread(search, work, executor)) as results:
        try:
            found.extend(
                progress_display.progress(
                    results, lambda result: f"{result.protocol} {result.mutant}"
                )
            )
        except KeyboardInterrupt:
            terminal.warn(f"interrupted after {len(found)} of {len(work)} searches")

    if json:
        terminal.print_json(found)
    else:
        show(found)
    return 2 if len(found) < len(work) or any(result.seed is None for result in found) else 0


def show(found: Sequence[SearchResult]) -> None:
    """Print a table that shows how many seeds were needed to catch each mutant."""
    rows = [
        (
            f"{result.protocol} {result.mutant}",
            f"> {result.seeds:,}" if result.seed is None else f"{result.seed + 1:,}",
            "–" if result.shrunk is None else f"{result.steps:,} → {result.shrunk}",
        )
        for result in found
    ]
    terminal.table(("mutant", "seeds", "steps"), rows)

    missed = [f"{result.protocol} {result.mutant}" for result in found if result.seed is None]
    print(f"{len(found) - len(missed)} of {len(found)} found by seeds.")
    if missed:
        names = ", ".join(missed)
        terminal.say(f"Only the model checker finds: {names} (quorate check PROTOCOL --mutants).")
