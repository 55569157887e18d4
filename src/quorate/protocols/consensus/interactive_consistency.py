"""Interactive consistency: all nodes decide the same vector, with the value of every correct node.

Reduced to command consensus, of which it runs one instance for each node; consensus is in turn
reduced to it, by taking the most frequent value of the vector.

Source: Coulouris, Dollimore and Kindberg, Distributed Systems, 5th edition 2012, section 15.5.1.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from quorate.kernel import (
    Actor,
    Context,
    Map,
    Network,
    NodeId,
    Output,
    Process,
    World,
    instance,
)
from quorate.kernel.cost import Cost
from quorate.properties.consensus import (
    Collected,
    Decided,
    Failed,
    Proposed,
    agreement,
    completeness,
    decision,
    full_termination,
    plain_agreement,
    truth,
    unanimity,
    validity,
)
from quorate.protocols import Protocol
from quorate.protocols.consensus import command_consensus
from quorate.protocols.consensus.command_consensus import (
    DEFAULT,
    SUSPECT_MS,
    Commander,
    Lieutenant,
    Node,
)

IC = "ic"
"""The name of the instance of interactive consistency."""


class Collector(Actor):
    """Collects the decisions of all instances of command consensus into a vector.

    `entries`: the instances, with the node that commands each.
    """

    entries: Map[NodeId, NodeId]
    initial_value: str
    decided: Map[NodeId, str] = Map()

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Failed() if recovered else Proposed(self.initial_value))

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if not isinstance(output, Decided):
            return
        self.decided = self.decided.put(self.entries[role], output.value)
        if len(self.decided) == len(self.entries):
            known = (entry for entry in self.decided.sorted() if entry[1] != DEFAULT)
            ctx.output(Collected(tuple(known)))


class Selector(Actor):
    """Decides the most frequent value of the vector: consensus by interactive consistency."""

    initial_value: str

    def on_start(self, ctx: Context, recovered: bool) -> None:
        ctx.output(Failed() if recovered else Proposed(self.initial_value))

    def on_instance_output(self, ctx: Context, role: NodeId, output: Output) -> None:
        if isinstance(output, Collected):
            ctx.output(Decided(self.select([value for _, value in output.vector])))

    def select(self, values: list[str]) -> str:
        """The most frequent value; of several, the least."""
        return max(sorted(values), key=values.count)


Inner = Callable[[NodeId, tuple[NodeId, ...], str], tuple[Actor, ...]]
"""Builds one general's roles in command consensus, from its name, all names (the commander's
first), and the order that it gives as the commander."""


def roles(
    me: NodeId, nodes: tuple[NodeId, ...], initial_value: str, inner: Inner
) -> tuple[Actor, ...]:
    """The roles of one node: a collector, and its part in each instance of command consensus."""
    label = {node: str(i) for i, node in enumerate(nodes, 1)}
    entries = Map((instance(me, label[node]), node) for node in nodes)
    parts: list[Actor] = [Collector(me, entries, initial_value)]
    for commander in nodes:
        order = (commander, *(node for node in nodes if node != commander))
        generals = tuple(instance(node, label[commander]) for node in order)
        parts += inner(instance(me, label[commander]), generals, initial_value)
    return tuple(parts)


PROPERTIES = (agreement, plain_agreement, truth, completeness, decision, full_termination)
CONSENSUS = (agreement, plain_agreement, validity, unanimity, decision, full_termination)


def world(nodes: int = 4, faults: int = 0, suspect_ms: int = SUSPECT_MS) -> World:
    """Nodes n1…, each of which proposes a value of its own. `faults`: the failures to tolerate; 0:
    all but one node."""
    wishes = [f"v{i}" for i in range(1, nodes + 1)]
    processes = [
        Process(me, roles) for me, roles in _roles(wishes, faults or nodes - 2, suspect_ms)
    ]
    return World(processes=tuple(processes), properties=PROPERTIES, synchronous=True)


def small(nodes: int = 3, faults: int = 1, crashes: int = 1) -> World:
    """There are no timeouts: failures are known only from restarted nodes."""
    wishes = [f"v{i}" for i in range(1, nodes + 1)]
    return World(
        processes=tuple(Process(me, roles) for me, roles in _roles(wishes, faults, 0)),
        properties=PROPERTIES,
        network=Network.FIFO,
        crashes=crashes,
    )


def consensus(wishes: str = "abb", faults: int = 1, crashes: int = 1, suspect_ms: int = 0) -> World:
    """Consensus by interactive consistency. `wishes`: the proposed value of each node, a letter."""
    processes = (
        Process(me, (Selector(me, initial_value), *roles))
        for initial_value, (me, roles) in zip(
            wishes, _roles(wishes, faults, suspect_ms, IC), strict=True
        )
    )
    return World(
        processes=tuple(processes),
        properties=CONSENSUS,
        network=Network.FIFO,
        crashes=crashes,
        synchronous=bool(suspect_ms),
    )


def outvoted(wishes: str = "ab", faults: int = 1, crashes: int = 1) -> World:
    """Half of the nodes may fail, and can outvote the others."""
    return consensus(wishes, faults, crashes)


def _roles(
    wishes: Sequence[str], faults: int, suspect_ms: int, within: str = ""
) -> Iterator[tuple[NodeId, tuple[Actor, ...]]]:
    """Each node with its roles; `within`: the instance to which they belong."""
    names = [f"n{i}" for i in range(1, len(wishes) + 1)]
    nodes = tuple(instance(name, within) if within else name for name in names)
    inner = partial(command_consensus.roles, faults=faults, suspect_ms=suspect_ms)
    for name, me, initial_value in zip(names, nodes, wishes, strict=True):
        yield name, roles(me, nodes, initial_value, inner)


def cost(nodes: int) -> Cost:
    """until all have decided"""
    return Cost(
        messages=nodes * (nodes - 1) * (1 + (nodes - 1) * (nodes - 2)),
        delays=nodes,
        forced_writes=0,
        write_delays=0,
    )


PROTOCOL = Protocol(
    __name__,
    model="that of the command consensus it runs: here, that of `flooding_consensus`",
    quorum="that of the command consensus it runs: here, all that have not failed",
    roles=(Collector, Selector, Commander, Lieutenant, Node),
    properties=PROPERTIES,
    worlds={"main": world, "small": small, "consensus": consensus, "outvoted": outvoted},
    cost=cost,
)
