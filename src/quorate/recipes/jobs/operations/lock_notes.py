"""What a worker tells others in the key with which it holds a lock. That ends with the hold."""

import asyncio
import contextlib
from typing import NamedTuple

import msgspec

from quorate._util.decoding import decode_json
from quorate.errors import BadMessage
from quorate.recipes.jobs.context import StopSignal
from quorate.recipes.jobs.running.supervisor import RETRY_S
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import name_in
from quorate.recipes.keys.prefix_snapshot import visible_snapshot
from quorate.recipes.locks.lock_queue import Holder, holder_in
from quorate.store.api.errors import ServiceError
from quorate.store.api.key_layout import LOCKS_PREFIX
from quorate.store.api.lock_values import with_fields, with_published_value
from quorate.store.api.messages import replace_leased_value


class BlockedHolder(NamedTuple):
    """A worker that holds a lock, and has noted an `obstacle` that keeps it from working."""

    lock: str
    holder: Holder
    obstacle: str


class _Obstacle(msgspec.Struct):
    obstacle: str = ""


async def annotate(signal: StopSignal, **fields: object) -> None:
    """Set fields in the key of a run's lock, which keeps its token and its published value.

    This retries until it succeeds, or the lock is no longer held. The lock must be exclusive,
    because other processes write to the key of a reader: see `locks.ancestors`.
    """
    holder, lease = signal.contender, signal.contender.lease
    assert lease is not None
    lease.value = with_fields(lease.value, **fields)
    while holder.held:
        with contextlib.suppress(ServiceError):  # the renewal of the lease reports an outage
            async with signal.writing:
                value = lease.value
                if signal.published is not None:
                    value = with_published_value(value, signal.published)
                await holder.spec.core.write(replace_leased_value(lease.key, lease.id, value))
                return
        await asyncio.sleep(RETRY_S)


async def blocked_holders(core: ClientCore) -> list[BlockedHolder]:
    """Return the holders that have noted an obstacle, among the locks that the user may read."""
    found = []
    for key, item, _ in (await visible_snapshot(core, LOCKS_PREFIX, None)).events:
        with contextlib.suppress(BadMessage):
            if item is not None and (obstacle := decode_json(item.value, _Obstacle).obstacle):
                found.append(BlockedHolder(name_in(key), holder_in(item.value), obstacle))
    return found
