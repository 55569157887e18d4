"""Retires a store whose data is about to move elsewhere, so that it never grants another lock."""

from quorate.errors import UsageError
from quorate.store.api import key_layout, messages
from quorate.store.api.errors import StoreRetired
from quorate.store.api.values import prefix_end
from quorate.store.transports.transport import ClientTransport


async def retire(transport: ClientTransport, timeout_s: float) -> None:
    """Make a store reject all later reads and writes, except for backups. This is idempotent.

    The transport is closed afterwards.

    Raises:
        UsageError: If a lock is held. The store is then unchanged.
        ServiceError: If the store cannot be reached.
    """
    # The test for locks and the retirement are one transaction. Suppose that worker A acquired a
    # lock between the two, with a ttl of a minute. A would rely on that lock until its next renewal
    # failed. The restored store does not know A, and would grant the same lock to B at once.
    locks = key_layout.LOCKS_PREFIX
    no_locks = messages.Comparison(
        locks, messages.Target.VERSION, messages.Relation.EQUAL, 0, end=prefix_end(locks)
    )
    transaction = messages.Txn([no_locks], [messages.Put(key_layout.RETIRED_KEY, b"")], [])
    try:
        if not (await transport.write(transaction, timeout_s)).succeeded:
            raise UsageError(
                "cannot retire the store while locks are held; stop the programs that use it, "
                "and retry. `quorate locks --namespace ''` lists the holders in all namespaces"
            )
    except StoreRetired:  # by an earlier call
        return
    finally:
        await transport.close()
