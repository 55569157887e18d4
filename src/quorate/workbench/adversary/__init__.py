"""Byzantine and rational nodes: strategies that any node of a world can be given, by name."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from quorate.errors import UsageError
from quorate.kernel import Actor, NodeId, World, roles_of
from quorate.workbench.adversary.equivocator import Equivocator
from quorate.workbench.adversary.links import Delayer, Replayer, Selective
from quorate.workbench.adversary.mutator import Corruptor, Mutator
from quorate.workbench.adversary.reciprocal import Reciprocal
from quorate.workbench.adversary.selfish import Selfish, sparing
from quorate.workbench.adversary.silent import Silent
from quorate.workbench.adversary.strategy import Anonymous, Strategy, is_faithful, with_strategy
from quorate.workbench.adversary.traitor import Traitor, with_traitors
from quorate.workbench.adversary.twins import Twins

__all__ = [
    "STRATEGIES",
    "Actor",
    "Anonymous",
    "Corruptor",
    "Delayer",
    "Equivocator",
    "Mutator",
    "NodeId",
    "Reciprocal",
    "Replayer",
    "Selective",
    "Selfish",
    "Silent",
    "Strategy",
    "Traitor",
    "Twins",
    "UsageError",
    "World",
    "is_faithful",
    "roles_of",
    "sparing",
    "strategy_of",
    "with_adversaries",
    "with_strategy",
    "with_traitors",
]  # fmt: skip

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
    """The strategy with this name; "selfish:Vote+Reply" is a selfish node that does not send these
    two types of message. Raises UsageError if there is none."""
    kind, _, kinds = name.partition(":")
    if kind not in STRATEGIES or (kinds and kind != "selfish"):
        raise UsageError(f"there is no adversary {name!r}. There is: {', '.join(STRATEGIES)}")
    return sparing(frozenset(kinds.split("+"))) if kinds else STRATEGIES[kind]


def with_adversaries(world: World, strategies: Iterable[tuple[NodeId, str]]) -> World:
    """The world with strategies, by name, on some of its nodes.

    Raises UsageError for an unknown node or strategy.
    """
    processes = {process.me: process for process in world.processes}
    names = tuple(sorted(world.hosts()))
    for node, name in strategies:
        if node not in processes:
            known = ", ".join(processes)
            raise UsageError(f"there is no node {node!r} for {name}. There is: {known}")
        alike = [each for each in world.processes if _parts(each) == _parts(processes[node])]
        same = tuple(sorted(role.me for each in alike for role in roles_of(each)))
        processes[node] = with_strategy(processes[node], strategy_of(name), names, alike=same)
    return msgspec.structs.replace(world, processes=tuple(processes.values()))


def _parts(process: Actor) -> tuple[type[Actor], ...]:
    return tuple(map(type, roles_of(process)))
