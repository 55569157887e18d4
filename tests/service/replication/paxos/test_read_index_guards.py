"""A read is served only with a read index that was requested after the read arrived."""

from __future__ import annotations

from unittest import mock

from quorate._util.histogram import Histogram
from quorate.service.api import messages
from quorate.service.replication.paxos.read_index import PendingReads
from service.fakes import FakeClient

QUERY = messages.Query(1, [messages.Get(b"key")])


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
