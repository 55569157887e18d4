"""Tentative calls: Bayou for a replicated object, with the store as its primary.

A tentative call is applied to a second instance, the *tentative state*, and saved in a local
directory. A task sends the saved calls to the log, where they are applied again, on top of what
others have done in the meantime. The tentative state is always some committed state followed by
this directory's later calls.

A directory is one of Bayou's sessions:

- **Read your writes:** the tentative state has all calls, and `read` waits until they are
  committed.
- **Monotonic reads:** a state is saved before it is shown, so a restart never goes back.
- **Monotonic writes:** the log accepts a call only directly after its predecessor.
- **Writes follow reads:** whatever was read is in the log already, or is an earlier own call.

Source: Terry et al., "Managing Update Conflicts in Bayou", SOSP 1995.
"""

from __future__ import annotations

import asyncio
import contextlib
import functools
import math
import time
from collections.abc import Callable
from copy import copy
from itertools import islice
from typing import Any

from msgspec import msgpack

from quorate._util.tasks import first_of
from quorate._util.threads import THREADS
from quorate.errors import InvalidValue, QuorateError, StorageError, UsageError
from quorate.service.api.errors import OutcomeUnknown, Overloaded, Unavailable
from quorate.service.health.problems import HealthReason
from quorate.service.recipes.codec import describe_all
from quorate.service.recipes.replicated import outcomes
from quorate.service.recipes.replicated.appender import Appender
from quorate.service.recipes.replicated.definition import ObjectDefinition
from quorate.service.recipes.replicated.follower import ObjectFollower
from quorate.service.recipes.replicated.journal import CallJournal, JournaledCall
from quorate.service.recipes.replicated.log import (
    Call,
    CallOrigin,
    ObjectLog,
    OriginProgress,
    StoredOutcome,
    decode,
    new_id,
)
from quorate.service.recipes.replicated.machine import CallResult, ObjectMachine
from quorate.service.recipes.replicated.tentative_call import TentativeCall

BATCH_CALLS = 200
"""How many calls are sent at once. The object keeps the outcomes of each directory's last batch."""
RETRY_S = 0.5
SAVE_INTERVAL_S = 1.0
"""How often the calls of others are saved if the program does not read them."""
REBUILD_SHARE = 0.1
"""The share of the time for rebuilding the tentative state only to show the calls of others."""


class TentativeLog:
    """The tentative calls of one directory, and the state that they lead to."""

    def __init__(
        self,
        log: ObjectLog,
        definition: ObjectDefinition,
        follower: ObjectFollower,
        appender: Appender,
        journal: CallJournal,
    ) -> None:
        self._log = log
        self._definition = definition
        self._follower = follower
        self._appender = appender
        self._journal = journal
        self._health = log.core.health.indicator(str(log))
        self._has_calls = asyncio.Event()
        self._lock = asyncio.Lock()
        self._machine: ObjectMachine | None = None
        self._base: object = None
        self._rebuild_at = 0.0
        self._obstacle: QuorateError | None = None  # the latest failure to commit, unless an outage

    # For callers.

    async def call(self, encoded: bytes) -> TentativeCall[Any]:
        """Apply a call to the tentative state, and save it."""
        self._definition.result_codec(decode(encoded, Call))  # rejects an unsupported annotation
        async with self._lock:
            machine = await self._tentative_machine()
            nonce, timestamp = new_id(), time.time()
            self._machine = None  # in case the command is interrupted
            outcome = machine.run_tentative(decode(encoded, Call), nonce, timestamp)
            self._machine = machine
            number = self._journal.last_number + 1
            call = JournaledCall(number, nonce, timestamp, encoded, msgpack.encode(outcome))
            self._journal.add_call(call)
        self._has_calls.set()
        await self._journal.flush()
        return self._describe(call, is_committed=False)

    async def call_committed(self, encoded: bytes) -> CallResult:
        """Make an ordinary call, after all tentative ones."""
        await self.drain()
        self._follower.check()  # if the copy has been closed since, nothing would send the call
        result = await self._appender.submit(encoded)
        with contextlib.suppress(StorageError):  # the caller must learn that the call took effect
            await self.note_committed_read()
        return result

    async def read(
        self, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]
    ) -> Any:
        """Apply a function to the tentative state."""
        try:
            async with self._lock:
                return (await self._tentative_machine()).read(function, args, kwargs)
        finally:
            await self._journal.flush()

    async def note_committed_read(self) -> None:
        """Make sure that no later read shows less than the committed state has now."""
        self._rebuild_at = 0.0
        await self._journal.flush()

    async def drain(self) -> None:
        """Wait until all calls so far are committed. Raises Unavailable."""
        if not await self._reach(self._journal.last_number, self._log.timeout):
            raise Unavailable(
                f"earlier tentative calls of {self._log} are not committed yet: "
                f"{self._log.core.timeout_message}"
            )

    async def wait_committed(self, number: int, wait_s: float | None) -> TentativeCall[Any]:
        """Wait for the final outcome of a call. Raises TimeoutError."""
        if number <= self._journal.last_number and not await self._reach(number, wait_s):
            raise TimeoutError(f"call {number} of {self._log} is tentative after {wait_s} seconds")
        for call in await self._committed(number, number):
            return call
        raise InvalidValue(f"number must be that of a call in tentative_calls(), got {number}")

    async def calls(self) -> list[TentativeCall[Any]]:
        """All calls that have not been forgotten. This also works in a copied directory."""
        with contextlib.suppress(UsageError):
            self._record_outcomes()
        pending = [
            self._describe(call, is_committed=False) for call in self._journal.pending.values()
        ]
        return await self._committed(1, self._journal.committed) + pending

    async def forget(self, through: int) -> None:
        """Delete the records of the committed calls up to a number."""
        self._journal.forget(through)
        await self._journal.flush()

    async def _committed(self, first: int, last: int) -> list[TentativeCall[Any]]:
        calls = await self._journal.committed_calls(first, last)
        await self.note_committed_read()
        return [self._describe(call, is_committed=True) for call in calls]

    async def _reach(self, number: int, wait_s: float | None) -> bool:
        journal, follower = self._journal, self._follower
        deadline = follower.clock() + (math.inf if wait_s is None else wait_s)
        # Only an attempt that fails from now on counts. A program that has caught StoreFull and
        # made room would otherwise be told, until the next retry, that the store is still full.
        outdated = self._obstacle
        while True:
            self._record_outcomes()
            if number <= journal.committed:
                return True
            if self._obstacle not in (None, outdated):
                raise copy(self._obstacle)
            if follower.clock() >= deadline:
                return False
            retry_at = min(deadline, follower.clock() + RETRY_S)
            await follower.wait(lambda: number <= self._progress().number, retry_at)

    def _describe(self, journaled: JournaledCall, *, is_committed: bool) -> TentativeCall[Any]:
        call = decode(journaled.call, Call)
        codec = functools.partial(self._definition.result_codec, call)
        result = functools.partial(outcomes.unwrap, codec, decode(journaled.outcome, StoredOutcome))
        arguments = describe_all(call.arguments)
        return TentativeCall(journaled.number, call.command, arguments, is_committed, result)

    # The tentative state.

    def _progress(self) -> OriginProgress:
        return self._follower.machine.origins.get(self._journal.id) or OriginProgress()

    def _current_base(self) -> object:
        """A value that changes with the committed state, except by this directory's own calls.
        The tentative state already has those, in the same order."""
        committed = self._follower.machine
        return committed, committed.calls - self._progress().number

    async def _tentative_machine(self) -> ObjectMachine:
        self._follower.check()
        self._record_outcomes()
        loop = asyncio.get_running_loop()
        began_at = loop.time()
        if self._machine and (self._base == self._current_base() or began_at < self._rebuild_at):
            return self._machine
        self._machine, self._base, self._rebuild_at = None, self._current_base(), math.inf
        pending = list(self._journal.pending.values())
        machine = await self._follower.clone_machine()

        def replay() -> None:
            committed = machine.origins.get(self._journal.id, OriginProgress()).number
            for call in pending:
                if call.number > committed:
                    machine.run_tentative(decode(call.call, Call), call.nonce, call.timestamp)

        await loop.run_in_executor(THREADS, replay)
        self._machine = machine
        due_at = began_at + (loop.time() - began_at) / REBUILD_SHARE
        self._rebuild_at = min(self._rebuild_at, due_at)
        return machine

    # Committing.

    def _record_outcomes(self) -> None:
        """Note the calls that the log has committed. Raises UsageError in a copied directory."""
        journal, progress = self._journal, self._progress()
        count = progress.number - journal.committed
        if count < 0:  # the store has lost writes, which the follower reports
            return
        # A cloned disk has the same directory id, and numbers its own calls as this one does. By
        # the number alone, this process would take the clone's call 7 for its own, report the
        # clone's result, and never send its own call 7. Nonces are random, and tell them apart.
        call = journal.pending.get(progress.number)
        nonce = call.nonce if call else journal.committed_nonce
        if nonce != progress.nonce or count > len(progress.outcomes):
            raise UsageError(
                f"{journal.directory} was copied or restored, and the other copy has committed "
                "calls, so this one commits no more. tentative_calls() lists its calls: repeat "
                "those that were made after the copying, with an empty directory"
            )
        for outcome in progress.outcomes[len(progress.outcomes) - count :]:
            journal.commit_next(outcome)

    async def run(self) -> None:
        """Commit the saved calls, and save the committed state, until the task is cancelled."""
        with contextlib.closing(self._health):
            while True:
                try:
                    await self._follower.wait(lambda: self._follower.is_loaded)
                    await self._commit_batch()
                except QuorateError as error:
                    is_outage = isinstance(error, Unavailable | Overloaded | OutcomeUnknown)
                    # After a failed write, each flush raises the same exception object. Without
                    # the copy, `_reach` would take each new failure for the outdated one, and hang.
                    self._obstacle = None if is_outage else copy(error)
                    self._report(error)
                    await asyncio.sleep(RETRY_S)

    async def _commit_batch(self) -> None:
        journal = self._journal
        self._record_outcomes()
        batch = list(islice(journal.pending.values(), BATCH_CALLS))
        saved, after = journal.committed, self._progress().nonce
        # Nothing is sent before it is on the disk. After a crash, the log would otherwise have a
        # call that the directory lacks, or would have dropped outcomes that were never saved.
        await journal.flush()
        if not journal.pending:
            self._health.recover()
            self._has_calls.clear()
            await first_of(self._has_calls.wait(), self._save_is_due())
        calls = []
        for journaled in batch:
            call = decode(journaled.call, Call)
            self._definition.prepare(call)  # a version that no code has would stop all copies
            number, nonce, timestamp, *_ = journaled
            call.origin = CallOrigin(journal.id, number, nonce, after, timestamp, saved)
            calls.append(msgpack.encode(call))
            after = nonce
        results = [self._appender.submit(call, has_caller=False) for call in calls]
        for result in await asyncio.gather(*results):
            result.unwrap()
        self._health.recover()

    async def _save_is_due(self) -> None:
        await self._follower.wait(lambda: self._journal.is_dirty)
        await asyncio.sleep(SAVE_INTERVAL_S)

    def _report(self, error: QuorateError) -> None:
        if isinstance(error, UsageError | StorageError):
            self._health.report(HealthReason.OBJECT_STOPPED, str(error), "open the object again")
        elif self._follower.error is None:
            cause = Unavailable(str(error)) if isinstance(error, OutcomeUnknown) else error
            self._health.report_error(cause, f"{len(self._journal.pending)} calls stay tentative")
