"""Interactive consistency with traitors: all correct nodes decide the same vector of values.

The vector has the value of every correct node. It is reduced to the Byzantine generals, of which it
runs one instance for each node as the commander.

Source: Pease, Shostak and Lamport, Reaching Agreement in the Presence of Faults, JACM 27(2) 1980,
section 3.

Differences: a traitor's entry may be any value, or the default if it stays silent.
"""

from functools import partial

from quorate.errors import UsageError
from quorate.kernel import Network, NodeId, Process, World, instance
from quorate.kernel.cost import Cost
from quorate.kernel.parameters import require_at_least
from quorate.properties.consensus import agreement, completeness, decision, full_termination
from quorate.protocols import Protocol
from quorate.protocols.byzantine import byzantine_generals
from quorate.protocols.byzantine.byzantine_generals import (  # noqa: F401 - roles are found by name
    ATTACK,
    RETREAT,
    Commander,
    Lieutenant,
    Says,
    lies,
    paths,
)
from quorate.protocols.consensus.interactive_consistency import Collector, roles

MESSAGES_MAX = 1_500

PROPERTIES = (agreement, completeness, decision, full_termination)
"""`truth` is not among them, since a traitor's entry need not be the value that it proposed."""


def world(nodes: int = 4, faults: int = 1, traitors: str = "n4") -> World:
    """Nodes n1…, which propose to attack and to retreat in turn. `traitors`: their names, separated
    by commas; they lie in every instance."""
    require_at_least(2, nodes=nodes)
    require_at_least(0, faults=faults)
    if nodes * paths(nodes, faults + 1) > MESSAGES_MAX:
        raise UsageError(
            f"nodes={nodes} and faults={faults} need {nodes * paths(nodes, faults + 1):,} "
            f"messages (limit {MESSAGES_MAX:,}); lower one of them"
        )
    names = tuple(f"n{i}" for i in range(1, nodes + 1))
    wishes = [(ATTACK, RETREAT)[index % 2] for index in range(nodes)]
    inner = partial(byzantine_generals.roles, faults=faults)
    processes = (
        Process(me, roles(me, names, initial_value, inner))
        for me, initial_value in zip(names, wishes, strict=True)
    )
    return World(
        processes=tuple(processes),
        properties=PROPERTIES,
        network=Network.ROUNDS,
        crashable=frozenset(),
        synchronous=True,
        byzantine={
            instance(liar, str(number)): lies(
                tuple(instance(name, str(number)) for name in (me, *others(names, me))),
                faults,
                instance(liar, str(number)),
            )
            for liar in filter(None, traitors.split(","))
            for number, me in enumerate(names, 1)
        },
    )


def small(nodes: int = 3, faults: int = 0, traitors: str = "") -> World:
    """Three nodes and one round, without traitors."""
    return world(nodes, faults, traitors)


def others(names: tuple[NodeId, ...], me: NodeId) -> tuple[NodeId, ...]:
    """All names but `me`."""
    return tuple(name for name in names if name != me)


def cost(nodes: int, faults: int) -> Cost:
    """until all have decided"""
    return Cost(
        messages=nodes * paths(nodes, faults + 1),
        delays=min(faults + 1, nodes - 1),
        forced_writes=0,
        write_delays=0,
    )


PROTOCOL = Protocol(
    __name__,
    model=(
        "synchronous; reliable links; oral messages; more than 3·faults nodes, at most faults of "
        "them traitors"
    ),
    quorum="none: that of the Byzantine generals",
    roles=(Collector, Commander, Lieutenant),
    properties=PROPERTIES,
    worlds={"main": world, "small": small},
    cost=cost,
    failure_free={"traitors": ""},
)
