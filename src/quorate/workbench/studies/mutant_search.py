"""Which checks of a protocol matter, and how many seeds does it take to notice that one is missing?

A mutant is a protocol without one of its checks. Each is simulated with seeds 0, 1, and so on until
one violates the property that the check is there for; that run is then shrunk. Mutants that no seed
finds need the model checker: `quorate check PROTOCOL --mutants`.

Command: `quorate simulate PROTOCOL --mutants`, or `--all --mutants`.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Sequence
from concurrent.futures import Executor
from contextlib import closing

import msgspec

from quorate._util import terminal
from quorate.kernel import Kind, World
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.fault_options import Scheduler
from quorate.workbench.sim.parallel import spread
from quorate.workbench.sim.shrinker import shrink
from quorate.workbench.sim.single_run import simulate


class Search(msgspec.Struct, frozen=True):
    """A mutant to look for. It is given by name, since a world cannot be sent to other
    processes."""

    protocol: str
    mutant: str
    scheduler: Scheduler
    seeds: int
    shrinks: bool = True


class SearchResult(msgspec.Struct, frozen=True, kw_only=True):
    """The first of `seeds` seeds that finds a mutant, or None.

    `steps` is the length of its run, `shrunk` that of the shrunk trace. A property that some run
    must reach is violated if no seed reaches it.
    """

    protocol: str
    mutant: str
    summary: str
    breaks: str
    scheduler: str
    seeds: int
    seed: int | None
    steps: int | None
    shrunk: int | None
    command: str | None
    cpu_seconds: float


def searches(
    protocols: Iterable[str], seeds: int, schedulers: Sequence[Scheduler] = tuple(Scheduler)
) -> list[Search]:
    """Every mutant of some protocols, under each scheduler."""
    return [
        Search(protocol, mutant.name, scheduler, seeds)
        for protocol in protocols
        for mutant in find_mutants(protocol)
        for scheduler in schedulers
    ]


def search(wanted: Search) -> SearchResult:
    """Simulate a mutant until a seed finds it, and shrink that run if asked to."""
    began = time.process_time()
    mutant = next(m for m in find_mutants(wanted.protocol) if m.name == wanted.mutant)
    task = Task(
        protocol=wanted.protocol,
        mutant=wanted.mutant,
        settings=dict(mutant.at_large),
        fault_settings={"scheduler": wanted.scheduler.value},
    )
    world = task.build()
    (prop,) = (prop for prop in world.properties if prop.name == mutant.breaks)
    world = msgspec.structs.replace(world, properties=(prop,))
    seed = _first(task, world, wanted.seeds)
    steps = None
    shrunk = None
    if seed is not None and wanted.shrinks and prop.kind is not Kind.SOMETIMES:
        run = simulate(world, seed=seed, faults=task.faults(seed, world), header=task.header())
        assert run.trace is not None
        steps = len(run.trace.records)
        shrunk = shrink(run.trace).after
    return SearchResult(
        protocol=wanted.protocol,
        mutant=mutant.name,
        summary=mutant.summary,
        breaks=mutant.breaks,
        scheduler=wanted.scheduler.value,
        seeds=wanted.seeds,
        seed=seed,
        steps=steps,
        shrunk=shrunk,
        command=None if seed is None else task.command(seed),
        cpu_seconds=time.process_time() - began,
    )


def by_mutant(
    found: Iterable[SearchResult],
) -> dict[tuple[str, str], dict[str, SearchResult]]:
    """Results by protocol and mutant, and then by scheduler."""
    groups: dict[tuple[str, str], dict[str, SearchResult]] = {}
    for each in found:
        groups.setdefault((each.protocol, each.mutant), {})[each.scheduler] = each
    return groups


def _first(task: Task, world: World, seeds: int) -> int | None:
    (prop,) = world.properties
    for seed in range(seeds):
        run = simulate(world, seed=seed, faults=task.faults(seed, world))
        if run.violated == prop.name:
            return seed
        if prop.name in run.reached:
            return None
    return seeds - 1 if prop.kind is Kind.SOMETIMES else None


def find_all(work: Sequence[Search], executor: Executor | None, json: bool) -> int:
    """Search for mutants, and report how many seeds each took. Returns 2 if seeds did not suffice
    for some."""
    found: list[SearchResult] = []
    with closing(spread(search, work, executor)) as results:
        try:
            found.extend(terminal.progress(results, lambda each: f"{each.protocol} {each.mutant}"))
        except KeyboardInterrupt:
            terminal.warn(f"interrupted after {len(found)} of {len(work)} searches")
    if json:
        terminal.print_json(found)
    else:
        show(found)
    return 2 if len(found) < len(work) or any(each.seed is None for each in found) else 0


def show(found: Sequence[SearchResult]) -> None:
    """Print the number of seeds that each mutant took, by scheduler."""
    schedulers = list(dict.fromkeys(each.scheduler for each in found))
    groups = by_mutant(found)
    rows = []
    for (protocol, mutant), results in groups.items():
        cells = [_seeds_needed(results.get(scheduler)) for scheduler in schedulers]
        best = min(
            (each for each in results.values() if each.shrunk is not None),
            key=lambda each: each.shrunk or 0,
            default=None,
        )
        small = f"{best.steps:,} → {best.shrunk}" if best else "–"
        rows.append((f"{protocol} {mutant}", *cells, small))
    headings = ("mutant", *(f"seeds, {name}" for name in schedulers), "steps")
    terminal.table(headings, rows)
    missed = [
        name
        for name, results in groups.items()
        if all(each.seed is None for each in results.values())
    ]
    print(f"{len(groups) - len(missed)} of {len(groups)} found by seeds.")
    if missed:
        names = ", ".join(f"{protocol} {mutant}" for protocol, mutant in missed)
        terminal.say(f"Only the model checker finds: {names} (quorate check PROTOCOL --mutants).")


def _seeds_needed(each: SearchResult | None) -> str:
    if each is None:
        return ""
    if each.seed is None:
        return f"> {each.seeds:,}"
    return f"{each.seed + 1:,}"
