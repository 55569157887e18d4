"""Lets other processes tell the token of a lock's holder, also after a change of the store's id.

A token is derived from the id under which the lock was granted, which the holder's key does not
name. That is the id under which the key was created, unless the holder has recorded its token in
the key. The key's lease shows that id, because the leases of each id are numbered from it. But only
the present id and those that ended with a clean restart are known. Any other token is shown as 0,
because a guess would be a token that nobody has.
"""

from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.lease import LeasedKey
from quorate.store.api.errors import ServiceError
from quorate.store.api.items import Item
from quorate.store.api.lock_values import notes_in, with_fields
from quorate.store.api.messages import replace_leased_value
from quorate.store.api.store_ids import fencing_token


async def record_token(core: ClientCore, lease: LeasedKey, token: int) -> bool:
    """Add the token to the key of a sole holder that queued under an earlier id.

    Returns False if that has failed, or may have.
    """
    lease.value = with_fields(lease.value, token=token)
    try:
        return (await core.write(replace_leased_value(lease.key, lease.id, lease.value))).succeeded
    except ServiceError:
        return False


async def confirmed_id(core: ClientCore, item: Item, store_id: int, timeout: float | None) -> int:
    """Return the id of the store, after a watch has reported a key of a queue under `store_id`.

    Returns 0 if the id cannot be confirmed.
    """
    if core.target.watches_report_id:
        return store_id
    # After another client has raised the tokens, a watch goes on under the former id, from which
    # this one would derive tokens that nobody has. The read of a queue checks the id.
    try:
        queue = item.key[: item.key.rfind(b"/") + 1]
        return (await core.read_queue(queue, 1, None, timeout)).store_id
    except ServiceError:
        return 0


def token_of(core: ClientCore, item: Item, store_id: int) -> int:
    """Return the token of a holder whose key was read under this id, or 0 if it is unknown."""
    notes, target = notes_in(item.value), core.target
    if notes.token or not store_id:
        return notes.token
    if not target.predates_id(item, store_id):
        return fencing_token(store_id, item.create_revision)
    ids = *target.complete_ids, *target.restart_ids
    created_under = max((id for id in ids if id < item.lease), default=0)
    # One of several holders records nothing, so it may have got the lock under any later id.
    if notes.permits == 1 and created_under in target.complete_ids:
        return fencing_token(created_under, item.create_revision)
    return 0
