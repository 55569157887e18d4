"""A client's connection to one replica."""

from __future__ import annotations

import asyncio
import contextlib
import random
import socket
from collections.abc import Callable
from typing import Any, Protocol, cast

import msgspec

from quorate._util.fork import process
from quorate._util.net import join, unblocked
from quorate.errors import BadMessage
from quorate.service.api import messages
from quorate.service.api.errors import IncompatibleVersion
from quorate.service.client.rpc import embedded as folder
from quorate.service.config import Address, check_same_cluster, client_address, resolve_endpoints

ANSWER_BYTES_MAX = 64 << 20
answers = msgspec.msgpack.Decoder(messages.FromServer)


class Link(Protocol):
    """A way to send requests. `lost` is set when it can no longer be used."""

    lost: asyncio.Event
    hello: messages.Hello
    since: float
    heard: float

    def write(self, message: Any) -> None:
        """Send a message."""

    def close(self) -> None:
        """End the connection."""

    def abort(self) -> None:
        """Give the connection up."""


class Connection(asyncio.Protocol):
    """A connection to one replica. `hello` arrived at `since`, and the latest data at `heard`, on
    the loop's clock."""

    def __init__(self, received: Callable[[Link, Any], None]) -> None:
        self._received = received
        self._frames = messages.FrameReader(ANSWER_BYTES_MAX)
        self._loop = asyncio.get_running_loop()
        self._transport: asyncio.Transport | None = None
        self._pid = process()
        self.greeted: asyncio.Future[bool] = self._loop.create_future()
        self.hello = messages.Hello()
        self.since = self.heard = self._loop.time()
        self.lost = asyncio.Event()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self._transport.write(messages.encode(messages.Hello()))

    def data_received(self, data: bytes) -> None:
        self.heard = self._loop.time()
        try:
            for body in self._frames.feed(data):
                message = answers.decode(body)
                if type(message) is not messages.Hello:
                    self._received(self, message)
                elif not self.greeted.done():
                    self.hello, self.since = message, self.heard
                    self.greeted.set_result(True)
        except (BadMessage, msgspec.DecodeError, UnicodeDecodeError):
            self.close()

    def connection_lost(self, error: Exception | None) -> None:
        self._transport = None
        self.lost.set()
        if not self.greeted.done():
            self.greeted.set_result(False)

    async def relayed(self, timeout_s: float) -> bool:
        """Ask the replica to relay this connection to the leader. Returns whether that answers."""
        if self.hello.version != messages.VERSION:
            return False  # the replica accepts nothing from this client
        self.greeted = self._loop.create_future()
        self.write(messages.Hello(relay=True))
        with contextlib.suppress(TimeoutError):
            async with unblocked(timeout_s):
                return await self.greeted and self.hello.leads
        return False

    @property
    def _usable(self) -> asyncio.Transport | None:
        """The transport, or None if the connection is lost. A forked child must not use that of its
        parent, even when its event loop ends."""
        return self._transport if self._pid == process() else None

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
    received: Callable[[Link, Any], None],
    where: Address,
    timeout_s: float,
    hangs: bool = False,
    named: str | list[str] | None = None,
) -> Connection:
    """A connection to a replica that has sent its greeting. Raises OSError, such as TimeoutError,
    and UsageError if the replica is not of the cluster whose file or folder was `named`.

    If `where` is a folder that no process serves, one is started, which may take longer than
    `timeout_s`. `hangs`: a process seems to serve the folder, but does not answer.
    """
    host, port = where
    if not port:
        host, port = client_address(
            random.choice(resolve_endpoints(host))
        )  # it may have grown into a cluster
        if not port:
            await folder.served(host, hangs)
    link = Connection(received)
    loop = asyncio.get_running_loop()
    try:
        async with unblocked(timeout_s):
            if port:
                await join(link, (host, port), timeout_s)
            else:
                await loop.create_unix_connection(lambda: link, sock=folder.connected(host))
            if not await link.greeted:
                raise ConnectionResetError("the program that listens there is not a replica")
            check_same_cluster(named, link.hello.cluster)
    except BaseException:
        link.abort()
        raise
    return link


def problem_of(error: Exception, where: Address) -> str:
    """The message for an address that could not be reached; empty for a common error."""
    if isinstance(error, socket.gaierror | UnicodeError):  # there is no such host
        folder = "" if "." in where[0] else f" (a folder would be ./{where[0]})"
        return f": {where[0]}: {error.args[-1]}{folder}"
    return "" if where[1] and isinstance(error, ConnectionError) else f": {error}"


def other_version(hello: messages.Hello, where: Address) -> IncompatibleVersion | None:
    """The error for a replica with another version of the protocol, or None."""
    if hello.version == messages.VERSION:
        return None
    import quorate  # here, because it refers to this module for type checkers

    place, port = where
    who = f"the replica at {place}:{port}" if port else f"the process that serves {place}"
    if hello.version > messages.VERSION:
        age, advice = "a newer", "upgrade this one"
    elif port:
        age, advice = "an older", "upgrade the replicas first, or use the older one here"
    else:
        age, advice = "an older", "stop all programs that use it, and start them 15 seconds later"
    return IncompatibleVersion(
        f"{who} has {age} version of Quorate than this program ({quorate.__version__})", advice
    )
