"""Sockets that are named by a path, and that only their owner can connect to.

On Unix, these are Unix sockets. On Windows, they are those of `loopback_sockets`. Each function
raises OSError if nothing listens at the path, or if it cannot listen there.
"""

import contextlib
import os
import socket
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from quorate._platform import ownership

if sys.platform == "win32":
    from quorate._platform import loopback_sockets

if TYPE_CHECKING:  # a process that only pings starts faster without asyncio
    import asyncio

PATH_BYTES_MAX = 103
"""The longest path in a socket address that macOS allows."""
FD_DIRECTORY = "/proc/self/fd"
"""The directory in which Linux lists the open files of this process."""


async def listen(protocol: Callable[[], asyncio.Protocol], path: Path) -> asyncio.Server:
    """Accept connections at a path, whose directory was entered with `enter_directory`."""
    import asyncio

    if sys.platform == "win32":
        return await loopback_sockets.listen(protocol, path)
    server = await asyncio.get_running_loop().create_unix_server(protocol, path.name)
    ownership.hand_over_socket(path.name)
    return server


def listen_for_pings(path: Path) -> socket.socket:
    """Like `listen`, but return a blocking socket that any user may be able to connect to."""
    if sys.platform == "win32":
        return loopback_sockets.Listener(path, authenticates=False)
    path.unlink(missing_ok=True)
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(path.name)
    ownership.hand_over_socket(path.name)
    listener.listen()
    return listener


async def connect(protocol: asyncio.Protocol, path: Path) -> asyncio.Transport:
    """Connect a protocol to the process that listens at a path."""
    import asyncio

    if sys.platform == "win32":
        return await loopback_sockets.connect(protocol, path)
    loop = asyncio.get_running_loop()
    transport, _ = await loop.create_unix_connection(
        lambda: protocol, sock=connect_blocking(path, 0)
    )
    return transport


def check_listening(path: Path) -> None:
    """Check that a process listens at a path, without waiting for that process."""
    if sys.platform == "win32":
        loopback_sockets.read_endpoint(path)
    else:
        connect_blocking(path, 0).close()


def ping(path: Path, timeout_s: float) -> bytes:
    """Connect, and return the first byte that the peer sends, or b"" if it closes the connection.

    Raises TimeoutError if it does neither.
    """
    with connect_blocking(path, timeout_s) as connection:
        return connection.recv(1)


def connect_blocking(path: Path, timeout_s: float) -> socket.socket:
    """Connect to the process that listens at a path, and return a socket with that timeout."""
    if sys.platform == "win32":
        return loopback_sockets.connect_blocking(path, timeout_s)
    connection = socket.socket(socket.AF_UNIX)
    try:
        connection.settimeout(timeout_s)
        with _short_path(path) as name:
            connection.connect(name)
    except BaseException:
        connection.close()
        raise
    return connection


@contextlib.contextmanager
def _short_path(path: Path) -> Iterator[str]:
    """Yield a name for a path that fits in a socket address, valid within the `with` block."""
    assert sys.platform != "win32"
    if len(os.fsencode(path)) <= PATH_BYTES_MAX:
        yield str(path)
    elif os.path.isdir(FD_DIRECTORY):
        directory = os.open(path.parent, os.O_RDONLY | os.O_DIRECTORY)
        try:
            yield f"{FD_DIRECTORY}/{directory}/{path.name}"
        finally:
            os.close(directory)
    else:  # as on macOS
        import tempfile

        with tempfile.TemporaryDirectory() as temporary:
            os.symlink(path.parent, f"{temporary}/to")
            yield f"{temporary}/to/{path.name}"
