"""Sends the calls of one process to the log. Calls that wait at the same time share an entry."""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections import deque
from collections.abc import Iterable
from typing import NamedTuple

import msgspec

from quorate.errors import QuorateError
from quorate.service.api.errors import (
    OutcomeUnknown,
    RequestFailed,
    Unavailable,
    WrongStore,
    unresolvable,
)
from quorate.service.recipes.replicated import log as log_format
from quorate.service.recipes.replicated.follower import RETRY_S, ObjectFollower, Submission
from quorate.service.recipes.replicated.log import Boundary, ObjectEntry, ObjectLog
from quorate.service.recipes.replicated.machine import CallResult

ENTRY_CALLS_MAX = 1000
"""Limits the time for which one entry occupies the event loop of each copy."""


class _WaitingCall(NamedTuple):
    encoded: bytes
    deadline: float
    result: asyncio.Future[CallResult]
    has_caller: bool


class Appender:
    """The queue of calls. One entry is in flight at a time, so calls are applied in their order."""

    def __init__(self, log: ObjectLog, follower: ObjectFollower) -> None:
        self._log = log
        self._follower = follower
        self._loop = asyncio.get_running_loop()
        self._queue = deque[_WaitingCall]()
        self._has_calls = asyncio.Event()
        self._batch: list[_WaitingCall] = []
        self._may_be_logged = False

    def submit(self, encoded: bytes, *, has_caller: bool = True) -> asyncio.Future[CallResult]:
        """Queue a call. The result also carries the error if the call fails in the store."""
        result = self._loop.create_future()
        deadline = self._follower.clock() + self._log.timeout
        self._queue.append(_WaitingCall(encoded, deadline, result, has_caller))
        self._has_calls.set()
        return result

    def stop(self, error: QuorateError) -> None:
        """Fail all calls, because the copy is being closed."""
        self._fail_batch(error)
        _fail(self._queue, error)

    async def run(self) -> None:
        """Send entries until the task is cancelled."""
        while True:
            await self._has_calls.wait()
            self._take_batch()
            if not self._batch:
                self._has_calls.clear()
                continue
            try:
                # WritesLost is raised only once, so background work must leave it to the program.
                if self._follower.error or any(call.has_caller for call in self._batch):
                    self._follower.check()
                with self._follower.submission(self._deliver) as submission:
                    await self._send(submission)
            except QuorateError as error:
                self._fail_batch(error)
            # The calls that are still waiting are known not to be in the log.
            self._queue.extendleft(call for call in self._batch[::-1] if not call.result.done())

    def _take_batch(self) -> None:
        self._batch, self._may_be_logged = [], False
        room = log_format.VALUE_BYTES
        now = self._follower.clock()
        while self._queue and len(self._batch) < ENTRY_CALLS_MAX:
            if self._batch and len(self._queue[0].encoded) > room:
                break
            call = self._queue.popleft()
            if call.deadline <= now:
                _fail([call], Unavailable(self._log.core.timeout_message))
            elif not call.result.done():  # otherwise its caller was cancelled
                self._batch.append(call)
                room -= len(call.encoded)

    def _deliver(self, results: list[CallResult]) -> None:
        for call, result in zip(self._batch, results, strict=True):
            if not call.result.done():
                call.result.set_result(result)

    async def _send(self, submission: Submission) -> None:
        """Return when each call of the batch has its result, or is known not to be in the log."""
        follower = self._follower
        is_full = len(follower.entry_ids) >= log_format.SEGMENT_ENTRIES
        entry = ObjectEntry(
            time.time(),
            follower.machine.calls,
            [msgspec.Raw(call.encoded) for call in self._batch],
            Boundary.SEGMENT if is_full else Boundary.NONE,
        )
        has_response = False
        for call in self._batch:  # in the order of their deadlines
            while not call.result.done() and follower.clock() < call.deadline:
                has_response = has_response or await self._write(submission, entry, call.deadline)
                retry_at = call.deadline if has_response else follower.clock() + RETRY_S
                await follower.wait(submission.has_ended, min(retry_at, call.deadline))
                # Calls may move to a new entry only if this one can never be applied. After a
                # write without a response, the same entry is retried instead: the original may
                # still arrive, and the store would not know that a new entry has the same calls.
                if submission.is_settled or not self._may_be_logged:
                    return
                if submission.is_untraceable:
                    raise Unavailable("this copy had to load a snapshot")
            _fail([call], self._unknown(self._log.core.timeout_message))

    async def _write(self, submission: Submission, entry: ObjectEntry, deadline: float) -> bool:
        """Try to append the entry once. Returns whether the store has responded."""
        follower = self._follower
        was_in_doubt, self._may_be_logged = self._may_be_logged, True
        timeout = deadline - follower.clock()
        with contextlib.suppress(OutcomeUnknown):
            try:
                is_added = await self._log.append(
                    submission.segment, submission.id, entry, follower.store_id, timeout
                )
            except RequestFailed as error:
                self._may_be_logged = was_in_doubt
                if isinstance(error, WrongStore):
                    follower.resynchronize()
                elif not error.retryable:
                    raise
            else:
                self._may_be_logged = was_in_doubt or is_added
                return True
        return False

    def _fail_batch(self, error: QuorateError) -> None:
        _fail(self._batch, self._unknown(str(error)) if self._may_be_logged else error)

    def _unknown(self, why: str) -> OutcomeUnknown:
        resolve = unresolvable(
            "a call of a replicated object cannot be resolved; let the command take an id and "
            "ignore one that it has seen, so that it can be retried"
        )
        return OutcomeUnknown(f"the call of {self._log} may take effect: {why}", resolve)


def _fail(calls: Iterable[_WaitingCall], error: QuorateError) -> None:
    for call in calls:
        if not call.result.done():
            call.result.set_result(CallResult(error=error))
