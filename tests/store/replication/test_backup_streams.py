"""Snapshots that clients read part by part."""

import pytest

from quorate import Overloaded
from quorate.store.replication.backup_streams import BackupStreams
from quorate.store.state import cursor
from quorate.store.state.state_machine import StateMachine
from support.store.fakes import FakeClient
from support.store.state.machines import encoded, store_of


def test_a_client_that_does_not_read_its_parts_gets_no_more() -> None:
    """One packet holds thousands of requests, and each part takes a millisecond to make."""
    streams = BackupStreams(StateMachine())
    client = FakeClient()
    streams.send_next(client)
    client.congested = True
    with pytest.raises(Overloaded):
        streams.send_next(client)
    assert len(client.received) == 1


def test_a_backup_is_one_snapshot_and_ends_with_an_empty_part(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 2)
    store = store_of(5)
    streams = BackupStreams(store)
    client = FakeClient()
    expected = encoded(store)
    is_first = [streams.send_next(client) for _ in range(len(expected) + 2)]
    assert is_first == [True, *[False] * len(expected), True]
    *parts, end, _ = client.received
    assert ([part.body for part in parts], end.body) == (expected, b"")
    assert {part.keys_sent for part in parts} == {0, 2, 4, 5}


def test_the_store_keeps_nothing_for_a_backup_that_was_abandoned() -> None:
    store = store_of(5)
    streams = BackupStreams(store)
    client = FakeClient()
    streams.send_next(client)
    assert store.keyspace.has_cursors
    for _ in range(2):
        streams.forget(client)
    assert not store.keyspace.has_cursors
