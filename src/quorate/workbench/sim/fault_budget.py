"""The fault budget, which decides whether a node may be lost permanently.

A permanent fault, such as a node that never restarts or an unreadable disk, happens only if a
quorum remains. Otherwise every run would fail, which would show nothing. The quorums are read from
the quorum systems in the actors' fields. Traitors count as lost, because nobody can rely on them.

Source: TigerBeetle, ClusterFaultAtlas of its simulator (src/testing/storage.zig).
"""

from collections.abc import Iterator

from quorate.kernel import NodeId, QuorumSystem, World
from quorate.kernel.process import roles_of
from quorate.kernel.records import field_names
from quorate.workbench.adversary.arbitrary_sender import Traitor
from quorate.workbench.adversary.strategy import is_faithful
from quorate.workbench.sim.faults import Faults
from quorate.workbench.sim.node import SimNode
from quorate.workbench.sim.topology import FULL


class FaultBudget:
    """Keeps track of the lost processes of one world."""

    def __init__(self, world: World, faults: Faults) -> None:
        self._roles = {process.me: roles_of(process) for process in world.processes}
        roles = [role for roles in self._roles.values() for role in roles]
        self._quorums = {system for role in roles for system in _quorum_systems_in(role)}
        self._traitors = {role.me for role in roles if isinstance(role, Traitor)}
        # Adversaries count as lost when deciding on another loss, but not when a run is judged.
        self._unfaithful = frozenset(
            role.me
            for process in world.processes
            if not is_faithful(process)
            for role in roles_of(process)
        )
        self._lost: frozenset[NodeId] = frozenset()
        self._must_survive = faults.survivable
        # Unless all nodes are linked directly, a node may be on the only route between two others.
        self._needs_every_node = self._must_survive and faults.topology != FULL

    @property
    def recoverable(self) -> bool:
        """Whether the world can survive all losses so far."""
        return self._survives(self._lost)

    def may_lose(self, node: SimNode) -> bool:
        """Return whether this node may be lost permanently.

        Unless the faults need not be survivable, every quorum system must keep a quorum, and each
        kind of role on this node must remain on another one.
        """
        if not node.may_fail or node.gone or self._needs_every_node:
            return False
        return not self._must_survive or self._survives(self._lost | {node.me}, self._unfaithful)

    def lose(self, node: SimNode) -> None:
        """Record that this node will never restart once it goes down."""
        node.gone = True
        self._lost |= {node.me}

    def _survives(self, lost: frozenset[NodeId], besides: frozenset[NodeId] = frozenset()) -> bool:
        gone = {role.me: type(role) for process in lost for role in self._roles[process]}
        members = {node for system in self._quorums for node in system.nodes}
        if any(not members & {role.me for role in self._roles[process]} for process in lost):
            return False  # a node outside every quorum system may be irreplaceable
        left = {
            type(role) for name, roles in self._roles.items() if name not in lost for role in roles
        }
        return left.issuperset(gone.values()) and all(
            system.holds(frozenset(system.nodes) - gone.keys() - self._traitors - besides)
            for system in self._quorums
        )


def _quorum_systems_in(value: object) -> Iterator[QuorumSystem]:
    """Yield every quorum system in an actor's fields, at any depth."""
    if isinstance(value, QuorumSystem):
        yield value
    elif names := field_names(value):
        for name in names:
            yield from _quorum_systems_in(getattr(value, name))
    elif isinstance(value, tuple):
        for item in value:
            yield from _quorum_systems_in(item)
