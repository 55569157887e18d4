"""The status records that recovery and outbox relays publish in the store, for operators.

A record has the key `quorate/status/NAME/KIND`, and writing it requires the lock permission for
NAME. No decision depends on a record, so a failed write is only logged, and retried later.
"""

import asyncio
import logging
import math
from collections.abc import Iterable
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
        oldest: The Unix time at which the oldest of them was sent; None if there is none.
        dead: The number of messages that have used up their delivery attempts.
    """

    name: str
    backlog: Count = 0
    oldest: Timestamp | None = None
    dead: Count = 0


Status = InDoubtStatus | OutboxStatus


class StatusPublisher:
    """Writes records to the store when they change. Use it on the store's event loop."""

    def __init__(self, core: ClientCore) -> None:
        self._core = core
        self._stored: dict[bytes, tuple[Status, float]] = {}  # with the time of the comparison

    async def publish(self, status: Status) -> None:
        """Write a record if it has changed. This is cheap to call often, and only logs failures."""
        key = status_key(status)
        now = asyncio.get_running_loop().time()
        stored, compared = self._stored.get(key, (None, -math.inf))
        if status == stored and now < compared + RECHECK_S:
            return
        self._stored[key] = status, now
        value = msgspec.json.encode(status)
        try:
            item = await self._core.get(key)
            if item is None or item.value != value:
                await self._core.commit({}, {key: value}, self._core.store_id)
        except ServiceError as error:
            log.warning("could not publish the status of %r: %s", status.name, error)


def status_key(status: Status) -> bytes:
    """Return the key under which a record is stored."""
    kind = str(status.__struct_config__.tag)
    return key_prefix(STATUS_PREFIX, status.name) + kind.encode()


def decode_statuses(items: Iterable[tuple[bytes, bytes]]) -> list[Status]:
    """Decode the keys and values under `STATUS_PREFIX`, and skip any that are not records."""
    statuses: list[Status] = []
    for key, value in items:
        try:
            statuses.append(msgspec.structs.replace(decode_json(value, Status), name=name_in(key)))
        except BadMessage:  # written by a later version, or by another program
            log.debug("ignoring the status record %r", value[:100])
    return statuses


async def read_statuses(core: ClientCore, timeout: float | None = None) -> list[Status]:
    """Return all records that the client's user has permission to read, ordered by name."""
    snapshot = await visible_snapshot(core, STATUS_PREFIX, timeout)
    return decode_statuses((key, item.value) for key, item, _ in snapshot.events if item)
