"""Relays connections to the leader, for clients that cannot reach it."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Any

from quorate._util.net import join
from quorate.service.config import Address

CONNECT_S = 0.5


class _End(asyncio.Protocol):
    """One of two connections. Writes what it receives to the other one, which sets the speed."""

    def __init__(
        self,
        other: asyncio.Transport,
        lost: Callable[[Any], object],
        heard: Callable[[], object] = lambda: None,
    ) -> None:
        self._other, self._lost, self._heard = other, lost, heard

    def data_received(self, data: bytes) -> None:
        self._heard()
        self._other.write(data)

    def pause_writing(self) -> None:
        self._other.pause_reading()

    def resume_writing(self) -> None:
        self._other.resume_reading()

    def connection_lost(self, error: Exception | None) -> None:
        self._other.close()
        self._lost(error)


async def relay(
    client: asyncio.Transport, where: Address, heard: Callable[[], object] = lambda: None
) -> None:
    """Relay a client's connection to the leader at `where`, until either side closes it. Calls
    `heard` whenever the client sends something."""
    ended = asyncio.Event()
    try:
        onward = await join(_End(client, lambda _: ended.set()), where, CONNECT_S)
    except (OSError, UnicodeError, RuntimeError):
        return client.close()
    if client.is_closing():  # `ended` would never be set
        return onward.close()
    client.set_protocol(_End(onward, client.get_protocol().connection_lost, heard))
    await ended.wait()
