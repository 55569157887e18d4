"""Group membership: each member has a key that is deleted when the member's lease expires."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import logging
import math
from collections.abc import AsyncIterator, Iterable
from typing import TYPE_CHECKING, Any

from quorate._util import clock
from quorate.errors import BadMessage
from quorate.service.api.errors import ACCESS_ERRORS, ServiceError, Unavailable
from quorate.service.api.items import Item
from quorate.service.api.messages import BATCHES_FOLDER, GROUPS_PREFIX
from quorate.service.recipes.core import ClientCore
from quorate.service.recipes.lease import LeasedKey
from quorate.service.recipes.names import key_prefix

if TYPE_CHECKING:
    from quorate.service.api.codec import Codec

log = logging.getLogger("quorate")

RETRY_S = 1.0
UNLISTED = "this process has lost its membership, and cannot rejoin"


def group_prefix(group: str) -> bytes:
    """The prefix of the keys of a group's members and messages."""
    return key_prefix(GROUPS_PREFIX, group)


def members_end(prefix: bytes) -> bytes:
    """The key after those of a group's members, and before those of their messages."""
    return prefix + BATCHES_FOLDER


def encode_info(info: Any) -> bytes:
    """Return the value of a member's key. Raises InvalidType and InvalidValue."""
    return _info_codec().encode(info)


def decode_infos(items: Iterable[Item]) -> list[Any]:
    """Decode the keys of members. One that is malformed is logged, and does not hide the others."""
    infos = []
    for item in items:
        try:
            infos.append(_info_codec().decode(item.value))
        except BadMessage as error:
            log.warning("ignoring the malformed record at %r: %r", item.key, str(error))
    return infos


@functools.cache
def _info_codec() -> Codec:
    from quorate.service.api.codec import Codec  # most programs never load the codec

    return Codec(Any, "info")


@contextlib.asynccontextmanager
async def membership(
    core: ClientCore, group: str, info: bytes, ttl_s: float
) -> AsyncIterator[None]:
    """Join a group for an `async with` block, and rejoin whenever the lease expires."""
    async with presence(core, group_prefix(group), info, ttl_s, f"group {group!r}"):
        yield


class Presence:
    """The latest key that `presence` has created. `rejoins` counts the keys before that one."""

    def __init__(self, lease: LeasedKey) -> None:
        self.lease = lease
        self.rejoins = 0
        self._replaced_at = -math.inf

    @property
    def rejoined_at(self) -> float:
        """The last `clock.now()` at which the process had lost its key; -inf if it never has."""
        return self._replaced_at if self.lease.remaining_s > 0 else clock.now()

    def replace(self, lease: LeasedKey) -> None:
        """Note that a new key has replaced the one that expired."""
        self.lease = lease
        self.rejoins += 1
        self._replaced_at = clock.now()


@contextlib.asynccontextmanager
async def presence(
    core: ClientCore, prefix: bytes, value: bytes, ttl_s: float, subject: str
) -> AsyncIterator[Presence]:
    """Maintain a leased key under `prefix`, and create a new one whenever its lease expires.

    Failures to do so are reported as health problems of `subject`.
    """
    current = Presence(await _join(core, prefix, value, ttl_s, subject))
    health = core.health.indicator(subject)

    async def keep_rejoining() -> None:
        while True:
            await current.lease.expired.wait()
            if not (core.is_connected or core.closed or health.reason):
                health.report_error(Unavailable(core.timeout_message), UNLISTED)
            # The client treats a lease as expired before the store does. Revoke the old lease
            # first, or this process would be listed twice until the store expires it.
            await current.lease.end()
            try:
                current.replace(await _join(core, prefix, value, ttl_s, subject))
            except ServiceError as error:
                if not core.closed:
                    health.report_error(error, UNLISTED)
                if isinstance(error, ACCESS_ERRORS):
                    return
                await asyncio.sleep(RETRY_S)
            else:
                health.recover()

    rejoining = asyncio.create_task(keep_rejoining())
    try:
        yield current
    finally:
        rejoining.cancel()
        health.close()
        try:
            await asyncio.gather(rejoining, return_exceptions=True)
        finally:
            await current.lease.end()


async def _join(
    core: ClientCore, prefix: bytes, value: bytes, ttl_s: float, subject: str
) -> LeasedKey:
    lease = LeasedKey(core, ttl_s, subject)
    try:
        await lease.begin(prefix, value)
    except BaseException:
        await lease.end()
        raise
    return lease
