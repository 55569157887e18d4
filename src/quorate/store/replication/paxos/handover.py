"""Passes the leadership to another replica before the leader stops."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Callable

from quorate._util.tasks import first_of
from quorate.kernel import NodeId
from quorate.protocols.paxos.reconfigurable_paxos import Replica, TransferLeadership
from quorate.runtime import Node
from quorate.store.replication.paxos.member_probe import HealthCheck

log = logging.getLogger(__name__)

HANDOVER_S = 2.0
"""The longest time by which a handover delays the stop. Service managers wait 10 s or more."""
POLL_S = 0.005


class Handover:
    """Asks one voter after another to take over, until one of them leads.

    The leader serves its clients until a successor asks for its promise, so an attempt that fails
    costs the clients nothing.

    Args:
        node: This replica's node.
        health_check: Finds the voters that respond.
        attempt_s: Returns how long a voter may take to start its election.
    """

    def __init__(
        self, node: Node, health_check: HealthCheck, attempt_s: Callable[[], float]
    ) -> None:
        self._node = node
        self._health_check = health_check
        self._attempt_s = attempt_s

    @property
    def _replica(self) -> Replica:
        return self._node.actor  # type: ignore[return-value]

    async def run(self) -> None:
        """Hand over if this replica leads. Returns within HANDOVER_S, whatever the others do."""
        if self._replica.leader != self._replica.me or self._is_over():
            return
        try:
            async with asyncio.timeout(HANDOVER_S):
                await first_of(self._keep_offering(), self._wait_until_over())
        except TimeoutError:
            log.warning("stopping, although no other replica took over within %g s", HANDOVER_S)

    def _is_over(self) -> bool:
        """Return whether another replica leads, or the others could not keep a leader anyway.

        It is not enough that this replica has stepped down, because the successor may still need
        its vote. A cluster whose replicas are all stopped together does not wait for a handover.
        """
        replica = self._replica
        connected = self._node.transport.linked.intersection(replica.others)
        return replica.leader not in (replica.me, "") or not replica.quorums.phase1.won(connected)

    async def _wait_until_over(self) -> None:
        while not self._is_over():
            await asyncio.sleep(POLL_S)

    async def _keep_offering(self) -> None:
        # A voter that is connected may be paused, so only one that responds is asked. Even that one
        # may lack too much of the log to be elected, for example just after its own restart.
        untried: set[NodeId] = set()
        while True:
            untried = untried or set(self._replica.others)
            if successor := await self._first_to_respond(untried):
                untried.remove(successor)
                self._node.submit(self._replica.me, TransferLeadership(successor))
                await asyncio.sleep(self._attempt_s())
            else:
                untried.clear()

    async def _first_to_respond(self, voters: set[NodeId]) -> NodeId | None:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(HANDOVER_S / 2):
                healthy = await self._health_check.run(lambda found: bool(found & voters))
                return min(voters & healthy.keys(), default=None)
        return None
