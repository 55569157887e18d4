"""Keeps a copy of the store up to date with the database's log, across connections and epochs."""

import contextlib
import logging
from collections.abc import Callable
from typing import NamedTuple

from quorate._util import clock
from quorate._util.transfer_window import TransferWindow
from quorate.store.api.errors import IncompatibleVersion, RequestFailed
from quorate.store.api.messages import Result, Write
from quorate.store.api.store_format import FORMAT, RELEASE
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import epochs, snapshots
from quorate.store.transports.postgres.entries import (
    Action,
    DatabaseEntry,
    encode_entry,
    newer_log,
)
from quorate.store.transports.postgres.store_clock import StoreClock
from quorate.store.transports.postgres.store_copy import CopyDamaged, StoreCopy
from quorate.store.transports.postgres.table import (
    Append,
    Head,
    LogRow,
    LogTable,
    StoreMissing,
    TablesLocked,
    Tail,
)
from quorate.store.transports.target import Failover, StoreAccess

log = logging.getLogger("quorate")

READ_BYTES = 1 << 20
"""How much of the log an exchange reads. A process that loads the store reads no less at once."""

Outcomes = list[list[Result] | RequestFailed]


class _FormerCopy(NamedTuple):
    """What is needed to tell whether the log still has the entries of a discarded copy.

    Attributes:
        store_id: The id of the copy. If that id is complete, nothing is lost.
        epoch: The epoch of the copy.
        restart_id: The id that the copy's latest resumption has given the store; 0 for none.
        must_be_complete: Whether nothing but a complete id can show that no entry is lost.
    """

    store_id: int
    epoch: int
    restart_id: int
    must_be_complete: bool

    def is_lost_in(self, machine: StateMachine) -> bool:
        if self.store_id in epochs.complete_ids(machine):
            return False
        # A copy of a stopped server continues the epoch of its original, so the head shows no loss.
        # But such a copy lacks the resumption with which the original has continued.
        return self.must_be_complete or self.restart_id not in (0, *epochs.restart_ids(machine))


class LogReader:
    """Reads the log, applies it, and appends an epoch change or a resumption when one is due.

    Args:
        name: The name of the store, for messages.
        copy: A copy to continue from, such as that of a parent process.
        is_passive: Whether to write nothing: to read only what others have flushed, and to do so
            even if an epoch change is due.
        access: Which entries the reader may append of its own accord.

    Attributes:
        access: The present access.
        copy: The store; None until it is loaded.
        head: The latest head that was read.
        clock: The time in the database.
        losses: How often entries that this process had applied have disappeared from the log.
        on_entry: Called after each entry, with its bytes, its outcomes and the revision before it.
        on_batch: Called after the entries that were read together have been applied.
        on_interruption: Called before the copy is replaced, and before clients hear of another
            epoch or id. Watches and sessions cannot simply continue across these.
    """

    def __init__(
        self,
        name: str,
        copy: StoreCopy | None = None,
        *,
        is_passive: bool = False,
        access: StoreAccess = StoreAccess.FULL,
    ) -> None:
        self.access = StoreAccess.INSPECT if is_passive else access
        self.copy = copy
        self.head: Head | None = None
        self.clock = StoreClock()
        self.losses = 0
        self.on_entry: Callable[[bytes, Outcomes, int], None] = lambda *_: None
        self.on_batch: Callable[[], None] = lambda: None
        self.on_interruption: Callable[[], None] = lambda: None
        self._name = name
        self._is_passive = is_passive
        self._lost_epoch = 0
        self._unverified: _FormerCopy | None = None
        self._is_ahead = False  # whether the copy has expired leases that the log has not

    @property
    def has_seen_store(self) -> bool:
        """Whether the store is known to have existed."""
        return self.head is not None or self.copy is not None

    @property
    def expires_leases(self) -> bool:
        """False while an epoch change is due, which will extend all leases."""
        return self.head is not None and not epochs.is_change_due(self.head, self._lost_epoch)

    def failover(self) -> Failover | None:
        """Return the failover that still affects locks, if any. Any thread may call this."""
        head, copy = self.head, self.copy
        if head is None or copy is None:
            return None
        # The head is as old as the latest request, and a contender sends none in a grace period.
        elapsed_ms = self.clock.database_ms(int(1000 * clock.now())) - head.clock_ms
        return epochs.failover(head, copy.machine, max(elapsed_ms, 0))

    async def exchange(
        self, table: LogTable, append: Append | None = None, listen: frozenset[str] | None = None
    ) -> Tail:
        """Append an entry, and read what follows the copy. Pass the result to `catch_up`."""
        sent_at = clock.now()
        after = None if self.copy is None else self.copy.machine.slot
        tail = await table.exchange(after, append, listen, flush=not self._is_passive)
        if tail.head is not None:
            self.clock.observe(tail.head, sent_at)
            self.head = tail.head  # last, because `failover` reads the clock once there is a head
        return tail

    async def catch_up(self, table: LogTable, tail: Tail) -> None:
        """Apply the log at least up to the head in `tail`. Raises RequestFailed."""
        is_loading = False
        resumed_chain = None
        window = TransferWindow()
        while True:
            head = self._check(tail, is_loading)
            if self._must_change_epoch(head):
                self.on_interruption()
            change = None
            if (copy := self.copy) is None:
                await self._load(table, head, window)
                is_loading = True
            elif self._apply(copy, head, tail):
                is_loading = False
                self._verify_former_copy(copy)
                if not self._must_change_epoch(head):
                    return
                # A resumption makes the head intact, whichever process has appended it. So a head
                # that is the same after the attempt has had more than a clean restart.
                if head.is_intact or head.epoch <= self._lost_epoch or head.chain == resumed_chain:
                    change = epochs.declaration(head, self._lost_epoch)
                else:
                    resumed_chain = head.chain
                    resumption = epochs.resumption(head, copy.machine, self.clock.now_max_ms)
                    await table.resume(resumption, head.chain)
            elif is_loading and (rows := await self._read_ahead(table, head, window)):
                tail = Tail(head, rows)
                continue
            tail = await self.exchange(table, change)

    async def expire_leases(self, table: LogTable) -> None:
        """Append entries until no lease is overdue, and no step of the clock is unrecorded."""
        assert self.head is not None
        due_ms = self.head.current_ms
        has_stepped = self.clock.has_stepped
        while self.copy and (has_stepped or self.copy.machine.leases.next_expired(due_ms)):
            if not self.expires_leases:
                return
            if self.access is StoreAccess.INSPECT:
                return self._expire_in_copy(self.copy.machine, due_ms)
            # When a lease is due, all processes with watches notice at once. Only one of them
            # appends, and the others get that entry in response.
            tick = self.append_of([], only_after=self.copy.machine.slot)
            await self.catch_up(table, await self.exchange(table, tick))
            due_ms = min(due_ms, self.head.current_ms)
            has_stepped = False

    def append_of(
        self,
        writes: list[Write],
        *,
        only_after: int | None = None,
        deadline_ms: int | None = None,
        channels: frozenset[str] = frozenset(),
    ) -> Append:
        """The request that appends these writes in the epoch of the copy."""
        copy = self.copy
        assert copy is not None
        assert self.access is not StoreAccess.INSPECT
        seen = copy.chain, copy.machine.digest
        entry = DatabaseEntry(Action.WRITES, RELEASE, *seen, writes, format=FORMAT)
        return Append(
            encode_entry(entry),
            copy.epoch,
            only_after=only_after,
            deadline_ms=deadline_ms,
            now_max_ms=self.clock.now_max_ms,
            channels=channels,
        )

    def discard_copy(self, *, must_be_complete: bool = False) -> None:
        """Load the store from the database again before the next use. See `_FormerCopy`."""
        self.on_interruption()
        if (copy := self.copy) is not None and self._unverified is None:
            restart_id = [0, *epochs.restart_ids(copy.machine)][-1]
            ids = copy.machine.store_id, copy.epoch, restart_id
            self._unverified = _FormerCopy(*ids, must_be_complete)
        self.copy = None
        self._is_ahead = False

    def _must_change_epoch(self, head: Head) -> bool:
        if self.access is not StoreAccess.FULL:
            return False
        has_stale_id = self.copy is not None and self.copy.has_stale_id
        return has_stale_id or epochs.is_change_due(head, self._lost_epoch)

    def _expire_in_copy(self, machine: StateMachine, due_ms: int) -> None:
        """Show the store as the next entry would leave it, without appending one."""
        self._is_ahead = True
        machine.now_ms = due_ms
        while machine.leases.next_expired(due_ms):
            machine.expire_leases()

    def _check(self, tail: Tail, is_loading: bool) -> Head:
        """Return the head, and discard a copy that the log contradicts.

        `is_loading` says that the copy has just been loaded, so that no client has seen it.
        """
        head = tail.head
        if head is None:
            raise StoreMissing(
                f"there is no store at {self._name}; wait if a restore is in progress, and "
                "otherwise check the URL. A program creates a missing store only when it starts"
            )
        if head.format > FORMAT:
            raise newer_log(f"format {head.format}, and this version knows only {FORMAT}")
        if self.copy is not None and self.copy.is_contradicted_by(head, tail.rows):
            # A program connects to a new database too early, and creates a store. A dump is then
            # loaded: PostgreSQL rejects its head row, but accepts its log. That log contradicts
            # the snapshot, so loading the snapshot again would never end.
            if is_loading:
                self.discard_copy()
                raise self._incomplete()
            # The head tells nothing about the epochs before the previous one. But a process that
            # was idle since a clean restart has lost nothing, which the new copy will show.
            if self.copy.epoch < head.previous_epoch and not tail.rows:
                self.discard_copy(must_be_complete=True)
            else:
                self._note_loss(self.copy.epoch)
                self.discard_copy()
                self._unverified = None
        return head

    def _verify_former_copy(self, copy: StoreCopy) -> None:
        former, self._unverified = self._unverified, None
        if former is not None and former.is_lost_in(copy.machine):
            self._note_loss(former.epoch)

    def _note_loss(self, epoch: int) -> None:
        log.error(
            "the store at %s has lost writes that this process had seen, in a failover or a "
            "restore; locks, jobs and watches continue from what remains",
            self._name,
        )
        self.losses += 1
        self._lost_epoch = max(self._lost_epoch, epoch)

    def _apply(self, copy: StoreCopy, head: Head, tail: Tail) -> bool:
        """Apply the rows that were read. Returns whether the copy has reached the head."""
        machine = copy.machine
        if head.slot > machine.slot and not tail.rows:
            if head.snapshot_slot <= machine.slot:
                raise self._incomplete()
            # The next entries have been deleted. Skipping to those that remain would leave keys
            # unchanged forever, so start from the snapshot. Watches resume from its history, or
            # are told that it does not reach back far enough.
            self.discard_copy()
            return False
        if self._is_ahead and tail.rows:
            self.discard_copy()
            return False
        if head.epoch != copy.epoch:
            self.on_interruption()
        try:
            for row in tail.rows:
                revision, store_id = machine.keyspace.revision, machine.store_id
                outcomes = copy.apply(row)
                if machine.store_id != store_id:  # each link must know the ids that it serves
                    self.on_interruption()
                self.on_entry(row.entry, outcomes, revision)
        except CopyDamaged:
            self.discard_copy()
            return False
        self.on_batch()
        return machine.slot == head.slot

    async def _read_ahead(
        self, table: LogTable, head: Head, window: TransferWindow
    ) -> list[LogRow]:
        """Read a window of the entries between the copy and the latest one."""
        # The latest entry is left to an exchange, which reads it together with a head. Behind a
        # pooler, these rows may already come from a server whose log differs from this head.
        if self.copy is None or self.copy.machine.slot + 1 >= head.slot:
            return []
        departure = window.depart()
        size_bytes = max(window.size_bytes, READ_BYTES)
        rows = await table.read_rows(self.copy.machine.slot + 1, head.slot - 1, size_bytes)
        window.arrive(departure, sum(len(row.entry) for row in rows))
        return rows

    async def _load(self, table: LogTable, head: Head, window: TransferWindow) -> None:
        self.copy = await snapshots.load(table, head, window)
        if self.copy is None:
            latest = (await table.exchange(None, flush=False)).head
            if latest is None or latest.snapshot_writer == head.snapshot_writer:
                raise self._incomplete()

    def _incomplete(self) -> StoreMissing:
        return StoreMissing(
            f"rows of the store at {self._name} are missing, or belong to another store; wait if a "
            "restore is in progress, and otherwise restore all three of Quorate's tables from one "
            "backup"
        )


async def read_store(table: LogTable, name: str, *, partial: bool = False) -> StateMachine:
    """Load the store with every write acknowledged before the call. This appends nothing.

    With `partial`, stop with a warning before an entry that this release cannot apply.
    """
    # While a standby is down, another session waits in its flush, and a backup must still succeed.
    # All that it can lack then are releases, as after a crash.
    with contextlib.suppress(TablesLocked):
        await table.exchange(None)
    reader = LogReader(name, is_passive=True)
    try:
        await reader.catch_up(table, await reader.exchange(table))
    except IncompatibleVersion as error:
        if not partial or reader.copy is None or reader.head is None:
            raise
        slot = reader.copy.machine.slot
        log.warning(
            "the last %d entries of the log are left out, from slot %d on: %s",
            reader.head.slot - slot,
            slot + 1,
            error.problem,
        )
    assert reader.copy is not None
    return reader.copy.machine
