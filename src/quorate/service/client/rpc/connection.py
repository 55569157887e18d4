"""A client's connection to one replica."""

from __future__ import annotations

import asyncio
import contextlib
import random
import socket
from collections.abc import Callable
from typing import Any, Protocol, cast

import msgspec

from quorate._util.fork import cached_pid
from quorate._util.net import connect_tcp, lenient_timeout
from quorate._version import __version__
from quorate.errors import BadMessage
from quorate.service.api import messages
from quorate.service.api.errors import IncompatibleVersion
from quorate.service.client.rpc import folder_launcher
from quorate.service.client.rpc.identity import ClusterPin
from quorate.service.config import Address, client_address
from quorate.service.location import resolve_endpoints

ANSWER_BYTES_MAX = 64 << 20
CONNECT_ERRORS = OSError, UnicodeError, RuntimeError
"""The errors of a failed attempt to connect. A host name that cannot be encoded raises
UnicodeError, and a lookup raises RuntimeError if no thread can be started for it."""

_answers = msgspec.msgpack.Decoder(messages.FromServer)


class Link(Protocol):
    """A way to send requests. Times are on the event loop's clock.

    Attributes:
        lost: Set when the link can no longer be used.
        hello: The replica's greeting, with the latest reading of its clock.
        hello_at: When that reading arrived.
        heard_at: When any data last arrived.
    """

    lost: asyncio.Event
    hello: messages.Hello
    hello_at: float
    heard_at: float

    def write(self, message: Any) -> None:
        """Send a message."""

    def close(self) -> None:
        """End the connection."""

    def abort(self) -> None:
        """End the connection without sending what is still buffered."""


Receiver = Callable[[Link, Any], None]
"""A function that handles the messages that arrive over a link."""


class Connection(asyncio.Protocol):
    """A Link over a socket to one replica."""

    def __init__(self, receiver: Receiver) -> None:
        self._receiver = receiver
        self._frames = messages.FrameReader(ANSWER_BYTES_MAX)
        self._loop = asyncio.get_running_loop()
        self._transport: asyncio.Transport | None = None
        self._pid = cached_pid()
        self.greeted: asyncio.Future[bool] = self._loop.create_future()
        self.hello = messages.Hello()
        self.hello_at = self._loop.time()
        self.heard_at = self.hello_at
        self.lost = asyncio.Event()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self._transport.write(messages.encode(messages.Hello()))

    def data_received(self, data: bytes) -> None:
        self.heard_at = self._loop.time()
        try:
            for body in self._frames.feed(data):
                message = _answers.decode(body)
                if type(message) is not messages.Hello:
                    self._receiver(self, message)
                elif not self.greeted.done():
                    self.hello = message
                    self.hello_at = self.heard_at
                    self.greeted.set_result(True)
        except (BadMessage, msgspec.DecodeError, UnicodeDecodeError):
            self.close()

    def connection_lost(self, error: Exception | None) -> None:
        self._transport = None
        self.lost.set()
        if not self.greeted.done():
            self.greeted.set_result(False)

    async def request_relay(self, timeout_s: float) -> bool:
        """Ask the replica to relay this connection to the leader. Returns whether that answers."""
        cluster = self.hello.cluster  # the leader's address may belong to another one by now
        if self.hello.version != messages.VERSION:
            return False  # the replica accepts nothing from this client
        self.greeted = self._loop.create_future()
        self.write(messages.Hello(relay=True))
        with contextlib.suppress(TimeoutError):
            async with lenient_timeout(timeout_s):
                return await self.greeted and self.hello.leads and self.hello.cluster == cluster
        return False

    @property
    def _usable(self) -> asyncio.Transport | None:
        """The transport, or None if the connection is lost. A forked child must not use that of its
        parent, even when its event loop ends."""
        return self._transport if self._pid == cached_pid() else None

    def write(self, message: Any) -> None:
        """Send a message, unless the connection is lost."""
        if (transport := self._usable) is not None and not transport.is_closing():
            transport.write(messages.encode(message))

    def close(self) -> None:
        """Close the connection. Messages that were written may still arrive."""
        if (transport := self._usable) is not None:
            transport.close()
        self.lost.set()

    def abort(self) -> None:
        """Abort the connection, because the other side is silent."""
        if (transport := self._usable) is not None:
            transport.abort()
        self.lost.set()


async def connect(
    receiver: Receiver,
    address: Address,
    timeout_s: float,
    was_silent: bool = False,
    pin: ClusterPin | None = None,
) -> Connection:
    """Connect to a replica, and wait for its greeting.

    Args:
        receiver: Gets all later messages.
        address: The replica. If it is a folder that no process serves, one is started, which may
            take longer than `timeout_s`.
        timeout_s: The time limit for connection and greeting.
        was_silent: Whether a process seems to serve the folder, but has stopped answering.
        pin: The cluster to which the replica must belong. None accepts any.

    Raises:
        OSError: If it fails, or another of CONNECT_ERRORS.
        WrongCluster: If the replica belongs to another cluster.
    """
    host, port = address
    if not port:
        # The folder may have grown into a cluster.
        host, port = client_address(random.choice(resolve_endpoints(host)))
        if not port:
            await folder_launcher.ensure_server(host, was_silent)
    link = Connection(receiver)
    loop = asyncio.get_running_loop()
    try:
        async with lenient_timeout(timeout_s):
            if port:
                await connect_tcp(link, (host, port), timeout_s)
            else:
                await loop.create_unix_connection(
                    lambda: link, sock=folder_launcher.open_socket(host)
                )
            if not await link.greeted:
                raise ConnectionResetError("the program that listens there is not a replica")
            if port and pin is not None:  # only a folder's own server listens at its socket
                pin.check(f"{host}:{port}", link.hello.cluster)
    except BaseException:
        link.abort()
        raise
    return link


def describe_failure(error: Exception, address: Address) -> str | None:
    """Why an address could not be reached; None if a replica is merely down."""
    host, port = address
    if isinstance(error, socket.gaierror | UnicodeError):  # there is no such host
        advice = "" if "." in host else f" (a folder would be ./{host})"
        return f"{host}: {error.args[-1]}{advice}"
    if port and isinstance(error, ConnectionError):
        return None
    return str(error)


def version_mismatch(hello: messages.Hello, address: Address) -> IncompatibleVersion | None:
    """The error for a replica with another version of the protocol, or None."""
    if hello.version == messages.VERSION:
        return None
    host, port = address
    peer = f"the replica at {host}:{port}" if port else f"the process that serves {host}"
    age = "a newer" if hello.version > messages.VERSION else "an older"
    if hello.version > messages.VERSION:
        advice = "upgrade this one"
    elif port:
        advice = "upgrade the replicas first, or use the older one here"
    else:
        advice = "stop all programs that use it, and start them 15 seconds later"
    problem = f"{peer} has {age} version of Quorate than this program ({__version__})"
    return IncompatibleVersion(problem, advice)
