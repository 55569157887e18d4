"""Connections to hosts by name, also while name servers are slow."""

from __future__ import annotations

import asyncio
import contextlib
import socket
from collections.abc import AsyncIterator
from functools import partial
from weakref import WeakKeyDictionary

from quorate._util.threads import THREADS

Address = tuple[str, int]

KEPT_S = 60.0
"""A question to name servers that is so old, and has its answer, is asked anew: hosts move."""
LATE_S, TURNS = 0.01, 10
"""A timeout that is so late comes from an event loop that was blocked, and waits so often."""
_Lookup = tuple[asyncio.Task[list[str]], float]
_lookups = WeakKeyDictionary[asyncio.AbstractEventLoop, dict[Address, _Lookup]]()
"""By event loop: questions to name servers that are open, or whose answer nobody has used, each
with the time when it was asked."""


@contextlib.asynccontextmanager
async def unblocked(timeout_s: float) -> AsyncIterator[None]:
    """As asyncio.timeout, for answers of others: while the program blocks its event loop, they may
    have come, and nobody could see them."""
    loop = asyncio.get_running_loop()
    timer: asyncio.TimerHandle
    async with asyncio.timeout(None) as limit:

        def look(due: float, turns: int) -> None:
            nonlocal timer
            now = loop.time()
            if turns and now > due + LATE_S:
                due = now + min(now - due, timeout_s)
                timer = loop.call_at(due, look, due, turns - 1)
            else:
                limit.reschedule(now)

        due = loop.time() + timeout_s
        timer = loop.call_at(due, look, due, TURNS)
        try:
            yield
        finally:
            timer.cancel()


async def _addresses(where: Address) -> list[str]:
    """The addresses that a name stands for. That takes seconds while a name server is down: who has
    no time left leaves the question to the next attempt."""
    if ":" in where[0] or where[0].replace(".", "").isdigit():
        return [where[0]]  # it is one, and costs no thread, which a fork would miss
    loop = asyncio.get_running_loop()
    asked = _lookups.setdefault(loop, {})
    lookup, since = asked.get(where, (None, 0.0))
    if lookup is None or lookup.cancelled() or (lookup.done() and loop.time() > since + KEPT_S):
        lookup = loop.create_task(_look_up(where))
        lookup.add_done_callback(lambda it: it.cancelled() or it.exception())  # if in vain
        asked[where] = lookup, loop.time()
    try:
        return await asyncio.shield(lookup)
    finally:
        if lookup.done():
            asked.pop(where, None)


async def _look_up(where: Address) -> list[str]:
    loop = asyncio.get_running_loop()
    if type(loop).getaddrinfo is asyncio.BaseEventLoop.getaddrinfo:  # it would wait for a thread
        ask = partial(socket.getaddrinfo, *where, type=socket.SOCK_STREAM)
        found = await loop.run_in_executor(THREADS, ask)
    else:
        found = await loop.getaddrinfo(*where, type=socket.SOCK_STREAM)
    return ["%".join(str(part) for part in (to[0], *to[3:]) if part) for *_, to in found]


async def join(
    protocol: asyncio.BaseProtocol, where: Address, timeout_s: float
) -> asyncio.Transport:
    """Connect to the first address of a name that lets us; each has its share of the time, or else
    a silent one would take it all. Raises OSError, and so TimeoutError; UnicodeError if no host can
    have that name; RuntimeError if there is no thread to look it up."""
    problem, loop = OSError(), asyncio.get_running_loop()
    async with unblocked(timeout_s):
        addresses = await _addresses(where)
        for address in addresses:
            try:
                async with unblocked(timeout_s / len(addresses)):
                    transport, _ = await loop.create_connection(lambda: protocol, address, where[1])
            except OSError as error:
                problem = error
            else:
                return transport
    raise problem
