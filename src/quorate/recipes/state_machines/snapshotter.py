"""Decides when this process stores a snapshot of a machine, and stores it.

A snapshot is due when it would free half the size of the state. That bounds the log, and keeps the
cost of a command independent of the state's size. Whether a snapshot is due depends on the log
alone, and any process that writes to the machine may store it.

A small machine may have a longer log while it is in use. A writer *trims* that log, with a snapshot
that also ends the segment, when the machine has become quiet or when the writer closes its copy.
"""

import asyncio
import contextlib
import math
import random
import time

import msgspec

from quorate._util.backoff import Backoff
from quorate.errors import QuorateError
from quorate.recipes.state_machines.appender import is_segment_old, next_entry
from quorate.recipes.state_machines.follower import MachineFollower
from quorate.recipes.state_machines.log import (
    ENTRY_OVERHEAD_BYTES,
    LogPosition,
    MachineLog,
    new_id,
)
from quorate.recipes.state_machines.snapshot_room import room_for_snapshot
from quorate.recipes.state_machines.submissions import Submission
from quorate.store.api.errors import ServiceError, StoreFull, WrongStore
from quorate.store.api.messages import Reserve
from quorate.store.health.problems import HealthReason

LOG_BYTES_MIN = 64 << 10
"""The log may grow to this size while the machine is in use."""
QUIET_LOG_BYTES_MIN = 4 << 10
"""A log that is smaller than this many bytes is not trimmed."""
QUIET_S = 5.0
"""A machine is quiet after this time without an entry. Its log is trimmed at most that often."""
BUSY_LOG_BYTES_MIN = 512 << 10
"""The log may grow to this size while its segment is new, so that a busy machine is not slowed."""
START_DELAY_S = 0.1
"""The longest delay before a background snapshot begins. The delay lets a process exit right after
its call, without leaving an unfinished snapshot for which other processes would wait."""
WRITER_S = 2.0
WRITER_BYTES_PER_S = 1 << 20
"""A writer is presumed dead after WRITER_S plus the time for its snapshot at this rate. Each
further attempt gets twice as long."""
DOUBLINGS_MAX = 6
FULL_STORE_DOUBLINGS_MAX = 10
"""A snapshot that did not fit into the store is retried after a delay that doubles at most this
many times, to about half an hour. It is retried sooner if the machine has changed by an eighth of
its size."""


def allowed_log_bytes(state_bytes: int, *, is_busy: bool) -> int:
    """Return the size of the log at which a snapshot is due."""
    return max(state_bytes // 2, BUSY_LOG_BYTES_MIN if is_busy else LOG_BYTES_MIN)


class Snapshotter:
    """Stores snapshots in the background, and on request."""

    def __init__(self, log: MachineLog, follower: MachineFollower) -> None:
        self._log = log
        self._follower = follower
        self._health = log.core.health.indicator(str(log))
        self._writing = asyncio.Lock()
        self._trimmed_position: LogPosition | None = None

    async def run(self) -> None:
        """Store snapshots until the task is cancelled."""
        waiters = self._follower.waiters
        backoff = Backoff(1.0, 30.0)
        with contextlib.closing(self._health):
            while True:
                if not self._is_due():
                    self._health.recover()
                    backoff.reset()
                try:
                    await self._trim_until_due()
                    await asyncio.sleep(random.uniform(0.5, 1) * START_DELAY_S)
                    await self._await_next_attempt()
                    if not await self._store_if_due():
                        await backoff.wait()
                except QuorateError as error:
                    if waiters.error is None and not self._log.core.closed:
                        self._health.report_error(error, "cannot store a snapshot")
                    await backoff.wait()

    async def _trim_until_due(self) -> None:
        """Wait until a snapshot is due, and trim the log whenever the machine is quiet."""
        follower, waiters = self._follower, self._follower.waiters
        while True:
            await waiters.wait(lambda: self._is_due() or self._needs_trimming())
            position = follower.position
            if await waiters.wait(self._is_due, waiters.clock() + random.uniform(1, 1.2) * QUIET_S):
                return
            if follower.position == position and self._log.core.is_connected:
                await self.trim()

    async def trim(self) -> None:
        """Replace the log with a snapshot, if the log is longer than an idle machine may keep.

        Errors of the store are ignored.
        """
        async with self._writing:
            # Short programs close their copies all the time. If each of them ended the segment, a
            # distant process could never append, and each program would pay for a snapshot.
            manifest = self._follower.manifest
            if manifest is None or abs(time.time() - manifest.trimmed_at) < QUIET_S:
                return
            if self._needs_trimming() and self._may_begin():
                with contextlib.suppress(ServiceError):
                    await self._store_if_room(ends_segment=True, is_trim=True)
                self._trimmed_position = self._follower.position

    async def store_if_due(self) -> None:
        """Store a snapshot if one is due and no other process is writing one.

        If this process is already writing a snapshot, wait for that snapshot first.

        Errors of the store are ignored, because all commands are in the log.
        """
        with contextlib.suppress(ServiceError):
            await self._store_if_due()

    async def make_room(self, deadline: float) -> bool:
        """Compact the log, because the store is full. Returns whether there is a new snapshot."""
        follower = self._follower
        manifest = follower.manifest
        with contextlib.suppress(ServiceError):
            await self._await_writer(deadline)
            async with self._writing:
                # The keys of the open segment take space even if a snapshot covers them.
                has_log = self._reclaimable_bytes() or follower.position.offset
                if follower.manifest is manifest and has_log and self._may_begin():
                    await self._store_if_room(ends_segment=True)
            await follower.catch_up()  # another process may have begun its snapshot first
            await self._await_writer(deadline)
            if follower.manifest is not None:
                await self._log.delete_covered_segments(follower.manifest)
        return follower.manifest is not manifest

    def _retained_bytes(self) -> int:
        """Return the size of the latest snapshot, less the share by which the state has shrunk."""
        # The machine's estimate is compared only with its own earlier value. If it were compared
        # with the snapshot's real size, its error would look like garbage that no snapshot frees,
        # and every call would store another snapshot.
        follower = self._follower
        if follower.manifest is None:
            return 0
        size = max(follower.machine.size, 0)
        if size >= follower.size_at_snapshot:
            return follower.manifest.size
        return follower.manifest.size * size // follower.size_at_snapshot

    def _reclaimable_bytes(self) -> int:
        """Return how many bytes a snapshot would free if it left the segment open."""
        follower = self._follower
        if follower.manifest is None:
            return 0
        log_bytes = follower.position.size - follower.manifest.position.size
        if not log_bytes:
            return 0
        shrunk_bytes = follower.manifest.size - self._retained_bytes()
        return log_bytes + shrunk_bytes

    def _garbage_bytes(self) -> int:
        """Return how many bytes a snapshot would free if it also ended the segment.

        Entries are deleted only by whole segments. So the entries that the latest snapshot covers
        still have their keys while that snapshot's segment is open, and those keys count here.
        """
        manifest = self._follower.manifest
        covered_entries = 0 if manifest is None else manifest.position.offset
        return self._reclaimable_bytes() + covered_entries * ENTRY_OVERHEAD_BYTES

    def _is_due(self) -> bool:
        reclaimable = self._reclaimable_bytes()
        return reclaimable >= LOG_BYTES_MIN and reclaimable >= allowed_log_bytes(
            self._retained_bytes(), is_busy=not is_segment_old(self._follower)
        )

    def _needs_trimming(self) -> bool:
        if self._follower.position == self._trimmed_position:  # a failed attempt is not repeated
            return False
        return self._garbage_bytes() >= max(self._retained_bytes() // 2, QUIET_LOG_BYTES_MIN)

    def _next_attempt_at(self) -> float:
        """Return the time before which the latest checkpoint must not be replaced."""
        follower, checkpoint = self._follower, self._follower.checkpoint
        if checkpoint is None:
            return -math.inf
        doublings_max = DOUBLINGS_MAX
        if checkpoint.did_not_fit:
            # Each attempt writes the whole state, and leaves two entries in the store's reserve. If
            # every rejected call made one, there would soon be no room for a call that shrinks.
            logged_bytes = follower.position.size - checkpoint.position.size
            freed_bytes = max(checkpoint.state_bytes - follower.machine.size, 0)
            if logged_bytes + freed_bytes > max(checkpoint.state_bytes // 8, LOG_BYTES_MIN):
                return -math.inf
            doublings_max = FULL_STORE_DOUBLINGS_MAX
        allowed_s = WRITER_S + follower.machine.size / WRITER_BYTES_PER_S
        return checkpoint.began_at + allowed_s * (1 << min(checkpoint.attempt - 1, doublings_max))

    def _may_begin(self) -> bool:
        return self._follower.waiters.clock() >= self._next_attempt_at()

    async def _await_next_attempt(self) -> None:
        follower = self._follower
        checkpoint = follower.checkpoint
        await follower.waiters.wait(
            lambda: follower.checkpoint is not checkpoint or self._may_begin(),
            self._next_attempt_at(),
        )

    async def _await_writer(self, deadline: float) -> None:
        """Wait until the writer of the latest checkpoint has stopped, or is presumed dead."""
        follower = self._follower
        checkpoint = follower.checkpoint
        if checkpoint is not None and not checkpoint.did_not_fit:
            with follower.pacing.demand():
                await follower.waiters.wait(
                    lambda: follower.checkpoint is not checkpoint,
                    min(self._next_attempt_at(), deadline),
                )

    async def _store_if_due(self) -> bool:
        """Store a snapshot if one is due. Returns False if that must wait for room."""
        async with self._writing:
            if self._follower.pacing.is_paced and self._is_due() and self._may_begin():
                await self._follower.catch_up()  # another process may have begun the snapshot
            return not (self._is_due() and self._may_begin()) or await self._store_if_room()

    async def _store_if_room(self, *, ends_segment: bool = False, is_trim: bool = False) -> bool:
        """Call `_store` unless the snapshot must wait for room. Returns whether there was room."""
        follower = self._follower
        manifest, checkpoint = follower.manifest, follower.checkpoint
        freed_bytes = self._garbage_bytes()
        async with room_for_snapshot(self._log.core, follower.machine, freed_bytes) as has_room:
            # Another process may have begun a snapshot while this one waited for its turn.
            if has_room and follower.manifest is manifest and follower.checkpoint is checkpoint:
                await self._store(ends_segment=ends_segment, is_trim=is_trim)
        return has_room

    async def _store(self, *, ends_segment: bool = False, is_trim: bool = False) -> None:
        """Append a checkpoint, wait until this copy has applied it, and store its snapshot.

        Nothing is stored if the checkpoint is rejected, for example because another process has
        begun a snapshot first.
        """
        log, follower, waiters = self._log, self._follower, self._follower.waiters
        waiters.raise_error()
        if follower.checkpoint is not None:
            await log.abandon_snapshot(follower.checkpoint.id, follower.checkpoint.position)
        manifest, checkpoint, origin = follower.manifest, follower.checkpoint, follower.origin
        submission = Submission(new_id(), follower.position.segment)
        entry = next_entry(follower, [], is_checkpoint=True)
        entry.ends_segment |= ends_segment
        with follower.submissions.tracking(submission):
            try:
                is_added = await log.append(
                    submission.segment,
                    submission.id,
                    entry,
                    origin,
                    log.timeout,
                    Reserve.COMPACTION,
                    follower.revision,
                )
            except WrongStore:
                follower.resynchronize()
                raise
            if is_added:
                await waiters.wait(submission.has_ended, waiters.clock() + log.timeout)
        if submission.state is None or follower.manifest is None:
            if follower.checkpoint is not checkpoint:
                self._report_machine_error()
            return
        position, chunks, covered, checksum, expiries = submission.state
        trimmed_at = entry.timestamp if is_trim else follower.manifest.trimmed_at
        class_name = follower.machine.class_name or follower.manifest.class_name
        described = msgspec.structs.replace(
            follower.manifest,
            class_name=class_name,
            position=position,
            checksum=checksum,
            trimmed_at=trimmed_at,
            expiries=expiries,
        )
        try:
            await log.write_snapshot(submission.id, described, chunks, covered, origin)
        except StoreFull:
            await log.abandon_snapshot(submission.id, position)  # its parts would fill the store
            await self._report_full_store(submission.id)
            raise
        await waiters.wait(lambda: follower.manifest is not manifest, waiters.clock() + log.timeout)

    async def _report_full_store(self, checkpoint_id: str) -> None:
        """Tell all copies that a snapshot did not fit, so that none of them waits for it."""
        log, follower, waiters = self._log, self._follower, self._follower.waiters
        checkpoint = follower.checkpoint
        if checkpoint is None or checkpoint.id != checkpoint_id:
            return
        entry_id, entry = new_id(), next_entry(follower, [])
        segment, deadline = follower.position.segment, waiters.clock() + log.timeout
        if await log.append(
            segment, entry_id, entry, follower.origin, log.timeout, Reserve.COMPACTION
        ):
            await waiters.wait(lambda: follower.checkpoint is not checkpoint, deadline)

    def _report_machine_error(self) -> None:
        checkpoint = self._follower.checkpoint
        if checkpoint is not None and checkpoint.error is not None:
            self._health.report(
                HealthReason.INVALID_VALUE,
                f"the log cannot be compacted, because snapshot() raised {checkpoint.error!r}",
                "correct the state machine, and restart this process",
                checkpoint.error,
            )
