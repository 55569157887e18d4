"""What a worker tells others in the key with which it holds a lock. That ends with the hold."""

import asyncio
import contextlib

import msgspec

from quorate._util.decoding import decode_json
from quorate.errors import BadMessage
from quorate.recipes.jobs.context import StopSignal
from quorate.recipes.jobs.running.supervisor import RETRY_S
from quorate.store.api.errors import ServiceError
from quorate.store.api.lock_values import with_fields, with_published_value
from quorate.store.api.messages import replace_leased_value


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


def obstacle_in(value: bytes) -> str:
    """Return the obstacle that the holder of a lock has noted in its key; empty for none."""
    try:
        noted: _Obstacle = decode_json(value, _Obstacle)
    except BadMessage:
        return ""
    return noted.obstacle
