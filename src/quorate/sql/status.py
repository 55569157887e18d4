"""The status records that recovery and outbox relays publish in the store, for operators.

A record has the key `quorate/status/NAME/KIND`, and writing it requires the lock permission for
NAME. No decision depends on a record, so a failed write is only logged, and retried later.

A record outlives its writer, so its JSON also has the time at which it was last known to be true.
"""

import asyncio
import logging
import math
import time
from collections.abc import Iterable
from itertools import starmap
from typing import Annotated

import msgspec

from quorate._util.decoding import Timestamp, decode_json
from quorate.errors import BadMessage
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import key_prefix, name_in
from quorate.recipes.keys.prefix_snapshot import visible_snapshot
from quorate.store.api.errors import ServiceError
from quorate.store.api.key_layout import STATUS_PREFIX

log = logging.getLogger("quorate")

IDS_MAX = 20
"""The maximum number of transaction ids in a record."""
RECHECK_S = 10.0
"""How often an unchanged record is compared with the store. Another process may have overwritten
it with an outdated one."""
RENEW_S = 20.0
"""How often an unchanged record gets a new time, so that readers can tell when its writer stops."""

Count = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class InDoubtStatus(msgspec.Struct, frozen=True, tag="in-doubt"):
    """The branches in one database that are prepared, and that recovery has yet to finish.

    Attributes:
        name: The name of the database.
        count: The number of branches.
        oldest: The Unix time at which the oldest was prepared or first seen; None if there is none.
        ids: The ids of the oldest transactions, at most `IDS_MAX`.
    """

    name: str
    count: Count = 0
    oldest: Timestamp | None = None
    ids: tuple[str, ...] = ()


class OutboxStatus(msgspec.Struct, frozen=True, tag="outbox"):
    """The messages in one outbox.

    Attributes:
        name: The name of the outbox.
        backlog: The number of messages that wait for delivery.
        oldest: The Unix time since which the oldest of them has been waiting, apart from waits that
            RetryAfter has requested; None if there is none.
        dead: The number of messages that have used up their delivery attempts.
    """

    name: str
    backlog: Count = 0
    oldest: Timestamp | None = None
    dead: Count = 0


Status = InDoubtStatus | OutboxStatus


class _Time(msgspec.Struct):
    """The part of a record that says when it was true. Quorate 0.4.0 does not write it."""

    time: Timestamp | None = None


class StatusPublisher:
    """Writes records to the store when they change. Use it on the store's event loop."""

    def __init__(self, core: ClientCore) -> None:
        self._core = core
        self._stored: dict[bytes, tuple[Status, float]] = {}  # with the time of the comparison

    async def publish(self, status: Status, counted_at: float | None = None) -> None:
        """Write a record if it has changed, or its time is due for renewal.

        This is cheap to call often, and only logs failures. `counted_at` is the Unix time at which
        the status was true, if that is not now.
        """
        key = status_key(status)
        now = asyncio.get_running_loop().time()
        stored, compared = self._stored.get(key, (None, -math.inf))
        if status == stored and now < compared + RECHECK_S:
            return
        self._stored[key] = status, now
        counted_at = time.time() if counted_at is None else counted_at
        try:
            item = await self._core.get(key)
            found, found_at = _decode(key, item.value) if item else (None, None)
            if found != status or (found_at or 0) + RENEW_S <= counted_at:
                value = msgspec.json.encode(msgspec.to_builtins(status) | {"time": counted_at})
                await self._core.commit({}, {key: value}, self._core.store_id)
        except ServiceError as error:
            log.warning("could not publish the status of %r: %s", status.name, error)


def status_key(status: Status) -> bytes:
    """Return the key under which a record is stored."""
    kind = str(status.__struct_config__.tag)
    return key_prefix(STATUS_PREFIX, status.name) + kind.encode()


def decode_statuses(items: Iterable[tuple[bytes, bytes]]) -> list[Status]:
    """Decode the keys and values under `STATUS_PREFIX`, and skip any that are not records."""
    return [status for status, _ in decode_timed_statuses(items)]


def decode_timed_statuses(
    items: Iterable[tuple[bytes, bytes]],
) -> list[tuple[Status, float | None]]:
    """Decode the records like `decode_statuses`, each with its Unix time if it has one."""
    return [(status, counted_at) for status, counted_at in starmap(_decode, items) if status]


def _decode(key: bytes, value: bytes) -> tuple[Status | None, float | None]:
    try:
        status = msgspec.structs.replace(decode_json(value, Status), name=name_in(key))
        return status, decode_json(value, _Time).time
    except BadMessage:  # written by a later version, or by another program
        log.debug("ignoring the status record %r", value[:100])
        return None, None


async def read_statuses(core: ClientCore, timeout: float | None = None) -> list[Status]:
    """Return all records that the client's user has permission to read, ordered by name."""
    return [status for status, _ in await read_timed_statuses(core, timeout)]


async def read_timed_statuses(
    core: ClientCore, timeout: float | None = None
) -> list[tuple[Status, float | None]]:
    """Return the records like `read_statuses`, each with its Unix time if it has one."""
    snapshot = await visible_snapshot(core, STATUS_PREFIX, timeout)
    return decode_timed_statuses((key, item.value) for key, item, _ in snapshot.events if item)
