"""The event loop for nodes: uvloop if it is installed."""

from __future__ import annotations

import asyncio
import errno
import os
import socket
from collections.abc import Callable, Coroutine
from typing import Any, TypeVar

from quorate.errors import UsageError

T = TypeVar("T")
IDLE_S, AGAIN_S, PROBES = 15, 5, 3
"""How long a connection is idle before the first keepalive probe, the time between two probes, and
their number. Firewalls drop connections after some idle minutes without telling either side."""
TCP_NOTSENT_LOWAT = 25  # on Linux; conda-forge's Python has no name for it
UNSENT_BYTES = 64 << 10
"""How much unsent data the system buffers. Later messages wait for it, even urgent ones."""


def run(main: Coroutine[Any, Any, T]) -> T:
    """Run `main` to its end. Raises UsageError under `python -O`."""
    try:
        require_assertions()
    except UsageError:
        main.close()
        raise
    with asyncio.Runner(loop_factory=_new_loop) as runner:
        return runner.run(main)


def require_assertions() -> None:
    """Raise UsageError if assertions are off, because protocols check their invariants by them."""
    if not __debug__:
        raise UsageError("python -O turns off the checks that nodes rely on; run without -O")


async def listen(
    protocol: Callable[[], asyncio.BaseProtocol], host: str, port: int
) -> asyncio.Server:
    """Listen for connections. Raises OSError, even where asyncio returns a server that does not
    listen: it skips each address for which it gets no socket, such as when files run out."""
    server = await asyncio.get_running_loop().create_server(protocol, host, port)
    if not server.sockets:
        raise OSError(errno.EMFILE, os.strerror(errno.EMFILE))
    return server


def set_keepalive(connection: socket.socket, silence_ms: int) -> None:
    """Let the system close the connection if the other side is gone."""
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    if hasattr(socket, "TCP_USER_TIMEOUT"):  # Linux
        for option, value in (
            (socket.TCP_USER_TIMEOUT, silence_ms),  # for unacknowledged data
            (socket.TCP_KEEPIDLE, IDLE_S),
            (socket.TCP_KEEPINTVL, AGAIN_S),
            (socket.TCP_KEEPCNT, PROBES),
            (TCP_NOTSENT_LOWAT, UNSENT_BYTES),
        ):
            connection.setsockopt(socket.IPPROTO_TCP, option, value)


def _new_loop() -> asyncio.AbstractEventLoop:
    try:
        import uvloop
    except ImportError:  # asyncio's loop is slower, but otherwise the same
        return asyncio.new_event_loop()
    return uvloop.new_event_loop()
