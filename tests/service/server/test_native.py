"""Client connections: invalid frames, and limits on what clients may cost."""

from __future__ import annotations

import asyncio
import socket
from typing import Any
from unittest import mock

import pytest

from quorate.service.api import messages
from quorate.service.api.messages import MemberAction
from quorate.service.replication.event_log import EventLog
from quorate.service.server import native
from quorate.service.server.native import Connection, Connections


def fake_handler() -> Any:
    handler = mock.Mock(cluster="c", node="n1", leads=True)
    handler.leader_address.return_value = ""
    return handler


NOT_UTF_8 = messages.encode(messages.Reconfigure(MemberAction.LEAD, "n2")).replace(
    b"n2", b"\xff\xff"
)
TOO_DEEP = b"\0\0\x27\x13\x92\xa1p" + b"\x91" * 9999 + b"\x90"  # a ping, and more
# A command that some replica cannot read must not get into the log: none would start again.
DEEP = b"\0\0\0\x0a\x97\xa1w\1\1\1\0\x90\x91\x90"  # a write, and more


@pytest.mark.parametrize(
    "frame",
    [b"\0\0\0\1\xc1", b"\xff\xff\xff\xff", NOT_UTF_8, TOO_DEEP, DEEP],
    ids=["not msgpack", "too long", "not UTF-8", "too deep", "unknown fields"],
)
def test_an_invalid_request_ends_the_connection_with_the_reason(frame: bytes) -> None:
    transport = mock.Mock()
    connection = Connection(fake_handler(), Connections(10, 256 << 20, EventLog()))
    connection.connection_made(transport)
    connection.data_received(frame)
    (answer,) = messages.FrameReader().feed(transport.write.call_args.args[0])
    assert b"bad frame: " in answer
    transport.close.assert_called_once()


def test_the_client_that_uses_most_memory_is_disconnected_when_memory_is_short(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(native, "MEMORY_CHECK_BYTES", 1)
    connections = Connections(10, 10_000, EventLog())
    transports = []
    for sent, unread in ((100, 0), (5_000, 0), (100, 5_500)):
        transport = mock.Mock()
        transport.get_write_buffer_size.return_value = unread
        transports.append(transport)
        connection = Connection(fake_handler(), connections)
        connection.connection_made(transport)
        connection.data_received((1 << 20).to_bytes(4) + bytes(sent))  # a part of a request
    assert [each.abort.called for each in transports] == [False, False, True]


def test_no_answers_are_encoded_for_a_client_that_was_disconnected() -> None:
    """A thousand short writes in one entry of the log may each repeat a result of megabytes."""
    transport = mock.Mock()
    connection = Connection(fake_handler(), Connections(10, 256 << 20, EventLog()))
    connection.connection_made(transport)
    connection.abort()
    connection.send(messages.Pong())
    transport.write.assert_called_once()  # the greeting


def test_a_client_that_reads_nothing_can_still_be_disconnected() -> None:
    """Otherwise, its file descriptor would stay in use without being counted."""

    async def main() -> None:
        handler = fake_handler()
        handler.cluster = "x" * (8 << 20)  # a greeting that no socket's buffer holds
        connections = Connections(1, 256 << 20, EventLog())
        loop = asyncio.get_running_loop()
        server = await loop.create_server(lambda: Connection(handler, connections), "127.0.0.1", 0)
        async with server:
            with socket.create_connection(server.sockets[0].getsockname()):
                while not connections:
                    await asyncio.sleep(0)
                connections.add(mock.Mock())
                async with asyncio.timeout(60):
                    while not handler.disconnected.called:
                        await asyncio.sleep(0)

    asyncio.run(main())
