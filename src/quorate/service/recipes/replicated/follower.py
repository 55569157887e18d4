"""Applies the log of an object to the copy of one process."""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
import time
from collections.abc import Callable, Iterator
from copy import copy
from dataclasses import dataclass
from typing import TypeVar

from quorate._util.threads import THREADS
from quorate.errors import BadMessage, InvalidType, QuorateError, UsageError
from quorate.service.api.errors import (
    Diverged,
    IncompatibleVersion,
    OutcomeUnknown,
    ServiceError,
    Unavailable,
    WritesLost,
)
from quorate.service.api.items import Change
from quorate.service.api.values import prefix_end
from quorate.service.health.problems import HealthReason
from quorate.service.recipes.replicated.definition import ObjectDefinition
from quorate.service.recipes.replicated.journal import CallJournal
from quorate.service.recipes.replicated.log import (
    Boundary,
    LogContents,
    Manifest,
    ObjectEntry,
    ObjectLog,
    Segment,
    StoredEntry,
    decode,
    new_id,
)
from quorate.service.recipes.replicated.machine import CallResult, ObjectMachine
from quorate.service.transports.watch import WatchBuffer

T = TypeVar("T")
logger = logging.getLogger("quorate")

RETRY_S = 0.2
SLICE_S = 0.02
"""How long entries are applied before the event loop may renew leases."""
ENTRY_OVERHEAD_BYTES = 400
"""The approximate memory of an entry in the store, besides its value."""


@dataclass(slots=True)
class Submission:
    """An entry that this process is appending, and what the log has shown about it.

    Attributes:
        id: The id of the entry.
        segment: The only segment in which the entry can appear.
        on_applied: Receives the results of the entry's calls.
        is_settled: Whether the entry was applied, or its segment has ended without the entry.
        is_untraceable: Whether the copy has jumped to a snapshot, which may or may not cover it.
        snapshot: For a checkpoint that was applied, the manifest and the encoded state.
    """

    id: str
    segment: Segment
    on_applied: Callable[[list[CallResult]], None] | None
    is_settled: bool = False
    is_untraceable: bool = False
    snapshot: tuple[Manifest, bytes] | None = None

    def has_ended(self) -> bool:
        """Whether the log will show nothing more about the entry."""
        return self.is_settled or self.is_untraceable


@dataclass
class UnfinishedSnapshot:
    """A checkpoint whose manifest has not been stored yet.

    Attributes:
        segment: The segment that begins there.
        began_at: The time of the checkpoint, on the follower's `clock`.
        attempt: How many checkpoints there have been since the latest snapshot.
        digest: That of this copy's state; None if the state could not be encoded.
        snapshot: This copy's own, if it is to be saved in a directory.
    """

    segment: Segment
    began_at: float
    attempt: int
    digest: bytes | None = None
    snapshot: tuple[Manifest, bytes] | None = None


class _Resynchronize(Exception):
    """The follower must read the whole log again."""


class _Deleted(Exception):
    """The object has been deleted."""


class ObjectFollower:
    """The position of one copy in the log, and the task that advances it.

    Attributes:
        machine: The state, once `is_loaded`.
        manifest: That of the latest snapshot, once `is_loaded`.
        segment: The segment that the copy has reached.
        entry_ids: The entries of that segment that the copy has applied.
        store_id: The store whose log the copy follows.
        log_bytes: The size of the entries since the latest checkpoint.
        unfinished: The latest checkpoint, until its snapshot is stored.
        error: Why the copy serves nothing now.
        invalid_state: Why the state could not be encoded at the latest checkpoint.
    """

    machine: ObjectMachine
    manifest: Manifest

    def __init__(
        self, log: ObjectLog, definition: ObjectDefinition, journal: CallJournal | None
    ) -> None:
        self.is_loaded = False
        self.segment = Segment(0, "")
        self.entry_ids: list[str] = []
        self.store_id = 0
        self.log_bytes = 0
        self.unfinished: UnfinishedSnapshot | None = None
        self.error: QuorateError | None = None
        self.invalid_state: UsageError | None = None
        self._log = log
        self._definition = definition
        self._journal = journal
        self._in_use_by_thread = asyncio.Lock()
        self._loop = asyncio.get_running_loop()
        self._health = log.core.health.indicator(str(log))
        self._progress = log.core.health.indicator(str(log))
        self._watch: WatchBuffer | None = None
        self._revision = 0
        self._listings = 0
        self._skipped: set[str] = set()
        self._submissions: dict[str, Submission] = {}
        self._waiters: dict[asyncio.Future[None], Callable[[], object]] = {}
        self._unreported_loss: WritesLost | None = None
        self._busy_since: float | None = None
        self._busy_s = 0.0
        self._slice_ends_at = 0.0

    # For callers.

    def clock(self) -> float:
        """The time for deadlines, in seconds. It stands still while a state is encoded or decoded,
        so that a large snapshot delays calls, and does not make their outcomes unknown."""
        return (self._loop.time() if self._busy_since is None else self._busy_since) - self._busy_s

    def is_readable(self) -> bool:
        """Whether no thread is using the state."""
        return self._busy_since is None

    def check(self) -> None:
        """Raise the error of a copy that does not serve, or WritesLost once after each loss."""
        if self.error is not None:
            raise copy(self.error)
        if (loss := self._unreported_loss) is not None:
            self._unreported_loss = None
            raise loss

    async def wait(self, condition: Callable[[], object], deadline: float = math.inf) -> bool:
        """Wait for a condition on the follower. Returns False at the deadline. Raises `error`."""
        while not condition():
            if self.error is not None:
                raise copy(self.error)
            remaining_s = deadline - self.clock()
            if remaining_s <= 0:
                return False
            woken: asyncio.Future[None] = self._loop.create_future()
            self._waiters[woken] = condition
            timer = None
            if remaining_s < math.inf:
                timer = self._loop.call_later(max(remaining_s, 0.001), _wake, woken)
            try:
                await woken
            finally:
                del self._waiters[woken]
                if timer is not None:
                    timer.cancel()
        return True

    async def catch_up(self) -> None:
        """Wait until the copy has every call that has returned in any process."""
        deadline = self.clock() + self._log.timeout
        while not await self._reach_head(deadline):
            pass

    async def _reach_head(self, deadline: float) -> bool:
        listings = self._listings
        store_id, revision = await self._log.read_head()
        # The revisions of two stores cannot be compared. After a restore to revision 500, a copy
        # at revision 900 would seem to be up to date, and would serve calls that have been lost.
        if store_id != self.store_id or revision is None:
            self.resynchronize()

        def has_arrived() -> bool:
            return store_id == self.store_id and revision is not None and self._revision >= revision

        if not await self.wait(lambda: has_arrived() or self._listings > listings, deadline):
            raise Unavailable(f"the copy of {self._log} has not caught up with the store in time")
        return has_arrived()

    async def clone_machine(self) -> ObjectMachine:
        """Return a copy of the state. Raises UsageError if the state cannot be encoded."""
        try:
            return await self._in_thread(lambda: self.machine.clone())
        finally:
            self._notify()

    def resynchronize(self) -> None:
        """Read the whole log again, because the store is not the one that the copy has followed."""
        if self._watch is not None:
            self._log.core.end_watch(self._watch)
            self._watch.fail(_Resynchronize())

    @contextlib.contextmanager
    def submission(
        self, on_applied: Callable[[list[CallResult]], None] | None = None
    ) -> Iterator[Submission]:
        """Choose the id of a new entry, and look out for that entry during the block."""
        submission = Submission(new_id(), self.segment, on_applied)
        self._submissions[submission.id] = submission
        try:
            yield submission
        finally:
            self._submissions.pop(submission.id, None)

    def stop(self, error: QuorateError) -> None:
        """Fail all waiting and later calls, because the copy is being closed."""
        self.error = error
        self._health.close()
        self._notify()

    # Following the log.

    async def run(self) -> None:
        """Follow the log until the task is cancelled, or the copy can never serve again."""
        try:
            if self._journal is not None:
                await self._resume(self._journal)
            while True:
                try:
                    await self._follow()
                except _Resynchronize:
                    pass
                except Diverged:
                    raise
                except ServiceError as error:
                    if not self.is_loaded or not isinstance(error, Unavailable):
                        self._fail(error)
                    await asyncio.sleep(RETRY_S if error.retryable else 10 * RETRY_S)
        except _Deleted:
            if self._journal is not None:
                self._journal.discard_log()
            why = f"{self._log} was deleted; open it again to create a new one"
            self._fail(Unavailable(why, retryable=False))
        except QuorateError as error:
            self._fail(error)
        except asyncio.CancelledError:
            raise
        except BaseException as error:
            # Ctrl-C or a lack of memory may have interrupted a command halfway. If the copy went
            # on, closing it would store that half-changed state as the snapshot for everybody.
            self._fail(Diverged(f"the copy of {self._log} was interrupted by {error!r}"))
            if not isinstance(error, Exception):
                raise

    async def _resume(self, journal: CallJournal) -> None:
        """Start from the state in a directory, without the store."""
        saved = journal.saved_log()
        if saved is None:
            return
        self._journal = None  # nothing needs to be saved again
        try:
            await self._install(saved.manifest, saved.snapshot)
            self.manifest, self._skipped = saved.manifest, saved.skipped
            for entry in saved.entries:
                await self._apply(entry)
        except (IncompatibleVersion, BadMessage) as error:
            logger.warning("%s needs the store, because its code has changed: %s", self._log, error)
            self.segment = Segment(0, "")
        else:
            self.store_id, self.is_loaded = saved.store_id, True
            self._notify()
        self._journal = journal

    async def _follow(self) -> None:
        self._watch = None
        store_id, head_revision = await self._log.read_head()
        prefix = self._log.watched
        with self._log.core.watching(prefix, prefix_end(prefix)) as watch:
            change = await self._first_listing(watch)
            if change.store_id == store_id and change.revision < (head_revision or 0):
                raise Unavailable("a replica that lags has sent the log")
            try:
                while True:
                    contents = self._log.parse(item for _, item, _ in change.events if item)
                    if change.is_snapshot:
                        await self._adopt(change, contents)
                    else:
                        await self._advance(change, contents)
                    self._watch = watch
                    self._revision = change.revision
                    self._notify()
                    change = await watch.next()
            except IncompatibleVersion as error:
                self._fail(error)
            except BadMessage as error:
                advice = (
                    "upgrade this process if it is the old one; otherwise undo the change, or "
                    "discard the state with `quorate objects delete`"
                )
                self._fail(IncompatibleVersion(f"cannot load {self._log}: {error}", advice))
            # The copy cannot apply an entry, and must not skip it. It can go on from a snapshot by
            # a process that has the right code, or after an operator has skipped the call. Those
            # are the changes that do not write the head.
            while True:
                change = await watch.next()
                written = (key for key, item, _ in change.events if item)
                if change.is_snapshot or self._log.head_key not in written:
                    return

    async def _first_listing(self, watch: WatchBuffer) -> Change:
        """A long log may take longer than the timeout. Only a silent store raises Unavailable."""
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(self._log.timeout):
                    return await watch.next()
            await self._log.read_head()

    async def _advance(self, change: Change, contents: LogContents) -> None:
        if contents.skipped:
            raise _Resynchronize
        if not contents.head and any(key == self._log.head_key for key, _, _ in change.events):
            raise _Deleted
        if contents.manifest is not None:
            self._compare(contents.manifest)
        for entry in contents.entries:
            await self._apply(entry)

    async def _adopt(self, change: Change, contents: LogContents) -> None:
        """Continue from a listing of the whole log, with the present state if that is possible."""
        manifest = contents.manifest
        is_same_store = self.is_loaded and change.store_id == self.store_id
        if is_same_store and change.revision < self._revision:
            raise Unavailable("a replica that lags has sent the log")
        if contents.head is None or manifest is None:
            if is_same_store:
                raise _Deleted
            await (self._create() if manifest is None else self._log.finish_deletion())
            raise _Resynchronize
        if is_same_store and manifest.object_id != self.manifest.object_id:
            raise _Deleted

        entries = [entry for entry in contents.entries if entry.segment >= manifest.segment.number]
        applied = self._applied_count(manifest, entries, contents.skipped)
        if applied is None:
            has_only_lagged = is_same_store and manifest.segment.number > self.segment.number
            has_lost_calls = self.is_loaded and not has_only_lagged
            await self._load(manifest)
            if has_lost_calls:
                self._report_loss()
        self._skipped = contents.skipped
        self.store_id, self._revision = change.store_id, 0
        if self._journal is not None:
            self._journal.save_listing(self.store_id, self._skipped)
        self._compare(manifest)
        for entry in entries[applied or 0 :]:
            await self._apply(entry)
        self.is_loaded = True
        self._listings += 1
        self.error = None
        self._health.recover()

    def _applied_count(
        self, manifest: Manifest, entries: list[StoredEntry], skipped: set[str]
    ) -> int | None:
        """How many of these entries the state includes; None if it does not follow from them."""
        earlier = [entry.id for entry in entries if entry.segment < self.segment.number]
        if (earlier[-1] if earlier else manifest.segment.id) != self.segment.id:
            return None
        applied = earlier + self.entry_ids
        revoked = {call.partition(".")[0] for call in skipped ^ self._skipped}
        is_prefix = [entry.id for entry in entries[: len(applied)]] == applied
        return len(applied) if is_prefix and revoked.isdisjoint(applied) else None

    def _report_loss(self) -> None:
        self._unreported_loss = WritesLost(
            f"calls of {self._log} may have been lost in a failover or a restore, or skipped by an "
            "operator; this copy now has the store's state, so read it again, and retry"
        )
        logger.warning("%s", self._unreported_loss)

    async def _create(self) -> None:
        machine = ObjectMachine(self._definition, None, {}, 0)
        with contextlib.suppress(OutcomeUnknown):  # the next listing tells
            await self._log.create(*machine.snapshot(new_id(), Segment(0, new_id())))

    async def _load(self, manifest: Manifest) -> None:
        name, commands = self._definition.kind.__name__, self._definition.commands
        if name != manifest.class_name and commands.keys().isdisjoint(manifest.versions):
            raise InvalidType(f"{self._log} is a {manifest.class_name}, got {name}")
        state = await self._log.read_snapshot(manifest)
        if state is None:
            raise _Resynchronize
        await self._install(manifest, state)

    async def _install(self, manifest: Manifest, snapshot: bytes) -> None:
        self.machine = await self._in_thread(
            lambda: ObjectMachine.from_snapshot(self._definition, manifest, snapshot)
        )
        if self._journal is not None:
            self._journal.discard_log()
            self._journal.save_snapshot(manifest, snapshot)
        # The snapshot does not say which entries it covers. An entry that was in flight must not
        # be sent again in the new segment, where the store could not recognize it as a retry.
        while self._submissions:
            self._submissions.popitem()[1].is_untraceable = True
        self.segment, self.entry_ids = manifest.segment, []
        self.unfinished, self.log_bytes = None, 0

    async def _apply(self, stored: StoredEntry) -> None:
        if self._loop.time() > self._slice_ends_at:
            await asyncio.sleep(0)
            self._slice_ends_at = self._loop.time() + SLICE_S
        if self._in_use_by_thread.locked():  # a clone must not get half of this entry
            async with self._in_use_by_thread:
                pass
        entry = decode(stored.value, ObjectEntry)
        own = self._submissions.get(stored.id)
        self._progress.expect_progress(
            HealthReason.STALLED,
            f"a command in the entry {stored.id} has not returned",
            "find the call with `quorate objects show`, skip it, and restart this process",
        )
        with contextlib.closing(self._progress):
            results = self.machine.apply(stored.id, entry, self._skipped, has_callers=bool(own))
        if self._journal is not None:
            self._journal.save_entry(stored)
        self.entry_ids.append(stored.id)
        self.log_bytes += len(stored.value) + ENTRY_OVERHEAD_BYTES
        if entry.boundary:
            following = Segment(self.segment.number + 1, stored.id)
            if entry.boundary is Boundary.CHECKPOINT:
                await self._checkpoint(following, entry, own)
            self.segment, self.entry_ids = following, []
            while self._submissions:
                self._submissions.popitem()[1].is_settled = True
        if own is not None:
            own.is_settled = True
            if own.on_applied is not None:
                own.on_applied(results)

    async def _checkpoint(
        self, segment: Segment, entry: ObjectEntry, own: Submission | None
    ) -> None:
        age_s = max(time.time() - entry.timestamp, 0)
        attempt = self.unfinished.attempt + 1 if self.unfinished else 1
        self.unfinished = UnfinishedSnapshot(segment, self.clock() - age_s, attempt)
        self.log_bytes = 0
        try:
            snapshot = await self._in_thread(
                lambda: self.machine.snapshot(self.manifest.object_id, segment)
            )
        except UsageError as error:
            self.invalid_state = error
            return
        self.invalid_state = None
        self.unfinished.digest = snapshot[0].state_digest
        if self._journal is not None:
            self.unfinished.snapshot = snapshot
        if own is not None:
            own.snapshot = snapshot

    def _compare(self, manifest: Manifest) -> None:
        """Adopt a new manifest. Raises Diverged if this copy had another state at that point."""
        if self.unfinished is not None and self.unfinished.segment == manifest.segment:
            if self.unfinished.digest != manifest.state_digest:
                raise Diverged(
                    f"this copy of {self._log} differs from another after {manifest.calls} calls. "
                    "The usual causes: a command iterates over a set, or uses a clock, random "
                    "numbers, I/O or a global variable; a read changes the state; or processes "
                    "have different versions of a module that a command calls"
                )
            if self._journal is not None and self.unfinished.snapshot is not None:
                self._journal.save_snapshot(*self.unfinished.snapshot)
            self.unfinished = None
        self.manifest = manifest
        self.machine.defaults.update(manifest.defaults)

    async def _in_thread(self, work: Callable[[], T]) -> T:
        """Encode or decode a state, which can take seconds, while the event loop renews leases."""
        async with self._in_use_by_thread:
            self._busy_since = self._loop.time()
            try:
                return await self._loop.run_in_executor(THREADS, work)
            finally:
                self._busy_s += self._loop.time() - self._busy_since
                self._busy_since = None

    def _fail(self, error: QuorateError) -> None:
        self.error = error
        if self.is_loaded:  # otherwise opening the object raises the error
            remedy = "correct the cause, and restart this process"
            self._health.report(HealthReason.OBJECT_STOPPED, str(error), remedy)
        self._notify()

    def _notify(self) -> None:
        for woken, condition in self._waiters.items():
            if self.error is not None or condition():
                _wake(woken)


def _wake(woken: asyncio.Future[None]) -> None:
    if not woken.done():
        woken.set_result(None)
