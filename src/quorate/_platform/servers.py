"""What a server needs from the system: an event loop, its ports, and the end of its parent."""

from __future__ import annotations

import asyncio
import socket
import sys
from collections.abc import Callable
from typing import Any

STDIN_POLL_S = 0.1

if sys.platform == "win32":
    from quorate._platform import win32

    CLIENT_GONE = 64, 1236, 10054  # ERROR_NETNAME_DELETED, ERROR_CONNECTION_ABORTED, WSAECONNRESET

    class _Proactor(asyncio.IocpProactor):
        """Keeps accepting connections after one has failed.

        If a client resets its connection before it is accepted, as a killed one does, asyncio takes
        that for an error of the listening socket, and closes that socket for good.
        """

        def accept(self, listener: socket.socket) -> asyncio.Future[Any]:
            return asyncio.ensure_future(self._accept_next(listener))

        async def _accept_next(self, listener: socket.socket) -> Any:
            while True:
                try:
                    connection, address = await super().accept(listener)
                    # asyncio does not turn off Nagle's algorithm for the sockets that it accepts.
                    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                except OSError as error:
                    if error.winerror not in CLIENT_GONE:
                        raise
                else:
                    return connection, address


def new_event_loop() -> asyncio.AbstractEventLoop:
    """Create the best event loop for a server."""
    if sys.platform == "win32":  # the selector loop fails with more than 512 sockets
        return asyncio.ProactorEventLoop(_Proactor())
    try:
        import uvloop
    except ImportError:  # asyncio's loop is slower, but otherwise the same
        return asyncio.new_event_loop()
    return uvloop.new_event_loop()


def check_can_listen(host: str, port: int) -> None:
    """Raise the OSError that listening at an address would raise."""
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
        if sys.platform != "win32":  # there, this option allows a port that is in use
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        probe.bind((host, port))


def call_at_end_of_stdin(callback: Callable[[], None]) -> None:
    """Let the running loop call a function, perhaps repeatedly, once stdin is closed.

    Stdin must be a pipe to which nothing is written.
    """
    loop = asyncio.get_running_loop()
    if sys.platform != "win32":
        loop.add_reader(sys.stdin.fileno(), callback)
    elif win32.is_pipe_closed(sys.stdin.fileno()):
        callback()
    else:  # a thread that waited in a read would block every other use of stdin, such as by a DLL
        loop.call_later(STDIN_POLL_S, call_at_end_of_stdin, callback)
