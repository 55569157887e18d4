"""Which fetched snapshots are installed, and which responses belong to a request."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from unittest import mock

import pytest

from quorate.protocols.paxos.reconfigurable_paxos import SnapshotRestored
from quorate.service.api.messages import EventKind, SnapshotTransfer
from quorate.service.replication.operator_events import OperatorEvents
from quorate.service.replication.paxos.state_transfer import RETRY_S, SILENCE_S_MIN, StateTransfer
from quorate.service.replication.snapshots import FetchRecord, Record
from quorate.service.store.state_machine import StateMachine
from support.service.fakes import fake_node
from support.service.replication.stores import store_at
from support.virtual_time import in_virtual_time


class Follower:
    """A replica at slot 3, which fetches a snapshot that consists of two records."""

    def __init__(self) -> None:
        self.node = fake_node()
        self.store = store_at(3)
        self.events = OperatorEvents()
        self.snapshots = mock.Mock(fetch=self._fetch)
        self.transfer = StateTransfer(
            "n1", self.node, self.store, self.snapshots, self.store.install, self.events
        )

    async def _fetch(
        self, ask: Callable[[FetchRecord], Awaitable[Record | None]], _slot: int
    ) -> StateMachine | None:
        first = await ask(FetchRecord(0, 0))
        last = first and await ask(FetchRecord(first.slot, first.next))
        return last and store_at(last.slot)

    async def fetch(self, slot: int) -> None:
        self.transfer.fetch("n2", slot)
        await asyncio.sleep(0.1)

    async def receive(self, *records: Record, peer: str = "n2") -> None:
        for record in records:
            self.transfer.on_message(peer, record)
        await asyncio.sleep(0.1)


@pytest.mark.parametrize(("slot", "is_installed"), [(2, False), (3, False), (4, True)])
@in_virtual_time
async def test_a_snapshot_is_installed_only_if_it_is_ahead_of_the_store(
    slot: int, is_installed: bool
) -> None:
    follower = Follower()
    await follower.fetch(2)
    await follower.receive(Record(slot, 0, b"header", 10, 20))
    assert follower.transfer.progress == SnapshotTransfer("n2", 10, 20)
    await follower.receive(Record(slot, 10, b"", 20, 20))
    assert follower.node.submitted == [SnapshotRestored(max(slot, 3), b"members")]
    assert follower.events.count(EventKind.SNAPSHOT) == 1 + is_installed
    assert follower.transfer.progress is None


@in_virtual_time
async def test_a_snapshot_that_is_too_old_shows_no_progress() -> None:
    follower = Follower()
    await follower.fetch(5)
    await follower.receive(Record(4, 0, b"header", 10, 20))
    assert follower.transfer.progress is None


@in_virtual_time
async def test_duplicates_and_records_of_other_replicas_are_ignored() -> None:
    follower = Follower()
    await follower.fetch(4)
    first = Record(4, 0, b"header", 10, 20)
    await follower.receive(first, peer="n3")
    assert follower.node.told == [("n2", FetchRecord(0, 0))]
    await follower.receive(first, first)
    await follower.receive(first)
    assert (len(follower.node.told), follower.node.submitted) == (2, [])


@in_virtual_time
async def test_a_silent_source_is_asked_again_and_then_abandoned() -> None:
    follower = Follower()
    await follower.fetch(4)
    await asyncio.sleep(SILENCE_S_MIN + RETRY_S)
    assert len(follower.node.told) == SILENCE_S_MIN / RETRY_S
    assert follower.node.submitted == [SnapshotRestored(3, b"members")]


@in_virtual_time
async def test_the_stop_abandons_a_transfer() -> None:
    follower = Follower()
    await follower.fetch(4)
    await follower.transfer.stop()
    await asyncio.sleep(2 * RETRY_S)
    assert len(follower.node.told) == 1


@in_virtual_time
async def test_a_snapshot_that_cannot_be_saved_is_reported() -> None:
    follower = Follower()
    follower.snapshots.fetch = mock.AsyncMock(side_effect=OSError("no room"))
    await follower.fetch(4)
    assert follower.events.count(EventKind.DISK) == 1
