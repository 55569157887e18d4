"""Checks on simulated hosts how long a failover takes, and how calm a cluster is without one.

    PYTHONPATH=tests python -m campaigns.failover [--seeds 100] [--calm-seeds 3]

It fails if more than 5 % of the seeds exceed a pause's limit, or after a needless election.
"""

import argparse
import logging
import math
from collections.abc import Iterator
from functools import partial

from support.simulator import run_seed
from support.simulator.programs import Program
from support.system.failover import PAUSES_MAX_S, Failure, Trouble, pause_at_failure, unrest

STALL_ELECTIONS_MAX = 3
"""A leader that stalls for longer than the election timeout twelve times in a minute may be
replaced, but the timeouts must then adapt, and not let each stall cause an election."""


def results_of[T](scenario: Program[T], seeds: int) -> Iterator[T]:
    """Yield the result of each seed. Raises the error of a seed that fails."""
    for seed in range(max(seeds, 1)):
        run = run_seed(scenario, seed)
        if run.error is not None:
            raise run.error
        assert run.result is not None
        yield run.result


def check_pauses(failure: Failure, replicas: int, seeds: int, *, after_hiccups: bool) -> None:
    """Check the 95th percentile of the pauses that one kind of failure causes, in virtual time."""
    scenario = partial(
        pause_at_failure, failure=failure, replicas=replicas, after_hiccups=after_hiccups
    )
    found = sorted(results_of(scenario, seeds))
    pause_s = found[math.ceil(0.95 * len(found)) - 1]
    print(f"{failure}, {replicas} replicas, {after_hiccups=}: {pause_s:.2f} s", flush=True)
    assert pause_s < PAUSES_MAX_S[failure], f"the limit is {PAUSES_MAX_S[failure]} s"


def check_calm(trouble: Trouble, seeds: int) -> None:
    """Check the elections and reconnections under one trouble."""
    for_s = 190 if trouble is Trouble.RARE_STALLS else 60
    found = list(results_of(partial(unrest, trouble=trouble, for_s=for_s), seeds))
    elections = sum(run.elections for run in found)
    reconnections = sum(run.reconnections for run in found)
    print(f"{trouble}: {elections} elections, {reconnections} reconnections", flush=True)
    allowed = STALL_ELECTIONS_MAX * len(found) if trouble is Trouble.LEADER_STALLS else 0
    assert max(elections, reconnections) <= allowed, f"the limit is {allowed}"


def main() -> None:
    """Run all scenarios. Those that last for minutes of virtual time get fewer seeds."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seeds", type=int, default=100)
    parser.add_argument("--calm-seeds", type=int, default=3)
    options = parser.parse_args()
    logging.disable(logging.CRITICAL)
    for failure in Failure:
        for replicas in (3, 5):
            check_pauses(failure, replicas, options.seeds, after_hiccups=False)
        # Only silence is noticed by the timeouts that hiccups stretch.
        seeds = options.seeds if failure is Failure.SILENT else options.seeds // 20
        check_pauses(failure, 3, seeds, after_hiccups=True)
    for trouble in Trouble:
        check_calm(trouble, options.calm_seeds)


if __name__ == "__main__":
    main()
