"""Snapshots that clients read part by part."""

from __future__ import annotations

import pytest

from quorate import Overloaded
from quorate.service.replication.backup_streams import BackupStreams
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import FakeClient


def test_a_client_that_does_not_read_its_parts_gets_no_more() -> None:
    """One packet holds thousands of requests, and each part takes a millisecond to make."""
    streams = BackupStreams(StateMachine())
    client = FakeClient()
    streams.send_next(client)
    client.congested = True
    with pytest.raises(Overloaded):
        streams.send_next(client)
    assert len(client.received) == 1
