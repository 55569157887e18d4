"""Decides when this process stores a snapshot of an object, and stores it.

A snapshot is due when the log has grown by the size of the state, which bounds the log and keeps
the cost of a call constant. One is also due shortly after any call, and when a caller closes its
copy. That lets copies compare digests early, and leaves no old calls for edited code to replay.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import random
import time

from quorate.errors import QuorateError
from quorate.service.api.errors import PermissionDenied, ServiceError, StoreFull, WrongStore
from quorate.service.health.problems import HealthReason
from quorate.service.recipes.replicated.follower import ObjectFollower
from quorate.service.recipes.replicated.log import Boundary, ObjectEntry, ObjectLog

LOG_BYTES_MIN = 1 << 20
"""The log may always grow to this size. A state below this size is also stored on closing."""
DELAY_S = 2.0
"""The time from a call to the next snapshot of a small state."""
IDLE_BYTES_PER_S = 20_000
"""A larger state waits longer, so that such snapshots write no more than this on average."""
WRITER_BYTES_PER_S = 1 << 20
"""A writer that is slower than this is presumed dead. Each further attempt gets twice the time."""
DOUBLINGS_MAX = 6


class Snapshotter:
    """The task that stores snapshots.

    Attributes:
        has_called: Whether this process has made a call. Other processes write a snapshot only if
            the callers have not, for example because they were killed.
    """

    def __init__(self, log: ObjectLog, follower: ObjectFollower) -> None:
        self.has_called = False
        self._log = log
        self._follower = follower
        self._health = log.core.health.indicator(str(log))
        self._writing = asyncio.Lock()

    async def run(self) -> None:
        """Store snapshots until the task is cancelled."""
        with contextlib.closing(self._health):
            while True:
                try:
                    await self._store_when_due()
                except QuorateError as error:
                    is_reader = isinstance(error, PermissionDenied) and not self.has_called
                    if self._follower.error is None and not is_reader:
                        self._health.report_error(error, "cannot store a snapshot")
                    await asyncio.sleep(DELAY_S)

    async def finish(self) -> None:
        """Before closing: complete a snapshot in progress, and store one if it is cheap or due.

        Raises UsageError if the state cannot be encoded. Errors of the store are ignored, because
        all calls are in the log.
        """
        follower = self._follower
        if not self.has_called or follower.error or not self._log.core.is_connected:
            return
        calls = follower.machine.calls
        deadline = follower.clock() + self._log.timeout
        with contextlib.suppress(ServiceError):
            async with self._writing:
                while follower.manifest.calls < calls and follower.clock() < deadline:
                    is_cheap = follower.machine.size < LOG_BYTES_MIN
                    if not (is_cheap or self._is_log_long() or follower.unfinished):
                        return
                    if not follower.invalid_state and not await self._await_writer(deadline):
                        continue
                    await self._store()
                    if follower.invalid_state is not None:
                        raise follower.invalid_state

    def _is_log_long(self) -> bool:
        return self._follower.log_bytes >= max(LOG_BYTES_MIN, self._follower.machine.size)

    async def _store_when_due(self) -> None:
        follower = self._follower
        await follower.wait(lambda: follower.is_loaded)
        manifest = follower.manifest

        def is_replaced() -> bool:
            return follower.manifest.segment != manifest.segment

        if follower.machine.calls == manifest.calls:
            self._health.recover()
        await follower.wait(lambda: follower.machine.calls > manifest.calls or is_replaced())
        delay_s = DELAY_S + follower.machine.size / IDLE_BYTES_PER_S
        delay_s *= random.uniform(1, 1.25) if self.has_called else random.uniform(2, 3)
        await follower.wait(
            lambda: is_replaced() or follower.unfinished or self._is_log_long(),
            follower.clock() + delay_s,
        )
        if await self._await_writer(math.inf) and not is_replaced():
            async with self._writing:
                await self._store()
        if is_replaced():
            self._health.recover()
        elif follower.invalid_state is not None:
            self._health.report(
                HealthReason.INVALID_VALUE,
                f"cannot store a snapshot, so the log grows: {follower.invalid_state}",
                "correct the annotation, or repair the state with a command",
            )
            calls = follower.machine.calls
            await follower.wait(lambda: follower.machine.calls != calls)

    async def _await_writer(self, deadline: float) -> bool:
        """Give the writer of the latest checkpoint its time. Returns whether to write another."""
        follower = self._follower
        await follower.wait(follower.is_readable)
        unfinished = follower.unfinished
        if unfinished is None:
            return True
        allowed_s = DELAY_S + follower.machine.size / WRITER_BYTES_PER_S
        due_at = unfinished.began_at + allowed_s * 2 ** min(unfinished.attempt - 1, DOUBLINGS_MAX)
        has_ended = await follower.wait(
            lambda: follower.unfinished is not unfinished, min(due_at, deadline)
        )
        return not has_ended and due_at <= deadline

    async def _store(self) -> None:
        log, follower = self._log, self._follower
        with follower.submission() as submission:
            if follower.unfinished is not None:
                await log.abandon_snapshot(follower.unfinished.segment)
            entry = ObjectEntry(time.time(), follower.machine.calls, [], Boundary.CHECKPOINT)
            try:
                await log.append(
                    submission.segment, submission.id, entry, follower.store_id, log.timeout
                )
            except WrongStore:
                follower.resynchronize()
            await follower.wait(submission.has_ended, follower.clock() + log.timeout)
        if submission.snapshot is None:  # another process has closed the segment first
            return
        manifest, state = submission.snapshot
        try:
            await log.write_snapshot(manifest, state)
        except StoreFull:
            await log.abandon_snapshot(manifest.segment)  # its parts would keep the store full
            raise
