"""How a campaign of seeds ends: it prints its totals, and its exit status is its verdict."""

import json
import sys
from collections import Counter
from collections.abc import Iterable
from typing import Any, NoReturn

from support.simulator import SeedRun


def summary(runs: Iterable[SeedRun[Any]]) -> dict[str, Any]:
    """Add up some runs. Each failure is also printed to standard error, with its faults."""
    seeds = 0
    counts = Counter[str]()
    failures = []
    for run in runs:
        seeds += 1
        counts += run.counts
        if run.error is not None:
            text = " ".join(f"{type(run.error).__name__}: {run.error}".split())[:600]
            failures.append(f"seed {run.seed}: {text}")
            faults = (f"    {fault.at_s:.2f} s  {fault}" for fault in run.faults)
            print(failures[-1], *faults, sep="\n", file=sys.stderr, flush=True)
    return {"seeds": seeds, "counts": dict(sorted(counts.items())), "failures": failures}


def conclude(results: dict[str, Any]) -> NoReturn:
    """Print the results as JSON, and exit with the status 1 if they list a failure."""
    print(json.dumps(results, indent=1))
    sys.exit(bool(results["failures"]))
