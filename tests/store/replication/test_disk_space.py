"""Which writes are admitted as the disk fills."""

from unittest import mock

from quorate.runtime.node import FULL_DISK_SHARE
from quorate.store.api.messages import Delete, Put
from quorate.store.replication.disk_space import (
    ENTRY_BYTES_MAX,
    RECHECK_BYTES,
    RESERVED_BYTES,
    DiskQuota,
)
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import fake_node, first_write


def test_the_free_disk_space_is_not_checked_for_each_write() -> None:
    snapshots = mock.Mock(**{"spare_bytes.return_value": 1 << 40})
    store = mock.MagicMock(**{"keyspace.__len__.return_value": 1_000_000})
    quota = DiskQuota(fake_node(), store, snapshots)
    assert all(quota.admits(first_write(), 100) for _ in range(100))
    assert snapshots.spare_bytes.call_count == 1


def test_only_writes_that_cannot_grow_the_store_are_admitted_without_room_for_a_snapshot() -> None:
    snapshots = mock.Mock(**{"spare_bytes.return_value": -(1 << 30)})
    node = fake_node()
    node.room_bytes = 0  # the log has none set aside
    quota = DiskQuota(node, StateMachine(), snapshots)
    assert not quota.admits(first_write(Put(b"k", b"v")), 100)
    assert quota.admits(first_write(Delete(b"k")), 100)


def test_a_write_that_was_admitted_is_rejected_once_the_log_has_used_the_room() -> None:
    snapshots = mock.Mock(**{"spare_bytes.side_effect": [1 << 20, 0, 0]})
    node = fake_node()
    node.room_bytes = 0
    quota = DiskQuota(node, StateMachine(), snapshots)
    put = first_write(Put(b"k", b"v"))
    assert quota.admits(put, 100)
    quota.log_grew(1 << 20)
    assert not quota.admits(put, 100)
    assert not quota.admits(put, 100)


def test_a_write_that_was_admitted_is_rejected_once_the_disk_is_full() -> None:
    node = fake_node()
    quota = DiskQuota(node, StateMachine(), mock.Mock(**{"spare_bytes.return_value": 1 << 40}))
    assert quota.admits(first_write(), 1_000)
    node.disk_is_full = True
    node.room_bytes = 1_000
    assert not quota.admits(first_write(), 1_000)


def test_entries_are_small_only_on_a_full_disk() -> None:
    node = fake_node()
    quota = DiskQuota(node, StateMachine(), mock.Mock(**{"spare_bytes.return_value": 0}))
    assert quota.entry_bytes_max == ENTRY_BYTES_MAX
    node.disk_is_full = True
    largest = quota.entry_bytes_max
    assert largest < node.room_bytes // 10
    delete = first_write(Delete(b"k"))
    assert [quota.admits(delete, size) for size in (largest, largest + 1)] == [True, False]


def test_a_write_is_admitted_up_to_the_size_that_fits() -> None:
    node = fake_node()
    node.room_bytes = RESERVED_BYTES
    snapshots = mock.Mock(**{"spare_bytes.return_value": 100 * FULL_DISK_SHARE})
    quota = DiskQuota(node, StateMachine(), snapshots)
    put = first_write(Put(b"k", b"v"))
    assert [quota.admits(put, size) for size in (100, 101)] == [True, False]


def test_the_free_space_is_measured_again_after_much_growth_and_on_a_full_disk() -> None:
    """Other programs may have used the space in the meantime."""
    node = fake_node()
    snapshots = mock.Mock(**{"spare_bytes.return_value": 1 << 40})
    quota = DiskQuota(node, StateMachine(), snapshots)
    measurements = []
    for growth, node.disk_is_full in (
        (0, False),
        (RECHECK_BYTES // 2, False),
        (1, False),
        (1, False),
        (0, True),
    ):
        quota.log_grew(growth)
        assert quota.fits(1)
        measurements.append(snapshots.spare_bytes.call_count)
    assert measurements == [1, 1, 2, 2, 3]


def test_a_write_may_be_larger_than_an_entry_while_the_disk_has_room() -> None:
    snapshots = mock.Mock(**{"spare_bytes.return_value": 1 << 40})
    quota = DiskQuota(fake_node(), StateMachine(), snapshots)
    assert quota.admits(first_write(Put(b"k", b"v")), ENTRY_BYTES_MAX + 1)
