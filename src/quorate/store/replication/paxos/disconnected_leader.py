"""Shortens a follower's election timeout when its connection to the leader has closed."""

import asyncio

from quorate.kernel import NodeId
from quorate.protocols.paxos.reconfigurable_paxos import Replica
from quorate.runtime import Node
from quorate.store.api.status_report import EventKind
from quorate.store.replication.operator_events import OperatorEvents

RECONNECT_BEATS = 1.5
"""How many heartbeat intervals a leader has to begin a new connection."""
STAGGER_BEATS = 0.25
"""The heartbeat intervals between the moments at which two followers stop waiting."""


class DisconnectedLeader:
    """Lets the election timer expire early if the leader does not reconnect.

    The operating system closes the connections of a process that has ended, so the followers learn
    of a crash long before they miss the heartbeats.

    No guarantee depends on the duration of that timer: reads ask a quorum, and leases count the
    store's time. A follower whose timer has expired only asks for pre-votes. If just its own link
    is broken, the others still hear the leader and do not grant them, so there is no election.

    Args:
        node: This replica's node.
        events: Records why this replica has stopped waiting for the leader.
        heartbeat_s: The interval between the leader's heartbeats.
    """

    def __init__(self, node: Node, events: OperatorEvents, heartbeat_s: float) -> None:
        self._node = node
        self._events = events
        self._heartbeat_s = heartbeat_s
        self._timer: asyncio.TimerHandle | None = None

    @property
    def _replica(self) -> Replica:
        return self._node.actor  # type: ignore[return-value]

    def on_disconnected(self, peer: NodeId) -> None:
        """Start waiting for `peer` to reconnect, if it is the leader."""
        replica = self._replica
        if peer == replica.leader:
            # All followers notice a crash at the same moment. If they also acted at the same
            # moment, they would be rival candidates.
            rank = sum(other < replica.me for other in replica.others if other != peer)
            self._check_after(RECONNECT_BEATS + rank * STAGGER_BEATS, peer)

    def stop(self) -> None:
        """Stop waiting."""
        if self._timer is not None:
            self._timer.cancel()

    def _check_after(self, beats: float, leader: NodeId) -> None:
        self.stop()
        loop = asyncio.get_running_loop()
        self._timer = loop.call_later(beats * self._heartbeat_s, self._check, leader)

    def _check(self, leader: NodeId) -> None:
        transport = self._node.transport
        if self._replica.leader != leader or leader in transport.linked:
            return
        # A firewall that restarts resets all of the leader's connections at once. The handshakes
        # for the new ones take several round trips, during which the leader must not be replaced.
        if transport.has_handshakes:
            return self._check_after(STAGGER_BEATS, leader)
        self._events.record(EventKind.ELECTION, f"the connection to the leader {leader} has closed")
        if not self._replica.timeout.leader_late:  # the first expiry only marks the leader as late
            self._node.expire_timer("election")
        self._node.expire_timer("election")
