"""Group membership: each member has a key that exists as long as its lease."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import AsyncIterator
from typing import Any

import msgspec

from quorate.service.api.errors import ACCESS_ERRORS, ServiceError
from quorate.service.client.core import ClientCore
from quorate.service.client.recipes.lease import LeasedKey, key_prefix

log = logging.getLogger("quorate")

NAMESPACE = "quorate/groups/"
RETRY_S = 1.0


def group_prefix(group: str) -> bytes:
    """The prefix of the keys of a group's members."""
    return key_prefix(NAMESPACE, group)


def membership(
    store: ClientCore, group: str, info: Any, ttl_s: float
) -> contextlib.AbstractAsyncContextManager[None]:
    """Be a member of a group, and join it again whenever the lease runs out."""
    return presence(store, group_prefix(group), info, ttl_s)


@contextlib.asynccontextmanager
async def presence(
    store: ClientCore, prefix: bytes, info: Any, ttl_s: float
) -> AsyncIterator[None]:
    """Keep a key with this prefix, and create another whenever its lease runs out."""
    value = msgspec.json.encode(info)
    lease = await _join(store, prefix, value, ttl_s)

    async def keep_rejoining() -> None:
        nonlocal lease
        while True:
            await lease.expired.wait()
            await lease.end()  # otherwise this member might appear twice for a while
            try:
                lease = await _join(store, prefix, value, ttl_s)
            except ACCESS_ERRORS as error:
                log.error("a group cannot be joined again: %s", error)
                return
            except ServiceError:
                await asyncio.sleep(RETRY_S)

    rejoining = asyncio.create_task(keep_rejoining())
    try:
        yield
    finally:
        rejoining.cancel()
        try:
            await asyncio.gather(rejoining, return_exceptions=True)
        finally:
            await lease.end()


async def _join(store: ClientCore, prefix: bytes, value: bytes, ttl_s: float) -> LeasedKey:
    lease = LeasedKey(store, ttl_s)
    try:
        await lease.begin(prefix, value)
    except BaseException:
        await lease.end()
        raise
    return lease
