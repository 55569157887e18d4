"""Runs one seed: a phase with faults, then one without, in which the properties must hold."""

import msgspec

from quorate.kernel import Header, Trace, World
from quorate.workbench.adversary import with_adversaries
from quorate.workbench.adversary.arbitrary_sender import with_traitors
from quorate.workbench.bounded_runs import ends_at_bound
from quorate.workbench.garbage_collection import gc_disabled
from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.fault_schedule import Act, conduct
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.liveness import settle

STEPS_MAX = 1_000_000


class SimulationResult(msgspec.Struct, frozen=True, kw_only=True):
    """The result of one seed.

    Attributes:
        seed: The seed.
        violated: The name of the violated property, if any.
        bounded: Whether the run was cut off at `steps_max`, so that its verdict is unknown.
        reached: The names of the Sometimes properties that held at some point.
        steps: How many events the nodes handled.
        deliveries: How many messages arrived.
        virtual_ms: The virtual time at the end of the run.
        trace_hash: The hash of `trace`, which is equal for equal runs.
        trace: The record of every step, if `simulate` was given a `header`.
        walks: How many walks were taken after the run in virtual time. A walk is a short run that
            ignores time. If the last walk violates a property, the other attributes describe that
            walk.
        undecided: The names of the `eventually` properties that are unknown, because one of the
            world's `bounds` has ended the run before they came to hold.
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
    walks: int = 0
    undecided: tuple[str, ...] = ()

    @property
    def verdict(self) -> str:
        """How the run ended: "holds", "violated", or "unknown" if a limit or a bound ended it."""
        if self.violated:
            return "violated"
        return "unknown" if self.bounded or self.undecided else "holds"


def simulate(
    world: World,
    *,
    seed: int,
    faults: Faults,
    header: Header | None = None,
    steps_max: int = STEPS_MAX,
    acts: tuple[Act, ...] = (),
) -> SimulationResult:
    """Run a world for one seed: first with faults, then without them until its properties hold.

    Args:
        world: The nodes and their properties.
        seed: Decides everything that is random. The same seed gives the same run on any machine.
        faults: What goes wrong, and for how long.
        header: If given, the run is recorded as a trace with this header.
        steps_max: The number of steps after which the run is cut off.
        acts: Faults at chosen moments, in addition to the random ones.

    Returns:
        The verdict, with statistics about the run.

    Raises:
        UsageError: If the world cannot be run, for example because an actor holds a list.

    Example:
        >>> from quorate.protocols import build_world
        >>> from quorate.workbench import Faults, simulate
        >>> faults = Faults(drop=0.2, crash_rate=1.0)
        >>> simulate(build_world("paxos"), seed=1, faults=faults).verdict
        'holds'
    """
    hidden = [(process.me, "anonymous") for process in world.processes if faults.anonymous]
    world = with_adversaries(with_traitors(world), hidden)
    with gc_disabled():  # a run makes few cycles; collecting takes a third of its time
        simulation = Simulation(world, seed, faults, tracing=header is not None)
        simulation.steps_max = steps_max
        try:
            broken, undecided = _run(world, simulation, steps_max, acts)
            trace = None
            if header is not None and simulation.recorder.enabled:
                named = msgspec.structs.replace(
                    header, seed=seed, violated=broken, adversaries=(*header.adversaries, *hidden)
                )
                trace = Trace(
                    named, simulation.recorder.finished(), tuple(simulation.nemesis.notes)
                )

            monitor = simulation.monitor
            unknown = simulation.steps >= steps_max and monitor.violated is None
            return SimulationResult(
                seed=seed,
                violated=None if unknown else broken,
                bounded=unknown,
                reached=tuple(sorted(monitor.reached)),
                steps=simulation.steps,
                deliveries=simulation.deliveries,
                virtual_ms=simulation.now_us // 1000,
                trace_hash=trace.hash() if trace else None,
                trace=trace,
                undecided=() if unknown or broken else undecided,
            )
        except BaseException as error:  # such as the interruption of a handler that hangs
            error.add_note(f"in step {simulation.steps} of seed {seed}")
            raise
        finally:
            # Break the reference cycles, which only gc could free.
            simulation.queue.heap.clear()
            vars(simulation).clear()


def _run(
    world: World, simulation: Simulation, steps_max: int, acts: tuple[Act, ...]
) -> tuple[str | None, tuple[str, ...]]:
    """Run both phases. Returns any violated property, and those that a bound leaves open."""
    faults = simulation.faults
    monitor = simulation.monitor
    undecided: tuple[str, ...] = ()
    simulation.start()
    conduct(simulation, acts, faults.unsafe_ms * 1000, steps_max)
    broken = monitor.violated

    if broken is None:
        simulation.nemesis.crash_idle()
        simulation.heal()
        broken = monitor.violated
        if broken is None and simulation.fault_budget.recoverable:
            # The virtual time is below `unsafe_ms` if the run has come to rest early.
            until_us = max(simulation.now_us, faults.unsafe_ms * 1000)
            waiting = settle(
                simulation, monitor.unmet_eventually, until_us, faults.heal_ms * 1000, steps_max
            )
            processes = (node.visible for node in simulation.nodes)
            if waiting and ends_at_bound(world, monitor.global_state(), processes):
                undecided = monitor.all_unmet_eventually()
                waiting = None
            broken = monitor.violated or waiting

    if broken is None and simulation.at_rest():
        monitor.check_at_rest()
        broken = monitor.violated

    monitor.check_sometimes()
    for node in simulation.nodes:
        hash(node.actor)  # raises UsageError if a field holds a list, as the checker does
    return broken, undecided
