"""The event loop for nodes: uvloop if it is installed."""

import asyncio
import contextlib
import errno
import os
import socket
from collections.abc import Callable, Coroutine
from typing import Any

from quorate._platform.servers import check_can_listen, new_event_loop
from quorate.errors import UsageError

BACKLOG = 1024
"""How many connections may wait to be accepted. Each further one is delayed by a second or more."""


def run[T](main: Coroutine[Any, Any, T]) -> T:
    """Run a coroutine on a new event loop, like `asyncio.run`, with uvloop if it is installed.

    Args:
        main: The coroutine.

    Returns:
        Its result.

    Raises:
        UsageError: Under `python -O`, which turns off the assertions that protocols rely on.
    """
    try:
        require_assertions()
    except UsageError:
        main.close()
        raise
    with asyncio.Runner(loop_factory=new_event_loop) as runner:
        return runner.run(main)


def require_assertions() -> None:
    """Raise UsageError if assertions are off, because protocols check their invariants by them."""
    if not __debug__:
        raise UsageError("nodes rely on assertions, which python -O disables; run without -O")


async def listen(
    protocol: Callable[[], asyncio.BaseProtocol], host: str, port: int
) -> asyncio.Server:
    """Listen for connections. Raises OSError, even where asyncio returns a server that does not
    listen: it skips each address for which it gets no socket, such as when files run out."""
    loop = asyncio.get_running_loop()
    try:
        server = await loop.create_server(protocol, host, port, backlog=BACKLOG)
    except OSError as error:
        # In a container without IPv6, /etc/hosts still has ::1 for localhost.
        if error.errno != errno.EADDRNOTAVAIL or not (hosts := await own_addresses(host)):
            raise
        server = await loop.create_server(protocol, hosts, port, backlog=BACKLOG)
    if not server.sockets:
        raise OSError(errno.EMFILE, os.strerror(errno.EMFILE))
    return server


async def own_addresses(host: str) -> list[str]:
    """Return those addresses of a host name that this machine has. "" means all interfaces."""
    found = await asyncio.get_running_loop().getaddrinfo(
        host or None, 0, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE
    )
    addresses = []
    for address in dict.fromkeys(str(info[4][0]) for info in found):
        with contextlib.suppress(OSError):
            check_can_listen(address, 0)
            addresses.append(address)
    return addresses
