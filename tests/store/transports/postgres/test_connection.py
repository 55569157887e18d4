"""A connection fails its request when the server is lost or silent, and leaves nothing behind."""

import asyncio
import contextlib
import select
import socket
from collections.abc import Iterator
from typing import Any
from unittest import mock

import psycopg
import pytest

from quorate import IncompatibleVersion, PermissionDenied, Unauthenticated, Unavailable
from quorate.store.transports.postgres import connection
from quorate.store.transports.postgres.abandoned_sessions import ServerSession
from quorate.store.transports.postgres.connection import SILENCE_S, VERSION_MIN, StatementFailed
from quorate.store.transports.postgres.flush_pace import EXTRA_SILENCE_S
from quorate.store.transports.postgres.table import ReadOnlyServer
from quorate.store.transports.postgres.url import PostgresUrl
from support.servers.ports import HOST
from support.servers.postgres import ROLE
from support.timers import count_timers
from support.waiting import HANG_S


@pytest.fixture
def url(postgres_server: Any) -> PostgresUrl:
    return PostgresUrl.parse(f"postgresql://postgres@{HOST}:{postgres_server.port}/postgres")


def duplicate_socket(opened: connection.PostgresConnection) -> socket.socket:
    return socket.socket(fileno=socket.dup(opened._pgconn.socket))


@pytest.mark.external
def test_a_request_fails_if_the_connection_is_lost_while_it_is_being_sent(url: PostgresUrl) -> None:
    async def main() -> None:
        with contextlib.closing(await connection.connect(url)) as opened:
            with duplicate_socket(opened) as same:
                same.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4_096)
                same.sendall(b"Q\0\0\0\x17SELECT pg_sleep(5)\0")  # so the server stops reading
                sending = asyncio.create_task(
                    opened.execute([("SELECT $1::bytea", [bytes(1 << 20)])])
                )
                await asyncio.sleep(0)
                same.shutdown(socket.SHUT_RDWR)
            asyncio.get_running_loop().set_exception_handler(lambda *_: sending.cancel())
            with pytest.raises(Unavailable):
                await asyncio.wait_for(sending, HANG_S)

    asyncio.run(main())


@pytest.mark.external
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


@pytest.mark.external
@pytest.mark.parametrize(
    ("sqlstate", "text", "is_denial"),
    [
        ("42501", "permission denied for function pg_is_in_recovery", True),
        ("42501", "permission denied for schema public", False),
        ("0A000", "pg_is_in_recovery is not supported", False),
        (None, "the connection was lost", False),
    ],
)
def test_only_a_revoked_function_turns_the_failed_check_of_a_server_into_a_denial(
    url: PostgresUrl, sqlstate: str | None, text: str, is_denial: bool
) -> None:
    error: Any = StatementFailed(text) if sqlstate else Unavailable(text)
    if sqlstate:
        error.sqlstate = sqlstate
    with (
        mock.patch.object(connection.PostgresConnection, "check_server", side_effect=error),
        pytest.raises(PermissionDenied if is_denial else Unavailable, match=text),
    ):
        asyncio.run(connection.connect(url))


class Scripted:
    """A connection on a mock of libpq, on an event loop whose clock only `wait` advances."""

    def __init__(self, loop: Any, client: socket.socket, server: socket.socket) -> None:
        self.loop = loop
        self.server = server
        self.abandoned = mock.Mock(sessions=[])
        self.libpq = mock.Mock(socket=client.fileno(), backend_pid=7, finish=client.close)
        self.libpq.consume_input.side_effect = lambda: client.recv(1)
        self.libpq.flush.return_value = 0
        self.libpq.notifies.return_value = None
        self._now = 0.0
        self._errors: list[object] = []
        loop.time = lambda: self._now
        loop.set_exception_handler(lambda _, error: self._errors.append(error))
        self.connection = loop.run_until_complete(self.open())
        self.connection.on_lost = self.on_lost = mock.Mock()

    async def open(self) -> connection.PostgresConnection:
        return connection.PostgresConnection(self.libpq, "db", self.abandoned)

    def wait(self, seconds: float = 0) -> None:
        self._now += seconds
        self.loop.run_until_complete(asyncio.sleep(0))
        assert not self._errors

    def start(self, call: Any = None) -> Any:
        task = self.loop.create_task(call or self.connection.execute("SELECT"))
        self.wait()
        return task

    def respond(self, *row: bytes, is_partial: bool = False) -> None:
        result = mock.Mock(ntuples=1, nfields=len(row), get_value=lambda _, at: row[at])
        self.libpq.is_busy.return_value = is_partial
        self.libpq.get_result.side_effect = [result, None] if row else [None]
        self.server.send(b"x")
        self.wait()


@pytest.fixture
def scripted() -> Iterator[Scripted]:
    client, server = socket.socketpair()
    with client, server, contextlib.closing(asyncio.SelectorEventLoop()) as loop:
        scripted = Scripted(loop, client, server)
        yield scripted
        scripted.connection.close()


def test_only_a_request_without_progress_is_abandoned(scripted: Scripted) -> None:
    scripted.start(scripted.connection.check_server(100 * SILENCE_S))
    scripted.wait(2 * SILENCE_S)
    scripted.respond(b"7", b"f", b"17", b"1", b"2")
    scripted.wait(2 * SILENCE_S)  # idle
    scripted.libpq.flush.return_value = 1
    request = scripted.start()
    scripted.wait(2 * SILENCE_S)  # sending
    scripted.libpq.flush.return_value = 0
    for _ in range(3):
        scripted.wait(0.9 * SILENCE_S)
        scripted.respond(is_partial=True)
    assert not request.done()
    scripted.wait(1.1 * SILENCE_S)
    assert isinstance(request.exception(), Unavailable)
    scripted.abandoned.add.assert_called_once()


@pytest.mark.parametrize(("extra_s", "limit_s"), [(0, 3), (EXTRA_SILENCE_S, 6)])
def test_a_commit_counts_as_an_outage_after_the_time_that_the_guarantees_state(
    scripted: Scripted, extra_s: float, limit_s: float
) -> None:
    """A connection gets the extra time if its earlier commits have been slow."""
    scripted.connection.extra_silence_s = extra_s
    request = scripted.start()
    scripted.wait(limit_s - 0.1)
    assert not request.done()
    scripted.wait(0.2)
    assert isinstance(request.exception(), Unavailable)


def test_silence_counts_from_the_start_of_the_request(scripted: Scripted) -> None:
    first = scripted.start()
    scripted.respond()
    assert first.result() == []
    scripted.wait(0.9 * SILENCE_S)
    second = scripted.start()
    scripted.wait(0.9 * SILENCE_S)
    scripted.respond()
    assert second.result() == []


@pytest.mark.parametrize("step", ["send_query", "flush", "consume_input", "close"])
def test_a_failure_ends_all_requests_and_frees_the_socket(scripted: Scripted, step: str) -> None:
    watched = len(scripted.loop._selector.get_map())
    error = psycopg.OperationalError("reset")
    scripted.libpq.flush.return_value = 1
    getattr(scripted.libpq, step).side_effect = [1, error] if step == "flush" else [error]
    request = scripted.start()
    if step == "consume_input":
        scripted.respond()
    if step == "close":
        scripted.connection.close()
    later = scripted.start()
    assert type(request.exception()) is type(later.exception()) is Unavailable
    assert len(scripted.loop._selector.get_map()) == watched - 1
    with pytest.raises(ConnectionError):
        scripted.server.send(b"x")
    scripted.wait(2 * SILENCE_S)
    scripted.abandoned.add.assert_not_called()  # the descriptor may be another socket's by now


def test_a_cancelled_request_may_still_get_a_response_or_fail(scripted: Scripted) -> None:
    for end in scripted.respond, scripted.connection.close:
        scripted.start().cancel()
        end()
        scripted.wait()


def test_closing_is_not_reported_as_a_loss(scripted: Scripted) -> None:
    scripted.connection.close()
    scripted.on_lost.assert_not_called()


def test_a_lack_of_descriptors_is_an_outage(scripted: Scripted) -> None:
    with mock.patch.object(socket, "dup", side_effect=OSError("too many open files")):
        assert isinstance(scripted.start(scripted.open()).exception(), Unavailable)


@pytest.mark.parametrize(
    ("pid", "is_read_only", "version", "error"),
    [
        (b"7", b"f", VERSION_MIN, type(None)),
        (b"8", b"f", VERSION_MIN, type(None)),
        (b"7", b"t", VERSION_MIN, ReadOnlyServer),
        (b"7", b"f", VERSION_MIN - 1, IncompatibleVersion),
    ],
)
def test_a_pooler_a_standby_and_an_old_server_are_recognized(
    scripted: Scripted, pid: bytes, is_read_only: bytes, version: int, error: type
) -> None:
    check = scripted.start(scripted.connection.check_server(1))
    scripted.respond(pid, is_read_only, b"%d" % version, b"1", b"2")
    assert type(check.exception()) is error
    assert scripted.connection.is_pooled == (pid == b"8")


@pytest.mark.parametrize(("pid", "session"), [(b"7", ServerSession(7, 1, 2)), (b"8", None)])
def test_an_abandoned_session_is_identified_unless_it_belongs_to_a_pooler(
    scripted: Scripted, pid: bytes, session: ServerSession | None
) -> None:
    scripted.start(scripted.connection.check_server(1))
    scripted.respond(pid, b"f", b"17", b"1", b"2")
    request = scripted.start()
    scripted.wait(2 * SILENCE_S)
    assert isinstance(request.exception(), Unavailable)
    scripted.abandoned.add.assert_called_once_with(mock.ANY, session)


def test_only_the_abandoned_sessions_that_this_server_may_have_still_count(
    scripted: Scripted,
) -> None:
    listed, ended, hidden = (ServerSession(pid, 1, 1) for pid in range(3))
    scripted.abandoned.sessions = [ServerSession(0, 0.5, 1), listed, ended, hidden]
    responses = [("7", "f", "17", "1", "2")], [(None,)], [], connection.StatementFailed("denied")
    with mock.patch.object(scripted.connection, "query", side_effect=responses):
        scripted.start(scripted.connection.check_server(1)).result()
    scripted.abandoned.keep_only.assert_called_once_with([listed, hidden])


@pytest.mark.parametrize(
    ("source", "error"), [(b"SyncRepWaitForLSN", Unavailable), (b"exec_stmt_raise", type(None))]
)
def test_of_all_notices_only_a_cancelled_wait_for_the_standby_fails_a_request(
    scripted: Scripted, source: bytes, error: type
) -> None:
    request = scripted.start()
    scripted.libpq.notice_handler(mock.Mock(error_field=lambda _: source))
    scripted.respond()
    assert type(request.exception()) is error


@pytest.mark.external
def test_a_connection_to_a_read_only_server_is_closed(
    url: PostgresUrl, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def main() -> None:
        watched = asyncio.get_running_loop()._selector.get_map()
        before = len(watched)
        with pytest.raises(ReadOnlyServer):
            await connection.connect(url)
        assert len(watched) == before

    monkeypatch.setenv("PGOPTIONS", "-c default_transaction_read_only=on")
    asyncio.run(main())


@pytest.mark.external
def test_an_error_tells_how_many_statements_have_succeeded(url: PostgresUrl) -> None:
    async def main() -> None:
        with contextlib.closing(await connection.connect(url)) as opened:
            assert await opened.query("SELECT 1, NULL") == [("1", None)]
            with pytest.raises(connection.StatementFailed) as caught:
                await opened.execute("BEGIN; COMMIT; SELECT 1 / 0; SELECT 1")
            assert (caught.value.completed, caught.value.sqlstate) == (2, "22012")

    asyncio.run(main())


@pytest.mark.external
@pytest.mark.parametrize("is_probe_due", [False, True])
def test_only_a_probe_logs_in_and_no_session_is_kept_while_too_many_are_abandoned(
    url: PostgresUrl, is_probe_due: bool
) -> None:
    abandoned = mock.Mock(sessions=[], admit_login=lambda: is_probe_due, is_full=lambda: True)
    with pytest.raises(Unavailable, match="pg_stat_activity"):
        asyncio.run(connection._connect_to("db", dict(url.parameters), HANG_S, HANG_S, abandoned))
    assert abandoned.keep_only.called == is_probe_due


def test_a_closed_port_and_an_invalid_host_name_are_outages() -> None:
    for host in f"{HOST}:1", "no..name":
        with pytest.raises(Unavailable):
            asyncio.run(connection.connect(PostgresUrl.parse(f"postgresql://{host}/shop")))


def ports_tried(ports: tuple[int, int], *outcomes: object) -> list[int]:
    url = PostgresUrl.parse(f"postgresql://{HOST}:{ports[0]},{HOST}:{ports[1]}/shop")
    with mock.patch.object(connection, "_connect_to", side_effect=outcomes) as connect_to:
        asyncio.run(connection.connect(url))
    return [int(call.args[1]["port"]) for call in connect_to.call_args_list]


def test_the_server_that_has_last_worked_is_tried_first() -> None:
    with mock.patch.dict(connection._latest_good):
        assert ports_tried((1, 2), Unavailable("down"), None) == [1, 2]
        assert ports_tried((1, 2), None) == [2]


def test_a_rejected_login_is_final_unless_another_server_is_down() -> None:
    errors = Unavailable("down"), Unauthenticated("wrong password")
    for outcomes in errors, errors[::-1]:
        with pytest.raises(Unauthenticated):
            ports_tried((1, 1), *outcomes)
        with pytest.raises(Unavailable):
            ports_tried((1, 2), *outcomes)


@pytest.mark.external
def test_a_rejected_login_is_no_abandoned_session(postgres_server: Any) -> None:
    url = PostgresUrl.parse(f"postgresql://{ROLE}:wrong@{HOST}:{postgres_server.port}/postgres")
    with mock.patch.object(connection.AbandonedSessions, "add") as add:
        with pytest.raises(Unauthenticated):
            asyncio.run(connection.connect(url))
        add.assert_not_called()


@pytest.mark.external
def test_a_login_that_times_out_is_closed(url: PostgresUrl) -> None:
    timing_out = mock.patch.object(connection, "_poll", side_effect=TimeoutError)
    with timing_out as poll, pytest.raises(Unavailable):
        asyncio.run(connection.connect(url))
    assert poll.call_args.args[0].pgconn_ptr is None


def test_all_requests_share_one_timer(scripted: Scripted) -> None:
    for _ in range(3):
        scripted.start()
        scripted.respond()
    assert count_timers(scripted.connection, scripted.loop) == 1
