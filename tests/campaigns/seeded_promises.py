"""Jobs and locks on simulated hosts, in scenarios that combine programs, operators and faults.

The promises are in support/system/promises/checker.py. A seed that breaks one is shrunk to a
scenario from which nothing more can be removed, and that scenario is printed.

To find failing seeds: `PYTHONPATH=tests python -m campaigns.seeded_promises FROM TO`.
"""

import functools
import sys
from collections.abc import Iterator

from campaigns.verdict import conclude, summary
from support.simulator import SeedRun, World, run_seed
from support.system.promises.checker import Checker
from support.system.promises.scenario import Scenario, draw_scenario, simpler
from support.system.promises.simulated import SimulatedStage


async def play(plot: Scenario, world: World) -> None:
    """Check the promises in one scenario."""
    stage = SimulatedStage(world, plot)
    async with stage.client:
        await stage.client.jobs.list()  # until the replica has started
        try:
            await Checker(stage, plot).check()
        finally:
            stage.kill_all()
    world.counts.update([plot.kind, plot.behaviour, *(step.action for step in plot.steps)])
    world.counts.update({"error": len(stage.journal.errors), "nested": len(stage.journal.answers)})


async def scenario(world: World) -> None:
    """Check the promises in the scenario of the world's seed."""
    await play(draw_scenario(world.seed), world)


def failure_of(plot: Scenario, seed: int) -> str | None:
    """Return the promise that a scenario breaks, or the type of any other error."""
    error = run_seed(functools.partial(play, plot), seed).error
    return None if error is None else getattr(error, "promise", type(error).__name__)


def shrink(plot: Scenario, seed: int) -> Scenario:
    """Return a scenario that fails like this one, and that does not if it is made any simpler."""
    failure = failure_of(plot, seed)
    while smaller := next((it for it in simpler(plot) if failure_of(it, seed) == failure), None):
        plot = smaller
    return plot


def _runs(seeds: range) -> Iterator[SeedRun[None]]:
    for seed in seeds:
        yield (run := run_seed(scenario, seed))
        if run.error is not None:
            print(shrink(draw_scenario(seed), seed), end="\n\n", file=sys.stderr, flush=True)


if __name__ == "__main__":
    conclude(summary(_runs(range(*map(int, sys.argv[1:3])))))
