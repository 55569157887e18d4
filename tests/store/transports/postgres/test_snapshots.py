"""Who writes a snapshot, and what the first one of a store contains."""

from typing import Any
from unittest import mock

from quorate._util.transfer_window import TransferWindow
from quorate.store.api import messages
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import (
    snapshots,
)
from support.simulator import World, simulate
from support.store.state.machines import run
from support.store.transports.postgres.model import LocalTable, head_with


def limits_of(machine: StateMachine) -> tuple[int, int, int]:
    history = machine.keyspace.history
    return machine.quota_bytes, history.changes_max, history.bytes_max


def test_only_the_author_whose_entry_makes_a_snapshot_due_is_chosen() -> None:
    due = snapshots.SNAPSHOT_BYTES
    for log_bytes, is_chosen in (due // 2, False), (due, True), (due + 10, False):
        assert snapshots.is_chosen(head_with(slot=1, log_bytes=log_bytes), 1, 10, 0) == is_chosen


@simulate(seeds=1)
async def test_a_restored_store_is_independent_and_has_small_limits(world: World) -> None:
    original = StateMachine()
    run(original, *[messages.Put(b"x", b"")] * 20)
    original.slot, original.members = 9, b"replicas"
    former_id = original.store_id
    table: Any = LocalTable()
    with mock.patch.object(snapshots, "HISTORY_CHANGES", 2):
        await snapshots.create_store(table, original, None)
    machine = (await snapshots.load(table, table.tables.head, TransferWindow())).machine
    assert machine.store_id > former_id
    assert (machine.slot, machine.members, len(machine.sessions)) == (0, b"", 0)
    assert limits_of(machine) == (snapshots.QUOTA_BYTES, 2, snapshots.HISTORY_BYTES)
    assert original.keyspace.history.compacted > 0


def test_a_closed_upload_preserves_no_state() -> None:
    machine = StateMachine()
    upload = snapshots.SnapshotUpload(machine, 1, 1)
    upload.close()
    assert not machine.keyspace.has_cursors


@simulate(seeds=1)
async def test_only_default_limits_are_raised(world: World) -> None:
    machine = StateMachine()
    await snapshots.create_store(LocalTable(), machine, None)
    snapshots.raise_default_limits(machine)
    assert limits_of(machine) == limits_of(StateMachine())
    history = machine.keyspace.history
    machine.quota_bytes = history.changes_max = history.bytes_max = 7
    snapshots.raise_default_limits(machine)
    assert limits_of(machine) == (7, 7, 7)
