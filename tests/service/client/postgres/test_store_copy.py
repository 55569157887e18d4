"""A process's copy of the store is used only if it is whole, and the log still agrees with it."""

from __future__ import annotations

from typing import Any
from unittest import mock

import pytest

from quorate.service.api.store_format import RELEASE
from quorate.service.client.postgres import epochs, sharing
from quorate.service.client.postgres.entries import Action, DatabaseEntry, encode_entry
from quorate.service.client.postgres.store_copy import StoreCopy
from quorate.service.client.postgres.table import Head, LogRow
from quorate.service.postgres_url import PostgresUrl
from quorate.service.store.state_machine import StateMachine

EPOCH = 5
SLOT = 100
NOW_MS = 1_800_000_000_000
HOUR_MS = 3_600_000


def head_with(**fields: Any) -> Head:
    return Head(**dict.fromkeys(Head.__struct_fields__, 0) | fields)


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
