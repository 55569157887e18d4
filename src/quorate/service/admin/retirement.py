"""Retires a store whose data is about to move elsewhere, so that it never grants another lock."""

from __future__ import annotations

from quorate.errors import UsageError
from quorate.service.api import messages
from quorate.service.api.errors import StoreRetired, Unsupported
from quorate.service.api.values import prefix_end
from quorate.service.client.core import ClientCore
from quorate.service.config import Members
from quorate.service.location import Where

LOCKS = messages.LEASED_PREFIXES[0]


async def retire(where: Where | Members, timeout_s: float) -> None:
    """Make a store reject all later reads and writes, except for backups. This is idempotent.

    Raises:
        UsageError: If a lock is held. The store is then unchanged.
        ServiceError: If the store cannot be reached.
    """
    # The test for locks and the retirement are one transaction. Suppose that worker A acquired a
    # lock between the two, with a ttl of a minute. A would rely on that lock until its next renewal
    # failed. The restored store does not know A, and would grant the same lock to B at once.
    no_locks = messages.Comparison(
        LOCKS, messages.Target.VERSION, messages.Relation.EQUAL, 0, end=prefix_end(LOCKS)
    )
    transaction = messages.Txn([no_locks], [messages.Put(messages.RETIRED_KEY, b"")], [])
    async with ClientCore(where, timeout_s) as store:
        try:
            if not (await store.write(transaction)).succeeded:
                raise UsageError(
                    "cannot retire the store while locks are held; stop the programs that use it, "
                    "and retry when `quorate locks --namespace ''` lists nothing"
                )
            await store.get(messages.RETIRED_KEY)
        except StoreRetired:
            return
        await store.write(messages.Delete(messages.RETIRED_KEY))
    raise Unsupported("the store's server is too old to be retired; upgrade it, and retry")
