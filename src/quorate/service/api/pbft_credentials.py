"""What the clients and the replicas of a PBFT cluster must agree on.

It loads the protocol, so it is imported only for such a cluster.
"""

from __future__ import annotations

from quorate.kernel import NodeId
from quorate.protocols.pbft.clock import Clock
from quorate.protocols.pbft.messages import Group, quorums
from quorate.runtime import Authenticator, Cluster, Keys
from quorate.service.api.messages import Answer, Changes, Query, Refused, Watch, Write, Written
from quorate.service.config import Members

CHECKPOINT_INTERVAL = 256
"""How many sequence numbers lie between two checkpoints."""
WINDOW = 512
"""How far sequence numbers may run ahead of the last stable checkpoint."""

Requests = list[Write | Query | Watch]
"""The content of one operation of the protocol."""
Answers = list[Written | Answer | Changes | Refused]
"""The result of one operation: an answer to each of its requests. That to a Watch has no events: it
admits the watch, and names the present revision."""


def replica_group(members: Members) -> Group:
    """The replicas, in the form that PBFT needs. Raises UsageError if there are too few."""
    strong, weak = quorums(tuple(sorted(members.replicas)))
    return Group(
        strong,
        weak,
        members.signed,
        CHECKPOINT_INTERVAL,
        WINDOW,
        0,
        True,
        served=True,
        paced=True,
        clock=agreed_clock(members),
    )


def agreed_clock(members: Members) -> Clock:
    """What the replicas assume about time, in the form that PBFT needs."""
    return Clock(round(1000 * members.clocks.max_skew), round(1000 * members.clocks.max_delay))


def node_credentials(
    node: NodeId, private_key: bytes, members: Members
) -> tuple[Cluster, Authenticator]:
    """The keys with which a replica or a client authenticates itself and its messages."""
    keys = Keys(private_key, members.keys())
    return Cluster(members.cluster, keys=keys), Authenticator(node, members.cluster, "pbft", keys)
