"""Lets a leader raise the store's format only if all members can apply the new one."""

import math
import time
from collections.abc import Callable, Collection

from quorate._util.tasks import TaskSet
from quorate.kernel import NodeId
from quorate.store.api.errors import Overloaded
from quorate.store.api.store_format import check_members
from quorate.store.replication.paxos.member_probe import HealthCheck

VALID_S = 1.0
"""How long the formats that the members have reported remain valid.

The reports expire because a member may go back to an older release at any time.
"""


class FormatGate:
    """Checks that all members support a format before a client may raise the store to it.

    Args:
        health_check: Asks each member for the newest format that it can apply.
        members: Returns the names of the members.
    """

    def __init__(
        self, health_check: HealthCheck, members: Callable[[], Collection[NodeId]]
    ) -> None:
        self._health_check = health_check
        self._members = members
        self._announced: dict[NodeId, int] = {}
        self._valid_until = -math.inf
        self._is_asking = False
        self._tasks = TaskSet()

    def admit(self, format: int) -> None:
        """Check that the store may be raised to a format.

        Raises:
            Overloaded: While the members are being asked. Clients retry by themselves.
            IncompatibleVersion: If a member cannot apply the format, or has not responded.
        """
        # A replica that has just started may lead before it knows the members. Any format would
        # then pass the check, and one that no release can apply would stop the store permanently.
        if not self._members():
            raise Overloaded("the leader does not know the members yet")
        if time.monotonic() > self._valid_until:
            if not self._is_asking:
                self._is_asking = True
                self._tasks.spawn(self._ask())
            raise Overloaded("the leader is asking the members for their formats")
        # A majority is not enough. Suppose that n3 is down, and still has the older release. When
        # it returns, it exits at the new format, and the cluster no longer tolerates a failure.
        check_members(format, {name: self._announced.get(name, 0) for name in self._members()})

    async def _ask(self) -> None:
        self._announced = await self._health_check.run(
            lambda responders: responders.issuperset(self._members())
        )
        self._valid_until = time.monotonic() + VALID_S
        self._is_asking = False

    async def stop(self) -> None:
        """Stop asking the members for their formats."""
        await self._tasks.cancel()
