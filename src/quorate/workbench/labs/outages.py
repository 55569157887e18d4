"""A lab stage that uses long network outages to catch solutions that stop retrying.

Random faults end after a few seconds, so a sender that stops after 50 retries survives them all. An
outage is measured in the solution's own steps instead: whether its timers are short or long, it
retries hundreds of times before a message gets through again.
"""

import itertools
from typing import NamedTuple

from msgspec.structs import replace

from quorate.kernel import Header, NodeId, World
from quorate.workbench.labs.stages import (
    Grade,
    Mark,
    Stage,
    header_for,
    simulate_solution,
    violation,
    world_for,
)
from quorate.workbench.sim import Faults, SimulationResult, simulate
from quorate.workbench.sim.fault_schedule import Act, Action

OUTAGE_STEPS = 3_000
OUTAGE_MAX_MS = 3_600_000
NETWORK = Faults(delay_us=(900, 1_000))
"""A message takes about 1 ms, so an outage that begins 1 ms later hits the next phase."""

RECOVERY_FACTOR = 4
"""Recovery may take this many times as long as the outage, in addition to the usual time. A correct
sender that doubles its timeout without a limit waits about as long again before its next retry."""


class _Outage(NamedTuple):
    """An outage that begins at `start_ms`, and cuts off the node `isolated`, or else every node."""

    world: World
    start_ms: int
    isolated: NodeId | None

    def longest_ms(self) -> int:
        """Return how many ms the outage must last for the run to reach `OUTAGE_STEPS` steps.

        The result is at most one hour.
        """
        run = simulate(
            replace(self.world, properties=()),
            seed=self.start_ms,
            faults=replace(NETWORK, unsafe_ms=self.start_ms + OUTAGE_MAX_MS),
            steps_max=OUTAGE_STEPS,
            acts=self._acts(),
        )
        return min(max(run.virtual_ms - self.start_ms, 0) + 1, OUTAGE_MAX_MS)

    def run(self, length_ms: int, header: Header | None = None) -> SimulationResult:
        """Simulate the outage, and the recovery from it."""
        heal_ms = NETWORK.heal_ms + RECOVERY_FACTOR * length_ms
        faults = replace(NETWORK, unsafe_ms=self.start_ms + length_ms, heal_ms=heal_ms)
        return simulate_solution(self.world, self.start_ms, faults, header, self._acts())

    def _acts(self) -> tuple[Act, ...]:
        everyone = [process.me for process in self.world.processes]
        sides = everyone if self.isolated is None else [self.isolated, "rest"]
        cut = tuple((side,) for side in sides)
        return (Act(do=Action.PARTITION, at_ms=self.start_ms, sides=cut),)


class Outages(Stage, frozen=True, kw_only=True):
    """A stage that cuts the network for a long time, and then requires progress.

    An outage lasts until the nodes have taken 3,000 steps, or for an hour of virtual time.

    Attributes:
        name: The name of the stage in reports, and for `--stage`.
        summary: What happens in the stage, for the handout.
        cases: The configurations, each of which is run with every outage.
        starts_ms: The times at which an outage begins. A message takes about 1 ms.
        isolated: Nodes to isolate in additional runs. In each such run, one of these nodes is cut
            off, and all other nodes stay connected.
    """

    name: str = "outages"
    summary: str = (
        "The network is down for up to an hour, so never give up. Liveness then has the usual "
        f"time, plus {RECOVERY_FACTOR} times the length of the outage."
    )
    starts_ms: tuple[int, ...] = (0, 1, 2)
    isolated: tuple[NodeId, ...] = ()

    def grade(self, file: str) -> Grade:
        undecided = 0
        plans = itertools.product(self.cases, (None, *self.isolated), self.starts_ms)
        for case, isolated, start_ms in plans:
            outage = _Outage(world_for(file, case), start_ms, isolated)
            length_ms = outage.longest_ms()
            run = outage.run(length_ms)
            if run.violated:
                while length_ms > 1 and outage.run(length_ms // 2).violated:
                    length_ms //= 2  # a shorter run is easier to read
                run = outage.run(length_ms, header_for(file, case, "sim"))
                grade = violation(run.violated, run.trace)
                return replace(grade, detail=f"{grade.detail} with an outage of {length_ms:,} ms")
            undecided += run.bounded

        if undecided:
            return Grade(
                Mark.CUT_SHORT,
                f"no violation was found, but the recovery from {undecided} of {self.extent()} "
                "took too many steps for a verdict",
            )
        return Grade(Mark.PASSED, f"no violation in {self.extent()}")

    def extent(self) -> str:
        return f"{len(self.cases) * (1 + len(self.isolated)) * len(self.starts_ms)} long outages"
