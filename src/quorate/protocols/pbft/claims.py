"""The checkpoints that replicas have announced.

A checkpoint is stable once 2f + 1 replicas claim it, and its state can be believed once f + 1 do.

Source: Castro and Liskov, TOCS 20(4) 2002, sections 4.3 and 4.6.
"""

from __future__ import annotations

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.pbft.messages import Checkpoint, Group
from quorate.protocols.pbft.state import Snapshot, own_digest

Claim = tuple[int, bytes]
"""The sequence number and the digest of a checkpoint."""


def claim_of(snapshot: Snapshot) -> Claim:
    """The claim for one of a replica's own checkpoints."""
    return snapshot.seq, own_digest(snapshot)


def claims_of(checkpoints: Map[int, Snapshot]) -> tuple[Claim, ...]:
    """The claims for a replica's own checkpoints, in ascending order."""
    return tuple([(seq, own_digest(snapshot)) for seq, snapshot in checkpoints.sorted()])


class Claims(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The claims of the other replicas.

    Attributes:
        latest: Those of each replica, in ascending order: no more than fit into a window.
    """

    latest: Map[NodeId, tuple[Claim, ...]] = Map()

    def add(self, group: Group, src: NodeId, m: Checkpoint) -> Self:
        """Note a claim. The first one for a sequence number counts."""
        known = dict(((m.seq, m.digest), *(self.latest.get(src) or ())))
        most = group.window // group.interval + 1
        # Between two regular checkpoints, only the latest claim is kept.
        kept = [c for c in sorted(known.items()) if c[0] % group.interval == 0 or c[0] == m.seq]
        return replace(self, latest=self.latest.put(src, tuple(kept)[-most:]))

    def without(self, node: NodeId) -> Self:
        """Forget the claims of a replica."""
        return replace(self, latest=self.latest.drop([node]))

    def distinct(self) -> set[Claim]:
        """The checkpoints that any replica claims."""
        return {claim for claims in self.latest.values() for claim in claims}

    def claimants(self, claim: Claim) -> frozenset[NodeId]:
        """The replicas that claim a checkpoint."""
        return frozenset(node for node, claims in self.latest.items() if claim in claims)
