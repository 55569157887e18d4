"""The identity of a disk: what a replica stores so that a lost vote can be noticed.

Each run of a node from its disk is an *incarnation*, with a unique name. A disk is named after its
first incarnation. The *storage* is the host's name for the files, which differs for each copy.
"""

from __future__ import annotations

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.paxos.reconfigurable_paxos.messages import Begin, Greet, Provenance

INCARNATIONS_MAX = 100
"""How many of its oldest and of its newest past incarnations a node keeps. A member that knows none
of them takes the disk for an outdated copy."""


class DiskIdentity(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """What survives a restart. `Admission` holds what a restart must forget."""

    name: str = ""
    incarnation: str = ""
    past_incarnations: tuple[str, ...] = ()  # oldest first
    peers: Map[NodeId, tuple[str, str]] = Map()  # the disk and the latest incarnation of each
    storage: str = ""  # where the disk was when it last voted
    provenance: Provenance = Provenance.ORIGINAL

    def is_copy_at(self, storage: str) -> bool:
        """Return whether the disk, found at `storage`, is a copy that has not voted yet."""
        return bool(self.storage and storage) and self.storage != storage

    def started(self, m: Begin, is_blank: bool) -> Self:
        """Begin a new incarnation. A disk `is_blank` if it knows no members."""
        past = self.past_incarnations
        if self.name and self.incarnation != m.incarnation:
            past = (*past, self.incarnation)
            past = past[:INCARNATIONS_MAX] + past[INCARNATIONS_MAX:][-INCARNATIONS_MAX:]
        disk = replace(self, incarnation=m.incarnation, past_incarnations=past)
        if not self.is_copy_at(m.storage):
            return replace(disk, name=self.name or m.incarnation, storage=self.storage or m.storage)
        # n3 is backed up while it waits for the cluster to be created. It then joins, votes, and is
        # restored from the backup. If the copy kept the name of its original, the others would
        # confirm it, although it has lost all votes. So a copy of a blank disk is a new disk.
        if is_blank:
            return disk.renewed(m.storage)
        is_fork = self.provenance is Provenance.FORK
        return disk if is_fork else replace(disk, provenance=Provenance.COPY)

    def renewed(self, storage: str) -> Self:
        """Become a new disk, which no list of members names as a voter."""
        # The incarnations that a copy remembers may be those of other copies.
        disk = replace(self, peers=Map()) if self.is_copy_at(storage) else self
        return replace(disk, name=self.incarnation, past_incarnations=(), storage=storage)

    def after_vote(self, storage: str) -> Self:
        """Note that the disk votes at `storage`, after which it no longer counts as a copy."""
        provenance = self.provenance
        if provenance is Provenance.COPY:
            # A copy that has been admitted as a new disk is part of the store that admitted it.
            provenance = Provenance.FORK if self.is_copy_at(storage) else Provenance.ORIGINAL
        elif storage == self.storage:
            return self
        return replace(self, provenance=provenance, storage=storage or self.storage)

    def known_to_all(self) -> Self:
        """Forget old incarnations, because all members know the present one."""
        return replace(self, past_incarnations=self.past_incarnations[-INCARNATIONS_MAX // 2 :])

    def with_peer(self, src: NodeId, m: Greet) -> Self:
        """Remember the disk and the incarnation from which a peer has greeted."""
        return replace(self, peers=self.peers.put(src, (m.disk, m.incarnation)))
