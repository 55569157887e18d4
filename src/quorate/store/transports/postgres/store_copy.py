"""A process's own copy of the store: a state machine, and its position in the database's log."""

import logging
from collections import OrderedDict

from quorate.store.api.errors import RequestFailed
from quorate.store.api.messages import Result
from quorate.store.api.store_format import RELEASE
from quorate.store.state.log_entry import Entry, EntryKind, Stamp
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import epochs
from quorate.store.transports.postgres.entries import (
    Action,
    DatabaseEntry,
    decode_entry,
    newer_log,
)
from quorate.store.transports.postgres.table import Head, LogRow, next_chain

log = logging.getLogger("quorate")

DIGESTS_MAX = 1_000
"""For how many of the latest entries the digest is kept."""
PURGE_SLOTS = 500
"""Closed sessions are dropped at each multiple of this slot. It is part of the log's format."""


class CopyDamaged(Exception):
    """The copy differs from that of another process, and must be rebuilt from the database."""


class StoreCopy:
    """The result of applying a prefix of the log.

    Args:
        machine: The state at some slot.
        chain: The hash of the log up to that slot.
        epoch: The epoch at that slot.
        head: The head of the log when the state was loaded.

    Attributes:
        machine: The state.
        chain: The hash of the log up to `machine.slot`.
        epoch: The epoch at `machine.slot`.
        has_stale_id: Whether a resumption has failed to raise the tokens, as it does if the store
            has no room for its session. An epoch change is then due, because that cannot fail.
    """

    def __init__(self, machine: StateMachine, chain: int, epoch: int, head: Head) -> None:
        self.machine = machine
        self.chain = chain
        self.epoch = epoch
        self.has_stale_id = False
        self._grace_ms = head.grace_ms
        self._loaded_through = head.slot
        self._digests = OrderedDict({chain: machine.digest})
        self._is_applying = False

    @property
    def is_at_rest(self) -> bool:
        """Whether no entry is half applied, and no range half read."""
        return not self._is_applying and not self.machine.keyspace.has_cursors

    def is_contradicted_by(self, head: Head, rows: list[LogRow]) -> bool:
        """Whether the log lacks entries that were applied here. `rows` follow the copy's slot."""
        # Slots alone do not show that. This process applies slots 91 to 100, a failover loses them,
        # and others append new entries up to 120. Continuing with slot 101 would mix two histories.
        # Each row is checked, because a dump that is loaded into a store that exists leaves the
        # entries of another store in the middle of the log.
        if rows:
            chains = [self.chain, *(row.chain for row in rows)]
            return any(
                row.chain != next_chain(previous, row.now_ms, row.entry)
                for previous, row in zip(chains, rows, strict=False)
            )
        if head.slot <= self.machine.slot:
            return head.chain != self.chain
        # The entries after this copy's slot have been trimmed, so no hash can be compared. If a
        # failover lost slots 91 to 100 while this process was paused, it would otherwise load the
        # latest snapshot, and never tell its clients that their acknowledged writes are gone.
        return not epochs.has_survived(self.machine.slot, self.epoch, head)

    def apply(self, row: LogRow) -> list[list[Result] | RequestFailed]:
        """Apply the next entry. Returns the results or the error of each of its batches.

        Raises:
            IncompatibleVersion: If a newer release is needed. The copy is unchanged.
            CopyDamaged: If the entry's author has computed another state from the same log.
        """
        entry = decode_entry(row.entry)
        self._compare_digest(entry)
        machine = self.machine
        self._is_applying = True
        former_id = machine.store_id
        machine.slot += 1
        if entry.action is Action.EPOCH_CHANGE:
            self.epoch = entry.epoch
            self._apply_epoch_change(row.now_ms)
        kind = EntryKind.WRITES if machine.slot % PURGE_SLOTS else EntryKind.PURGE_SESSIONS
        outcomes = machine.apply(Entry(0, 0, row.now_ms, entry.batches, kind, Stamp(machine.slot)))
        if entry.epoch:
            self.has_stale_id = entry.action is Action.WRITES and machine.store_id == former_id
        self.chain = row.chain
        self._digests[row.chain] = machine.digest
        if len(self._digests) > DIGESTS_MAX:
            self._digests.popitem(last=False)
        self._is_applying = False
        return outcomes

    def _apply_epoch_change(self, now_ms: int) -> None:
        machine = self.machine
        epochs.extend_leases(machine, now_ms, self._grace_ms)
        machine.apply(Entry(self.epoch, 0, now_ms, [], EntryKind.RESTORED, Stamp(machine.slot)))

    def _compare_digest(self, entry: DatabaseEntry) -> None:
        if self._digests.get(entry.seen_chain, entry.seen_digest) == entry.seen_digest:
            return
        # Two processes have applied the same entries with different results, so one of them has a
        # bug or bad memory. If all stopped, that one entry would make the store unusable
        # permanently. So the newer release prevails, and otherwise a copy that was just built from
        # the database.
        version = ".".join(map(str, entry.release))
        if entry.release > RELEASE:
            raise newer_log(f"entries that have another effect in version {version}")
        log.error(
            "a process with Quorate %s has computed another state from the store's log than this "
            "one, before slot %d; please report this as a bug",
            version,
            self.machine.slot + 1,
        )
        if self.machine.slot >= self._loaded_through:
            raise CopyDamaged
