"""The stage that tells whether a failure detector learns from its mistakes, however slowly.

No deadline can judge "eventually accurate": a fixed timeout survives random delays by luck, and a
correct detector that adds 10 ms after each mistake misses any deadline. So this stage holds back
the messages of a running node until it is suspected, delivers them, and begins again. If the
silence that the detector tolerates stops growing, the delays are bounded and the mistakes go on,
which is what eventual accuracy forbids.
"""

import random
from collections.abc import Sequence

from quorate.kernel import Event, NodeId, World
from quorate.kernel.process import roles_of
from quorate.properties.detection import Detector, completeness, eventual_accuracy
from quorate.workbench.labs.stages import (
    Grade,
    Mark,
    Stage,
    rejecting_shared_state,
    violation,
    world_for,
)
from quorate.workbench.sim import Faults
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.network import Links
from quorate.workbench.sim.node import SimNode

STALLS_MAX = 200
STEPS_MAX = 60_000
"""No further stall begins after this many steps."""

TOLERATED_MS = 150_000
"""A detector that learns to tolerate this much silence passes at once."""

RECOVERY_MS = 600_000
"""How long a suspicion may outlast its stall. A round of pings may be as long as the stall."""

CALM_MS = (500, 1_500)
OVERDUE_MS = 50
"""How long a stall outlasts the suspicion, for a detector that learns from the longest silence."""

GROWING_SHARE = 0.8
NETWORK = Faults(delay_us=(1_000, 1_000))


class _StallingLinks(Links):
    """Links that can hold back all messages for one node. None is lost."""

    def __init__(self, simulation: Simulation, receiver: SimNode) -> None:
        super().__init__(simulation, simulation.draw)
        self.open = False
        self.last_passed_us = 0
        self._receiver = receiver
        self._held: list[tuple[SimNode, Event]] | None = None

    def send(self, source: SimNode, target: SimNode, event: Event) -> None:
        if target is self._receiver:
            if self._held is not None:
                return self._held.append((source, event))
            self.last_passed_us = self._queue.now_us
        super().send(source, target, event)

    def stall(self) -> None:
        """Hold back messages from now on."""
        self._held = []

    def release(self) -> None:
        """End the stall, and send what was held back."""
        held, self._held = self._held or [], None
        for source, event in held:
            self.send(source, self._receiver, event)


class _Experiment:
    """One run, in which the messages for `observer` stall until it suspects `peer`."""

    def __init__(self, world: World, observer: NodeId, peer: NodeId) -> None:
        self.simulation = Simulation(world, 0, NETWORK)
        self._observer = self.simulation.hosts[observer]
        self._peer = peer
        self._links = self.simulation.links = _StallingLinks(self.simulation, self._observer)
        self._draw = random.Random(0)
        self.simulation.start()

    def recovers(self) -> bool:
        """Run without a stall for a while. Returns whether the peer is trusted again."""
        self._run_for(self._draw.randint(*CALM_MS))
        return self._run_until(is_suspected=False, limit_ms=RECOVERY_MS)

    def stall(self) -> int | None:
        """Stall the messages, and return how many ms of silence made the observer suspect the peer.

        Returns None if the peer is not suspected within `TOLERATED_MS`.
        """
        self._links.stall()
        if not self._run_until(is_suspected=True, limit_ms=TOLERATED_MS):
            return None
        silence_us = self.simulation.now_us - self._links.last_passed_us - NETWORK.delay_us[0]
        self._run_for(OVERDUE_MS)
        self._links.release()
        return silence_us // 1000

    def _run_for(self, length_ms: int) -> None:
        simulation = self.simulation
        simulation.run(simulation.now_us + length_ms * 1000, simulation.steps + STEPS_MAX)

    def _run_until(self, is_suspected: bool, limit_ms: int) -> bool:
        simulation = self.simulation
        until_us = simulation.now_us + limit_ms * 1000
        while self._is_suspected() != is_suspected:
            steps = simulation.steps
            simulation.run(until_us, steps + 1)
            if simulation.steps == steps:
                return False
        return True

    def _is_suspected(self) -> bool:
        roles = roles_of(self._observer.actor)
        return next(role for role in roles if isinstance(role, Detector)).suspects(self._peer)


def _keeps_growing(silences_ms: Sequence[int]) -> bool:
    """Return whether the last quarter of the silences is clearly longer than the second quarter.

    The first quarter does not count, because a timeout with a cap grows at first. Single silences
    vary with the phase of a detector's timers, so all pairs are compared, as in a rank-sum test.
    """
    count = len(silences_ms)
    earlier, later = silences_ms[count // 4 : count // 2], silences_ms[3 * count // 4 :]
    longer = sum(late > early for early in earlier for late in later)
    return longer >= GROWING_SHARE * len(earlier) * len(later)


class Stalls(Stage, frozen=True, kw_only=True):
    """A stage that repeatedly makes `observer` suspect `peer`, although `peer` is running.

    The stage must have exactly one case.
    """

    observer: NodeId
    peer: NodeId

    def grade(self, file: str) -> Grade:
        (case,) = self.cases
        world = world_for(file, case)
        with rejecting_shared_state(world):
            experiment = _Experiment(world, self.observer, self.peer)
            grade = self._judge(experiment)
        exception = experiment.simulation.monitor.violated
        return violation(exception, None) if exception else grade

    def _judge(self, experiment: _Experiment) -> Grade:
        silences_ms: list[int] = []
        while True:
            if not experiment.recovers():
                return self._inaccurate("permanently, although all its messages arrive")
            if (silence_ms := experiment.stall()) is None:
                return self._tolerant(len(silences_ms))
            silences_ms.append(silence_ms)
            if len(silences_ms) == STALLS_MAX or experiment.simulation.steps >= STEPS_MAX:
                break

        count = len(silences_ms)
        first, middle, last = silences_ms[0], silences_ms[count // 2], silences_ms[-1]
        if _keeps_growing(silences_ms):
            growth = f"from {first:,} to {last:,} ms in {count} stalls"
            return Grade(Mark.PASSED, f"the tolerated silence grew {growth}")
        return self._inaccurate(
            f"{count} times, and does not keep learning: after {first:,} ms of silence at first, "
            f"{middle:,} ms halfway, and {last:,} ms in the end"
        )

    def _tolerant(self, mistakes: int) -> Grade:
        silence = f"{TOLERATED_MS // 1000} s of silence"
        if mistakes:
            return Grade(Mark.PASSED, f"{silence} were tolerated in stall {mistakes + 1}")
        # The observer cannot tell this first stall from a crash, which it would have missed, too.
        detail = f"violates {completeness.name}: {self.peer} is not suspected after {silence}"
        return Grade(Mark.FAILED, detail, completeness.name)

    def _inaccurate(self, how: str) -> Grade:
        name = eventual_accuracy.name
        detail = f"violates {name}: {self.observer} suspects the running {self.peer} {how}"
        return Grade(Mark.FAILED, detail, name)

    def extent(self) -> str:
        return f"up to {STALLS_MAX} stalls"
