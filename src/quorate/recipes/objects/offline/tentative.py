"""Tentative calls: Bayou for a replicated object, with the store as its primary.

A tentative call is applied to a private workspace, the *tentative state*, and saved in a local
directory as the name of a command and its arguments. To commit it, the directory's owner runs the
command again on the committed state, like any other call. The tentative state is always some
committed state followed by this directory's later calls.

The object records only the number of each directory's last committed call, and the id of the
*attempt* that has committed it. The results of all attempts are in the directory.

A directory is one of Bayou's sessions:

- **Read your writes:** the tentative state has all calls, and `read` waits until they are
  committed.
- **Monotonic reads:** a state is saved before it is shown, so a restart never goes back.
- **Monotonic writes:** a call commits only directly after its predecessor.
- **Writes follow reads:** whatever was read is in the log already, or is an earlier own call.

Source: Terry et al., "Managing Update Conflicts in Bayou", SOSP 1995.
"""

import asyncio
import contextlib
import functools
import math
from collections.abc import Callable
from copy import copy
from itertools import islice
from typing import Any, NamedTuple

import msgspec
from msgspec import msgpack

from quorate._util.backoff import Backoff
from quorate._util.decoding import DECODE_ERRORS
from quorate._util.sizes import format_count
from quorate._util.tasks import first_of
from quorate._util.type_preparation import prepared
from quorate.errors import BadMessage, InvalidValue, QuorateError, StorageError, UsageError
from quorate.recipes.codec import Codec
from quorate.recipes.objects.calls.runner import Runner
from quorate.recipes.objects.commit.committer import Committer
from quorate.recipes.objects.commit.document import Document
from quorate.recipes.objects.commit.workspace import Workspace
from quorate.recipes.objects.offline.journal import CallJournal, JournaledCall
from quorate.recipes.objects.offline.tentative_call import TentativeCall
from quorate.recipes.objects.schema import outcomes, saved_arguments
from quorate.recipes.objects.schema.definition import CommandDefinition
from quorate.recipes.objects.schema.outcomes import StoredOutcome
from quorate.recipes.state_machines.follower import SLICE_S
from quorate.recipes.state_machines.local_copy import LocalCopy
from quorate.recipes.state_machines.log import decode, new_id
from quorate.store.api.errors import (
    IncompatibleVersion,
    OutcomeUnknown,
    Overloaded,
    RequestFailed,
    Unavailable,
)
from quorate.store.health.problems import HealthReason

DIRECTORIES_FIELD = "$directories"
BATCH_CALLS = 200
POLL_S = 0.5
"""How soon a caller that waits for a commit learns of an error."""
CONNECTION_POLL_S = 0.01
SAVE_INTERVAL_S = 1.0
"""The interval at which the changes of other processes are saved to the directory, unless a read
saves them sooner."""
REBUILD_SHARE = 0.1
"""The tentative state is rebuilt to show the calls of other processes. These rebuilds may take up
to this fraction of the elapsed time."""


class DirectoryProgress(NamedTuple):
    """The last committed call of a directory, and the attempt that has committed it."""

    number: int = 0
    attempt: str = ""


class TentativeLog:
    """The tentative calls of one directory, and the state that they lead to."""

    def __init__(
        self,
        local_copy: LocalCopy,
        document: Document,
        runner: Runner,
        committer: Committer,
        journal: CallJournal,
    ) -> None:
        self._copy = local_copy
        self._log = local_copy.log
        self._waiters = local_copy.follower.waiters
        self._document = document
        self._runner = runner
        self._committer = committer
        self._journal = journal
        self._loop = asyncio.get_running_loop()
        self._opened_at = self._loop.time()
        self._health = self._log.core.health.indicator(str(self._log))
        self._has_calls = asyncio.Event()
        self._lock = asyncio.Lock()
        self._state: Workspace | None = None
        self._base = 0  # the version of the committed state below `_state`
        self._rebuild_at = 0.0
        self._obstacle: QuorateError | None = None  # the latest failure to commit, unless an outage

    # For callers.

    async def call(self, command: CommandDefinition, arguments: bytes) -> TentativeCall[Any]:
        """Apply a call to the tentative state, and save it."""
        command.result_codec  # noqa: B018 (this rejects an unsupported annotation)
        async with self._lock:
            state = await self._tentative_state()
            outcome = msgpack.encode(self._run(state, command.name, arguments))
            call = JournaledCall(self._journal.last_number + 1, command.name, arguments, outcome)
            self._journal.add_call(call)
        self._has_calls.set()
        await self._journal.flush()
        return self._describe(call, is_committed=False)

    async def read(
        self, function: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]
    ) -> Any:
        """Apply a function to the tentative state."""
        try:
            async with self._lock:
                state = await self._tentative_state()
                return self._runner.read(state, function, args, kwargs)
        finally:
            await self._journal.flush()

    async def note_committed_read(self) -> None:
        """Make sure that no later read shows a state older than the present committed state."""
        self._rebuild_at = 0.0
        await self._journal.flush()

    async def drain(self) -> None:
        """Wait until all calls so far are committed. Raises Unavailable."""
        if not await self._reach(self._journal.last_number, self._log.timeout):
            raise Unavailable(
                f"earlier tentative calls of {self._log} are not committed yet: "
                f"{self._log.core.timeout_message}"
            )

    async def wait_for_first_connection(self) -> None:
        """Wait while calls are pending, and the client may be just about to reach the store."""
        # A program that makes one call and exits is faster than its connection. Without this wait,
        # its calls would pile up in the directory forever, although the store is healthy.
        core = self._log.core
        while self._journal.pending and not core.is_connected and self._waiters.error is None:
            waited_s = self._loop.time() - self._opened_at
            if waited_s >= self._log.timeout or not core.may_connect(waited_s):
                return
            await asyncio.sleep(CONNECTION_POLL_S)

    async def wait_committed(self, number: int, wait_s: float | None) -> TentativeCall[Any]:
        """Wait for the final outcome of a call. Raises TimeoutError."""
        if number <= self._journal.last_number and not await self._reach(number, wait_s):
            raise TimeoutError(f"call {number} of {self._log} is tentative after {wait_s} seconds")
        for call in await self._committed(number, number):
            return call
        raise InvalidValue(f"number must be that of a call in tentative_calls(), got {number}")

    async def calls(self) -> list[TentativeCall[Any]]:
        """Return all calls that have not been forgotten. This also works in a copied directory."""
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
        """Wait until the call with this number is committed. Returns False after `wait_s`."""
        journal, waiters = self._journal, self._waiters
        deadline = waiters.clock() + (math.inf if wait_s is None else wait_s)
        # Only an attempt that fails from now on counts. A program that has caught StoreFull and
        # made room would otherwise be told, until the next retry, that the store is still full.
        outdated = self._obstacle
        while True:
            self._record_outcomes()
            if number <= journal.committed:
                return True
            if self._obstacle not in (None, outdated):
                raise copy(self._obstacle)
            if waiters.clock() >= deadline:
                return False
            retry_at = min(deadline, waiters.clock() + POLL_S)
            await waiters.wait(lambda: number <= journal.committed or self._has_news(), retry_at)

    def _has_news(self) -> bool:
        """Check whether an attempt has committed, but is still pending in the directory."""
        attempt = self._progress().attempt
        return self._waiters.is_readable() and attempt in self._journal.attempts

    def _describe(self, call: JournaledCall, *, is_committed: bool) -> TentativeCall[Any]:
        def codec() -> Codec:
            command = self._runner.definition.commands.get(call.command)
            return command.result_codec if command else Codec(Any, "the result")

        result = functools.partial(outcomes.unwrap, codec, decode(call.outcome, StoredOutcome))
        arguments = saved_arguments.for_display(call.arguments)
        return TentativeCall(call.number, call.command, arguments, is_committed, result)

    def _run(self, workspace: Workspace, name: str, arguments: bytes) -> StoredOutcome:
        """Run a saved call with this release's code. A call that cannot run ends with an error.

        Raises IncompatibleVersion if this release cannot use the state.
        """
        definition = self._runner.definition
        try:
            if name not in definition.commands:
                raise UsageError(f"{definition.name} no longer has the command {name!r}")
            command = definition.commands[name]
            args, kwargs = command.decode_arguments(arguments)
            result = self._runner.call_for_json(workspace, command, args, kwargs)
            return outcomes.outcome_of_result(command.result_codec, result)
        except MemoryError, IncompatibleVersion:
            # These errors are about this process, and not about the call. Suppose that a server
            # has stored a new member of an enum. If the error were the final result, an old laptop
            # would discard all of its offline work, which it can commit after an upgrade.
            raise
        except Exception as error:
            return outcomes.outcome_of_error(error)

    # The tentative state.

    def _progress(self) -> DirectoryProgress:
        """Return what the committed state records about this directory."""
        record = self._document.item(DIRECTORIES_FIELD, self._journal.id)
        if record is None:
            return DirectoryProgress()
        try:
            return msgspec.json.decode(record, type=prepared(DirectoryProgress))
        except DECODE_ERRORS as error:
            raise BadMessage(
                f"the record of {self._journal.directory} is damaged: {error}"
            ) from None

    async def _tentative_state(self) -> Workspace:
        """Return the committed state with all pending calls on top. Rebuild it if that is due."""
        await self._copy.until_readable()
        self._record_outcomes()
        began_at = self._loop.time()
        if self._state and (self._base == self._document.version or began_at < self._rebuild_at):
            return self._state
        self._state = None
        self._base = self._document.version
        self._rebuild_at = math.inf  # `note_committed_read` may lower this during the rebuild
        state = Workspace(self._runner.migrated(self._document).clone())
        is_unsettled = bool(self._runner.unsettled_fields(self._document))
        slice_ends_at = began_at + SLICE_S
        for call in list(self._journal.pending.values()):
            self._run(state, call.command, call.arguments)
            if self._loop.time() > slice_ends_at:
                await asyncio.sleep(0)
                slice_ends_at = self._loop.time() + SLICE_S
        self._state = state
        due_at = began_at + (self._loop.time() - began_at) / REBUILD_SHARE
        # Once a varying default is stored, no read may show the value that this state has made up.
        self._rebuild_at = 0.0 if is_unsettled else min(self._rebuild_at, due_at)
        return state

    # Committing.

    def _record_outcomes(self) -> None:
        """Note the calls that the log has committed. Raises UsageError in a copied directory."""
        if not self._waiters.is_readable():  # the directory does not have that state yet
            return
        journal, progress = self._journal, self._progress()
        if progress.attempt in journal.attempts:
            journal.commit_attempt(progress.attempt)
        # A cloned disk has the same directory id, and numbers its own calls as this one does. By
        # the number alone, this process would take the clone's call 7 for its own, and never send
        # its own call 7. The ids of attempts are random, and tell them apart. A lower number means
        # that the store has lost writes, which the follower reports.
        elif progress.number >= journal.committed and progress.attempt != journal.committed_attempt:
            raise UsageError(
                f"{journal.directory} was copied or restored, and the other copy has committed "
                "calls, so this one commits no more. tentative_calls() lists its calls: repeat "
                "those that were made after the copying, with an empty directory"
            )

    async def run(self) -> None:
        """Commit the saved calls, and save the committed state, until the task is cancelled."""
        backoff = Backoff(0.2, 1.0)
        with contextlib.closing(self._health):
            while True:
                try:
                    await self._waiters.wait(lambda: self._copy.follower.is_loaded)
                    await self._commit_batch()
                    backoff.reset()
                except QuorateError as error:
                    is_outage = isinstance(error, Unavailable | Overloaded | OutcomeUnknown)
                    # After a failed write, each flush raises the same exception object. Without
                    # the copy, `_reach` would take each new failure for the outdated one, and hang.
                    self._obstacle = None if is_outage else copy(error)
                    self._report(error)
                    await backoff.wait()

    async def _commit_batch(self) -> None:
        """Try to commit the first pending calls. If there are none, wait for work."""
        try:
            self._record_outcomes()
        finally:  # a copied directory commits nothing, but the log's entries still arrive
            await self._journal.flush()
        if self._journal.pending:
            await self._copy.prepare_to_write()
            attempts: list[str] = []
            # Nothing is sent before it is on the disk. After a crash, the object would otherwise
            # have calls that the directory lacks, or whose results nobody knows.
            outcome = await self._committer.submit(
                lambda workspace: attempts.append(self._attempt(workspace)),
                before_send=self._journal.flush,
                has_caller=False,
            )
            if isinstance(outcome.error, RequestFailed):  # a full store may reject them for days
                for attempt in attempts:
                    self._journal.discard_attempt(attempt)
            if outcome.error is not None and not isinstance(outcome.error, QuorateError):
                raise UsageError(
                    f"the tentative calls of {self._log} are not committed, because a migration "
                    f"or a command raised {outcome.error!r}; correct that, and they are retried"
                ) from outcome.error
            outcome.unwrap()
            self._health.recover()
        else:
            self._health.recover()
            self._has_calls.clear()
            await first_of(self._has_calls.wait(), self._save_is_due())

    def _attempt(self, workspace: Workspace) -> str:
        """Run the first pending calls on the committed state. Returns the id of this attempt."""
        # A kill can leave several attempts with the same calls in doubt. Each reads the directory's
        # record and changes it, so after one has committed, all others conflict.
        journal = self._journal
        self._record_outcomes()
        self._runner.migrate(workspace)
        results: list[StoredOutcome] = []
        ends_at = self._loop.time() + SLICE_S
        for call in islice(journal.pending.values(), BATCH_CALLS):
            try:
                results.append(self._run(workspace, call.command, call.arguments))
            except BaseException:
                # The workspace already has the changes of the earlier calls. If they committed
                # without the directory's record, the next attempt would apply them again.
                if not results:
                    raise
                break
            if self._loop.time() > ends_at:
                break
        progress = DirectoryProgress(journal.committed + len(results), new_id())
        workspace.set_item(DIRECTORIES_FIELD, journal.id, msgspec.json.encode(progress))
        journal.add_attempt(progress.attempt, results)
        return progress.attempt

    async def _save_is_due(self) -> None:
        await self._waiters.wait(lambda: self._journal.is_dirty)
        await asyncio.sleep(SAVE_INTERVAL_S)

    def _report(self, error: QuorateError) -> None:
        if self._waiters.error is not None:  # the follower has reported this
            return
        if isinstance(error, UsageError | StorageError):
            self._health.report(HealthReason.OBJECT_STOPPED, str(error), "open the object again")
        else:
            cause = Unavailable(str(error)) if isinstance(error, OutcomeUnknown) else error
            pending = format_count(len(self._journal.pending), "tentative call")
            self._health.report_error(cause, f"cannot commit {pending}")
