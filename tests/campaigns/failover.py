"""Measures on simulated hosts how long a failover takes, and how calm a cluster is without one.

    PYTHONPATH=tests python -m campaigns.failover [--seeds 100] [--calm-seeds 3]

The exit code is 1 if more than 5 % of the seeds exceed a pause's limit.
"""

from __future__ import annotations

import argparse
import json
import logging
import math
import sys
from collections.abc import Iterator
from functools import partial
from typing import Any, TypeVar

from support.simulator import run_seed
from support.simulator.programs import Program
from support.system.failover import PAUSES_MAX_S, Failure, Trouble, pause_at_failure, unrest

T = TypeVar("T")
Row = dict[str, Any]


def results_of(scenario: Program[T], seeds: int) -> Iterator[T]:
    """Yield the result of each seed. Raises the error of a seed that fails."""
    for seed in range(max(seeds, 1)):
        run = run_seed(scenario, seed)
        if run.error is not None:
            raise run.error
        assert run.result is not None
        yield run.result


def pauses(failure: Failure, replicas: int, seeds: int, *, after_hiccups: bool) -> Row:
    """Summarize the pauses that one kind of failure causes."""
    scenario = partial(
        pause_at_failure, failure=failure, replicas=replicas, after_hiccups=after_hiccups
    )
    found = sorted(results_of(scenario, seeds))
    p50, p95 = (found[math.ceil(share * len(found)) - 1] for share in (0.5, 0.95))
    setting = {"leader": failure, "replicas": replicas, "after_hiccups": after_hiccups}
    return setting | {"seeds": len(found), "p50_s": p50, "p95_s": p95, "max_s": found[-1]}


def calm(trouble: Trouble, seeds: int) -> Row:
    """Sum the elections and reconnections under one trouble."""
    for_s = 190 if trouble is Trouble.RARE_STALLS else 60
    found = list(results_of(partial(unrest, trouble=trouble, for_s=for_s), seeds))
    return {
        "trouble": trouble,
        "seconds": for_s * len(found),
        "elections": sum(run.elections for run in found),
        "reconnections": sum(run.reconnections for run in found),
    }


def measure(seeds: int, calm_seeds: int) -> dict[str, list[Row]]:
    """Run all scenarios. Those that last for minutes of virtual time get fewer seeds."""
    rows = [pauses(f, replicas, seeds, after_hiccups=False) for replicas in (3, 5) for f in Failure]
    for failure in Failure:  # only silence is noticed by the timeouts that hiccups stretch
        count = seeds if failure is Failure.SILENT else seeds // 20
        rows.append(pauses(failure, 3, count, after_hiccups=True))
    return {"pauses": rows, "calm": [calm(trouble, calm_seeds) for trouble in Trouble]}


def main() -> int:
    """Print the results as JSON, and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=100)
    parser.add_argument("--calm-seeds", type=int, default=3)
    options = parser.parse_args()
    logging.disable(logging.CRITICAL)
    result = measure(options.seeds, options.calm_seeds)
    print(json.dumps(result))
    return any(row["p95_s"] >= PAUSES_MAX_S[row["leader"]] for row in result["pauses"])


if __name__ == "__main__":
    sys.exit(main())
