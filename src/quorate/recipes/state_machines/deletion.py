"""Deletes a machine only if a condition on its latest state holds.

The condition is tested on this process's copy. The store then deletes the log only if it has no
entry beyond what the copy had applied. Otherwise, the condition is tested again.
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable

from quorate.recipes.keys.lock_fence import Fences
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.store.api.errors import (
    ObjectNotFound,
    OutcomeUnknown,
    ServiceError,
    Unavailable,
    WrongStore,
)


async def delete_if(
    copy: LocalCopy, holds: Callable[[], Awaitable[bool]], fences: Fences = ()
) -> bool:
    """Delete the log of a copy if a condition holds. Returns whether this call has deleted it.

    Args:
        copy: The copy, which must have caught up with the store since the caller began.
        holds: Tests the condition on the state that the copy has when the function is called.
        fences: The locks without which nothing may be deleted.

    Raises:
        ObjectNotFound: If the log does not exist, or has been deleted by another call.
        Unavailable: If other processes have kept adding entries until the timeout.
        OutcomeUnknown: If the response to the deletion was lost.
    """
    log, follower = copy.log, copy.follower
    deadline = follower.waiters.clock() + log.timeout
    while True:
        await copy.until_readable()
        if follower.manifest is None:
            raise ObjectNotFound(f"{log} does not exist")
        # The revision is taken before the test. A later one could include an entry that the
        # condition has not seen, and the store would then delete that entry, too.
        origin, revision = follower.origin, follower.revision
        if not await holds():
            return False
        try:
            if await log.delete_if_unchanged(origin, revision, fences):
                break
        except WrongStore:
            pass  # nothing was deleted, and catching up loads the log of the present store
        except OutcomeUnknown:
            # Another attempt could not tell this deletion from that of another process, and would
            # claim to have deleted nothing. So the caller gets the error. A job that lists objects
            # never returns to a deleted one, so the remaining time is used to free its space.
            with contextlib.suppress(ServiceError, TimeoutError):
                async with asyncio.timeout(deadline - follower.waiters.clock()):
                    await log.finish_deletion()
            raise
        if follower.waiters.clock() >= deadline:
            raise Unavailable(
                f"{log} was not deleted, because other calls kept changing it for {log.timeout:g} "
                "seconds; retry when it is less busy"
            )
        await follower.catch_up()
    follower.note_deletion()
    await log.try_to_finish_deletion()
    return True
