"""Measures how soon the simulator finds each mutant, without walks and with them.

python -m benchmarks.walks SECONDS
"""

import json
import os
import sys
import time
import zlib
from concurrent.futures import Executor
from functools import partial
from pathlib import Path
from typing import Any

from benchmarks.machine import describe_machine
from quorate.kernel import Kind
from quorate.protocols import names
from quorate.workbench.mutants import find_mutants
from quorate.workbench.sim import simulate
from quorate.workbench.sim.campaigns import followed_by_walks
from quorate.workbench.sim.parallel import executor_for, spread
from quorate.workbench.studies.mutant_search import trial_of

RECORDED = Path(__file__).parent / "results" / "ablation.json"


def mutants(limit_s: float, executor: Executor | None) -> dict[str, Any]:
    """The processor time until each mutant's first violation, without walks and with them."""
    work = [(protocol, each.name) for protocol in names() for each in find_mutants(protocol)]
    rows = [row for row in spread(partial(_time_mutant, limit_s), work, executor) if row]
    return {"machine": describe_machine(), "limit_s": limit_s, "rows": rows}


def is_held_out(protocol: str, mutant: str) -> bool:
    """Return whether a mutant is in the half that must not be used to tune the schedulers.

    A mutant stays in the half that is recorded for it, and a hash assigns only new mutants.
    Otherwise, renaming a mutant that was used for tuning could move it into the held-out half.
    """
    for row in json.loads(RECORDED.read_bytes())["rows"]:
        if (row["protocol"], row["mutant"]) == (protocol, mutant):
            return bool(row["held_out"])
    return zlib.crc32(f"{protocol}:{mutant}".encode()) % 2 == 1


def _time_mutant(limit_s: float, named: tuple[str, str]) -> dict[str, Any] | None:
    """Both searches have the same timed runs, so each of these is run once and counted twice."""
    task, world = trial_of(*named)
    (prop,) = world.properties
    if prop.kind is Kind.SOMETIMES:
        return None  # no single run can violate it
    timed_s = walks_s = 0.0
    found_s: dict[str, float | None] = {"timed_s": None, "with_walks_s": None}
    seed = 0
    while found_s["timed_s"] is None and timed_s < limit_s:
        began = time.process_time()
        run = simulate(world, seed=seed, faults=task.faults(seed, world))
        timed_s += time.process_time() - began
        if run.violated == prop.name and timed_s <= limit_s:
            found_s["timed_s"] = round(timed_s, 3)
        if found_s["with_walks_s"] is None and timed_s + walks_s < limit_s:
            began = time.process_time()
            run = followed_by_walks(task, world, run)
            walks_s += time.process_time() - began
            if run.violated == prop.name and timed_s + walks_s <= limit_s:
                found_s["with_walks_s"] = round(timed_s + walks_s, 3)
        seed += 1
    return {"protocol": named[0], "mutant": named[1], "held_out": is_held_out(*named), **found_s}


if __name__ == "__main__":
    with executor_for(os.cpu_count() or 1) as pool:
        print(json.dumps(mutants(float(sys.argv[1]), pool)))
