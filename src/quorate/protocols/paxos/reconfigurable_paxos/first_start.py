"""The first start of a cluster.

The first node by name creates the cluster once ALL others have reported blank disks. A majority
would not do: if n1 and n2 lost their disks, they would found a second cluster beside the one whose
data n3 still has. The reports name the first node's current disk. If that disk is emptied, delayed
reports do not count, and the node asks again.

Even that does not prove a first start, because all volumes may be missing. So a served node waits
for its operator's request. It keeps no permission for later, when they might be.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.paxos.reconfigurable_paxos.messages import Greet, Member, Members


class FirstStart(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """What a node without a cluster has heard since its start."""

    disk: str = ""  # of the first node, as that node reported it
    blank: Map[NodeId, Member] = Map()  # at that node: the others that have reported blank disks

    def is_current(self, m: Greet) -> bool:
        """Return whether a report of a blank disk is meant for the first node's present disk."""
        return m.bootstrap_disk == self.disk

    def with_report(self, src: NodeId, m: Greet) -> Self:
        """Note that a node has reported a blank disk."""
        return replace(self, blank=self.blank.put(src, Member(src, m.disk, address=m.address)))

    def is_complete(self, others: tuple[NodeId, ...]) -> bool:
        """Return whether all other nodes have reported blank disks."""
        return frozenset(others) == frozenset(self.blank)

    def members(self, first: Member) -> Members:
        """Return the first members: the first node, and the nodes that have reported to it."""
        return Members(1, tuple(sorted((first, *self.blank.values()))))
