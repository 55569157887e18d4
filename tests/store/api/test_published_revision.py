"""The file with a folder's revision, and the reads of objects that rely on it."""

import asyncio
import contextlib
import os
import shutil
from collections.abc import AsyncIterator, Callable
from pathlib import Path
from typing import Any
from unittest import mock

import psutil
import pytest

from quorate import AsyncClient, StorageError, StoreRetired
from quorate.admin.backups.retirement import retire
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.state_machines.follower import MachineFollower
from quorate.recipes.state_machines.log import MachineLog
from quorate.server.folder_daemon import folder_config
from quorate.server.replica import Server
from quorate.store.api import published_revision
from quorate.store.api.folder_layout import REVISION_FILE
from quorate.store.api.published_revision import RevisionPublisher, StoreRevision, read_revision
from quorate.store.replication.paxos.proposals import Proposals
from quorate.store.replication.watchers import Watchers
from quorate.store.transports.kinds import find_target
from support.client.helpers import spy
from support.interrupts import TimeLimit, raise_time_limit
from support.recipes.bank import Bank
from support.recipes.objects import copy_of
from support.waiting import HANG_S


@pytest.fixture(autouse=True)
def _in_folder(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folder.mkdir()
    monkeypatch.chdir(folder)  # as a folder's server does


def published() -> StoreRevision | None:
    return read_revision(REVISION_FILE)


def publishing(store_id: int, revision: int) -> contextlib.closing[RevisionPublisher]:
    publisher = RevisionPublisher(Path(REVISION_FILE))
    publisher.start()
    publisher.publish(store_id, revision)
    return contextlib.closing(publisher)


def test_a_copied_torn_or_empty_file_is_not_believed() -> None:
    """In the torn file, only the second record has received the next revision, 8."""
    with publishing(1, 7):
        assert published() == (1, 7)
        assert read_revision(shutil.copy(REVISION_FILE, "copy")) is None
        file = Path(REVISION_FILE)
        for content in file.read_bytes()[:-1] + b"\x08", b"":
            file.write_bytes(content)
            assert published() is None


def test_the_file_of_a_server_that_has_ended_is_not_believed() -> None:
    """The next server may be of an older release, and go past revision 7 without publishing."""
    with publishing(1, 7):
        assert published() == (1, 7)
    assert published() is None


def test_no_descriptor_stays_open_even_after_an_interrupt() -> None:
    """The interrupt is an OSError, but must not be taken for a failed read."""
    descriptors = psutil.Process().num_fds()
    with publishing(1, 7) as publisher:
        with (
            mock.patch.object(published_revision.files, "read_at", raise_time_limit),
            pytest.raises(TimeLimit),
        ):
            published()
        publisher.withdraw()
        assert psutil.Process().num_fds() == descriptors


@pytest.mark.parametrize("outcome", [OSError(), 0])
def test_a_failed_write_removes_the_file_or_else_raises(outcome: object) -> None:
    """Revision 7 must not stay visible once the server responds to revision 8."""
    with (
        publishing(1, 7) as publisher,
        mock.patch.object(published_revision.files, "write_at", side_effect=[outcome] * 2),
    ):
        with mock.patch.object(Path, "unlink", side_effect=OSError), pytest.raises(StorageError):
            publisher.publish(1, 8)
        publisher.publish(1, 8)
        assert published() is None


@contextlib.asynccontextmanager
async def served(folder: Path) -> AsyncIterator[tuple[Server, AsyncClient]]:
    """Serve the folder on this event loop, so that a test can look between the server's steps."""
    server = Server(folder_config(folder), lambda _: None)
    await server.start()
    try:
        async with AsyncClient(folder, timeout=HANG_S) as client:
            yield server, client
    finally:
        await server.stop()


def before(cls: type, name: str, observe: Callable[[], object]) -> Any:
    """Patch a method, so that each call is preceded by one of `observe`."""
    method = getattr(cls, name)
    return mock.patch.object(cls, name, lambda *args: (observe(), method(*args))[1])


def with_bank(scenario: Callable[..., Any]) -> Callable[[Path], None]:
    """Run a scenario with a server, its client, and an up-to-date bank in which Ada has 1."""

    async def main(folder: Path) -> None:
        async with served(folder) as (server, client):
            bank = client.replicated("bank", Bank)
            await bank.call(Bank.deposit, "ada", 1)
            await bank.read(Bank.balance, "ada")
            await scenario(server, client, bank)

    def test(folder: Path) -> None:
        asyncio.run(main(folder))

    return test


async def requests_for_reads(bank: Any) -> int:
    """Read three times, and count the requests. A blocking client must foresee if none is due."""
    is_up_to_date = copy_of(bank).is_up_to_date()
    with spy(MachineLog, "read_head") as read_head:
        for _ in range(3):
            await bank.read(Bank.balance, "ada")
    assert is_up_to_date is not read_head.called
    return int(read_head.call_count)


@with_bank
async def test_only_a_doubt_costs_a_request(server: Server, client: Any, bank: Any) -> None:
    """A copy knows its own call. After a write to another key, it must ask once. Without a
    connection, with another store's file or without a file, it must ask for each of 3 reads."""
    await bank.call(Bank.deposit, "ada", 1)
    assert await requests_for_reads(bank) == 0
    revision = await client.put("unrelated", "")
    assert await requests_for_reads(bank) == 1
    with mock.patch.object(ClientCore, "is_connected", False):
        assert await requests_for_reads(bank) == 3
    with publishing(1, revision):
        assert await requests_for_reads(bank) == 3
    os.unlink(REVISION_FILE)
    assert await requests_for_reads(bank) == 3


@with_bank
async def test_a_write_just_after_a_response_is_not_taken_as_seen(
    server: Server, client: Any, bank: Any
) -> None:
    """The response says nothing about the second write, which could have changed the object."""
    catch_up = MachineFollower.catch_up

    async def catch_up_and_write(follower: MachineFollower) -> None:
        await catch_up(follower)
        await client.put("second", "")

    await client.put("first", "")
    with mock.patch.object(MachineFollower, "catch_up", catch_up_and_write):
        await bank.read(Bank.balance, "ada")
    assert await requests_for_reads(bank) == 1


@with_bank
async def test_a_read_lets_other_tasks_run(server: Server, client: Any, bank: Any) -> None:
    """Otherwise, a task that polls would starve the task whose call it is waiting for."""
    asyncio.get_running_loop().call_soon((has_run := asyncio.Event()).set)
    assert await requests_for_reads(bank) == 0
    assert has_run.is_set()


@with_bank
async def test_a_revision_is_published_before_it_is_revealed(
    server: Server, client: Any, bank: Any
) -> None:
    """`Proposals.applied` sends the responses, and `Watchers.notify` sends the changes."""
    machine, is_published = server.replicator.machine, set()

    def observe() -> None:
        is_published.add(published() == (machine.store_id, machine.revision))

    with before(Proposals, "applied", observe), before(Watchers, "notify", observe):
        await bank.call(Bank.deposit, "ada", 1)
    assert is_published == {True}


@with_bank
async def test_a_retired_folder_is_reported(server: Server, client: Any, bank: Any) -> None:
    """The object has not changed here, but programs may be changing it in its new store."""
    await retire(find_target(Path.cwd()).transport(), HANG_S)
    assert published() is None
    with pytest.raises(StoreRetired):
        await bank.read(Bank.balance, "ada")


def test_a_restarted_server_never_shows_an_old_revision(folder: Path) -> None:
    """The second server replays five calls, and accepts a write before any copy has connected.
    A copy that lags would take any of the earlier revisions for the latest."""
    seen = set()

    async def main() -> None:
        async with served(folder) as (_, client):
            bank = client.replicated("bank", Bank)
            for _ in range(5):
                await bank.call(Bank.deposit, "ada", 1)
            last = published()
        assert last is not None
        with before(Watchers, "notify", lambda: seen.add(published())):
            async with served(folder) as (_, client):
                revision = await client.put("later", "")
                assert seen == {None}
                assert published() is None
                await client.replicated("bank", Bank).read(Bank.balance, "ada")
                assert published() == (last.store_id, revision)

    asyncio.run(main())
