"""When a replica writes a snapshot and truncates its log."""

from __future__ import annotations

import asyncio
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate.kernel import Ballot, Message
from quorate.protocols.paxos.multi_paxos import Truncate, Vote
from quorate.service.replication import log_compaction
from quorate.service.replication.disk_space import DiskQuota
from quorate.service.replication.log_compaction import Compactor
from quorate.service.replication.operator_events import OperatorEvents
from quorate.service.replication.snapshots import (
    FetchRecord,
    SnapshotStore,
)
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import fake_node
from support.service.replication.stores import saved, store_at


def compactor_of(store: StateMachine, snapshots: SnapshotStore, node: Any) -> Compactor:
    return Compactor(
        "n1", node, store, snapshots, DiskQuota(node, store, snapshots), OperatorEvents(), 1 << 40
    )


async def apply(compactor: Compactor, value_bytes: int) -> None:
    """Apply a slot, and wait for the snapshot that this may begin."""
    compactor.applied(value_bytes)
    while compactor._saving:
        await asyncio.sleep(0.001)


@pytest.mark.parametrize(("free", "submitted"), [(100, []), (1 << 20, [Truncate(1, b"members")])])
def test_a_full_disk_makes_a_snapshot_due_as_soon_as_it_fits(
    tmp_path: Path, free: int, submitted: list[Message]
) -> None:
    """Otherwise, deleting keys would never free any space."""
    node = fake_node()
    node.disk_is_full = True
    compactor = compactor_of(store_at(1), saved(tmp_path), node)
    with mock.patch("shutil.disk_usage", return_value=SimpleNamespace(free=free)):
        asyncio.run(apply(compactor, 5000))
    assert node.submitted == submitted


def test_small_writes_use_no_more_memory_than_large_ones_before_a_snapshot(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Lease renewals are such writes. Each slot of the log takes more memory than its value."""
    monkeypatch.setattr(log_compaction, "LOG_BYTES_MIN", 20_000)
    node = fake_node()
    compactor = compactor_of(store_at(1), saved(tmp_path), node)
    value = bytes(50)

    async def slots_until_snapshot() -> int:
        slots = 0
        while not node.submitted:
            await apply(compactor, len(value))
            slots += 1
        return slots

    slots = asyncio.run(slots_until_snapshot())
    assert slots * sum(map(sys.getsizeof, (slots, value, Vote(Ballot(), value)))) < 20_000


def test_a_damaged_snapshot_is_written_again(tmp_path: Path) -> None:
    """Otherwise, a replica that needs it could not catch up until much more had been written."""
    snapshots = saved(tmp_path, 1)
    (path,) = tmp_path.iterdir()
    at = snapshots.serve(FetchRecord(0, 0)).next
    with path.open("r+b") as file:
        file.seek(at)
        file.write(b"rot")
    node = fake_node()
    compactor = compactor_of(store_at(2), snapshots, node)
    asyncio.run(apply(compactor, 0))
    assert not node.submitted
    assert snapshots.serve(FetchRecord(1, at)).slot == 0
    asyncio.run(apply(compactor, 0))
    assert node.submitted == [Truncate(2, b"members")]
    assert snapshots.serve(FetchRecord(0, 0)).slot == 2


@pytest.mark.parametrize(("store_mib", "log_mib"), [(40, 20), (400, 64), (1600, 200)])
def test_the_log_of_a_large_store_is_a_small_share_of_it(
    tmp_path: Path, store_mib: int, log_mib: int
) -> None:
    node = fake_node()
    store = store_at(1)
    store.keyspace.memory_bytes = store_mib << 20
    compactor = compactor_of(store, saved(tmp_path), node)
    with mock.patch("shutil.disk_usage", return_value=SimpleNamespace(free=1 << 40)):
        asyncio.run(apply(compactor, (log_mib - 1) << 20))
        assert not node.submitted
        asyncio.run(apply(compactor, 1 << 20))
    assert node.submitted
