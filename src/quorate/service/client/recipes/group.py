"""Groups: each member has a key that exists as long as its lease."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import AsyncIterator
from typing import Any

import msgspec

from quorate.service.api import messages
from quorate.service.api.errors import ServiceError, Unavailable
from quorate.service.client.recipes.lock import Lease, prefix_of
from quorate.service.client.rpc.dispatcher import Dispatcher

AGAIN_S = 1.0


GROUPS = "quorate/groups/"


@contextlib.asynccontextmanager
async def join_group(client: Dispatcher, group: str, info: Any, ttl: float) -> AsyncIterator[None]:
    """Be a member of a group; join again whenever the lease runs out."""
    value = msgspec.json.encode(info)
    lease = await _join(client, group, value, ttl)

    async def stay() -> None:
        nonlocal lease
        while True:
            await lease.ended.wait()
            await lease.end()  # otherwise this member might appear twice for a while
            try:
                lease = await _join(client, group, value, ttl)
            except ServiceError:
                await asyncio.sleep(AGAIN_S)

    staying = asyncio.create_task(stay())
    try:
        yield
    finally:
        staying.cancel()
        try:
            await asyncio.gather(staying, return_exceptions=True)
        finally:
            await lease.end()


async def _join(client: Dispatcher, group: str, value: bytes, ttl: float) -> Lease:
    lease = Lease(client, ttl)
    try:
        await lease.begin()
        key = f"{prefix_of(GROUPS, group)}{lease.number:016x}".encode()
        if not (await lease.ask(messages.PutLeased(key, value, lease.number))).succeeded:
            raise Unavailable(f"the lease in group {group!r} ran out before it was used")
    except BaseException:
        await lease.end()
        raise
    return lease
