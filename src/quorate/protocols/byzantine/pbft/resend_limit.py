"""The limit on the bytes that a replica resends to each of its peers.

A status or a fetch takes a few bytes, but the response may be the whole log. Without a limit, one
faulty replica could keep the others busy with resending. So each response is charged to the peer
that asked for it, and a peer that has reached the limit gets no response until the next period.
The last response of a period may exceed the limit, so that no message is too large to be sent.
"""

from quorate.kernel import Map, NodeId
from quorate.protocols.byzantine.pbft.state import Batch, Snapshot

PERIOD_BYTES = 2 << 20
"""The limit for each peer and period. A period is the time between two status messages."""
RESPONSE_BYTES = PERIOD_BYTES // 8
"""The bytes counted for any response, to cover its checkpoint and view change messages."""
MESSAGE_BYTES = 1 << 10
"""The bytes counted towards the limit for a vote, or for a request in addition to its content."""

Usage = Map[NodeId, int]
"""The bytes currently charged to each peer."""


def charged(usage: Usage, node: NodeId, size_bytes: int) -> Usage:
    """Return the usage after `size_bytes` more were sent to a peer."""
    return usage.put(node, (usage.get(node) or 0) + size_bytes)


def after_period(usage: Usage) -> Usage:
    """Return the usage at the start of the next period: only the excess is carried over."""
    return Map((node, size - PERIOD_BYTES) for node, size in usage.sorted() if size > PERIOD_BYTES)


def is_exhausted(usage: Usage, node: NodeId) -> bool:
    """Return whether a peer has to wait for the next period."""
    return (usage.get(node) or 0) >= PERIOD_BYTES


def message_bytes(batch: Batch) -> int:
    """Return how many bytes a message with this batch counts towards the resend limit."""
    return MESSAGE_BYTES + sum(MESSAGE_BYTES + len(sealed.content.op) for sealed in batch)


def snapshot_bytes(snapshot: Snapshot) -> int:
    """Return how many bytes a checkpoint counts towards the limit, excluding the host's state."""
    return RESPONSE_BYTES + sum(len(done.result) for done in snapshot.latest)
