"""Runs one seed: a phase with faults, then one without, in which the properties must hold."""

from __future__ import annotations

import gc

import msgspec

from quorate.kernel import Header, Trace, World
from quorate.workbench.adversary import with_adversaries, with_traitors
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.liveness import settle
from quorate.workbench.sim.scenario import Act, conduct

STEPS_MAX = 1_000_000


class Run(msgspec.Struct, frozen=True, kw_only=True):
    """The result of one seed.

    `violated`: the property that broke, if any. `bounded`: the run was cut off at its maximum
    number of steps, so the result is unknown.
    """

    seed: int
    violated: str | None
    bounded: bool
    reached: tuple[str, ...]
    steps: int
    deliveries: int
    virtual_ms: int
    trace_hash: str | None = None
    trace: Trace | None = None

    @property
    def verdict(self) -> str:
        """How the run ended: "holds", "violated" or, cut off, "unknown"."""
        return "violated" if self.violated else "unknown" if self.bounded else "holds"


def simulate(
    world: World,
    *,
    seed: int,
    faults: Faults,
    header: Header | None = None,
    steps_max: int = STEPS_MAX,
    acts: tuple[Act, ...] = (),
) -> Run:
    """Run a world for one seed.

    With a `header`, the result has a trace. `acts`: those of a scenario, which happen during the
    phase with faults.
    """
    hidden = [(process.me, "anonymous") for process in world.processes if faults.anonymous]
    world = with_adversaries(with_traitors(world), hidden)
    collecting = gc.isenabled()
    gc.disable()  # a run makes few cycles; collecting takes a third of its time
    simulation = Simulation(world, seed, faults, tracing=header is not None)
    simulation.steps_max = steps_max
    try:
        broken = _run(simulation, faults, steps_max, acts)
        trace = None
        if header is not None and simulation.recorder.runs:
            named = msgspec.structs.replace(
                header, seed=seed, violated=broken, adversaries=(*header.adversaries, *hidden)
            )
            trace = Trace(
                named, tuple(simulation.recorder.records), tuple(simulation.nemesis.notes)
            )
        monitor = simulation.monitor
        unknown = simulation.steps >= steps_max and monitor.violated is None
        return Run(
            seed=seed,
            violated=None if unknown else broken,
            bounded=unknown,
            reached=tuple(sorted(monitor.reached)),
            steps=simulation.steps,
            deliveries=simulation.deliveries,
            virtual_ms=simulation.now_us // 1000,
            trace_hash=trace.hash() if trace else None,
            trace=trace,
        )
    finally:
        vars(simulation).clear()  # breaks reference cycles, which only gc could free
        if collecting:
            gc.enable()


def _run(
    simulation: Simulation, faults: Faults, steps_max: int, acts: tuple[Act, ...]
) -> str | None:
    """Run both phases. Returns the name of a violated property, if any."""
    monitor = simulation.monitor
    simulation.start()
    conduct(simulation, acts, faults.unsafe_ms * 1000, steps_max)
    broken = monitor.violated
    if broken is None:
        simulation.nemesis.strike_idle()
        simulation.heal()
        broken = monitor.violated
        if broken is None and simulation.fault_budget.recoverable:
            # It may have come to rest before.
            until_us = max(simulation.now_us, faults.unsafe_ms * 1000)
            waiting = settle(
                simulation, monitor.settled, until_us, faults.heal_ms * 1000, steps_max
            )
            broken = monitor.violated or waiting
    if broken is None and simulation.at_rest():
        monitor.rest()
        broken = monitor.violated
    monitor.look()
    for node in simulation.nodes:
        hash(node.actor)  # raises UsageError if a field holds a list, as the checker does
    return broken
