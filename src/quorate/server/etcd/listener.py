"""Listens on the etcd port, and detects gRPC or JSON from the first bytes of each connection."""

import asyncio
from collections.abc import Callable

from quorate.runtime.event_loop import listen
from quorate.server.auth import Principal
from quorate.server.connection_limits import Connections
from quorate.server.etcd.call_dispatch import CallDispatcher
from quorate.server.etcd.connection import EtcdClientConnection, HttpSession, Port
from quorate.server.etcd.http2 import PREFACE, GrpcSession
from quorate.server.etcd.interfaces import Api
from quorate.server.etcd.json_gateway import JsonSession
from quorate.store.config.addresses import Address
lazy from quorate.server.tls import ReplicaTls

DRAIN_S = 2.0
"""How long a replica that is shutting down waits for its clients' calls to finish."""
DRAIN_CHECK_S = 0.01


class EtcdListener:
    """Serves an `Api` on one port.

    Args:
        api: Serves the calls.
        knows: Returns whether credentials are valid, or none are needed.
        connections: The limits that its clients count against.
        tls: The replica's certificate, if it has one.

    Attributes:
        finished: How many calls have ended, by method and status.
    """

    def __init__(
        self,
        api: Api,
        knows: Callable[[Principal], bool],
        connections: Connections,
        tls: ReplicaTls | None,
    ) -> None:
        self._dispatcher = CallDispatcher(api)
        self._port = Port(connections, knows, self._open_session)
        self._tls = tls
        self._server: asyncio.Server | None = None
        self.finished = self._dispatcher.finished

    async def start(self, address: Address) -> None:
        """Listen for clients. Raises OSError."""
        self._server = await listen(self.accept, *address)

    async def drain(self) -> None:
        """Stop listening, and wait up to DRAIN_S for clients to finish their calls and leave."""
        if self._server is not None:
            self._server.close()
        for connection in list(self._port.clients):
            connection.begin_drain()
        loop = asyncio.get_running_loop()
        deadline = loop.time() + DRAIN_S
        while self._port.clients and loop.time() < deadline:
            await asyncio.sleep(DRAIN_CHECK_S)

    async def stop(self) -> None:
        """Stop listening, and stop the API. Close the connections first, to tell their clients."""
        if self._server is not None:
            self._server.close()
        await self._dispatcher.tasks.cancel()
        await self._dispatcher.api.stop()

    def accept(self) -> asyncio.Protocol:
        """Return the protocol for a new connection."""
        connection = EtcdClientConnection(self._port)
        if self._tls is None:
            return connection.meter.wrap(connection)
        warn = self._port.connections.warn
        return connection.meter.wrap(self._tls.secure_http_client(connection, warn))

    def _open_session(
        self, connection: EtcdClientConnection, received: bytearray
    ) -> HttpSession | None:
        if received.startswith(PREFACE):
            del received[: len(PREFACE)]
            return GrpcSession(connection, self._dispatcher)
        if PREFACE.startswith(received):
            return None
        return JsonSession(connection, self._dispatcher)
