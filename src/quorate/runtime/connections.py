"""The TCP connections of a node: it listens, dials, and keeps one connection to each peer.

In each pair, the node whose name comes first dials until it succeeds. After a while the other one
dials, too, which ends the first one's backoff. A node that does not listen, such as a client, dials
all others.
"""

import asyncio
import random
import socket
import time
from collections import Counter
from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple, cast

import msgspec

from quorate._util import name_cache
from quorate._util.backoff import Backoff
from quorate._util.net import DIAL_S, Address, connect_tcp, set_keepalive
from quorate._util.scheduling import Meter, Scheduler
from quorate._util.tasks import wait_for_event
from quorate._util.tls import channel_binding
from quorate.errors import BadMessage, UsageError
from quorate.kernel import NodeId
from quorate.runtime.client_frames import split_frame
from quorate.runtime.event_loop import listen
from quorate.runtime.handshake import AuthenticatedLink
from quorate.runtime.rejections import Rejection
from quorate.runtime.send_queue import Reassembler

TCP_NOTSENT_LOWAT = 25  # on Linux; conda-forge's Python has no name for it
UNSENT_BYTES = 64 << 10
"""How much unsent data the system buffers. Later messages wait for it, even urgent ones."""


Securer = Callable[[asyncio.Protocol, str | None, Callable[[str], None]], asyncio.Protocol]
"""Wraps a protocol in TLS. It also gets the host that is dialled, or None for a caller, and a
function to call with the reason if TLS fails."""


def no_tls(protocol: asyncio.Protocol, *_: object) -> asyncio.Protocol:
    """Return the protocol unchanged. This function is the Securer for links in plain text."""
    return protocol


class Limits(msgspec.Struct, frozen=True, kw_only=True):
    """The limits of a node's connections.

    Attributes:
        frame_bytes: The size of the largest frame, and so of the largest message.
        queue_bytes: How many bytes of small messages may be queued for each peer. Large messages
            have a separate limit of the same size. Beyond a limit, the oldest messages are dropped.
        handshakes: The maximum number of connections that are not yet authenticated.
        handshake_s: Seconds that a connection may take to authenticate.
        dial_s: Seconds that an attempt to connect may take.
        redial_s: The shortest and the longest backoff between two attempts, in seconds.
        dial_back_s: The range of a random delay, in seconds. Of two peers, the one with the lower
            name dials first. The other dials if there is still no connection after this delay.
        silence_ms: Milliseconds that a peer may leave data unacknowledged. The time that the
            handshake has taken is added twice, so that a distant peer gets longer.
        clients: The maximum number of connected nodes that are not peers.
        client_frame_bytes: The size of the largest frame from a client.
        unknown_frame_bytes: The size of the largest frame from a client whose key the host does not
            know.
        unknown_messages_per_s: The total rate of messages that is accepted from clients with
            unknown keys.
    """

    frame_bytes: int = 64 << 20
    queue_bytes: int = 4 << 20
    handshakes: int = 64
    handshake_s: float = 10.0
    dial_s: float = DIAL_S
    redial_s: tuple[float, float] = (0.02, 0.5)
    dial_back_s: tuple[float, float] = (5.0, 10.0)
    silence_ms: int = 3_000
    clients: int = 0
    client_frame_bytes: int = 4 << 20
    unknown_frame_bytes: int = 16 << 10
    unknown_messages_per_s: float = 20.0


class Callbacks(NamedTuple):
    """What connections ask of the transport above them, and what they tell it."""

    # Called with the node that is dialled, or with None for an incoming connection.
    new_link: Callable[[NodeId | None], AuthenticatedLink]
    admit: Callable[[AuthenticatedLink], bool]  # whether to use a link that is now authenticated
    on_writable: Callable[[NodeId], None]
    is_peer: Callable[[NodeId], bool]
    account_of: Callable[[NodeId], str | None]  # of a client; None if it is unknown
    on_frame: Callable[[NodeId, memoryview], None]  # may raise BadMessage
    on_client_message: Callable[[NodeId, memoryview, Meter], None]  # the same, for a client
    on_closed: Callable[[NodeId], None]
    on_dial_failed: Callable[[], None]
    reject: Callable[[str], None]
    on_failed_handshake: Callable[[str, str], None]
    secure: Securer


class ConnectionPool:
    """All connections of one node. `established` has the one in use for each peer or client."""

    def __init__(
        self, me: NodeId, address: Address | None, limits: Limits, callbacks: Callbacks
    ) -> None:
        self.limits = limits
        self.callbacks = callbacks
        self.scheduler = Scheduler()
        self.established: dict[NodeId, PeerConnection] = {}
        self._me = me
        self._address = address
        self._all: dict[PeerConnection, None] = {}  # oldest first
        self._dialling: dict[NodeId, asyncio.Task[None]] = {}
        self._is_dial_due: dict[NodeId, asyncio.Event] = {}  # ends the delay before an attempt
        self._server: asyncio.Server | None = None

    async def listen(self) -> None:
        """Listen, if the node has an address. Raises UsageError if that is not available."""
        if self._address is None:
            return
        host, port = self._address
        try:
            self._server = await listen(self.accept, host, port)
        except OSError as error:
            raise UsageError(f"cannot listen on {host}:{port}: {error.strerror}") from error

    def accept(self) -> asyncio.Protocol:
        """Return the protocol for an incoming connection."""
        meter = Meter(self.scheduler)
        return meter.wrap(self._secured(PeerConnection(self, meter=meter), None))

    def _secured(self, connection: PeerConnection, dialled: str | None) -> asyncio.Protocol:
        return self.callbacks.secure(connection, dialled, self.callbacks.reject)

    @property
    def address(self) -> Address:
        """The address at which the node listens."""
        assert self._server is not None
        return cast("Address", self._server.sockets[0].getsockname()[:2])

    @property
    def has_handshakes(self) -> bool:
        """Whether any connection is open, but not yet authenticated."""
        return not all(connection.authenticated for connection in self._all)

    def dial(self, peer: NodeId, address: Address) -> None:
        """Keep a connection to `peer` from now on."""
        if peer not in self._dialling:  # two connections would replace each other forever
            loop = asyncio.get_running_loop()
            is_due = self._is_dial_due[peer] = asyncio.Event()
            self._dialling[peer] = loop.create_task(self._keep_dialling(peer, address, is_due))

    def call_peers(self) -> None:
        """Dial now those peers that dial first, unless they have connected or may be doing so."""
        for peer, is_due in self._is_dial_due.items():
            if self._me > peer and peer not in self.established and not self.has_handshakes:
                is_due.set()

    async def _keep_dialling(self, peer: NodeId, address: Address, is_due: asyncio.Event) -> None:
        loop = asyncio.get_running_loop()
        shortest_s, longest_s = self.limits.redial_s
        backoff = Backoff(shortest_s, longest_s, jitter=(0.5, 1.5))
        failures = 0
        was_authenticated = False
        while True:
            if self._address is not None and self._me > peer:
                delay = wait_for_event(is_due, random.uniform(*self.limits.dial_back_s))
                await asyncio.gather(delay, name_cache.remember(address[0]))
                is_due.clear()
                if peer in self.established:
                    continue
            connection = PeerConnection(self, dial=peer)
            proven_at = loop.time() + longest_s
            try:
                await connect_tcp(
                    self._secured(connection, address[0]), address, self.limits.dial_s
                )
            except OSError, UnicodeError, RuntimeError:  # unknown host name, or no more threads
                self.callbacks.on_dial_failed()
            else:
                await connection.closed
            # If a connection ends soon, the peer may not accept this node.
            lasted = connection.authenticated and loop.time() > proven_at
            # The attempts while it was down do not count then. A replica with an empty disk ends
            # its first connections as soon as it has joined a store, and needs new ones at once.
            is_back = connection.authenticated and not was_authenticated
            failures = 0 if lasted or is_back else failures + 1
            was_authenticated = connection.authenticated
            if await wait_for_event(is_due, backoff.delay_s(failures)):
                is_due.clear()
                failures = 0

    def hang_up(self, peer: NodeId) -> None:
        """Close the connection to `peer`, and stop dialling it."""
        if (task := self._dialling.pop(peer, None)) is not None:
            task.cancel()
            del self._is_dial_due[peer]
        if peer in self.established:
            self.established[peer].abort()

    def abort(self) -> None:
        """Stop listening and dialling, and close all connections at once."""
        for task in self._dialling.values():
            task.cancel()
        if self._server is not None:
            self._server.close()
        self.disconnect_all()

    def disconnect_all(self) -> None:
        """Close all connections at once. Those that were dialled are dialled again."""
        for connection in list(self._all):
            connection.abort()

    async def wait_closed(self) -> None:
        """Wait until `abort` has taken effect."""
        await asyncio.gather(*self._dialling.values(), return_exceptions=True)
        if self._server is not None:
            await self._server.wait_closed()

    def add(self, connection: PeerConnection) -> None:
        """Add a new connection.

        If too many connections are unauthenticated, close the oldest one of the host that has the
        most. A flood from one host then displaces only its own connections, and not a peer's.
        """
        self._all[connection] = None
        pending = [other for other in self._all if not other.authenticated]
        if len(pending) > self.limits.handshakes:
            busiest = Counter(other.host for other in pending).most_common(1)[0][0]
            self.callbacks.reject(Rejection.TOO_MANY_HANDSHAKES)
            oldest = next(other for other in pending if other.host == busiest)
            del self._all[oldest]  # `remove` is called only later
            oldest.abort()

    def establish(self, connection: PeerConnection) -> None:
        """Use a connection that is now authenticated, instead of any older one to that peer."""
        peer = connection.peer
        if not self.callbacks.admit(connection.link):
            return connection.close()
        if (earlier := self.established.get(peer)) is not None:
            earlier.abort()
        self.established[peer] = connection
        # The peer has dialled, so it is back. It dials only rarely, and would not restore the link.
        if connection.is_incoming and self._me < peer and peer in self._is_dial_due:
            self._is_dial_due[peer].set()
        self.callbacks.on_writable(peer)

    def remove(self, connection: PeerConnection) -> None:
        """Remove a connection that has ended."""
        self._all.pop(connection, None)
        if self.established.get(connection.peer) is connection:
            del self.established[connection.peer]
            self.callbacks.on_closed(connection.peer)


class PeerConnection(asyncio.Protocol):
    """One connection, which moves bytes between a socket and an `AuthenticatedLink`.

    An incoming connection has a `meter`, until it turns out to be from a peer.
    """

    def __init__(
        self, pool: ConnectionPool, dial: NodeId | None = None, meter: Meter | None = None
    ) -> None:
        self.closed: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.heard_at = time.monotonic()
        self.is_incoming = dial is None
        self._pool = pool
        self._callbacks = pool.callbacks
        self.link = pool.callbacks.new_link(dial)
        self._meter = meter
        if meter is not None:
            self.link.on_open = partial(self._classify, meter)
        self._reassembler = Reassembler()
        self._congested = False
        self._established = False

    @property
    def peer(self) -> NodeId:
        """The node at the other end; "" until a caller has named itself."""
        return self.link.peer

    @property
    def authenticated(self) -> bool:
        """Whether the handshake is complete."""
        return self.link.open

    @property
    def host(self) -> str:
        """The IP address of the other end."""
        name = self._socket.get_extra_info("peername")
        return str(name[0]) if name else ""

    @property
    def writable(self) -> bool:
        """Whether a frame can be sent without piling up in memory."""
        return self.link.open and not self._congested and not self._socket.is_closing()

    def send(self, body: list[bytes]) -> None:
        """Send one frame."""
        self._socket.write(self.link.seal(body))

    def abort(self) -> None:
        """Close the connection at once."""
        self._socket.abort()

    def close(self) -> None:
        """Close the connection once the other end has been sent the rest of the handshake."""
        self._socket.close()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        limits = self._pool.limits
        self._socket = cast("asyncio.Transport", transport)  # uvloop's only has the methods
        self.link.channel_binding = partial(channel_binding, transport)
        self._handshake_timeout = asyncio.get_running_loop().call_later(
            limits.handshake_s, self._reject, Rejection.HANDSHAKE_TIMEOUT
        )
        self._pool.add(self)
        self._made_at = asyncio.get_running_loop().time()
        set_keepalive(transport)
        self._socket.write(self.link.take_reply())

    def data_received(self, data: bytes) -> None:
        self.heard_at = time.monotonic()
        if self._meter is not None and self._established:
            self._classify(self._meter)  # a client's token may have been added or revoked
        self._run(self._receive(data))

    def _run(self, steps: Iterator[None]) -> None:
        """Handle the messages of one read, in as many turns as that takes."""
        try:
            for _ in steps:
                if self._socket.is_closing():
                    return
                if self._meter is not None and self._meter.must_yield():
                    return self._meter.defer(partial(self._run, steps))
        except BadMessage as error:
            if not self.link.open:
                self._callbacks.on_failed_handshake(self.host, str(error))
            self._reject(str(error))

    def _receive(self, data: bytes) -> Iterator[None]:
        """Handle the messages that `data` completes. Yields after each step for a client."""
        for body in self.link.receive(data):
            if not self._established:  # the end of the handshake may come with the first frames
                self._continue_handshake()
            if self._socket.is_closing():  # the other end was not admitted, or no longer is
                return
            whole = self._reassembler.join(body, self.link.frame_bytes_max)
            if self._meter is None:
                if whole is not None:
                    self._callbacks.on_frame(self.link.peer, whole)
                continue
            yield
            for message in () if whole is None else split_frame(whole):
                self._callbacks.on_client_message(self.link.peer, message, self._meter)
                yield
        if not self._established:
            self._continue_handshake()

    def _classify(self, meter: Meter) -> None:
        """Apply the limits for the node at the other end, which has proved its name."""
        limits = self._pool.limits
        if self._callbacks.is_peer(self.peer):
            meter.exempt()
            self._meter = None
        elif (account := self._callbacks.account_of(self.peer)) is None:
            self.link.frame_bytes_max = limits.unknown_frame_bytes
        else:
            self.link.frame_bytes_max = limits.client_frame_bytes
            meter.log_in(account)

    def pause_writing(self) -> None:
        self._congested = True

    def resume_writing(self) -> None:
        self._congested = False
        if self.link.open:
            self._callbacks.on_writable(self.peer)

    def connection_lost(self, exc: Exception | None) -> None:
        self._handshake_timeout.cancel()
        self.link.on_open = lambda: None  # it refers back to this connection and its buffers
        self._pool.remove(self)
        if not self.closed.done():
            self.closed.set_result(None)

    def _continue_handshake(self) -> None:
        if reply := self.link.take_reply():
            self._socket.write(reply)
        if self.link.open:
            self._established = True
            self._handshake_timeout.cancel()
            handshake_ms = 1000 * (asyncio.get_running_loop().time() - self._made_at)
            _tune(self._socket, self._pool.limits.silence_ms + int(2 * handshake_ms))
            self._pool.establish(self)

    def _reject(self, reason: str) -> None:
        self._callbacks.reject(reason)
        self._socket.abort()


def _tune(transport: asyncio.BaseTransport, silence_ms: int) -> None:
    """Let the system close the connection if the other side is gone, and buffer little."""
    if hasattr(socket, "TCP_USER_TIMEOUT") and not transport.is_closing():  # Linux
        connection = transport.get_extra_info("socket")
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_USER_TIMEOUT, silence_ms)
        connection.setsockopt(socket.IPPROTO_TCP, TCP_NOTSENT_LOWAT, UNSENT_BYTES)
