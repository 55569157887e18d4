"""Lets other processes tell the token of a lock's only holder, also after a change of the id.

A token is derived from the id under which the lock was granted, which the holder's key does not
name. But its lease shows under which id the key was created, because the leases of each id are
numbered from that id. That is the same id, unless the holder has recorded its token in the key.
"""

from quorate.recipes.keys.core import ClientCore
from quorate.recipes.keys.lease import LeasedKey
from quorate.store.api.items import Item
from quorate.store.api.lock_values import notes_in, with_fields
from quorate.store.api.messages import replace_leased_value
from quorate.store.api.store_ids import fencing_token


def record_token(core: ClientCore, lease: LeasedKey, token: int) -> None:
    """Add the token to the key of a holder that has queued under an earlier id. Does not wait."""
    if core.target.complete_ids:  # otherwise `granting_id` returns the present id
        lease.value = with_fields(lease.value, token=token)
        writing = core.write(replace_leased_value(lease.key, lease.id, lease.value))
        writing.add_done_callback(lambda it: it.cancelled() or it.exception())


def granting_id(core: ClientCore, item: Item, store_id: int) -> int:
    """Return the id under which a key was created if that id is complete, or else `store_id`."""
    complete_ids = core.target.complete_ids
    ids = store_id, *complete_ids, *core.target.restart_ids
    created_under = max((id for id in ids if id < item.lease), default=store_id)
    return created_under if created_under in complete_ids else store_id


def token_of(item: Item, store_id: int) -> int:
    """Return the token that a holder has recorded, or else the one that follows from this id."""
    return notes_in(item.value).token or fencing_token(store_id, item.create_revision)
