"""Reads the queues of locks without joining them, and evicts their holders."""

from collections import defaultdict
from urllib.parse import unquote

from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.names import key_prefix
from quorate.recipes.keys.prefix_snapshot import visible_snapshot
from quorate.recipes.locks.holder_tokens import confirmed_id, token_of
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.recipes.locks.queue_entries import QueueEntry, admits, count_holders, holder_in
from quorate.recipes.locks.shared_keys import SHARED
from quorate.store.api.items import Item
from quorate.store.api.key_layout import LOCKS_PREFIX
from quorate.store.api.store_ids import fencing_token


async def list_queues(core: ClientCore, timeout: float | None) -> list[QueueEntry]:
    """Return the holders and waiters that the user may read, by lock name and queue position."""
    snapshot = await visible_snapshot(core, LOCKS_PREFIX, timeout)
    items = [event.item for event in snapshot.events if event.item]
    store_id = await confirmed_id(core, items[0], snapshot.store_id, timeout) if items else 0
    queues = defaultdict[bytes, list[Item]](list)  # two spellings of a key can give the same name
    for item in sorted(items, key=lambda item: item.create_revision):
        queues[item.key.rpartition(b"/")[0]].append(item)
    entries = []
    for queue in queues.values():
        holders = count_holders(queue)
        for position, item in enumerate(queue):
            name = unquote(item.key.removeprefix(LOCKS_PREFIX).rpartition(b"/")[0])
            if holds := position < holders:
                token = token_of(core, item, store_id)
            else:
                token = fencing_token(store_id, item.create_revision) if store_id else 0
            entries.append(QueueEntry(name, token, holder_in(item.value), holds))
    return sorted(entries, key=lambda entry: entry.lock)


async def is_locked(spec: LockSpec) -> bool:
    """Return whether a new contender would have to wait."""
    head = await spec.core.read_queue(spec.prefix, spec.permits, None, None)
    return not admits(spec.permits, [holder_in(item.value).permits for item in head.items])


async def has_waiters(spec: LockSpec) -> bool:
    """Return whether anybody waits for a lock that the caller holds."""
    head = await spec.core.read_queue(spec.prefix, min(spec.permits + 1, SHARED), None, None)
    return count_holders(head.items) < len(head.items)


async def evict_holders(core: ClientCore, name: str, timeout: float | None) -> bool:
    """Revoke the leases of all holders of a lock. Returns False if there was no holder."""
    prefix = key_prefix(LOCKS_PREFIX, name)
    holders = (await core.read_queue(prefix, 1, None, timeout)).items
    if not holders:
        return False
    permits = holder_in(holders[0].value).permits
    if permits > 1:
        queue = (await core.read_queue(prefix, permits, None, timeout)).items
        holders = queue[: count_holders(queue)]
    # Revoke by lease id, and not "whoever is first". The request may be delayed or retried, and if
    # the holder released the lock in the meantime, it would otherwise evict the next holder.
    for holder in holders:
        await core.revoke(holder.lease, core.timeout if timeout is None else timeout, forced=True)
    return bool(holders)
