"""Stores at a slot of the log, and directories with their snapshots."""

import asyncio
from pathlib import Path

from quorate.store.api.messages import OpenSession, Put, Write
from quorate.store.replication.snapshots import (
    SnapshotStore,
)
from quorate.store.state.state_machine import StateMachine
from support.runtime.fixtures import FakeDisk

ITEMS = 40


def change(store: StateMachine) -> None:
    """Apply the next command of the log, which overwrites every item."""
    store.slot += 1
    puts = [Put(b"%02d" % number, b"%d" % store.slot) for number in range(ITEMS)]
    first = 1 + store.slot * 100
    store.write(Write(1, first, first, 0, [OpenSession(), *puts]))


def store_at(slot: int) -> StateMachine:
    store = StateMachine()
    store.members = b"members"
    store.write(Write(1, 1, 1, 0, [OpenSession()]))
    for _ in range(slot):
        change(store)
    return store


def saved(directory: Path, *slots: int, disk: FakeDisk | None = None) -> SnapshotStore:
    """Snapshots in a directory, saved one after another."""
    directory.mkdir(exist_ok=True)
    snapshots = SnapshotStore(directory, disk or FakeDisk())
    for slot in slots:
        asyncio.run(snapshots.save(store_at(slot)))
    return snapshots
