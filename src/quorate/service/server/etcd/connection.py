"""A connection from an etcd client: its buffers, and its fair share of the event loop.

Parsing HTTP in Python is slow, and one socket read can contain thousands of frames. A connection
therefore processes its input in time slices of a few steps. If it needs more than one slice, it
stops reading and joins a run queue, and the whole queue gets one slice of work per iteration of
the event loop. Clients that flood the port thus only delay each other; without this, they could
delay the replica's heartbeats and cause an election.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Mapping
from typing import Protocol, cast

from quorate._util.net import set_keepalive
from quorate.service.server.auth import Principal
from quorate.service.server.connection_limits import HANDSHAKE_S, Connections, common_name
from quorate.service.server.etcd.interfaces import CallCredentials

SLICE_STEPS = 64
"""The work in one time slice. A step is about the work of parsing a small HTTP/2 frame."""
UNREAD_BYTES_MAX = 64 << 10
"""A connection stops reading when it has buffered more unprocessed input than this."""
WRITE_BYTES = 64 << 10
"""Output is buffered until the next iteration of the event loop, or until it reaches this size."""


class HttpSession(Protocol):
    """The version of HTTP that a connection speaks."""

    @property
    def buffered_bytes(self) -> int:
        """The memory used by the session's calls, in bytes."""

    def step(self, received: bytearray) -> int:
        """Do a little work, and remove the consumed input from `received`.

        Returns the cost of the work in steps, or 0 if there is nothing to do.
        """

    def on_writable(self) -> None:
        """Note that the connection is no longer congested."""

    def stop(self) -> None:
        """Tell the client that the connection is about to be closed."""

    def on_lost(self) -> None:
        """Cancel all calls."""


class RunQueue:
    """A round-robin queue of connections that have pending work."""

    def __init__(self) -> None:
        self._waiting: deque[Callable[[], int]] = deque()
        self._is_scheduled = False

    def request(self, run_slice: Callable[[], int]) -> None:
        """Queue a call of `run_slice`, which returns the number of steps that it took."""
        self._waiting.append(run_slice)
        self._schedule()

    def _schedule(self) -> None:
        if self._waiting and not self._is_scheduled:
            self._is_scheduled = True
            asyncio.get_running_loop().call_soon(self._serve)

    def _serve(self) -> None:
        steps = 0
        try:
            while self._waiting and steps < SLICE_STEPS:
                steps += 1 + self._waiting.popleft()()
        finally:
            self._is_scheduled = False
            self._schedule()


class Port:
    """The state that all connections to the port share.

    Attributes:
        connections: The replica's connection limits, which also count its native clients.
        knows: Returns whether credentials are valid, or none are needed.
        open_session: Returns the session for a connection, given its first bytes, or None if more
            bytes are needed to detect the HTTP version.
        authenticated_queue: The run queue of the connections that have logged in.
        unauthenticated_queue: The run queue of the other connections.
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
        self.authenticated_queue = RunQueue()
        self.unauthenticated_queue = RunQueue()


class EtcdClientConnection(asyncio.Protocol):
    """A connection to a client of etcd's API.

    Attributes:
        host: The client's IP address.
        congested: Whether the client has stopped reading.
    """

    def __init__(self, port: Port) -> None:
        self.host = ""
        self.congested = False
        self._port = port
        self._connections = port.connections
        self._transport: asyncio.Transport | None = None
        self._session: HttpSession | None = None
        self._received = bytearray()
        self._unsent = bytearray()
        self._common_name = ""
        self._is_authenticated = False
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
        self._connections.add(self)

    def connection_lost(self, error: Exception | None) -> None:
        self._transport = None
        self._handshake_timeout.cancel()
        self._received.clear()
        self._unsent.clear()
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
            self._run_slice()

    def pause_writing(self) -> None:
        self.congested = True
        self._update_reading()

    def resume_writing(self) -> None:
        self.congested = False
        self.wake()
        if self._session is not None:
            self._session.on_writable()

    def _run_slice(self) -> int:
        self._is_queued = False
        steps = 0
        while self._session is not None and self._is_open and not self.congested:
            if steps >= SLICE_STEPS:
                self.wake()
                break
            if not (done := self._session.step(self._received)):
                break
            steps += done
        self._update_reading()
        return steps

    def _update_reading(self) -> None:
        must_wait = self.congested or self._is_queued or len(self._received) > UNREAD_BYTES_MAX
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
        """Join the run queue, because the session has more work to do."""
        if not self._is_queued:
            self._is_queued = True
            port = self._port
            queue = (
                port.authenticated_queue if self._is_authenticated else port.unauthenticated_queue
            )
            queue.request(self._run_slice)

    def identify(self, headers: Mapping[bytes, bytes]) -> CallCredentials:
        """Return the sender of a call with this metadata. Valid credentials log the client in."""
        token = headers.get(b"token") or headers.get(b"authorization", b"")
        caller = CallCredentials(
            token=token.decode("latin-1").removeprefix("Bearer "),
            common_name=self._common_name,
            requires_leader=headers.get(b"hasleader") == b"true",
            address=self.host,
        )
        if not self._is_authenticated and self._port.knows(
            Principal.of(token=caller.token, common_name=caller.common_name)
        ):
            self._is_authenticated = True
            self._connections.admit(self)
        return caller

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
        return own + (0 if self._session is None else self._session.buffered_bytes)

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
