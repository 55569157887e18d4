"""The name of a node has no effect, even if something else in the protocol has the same name."""

from bisect import bisect
from typing import Any

import msgspec
import pytest

from quorate.kernel import Header, NodeId, Receive, Timeout, Trace, World
from quorate.kernel.events import core
from quorate.protocols import build_world, names
from quorate.workbench.modelcheck.symmetry.renaming import ConfiguredLists, Renaming
from quorate.workbench.sim import Faults, simulate

FAULTS = Faults(unsafe_ms=2_000)


def ran(world: World) -> Trace:
    """A run without failures, or the beginning of a long one."""
    header = Header(protocol="", executor="sim")
    trace = simulate(world, seed=1, faults=FAULTS, header=header, steps_max=1_000).trace
    assert trace is not None
    return trace


def words(world: World, trace: Trace) -> set[str]:
    """The names of timers, messages and instances in a run."""
    found = {role.partition(".")[2] for role in world.hosts()} - {""}
    for record in trace.records:
        event: Any = core(record.event)
        if isinstance(event, Timeout):
            found.add(event.timer if isinstance(event.timer, str) else event.timer[0])
        elif isinstance(event, Receive):
            found.add(type(event.msg).__name__)
    return found


def renamed(world: World, old: NodeId, new: NodeId) -> World:
    """The same world, with another name for one node."""
    roles = {
        role: ".".join(new if part == old else part for part in role.split("."))
        for role in world.hosts()
    }
    rename = Renaming(roles, ConfiguredLists(world, frozenset(roles)))
    return msgspec.structs.replace(
        world,
        processes=tuple(map(rename, world.processes)),
        observers=tuple(map(rename, world.observers)),
        crashable=rename(world.crashable),
        byzantine={rename(role): rename(says) for role, says in world.byzantine.items()},
        properties=(),
    )


def told(world: World, trace: Trace) -> list[tuple[int, int, str]]:
    """The time and kind of each event, and the number of its node."""
    number = {process.me: index for index, process in enumerate(world.processes)}
    return [
        (record.at_us, number[record.node], type(core(record.event)).__name__)
        for record in trace.records
    ]


ENCODED = {"reconfigurable_paxos"}
"""Protocols that put names into bytes, where they cannot be replaced."""


@pytest.mark.nightly
@pytest.mark.parametrize("name", [name for name in names() if name not in ENCODED])
def test_a_node_may_have_the_name_of_a_timer_message_or_instance(name: str) -> None:
    world = msgspec.structs.replace(build_world(name), properties=())
    trace = ran(world)
    nodes = sorted({role.partition(".")[0] for role in world.hosts()})
    for word in sorted(words(world, trace) - set(nodes)):
        # The new name does not change the order of names, because ties depend on it.
        other = renamed(world, nodes[max(bisect(nodes, word) - 1, 0)], word)
        assert told(other, ran(other)) == told(world, trace), word
