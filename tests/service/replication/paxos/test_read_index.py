"""Reads wait until the store is known to be current."""

from __future__ import annotations

from typing import Any
from unittest import mock

from quorate._util.histogram import Histogram
from quorate.service.api import messages
from quorate.service.replication.paxos.read_index import PendingReads
from support.service.fakes import (
    FakeClient,
)

QUERY = messages.Query(1, [messages.Get(b"key")])


def test_a_read_does_not_use_an_index_that_was_requested_before_it_arrived() -> None:
    reads = PendingReads(lambda _: None, Histogram())
    early = FakeClient()
    late = FakeClient()
    serve = mock.Mock()
    reads.add(early, QUERY)
    reads.request_index(0.0)
    reads.add(late, QUERY)
    reads.confirm(1, slot=5)
    assert not reads.release(4, serve)
    assert reads.release(5, serve)
    serve.assert_called_once_with(early, QUERY)


def test_a_disconnecting_client_does_not_cause_a_scan_of_all_reads() -> None:
    """Thousands may disconnect at once, which must not block the leader."""

    class Crowd(dict[Any, Any]):
        def __iter__(self) -> Any:
            raise AssertionError("went through the reads of all clients")

    reads = PendingReads(lambda _: None, Histogram())
    reads._queued = Crowd()
    clients = [FakeClient(), FakeClient()]
    for client in clients:
        reads.add(client, QUERY)
        reads.add(client, messages.Watch(1, b"", b"", 0))
    reads.forget(clients[0])
    reads.cancel_watch(clients[1], 1)
    reads.request_index(0.0)
    reads.confirm(1, slot=0)
    serve = mock.Mock()
    reads.release(0, serve)
    serve.assert_called_once_with(clients[1], QUERY)
