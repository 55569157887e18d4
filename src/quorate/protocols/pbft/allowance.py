"""How much a replica resends to another one that asks for it.

A status or a fetch is a few bytes, and its answer may be the whole log. So each answer is charged
to the replica that asked, which gets no further one while it has spent its allowance. Each period
between two statuses pays off one allowance. An answer may overdraw it, so that none is too large.
"""

from __future__ import annotations

from quorate.kernel import Map, NodeId
from quorate.protocols.pbft.state import Batch, Snapshot

PERIOD_BYTES = 2 << 20
"""The allowance of each replica for one period."""
ANSWER_BYTES = PERIOD_BYTES // 8
"""The least that an answer counts for. It covers checkpoints and view changes."""
MESSAGE_BYTES = 1 << 10
"""What a vote, or a request without its content, counts for."""

Spent = Map[NodeId, int]
"""The bytes that each replica was sent and has not paid off."""


def charged(spent: Spent, node: NodeId, size_bytes: int) -> Spent:
    """The accounts after a replica was sent so many bytes."""
    return spent.put(node, (spent.get(node) or 0) + size_bytes)


def after_period(spent: Spent) -> Spent:
    """The accounts one period later."""
    return Map((node, size - PERIOD_BYTES) for node, size in spent.sorted() if size > PERIOD_BYTES)


def is_exhausted(spent: Spent, node: NodeId) -> bool:
    """Return whether a replica has to wait for the next period."""
    return (spent.get(node) or 0) >= PERIOD_BYTES


def message_bytes(batch: Batch) -> int:
    """What a message with this batch counts for."""
    return MESSAGE_BYTES + sum(MESSAGE_BYTES + len(sealed.content.op) for sealed in batch)


def snapshot_bytes(snapshot: Snapshot) -> int:
    """What the protocol's part of a checkpoint counts for."""
    return ANSWER_BYTES + sum(len(done.result) for done in snapshot.latest)
