"""TCP connections by host name, which cope with slow name servers and blocked event loops."""

from __future__ import annotations

import asyncio
import contextlib
import os
import socket
from collections.abc import AsyncIterator
from functools import partial
from typing import NamedTuple
from weakref import WeakKeyDictionary

from quorate._util.threads import THREADS

Address = tuple[str, int]

LOOKUP_AGE_MAX_S = 60.0
"""An unused DNS response is discarded at this age, because addresses change."""
LATE_S = 0.01
"""A timer that fires this much too late shows that the event loop was blocked."""
EXTENSIONS_MAX = 10
TCP_KEEPIDLE = getattr(socket, "TCP_KEEPIDLE", getattr(socket, "TCP_KEEPALIVE", None))
"""The socket option for the time before the first probe. macOS calls it TCP_KEEPALIVE."""
# Firewalls drop connections after some idle minutes, without telling either side.
KEEPALIVE_IDLE_S = 15
KEEPALIVE_INTERVAL_S = 5
KEEPALIVE_PROBES = 3
READ_BYTES = 64 << 10


class _Lookup(NamedTuple):
    task: asyncio.Task[list[str]]
    started_at: float


_lookups = WeakKeyDictionary[asyncio.AbstractEventLoop, dict[Address, _Lookup]]()
"""For each event loop, the DNS lookups that are running, or whose result has not been used yet."""


@contextlib.asynccontextmanager
async def lenient_timeout(timeout_s: float) -> AsyncIterator[None]:
    """Like `asyncio.timeout`, but extended if the event loop was blocked at the deadline.

    The response may have arrived in time, while the blocked loop could not read it.
    """
    loop = asyncio.get_running_loop()
    timer: asyncio.TimerHandle
    async with asyncio.timeout(None) as limit:

        def on_deadline(due: float, extensions_left: int) -> None:
            nonlocal timer
            now = loop.time()
            if extensions_left and now > due + LATE_S:
                due = now + min(now - due, timeout_s)
                timer = loop.call_at(due, on_deadline, due, extensions_left - 1)
            else:
                limit.reschedule(now)

        due = loop.time() + timeout_s
        timer = loop.call_at(due, on_deadline, due, EXTENSIONS_MAX)
        try:
            yield
        finally:
            timer.cancel()


async def connect_tcp(
    protocol: asyncio.BaseProtocol, address: Address, timeout_s: float
) -> asyncio.Transport:
    """Connect to the first IP address of a host that accepts the connection.

    Each IP address gets an equal share of the timeout, so an unresponsive one cannot use it all.

    Raises:
        OSError: If no address accepts the connection. This includes TimeoutError.
        UnicodeError: If the host name is malformed.
        RuntimeError: If no thread can be started for the DNS lookup.
    """
    loop = asyncio.get_running_loop()
    last_error = OSError()
    async with lenient_timeout(timeout_s):
        ips = await _addresses(address)
        for ip in ips:
            try:
                async with lenient_timeout(timeout_s / len(ips)):
                    transport, _ = await loop.create_connection(lambda: protocol, ip, address[1])
            except OSError as error:
                last_error = error
            else:
                limit_read_size(transport)
                return transport
    raise last_error


def limit_read_size(transport: asyncio.BaseTransport) -> None:
    """Let a transport of asyncio's own event loop read at most READ_BYTES at once.

    Such a transport allocates 256 KiB for each read, which glibc maps, shrinks and unmaps. For a
    small message, these three system calls and a page fault cost more than the read itself.
    """
    if hasattr(transport, "max_size"):  # uvloop has one buffer for all reads
        transport.max_size = READ_BYTES


def set_keepalive(transport: asyncio.BaseTransport) -> None:
    """Enable TCP keepalive, so that an idle connection is closed if the other host is gone.

    The connection to a paused process stays open, because its kernel responds to the probes.
    """
    connection = transport.get_extra_info("socket")
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    if TCP_KEEPIDLE is None:
        return
    with contextlib.suppress(OSError):  # Wine and old versions of Windows reject these options
        connection.setsockopt(socket.IPPROTO_TCP, TCP_KEEPIDLE, KEEPALIVE_IDLE_S)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPINTVL, KEEPALIVE_INTERVAL_S)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPCNT, KEEPALIVE_PROBES)


async def _addresses(address: Address) -> list[str]:
    """Return the IP addresses of a host.

    A lookup takes seconds while a name server is down. So it keeps running if the caller times out,
    and the next connection attempt uses its result.
    """
    host, _ = address
    if ":" in host or host.replace(".", "").isdigit():
        return [host]  # this needs no thread, which a forked child would lose
    loop = asyncio.get_running_loop()
    lookups = _lookups.setdefault(loop, {})
    lookup = lookups.get(address)
    if lookup is None or _is_stale(lookup, loop.time()):
        task = loop.create_task(_look_up(address))
        # If nobody awaits it, asyncio must not log its error.
        task.add_done_callback(lambda done: done.cancelled() or done.exception())
        lookup = lookups[address] = _Lookup(task, loop.time())
    try:
        return await asyncio.shield(lookup.task)
    finally:
        if lookup.task.done():
            lookups.pop(address, None)


def _is_stale(lookup: _Lookup, now: float) -> bool:
    is_old = now > lookup.started_at + LOOKUP_AGE_MAX_S
    return lookup.task.cancelled() or (lookup.task.done() and is_old)


async def _look_up(address: Address) -> list[str]:
    loop = asyncio.get_running_loop()
    # The standard loop would queue the call in its default executor, which the program may fill.
    if type(loop).getaddrinfo is asyncio.BaseEventLoop.getaddrinfo:
        ask = partial(socket.getaddrinfo, *address, type=socket.SOCK_STREAM)
        found = await loop.run_in_executor(THREADS, ask)
    else:
        found = await loop.getaddrinfo(*address, type=socket.SOCK_STREAM)
    # A link-local IPv6 address needs its scope, as in fe80::1%2.
    return ["%".join(str(part) for part in (to[0], *to[3:]) if part) for *_, to in found]


def process_name() -> str:
    """This process as "host:pid", by which operators find it among those of all machines."""
    return f"{socket.gethostname()}:{os.getpid()}"
