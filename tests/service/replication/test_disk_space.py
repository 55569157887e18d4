"""Which writes are admitted as the disk fills."""

from __future__ import annotations

from unittest import mock

from quorate.service.api.messages import Delete, Put
from quorate.service.replication.disk_space import DiskQuota
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import fake_node, first_write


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
