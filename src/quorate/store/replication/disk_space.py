"""Stops the store from growing when the disk would have no room for its next snapshot.

Without a snapshot the log cannot be truncated, so not even deleting keys would free any space.
"""

from quorate.runtime.node import FULL_DISK_SHARE, Node
from quorate.store.api.messages import Write, may_grow_store
from quorate.store.replication.snapshots import SnapshotStore
from quorate.store.state.state_machine import StateMachine

ENTRY_BYTES_MAX = 1 << 20
RESERVED_BYTES = 256 << 10
RESERVED_BYTES_PER_KEY = 100
"""The log space reserved for deletions on a full disk: a fixed amount, plus an amount per key."""
RECHECK_BYTES = 16 << 20
"""How much the store and log may grow before the free space is measured again, because other
programs also use the disk."""


class DiskQuota:
    """Estimates the free disk space, without a system call for each write."""

    def __init__(self, node: Node, machine: StateMachine, snapshots: SnapshotStore) -> None:
        self._node = node
        self._machine = machine
        self._snapshots = snapshots
        self._spare_bytes = 0  # free space beyond the next snapshot, at the last measurement
        self._used_bytes = 0  # an upper bound on the space used since that measurement
        self._fitting_bytes = 0  # the largest write that was found to fit since the log last grew

    @property
    def entry_bytes_max(self) -> int:
        """The maximum size of an entry. It is small on a full disk, so that followers whose disks
        are equally full can accept the entry."""
        if self._node.disk_is_full:
            return self._node.room_bytes // FULL_DISK_SHARE // 4
        return ENTRY_BYTES_MAX

    def admits(self, write: Write, size: int) -> bool:
        """Return whether there is room for a write of `size` bytes.

        Writes that may grow the store are rejected, large ones first, before the next snapshot
        would no longer fit. Other writes, such as deletes, are accepted while the log has room.
        """
        if self._node.disk_is_full:
            if size > self.entry_bytes_max:
                return False
        elif size <= self._fitting_bytes:
            return True
        reserved = RESERVED_BYTES + RESERVED_BYTES_PER_KEY * len(self._machine.keyspace)
        needed = size * FULL_DISK_SHARE + reserved - self._node.room_bytes
        if self.fits(needed):
            self._fitting_bytes = size
            return True
        return not any(map(may_grow_store, write.commands))

    def fits(self, size: int) -> bool:
        """Return whether the disk has room for `size` bytes in addition to the next snapshot."""
        estimate = self._spare_bytes - self._used_bytes
        if size > estimate or self._used_bytes > RECHECK_BYTES or self._node.disk_is_full:
            self._spare_bytes = self._snapshots.spare_bytes(self._machine)
            self._used_bytes = 0
            return size <= self._spare_bytes
        return True

    def log_grew(self, size: int) -> None:
        """Record that the log has grown by `size` bytes."""
        self._used_bytes += 2 * size  # the store may have grown as much
        # `admits` accepts writes up to this size without looking at the disk. Without the reset,
        # writes of one size would be accepted until the disk is full, and the snapshot that lets
        # the log be truncated would no longer fit.
        self._fitting_bytes = 0
