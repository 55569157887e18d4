"""Rejects a wait for a lock that the caller's own acquisitions would never let end."""

from collections.abc import Collection, Sequence

from quorate.errors import UsageError
from quorate.recipes.keys.core import ClientCore
from quorate.recipes.locks.lock_spec import LockSpec
from quorate.recipes.locks.queue_entries import admits, holder_in
from quorate.recipes.locks.shared_keys import SHARED, HeldKey, OuterHold


async def reject_deadlock(spec: LockSpec, own: Sequence[OuterHold], deadline: float | None) -> None:
    """Raise an error if the caller's own acquisitions can keep it waiting forever."""
    # After an interrupt, the caller's previous hold may still be on its way out of the store.
    holds = {hold.held_key: hold for hold in own if hold.held}
    if _may_wait_in(spec, holds):
        return
    keys = [key for key in holds if await is_in_store(spec.core, key)]
    if not _may_wait_in(spec, keys):
        raise (UsageError if deadline is None else TimeoutError)(
            f"waiting for lock {spec.name!r} would deadlock, because it is already held "
            f"by {holds[keys[0]].holder_name}"
        )


def _may_wait_in(spec: LockSpec, keys: Collection[HeldKey]) -> bool:
    """Return whether the caller may wait for the lock while it holds it with these keys."""
    limits = [key.permits for key in keys]
    # A reader waits only for a stricter key, which may itself be waiting for the caller's.
    is_shared = bool(limits) and SHARED in (spec.permits, *limits)
    return not is_shared and admits(spec.permits, limits)


async def is_in_store(core: ClientCore, key: HeldKey) -> bool:
    """Check whether a key exists in a client's store.

    Only the store can tell. A lock of the same name may belong to another cluster, and two clients
    may spell the addresses of one cluster differently.
    """
    item = await core.get(key.key)
    return item is not None and (item.lease, holder_in(item.value).since) == (key.lease, key.since)
