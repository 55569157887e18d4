"""Checks that a fleet of workers on PostgreSQL recovers after it has been starved of CPU time.

    PYTHONPATH=.:tests python -m benchmarks.starved_workers [WORKERS JOBS STARVED_S BUSY_LOOPS]

The fleet is the busy one of `benchmarks.workers`: by default, 100 processes with 1,000 jobs. For
100 s, 16 busy loops of a higher priority take the CPU, so this needs root and an idle machine.

The fleet has recovered once all workers are registered and no run is overdue, and that lasts for
two TTLs. The exit status is 0 if the fleet recovers, 1 if it does not, and 3 if the starvation
delayed no run by a TTL, so that the result shows nothing.
"""

from __future__ import annotations

import gc
import importlib
import json
import os
import sys
import tempfile
import time
from pathlib import Path

import quorate
from benchmarks.machine import describe_machine
from benchmarks.workers import PROCESSES, SETTLE_S, Plan, fleet, new_store, quorate_worker

NICENESS = -15
TTL_S = 10.0  # the default of a job
OVERDUE_S = 5.0
"""How late a run may be. Even without starvation, 100 workers on two cores can be seconds late."""
STABLE_S = 2 * TTL_S
LIMIT_S = 140.0
"""How long after the starvation the stable period may begin."""
INTERVAL_S = 5.0


def spin(until: float) -> None:
    os.nice(NICENESS)
    while time.monotonic() < until:
        pass


def starve(seconds: float, busy_loops: int) -> None:
    """Keep the CPU busy. The loops end by themselves, even if this process is killed."""
    until = time.monotonic() + seconds
    processes = [PROCESSES.Process(target=spin, args=(until,)) for _ in range(busy_loops)]
    for process in processes:
        process.start()
    for process in processes:
        process.join()
    assert not any(process.exitcode for process in processes), "a higher priority needs root"


def is_healthy(client: quorate.Client, workers: int, jobs: int) -> bool:
    """Print the state of the fleet, and return whether it is complete and on schedule."""
    now = time.time()
    try:
        statuses = client.jobs.list()
    except quorate.ServiceError as error:
        print(f"cannot list the jobs: {error}", file=sys.stderr)
        return False
    assert len(statuses) == jobs
    due = (status.running_since or status.next_time for status in statuses)
    overdue = sum(moment is None or moment.timestamp() < now - OVERDUE_S for moment in due)
    registered = statuses[0].workers
    print(f"{overdue} jobs are overdue, {registered} workers are registered", file=sys.stderr)
    return not overdue and registered == workers


def wait_for_recovery(plan: Plan, workers: int) -> float | None:
    """Wait until the fleet is stable. Returns after how many seconds it was, or None if never."""
    began = time.monotonic()
    healthy_from_s = None
    with quorate.Client(plan.store, timeout=30) as client:
        while True:
            print(f"after {time.monotonic() - began:3.0f} s:", end=" ", file=sys.stderr)
            is_good = is_healthy(client, workers, plan.jobs)
            elapsed_s = time.monotonic() - began
            if not is_good:
                healthy_from_s = None
            if healthy_from_s is None and elapsed_s > LIMIT_S:
                return None
            if healthy_from_s is None and is_good:
                healthy_from_s = elapsed_s
            if healthy_from_s is not None and elapsed_s >= healthy_from_s + STABLE_S:
                return healthy_from_s
            time.sleep(INTERVAL_S)


def main(workers: int = 100, jobs: int = 1000, starved_s: int = 100, busy_loops: int = 16) -> int:
    importlib.import_module("quorate.recipes.jobs.singleton")
    gc.freeze()  # or else each forked worker would copy the pages of all objects
    with new_store("PostgreSQL") as (store, _), tempfile.NamedTemporaryFile() as log:
        plan = Plan(store, jobs, is_idle=False, log=Path(log.name))
        with fleet(quorate_worker, plan, workers):
            time.sleep(SETTLE_S)
            print(f"starving {workers} workers for {starved_s} s", file=sys.stderr)
            began = time.time()
            starve(starved_s, busy_loops)
            ended = time.time()
            recovery_s = wait_for_recovery(plan, workers)
        lateness = plan.noted("run", began)
        late_runs = sum(late_s > TTL_S for late_s in lateness)
        if recovery_s is None:
            verdict, status = f"NOT RECOVERED within {LIMIT_S:g} s", 1
        elif late_runs:
            verdict, status = f"RECOVERED after {recovery_s:.0f} s", 0
        else:
            verdict, status = "INCONCLUSIVE: the starvation delayed no run by a TTL", 3
        result = {
            "machine": describe_machine(),
            "workers": workers,
            "jobs": jobs,
            "starved_s": starved_s,
            "busy_loops": busy_loops,
            "runs_while_starved": len(plan.noted("run", began, ended)),
            "runs_afterwards": len(plan.noted("run", ended)),
            "runs_late_by_a_ttl": late_runs,
            "late_max_s": round(max(lateness, default=0), 1),
            "verdict": verdict,
        }
    print(json.dumps(result, indent=1))
    return status


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
