"""The identity of a disk: what a replica stores so that a lost vote can be noticed.

Each run of a node from its disk is an *incarnation*, with a unique name. A disk is named after its
first incarnation. The *storage* is the host's name for the files, which differs for each copy.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.paxos.reconfigurable_paxos.messages import Begin, Greet

INCARNATIONS_MAX = 100
"""How many of its past incarnations a disk keeps."""


class PeerStart(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The latest incarnation that a replica has confirmed for a peer."""

    disk: str
    incarnation: str
    number: int = 0  # how many incarnations that disk had before

    def is_missing_from(self, m: Greet) -> bool:
        """Return whether a greeting proves that its disk has lost this incarnation."""
        # A former volume returns after the others have restarted more than a hundred times, so
        # their greetings no longer go back to the incarnations that it remembers. If it concluded
        # that their disks were rolled back, no majority would be left to admit them again.
        if m.disk != self.disk or self.number < m.omitted:
            return False
        return self.incarnation not in (*m.past_incarnations, m.incarnation)


class DiskIdentity(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """What survives a restart. `Admission` holds what a restart must forget."""

    name: str = ""
    incarnation: str = ""
    past_incarnations: tuple[str, ...] = ()  # oldest first
    peers: Map[NodeId, PeerStart] = Map()
    storage: str = ""  # the only place at which the disk may vote
    omitted: int = 0  # how many incarnations preceded `past_incarnations`

    def is_copy_at(self, storage: str) -> bool:
        """Return whether the disk, found at `storage`, is a copy."""
        return bool(self.storage and storage) and self.storage != storage

    def started(self, m: Begin, is_blank: bool) -> Self:
        """Begin a new incarnation. A disk `is_blank` if it has neither a store nor members."""
        past = self.past_incarnations
        if self.name and self.incarnation != m.incarnation:
            past = (*past, self.incarnation)
        kept = past[-INCARNATIONS_MAX:]
        omitted = self.omitted + len(past) - len(kept)
        disk = replace(self, incarnation=m.incarnation, past_incarnations=kept, omitted=omitted)
        if not self.is_copy_at(m.storage):
            return replace(disk, name=self.name or m.incarnation, storage=self.storage or m.storage)
        # A copy of a blank disk has nothing to contribute to a store of copies. It becomes a new
        # disk at once, so that it can take part in the creation of a cluster.
        return disk.renewed(m.storage) if is_blank else disk

    def renewed(self, storage: str) -> Self:
        """Become a new disk, which no list of members names as a voter."""
        name = self.incarnation
        return replace(self, name=name, past_incarnations=(), storage=storage, omitted=0)

    def with_peer(self, src: NodeId, m: Greet) -> Self:
        """Remember the disk and the incarnation from which a peer has greeted."""
        start = PeerStart(m.disk, m.incarnation, m.omitted + len(m.past_incarnations))
        return replace(self, peers=self.peers.put(src, start))
