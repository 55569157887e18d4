"""Snapshots, from which a process loads the store, and which allow old entries to be deleted.

Any process may write one, part by part, between its other requests. A snapshot counts only once it
has been published, so a writer that dies leaves nothing but parts that the next one deletes.
"""

import contextlib
import itertools
import secrets
import zlib
from collections.abc import Iterator

import msgspec

from quorate._util.decoding import DECODE_ERRORS
from quorate._util.transfer_window import WINDOW_PARTS_MAX, TransferWindow
from quorate._util.type_preparation import prepared
from quorate.store.api.limits import STORE_BYTES_MAX
from quorate.store.state import state_machine
from quorate.store.state.rules import HISTORY_BYTES_MAX, HISTORY_MAX
from quorate.store.state.state_machine import Header, Restorer, StateMachine
from quorate.store.transports.postgres import epochs, notifications
from quorate.store.transports.postgres.entries import newer_log
from quorate.store.transports.postgres.store_copy import StoreCopy
from quorate.store.transports.postgres.table import Head, LogTable, SnapshotId

SNAPSHOT_SLOTS = 2_000
SNAPSHOT_BYTES = 4 << 20
"""A snapshot is due after this many entries, or after this many bytes or half the size of the
store, whichever is more. A new process has to read the entries after it, without compression."""
ATTEMPTS_PER_INTERVAL = 4
"""While a snapshot is overdue, another process starts one this often in each interval."""
KEPT_LOG_MS = int(3 * 1000 * notifications.POLL_S)
KEPT_LOG_BYTES = 64 << 20
"""A snapshot does not delete the entries of the latest few polls, up to this size."""

# Each process holds the whole store, so the limits are much lower than those of a cluster.
QUOTA_BYTES = 32 << 20
HISTORY_CHANGES = 5_000
HISTORY_BYTES = 4 << 20

_decode_first_part = msgspec.msgpack.Decoder(prepared(tuple[int, int, Header])).decode


def bytes_between_snapshots(store_bytes: int) -> int:
    """The size of the entries after which a snapshot is due."""
    return max(SNAPSHOT_BYTES, store_bytes // 2)


def is_chosen(head: Head, slot: int, entry_bytes: int, store_bytes: int) -> bool:
    """Whether the process that has just appended an entry at `slot` should write a snapshot."""
    # The log itself chooses the writer, so no election is needed. If that process dies, the
    # snapshot stays due, and the author of a later entry is chosen.
    if head.slot - head.snapshot_slot >= SNAPSHOT_SLOTS:
        return slot % (SNAPSHOT_SLOTS // ATTEMPTS_PER_INTERVAL) == 0
    interval_bytes = bytes_between_snapshots(store_bytes)
    is_due = head.log_bytes - head.snapshot_log_bytes >= interval_bytes
    return is_due and head.log_bytes % (interval_bytes // ATTEMPTS_PER_INTERVAL) < entry_bytes


class SnapshotUpload:
    """Writes the state that a machine has now, while that machine goes on changing."""

    def __init__(self, machine: StateMachine, chain: int, epoch: int) -> None:
        self.id = SnapshotId(machine.slot, secrets.randbits(62))
        self.parts = 0
        self._chain = chain
        self._stack = contextlib.ExitStack()
        header, chunks = self._stack.enter_context(machine.snapshot())
        self._remaining: Iterator[object] = itertools.chain([(chain, epoch, header)], chunks)

    async def write_next(self, table: LogTable, window: TransferWindow | None = None) -> bool:
        """Write one part, or a window of them. Returns False if there was none left.

        A connection has one request in flight, so one that also serves calls must use no window.
        """
        window = window or TransferWindow()
        parts: list[bytes] = []
        size_bytes = 0
        for part in itertools.islice(self._remaining, WINDOW_PARTS_MAX):
            parts.append(zlib.compress(state_machine.encode(part), 1))
            size_bytes += len(parts[-1])
            if size_bytes >= window.size_bytes:
                break
        if not parts:
            return False
        departure = window.depart()
        await table.write_parts(self.id, self.parts, parts)
        window.arrive(departure, size_bytes, len(parts))
        self.parts += len(parts)
        return True

    async def publish(self, table: LogTable) -> None:
        """Make the complete snapshot the current one."""
        # A process is not notified of writes to keys that it does not watch. If a burst of such
        # writes were deleted before its next poll, its watches would have a gap, and a healthy
        # member of a group would be excluded. So recent entries are kept, and each process with a
        # watch is told to read them before they exceed the size that is kept.
        await table.publish(self.id, self.parts, self._chain, KEPT_LOG_MS, KEPT_LOG_BYTES)
        await table.notify([notifications.EVERYONE], self.id.slot)

    def close(self) -> None:
        """Stop preserving the state."""
        self._stack.close()


async def load(table: LogTable, head: Head, window: TransferWindow) -> StoreCopy | None:
    """Load the current snapshot. Returns None if a part is missing, as after two newer ones."""
    id = SnapshotId(head.snapshot_slot, head.snapshot_writer)

    async def read(first: int, count: int) -> list[bytes]:
        departure = window.depart()
        parts = await table.read_parts(id, first, count)
        window.arrive(departure, sum(map(len, parts)), len(parts))
        return parts if len(parts) == count else []

    try:
        if not (parts := await read(0, 1)):
            return None
        chain, epoch, header = _decode_first_part(zlib.decompress(parts[0]))
        restorer = Restorer(header)
        loaded = 1
        while (left := head.snapshot_parts - loaded) > 0:
            if not (parts := await read(loaded, min(window.parts, left))):
                return None
            loaded += len(parts)
            for data in parts:
                restorer.add(state_machine.decode_chunk(zlib.decompress(data)))
    except (*DECODE_ERRORS, zlib.error) as error:
        raise newer_log(f"a snapshot that this version cannot decode ({error})") from None
    return StoreCopy(restorer.finish(), chain, epoch, head)


async def create_store(table: LogTable, machine: StateMachine, grace_s: float | None) -> bool:
    """Create a store that begins as a copy of `machine`. Returns False if the store exists.

    This changes `machine`: it gets a new id, and limits that suit a copy in each process.
    """
    epoch = epochs.new_epoch(await table.clock_ms())
    machine.detach_from_original(epoch)
    machine.slot = 0
    machine.members = b""
    machine.quota_bytes = max(QUOTA_BYTES, 2 * machine.used_bytes)
    history = machine.keyspace.history
    history.changes_max = HISTORY_CHANGES
    history.bytes_max = HISTORY_BYTES
    history.trim()
    with contextlib.closing(SnapshotUpload(machine, epoch, epoch)) as upload:
        window = TransferWindow()
        while await upload.write_next(table, window):
            pass
    grace_ms = int(1000 * (grace_s or epochs.GRACE_S))
    return await table.create(
        upload.id.writer, upload.parts, epoch, machine.now_ms, grace_ms, machine.format
    )


def raise_default_limits(machine: StateMachine) -> None:
    """Replace each limit that is still PostgreSQL's default by that of a folder or a cluster."""
    history = machine.keyspace.history
    if machine.quota_bytes == QUOTA_BYTES:
        machine.quota_bytes = STORE_BYTES_MAX
    if history.changes_max == HISTORY_CHANGES:
        history.changes_max = HISTORY_MAX
    if history.bytes_max == HISTORY_BYTES:
        history.bytes_max = HISTORY_BYTES_MAX
