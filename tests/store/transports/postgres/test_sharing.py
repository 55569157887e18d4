"""The clients of a process share one follower, which stops after the last of them."""

import asyncio
from typing import Any
from unittest import mock

import pytest

from quorate.store.api import messages
from quorate.store.transports.postgres import (
    sharing,
)
from quorate.store.transports.postgres.url import PostgresUrl
from support.store.transports.postgres.model import LocalTable
from support.waiting import HANG_S, wait_until

URL = PostgresUrl.parse("postgresql://shared/shop")


@pytest.fixture
def table(monkeypatch: pytest.MonkeyPatch) -> LocalTable:
    table = LocalTable()
    monkeypatch.setattr(sharing, "open_table_to_follow", mock.AsyncMock(return_value=table))
    monkeypatch.setattr(sharing, "STOP_S", 2 * HANG_S)
    monkeypatch.setattr(sharing, "_registries", type(sharing._registries)())
    return table


def release(host: sharing.FollowerThread, user: object) -> None:
    host.release(user)
    asyncio.run(asyncio.wait_for(host.wait_if_stopping(), HANG_S))


def test_the_last_user_waits_for_the_queued_writes(table: Any) -> None:
    host = sharing.acquire(URL, "first")
    assert sharing.acquire(URL, "last") is host
    release(host, "first")
    client = mock.Mock()
    host.call_soon(host.follower.attach, client)
    wait_until(lambda: client.admit.called)
    table.before = lambda _: asyncio.sleep(0.05)
    host.call_soon(
        host.follower.submit, client, messages.Write(1, 1, 1, 0, [messages.OpenSession()]), 1
    )
    release(host, "last")
    assert (table.tables.head.slot, table.requests[-1]) == (1, "close")
    assert host._loop.is_closed()

    successor = sharing.acquire(URL, "next")
    assert successor.follower.reader.copy is None
    release(host, "last")
    assert sharing.acquire(URL, "next") is successor
    release(successor, "next")


def test_nobody_waits_for_a_follower_that_is_still_connecting(table: LocalTable) -> None:
    table.before = lambda _: asyncio.Event().wait()
    host = sharing.acquire(URL, "user")
    host.call_soon(host.follower.attach, mock.Mock())
    wait_until(lambda: table.requests)
    release(host, "user")


def test_a_child_records_no_changes_for_the_watches_of_its_parent() -> None:
    parent = mock.Mock()
    with mock.patch.dict(sharing._latest, {URL: parent}):
        sharing._inherited_copy(URL).machine.keyspace.history.stop_recording.assert_called_once()
