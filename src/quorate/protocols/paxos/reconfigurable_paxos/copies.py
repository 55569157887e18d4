"""How copies of all disks become a new store, as after a move of the whole cluster.

A copy never votes, because its original may have voted since the copy was made. The copy only
learns what its store has decided, until one of two things happens:

- A leader of that store admits the copy as a new disk.
- ALL members report copies with the same decisions. The first voter then creates a timeline with a
  new id, which lists those copies. Only they follow that timeline, and they vote only after that.

So each voter of the new store has exactly one disk. Those disks have decided the same slots, and
have promised a ballot that none of their votes exceeds. Paxos can continue from such a state.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.paxos.reconfigurable_paxos.messages import Greet, Members, Timeline


def required(members: Members, configured: frozenset[NodeId]) -> frozenset[NodeId]:
    """Return the nodes that must report before copies become a store."""
    # A majority of copies would not do: the remaining original may have the only record of the
    # latest write. A learner may have become a voter since the copies were made. And the copy of a
    # store's only member would agree with itself, although other nodes may have joined its original
    # since. So that copy waits for the nodes in its configuration.
    return frozenset(members.names) | (configured if len(members.all) == 1 else frozenset())


class Copies(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """What a copy has heard since its start."""

    greetings: Map[NodeId, Greet] = Map()  # the latest of each node

    def with_greeting(self, src: NodeId, m: Greet) -> Self:
        """Note what a node runs on now."""
        return replace(self, greetings=self.greetings.put(src, m))

    def are_unanimous(self, members: Members, configured: frozenset[NodeId], decided: int) -> bool:
        """Return whether all members run on copies that have decided exactly `decided` slots."""
        return all(self.agrees(name, members, decided) for name in required(members, configured))

    def agrees(self, name: NodeId, members: Members, decided: int) -> bool:
        """Return whether the latest greeting of a node allows the copies to become a store."""
        m = self.greetings.get(name)
        if m is None:
            return False
        if m.copy is not None:
            return m.copy.decided == decided
        # A blank disk may only stand in for a volume that has not been mounted yet, and a voter's
        # volume may have the latest write. Blank learners are what a restored cluster begins with.
        return not m.version and name not in members.voters

    def timeline(self, store_id: int, parent_id: int, base: int) -> Timeline:
        """Return the timeline of a new store that consists of the copies which have reported."""
        reports = {m.incarnation: m.copy for m in self.greetings.values() if m.copy is not None}
        promised = max(report.promised for report in reports.values())
        listed = sorted((incarnation, report.storage) for incarnation, report in reports.items())
        return Timeline(store_id, parent_id, base, promised, tuple(listed))
