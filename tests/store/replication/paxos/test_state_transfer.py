"""A replica fetches a snapshot from another one, in virtual time."""

import asyncio
import contextlib
import errno
import logging
import re
from collections.abc import Awaitable, Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

import pytest

from quorate import AsyncClient, Unavailable
from quorate._util import progress
from quorate.errors import StorageError
from quorate.protocols.paxos.reconfigurable_paxos import SnapshotRestored
from quorate.store.api.status_report import EventKind, SnapshotTransfer
from quorate.store.replication import log_compaction
from quorate.store.replication.operator_events import OperatorEvents
from quorate.store.replication.paxos.state_transfer import RETRY_S, SILENCE_S_MIN, StateTransfer
from quorate.store.replication.snapshots import (
    FetchRecord,
    Record,
    SnapshotStore,
)
from quorate.store.state import cursor
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.native.admin import status
from support.simulator import World, run_seed
from support.store.fakes import fake_node
from support.store.replication.stores import saved, store_at
from support.store.state.machines import encoded
from support.system.members import add
from support.system.simulated import ENDPOINTS, start_replicas
from support.virtual_time import in_virtual_time


def on_a_host(program: Callable[[], Any]) -> Any:
    async def scenario(world: World) -> Any:
        return await world.host("n1").run(program)

    run = run_seed(scenario, 0)
    if run.error is not None:
        raise run.error
    return run.result


def test_a_state_is_fetched_through_a_bad_link(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The source sends one record of its file for each request, as one of 0.4.0 does. All answers
    arrive late and twice, and for a while none arrives. Only lost answers are requested again."""
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 3)
    source = saved(tmp_path / "a", 3)
    here = saved(tmp_path / "b")
    store = StateMachine()
    asked: list[tuple[int, bool]] = []

    async def fetch() -> None:
        loop = asyncio.get_running_loop()
        began = loop.time()
        restored = asyncio.Event()

        def tell(peer: str, request: FetchRecord) -> None:
            lost = 15 < loop.time() - began < 28
            asked.append((request.offset, lost))
            for late_s in () if lost else (1.9, 2.1):
                loop.call_later(late_s, transfer.on_message, peer, source.serve(request))

        node: Any = SimpleNamespace(tell=tell, submit=lambda *_: restored.set())
        transfer = StateTransfer("n1", node, store, here, store.install, OperatorEvents())
        transfer.fetch("n2", 3)
        await restored.wait()

    on_a_host(fetch)
    assert encoded(store) == encoded(store_at(3))
    answered = [offset for offset, lost in asked if not lost]
    assert len(asked) > len(answered) == len(set(answered)) > 10


def test_a_state_that_does_not_fit_on_disk_is_not_fetched_again_at_once() -> None:
    async def fetch() -> float:
        loop = asyncio.get_running_loop()
        began = loop.time()
        restored = asyncio.Event()
        node: Any = SimpleNamespace(tell=mock.Mock(), submit=lambda *_: restored.set())
        snapshots = mock.Mock(fetch=mock.AsyncMock(side_effect=OSError(errno.ENOSPC, "no room")))
        StateTransfer("n1", node, StateMachine(), snapshots, mock.Mock(), OperatorEvents()).fetch(
            "n2", 5
        )
        await restored.wait()
        return loop.time() - began

    assert on_a_host(fetch) >= 1


def test_a_new_member_reports_how_much_of_the_snapshot_it_has_copied(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(cursor, "CHUNK_ITEMS", 1)
    monkeypatch.setattr(log_compaction, "LOG_BYTES_MIN", 1 << 10)
    monkeypatch.setattr(progress, "LINE_INTERVAL_S", 0)
    caplog.set_level(logging.INFO, "quorate")

    async def scenario(world: World) -> None:
        start_replicas(world)
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            for number in range(60):
                await client.put(str(number), bytes(100))
        adding = asyncio.create_task(add(world, "n4"))
        seen = []
        while not adding.done():
            with contextlib.suppress(Unavailable):
                seen.append((await status("n4:7001")).catching_up)
        assert (await status("n4:7001")).catching_up is None
        transfers = [each for each in seen if each]
        size = transfers[-1].total_bytes  # it starts again if the source saves a later snapshot
        shares = [each.copied_bytes / size for each in transfers if each.total_bytes == size]
        assert shares == sorted(shares)
        assert 0 < shares[0] < 0.5 < shares[-1] <= 1
        logged = "\n".join(event.what for event in world.events)
        assert re.search(r"copying a snapshot from n\d: 100%", logged)

    run = run_seed(scenario, 0)
    assert run.error is None


def test_a_replica_restarts_after_a_failed_fetch(monkeypatch: pytest.MonkeyPatch) -> None:
    """n3 crashes before it has stored that the last write is decided, so it applies that write from
    its vote at the next start. By then, 20 more writes have made the others truncate their logs.
    n3 fails to fetch their snapshot and crashes again. It must still have a log to start from."""
    monkeypatch.setattr(log_compaction, "LOG_BYTES_MIN", 1 << 10)

    async def write(count: int) -> None:
        async with AsyncClient(ENDPOINTS, timeout=20) as client:
            for number in range(count):
                await client.put(str(number), bytes(500))
        await asyncio.sleep(1)  # of simulated time, in which the followers apply the writes

    async def scenario(world: World) -> None:
        start_replicas(world)
        n3 = world.host("n3")
        await write(1)
        n3.crash()
        await write(20)
        for name in ("n1", "n2"):  # or else they would still have the writes queued for n3
            world.host(name).crash()
            world.host(name).restart()
        with mock.patch.object(SnapshotStore, "fetch", return_value=None) as fetch:
            n3.restart()
            await asyncio.sleep(2)
            n3.crash()
        assert fetch.called
        n3.restart()
        await asyncio.sleep(2)
        assert [event.what for event in world.events if event.what.startswith("exits")] == []
        assert (await status("n3:7001")).role == "follower"

    if (error := run_seed(scenario, 0).error) is not None:
        raise error


# Which fetched snapshots are installed, and which responses belong to a request.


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


@pytest.mark.parametrize("error", [OSError("no room"), StorageError("it has its final name")])
@in_virtual_time
async def test_a_replica_stops_if_a_restart_would_load_a_state_that_it_lacks(
    error: Exception,
) -> None:
    """After any other failure, the replica continues, and fetches the snapshot again."""
    follower = Follower()
    follower.node.fail = mock.Mock()
    follower.snapshots.fetch = mock.AsyncMock(side_effect=error)
    await follower.fetch(5)
    assert follower.node.fail.called == isinstance(error, StorageError)
    await follower.transfer.stop()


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
    assert follower.node.submitted == [SnapshotRestored(slot, b"members")]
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
    assert follower.node.told == [("n2", FetchRecord(0, 0, 1))]
    await follower.receive(first, first)
    await follower.receive(first)
    assert (len(follower.node.told), follower.node.submitted) == (2, [])


@in_virtual_time
async def test_a_silent_source_is_asked_again_and_then_abandoned() -> None:
    follower = Follower()
    await follower.fetch(4)
    await asyncio.sleep(SILENCE_S_MIN + RETRY_S)
    assert len(follower.node.told) == SILENCE_S_MIN / RETRY_S
    assert follower.node.submitted == [SnapshotRestored(0, b"")]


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
