"""A process's copy of the store is used only if it is whole, and the log still agrees with it."""

from typing import Any
from unittest import mock

import pytest

from quorate.store.api import key_layout, messages
from quorate.store.api.store_format import RELEASE
from quorate.store.state.rules import CLOSED_MS
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import epochs, sharing
from quorate.store.transports.postgres.entries import Action, DatabaseEntry, encode_entry
from quorate.store.transports.postgres.store_copy import (
    DIGESTS_MAX,
    PURGE_SLOTS,
    CopyDamaged,
    StoreCopy,
)
from quorate.store.transports.postgres.table import LogRow
from quorate.store.transports.postgres.url import PostgresUrl
from support.store.state.machines import run
from support.store.transports.postgres.model import head_with

EPOCH = 5
SLOT = 100
NOW_MS = 1_800_000_000_000
HOUR_MS = 3_600_000


def copy_at(slot: int) -> StoreCopy:
    machine = StateMachine()
    machine.slot = slot
    return StoreCopy(machine, 1, EPOCH, head_with(slot=slot, epoch=EPOCH))


@pytest.mark.parametrize(
    ("epoch", "previous_epoch", "epoch_slot", "is_contradicted"),
    [
        pytest.param(EPOCH, 0, 0, False, id="no failover"),
        pytest.param(EPOCH + 1, EPOCH, SLOT + 1, False, id="the failover lost nothing"),
        pytest.param(EPOCH + 1, EPOCH, SLOT, True, id="the failover lost the last entry"),
        pytest.param(EPOCH + 2, EPOCH + 1, SLOT + 50, True, id="two failovers"),
    ],
)
def test_lost_writes_are_noticed_after_the_log_has_been_trimmed(
    epoch: int, previous_epoch: int, epoch_slot: int, is_contradicted: bool
) -> None:
    head = head_with(slot=9_000, epoch=epoch, previous_epoch=previous_epoch, epoch_slot=epoch_slot)
    assert copy_at(SLOT).is_contradicted_by(head, []) is is_contradicted


@pytest.mark.parametrize("is_lost", [False, True], ids=["in the log", "lost"])
def test_a_new_epoch_is_the_highest_although_the_new_primarys_clock_is_behind(
    is_lost: bool,
) -> None:
    latest = epochs.new_epoch(NOW_MS)
    head = head_with(clock_ms=NOW_MS - HOUR_MS, epoch=EPOCH if is_lost else latest)
    assert epochs.declaration(head, latest if is_lost else 0).new_epoch > latest


def test_a_child_that_is_forked_in_the_middle_of_an_entry_inherits_no_copy() -> None:
    url = PostgresUrl.parse("postgresql://host/database")
    copy = copy_at(SLOT)
    parent = mock.Mock(**{"follower.reader.copy": copy})
    inherited = []

    def fork(_: object) -> None:
        inherited.append(sharing._inherited_copy(url))

    with mock.patch.dict(sharing._latest, {url: parent}):
        with mock.patch.object(StateMachine, "apply", side_effect=fork):
            copy.apply(LogRow(2, NOW_MS, encode_entry(DatabaseEntry(Action.WRITES, RELEASE))))
        fork(None)
    assert inherited == [None, copy]


def row_with(chain: int = 2, now_ms: int = 0, **fields: Any) -> LogRow:
    return LogRow(chain, now_ms, encode_entry(DatabaseEntry(Action.WRITES, RELEASE, **fields)))


@pytest.mark.parametrize("slot", [SLOT - 1, SLOT, SLOT + 1])
def test_another_history_in_the_same_epoch_is_noticed_at_any_length(slot: int) -> None:
    rows = [row_with()] if slot > SLOT else []
    assert copy_at(SLOT).is_contradicted_by(head_with(slot=slot, epoch=EPOCH, chain=2), rows)


def test_a_copy_is_not_at_rest_while_a_range_is_being_read() -> None:
    copy = copy_at(SLOT)
    with copy.machine.snapshot():
        assert not copy.is_at_rest


def test_closed_sessions_are_dropped_at_fixed_slots() -> None:
    copy = copy_at(PURGE_SLOTS - 2)
    run(copy.machine, messages.CloseSession())
    for sessions in 1, 0:
        copy.apply(row_with(now_ms=2 * CLOSED_MS))
        assert len(copy.machine.sessions) == sessions


def test_a_wrong_digest_does_not_damage_a_copy_that_was_loaded_after_it() -> None:
    copy = StoreCopy(StateMachine(), 1, EPOCH, head_with(slot=1))
    wrong = row_with(seen_chain=1, seen_digest=12345)
    copy.apply(wrong)
    with pytest.raises(CopyDamaged):
        copy.apply(wrong)


def test_only_the_latest_digests_are_kept() -> None:
    copy = copy_at(SLOT)
    for chain in range(2, DIGESTS_MAX + 2):
        copy.apply(row_with(chain))
    with pytest.raises(CopyDamaged):
        copy.apply(row_with(seen_chain=2, seen_digest=12345))
    copy.apply(row_with(seen_chain=1, seen_digest=12345))


def test_an_epoch_change_renews_a_lock_for_the_grace_period_and_a_key_for_its_ttl() -> None:
    machine = StateMachine()
    lock = key_layout.LEASED_PREFIXES[0] + b"it"
    run(machine, *(messages.Put(key, b"", ttl_ms=HOUR_MS) for key in (lock, b"key")))
    copy = StoreCopy(machine, 1, EPOCH, head_with(grace_ms=20))
    change = DatabaseEntry(Action.EPOCH_CHANGE, RELEASE, epoch=epochs.new_epoch(NOW_MS))
    copy.apply(LogRow(2, NOW_MS, encode_entry(change)))
    for later_ms, keys in (19, 2), (21, 1), (HOUR_MS - 1, 1), (HOUR_MS + 1, 0):
        copy.apply(row_with(now_ms=NOW_MS + later_ms))
        assert len(machine.keyspace) == keys
