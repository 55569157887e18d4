"""When a replica writes a snapshot and truncates its log."""

import asyncio
import sys
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate.kernel import Ballot, Message
from quorate.protocols.paxos.multi_paxos import Truncate, Vote
from quorate.store.api.status_report import EventKind
from quorate.store.replication import log_compaction
from quorate.store.replication.disk_space import DiskQuota
from quorate.store.replication.log_compaction import (
    FETCH_FACTOR,
    FULL_DISK_LOG_BYTES_MIN,
    LOG_BYTES_MIN,
    MEMORY_SHARE,
    SLOT_BYTES,
    SMALL_WRITE_BYTES,
    Compactor,
)
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.snapshots import (
    FetchRecord,
    SnapshotStore,
)
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import fake_node
from support.store.replication.stores import saved, store_at
from support.virtual_time import in_virtual_time


def compactor_of(store: StateMachine, snapshots: SnapshotStore, node: Any) -> Compactor:
    return Compactor(
        "n1", node, store, snapshots, DiskQuota(node, store, snapshots), OperatorEvents(), 1 << 40
    )


async def apply(compactor: Compactor, value_bytes: int) -> None:
    """Apply a slot, and wait for the snapshot that this may begin."""
    compactor.applied(value_bytes)
    while compactor.is_saving:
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


# The thresholds for a snapshot, and what follows one, with snapshots that take a second.


class Replica:
    """The compactor of n2, and a stand-in for its snapshots."""

    latest_is_damaged = False
    recently_fetched = False
    free_bytes = 1 << 40

    def __init__(self, memory_bytes: int = 1 << 40) -> None:
        self.node = fake_node()
        self.store = StateMachine()
        self.events = OperatorEvents()
        self.quota = mock.Mock(fits=lambda size: size <= self.free_bytes)
        self.saves: list[Callable[[], bool]] = []  # the test for urgency of each
        self.outcome = mock.Mock(return_value=(1, b"members"))
        snapshots: Any = self
        self.compactor = Compactor(
            "n2", self.node, self.store, snapshots, self.quota, self.events, memory_bytes
        )

    def spare_bytes(self, _: StateMachine) -> int:
        return self.free_bytes

    async def save(self, _: StateMachine, urgent: Callable[[], bool]) -> Any:
        self.saves.append(urgent)
        await asyncio.sleep(1)
        return self.outcome()

    async def grow(self, size: int) -> int:
        """Let the log grow, and return how many snapshots have begun."""
        self.compactor.applied(size - SLOT_BYTES)
        await asyncio.sleep(0.1)
        return len(self.saves)


@pytest.mark.parametrize(
    ("peers", "is_fetched", "factor"),
    [({"n3"}, False, 1), ({"n1", "n3"}, False, 1.25), ({"n3"}, True, FETCH_FACTOR)],
)
@in_virtual_time
async def test_the_threshold_is_staggered_and_is_higher_during_a_fetch(
    peers: set[str], is_fetched: bool, factor: float
) -> None:
    replica = Replica()
    replica.node.transport.peers = {"n2", *peers}
    replica.recently_fetched = is_fetched
    assert await replica.grow(int(LOG_BYTES_MIN * factor)) == 0
    assert await replica.grow(1) == 1
    replica.quota.log_grew.assert_called_with(1)


@pytest.mark.parametrize(
    ("store_bytes", "threshold"), [(0, FULL_DISK_LOG_BYTES_MIN), (80_000, 10_000)]
)
@in_virtual_time
async def test_a_snapshot_is_due_early_if_space_is_scarce(store_bytes: int, threshold: int) -> None:
    replica = Replica()
    replica.free_bytes = 1
    with mock.patch.object(type(replica.store.keyspace), "size_bytes", store_bytes):
        assert await replica.grow(threshold) == 0
        assert await replica.grow(1) == 1


@in_virtual_time
async def test_a_damaged_snapshot_is_replaced_once_as_soon_as_a_new_one_fits() -> None:
    replica = Replica()
    replica.latest_is_damaged = True
    for replica.free_bytes, saves in ((0, 0), (1, 1), (1, 1)):
        replica.compactor.repair()
        await asyncio.sleep(0.1)
        assert len(replica.saves) == saves


@in_virtual_time
async def test_one_snapshot_is_written_at_a_time_and_faster_if_the_log_grows() -> None:
    replica = Replica()
    await replica.grow(LOG_BYTES_MIN + 1)
    (is_urgent,) = replica.saves
    assert (await replica.grow(LOG_BYTES_MIN), is_urgent()) == (1, False)
    assert (await replica.grow(1), is_urgent()) == (1, True)
    await asyncio.sleep(1)
    assert await replica.grow(1) == 2


@pytest.mark.parametrize("outcome", [(1, b"members"), OSError("no room")])
@in_virtual_time
async def test_the_log_is_truncated_only_after_a_snapshot_was_written(outcome: Any) -> None:
    replica = Replica()
    replica.outcome.side_effect = [outcome]
    await replica.grow(LOG_BYTES_MIN + 1)
    assert replica.node.submitted == []
    await asyncio.sleep(1)
    is_truncated = outcome == (1, b"members")
    assert replica.node.submitted == [Truncate(1, b"members")] * is_truncated
    assert replica.node.compact.called == is_truncated
    kind = EventKind.DISK if isinstance(outcome, OSError) else EventKind.SNAPSHOT
    assert [event.kind for event in replica.events.recent()] == [kind]
    assert replica.events.recent()[0].text.endswith(("in 1.00 s", "no room"))


@in_virtual_time
async def test_the_stop_abandons_a_snapshot() -> None:
    replica = Replica()
    await replica.grow(LOG_BYTES_MIN + 1)
    await replica.compactor.stop()
    await asyncio.sleep(1)
    assert replica.node.submitted == []


@pytest.mark.parametrize(
    ("applied", "log_bytes", "is_compacted"),
    [
        (1_000, LOG_BYTES_MIN + 2_000, False),
        (1_000, LOG_BYTES_MIN + 2_001, True),
        (2 * LOG_BYTES_MIN, 2 * LOG_BYTES_MIN, False),  # the snapshot that has begun will do it
    ],
)
@in_virtual_time
async def test_a_log_that_has_few_entries_for_its_size_is_compacted_at_the_start(
    applied: int, log_bytes: int, is_compacted: bool
) -> None:
    replica = Replica()
    replica.node.log_bytes = log_bytes
    await replica.grow(applied)
    replica.compactor.start()
    assert replica.node.compact.called == is_compacted


@pytest.mark.parametrize(("is_fetched", "factor"), [(False, 1), (True, 2)])
@in_virtual_time
async def test_little_memory_bounds_the_log_before_and_during_a_snapshot(
    is_fetched: bool, factor: int
) -> None:
    bytes_max = 2 * LOG_BYTES_MIN
    replica = Replica(MEMORY_SHARE * bytes_max)
    replica.recently_fetched = is_fetched
    replica.store.keyspace.history.size_bytes = 1 << 30

    def admitted() -> list[bool]:
        return [replica.compactor.admits(SMALL_WRITE_BYTES + more) for more in (0, 1)]

    assert await replica.grow(factor * bytes_max) == 0
    assert admitted() == [True, True]
    assert await replica.grow(1) == 1
    await replica.grow(bytes_max)
    assert replica.saves[0]()
    assert admitted() == [True, True]
    await replica.grow(1)
    assert admitted() == [True, False]
    await asyncio.sleep(1)
    assert admitted() == [True, True]
