"""The run of a protocol in which nothing fails."""

from collections.abc import Mapping

from quorate.kernel import Header, Trace, World
from quorate.protocols import Protocol, build_world
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.single_run import simulate
from quorate.workbench.traces.diagram_model import SpaceTime, build_diagram


def failure_free_run(
    protocol: Protocol, settings: Mapping[str, object] = {}
) -> tuple[World, Trace]:
    """Simulate a run without failures, and return its world and its trace.

    Every message takes 1 ms, and the trace ends with the last output.
    """
    chosen = {**protocol.failure_free, **settings}
    world = build_world(protocol.name, settings=chosen)
    header = Header(protocol=protocol.name, settings=chosen, executor="sim")
    faults = Faults(unsafe_ms=0, delay_us=(1_000, 1_000))
    trace = simulate(world, seed=0, faults=faults, header=header).trace
    assert trace is not None  # a run with a header is traced
    emitted = [
        index
        for index, step in enumerate(build_diagram(trace, world.processes).steps)
        if step.outputs
    ]
    return world, Trace(header, trace.records[: emitted[-1] + 1 if emitted else None])


def failure_free_diagram(protocol: Protocol, settings: Mapping[str, object] = {}) -> SpaceTime:
    """Return the space-time diagram of the failure-free run."""
    world, trace = failure_free_run(protocol, settings)
    return build_diagram(trace, world.processes)
