"""Sends the commands of one process to the log. Those that wait at the same time share an entry."""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections import deque
from collections.abc import Iterable
from typing import NamedTuple

from quorate._util.backoff import Backoff
from quorate.errors import QuorateError
from quorate.service.api.errors import (
    OutcomeUnknown,
    RequestFailed,
    Unavailable,
    WrongStore,
    unresolvable,
)
from quorate.service.api.messages import RESERVE_ENTRY_MARK
from quorate.service.recipes.state_machine import log as log_format
from quorate.service.recipes.state_machine.follower import ObjectFollower
from quorate.service.recipes.state_machine.log import ObjectEntry, ObjectLog, new_id
from quorate.service.recipes.state_machine.machine import CommandOutcome
from quorate.service.recipes.state_machine.submissions import Submission

ENTRY_COMMANDS_MAX = 1000
SEGMENT_ENTRIES = 1000
"""The length at which a segment is closed, once it is SEGMENT_S old."""
SEGMENT_ENTRIES_MAX = 8000
"""The length at which any segment is closed. One command of the store can delete 10,000 keys."""
SEGMENT_S = 2.0
"""How long a segment stays open. A process can append only if it learns of the segment, and its
entry reaches the store, within that time. A shorter time would lock out distant processes."""


class Command(NamedTuple):
    """A command on its way to the log.

    Attributes:
        data: What the machine applies.
        deadline: When the command fails, on the clock of the follower's `waiters`.
        has_caller: False for background work, which must leave WritesLost to the program.
        frees_space: Whether the command shrinks the state, so that a full store accepts it.
    """

    data: bytes
    deadline: float
    has_caller: bool = True
    frees_space: bool = False


class _Waiting(NamedTuple):
    command: Command
    outcome: asyncio.Future[CommandOutcome]


def is_segment_old(follower: ObjectFollower) -> bool:
    """Check whether the open segment has lasted long enough to be closed."""
    began_at = follower.segment_began_at
    return began_at is not None and abs(time.time() - began_at) >= SEGMENT_S


def next_entry(
    follower: ObjectFollower, commands: list[bytes], *, is_checkpoint: bool = False
) -> ObjectEntry:
    """Return an entry for the open segment, which closes that segment if it is due."""
    position = follower.position
    ends_segment = position.offset >= SEGMENT_ENTRIES_MAX or (
        (is_checkpoint or position.offset >= SEGMENT_ENTRIES) and is_segment_old(follower)
    )
    return ObjectEntry(time.time(), position.entries, commands, ends_segment, is_checkpoint)


def outcome_unknown(log: ObjectLog, why: str) -> OutcomeUnknown:
    """Return the error for a call that was sent, and whose result has not arrived."""
    resolve = unresolvable(
        "a call of a replicated object cannot be resolved; retry it with an idempotency key, or "
        "let the command take an id and ignore one that it has seen"
    )
    return OutcomeUnknown(f"the call of {log} may take effect: {why}", resolve)


class Appender:
    """The queue of commands. One entry is in flight at a time, so they are applied in order."""

    def __init__(self, log: ObjectLog, follower: ObjectFollower) -> None:
        self._log = log
        self._follower = follower
        self._loop = asyncio.get_running_loop()
        self._queue = deque[_Waiting]()
        self._has_commands = asyncio.Event()
        self._batch: list[_Waiting] = []
        self._may_be_logged = False

    def submit(self, command: Command) -> asyncio.Future[CommandOutcome]:
        """Queue a command. The outcome carries the error if the command fails in the store."""
        outcome = self._loop.create_future()
        self._queue.append(_Waiting(command, outcome))
        self._has_commands.set()
        return outcome

    def stop(self, error: QuorateError) -> None:
        """Fail all commands, because the copy is being closed."""
        self._fail_batch(error)
        _fail(self._queue, error)

    async def run(self) -> None:
        """Send entries until the task is cancelled."""
        follower = self._follower
        while True:
            await self._has_commands.wait()
            self._take_batch()
            if not self._batch:
                self._has_commands.clear()
                continue
            commands = [waiting.command for waiting in self._batch]
            frees_space = all(command.frees_space for command in commands)
            entry_id = new_id() + RESERVE_ENTRY_MARK * frees_space
            try:
                follower.waiters.raise_error()
                if any(command.has_caller for command in commands):
                    follower.check()
                submission = Submission(entry_id, follower.position.segment, self._deliver)
                with follower.submissions.tracking(submission):
                    entry = next_entry(follower, [command.data for command in commands])
                    await self._send(submission, entry)
            except QuorateError as error:
                self._fail_batch(error)
            # The commands that are still waiting are known not to be in the log.
            self._queue.extendleft(
                waiting for waiting in self._batch[::-1] if not waiting.outcome.done()
            )

    def _take_batch(self) -> None:
        self._batch, self._may_be_logged = [], False
        room = log_format.VALUE_BYTES
        now = self._follower.waiters.clock()
        while self._queue and len(self._batch) < ENTRY_COMMANDS_MAX:
            if self._batch and len(self._queue[0].command.data) > room:
                break
            waiting = self._queue.popleft()
            if waiting.command.deadline <= now:
                _fail([waiting], Unavailable(self._log.core.timeout_message))
            elif not waiting.outcome.done():  # otherwise its caller was cancelled
                self._batch.append(waiting)
                room -= len(waiting.command.data)

    def _deliver(self, results: list[object]) -> None:
        for waiting, result in zip(self._batch, results, strict=True):
            if not waiting.outcome.done():
                waiting.outcome.set_result(CommandOutcome(result))

    async def _send(self, submission: Submission, entry: ObjectEntry) -> None:
        """Return when each command has its outcome, or is known not to be in the log."""
        waiters = self._follower.waiters
        backoff = Backoff(0.1, 0.5)
        has_response = False
        for waiting in self._batch:  # in the order of their deadlines
            deadline = waiting.command.deadline
            while not waiting.outcome.done() and waiters.clock() < deadline:
                has_response = has_response or await self._write(submission, entry, deadline)
                retry_at = deadline if has_response else waiters.clock() + backoff.next_delay_s()
                await waiters.wait(submission.has_ended, min(retry_at, deadline))
                # Commands may move to a new entry only if this one can never be applied. After a
                # write without a response, the same entry is retried instead: the original may
                # still arrive, and the store would not know that a new entry repeats its commands.
                if submission.is_settled or not self._may_be_logged:
                    return
                if submission.is_untraceable:
                    raise Unavailable("this copy had to load a snapshot")
            _fail([waiting], outcome_unknown(self._log, self._log.core.timeout_message))

    async def _write(self, submission: Submission, entry: ObjectEntry, deadline: float) -> bool:
        """Try to append the entry once. Returns whether the store has responded."""
        follower = self._follower
        was_in_doubt, self._may_be_logged = self._may_be_logged, True
        timeout = deadline - follower.waiters.clock()
        with contextlib.suppress(OutcomeUnknown):
            try:
                is_added = await self._log.append(
                    submission.segment, submission.id, entry, follower.origin, timeout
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
        _fail(self._batch, outcome_unknown(self._log, str(error)) if self._may_be_logged else error)


def _fail(commands: Iterable[_Waiting], error: QuorateError) -> None:
    for waiting in commands:
        if not waiting.outcome.done():
            waiting.outcome.set_result(CommandOutcome(error=error))
