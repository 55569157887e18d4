"""Gives each process and connection its own copy of a machine, and loads it on first use."""

import asyncio
import weakref
from collections.abc import Callable
from typing import Any

from quorate._util.fork import PerProcess
from quorate.recipes.state_machines.local_copy import LocalCopy, background_context
from quorate.recipes.state_machines.log import MachineLog
from quorate.store.api.errors import ObjectDeleted, Unavailable


class CopyHandle[C: LocalCopy]:
    """A program's reference to a copy. It may be created before a fork or an event loop.

    While the client's jobs are running, a closed handle still works. In `async with
    client.lifespan(), hall:`, the object is closed first, and a job would otherwise fail in its
    grace period. A job may use threads of its own, so its calls cannot be told from others.

    Args:
        log: The keys of the machine.
        new_copy: Creates a copy.
        follows_name: Whether a copy whose log was deleted is replaced once the name exists again.

    Attributes:
        log: The keys of the machine.
        copies: The copy of each process.
    """

    def __init__(
        self, log: MachineLog, new_copy: Callable[[], C], *, follows_name: bool = False
    ) -> None:
        self.log = log
        self.copies = PerProcess[C]()
        self._new_copy = new_copy
        self._follows_name = follows_name
        self._is_closed = False
        self._open_blocks = 0
        self._users = weakref.WeakSet[Any]()  # the tasks that have used the copy while jobs ran
        # A program that opens the machine for each request, and never closes it, would otherwise
        # accumulate copies, each of which applies every entry.
        weakref.finalize(self, _close_unused, self.copies).atexit = False

    async def loaded(self) -> C:
        """Return this process's copy, once it is loaded."""
        if (kept := self.log.core.kept_for_jobs) is not None:
            if (task := asyncio.current_task()) not in self._users:
                self._users.add(task)
            if self._is_closed:
                kept.add(self)
        elif self._is_closed:
            raise Unavailable(f"{self.log} is closed; open it again", retryable=False)
        copy = self.copies.get()
        if copy is None or not copy.is_current:
            copy = background_context().run(self._new_copy)
            self.copies.set(copy)
        elif self._follows_name and copy.follower.is_deleted:
            await self._discard_deleted(copy)
            return await self.loaded()
        if not copy.is_loaded:
            await copy.load()
        return copy

    async def _discard_deleted(self, copy: C) -> None:
        """Discard the copy of a deleted log. Raises ObjectDeleted unless a new log has the name."""
        # The new log gets a new copy, and the old copy stays stopped. The calls and waiters that
        # hold the old copy therefore fail. Otherwise, a move in one game could be made in the next.
        if not await self.log.exists():
            raise ObjectDeleted(f"{self.log} was deleted, and has not been created again")
        if self.copies.get() is copy:  # otherwise another task has replaced or closed the copy
            self.copies.discard()
            copy.close_soon()

    async def enter(self) -> None:
        """Begin a `with` block, and load the copy."""
        self._is_closed = False
        self._open_blocks += 1
        try:
            await self.loaded()
        except BaseException:
            await self.exit()
            raise

    async def exit(self) -> None:
        """End a `with` block."""
        self._open_blocks -= 1
        if self._open_blocks <= 0:  # otherwise another task or thread is still in such a block
            await self.close()

    async def close(self) -> None:
        """Discard this process's copy, and reject further use, at the latest when the jobs end."""
        self._is_closed = True
        # A request's own handle has no other user, so its copy is discarded at once.
        self._users.discard(asyncio.current_task())
        kept = self.log.core.kept_for_jobs
        if kept is not None and not all(task.done() for task in self._users):
            return kept.add(self)
        copy = self.copies.get()
        self.copies.discard()
        if copy is not None and copy.is_current:
            await copy.close()

    def note_end_of_jobs(self) -> None:
        """Discard a copy that was kept only for the jobs."""
        if self._is_closed:
            _close_unused(self.copies)
            self.copies.discard()


def _close_unused[C: LocalCopy](copies: PerProcess[C]) -> None:
    if (copy := copies.get()) is not None:
        copy.close_soon()
