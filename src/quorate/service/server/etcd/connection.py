"""A connection to the port for etcd's API: its buffers, and its turns on the event loop.

HTTP in Python is slow, and one read from a socket can hold thousands of frames. So a connection
works on its input in turns of a few steps. One that needs more than a turn stops reading and queues
for the next, and the whole queue gets one turn's work in each round of the event loop. Clients that
flood therefore wait for each other, and the replica and the other clients get the rest of the time.
"""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Mapping
from typing import Protocol, cast

from quorate._util.net import set_keepalive
from quorate.service.server.auth import Principal
from quorate.service.server.connection_limits import HANDSHAKE_S, Connections, common_name
from quorate.service.server.etcd.calls import CallCredentials

TURN_STEPS = 64
"""The work of one turn. A step is about as much work as a small frame of HTTP/2."""
UNREAD_BYTES_MAX = 64 << 10
"""With more input than this that its session cannot use yet, a connection stops reading."""
WRITE_BYTES = 64 << 10
"""Output is collected until the next round of the event loop, or until there is this much."""


class HttpSession(Protocol):
    """The version of HTTP that a connection speaks."""

    @property
    def buffered_bytes(self) -> int:
        """The memory of its calls."""

    def step(self, received: bytearray) -> int:
        """Do a little work, and remove the input that it used. Returns the number of steps that
        this is worth, or 0 if there is nothing to do."""

    def on_writable(self) -> None:
        """Note that the connection is no longer congested."""

    def stop(self) -> None:
        """Tell the client that the connection is about to be closed."""

    def on_lost(self) -> None:
        """Cancel all calls."""


class Turns:
    """A queue of connections that have more to do."""

    def __init__(self) -> None:
        self._waiting: deque[Callable[[], int]] = deque()
        self._is_scheduled = False

    def request(self, turn: Callable[[], int]) -> None:
        """Call `turn` after those that are already waiting. It returns the steps that it took."""
        self._waiting.append(turn)
        self._schedule()

    def _schedule(self) -> None:
        if self._waiting and not self._is_scheduled:
            self._is_scheduled = True
            asyncio.get_running_loop().call_soon(self._serve)

    def _serve(self) -> None:
        steps = 0
        try:
            while self._waiting and steps < TURN_STEPS:
                steps += 1 + self._waiting.popleft()()
        finally:
            self._is_scheduled = False
            self._schedule()


class Port:
    """The things that all connections to the port share.

    Attributes:
        connections: The limits of the replica, which count its native clients, too.
        knows: Returns whether credentials are valid, or none are needed.
        open_session: Returns the session for a connection, given its first bytes, or None if they
            are too few to tell.
        client_turns: The queue of the connections that have logged in.
        stranger_turns: The queue of the others.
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
        self.client_turns = Turns()
        self.stranger_turns = Turns()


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
        self._is_stranger = True
        self._is_queued = False
        self._is_reading = True

    # Events of the transport.

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        peer = transport.get_extra_info("peername")
        self.host = peer[0] if isinstance(peer, tuple) else ""
        if self.host:
            set_keepalive(transport)  # or the watches of a host that has vanished would stay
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
            self._take_turn()

    def pause_writing(self) -> None:
        self.congested = True
        self._update_reading()

    def resume_writing(self) -> None:
        self.congested = False
        self.wake()
        if self._session is not None:
            self._session.on_writable()

    def _take_turn(self) -> int:
        self._is_queued = False
        steps = 0
        while self._session is not None and self._is_open and not self.congested:
            if steps >= TURN_STEPS:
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
        """Queue for a turn, because the session has more to do."""
        if not self._is_queued:
            self._is_queued = True
            turns = self._port.stranger_turns if self._is_stranger else self._port.client_turns
            turns.request(self._take_turn)

    def identify(self, headers: Mapping[bytes, bytes]) -> CallCredentials:
        """Return the sender of a call with this metadata. Valid credentials log the client in."""
        token = headers.get(b"token") or headers.get(b"authorization", b"")
        caller = CallCredentials(
            token=token.decode("latin-1").removeprefix("Bearer "),
            common_name=self._common_name,
            requires_leader=headers.get(b"hasleader") == b"true",
            address=self.host,
        )
        if self._is_stranger and self._port.knows(
            Principal.of(token=caller.token, common_name=caller.common_name)
        ):
            self._is_stranger = False
            self._connections.admit(self)
        return caller

    def count(self, size: int) -> None:
        """Note that the session has taken `size` bytes of memory, so that limits are checked."""
        self._connections.count_traffic(size)

    def write(self, data: bytes) -> None:
        """Send bytes, unless the client has gone."""
        if not data or not self._is_open:
            return
        if not self._unsent:
            asyncio.get_running_loop().call_soon(self._flush)
        self._unsent += data
        if len(self._unsent) >= WRITE_BYTES:
            self._flush()

    def reject(self, offence: str) -> None:
        """Close the connection to a client that has broken the rules."""
        self._connections.warn(f"a client of etcd's API {offence}, and was disconnected")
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
        """End the calls with an error, and close the connection, because the replica stops."""
        if self._session is not None and self._is_open:
            self._session.stop()
        self.hang_up()

    def abort(self) -> None:
        """Close the connection at once, even if the client does not read."""
        if self._transport is not None:
            self._transport.abort()
            self._transport = None
