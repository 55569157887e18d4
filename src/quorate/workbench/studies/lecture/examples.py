"""Example runs for the playground, which illustrate findings that have no trace of their own.

Each function returns a value for `Finding.example`. The example is run only if none of the claim's
findings has a trace.
"""

import contextlib
from collections.abc import Callable, Iterable, Mapping

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Header, Trace
from quorate.protocols import find
from quorate.workbench.sim import Faults, simulate
from quorate.workbench.sim.campaigns import Task
from quorate.workbench.sim.failure_free import failure_free_run
from quorate.workbench.sim.fault_script import UNTIL_MS, Fault, run_scripted
from quorate.workbench.sim.monitor import NO_DEADLOCK
from quorate.workbench.sim.shrinker import shrink
from quorate.workbench.studies.lecture.claim import Example
from quorate.workbench.trace_world import world_of

STEPS_MAX = 200
"""A longer run is cut off. Its link would be too long, and nobody would step through it."""
SHRINKABLE_STEPS = 1_000
"""Shrinking a longer run, such as a livelock, could take minutes."""

Lazy = Callable[[], Example]


def recorded(trace: Trace, caption: str) -> Lazy:
    """Return an example that shows a run that has already been recorded."""
    return lambda: _shortened(trace, caption)


def failure_free(protocol: str, **settings: object) -> Lazy:
    """Return an example that runs a protocol without failures."""
    return lambda: _shortened(
        failure_free_run(find(protocol), settings)[1], "a run without failures"
    )


def one_schedule(header: Header) -> Lazy:
    """Return an example that shows one fault-free schedule of a model-checked world."""
    return under(header, Faults(unsafe_ms=0), "one schedule, without faults")


def under(header: Header, faults: Faults, caption: str) -> Lazy:
    """Return an example that simulates seed 0 of a world under the given faults."""

    def make() -> Example:
        named = msgspec.structs.replace(header, executor="sim")
        world = world_of(header)
        run = simulate(world, seed=0, faults=faults, header=named, steps_max=STEPS_MAX + 1)
        assert run.trace is not None  # a run with a header is traced
        return _shortened(run.trace, caption)

    return make


def seeded(task: Task, seed: int) -> Lazy:
    """Return an example that runs one seed. A failing run is shrunk first, if possible."""

    def make() -> Example:
        run, trace = task.traced(seed)
        if run.violated and run.violated.startswith(NO_DEADLOCK):
            # The playground's links have no bounds, so it can show only the steps that lead there.
            steps = Trace(msgspec.structs.replace(trace.header, violated=None), trace.records)
            return _shortened(steps, f"seed {seed}, before the deadlock")
        if run.violated and len(trace.records) <= SHRINKABLE_STEPS:
            with contextlib.suppress(UsageError):  # for example, if it depends on long delays
                return _shortened(shrink(trace).trace, f"seed {seed}, shrunk")
        return _shortened(trace, f"seed {seed}")

    return make


def with_faults(
    protocol: str,
    faults: Iterable[Fault],
    settings: Mapping[str, object] = {},
    until_ms: int = UNTIL_MS,
    caption: str = "this run",
) -> Lazy:
    """Return an example that runs a protocol with faults at chosen moments."""

    def make() -> Example:
        header = Header(protocol=protocol, settings=dict(settings), executor="sim")
        return _shortened(run_scripted(world_of(header), faults, until_ms, header).trace, caption)

    return make


def _shortened(trace: Trace, caption: str) -> Example:
    if len(trace.records) <= STEPS_MAX:
        return Example(trace, caption)
    header = msgspec.structs.replace(trace.header, violated=None)  # the violation is cut off too
    first = Trace(header, trace.records[:STEPS_MAX], trace.notes)
    early = ", before the violation" if trace.header.violated else ""
    return Example(first, f"{caption}, up to step {STEPS_MAX}{early}")
