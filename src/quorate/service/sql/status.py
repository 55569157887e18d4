"""The status records that recovery and the outbox's relay keep in the store, for operators.

A record has the key `quorate/status/NAME/KIND`, and writing it takes the lock right for NAME. No
decision depends on a record, so a write that fails is only logged, and repeated later.
"""

from __future__ import annotations

import asyncio
import logging
import math
from collections.abc import Iterable
from typing import Annotated

import msgspec

from quorate._util.decoding import decode_json
from quorate.errors import BadMessage
from quorate.service.api.errors import ServiceError
from quorate.service.api.messages import STATUS_PREFIX
from quorate.service.client.core import ClientCore
from quorate.service.client.recipes.lease import key_prefix
from quorate.service.client.recipes.prefix_snapshot import visible_snapshot

log = logging.getLogger("quorate")

IDS_MAX = 20
"""The most ids that a record should list."""
RECHECK_S = 10.0
"""How often an unchanged record is compared with the store, where another process may have left
one that is out of date."""

Count = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class InDoubtStatus(msgspec.Struct, frozen=True, tag="in-doubt"):
    """The branches in one database that are prepared, and that recovery has yet to finish.

    Attributes:
        name: The name of the database.
        count: The number of branches.
        oldest: Since when the oldest is known, in seconds since 1970; None if there is none.
        ids: The ids of the oldest transactions, at most `IDS_MAX`.
    """

    name: str
    count: Count = 0
    oldest: float | None = None
    ids: tuple[str, ...] = ()


class OutboxStatus(msgspec.Struct, frozen=True, tag="outbox"):
    """The messages in one outbox.

    Attributes:
        name: The name of the outbox.
        backlog: The number of messages that wait for delivery.
        oldest: When the oldest of them was written, in seconds since 1970; None if there is none.
        dead: The number of messages that the relay has given up on.
    """

    name: str
    backlog: Count = 0
    oldest: float | None = None
    dead: Count = 0


Status = InDoubtStatus | OutboxStatus


class StatusPublisher:
    """Writes records to the store when they change. Use it on the store's event loop."""

    def __init__(self, store: ClientCore) -> None:
        self._store = store
        self._stored: dict[bytes, tuple[Status, float]] = {}  # with the time of the comparison

    async def publish(self, status: Status) -> None:
        """Store a record. Calling this often with the same one is cheap. It raises no errors."""
        key = status_key(status)
        now = asyncio.get_running_loop().time()
        stored, compared = self._stored.get(key, (None, -math.inf))
        if status == stored and now < compared + RECHECK_S:
            return
        self._stored[key] = status, now
        value = msgspec.json.encode(status)
        try:
            item = await self._store.get(key)
            if item is None or item.value != value:
                await self._store.commit({}, {key: value}, self._store.store_id)
        except ServiceError as error:
            log.warning("the status of %r was not published: %s", status.name, error)


def status_key(status: Status) -> bytes:
    """The key of a record."""
    kind = str(status.__struct_config__.tag)
    return key_prefix(STATUS_PREFIX.decode(), status.name) + kind.encode()


def decode_statuses(values: Iterable[bytes]) -> list[Status]:
    """The records among the values of the keys that begin with `STATUS_PREFIX`."""
    statuses: list[Status] = []
    for value in values:
        try:
            statuses.append(decode_json(value, Status))
        except BadMessage:  # of a later version, or not written by us
            log.debug("ignoring the status record %r", value[:100])
    return statuses


async def read_statuses(store: ClientCore, timeout: float | None = None) -> list[Status]:
    """All records that the client's user may read, ordered by name."""
    snapshot = await visible_snapshot(store, STATUS_PREFIX, timeout)
    return decode_statuses(event.item.value for event in snapshot.events if event.item)
