"""Writes a member's messages, once and in order. Sends that wait at the same time share a write."""

import asyncio
from collections import OrderedDict

import msgspec

from quorate._util.backoff import Backoff
from quorate.errors import InvalidValue
from quorate.recipes.groups.incarnation import Incarnation
from quorate.recipes.keys.core import ClientCore
from quorate.store.api.errors import (
    OutcomeUnknown,
    RequestFailed,
    Unavailable,
    WrongStore,
    unresolvable,
)

BATCH_BYTES_MAX = 256 << 10
"""Fits into a value on every kind of store."""
RETRY_S = 0.1
RETRY_MAX_S = 0.5


class Sender:
    """The queue of sends. One batch is in flight at a time, so none can overtake another.

    The queue has only the messages of callers that are still waiting, which bounds its size.
    """

    def __init__(self, core: ClientCore) -> None:
        self._core = core
        self._loop = asyncio.get_running_loop()
        self._queue = OrderedDict[asyncio.Future[None], list[bytes]]()
        self._has_sends = asyncio.Event()
        self._batch: list[asyncio.Future[None]] = []
        self._written = 0  # the number of the latest batch that is known to be in the store
        self._is_settled = asyncio.Event()
        self._may_be_written = False

    async def send(self, bodies: list[bytes], timeout_s: float) -> None:
        """Wait until the messages are in the store. Raises RequestFailed and OutcomeUnknown."""
        if (size := sum(map(len, bodies))) > BATCH_BYTES_MAX:
            raise InvalidValue(
                f"the messages of one send must be at most {BATCH_BYTES_MAX} bytes when encoded, "
                f"got {size}; send fewer or smaller ones"
            )
        outcome = self._loop.create_future()
        self._queue[outcome] = bodies
        self._has_sends.set()
        timer = self._loop.call_later(timeout_s, self._time_out, outcome)
        try:
            await outcome
        finally:
            timer.cancel()
            self._queue.pop(outcome, None)

    def _time_out(self, outcome: asyncio.Future[None]) -> None:
        why = self._core.timeout_message
        _fail([outcome], Unavailable(why) if outcome in self._queue else _unknown(why))

    def confirm(self, number: int) -> None:
        """Note that a batch is in the store, as its response or the watch has shown."""
        if number > self._written:
            self._written = number
            self._is_settled.set()
            for outcome in self._batch:
                if not outcome.done():
                    outcome.set_result(None)

    def abandon(self, error: Exception, *, has_seen_removal: bool = False) -> None:
        """Fail all sends, because the incarnation has ended."""
        # Only a member that has followed the stream up to its own removal knows that its batch is
        # not there. A partitioned member's batch may have reached all the others.
        is_unknown = self._may_be_written and not has_seen_removal
        _fail(self._batch, _unknown(str(error)) if is_unknown else error)
        _fail(list(self._queue), error)
        self._is_settled.set()  # a batch whose callers were told that it failed must not be retried

    async def run(self, incarnation: Incarnation) -> None:
        """Write batches until the lease has expired. Raises WrongStore."""
        self._written = 0
        while True:
            await self._has_sends.wait()
            if incarnation.lease.remaining_s <= 0:  # a write would only put its sends in doubt
                return
            encoded = self._take_batch()
            if self._batch:
                await self._write(incarnation, self._written + 1, encoded)
            else:
                self._has_sends.clear()

    def _take_batch(self) -> bytes:
        self._batch, self._may_be_written = [], False
        self._is_settled.clear()
        bodies: list[msgspec.Raw] = []
        room = BATCH_BYTES_MAX
        while self._queue:
            room -= sum(map(len, next(iter(self._queue.values()))))
            if room < 0:
                break
            outcome, more = self._queue.popitem(last=False)
            if not outcome.done():  # otherwise its caller may have been told that it has no effect
                self._batch.append(outcome)
                bodies += map(msgspec.Raw, more)
        return msgspec.json.encode(bodies)

    async def _write(self, incarnation: Incarnation, number: int, encoded: bytes) -> None:
        """Return when the batch is in the store, or is known never to get there."""
        # A batch in doubt is retried even after its callers have timed out. If the next batch took
        # its number, the late original could win, and be mistaken for the next batch.
        backoff = Backoff(RETRY_S, RETRY_MAX_S)
        while not self._is_settled.is_set():
            was_in_doubt, self._may_be_written = self._may_be_written, True
            try:
                if await incarnation.write(number, encoded):
                    self.confirm(number)
                await self._is_settled.wait()  # the watch shows the batch, or the removal
                return
            except OutcomeUnknown:
                pass
            except WrongStore:
                raise  # still in doubt: members may have read the batch before the store lost it
            except RequestFailed as error:
                self._may_be_written = was_in_doubt
                is_awaited = not all(outcome.done() for outcome in self._batch)
                if not (was_in_doubt or (error.retryable and is_awaited)):
                    return _fail(self._batch, error)
            await backoff.wait()


def _fail(outcomes: list[asyncio.Future[None]], error: Exception) -> None:
    for outcome in outcomes:
        if not outcome.done():
            outcome.set_exception(error)


def _unknown(why: str) -> OutcomeUnknown:
    resolve = unresolvable(
        "a send cannot be resolved; give the message an id, and let members ignore one that they "
        "have seen, so that it can be retried"
    )
    return OutcomeUnknown(f"the group may or may not get the message: {why}", resolve)
