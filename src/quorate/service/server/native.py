"""The adapter for Quorate's own wire protocol: client connections in front of the handler.

It deals with frames, greetings, pings and relaying, and limits what connections may cost.
"""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, Any, cast

import msgspec

from quorate._util.tasks import TaskSet
from quorate.errors import BadMessage
from quorate.service.api import messages
from quorate.service.api.errors import IncompatibleVersion, InvalidArgument, ServiceError
from quorate.service.config import Address, client_address
from quorate.service.replication.backend import clock_ms
from quorate.service.replication.event_log import EventLog
from quorate.service.server.auth import Principal
from quorate.service.server.handler import Handler
from quorate.service.server.relay import relay

if TYPE_CHECKING:
    from quorate.service.server.tls import ReplicaTls

MEMORY_CHECK_BYTES = 16 << 20
"""How many bytes go to and from clients between two checks of the memory that they use."""
HANDSHAKE_S = 10.0

_decoder = msgspec.msgpack.Decoder(messages.FromClient)


class Connection(asyncio.Protocol):
    """A connection to a client. It is the Requester for that client's requests."""

    def __init__(self, handler: Handler, connections: Connections) -> None:
        self.congested = False
        self._handler = handler
        self._connections = connections
        self._frames = messages.FrameReader()
        self._handshake_timeout: asyncio.TimerHandle | None = None  # only with TLS
        self._transport: asyncio.Transport | None = None
        self._principal: Principal | None = None  # fixed by the first greeting or request

    def secured(self, tls: ReplicaTls) -> asyncio.Protocol:
        """The protocol that runs this connection over TLS. A slow handshake ends it."""
        self._handshake_timeout = asyncio.get_running_loop().call_later(HANDSHAKE_S, self.abort)
        return tls.secure_client(self, self._greet, self._connections.warn)

    # Events of the transport.

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self._connections.add(self)
        if self._handshake_timeout is None:
            self._greet()

    def _greet(self) -> None:
        if self._handshake_timeout is not None:
            self._handshake_timeout.cancel()
        handler = self._handler
        self.send(
            messages.Hello(
                cluster=handler.cluster,
                node=handler.node,
                now_ms=clock_ms(),
                leads=handler.leads,
                leader=handler.leader_address(),
            )
        )

    def connection_lost(self, error: Exception | None) -> None:
        self._transport = None
        if self._handshake_timeout is not None:
            self._handshake_timeout.cancel()
        self._connections.remove(self)
        self._handler.disconnected(self)

    def pause_writing(self) -> None:
        """Stop reading requests, because the client does not read its answers."""
        self.congested = True
        if self._transport is not None:
            self._transport.pause_reading()

    def resume_writing(self) -> None:
        self.congested = False
        if self._transport is not None:
            self._transport.resume_reading()

    def data_received(self, data: bytes) -> None:
        self._connections.touch(self)
        self._connections.count_traffic(len(data))
        try:
            for body in self._frames.feed(data):
                message = _decoder.decode(body)
                if type(message) is messages.Ping:
                    self.send(messages.Pong(clock_ms()))
                elif type(message) is messages.Hello:
                    self._on_hello(message)
                else:
                    self._handler.handle(self._principal or self._identify(), message, self, body)
        except (BadMessage, msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
            self._connections.warn("a client sent an invalid request and was disconnected")
            self._reject(InvalidArgument(f"bad frame: {error}"))

    def _on_hello(self, hello: messages.Hello) -> None:
        if hello.version != messages.VERSION:
            age = "a newer" if hello.version > messages.VERSION else "an older"
            self._connections.warn(
                f"a client is not served: it has {age} version of Quorate than this replica"
            )
            self._reject(IncompatibleVersion(f"this replica speaks version {messages.VERSION}"))
        elif hello.relay:
            if leader := self._handler.leader_address():
                self._connections.start_relay(self, client_address(leader))
            else:
                self.close()  # the client will ask again
        elif self._principal is None:
            self._identify(hello.token)

    def _identify(self, token: str = "") -> Principal:
        """Collect the client's credentials. The handler decides what they are worth."""
        certificate = None
        peer = None
        if self._transport is not None:
            certificate = self._transport.get_extra_info("peercert")  # only if it was verified
            peer = self._transport.get_extra_info("peername")
        subject = dict(field for part in (certificate or {}).get("subject", ()) for field in part)
        self._principal = Principal.of(
            token=token, common_name=subject.get("commonName", ""), address=peer[0] if peer else ""
        )
        self._handler.connected(self._principal, self)
        return self._principal

    def _reject(self, error: ServiceError) -> None:
        self.send(messages.Refused.of_frame(error))
        self.close()

    # For the handler and the other connections.

    @property
    def unsent_bytes(self) -> int:
        """How many bytes are still to be sent."""
        return 0 if self._transport is None else self._transport.get_write_buffer_size()

    @property
    def buffered_bytes(self) -> int:
        """How much memory the client uses here."""
        return self._frames.buffered_bytes + self.unsent_bytes

    def send(self, message: Any) -> None:
        """Send a message, unless the client has gone."""
        if self._transport is not None:
            frame = messages.encode(message)
            self._transport.write(frame)
            self._connections.count_traffic(len(frame))

    def close(self) -> None:
        """Close the connection after everything has been sent."""
        if self._transport is not None:
            self._transport.close()

    def abort(self) -> None:
        """Close the connection at once, even if the client does not read."""
        if self._transport is not None:
            self._transport.abort()
            self._transport = None  # many answers may be due before `connection_lost` is called

    async def relay(self, leader: Address) -> None:
        """Relay the connection to the leader, until either side closes it."""
        if self._transport is not None:
            await relay(self._transport, leader, lambda: self._connections.touch(self))


class Connections:
    """All client connections of a replica. Idle or greedy ones must not get in the others' way.

    Args:
        buffered_bytes_max: The most memory for all clients together: incomplete requests, and
            answers not yet read.
        events: Is told of clients that are disconnected.

    Attributes:
        limit: The most sockets for clients. A relayed connection needs two.
    """

    def __init__(self, limit: int, buffered_bytes_max: int, events: EventLog) -> None:
        self.limit = limit
        self._buffered_bytes_max = buffered_bytes_max
        self._events = events
        self._open: dict[Connection, None] = {}  # the one that has been silent longest first
        self._relays = TaskSet()
        self._traffic_bytes = 0  # since the memory was last checked

    def __len__(self) -> int:
        return len(self._open)

    def add(self, connection: Connection) -> None:
        """Add a client that has connected."""
        self._open[connection] = None
        self._enforce_limit()

    def remove(self, connection: Connection) -> None:
        """Remove a connection that has ended."""
        self._open.pop(connection, None)

    def touch(self, connection: Connection) -> None:
        """Note that a client has sent something."""
        if connection in self._open:
            del self._open[connection]
            self._open[connection] = None

    def start_relay(self, connection: Connection, leader: Address) -> None:
        """Begin to relay a connection to the leader."""
        self._relays.spawn(connection.relay(leader))
        self._enforce_limit()

    def close(self) -> None:
        """Close all connections."""
        for connection in list(self._open):
            connection.close()

    def _enforce_limit(self) -> None:
        if len(self._open) + len(self._relays) > self.limit:
            self.warn("too many clients: the connection that was idle longest is closed")
            idle = next(iter(self._open))
            del self._open[idle]
            idle.abort()

    def count_traffic(self, size: int) -> None:
        """Count bytes sent to clients or received from them. If clients use too much memory,
        disconnect those that use most."""
        self._traffic_bytes += size
        if self._traffic_bytes < MEMORY_CHECK_BYTES:
            return
        self._traffic_bytes = 0
        buffered = {connection: connection.buffered_bytes for connection in self._open}
        while sum(buffered.values()) > self._buffered_bytes_max:
            largest = max(buffered, key=buffered.__getitem__)
            del buffered[largest]
            self.warn("clients use too much memory: the connection that uses most is closed")
            largest.abort()

    def warn(self, text: str) -> None:
        """Log a warning that clients can cause, at a bounded rate."""
        self._events.warn(messages.EventKind.CLIENT, text)
