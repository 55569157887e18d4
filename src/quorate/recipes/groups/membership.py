"""Group membership: each member has a key that is deleted when the member's lease expires."""

import asyncio
import contextlib
import functools
import logging
import math
from collections.abc import AsyncIterator, Iterable
from typing import Any

from quorate._util import clock
from quorate._util.backoff import Backoff
from quorate.errors import BadMessage
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.lease import LeasedKey
from quorate.recipes.keys.names import key_prefix
from quorate.store.api.errors import ACCESS_ERRORS, ServiceError, Unavailable
from quorate.store.api.items import Item
from quorate.store.api.key_layout import BATCHES_FOLDER, GROUPS_PREFIX, VIEW_MARKER
from quorate.store.api.messages import Comparison, Put, Relation, Target, Txn
lazy from quorate.recipes.codec import Codec, unannotated

log = logging.getLogger("quorate")

RETRY_S = 1.0
"""The maximum delay between two attempts to rejoin."""
UNLISTED = "this process has lost its membership, and cannot rejoin"


def group_prefix(group: str) -> bytes:
    """Return the prefix of the keys of a group's members and messages."""
    return key_prefix(GROUPS_PREFIX, group)


def members_end(prefix: bytes) -> bytes:
    """Return the key after those of a group's members, and before those of their messages."""
    return prefix + BATCHES_FOLDER


def rewrite_view_marker(prefix: bytes) -> Txn:
    """Return the operation that must accompany each join. See `Incarnation._require_no_gap`."""
    key = prefix + VIEW_MARKER
    exists = Comparison(key, Target.VERSION, Relation.GREATER, 0)
    return Txn([exists], [Put(key, b"", keep_lease=True)])


def rejoin_backoff() -> Backoff:
    """Return the delays between attempts to rejoin."""
    return Backoff(RETRY_S / 2, RETRY_S)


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
    return Codec(unannotated(), "info")


@contextlib.asynccontextmanager
async def membership(
    core: ClientCore, group: str, info: bytes, ttl_s: float
) -> AsyncIterator[None]:
    """Join a group for an `async with` block, and rejoin whenever the lease expires."""
    prefix = group_prefix(group)
    async with presence(core, prefix, info, ttl_s, f"group {group!r}", rewrite_view_marker(prefix)):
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
    core: ClientCore,
    prefix: bytes,
    value: bytes,
    ttl_s: float,
    subject: str,
    also: Txn | None = None,
) -> AsyncIterator[Presence]:
    """Maintain a leased key under `prefix`, and create a new one whenever its lease expires.

    Failures to do so are reported as health problems of `subject`. `also` is applied
    atomically with the creation of each key.
    """
    current = Presence(await _join(core, prefix, value, ttl_s, subject, also))
    health = core.health.indicator(subject)

    async def keep_rejoining() -> None:
        backoff = rejoin_backoff()
        while True:
            await current.lease.expired.wait()
            if not (core.is_connected or core.closed or health.reason):
                health.report_error(Unavailable(core.timeout_message), UNLISTED)
            # The client treats a lease as expired before the store does. Revoke the old lease
            # first, or this process would be listed twice until the store expires it.
            await current.lease.end()
            try:
                current.replace(await _join(core, prefix, value, ttl_s, subject, also))
            except ServiceError as error:
                if not core.closed:
                    health.report_error(error, UNLISTED)
                if isinstance(error, ACCESS_ERRORS):
                    return
                await backoff.wait()
            else:
                backoff.reset()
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
    core: ClientCore, prefix: bytes, value: bytes, ttl_s: float, subject: str, also: Txn | None
) -> LeasedKey:
    lease = LeasedKey(core, ttl_s, subject)
    try:
        await lease.begin(prefix, value, also)
    except BaseException:
        await lease.end()
        raise
    return lease
