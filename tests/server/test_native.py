"""Client connections: invalid frames, and limits on what clients may cost."""

import asyncio
import socket
from typing import Any
from unittest import mock

import msgspec
import pytest

from quorate.server import connection_limits, native
from quorate.server.auth import Principal
from quorate.server.connection_limits import Connections
from quorate.server.native import NativeConnection
from quorate.store.api import framing, limits, messages
from quorate.store.api.auth_tokens import hash_token
from quorate.store.api.errors import Code
from quorate.store.api.messages import MemberAction
from quorate.store.api.store_format import RELEASE
from quorate.store.replication.operator_events import OperatorEvents
from support.simulator import World, simulate


def fake_handler() -> Any:
    handler = mock.Mock(cluster="c", node="n1", leads=True)
    handler.leader_address.return_value = ""
    handler.greeting.return_value = messages.Hello(cluster="c", node="n1", leads=True)
    return handler


NOT_UTF_8 = framing.encode(messages.Reconfigure(MemberAction.LEAD, "n2")).replace(
    b"n2", b"\xff\xff"
)
TOO_DEEP = b"\0\0\x27\x13\x92\xa1p" + b"\x91" * 9999 + b"\x90"  # a ping, and more
NO_TAG = framing.encode(["w", 1, 1, 1, 0, [[]]])


@pytest.mark.parametrize(
    "frame",
    [b"\0\0\0\1\xc1", b"\xff\xff\xff\xff", NOT_UTF_8, TOO_DEEP, NO_TAG],
    ids=["not msgpack", "too long", "not UTF-8", "too deep", "a command without a tag"],
)
def test_an_invalid_request_ends_the_connection_with_the_reason(frame: bytes) -> None:
    transport = mock.Mock(get_extra_info=lambda _: None)
    connection = NativeConnection(fake_handler(), Connections(10, 256 << 20, OperatorEvents()))
    connection.connection_made(transport)
    connection.data_received(frame)
    (body,) = framing.FrameReader().feed(transport.write.call_args.args[0])
    response = msgspec.msgpack.decode(body, type=messages.ErrorResponse)
    assert (response.kind, response.code) == (messages.RequestKind.FRAME, Code.INVALID_ARGUMENT)
    transport.close.assert_called_once()


def test_the_client_that_uses_most_memory_is_disconnected_when_memory_is_short(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("quorate.server.connection_limits.MEMORY_CHECK_BYTES", 1)
    connections = Connections(10, 10_000, OperatorEvents())
    transports = []
    for sent, unread in ((100, 0), (5_000, 0), (100, 5_500)):
        transport = mock.Mock()
        transport.get_write_buffer_size.return_value = unread
        transport.get_extra_info.return_value = None
        transports.append(transport)
        connection = NativeConnection(fake_handler(), connections)
        connection.connection_made(transport)
        connection.data_received(framing.encode(messages.Hello()))
        connection.data_received((1 << 20).to_bytes(4) + bytes(sent))  # a part of a request
    assert [each.abort.called for each in transports] == [False, False, True]


@simulate(seeds=1)
async def test_a_partial_frame_is_acknowledged_only_after_a_login_and_not_each_time(
    world: World,
) -> None:
    """A stranger could otherwise make the replica send a message for each byte that it sends."""
    transport = mock.Mock(get_extra_info=lambda _: None, get_write_buffer_size=lambda: 0)
    connection = NativeConnection(fake_handler(), Connections(10, 256 << 20, OperatorEvents()))
    connection.connection_made(transport)
    with mock.patch.object(connection, "send") as send:
        connection.partial_record_received()
        assert not send.called

        connection.data_received(framing.encode(messages.Hello()))
        send.reset_mock()
        for part in (1 << 20).to_bytes(4), b"a", b"b":
            connection.data_received(part)
        send.assert_called_once_with(messages.Receiving())


def test_no_responses_are_encoded_for_a_client_that_was_disconnected() -> None:
    """A thousand short writes in one entry of the log may each repeat a result of megabytes."""
    transport = mock.Mock()
    connection = NativeConnection(fake_handler(), Connections(10, 256 << 20, OperatorEvents()))
    connection.connection_made(transport)
    connection.abort()
    connection.send(messages.Pong())
    transport.write.assert_called_once()  # the greeting


def test_a_client_that_reads_nothing_can_still_be_disconnected() -> None:
    """Otherwise, its file descriptor would stay in use without being counted."""

    async def main() -> None:
        handler = fake_handler()
        handler.cluster = "x" * (8 << 20)  # a greeting that no socket's buffer holds
        connections = Connections(1, 256 << 20, OperatorEvents())
        loop = asyncio.get_running_loop()
        server = await loop.create_server(
            lambda: NativeConnection(handler, connections), "127.0.0.1", 0
        )
        async with server:
            with socket.create_connection(server.sockets[0].getsockname()):
                while not connections:
                    await asyncio.sleep(0)
                connections.add(mock.Mock())
                async with asyncio.timeout(60):
                    while not handler.disconnected.called:
                        await asyncio.sleep(0)

    asyncio.run(main())


class Port:
    """A client port on which only the token "valid" is known."""

    def __init__(self, limit: int) -> None:
        self.handler = fake_handler()
        self.handler.knows = lambda principal: principal.token_hash == hash_token("valid")
        self.connections = Connections(limit, 10_000, mock.Mock())

    def connect(self, token: str, more: bytes = b"", host: str = "10.0.0.1") -> Any:
        """Connect, greet, send `more`, and return the transport."""
        connection = NativeConnection(self.handler, self.connections)
        transport = self.accept(connection, host)
        connection.data_received(framing.encode(messages.Hello(token=token)))
        connection.data_received(more)
        return transport

    def accept(self, connection: NativeConnection, host: str = "10.0.0.1") -> Any:
        """Give a connection its transport, and return that."""
        transport = mock.Mock()
        transport.get_extra_info = {"peername": (host, 1), "socket": mock.Mock()}.get
        transport.get_write_buffer_size.return_value = 0
        transport.is_closing.return_value = False
        connection.connection_made(transport)
        return transport


def test_unauthenticated_connections_are_evicted_from_the_busiest_host() -> None:
    port = Port(limit=32)
    clients = [port.connect("valid") for _ in range(29)]
    elsewhere = port.connect("", host="10.0.0.2")
    flood = [port.connect("wrong") for _ in range(100)]
    assert not any(each.abort.called for each in (*clients, elsewhere))
    assert [each.abort.called for each in flood] == [True] * 98 + [False] * 2
    assert not port.connect("valid").abort.called
    assert [each.abort.called for each in clients] == [True] + [False] * 28


def test_a_user_with_many_connections_displaces_only_its_own() -> None:
    port = Port(limit=32)
    port.handler.knows = lambda _: True
    idle = port.connect("holder")
    flood = [port.connect("greedy") for _ in range(40)]
    assert not idle.abort.called
    assert [each.abort.called for each in flood] == [True] * 12 + [False] * 28


def test_unauthenticated_connections_have_their_own_share_of_memory(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr("quorate.server.connection_limits.UNAUTHENTICATED_BYTES_MAX", 3_000)
    monkeypatch.setattr("quorate.server.connection_limits.MEMORY_CHECK_BYTES", 1)
    port = Port(limit=100)
    head = (1 << 20).to_bytes(4)
    client = port.connect("valid", head + bytes(9_000))
    hello = framing.encode(messages.Hello(token="x" * 2_000))
    flood = [port.connect("", hello[:1_000]) for _ in range(20)]
    assert not client.abort.called
    assert sum(not each.abort.called for each in flood) == 3 + 1  # checked before each read


def test_a_connection_is_relayed_only_once() -> None:
    port = Port(limit=10)
    port.handler.leader_address.return_value = "n2:7001"
    with mock.patch.object(port.connections, "start_relay") as start_relay:
        port.connect("", framing.encode(messages.Hello(relay=True)) * 3)
    start_relay.assert_called_once()


@pytest.mark.parametrize(
    ("release", "is_folder", "makes_way"),
    [((99,), True, True), (RELEASE, True, False), ((0,), True, False), ((99,), False, False)],
)
def test_only_a_folders_server_makes_way_and_only_for_a_newer_release(
    release: tuple[int, ...], is_folder: bool, makes_way: bool
) -> None:
    port = Port(limit=10)
    make_way = mock.Mock()
    callback = make_way if is_folder else None
    connection = NativeConnection(port.handler, port.connections, make_way=callback)
    transport = port.accept(connection)
    # A client tries to replace a server whose greeting names an older release.
    (greeting,) = framing.FrameReader().feed(transport.write.call_args.args[0])
    announced = msgspec.msgpack.decode(greeting, type=messages.Hello).release
    assert announced == (RELEASE if is_folder else ())
    connection.data_received(framing.encode(messages.Hello(release=release)))
    assert (make_way.called, transport.close.called) == (makes_way, not makes_way)


MANY = limits.OPERATIONS_MAX + 1


@pytest.mark.parametrize(
    "body",
    [["w", 1, 1, 1, 0, [0] * MANY], ["?", "no id"]],
    ids=["a placeholder would be large", "unknown tag"],
)
def test_an_invalid_request_before_the_login_ends_the_connection(body: list[Any]) -> None:
    port = Port(limit=10)
    transport = port.connect("wrong", framing.encode(body))
    transport.close.assert_called_once()
    port.handler.deny_unauthenticated.assert_not_called()


def test_an_unknown_request_before_the_login_is_denied_like_any_other() -> None:
    port = Port(limit=10)
    transport = port.connect("wrong", framing.encode(["later", 7, b"more"]))
    transport.close.assert_not_called()
    assert port.handler.deny_unauthenticated.call_args.args[1] == messages.UnknownRequest(7)


@pytest.mark.parametrize("step", [1, 1_000])
def test_a_login_may_arrive_in_pieces_or_together_with_requests(step: int) -> None:
    port = Port(limit=10)
    transport = port.accept(connection := NativeConnection(port.handler, port.connections))
    sent = [messages.Hello(token="valid"), messages.Status(), messages.Unwatch(1)]
    data = b"".join(map(framing.encode, sent))
    for at in range(0, len(data), step):
        connection.data_received(data[at : at + step])
    connection.data_received(b"")
    assert [call.args[1] for call in port.handler.handle.call_args_list] == sent[1:]
    assert connection.meter.is_authenticated  # it no longer shares the time of failed logins
    transport.close.assert_not_called()


def test_input_protects_a_client_from_eviction() -> None:
    port = Port(limit=3)
    busy = port.accept(connection := NativeConnection(port.handler, port.connections))
    connection.data_received(framing.encode(messages.Hello(token="valid")))
    idle = port.connect("valid")
    connection.data_received(framing.encode(messages.Ping()))
    port.connect("valid")
    assert (busy.abort.called, idle.abort.called) == (False, True)


@simulate(seeds=1)
async def test_a_tls_handshake_has_a_timeout(world: World) -> None:
    port, tls = Port(limit=10), mock.Mock()
    transports = []
    for _ in range(2):
        connection = NativeConnection(port.handler, port.connections)
        connection.secured(tls)
        transports.append(port.accept(connection))
    _, on_secured, _ = tls.secure_client.call_args.args
    on_secured()
    await asyncio.sleep(connection_limits.HANDSHAKE_S + 1)
    assert [each.abort.called for each in transports] == [True, False]


@pytest.mark.parametrize(
    ("is_replica", "secret", "expected"),
    [
        (True, "right", Principal(common_name="root", address="10.0.0.9")),
        (True, "wrong", Principal(address="10.0.0.1")),
        (False, "right", Principal(address="10.0.0.1")),
    ],
)
def test_only_a_replica_with_the_secret_can_act_for_a_client(
    is_replica: bool, secret: str, expected: Principal
) -> None:
    async def main() -> None:
        port = Port(limit=10)
        port.handler.forwarded = lambda it, host: Principal.from_forwarded(it, "right", host)
        connection = NativeConnection(port.handler, port.connections)
        connection.secured(mock.Mock(is_replica=lambda _: is_replica))
        transport = port.accept(connection)
        identity = Principal(common_name="root").to_forwarded(secret)
        hello = messages.Hello(forwarded_identity=identity, forwarded_address="10.0.0.9")
        connection.data_received(framing.encode(hello))
        port.handler.connected.assert_called_once_with(expected, connection)
        other = port.connect("valid")
        port.connections.abort_forwarded()
        assert (transport.abort.called, other.abort.called) == (True, False)

    asyncio.run(main())


@pytest.mark.parametrize("is_proved", [True, False])
def test_under_pbft_only_a_signature_logs_in(is_proved: bool) -> None:
    port = Port(limit=10)
    keys = mock.Mock(greeting=lambda hello, _: hello)
    port.accept(connection := NativeConnection(port.handler, port.connections, keys))
    identity = Principal(common_name="root").to_forwarded("secret")
    hello = messages.Hello(
        token="valid", token_hash="hash", proof=b"proof", forwarded_identity=identity
    )
    with mock.patch.object(native, "is_valid_login", return_value=is_proved):
        connection.data_received(framing.encode(hello))
    expected = Principal("hash" if is_proved else "", address="10.0.0.1")
    port.handler.connected.assert_called_once_with(expected, connection)


def test_a_long_list_of_numbers_is_rejected_without_being_decoded() -> None:
    port = Port(limit=10)
    numbers = [0] * max(native.UNSCANNED_BYTES_MAX, limits.ELEMENTS_MAX + 1)
    with mock.patch.object(native, "_decoder", wraps=native._decoder) as decoder:
        transport = port.connect("valid", framing.encode(["q", 1, numbers]))
    assert decoder.decode.call_count == 1  # the greeting
    transport.close.assert_not_called()


def test_members_are_announced_only_after_the_greeting_and_never_into_a_relay() -> None:
    handler = fake_handler()
    handler.leader_address.return_value = "n2:7001"
    connection = NativeConnection(handler, mock.Mock())
    with mock.patch.object(connection, "send") as send:
        connection.announce(messages.Hello())
        assert send.call_count == 0
        connection.connection_made(mock.Mock())
        connection.announce(messages.Hello())
        assert send.call_count == 2
        connection._on_hello(messages.Hello(relay=True))
        connection.announce(messages.Hello())
        assert send.call_count == 2
