"""The substitute for Unix sockets on Windows: a TCP port on loopback, described by a private file.

Every user of the machine can connect to such a port, and can listen on it once it is free. So the
file also holds two secrets. The client sends the first, and the listener responds with the second.
Neither side sends or accepts anything else before it has seen the other's secret.

The secrets can be sent as they are, because each listener draws new ones. A user who takes over the
port of a dead listener learns a secret that nobody accepts any more, and lacks the response.

This module also runs on Unix, where it is tested.
"""

import asyncio
import errno
import hmac
import os
import secrets
import socket
import struct
import sys
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple, cast

from quorate._platform import file_locks, files

HOST = "127.0.0.1"
TCP = socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP
"""asyncio turns off Nagle's algorithm only for a socket that names its protocol."""
SECRET_BYTES = 32
BACKLOG = 1024
UNAUTHENTICATED_MAX = 256
"""How many connections may wait to send their secret. A further one evicts the oldest."""

_FILE = struct.Struct(f">H{SECRET_BYTES + 1}p{SECRET_BYTES + 1}p")


class Endpoint(NamedTuple):
    """The content of a listener's file. Both secrets are empty if it accepts everybody."""

    port: int
    client_secret: bytes
    listener_secret: bytes


class Listener(socket.socket):
    """A listening socket that describes itself in a file, which it keeps locked until `close`."""

    def __init__(self, path: Path, *, authenticates: bool) -> None:
        super().__init__(*TCP)
        self._file = -1
        try:
            if sys.platform == "win32":  # otherwise another socket could bind the same port
                self.setsockopt(socket.SOL_SOCKET, socket.SO_EXCLUSIVEADDRUSE, 1)
            self.bind((HOST, 0))
            self.listen(BACKLOG)
            size = SECRET_BYTES if authenticates else 0
            port = self.getsockname()[1]
            self.endpoint = Endpoint(port, secrets.token_bytes(size), secrets.token_bytes(size))
            # Never reuse a file. A copy of the folder may have given it other permissions.
            files.remove(path)
            self._file = files.open_descriptor(path, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600)
            file_locks.lock(self._file)
            files.write_at(self._file, _FILE.pack(*self.endpoint), 0)
        except BaseException:
            self.close()
            raise

    def close(self) -> None:
        if self._file >= 0:
            os.close(self._file)
            self._file = -1
        super().close()


def read_endpoint(path: Path) -> Endpoint:
    """Read the file of a listener. Raises OSError if that listener is gone."""
    fd = files.open_descriptor(path, os.O_RDONLY, 0)
    try:
        content = files.read_at(fd, _FILE.size, 0)
        # The lock tells at once what Windows takes two seconds to report: that a port is closed.
        if len(content) < _FILE.size or file_locks.try_lock(fd, shared=True):
            raise ConnectionRefusedError(errno.ECONNREFUSED, "Connection refused")
    finally:
        os.close(fd)
    return Endpoint(*_FILE.unpack(content))


async def listen(protocol: Callable[[], asyncio.Protocol], path: Path) -> asyncio.Server:
    """Listen, and create a protocol for each client that has read the file at `path`."""
    listener = Listener(path, authenticates=True)
    waiting: dict[asyncio.Transport, None] = {}  # the oldest first
    return await asyncio.get_running_loop().create_server(
        lambda: _Authenticator(listener.endpoint, protocol, waiting), sock=listener, backlog=BACKLOG
    )


class _Authenticator(asyncio.Protocol):
    """Waits for a client's secret, and then hands the connection to the real protocol."""

    def __init__(
        self,
        endpoint: Endpoint,
        protocol: Callable[[], asyncio.Protocol],
        waiting: dict[asyncio.Transport, None],
    ) -> None:
        self._endpoint = endpoint
        self._protocol = protocol
        self._waiting = waiting
        self._received = b""

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast("asyncio.Transport", transport)
        self._waiting[self._transport] = None
        if len(self._waiting) > UNAUTHENTICATED_MAX:
            oldest = next(iter(self._waiting))
            del self._waiting[oldest]
            oldest.abort()

    def data_received(self, data: bytes) -> None:
        self._received += data
        if len(self._received) < SECRET_BYTES:
            return
        if not hmac.compare_digest(self._received, self._endpoint.client_secret):
            return self._transport.abort()
        self._waiting.pop(self._transport, None)
        self._transport.write(self._endpoint.listener_secret)
        protocol = self._protocol()
        self._transport.set_protocol(protocol)
        protocol.connection_made(self._transport)

    def connection_lost(self, error: Exception | None) -> None:
        self._waiting.pop(self._transport, None)


async def connect(protocol: asyncio.Protocol, path: Path) -> asyncio.Transport:
    """Connect a protocol to the listener that wrote the file at `path`. Raises OSError."""
    loop = asyncio.get_running_loop()
    endpoint = read_endpoint(path)
    connection = socket.socket(*TCP)
    try:
        connection.setblocking(False)
        await loop.sock_connect(connection, (HOST, endpoint.port))
        await loop.sock_sendall(connection, endpoint.client_secret)
        response = b""
        while (missing := len(endpoint.listener_secret) - len(response)) and (
            part := await loop.sock_recv(connection, missing)
        ):
            response += part
        _verify(response, endpoint)
        transport, _ = await loop.create_connection(lambda: protocol, sock=connection)
    except BaseException:
        connection.close()
        raise
    return transport


def connect_blocking(path: Path, timeout_s: float) -> socket.socket:
    """Like `connect`, but return a socket with a timeout."""
    endpoint = read_endpoint(path)
    connection = socket.create_connection((HOST, endpoint.port), timeout_s)
    try:
        if endpoint.client_secret:
            connection.sendall(endpoint.client_secret)
        response = b""
        while (missing := len(endpoint.listener_secret) - len(response)) and (
            part := connection.recv(missing)
        ):
            response += part
        _verify(response, endpoint)
    except BaseException:
        connection.close()
        raise
    return connection


def _verify(response: bytes, endpoint: Endpoint) -> None:
    if not hmac.compare_digest(response, endpoint.listener_secret):
        raise ConnectionResetError(
            errno.ECONNRESET, f"the program on port {endpoint.port} does not serve the folder"
        )
