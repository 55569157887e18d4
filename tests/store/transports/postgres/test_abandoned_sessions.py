"""A process counts the silent sessions that it has left, until the server ends them."""

import asyncio
import contextlib
import socket
import struct
from collections.abc import Iterator
from unittest import mock

import pytest

from quorate import Unavailable
from quorate._util import clock
from quorate.store.transports.postgres import abandoned_sessions, connection
from quorate.store.transports.postgres.abandoned_sessions import (
    FORGET_S,
    AbandonedSessions,
    ServerSession,
)
from quorate.store.transports.postgres.url import PostgresUrl
from support.servers.ports import HOST
from support.waiting import HANG_S, wait_until

ASKS_FOR_A_PASSWORD = struct.pack(">cii", b"R", 8, 3)
ACCEPTS_THE_ROLE = struct.pack(">cii", b"R", 8, 0)


@pytest.fixture(autouse=True)
def _one_session(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(abandoned_sessions, "SESSIONS_MAX", 1)


@pytest.fixture
def left() -> Iterator[tuple[AbandonedSessions, socket.socket]]:
    """One session that the client has left, and the server's end of it."""
    sessions = AbandonedSessions()
    client, server = socket.socketpair()
    with client:
        sessions.add(client.fileno())
    with server:
        yield sessions, server


def test_a_session_counts_until_the_server_closes_it(
    left: tuple[AbandonedSessions, socket.socket],
) -> None:
    sessions, server = left
    server.settimeout(HANG_S)
    assert server.recv(1) == b""  # so a server that waits for the rest of a request stops waiting
    server.sendall(b"the late response")
    assert sessions.is_full()
    server.close()
    wait_until(lambda: not sessions.is_full())


def test_a_session_that_a_proxy_keeps_open_is_forgotten(
    left: tuple[AbandonedSessions, socket.socket],
) -> None:
    sessions, _ = left
    with mock.patch.object(clock, "now", return_value=clock.now() + FORGET_S + 1):
        assert not sessions.is_full()


@pytest.mark.parametrize("response", [b"", ASKS_FOR_A_PASSWORD, ACCEPTS_THE_ROLE])
def test_a_login_that_hangs_counts_only_if_a_server_has_responded(response: bytes) -> None:
    sessions = AbandonedSessions()
    timeouts: list[asyncio.Timeout] = []

    def timeout(_: float) -> asyncio.Timeout:
        timeouts.append(asyncio.timeout(HANG_S))
        return timeouts[-1]

    async def main() -> None:
        writers: list[asyncio.StreamWriter] = []

        async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            writers.append(writer)
            await reader.read(1 << 16)
            writer.write(response)
            for _ in range(100):  # the client reads it
                await asyncio.sleep(0)
            timeouts[0].reschedule(0)

        async with await asyncio.start_server(serve, HOST, 0) as server:
            port = server.sockets[0].getsockname()[1]
            url = f"postgresql://ann:secret@{HOST}:{port}/shop?sslmode=disable&gssencmode=disable"
            parameters = dict(PostgresUrl.parse(url).parameters)
            with pytest.raises(Unavailable, match="did not respond"):
                await connection._connect_to("db", parameters, 1, 1, sessions)
            with contextlib.closing(writers[0]):
                assert sessions.is_full() == bool(response)

    with mock.patch.object(connection, "lenient_timeout", timeout):
        asyncio.run(main())
    wait_until(lambda: not sessions.is_full())


def test_probes_that_hang_become_rarer_and_then_stop(
    left: tuple[AbandonedSessions, socket.socket],
) -> None:
    sessions, _ = left
    began_at = int(clock.now())
    probed_at = []
    with contextlib.ExitStack() as stack, mock.patch.object(clock, "now") as now:
        for second in range(200):
            now.return_value = began_at + second
            if sessions.admit_login():
                probed_at.append(second)
                client, _ = map(stack.enter_context, socket.socketpair())
                sessions.add(client.fileno())
        sessions.keep_only([])
        assert not sessions.is_full()
    assert probed_at == [0, 11, 72]


def test_after_a_login_only_the_sessions_that_the_server_has_listed_count() -> None:
    sessions = AbandonedSessions()
    listed, ended = ServerSession(1, 0, 0), ServerSession(2, 0, 0)
    with contextlib.ExitStack() as stack:
        for session in listed, None, ended:
            client, _ = map(stack.enter_context, socket.socketpair())
            sessions.add(client.fileno(), session)
        assert sessions.sessions == [listed, ended]
        sessions.keep_only([listed])
        assert (sessions.sessions, sessions.is_full()) == ([listed], True)
        sessions.keep_only([])


def test_the_socket_of_a_forgotten_session_is_closed(
    left: tuple[AbandonedSessions, socket.socket],
) -> None:
    sessions, _ = left
    (kept,) = sessions._sockets
    with kept:
        sessions.keep_only([])
        assert kept.fileno() == -1
