"""Reads wait until the store is known to be current."""

from typing import Any
from unittest import mock

from quorate._util.histogram import Histogram
from quorate.store.api import messages
from quorate.store.replication.paxos.read_index import PendingReads
from support.store.fakes import (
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


# A read is served only with a read index that was requested after the read arrived.


def test_the_late_confirmation_of_an_earlier_round_releases_no_read() -> None:
    """Another leader may have acknowledged writes between the two rounds."""
    submit, serve = mock.Mock(), mock.Mock()
    reads = PendingReads(submit, Histogram())
    for _ in range(2):
        reads.abort("")
        reads.add(FakeClient(), QUERY)
        reads.request_index(0.0)
    earlier, current = (call.args[0].tag for call in submit.call_args_list)
    reads.confirm(earlier, slot=5)
    assert not reads.release(5, serve)
    reads.confirm(current, slot=9)
    assert reads.release(9, serve)
    serve.assert_called_once()


def test_a_new_round_does_not_inherit_the_index_of_an_aborted_one() -> None:
    reads, serve = PendingReads(mock.Mock(), Histogram()), mock.Mock()
    reads.request_index(0.0)
    reads.confirm(1, slot=5)
    reads.add(FakeClient(), QUERY)
    reads.request_index(0.0)
    assert not reads.release(5, serve)


def test_one_round_runs_at_a_time_and_ends_once() -> None:
    reads, serve = PendingReads(mock.Mock(), Histogram()), mock.Mock()
    assert not reads.ready
    reads.add(FakeClient(), QUERY)
    reads.request_index(0.0)
    reads.add(FakeClient(), QUERY)
    assert not reads.ready
    reads.confirm(1, slot=5)
    assert [reads.release(5, serve) for _ in range(2)] == [True, False]
    assert reads.ready


def test_reads_that_were_aborted_or_whose_client_has_gone_are_never_served() -> None:
    for is_aborted in True, False:
        reads, serve, client = PendingReads(mock.Mock(), Histogram()), mock.Mock(), FakeClient()
        reads.add(client, QUERY)
        reads.request_index(0.0)
        reads.add(client, QUERY)
        if is_aborted:
            reads.abort("n2")
        else:
            reads.forget(client)
        assert [error.leader for error in client.received] == ["n2", "n2"] * is_aborted
        assert (reads.in_flight, reads.ready) == (False, False)
        reads.confirm(1, slot=5)
        reads.release(5, serve)
        serve.assert_not_called()
