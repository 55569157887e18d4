"""Counts the handovers in ten simulated minutes of each condition that should cause none.

To print the rows as JSON: `PYTHONPATH=tests python -m campaigns.calm_leader [SECONDS]`.
"""

import json
import logging
import sys
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any
from unittest import mock

from campaigns import seeded_surges
from campaigns.seeded_surges import Job, Store
from support.simulator import World, run_seed
from support.system.handovers import Calm, Condition, count_handovers, recorded_handovers

SECONDS = 600
SURGES = (Job.PUTS, 2), (Job.GETS, 2), (Job.PUTS, 10)
"""What the clients call, and which multiple of the cluster's capacity they offer."""
SLOWDOWN = 100
"""The leader's work takes longer than in the short surges, so that ten minutes need fewer calls."""


async def overload(world: World, job: Job, multiple: float, for_s: float) -> Calm:
    """Prolong a surge of `seeded_surges`."""
    with (
        recorded_handovers() as reasons,
        mock.patch.object(seeded_surges, "SURGE_S", for_s),
        mock.patch.dict(seeded_surges.SLOWDOWNS, {Store.PAXOS: SLOWDOWN}),
    ):
        surge = await seeded_surges.surge(world, job, multiple)
    return Calm(len(reasons), round(surge.useful * (for_s - seeded_surges.SETTLING_S)))


def campaign(for_s: int = SECONDS) -> dict[str, Any]:
    """Run one seed of each condition."""
    scenarios: dict[str, Callable[..., Awaitable[Calm]]] = {
        condition: partial(count_handovers, condition=condition) for condition in Condition
    }
    for job, multiple in SURGES:
        name = f"clients offer {multiple} times as many {job} as the leader can serve"
        scenarios[name] = partial(overload, job=job, multiple=multiple)
    rows = []
    for name, scenario in scenarios.items():
        run = run_seed(partial(scenario, for_s=for_s), 0)
        if run.error is not None:
            raise run.error
        rows.append({"condition": name} | run.result._asdict())
        print(rows[-1], file=sys.stderr)
    return {"seconds": for_s, "rows": rows}


if __name__ == "__main__":
    logging.disable()
    results = campaign(*map(int, sys.argv[1:]))
    print(json.dumps(results, indent=1))
    sys.exit(any(row["handovers"] for row in results["rows"]))
