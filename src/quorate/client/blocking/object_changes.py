"""The changes of a replicated object, for the blocking client."""

from quorate.client.blocking.stream import BlockingStream
from quorate.recipes.objects.object_change import ObjectChange


class ObjectChanges[T](BlockingStream[ObjectChange[T]]):
    """The state of a replicated object and then its changes, for a `for` loop, `next` or `poll`.

    Created by `Replicated.changes`.

    The stream starts when the first change is requested. It stops on `close`, at the end of a
    `with` block, or when it is garbage-collected. Only one thread at a time may read it. No change
    is lost if a wait is interrupted, for example by Ctrl-C.

    Example:
        >>> with client.replicated("bank", Bank).changes() as changes:
        ...     print(next(changes).state)
        ...     print(changes.poll(0.01))
        Bank(balances={})
        None
    """
