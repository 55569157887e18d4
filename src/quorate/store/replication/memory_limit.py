"""Decides when a replica announces its memory limit, which then lowers the store's quota.

All replicas hold the same data, so a majority of them would run out of memory at the same write,
and be killed by the kernel. No replica can prevent that by itself: if it rejected a write that the
others apply, their stores would diverge. So the limits are recorded in the log, and every replica
rejects the same writes.
"""

import time

from quorate._platform.process_info import memory_limit
from quorate._platform.processes import release_large_blocks
from quorate.kernel import Message
from quorate.store.config.files import Config
from quorate.store.state.capacity import Capacity, capacity_of
from quorate.store.state.state_machine import StateMachine

RESEND_S = 0.1
"""The minimum time between two announcements."""
SCARCE_BYTES = 2 << 30
"""A replica with at most this much memory saves memory at the cost of slower large writes."""


class MemoryAnnouncement(Message, frozen=True):
    """Paxos replica → leader: the memory that the sender may use."""

    memory_bytes: int


class MemoryLimit:
    """The memory limit of this replica.

    Attributes:
        size_bytes: The limit, as it was when the replica started.
    """

    def __init__(self, config: Config, machine: StateMachine) -> None:
        self.size_bytes = config.limits.memory_bytes or memory_limit()
        self._me = config.node
        self._machine = machine
        self._announced_s = -RESEND_S

    def tune_allocator(self) -> None:
        """Make the allocator return large blocks to the system, if memory is scarce.

        This affects the whole process, so call it only in a process that belongs to the replica.
        """
        if self.size_bytes <= SCARCE_BYTES:
            release_large_blocks()

    def capacity(self) -> Capacity:
        """Return the largest quota and history that fit into this replica's memory."""
        return capacity_of(self.size_bytes, self._machine.keyspace.history.bytes_max)

    def should_announce(self) -> bool:
        """Return whether to announce the limit now.

        If the replica has enough memory for a full store, it announces its limit only to replace a
        limit that it announced earlier.

        Call this after each log entry. A lost announcement is then repeated before the store has
        grown by much, and an idle cluster does no extra work.
        """
        machine = self._machine
        recorded = machine.memory_limits.get(self._me, 0)
        if recorded == self.size_bytes:
            return False
        if not recorded:
            quota_bytes, history_bytes = self.capacity()
            history = machine.keyspace.history
            if machine.quota_bytes <= quota_bytes and history.bytes_max <= history_bytes:
                return False
        now = time.monotonic()
        if now < self._announced_s + RESEND_S:
            return False
        self._announced_s = now
        return True
