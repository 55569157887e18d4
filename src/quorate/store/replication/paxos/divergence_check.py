"""Detects replicas whose stores differ, by comparing digests at regular slots."""

from __future__ import annotations

import logging

from quorate.kernel import Message, NodeId
from quorate.runtime import Node

log = logging.getLogger(__name__)

COMPARE_EVERY = 256
"""The number of slots between two comparisons."""
COMPARISONS_KEPT = 8
"""The number of slots whose digests are kept, because replicas reach a slot at different times."""


class Digest(Message, frozen=True):
    """Replica → other replicas: the digest of the sender's store at `slot`."""

    slot: int
    digest: int


class CorruptionDetector:
    """Exchanges digests with the other replicas.

    Attributes:
        warning: Names a replica whose state differs. Reset to None when all replicas agree again.
    """

    def __init__(self, me: NodeId, node: Node) -> None:
        self.warning: str | None = None
        self._me = me
        self._node = node
        self._digests: dict[int, dict[NodeId, int]] = {}  # by slot and replica
        self._last_mismatch = 0  # a slot

    def applied(self, slot: int, digest: int) -> None:
        """Record the digest of this replica's store, and send it if a comparison is due."""
        if slot % COMPARE_EVERY == 0:
            own = Digest(slot, digest)
            for peer in sorted(self._node.transport.peers):
                self._node.tell(peer, own)
            self.compare(self._me, own)

    def compare(self, replica: NodeId, reported: Digest) -> None:
        """Compare a replica's digest with those that others have reported for the same slot."""
        slot = reported.slot
        digests = self._digests.setdefault(slot, {})
        digests[replica] = reported.digest
        if len(set(digests.values())) > 1:
            self._last_mismatch = max(self._last_mismatch, slot)
            if self.warning is None:
                self.warning = f"the state of {replica} differs from other replicas at slot {slot}"
                log.critical(
                    "%s: run `quorate member replace` on the replica that diverged", self.warning
                )
        elif slot > self._last_mismatch and len(digests) > len(self._node.transport.peers):
            self.warning = None  # all agree: the replica has been replaced
        while len(self._digests) > COMPARISONS_KEPT:
            del self._digests[next(iter(self._digests))]
