"""Compares steered runs with plain seeds: the processor time until each mutant is found.

Usage: python -m benchmarks.campaigns steering

Every method gets the same limit for each mutant, and the methods take turns in one process.
"""

from __future__ import annotations

import os
import sys
import time
from collections.abc import Iterator
from itertools import count
from typing import Any

import msgspec

from benchmarks.machine import describe_machine
from quorate.kernel import Kind, World
from quorate.protocols import names
from quorate.workbench.mutants import Mutant, find_mutants
from quorate.workbench.sim import Run, Task, executor_for
from quorate.workbench.sim.parallel import spread

LIMIT_S = 2.0
METHODS = ("random", "pct", "steered")


def steering() -> dict[str, Any]:
    """A row for each mutant that a single run can expose, that is, not by a `sometimes`."""
    work = [(name, mutant.name) for name in names() for mutant in find_mutants(name)]
    with executor_for(os.cpu_count() or 1) as executor:
        rows = [row for row in spread(_measure, work, executor) if row is not None]
    return {"machine": describe_machine(), "limit_s": LIMIT_S, "rows": rows}


def _measure(names: tuple[str, str]) -> dict[str, Any] | None:
    protocol, name = names
    mutant = next(each for each in find_mutants(protocol) if each.name == name)
    task = Task(protocol=protocol, mutant=name, settings=dict(mutant.at_large))
    world = task.build()
    (broken,) = (prop for prop in world.properties if prop.name == mutant.breaks)
    if broken.kind is Kind.SOMETIMES:
        return None
    world = msgspec.structs.replace(world, properties=(broken,))
    task.run(0, world)  # the first run of a protocol compiles its actors
    seconds = {method: _time_to_find(mutant, _runs(method, task, world)) for method in METHODS}
    print(protocol, name, seconds, file=sys.stderr)
    return {"protocol": protocol, "mutant": name, **seconds}


def _runs(method: str, task: Task, world: World) -> Iterator[Run]:
    if method == "steered":
        return task.steered(0, world)
    plain = msgspec.structs.replace(task, fault_settings={"scheduler": method})
    return (plain.run(seed, world) for seed in count())


def _time_to_find(mutant: Mutant, runs: Iterator[Run]) -> float | None:
    """The seconds of processor time until a run violates the property; None beyond the limit."""
    began = time.process_time()
    while True:
        is_found = next(runs).violated == mutant.breaks
        seconds = time.process_time() - began
        if seconds > LIMIT_S:
            return None
        if is_found:
            return round(seconds, 4)
