"""A connection from an etcd client: its buffers, and its fair share of the event loop.

Parsing HTTP in Python is slow, and one socket read can contain thousands of frames. A connection
therefore processes its input in small steps, and checks after each whether its turn is over.
"""

import asyncio
from collections.abc import Callable, Mapping
from typing import Protocol, cast

from quorate._util.net import set_keepalive
from quorate._util.scheduling import Meter
from quorate.server.auth import Principal
from quorate.server.connection_limits import HANDSHAKE_S, Connections, common_name
from quorate.server.etcd.interfaces import CallCredentials

UNREAD_BYTES_MAX = 64 << 10
"""A connection stops reading when it has buffered more unprocessed input than this."""
WRITE_BYTES = 64 << 10
"""Output is buffered until the next iteration of the event loop, or until it reaches this size."""


class HttpSession(Protocol):
    """The version of HTTP that a connection speaks."""

    @property
    def buffered_bytes(self) -> int:
        """The memory used by the session's calls, in bytes."""

    def step(self, received: bytearray) -> bool:
        """Do a little work, and remove the consumed input from `received`.

        Returns whether there was anything to do.
        """

    def on_writable(self) -> None:
        """Note that the connection is no longer congested."""

    def begin_drain(self) -> None:
        """Let the short calls finish, end the others, and ask the client to disconnect."""

    def stop(self) -> None:
        """Tell the client that the connection is about to be closed."""

    def on_lost(self) -> None:
        """Cancel all calls."""


class Port:
    """The state that all connections to the port share.

    Attributes:
        connections: The replica's connection limits, which also count its native clients.
        knows: Returns whether credentials are valid, or none are needed.
        open_session: Returns the session for a connection, given its first bytes, or None if more
            bytes are needed to detect the HTTP version.
        clients: The open connections.
    """

    def __init__(
        self,
        connections: Connections,
        knows: Callable[[Principal], bool],
        open_session: Callable[[EtcdClientConnection, bytearray], HttpSession | None],
    ) -> None:
        self.connections = connections
        self.knows = knows
        self.open_session = open_session
        self.clients: dict[EtcdClientConnection, None] = {}


class EtcdClientConnection(asyncio.Protocol):
    """A connection to a client of etcd's API.

    Attributes:
        host: The client's IP address.
        congested: Whether the client has stopped reading.
        meter: The layer directly above the socket, which gives this connection its turns.
    """

    def __init__(self, port: Port) -> None:
        self.host = ""
        self.congested = False
        self.meter = Meter(port.connections.scheduler)
        self._port = port
        self._connections = port.connections
        self._transport: asyncio.Transport | None = None
        self._session: HttpSession | None = None
        self._received = bytearray()
        self._unsent = bytearray()
        self._common_name = ""
        self._token = ""  # of the latest call
        self._token_hash = ""
        self._is_queued = False
        self._is_reading = True

    # Events of the transport.

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        peer = transport.get_extra_info("peername")
        self.host = peer[0] if isinstance(peer, tuple) else ""
        if self.host:
            set_keepalive(transport)  # otherwise the watches of a vanished host would leak
        self._handshake_timeout = asyncio.get_running_loop().call_later(HANDSHAKE_S, self.abort)
        self._port.clients[self] = None
        self._connections.add(self)

    def connection_lost(self, error: Exception | None) -> None:
        self._transport = None
        self._handshake_timeout.cancel()
        self._received.clear()
        self._unsent.clear()
        self._port.clients.pop(self, None)
        self._connections.remove(self)
        if self._session is not None:
            self._session.on_lost()
            self._session = None

    def data_received(self, data: bytes) -> None:
        self._received += data
        self._connections.touch(self)
        self._connections.count_traffic(len(data))
        if self._session is None and self._transport is not None:
            self._session = self._port.open_session(self, self._received)
            if self._session is not None:
                self._handshake_timeout.cancel()
                self._common_name = common_name(self._transport)
        if self._is_queued:
            self._update_reading()
        else:
            self._run_turn()

    def pause_writing(self) -> None:
        self.congested = True
        self._update_reading()

    def resume_writing(self) -> None:
        self.congested = False
        self.wake()
        if self._session is not None:
            self._session.on_writable()

    def _run_turn(self) -> None:
        self._is_queued = False
        while self._session is not None and self._is_open and not self.congested:
            if not self._session.step(self._received):
                break
            if self.meter.must_yield():
                self.wake()
                break
        self._update_reading()

    def _update_reading(self) -> None:
        must_wait = self.congested or len(self._received) > UNREAD_BYTES_MAX
        if self._transport is not None and self._is_open and must_wait == self._is_reading:
            self._is_reading = not must_wait
            if must_wait:
                self._transport.pause_reading()
            else:
                self._transport.resume_reading()

    @property
    def _is_open(self) -> bool:
        return self._transport is not None and not self._transport.is_closing()

    # For the session.

    def wake(self) -> None:
        """Wait for a turn, because the session has more work to do."""
        if not self._is_queued:
            self._is_queued = True
            self.meter.defer(self._run_turn)

    def identify(self, headers: Mapping[bytes, bytes]) -> CallCredentials:
        """Return the sender of a call with this metadata. Valid credentials log the client in."""
        header = headers.get(b"token") or headers.get(b"authorization", b"")
        token = header.decode("latin-1").removeprefix("Bearer ")
        if token != self._token:  # hashing a token takes longer than parsing a call
            self._token = token
            self._token_hash = Principal.of(token=token).token_hash
        principal = Principal(self._token_hash, self._common_name)
        is_known = self._port.knows(principal)
        if is_known and not self.meter.is_authenticated:
            self._connections.admit(self, principal.account)
            self.meter.log_in(principal.account or self)
        return CallCredentials(
            token=token,
            common_name=self._common_name,
            requires_leader=headers.get(b"hasleader") == b"true",
            address=self.host,
            is_known=is_known,
        )

    def count(self, size: int) -> None:
        """Note that the session has taken `size` bytes of memory, so that limits are checked."""
        self._connections.count_traffic(size)

    def write(self, data: bytes) -> None:
        """Send bytes, unless the client has disconnected."""
        if not data or not self._is_open:
            return
        if not self._unsent:
            asyncio.get_running_loop().call_soon(self._flush)
        self._unsent += data
        if len(self._unsent) >= WRITE_BYTES:
            self._flush()

    def reject(self, violation: str) -> None:
        """Close the connection of a client that has violated the protocol or a limit."""
        self._connections.warn(f"disconnected an etcd client that {violation}")
        self.hang_up()

    def hang_up(self) -> None:
        """Close the connection after everything has been sent."""
        self._flush()
        if self._transport is not None:
            self._transport.close()
        if self._session is not None:  # now: a client that does not read delays `connection_lost`
            self._session.on_lost()

    def _flush(self) -> None:
        data = bytes(self._unsent)
        self._unsent.clear()
        if data and self._transport is not None and self._is_open:
            self._transport.write(data)
            self._connections.count_traffic(len(data))

    # For the limits.

    @property
    def buffered_bytes(self) -> int:
        """How much memory the client uses here."""
        if self._transport is None:
            return 0
        own = len(self._received) + len(self._unsent) + self._transport.get_write_buffer_size()
        own += self.meter.backlog_bytes
        return own + (0 if self._session is None else self._session.buffered_bytes)

    def begin_drain(self) -> None:
        """Ask the client to disconnect once its calls have finished."""
        if self._session is None:
            self.hang_up()
        elif self._is_open:
            self._session.begin_drain()

    def close(self) -> None:
        """Fail all calls and close the connection, because the replica is shutting down."""
        if self._session is not None and self._is_open:
            self._session.stop()
        self.hang_up()

    def abort(self) -> None:
        """Close the connection at once, even if the client does not read."""
        if self._transport is not None:
            self._transport.abort()
            self._transport = None
