"""What commands may do with a store in PostgreSQL, and what they report."""

import asyncio
import contextlib
from collections.abc import Iterator
from typing import Any
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate.errors import UsageError
from quorate.store.api import limits
from quorate.store.api.errors import (
    IncompatibleVersion,
    Unavailable,
)
from quorate.store.api.store_format import FORMAT, RELEASE
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.postgres import (
    admin,
    log_reader,
    sql_table,
)
from quorate.store.transports.postgres.entries import Action, DatabaseEntry, encode_entry
from quorate.store.transports.postgres.log_reader import LogReader
from quorate.store.transports.postgres.table import (
    Append,
    TablesLocked,
)
from quorate.store.transports.postgres.url import PostgresUrl
from support.servers.postgres import role_url
from support.simulator import World, simulate
from support.waiting import HANG_S

MOVE = "UPDATE quorate.quorate_head SET slot = slot"
"""Makes the log look as it does after a restore."""


@pytest.fixture(scope="module")
def database(postgres_server: Any) -> Any:
    return postgres_server.create_role_database()


@pytest.fixture
def url(database: Any, monkeypatch: pytest.MonkeyPatch) -> Iterator[PostgresUrl]:
    """A new store, for a command that knows the next format."""
    url = PostgresUrl.parse(f"{role_url(database)}?failover_grace={HANG_S}")
    asyncio.run(admin.install_store(url, StateMachine()))
    for module in admin, log_reader, sql_table:
        monkeypatch.setattr(module, "FORMAT", FORMAT + 1)
    yield url
    database.sql("DELETE FROM quorate.quorate_head")


async def write_as(url: PostgresUrl, format: int) -> None:
    with contextlib.closing(await sql_table.open_table(url, False)) as table:
        entry = encode_entry(DatabaseEntry(Action.WRITES, RELEASE, format=format))
        assert await table.append(Append(entry, (await table.exchange(None)).head.epoch))


@pytest.mark.external
def test_an_existing_store_is_found_and_not_replaced(url: PostgresUrl) -> None:
    assert asyncio.run(admin.store_exists(url))
    assert not asyncio.run(admin.store_exists(replace(url, store="other")))
    with pytest.raises(UsageError):
        asyncio.run(admin.install_store(url, StateMachine()))
    assert asyncio.run(admin.load_store(url)).quota_bytes == limits.STORE_BYTES_MAX


@pytest.mark.external
def test_a_program_that_has_just_written_is_not_excluded(url: PostgresUrl) -> None:
    asyncio.run(write_as(url, FORMAT))
    with pytest.raises(IncompatibleVersion):
        asyncio.run(admin.exclude_older_programs(url, FORMAT + 1))


@pytest.mark.external
def test_the_format_rises_once_if_all_writers_know_it(url: PostgresUrl, database: Any) -> None:
    asyncio.run(write_as(url, FORMAT + 1))
    database.sql(MOVE)  # an epoch change names no format
    asyncio.run(admin.exclude_older_programs(url, FORMAT + 1))
    raised = database.sql("SELECT format, txid FROM quorate.quorate_head")
    assert raised[0][0] == FORMAT + 1
    asyncio.run(admin.exclude_older_programs(url, FORMAT + 1))
    assert database.sql("SELECT format, txid FROM quorate.quorate_head") == raised


@pytest.mark.external
def test_raising_the_format_does_not_hide_a_failover(url: PostgresUrl, database: Any) -> None:
    failover = mock.patch.object(LogReader, "catch_up", side_effect=lambda *_: database.sql(MOVE))
    with failover, pytest.raises(Unavailable):
        asyncio.run(admin.exclude_older_programs(url, FORMAT + 1))
    assert database.sql("SELECT format FROM quorate.quorate_head") == [(FORMAT,)]


@pytest.mark.parametrize(
    ("error", "pids", "reported"),
    [
        (Unavailable, [], Unavailable),
        (Unavailable, [7], admin.WritesBlocked),
        (TablesLocked, [], admin.WritesBlocked),
    ],
)
@simulate(seeds=1)
async def test_a_trial_write_is_blocked_only_if_it_has_waited_for_a_session(
    world: World, error: type[Exception], pids: list[int], reported: type[Exception]
) -> None:
    async def fail() -> None:
        await asyncio.sleep(2 * admin.OBSERVE_S)
        raise error("timed out")

    rows = [(pid, "ann", "psql", "idle") for pid in pids]
    table = mock.Mock(try_write=fail, query=mock.AsyncMock(return_value=rows))
    with (
        mock.patch.object(admin, "open_table", return_value=table),
        pytest.raises(Unavailable) as caught,
    ):
        await admin.try_write.__wrapped__(PostgresUrl(()))  # without a thread
    assert caught.type is reported
    assert [each.pid for each in getattr(caught.value, "sessions", ())] == pids
