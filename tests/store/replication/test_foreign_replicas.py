"""What operators learn about replicas that have another store."""

import asyncio
from unittest import mock

from quorate.store.replication.foreign_replicas import (
    EXPIRY_S,
    ForeignReplicas,
    describe,
    problems_in,
)
from support.virtual_time import in_virtual_time


@in_virtual_time
async def test_a_rejection_is_logged_once_and_expires() -> None:
    events = mock.Mock()
    foreign = ForeignReplicas("n1", events)
    for _ in range(2):
        foreign.add("n2")
    assert (foreign.names(), events.warn.call_count) == (["n2"], 1)
    await asyncio.sleep(EXPIRY_S + 1)
    assert foreign.names() == []


def test_the_leader_decides_which_replica_is_called_foreign() -> None:
    leader = mock.Mock(node="n1", leads=True, foreign=["n3"])
    stray = mock.Mock(node="n3", leads=False, foreign=["n1", "n2"])
    assert problems_in([leader, stray]) == [describe("n3", "n1")]
