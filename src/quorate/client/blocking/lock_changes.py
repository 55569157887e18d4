"""The changes of a lock, for the blocking client."""

from quorate.client.blocking.stream import BlockingStream
from quorate.recipes.locks.lock_state import LockState


class LockChanges(BlockingStream[LockState]):
    """The current state of a lock and then each new state, for a `for` loop, `next` or `poll`.

    Created by `Lock.changes`.

    The stream starts when the first state is requested. It stops on `close`, at the end of a `with`
    block, or when it is garbage-collected. Only one thread at a time may read it.

    Example:
        >>> with client.lock("primary").changes() as changes:
        ...     print(next(changes))
        ...     print(changes.poll(0.01))
        LockState(holder=None, token=0, value=None)
        None
    """
