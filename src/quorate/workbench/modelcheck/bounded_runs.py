"""Decides whether a run without progress violates liveness, or has only met a bound of its world.

The checker and the playground both take their verdicts on Eventually properties from these rules.
"""

from collections.abc import Callable

from quorate.kernel import GlobalState, World
from quorate.kernel.process import reads_clock

TIME_ENDS = "runs are not judged where nodes have clocks, because time ends"


def time_ends(world: World) -> bool:
    """Return whether the world's model of time has a last tick, so that no run goes on forever."""
    return world.clocks is not None and any(map(reads_clock, world.processes))


def at_bound(world: World) -> Callable[[GlobalState], bool] | None:
    """Return a predicate for the states in which a bound keeps some role from going on.

    Returns None if the world has no bounds. A world with bounds but without `bounded` does not say
    where they act, so every state counts. Otherwise a correct protocol that stops after its last
    allowed round would be reported as one that never terminates.
    """
    if world.bounded is not None:
        return world.bounded
    return (lambda state: True) if world.bounds else None


def bound_reason(world: World) -> str:
    """Return the reason why a property that fails only in such states is undecided."""
    return f"it fails only where a bound holds: {'; '.join(world.bounds)}"
