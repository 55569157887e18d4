"""The interface to the log in the database.

`sql_table.SqlTable` implements it with the functions in `schema`. Tests on simulated hosts replace
it with a model.
"""

import hashlib
import struct
from collections.abc import Awaitable, Callable, Collection, Sequence
from typing import NamedTuple, Protocol

import msgspec

from quorate.store.api.errors import RequestFailed, Unavailable

_CHAINED = struct.Struct(">qq")


class StoreMissing(Unavailable):
    """The database has no such store, or not all of its tables."""


class ReadOnlyServer(Unavailable):
    """The server is a standby, or is read-only for another reason."""


class TablesLocked(Unavailable):
    """A statement has timed out waiting for a lock that another session holds."""


class AppendFailed(Exception):
    """The database has raised an error, and has certainly not appended the entry."""

    def __init__(self, error: RequestFailed) -> None:
        super().__init__(str(error))
        self.error = error


class AppendBlocked(AppendFailed):
    """An append has timed out waiting for other writers. The connection can still be used."""


class Head(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """The state of a store's log at one moment, as far as it has been flushed.

    Attributes:
        format: The version of the entries' format, which a process must know to use the store.
        grace_ms: The length of the grace period after an epoch change. It never changes.
        slot: The number of the latest entry. Entries are numbered from 1, without gaps.
        chain: A hash of all entries so far; see `next_chain`.
        log_bytes: The size of all entries so far, including those that have been deleted.
        now_ms: The store's time in the latest entry.
        appended_ms: The database's wall clock when that entry was appended.
        clock_ms: The database's wall clock now.
        is_intact: False if the server has started, or the log has been moved, since the head was
            written. Only an epoch change or a resumption can then be appended.
        epoch: The current epoch. The first begins when the store is created. Epochs increase.
        previous_epoch: The epoch before it; 0 if there was none.
        epoch_slot: The slot of the latest epoch change; 0 if there was none.
        grace_until_ms: The store's time at which the latest grace period ends.
        snapshot_slot: The slot at which the current snapshot was taken.
        snapshot_writer: The random number that identifies the snapshot's parts.
        snapshot_parts: The number of those parts.
        snapshot_log_bytes: The value of `log_bytes` at `snapshot_slot`.
        is_confirmed: False if a synchronous standby may have lacked the latest entry at that
            moment. An exchange with a flush returns only once the standby has the entry.
    """

    format: int
    grace_ms: int
    slot: int
    chain: int
    log_bytes: int
    now_ms: int
    appended_ms: int
    clock_ms: int
    is_intact: bool
    epoch: int
    previous_epoch: int
    epoch_slot: int
    grace_until_ms: int
    snapshot_slot: int
    snapshot_writer: int
    snapshot_parts: int
    snapshot_log_bytes: int
    is_confirmed: bool = True

    @property
    def current_ms(self) -> int:
        """The store's time that an entry would get now."""
        return self.now_ms + max(self.clock_ms - self.appended_ms, 0)

    @property
    def grace_left_ms(self) -> int:
        """The time until new contenders may acquire locks again; 0 outside a grace period."""
        return max(self.grace_until_ms - self.now_ms, 0)


class LogRow(NamedTuple):
    """An entry with its time, and the hash of the log up to and including it."""

    chain: int
    now_ms: int
    entry: bytes


class Append(msgspec.Struct, frozen=True, gc=False):
    """An entry, and the conditions under which it is appended. None means no condition.

    Attributes:
        entry: The encoded entry.
        epoch: The log must be in this epoch.
        new_epoch: Makes the entry a change to this epoch. Otherwise the log must be intact.
        only_after: The log must end at this slot.
        deadline_ms: The database's wall clock must not have passed this time.
        now_max_ms: The store's time advances at most to this value.
        channels: The channels to notify of the new slot.
    """

    entry: bytes
    epoch: int
    new_epoch: int | None = None
    only_after: int | None = None
    deadline_ms: int | None = None
    now_max_ms: int | None = None
    channels: Collection[str] = ()


class Tail(NamedTuple):
    """The result of `LogTable.exchange`.

    Attributes:
        head: The head after the append; None if there is no such store.
        rows: The first entries after the requested slot. Empty if they have been deleted.
        appended: The slot of the appended entry; 0 if nothing was appended.
    """

    head: Head | None
    rows: list[LogRow]
    appended: int = 0


class SnapshotId(NamedTuple):
    """Identifies one attempt to write a snapshot."""

    slot: int
    writer: int


class LogTable(Protocol):
    """One connection to the log of one store. Calls must not overlap.

    Each call takes one round trip, and one more for a long read or a synchronous standby. It holds
    no lock and no snapshot in the database while it waits for the client.

    After a call has raised RequestFailed, it may or may not have had its effect, and the connection
    must be closed, unless the error is TablesLocked.

    An entry is first appended, which fixes its slot, and then flushed, which makes it as durable as
    the database's commits are. Only flushed entries can be read. A crash may lose the others.
    Nothing is appended if the server has started since the previous exchange.

    Attributes:
        can_listen: Whether notifications can be expected now. Any call may change this.
        on_notification: Called with the channel and the slot of each notification.
        on_lost: Called if the connection is lost between calls.
    """

    can_listen: bool
    on_notification: Callable[[str, int], None]
    on_lost: Callable[[], None]

    async def exchange(
        self,
        after: int | None,
        append: Append | None = None,
        listen: frozenset[str] | None = None,
        *,
        flush: bool = True,
    ) -> Tail:
        """Listen to exactly these channels, append an entry, flush, and read the log after a slot.

        None stands for: read only the head, append nothing, and keep the channels. The flush covers
        the entries of all processes.

        Raises:
            AppendFailed: If an error has prevented the append.
            ReadOnlyServer: If the server is read-only, and so may lack acknowledged writes.
        """

    async def append(self, append: Append) -> int:
        """Append an entry without a flush. Returns its slot, or 0. Raises like `exchange`."""

    async def resume(self, resumption: Append, chain: int) -> None:
        """Append a resumption if the head has this `chain`, and has only had clean restarts.

        The head is intact afterwards, and its epoch and its grace period are unchanged.
        """

    async def renew_mark(self) -> None:
        """Make sure that the next clean restart is recognized, after the crash of one session."""

    async def notify(self, channels: Collection[str], slot: int) -> None:
        """Notify channels of a slot, if the server is able to."""

    async def clock_ms(self) -> int:
        """Read the database's wall clock."""

    async def write_parts(self, snapshot: SnapshotId, first: int, parts: Sequence[bytes]) -> None:
        """Save consecutive parts of a snapshot."""

    async def read_parts(self, snapshot: SnapshotId, first: int, count: int) -> list[bytes]:
        """Read consecutive parts of a snapshot, without those that have been deleted."""

    async def read_rows(self, first: int, last: int, size_bytes: int) -> list[LogRow]:
        """Read the flushed entry at `first`, and up to `size_bytes` of later ones through `last`.

        Returns nothing if the first entry has been deleted.
        """

    async def create(
        self, writer: int, parts: int, epoch: int, now_ms: int, grace_ms: int, format: int
    ) -> bool:
        """Create the store from a complete snapshot at slot 0. Returns False if it exists."""

    async def publish(
        self, snapshot: SnapshotId, parts: int, chain: int, kept_ms: int, kept_bytes: int
    ) -> None:
        """Make a snapshot current, and delete what precedes the previous one.

        The snapshot is discarded instead unless it is complete, is newer than the current one, and
        has the `chain` of the log at its slot. An entry is not deleted while it is within both
        `kept_ms` and `kept_bytes` of the head.
        """

    def close(self) -> None:
        """Close the connection."""


TableOpener = Callable[[bool], Awaitable[LogTable]]
"""Connects to a log. The argument is whether missing tables may be created."""


def next_chain(chain: int, now_ms: int, entry: bytes) -> int:
    """The hash of a log that continues with this entry, as `quorate_append` computes it."""
    digest = hashlib.sha256(_CHAINED.pack(chain, now_ms) + entry).digest()
    return int.from_bytes(digest[:8], signed=True)
