"""A connection fails its request when the server is lost or silent, and leaves nothing behind."""

from __future__ import annotations

import asyncio
import contextlib
import select
import socket
from typing import Any

import pytest

from quorate import Unavailable
from quorate.service.client.postgres import connection
from quorate.service.postgres_url import PostgresUrl
from support.servers.ports import HOST
from support.waiting import HANG_S


@pytest.fixture
def url(postgres_server: Any) -> PostgresUrl:
    return PostgresUrl.parse(f"postgresql://postgres@{HOST}:{postgres_server.port}/postgres")


def duplicate_socket(opened: connection.PostgresConnection) -> socket.socket:
    return socket.socket(fileno=socket.dup(opened._pgconn.socket))


def test_a_request_fails_if_the_connection_is_lost_while_it_is_being_sent(url: PostgresUrl) -> None:
    async def main() -> None:
        with contextlib.closing(await connection.connect(url)) as opened:
            with duplicate_socket(opened) as same:
                same.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4_096)
                same.sendall(b"Q\0\0\0\x17SELECT pg_sleep(5)\0")  # so the server stops reading
                sending = asyncio.create_task(opened.execute("SELECT $1::bytea", bytes(1 << 20)))
                await asyncio.sleep(0)
                same.shutdown(socket.SHUT_RDWR)
            asyncio.get_running_loop().set_exception_handler(lambda *_: sending.cancel())
            with pytest.raises(Unavailable):
                await asyncio.wait_for(sending, HANG_S)

    asyncio.run(main())


def test_a_lost_socket_that_a_child_has_inherited_does_not_keep_the_loop_busy(
    url: PostgresUrl,
) -> None:
    async def main() -> None:
        opened = await connection.connect(url)
        lost = asyncio.Event()
        opened.on_lost = lost.set
        with duplicate_socket(opened) as inherited:
            inherited.shutdown(socket.SHUT_RDWR)
            await asyncio.wait_for(lost.wait(), HANG_S)
            ready = select.poll()
            ready.register(asyncio.get_running_loop()._selector, select.POLLIN)
            assert not ready.poll(0)

    asyncio.run(main())
