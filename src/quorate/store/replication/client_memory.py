"""Charges users for what only this replica keeps: their watches, and their queued requests.

This memory counts towards the same quota as a user's keys, leases and sessions (`state/quotas.py`).
It differs between replicas, so it decides only which requests are admitted, and never what a
command does.
"""

from quorate.store.api import framing, messages
from quorate.store.replication.requester import Requester
from quorate.store.state.state_machine import StateMachine

RESERVE_BYTES = 8 << 20
"""The memory that a user's watches and queued requests may take even if the quota is used up.

This reserve lets the user still read, delete keys and wait for locks.
"""
WATCH_BYTES = 1_500
"""The approximate memory that a watch uses, not counting the bounds of its range."""
QUERY_BYTES = 1_000
READ_BYTES = 100
"""The approximate memory that a waiting query uses, and each read in it, not counting keys."""


def memory_of(read: messages.Query | messages.Watch) -> int:
    """Return the memory that is charged for a query or a watch."""
    if isinstance(read, messages.Watch):
        return WATCH_BYTES + len(read.start) + len(read.end)
    return QUERY_BYTES + READ_BYTES * len(read.reads) + len(framing.encode_body(read))


class ClientMemory:
    """The memory that this replica keeps for each user, outside the store.

    Attributes:
        users: The user of each client. Any other client is charged as the user "".
        by_user: The memory that is charged to each user, in bytes.
    """

    def __init__(self, machine: StateMachine) -> None:
        self.users: dict[Requester, str] = {}
        self.by_user: dict[str, int] = {}
        self._machine = machine

    def has_room(self, requester: Requester) -> bool:
        """Return whether the client's user has memory left for more watches or queued requests."""
        user = self.users.get(requester, "")
        held_bytes = self.by_user.get(user, 0)
        if held_bytes <= RESERVE_BYTES:
            return True
        quota_bytes = self._machine.quota_of(user)
        if quota_bytes is None:
            return held_bytes <= self._machine.active_quota_bytes
        # One quota covers both kinds of memory. Otherwise a user could fill its quota with keys,
        # and then make each replica keep as much again in watches and queued requests.
        return held_bytes + self._machine.used_bytes_of(user) <= quota_bytes

    def charge(self, user: str, size: int) -> None:
        """Charge a user for `size` bytes, or refund them if `size` is negative."""
        if total := self.by_user.get(user, 0) + size:
            self.by_user[user] = total
        else:
            self.by_user.pop(user, None)


class Charges:
    """Records the memory that one component has charged for each client, to refund it later."""

    def __init__(self, memory: ClientMemory) -> None:
        self._memory = memory
        self._by_client: dict[Requester, dict[object, tuple[str, int]]] = {}

    def __contains__(self, requester: Requester) -> bool:
        return requester in self._by_client

    def add(self, requester: Requester, key: object, size: int) -> None:
        """Charge a client's user for the thing called `key`, in place of any earlier charge."""
        if key in self._by_client.get(requester, ()):
            self.refund(requester, key)
        user = self._memory.users.get(requester, "")
        self._by_client.setdefault(requester, {})[key] = user, size
        self._memory.charge(user, size)

    def refund(self, requester: Requester, key: object) -> None:
        """Refund the charge for `key`, if there is one."""
        charges = self._by_client.get(requester, {})
        if key in charges:
            user, size = charges.pop(key)
            self._memory.charge(user, -size)
            if not charges:
                del self._by_client[requester]

    def refund_client(self, requester: Requester) -> None:
        """Refund all charges for a client."""
        for user, size in self._by_client.pop(requester, {}).values():
            self._memory.charge(user, -size)

    def refund_all(self) -> None:
        """Refund all charges."""
        for requester in list(self._by_client):
            self.refund_client(requester)
