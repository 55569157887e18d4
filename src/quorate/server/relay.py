"""Relays connections to the leader, for clients that cannot reach it.

The bytes are forwarded unchanged, so the client's TLS session and credentials end at the leader.
The relaying replica can neither read them nor impersonate the client.
"""

import asyncio
from collections.abc import Callable
from typing import Any, cast

from quorate._util.net import connect_tcp
from quorate._util.tls import TlsLayer
from quorate.store.api import framing, messages
from quorate.store.config.addresses import Address


class _Forwarder(asyncio.Protocol):
    """One side of a relay. Writes what it receives to the other side, with backpressure."""

    def __init__(
        self,
        other: asyncio.Transport,
        on_lost: Callable[[Any], object],
        on_data: Callable[[int, int], object] = lambda *_: None,
    ) -> None:
        self._other = other
        self._on_lost = on_lost
        self._on_data = on_data

    def data_received(self, data: bytes) -> None:
        self._other.write(data)
        self._on_data(len(data), self._other.get_write_buffer_size())

    def pause_writing(self) -> None:
        self._other.pause_reading()

    def resume_writing(self) -> None:
        self._other.resume_reading()

    def connection_lost(self, error: Exception | None) -> None:
        self._other.close()
        self._on_lost(error)


class _Upstream(_Forwarder):
    """The connection to the leader. Once it is made, the client is told to start its handshake."""

    def __init__(
        self,
        client: asyncio.Transport,
        on_lost: Callable[[Any], object],
        on_client_data: Callable[[int, int], object],
    ) -> None:
        super().__init__(client, on_lost)
        self._on_client_data = on_client_data

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        client = self._other
        if client.is_closing():
            transport.close()
            return
        # Start forwarding before the client is told. On a busy host, the client's response can
        # arrive before the next iteration of this event loop. The replica's own protocol would then
        # read a TLS handshake that is meant for the leader, and disconnect the client.
        upstream = cast("asyncio.Transport", transport)
        on_lost = client.get_protocol().connection_lost
        client.set_protocol(_Forwarder(upstream, on_lost, self._on_client_data))
        client.write(framing.encode(messages.Hello(relay=True)))


async def relay(
    client: asyncio.Transport,
    leader: Address,
    on_data: Callable[[int, int], object] = lambda *_: None,
) -> None:
    """Relay a client's connection to the leader, until either side closes it. Calls `on_data`
    with the number of bytes just received from the client, and the number not yet forwarded."""
    ended = asyncio.Event()
    upstream = _Upstream(client, lambda _: ended.set(), on_data)
    try:
        await connect_tcp(upstream, leader, carries_tls=isinstance(client, TlsLayer))
    except OSError, UnicodeError, RuntimeError:
        client.close()
        return
    await ended.wait()
