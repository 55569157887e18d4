"""Strategies that make a node Byzantine or selfish. You can give one to any node, by name.

To study the source, read `strategy` first.
"""

from collections.abc import Iterable

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, NodeId, World
from quorate.kernel.process import roles_of
from quorate.workbench.adversary.delayer import Delayer
from quorate.workbench.adversary.equivocator import Equivocator
from quorate.workbench.adversary.mutator import Corruptor, Mutator
from quorate.workbench.adversary.reciprocal import Reciprocal
from quorate.workbench.adversary.replayer import Replayer
from quorate.workbench.adversary.selective import Selective
from quorate.workbench.adversary.selfish import Selfish, omitting
from quorate.workbench.adversary.silent import Silent
from quorate.workbench.adversary.strategy import Anonymous, Strategy, with_strategy
from quorate.workbench.adversary.twins import Twins

__all__ = ["with_adversaries"]

STRATEGIES: dict[str, type[Strategy]] = {
    "silent": Silent,
    "equivocator": Equivocator,
    "selfish": Selfish,
    "reciprocal": Reciprocal,
    "anonymous": Anonymous,
    "selective": Selective,
    "delayer": Delayer,
    "replayer": Replayer,
    "corruptor": Corruptor,
    "mutator": Mutator,
    "twins": Twins,
}


def strategy_of(name: str) -> type[Strategy]:
    """Look up a strategy by name.

    Args:
        name: A key of `STRATEGIES`. "selfish:Vote+Reply" is a selfish node that omits messages of
            these two classes.

    Returns:
        The class of the strategy.

    Raises:
        UsageError: If there is no such strategy.
    """
    kind, _, kinds = name.partition(":")
    if kind not in STRATEGIES or (kinds and kind != "selfish"):
        raise UsageError(f"unknown adversary {name!r}. Choose from: {', '.join(STRATEGIES)}")
    return omitting(frozenset(kinds.split("+"))) if kinds else STRATEGIES[kind]


def with_adversaries(world: World, strategies: Iterable[tuple[NodeId, str]]) -> World:
    """Give strategies to some nodes of a world.

    Args:
        world: A world of correct nodes.
        strategies: Pairs of the name of a node and the name of its strategy.

    Returns:
        A copy of the world in which these nodes follow their strategies.

    Raises:
        UsageError: If a node or a strategy is unknown.

    Example:
        >>> from quorate.protocols import build_world
        >>> from quorate.workbench import Faults, simulate
        >>> from quorate.workbench.adversary import with_adversaries
        >>> world = with_adversaries(build_world("paxos"), [("a1", "silent")])
        >>> simulate(world, seed=0, faults=Faults()).verdict
        'holds'
    """
    processes = {process.me: process for process in world.processes}
    names = tuple(sorted(world.hosts()))

    for node, name in strategies:
        if node not in processes:
            known = ", ".join(processes)
            raise UsageError(
                f"unknown node {node!r} for the adversary {name}. Choose from: {known}"
            )

        alike = [
            process
            for process in world.processes
            if _role_classes(process) == _role_classes(processes[node])
        ]
        same = tuple(sorted(role.me for process in alike for role in roles_of(process)))
        processes[node] = with_strategy(processes[node], strategy_of(name), names, alike=same)
    return msgspec.structs.replace(world, processes=tuple(processes.values()))


def _role_classes(process: Actor) -> tuple[type[Actor], ...]:
    """Return the classes of the roles that a process runs."""
    return tuple(map(type, roles_of(process)))
