"""The watch of the blocking client."""

from quorate.client.blocking.loop_thread import LoopThread
from quorate.client.blocking.stream import BlockingStream
from quorate.errors import UsageError
from quorate.store.api.items import Change
from quorate.store.api.values import Duration, optional_seconds
from quorate.store.transports.watch import AsyncChangeStream


class ChangeStream(BlockingStream[Change]):
    """The changes of a watch, for a `for` loop, `next` or `poll`.

    Created by `Client.watch`.

    The watch starts when the first change is requested. It stops on `close`, at the end of a `with`
    block, or when the stream is garbage-collected. Only one thread at a time may read the stream.
    No change is lost if a wait is interrupted, for example by Ctrl-C or a gevent timeout.

    Example:
        >>> with client.watch("config/") as changes:
        ...     print(next(changes).is_snapshot)
        ...     print(changes.poll(0.01))
        True
        None
    """

    _async: AsyncChangeStream

    def __init__(self, loop: LoopThread, stream: AsyncChangeStream) -> None:
        super().__init__(loop, stream)
        self._revision: int | None = None
        self._store_id = 0
        self._is_closed = False

    @property
    def revision(self) -> int | None:
        """The revision up to which all changes have been read; None until that is known.

        It also advances when `poll` returns None. Pass it as `since` to resume the watch later.
        """
        return self._revision

    @property
    def store_id(self) -> int:
        """The id of the store to which `revision` refers; 0 until that is known."""
        return self._store_id

    def poll(self, wait: Duration | None) -> Change | None:
        """Wait for the next change, with a timeout.

        Args:
            wait: Seconds to wait. None waits until there is a change or the stream is closed.

        Returns:
            The change, or None if the wait timed out or another thread closed the stream.

        Raises:
            UsageError: If the stream is closed.
            RequestFailed: As described for `Client.watch`.
        """
        if self._is_closed:
            raise UsageError("the watch is closed; call watch() again")
        self._revision, self._store_id = self._loop.call(
            self._position_after(optional_seconds(wait, "wait"))
        )
        change = self._unread
        self._unread = None
        return change

    def close(self) -> None:
        """Stop the watch. Any thread may call this, which ends the reading thread's loop."""
        self._is_closed = True
        super().close()

    def __next__(self) -> Change:
        if self._is_closed:
            raise StopIteration
        return super().__next__()

    async def _position_after(self, timeout_s: float | None) -> tuple[int | None, int]:
        """Wait for an unread change. Returns the position of the stream after it."""
        await self._fetch(timeout_s)
        return self._async.revision, self._async.store_id
