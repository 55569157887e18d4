"""Decides when a run may end because its Eventually properties hold, once faults have ceased.

A property that holds now may fail again, for example if a state alternates forever. So the run goes
on until every pending timer and message has been handled or cancelled, and for at least half as
many steps and half as much time as it took to get there. If a property fails by then, this begins
again.
"""

from collections.abc import Callable

from quorate.workbench.sim.engine import Simulation
from quorate.workbench.sim.event_queue import FIRE

SLICE_US = 1_000_000
STEPS_MIN = 50
"""The fewest steps for which the properties must hold.

A token may need that many to go round a ring.
"""
AWAITED_MAX = 1_000
"""The most steps for which to wait for pending events; a timer may be set far in the future."""


def settle(
    simulation: Simulation,
    unmet: Callable[[], str | None],
    until_us: int,
    for_us: int,
    steps_max: int,
) -> str | None:
    """Run until all properties have held for long enough to count as permanently true.

    `unmet` returns the name of a property that is false at the moment, or None.

    Returns None on success. Otherwise returns the name of a property that is still false `for_us`
    microseconds after the time `until_us`. Periods in which all properties hold, or in which
    nothing happens, do not count towards that limit. The run also ends at a violation, at
    `steps_max`, or when no event is pending.
    """
    steps = simulation.steps
    now_us = simulation.now_us
    left_us = for_us
    while True:
        waiting = unmet()
        if waiting is None:
            least = (simulation.steps - steps) // 2, (simulation.now_us - now_us) // 2
            waiting = _run_while_all_hold(simulation, unmet, least, for_us, steps_max)
            until_us = max(until_us, simulation.now_us)

        over = left_us <= 0 or simulation.steps >= steps_max or not simulation.queue.heap
        if waiting is None or over or simulation.monitor.violated:
            return waiting
        until_us = max(until_us, simulation.queue.heap[0][0]) + SLICE_US
        left_us -= SLICE_US
        simulation.run(until_us, steps_max)


def _run_while_all_hold(
    simulation: Simulation,
    unmet: Callable[[], str | None],
    least: tuple[int, int],
    for_us: int,
    steps_max: int,
) -> str | None:
    """Run while all properties hold, and return the name of the first that becomes false.

    Returns None once the properties have held for long enough. `least` is the minimum, as a number
    of steps and a time in microseconds.
    """
    began = simulation.steps
    began_us = simulation.now_us
    steps = began + max(least[0], STEPS_MIN)
    until_us = began_us + least[1]
    ahead = _pending(simulation)

    while (
        simulation.queue.heap and simulation.steps < steps_max and not simulation.monitor.violated
    ):
        if simulation.steps >= steps and simulation.now_us >= until_us:
            awaited = simulation.steps < began + AWAITED_MAX
            if not (awaited and ahead & _pending(simulation)):
                return None
        if simulation.now_us >= began_us + for_us and simulation.steps >= steps:
            return None

        simulation.run(max(began_us + for_us, simulation.queue.heap[0][0]), simulation.steps + 1)
        waiting = unmet()
        if waiting is not None:
            return waiting
    return None


def _pending(simulation: Simulation) -> set[int]:
    """Return the sequence numbers of all pending events."""
    timers = {number for node in simulation.nodes for _, number in node.timers.values()}
    return timers | {number for _, number, kind, *_ in simulation.queue.heap if kind != FIRE}
