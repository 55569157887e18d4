"""Decides whether a run without progress violates liveness, or has only met a bound of its world.

The checker, the simulator and the playground all judge Eventually properties by these rules.
"""

from collections.abc import Callable, Iterable

from quorate.kernel import Actor, GlobalState, World
from quorate.kernel.process import reads_clock, roles_of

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


def ends_at_bound(world: World, state: GlobalState, processes: Iterable[Actor]) -> bool:
    """Return whether a bound keeps some role from going on in the last state of a run.

    `processes` are the latest states of all nodes. The checker asks only about states in which all
    nodes run, so the world's predicate may read a role that `state` omits because it has stopped.
    """
    is_at_bound = at_bound(world)
    if is_at_bound is None:
        return False
    roles = {role.me: role for process in processes for role in roles_of(process)}
    return is_at_bound(GlobalState(roles | dict(state.actors), state.emitted))


def bound_reason(world: World) -> str:
    """Return the reason why a property that fails only in such states is undecided."""
    return f"it fails only where a bound holds: {'; '.join(world.bounds)}"


def left_open(names: Iterable[str]) -> str:
    """Return a sentence that names the properties which are undecided because of a bound."""
    return (
        f"The bounds leave {', '.join(map(repr, names))} open, which the exit code does not count."
    )
