"""Lets a replica without a vote take each step towards one without waiting for a timer."""

import asyncio

from quorate.protocols.paxos.reconfigurable_paxos import Replica
from quorate.runtime import Node

CALL_BEATS = 1
"""How many heartbeat intervals a blank replica waits for the others to connect by themselves.

Replicas that start together do so. If both ends of a link dialled at the same moment, each could
close the connection that the other has kept.
"""
CATCH_UP_BEATS = 2
"""A replica asks for a slot that it lacks at this heartbeat, because it may be on its way."""


class Joining:
    """Expires the timers of the protocol as soon as there is a reason to send their messages.

    The protocol repeats greetings and heartbeats at intervals, and no guarantee depends on those.

    Args:
        node: This replica's node.
        heartbeat_s: The interval between the leader's heartbeats.
    """

    def __init__(self, node: Node, heartbeat_s: float) -> None:
        self._node = node
        self._heartbeat_s = heartbeat_s

    @property
    def _replica(self) -> Replica:
        return self._node.actor  # type: ignore[return-value]

    def start(self) -> None:
        """Call the other replicas if the disk is blank, since they may have backed off."""
        if self._replica.is_blank and self._node.transport.peers:
            delay_s = CALL_BEATS * self._heartbeat_s
            asyncio.get_running_loop().call_later(delay_s, self._node.transport.call_peers)

    def on_news(self) -> None:
        """Act on a new leader or on new members."""
        # The protocol is in the middle of its outputs, and a timer's event would queue behind other
        # messages. If one of them deposed this leader, it would send heartbeats as a follower.
        if self._replica.leader:
            asyncio.get_running_loop().call_soon(self._expire_timers)

    def _expire_timers(self) -> None:
        replica = self._replica
        if replica.acceptor not in replica.members.voter_ids:
            self._node.expire_timer("greet")
        # Only a leader has this timer. A learner gets no Accept, so it must ask for its promotion.
        for _ in range(CATCH_UP_BEATS):
            self._node.expire_timer("heartbeat")
