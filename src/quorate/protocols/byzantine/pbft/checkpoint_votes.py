"""The checkpoints that replicas have announced.

A checkpoint is stable once a quorum has announced it. Its digest can be trusted once f + 1 replicas
have announced it, because at least one of those replicas is correct.

Source: Castro and Liskov, TOCS 20(4) 2002, sections 4.3 and 4.6.
"""

from typing import Self

import msgspec
from msgspec.structs import replace

from quorate.kernel import Map, NodeId
from quorate.protocols.byzantine.pbft.messages import Checkpoint, Group
from quorate.protocols.byzantine.pbft.state import Snapshot, own_digest

CheckpointId = tuple[int, bytes]
"""The sequence number and the digest of a checkpoint."""


def checkpoint_id(snapshot: Snapshot) -> CheckpointId:
    """Return the id of one of a replica's own checkpoints."""
    return snapshot.seq, own_digest(snapshot)


def checkpoint_ids(checkpoints: Map[int, Snapshot]) -> tuple[CheckpointId, ...]:
    """Return the ids of a replica's own checkpoints, in ascending order."""
    return tuple([(seq, own_digest(snapshot)) for seq, snapshot in checkpoints.sorted()])


class CheckpointVotes(msgspec.Struct, frozen=True, cache_hash=True, gc=False):
    """The checkpoints that the other replicas have announced.

    Attributes:
        latest: The checkpoints of each replica, in ascending order. No more are kept than fit into
            a window, so a faulty replica cannot exhaust the memory.
    """

    latest: Map[NodeId, tuple[CheckpointId, ...]] = Map()

    def add(self, group: Group, src: NodeId, m: Checkpoint) -> Self:
        """Record a vote. Only a replica's first vote for a sequence number counts."""
        known = dict(self.latest.get(src) or ())
        known.setdefault(m.seq, m.digest)
        most = group.checkpoints_per_window
        # Of the votes that are not at a multiple of the interval, only the newest is kept.
        kept = [
            (seq, digest)
            for seq, digest in sorted(known.items())
            if seq % group.interval == 0 or seq == m.seq
        ]
        return replace(self, latest=self.latest.put(src, tuple(kept)[-most:]))

    def without(self, node: NodeId) -> Self:
        """Forget the votes of a replica."""
        return replace(self, latest=self.latest.drop([node]))

    def distinct(self) -> set[CheckpointId]:
        """Return the checkpoints that any replica has announced."""
        return {checkpoint for votes in self.latest.values() for checkpoint in votes}

    def holders(self, checkpoint: CheckpointId) -> frozenset[NodeId]:
        """Return the replicas that have announced a checkpoint."""
        return frozenset(node for node, votes in self.latest.items() if checkpoint in votes)
