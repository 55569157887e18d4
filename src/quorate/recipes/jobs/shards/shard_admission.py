"""Keeps the shards of a job apart from each exclusive holder of the lock with the job's name.

That holder may be a singleton or a scheduled job of another deployment, or a script. None of them
knows the locks of the shards. So a worker starts shards only while it holds the job's lock in
shared mode, and releases that lock after its last shard has stopped.
"""

import asyncio
from collections.abc import Callable

from quorate._util.tasks import first_of
from quorate.recipes.jobs.context import StopReason
from quorate.recipes.jobs.running.worker import Worker
from quorate.recipes.locks.lock_queue import Contender
from quorate.recipes.locks.lock_spec import TTL_MAX_S, LockSpec
from quorate.store.api.store_ids import fencing_token

POLL_S = 0.05
"""How often a worker that must release the job's lock checks whether its shards have stopped."""


class Admission:
    """One worker's shared hold of the job's lock.

    Args:
        worker: The worker of the job.
        on_start: Is called when the worker may start shards.
        on_end: Is called with a reason when the worker must stop its shards.
        holds_shard: Returns whether the worker holds the lock of any shard.

    Attributes:
        is_granted: Whether the worker may start shards.
        contender: The latest request for the lock.
    """

    def __init__(
        self,
        worker: Worker,
        on_start: Callable[[], None],
        on_end: Callable[[StopReason], None],
        holds_shard: Callable[[], bool],
    ) -> None:
        lock = worker.spec.lock
        self.is_granted = False
        self._worker = worker
        self._on_start = on_start
        self._on_end = on_end
        self._holds_shard = holds_shard
        # The lease must outlast those of the shards, which are renewed at other times. Otherwise
        # the fenced write of a frozen shard could take effect beside the next exclusive holder.
        self._lock = LockSpec(lock.core, lock.name, min(2 * lock.ttl_s, TTL_MAX_S), shared=True)
        self.contender = Contender(self._lock)

    async def maintain(self) -> None:
        """Hold the lock whenever this worker's version is active and not paused. Never returns.

        If this is cancelled, the lock stays held until `release`.
        """
        while True:
            await self.release()
            await self._worker.versions.wait_until(lambda state: not state.is_paused)
            contender = self.contender = Contender(self._lock)
            try:
                await first_of(self._hold(contender), self._until_unneeded())
            finally:
                self.is_granted = False
            self._on_end(StopReason.REDEFINED if contender.held else StopReason.LOCK_LOST)

    async def release(self) -> None:
        """Release the lock, or leave its queue."""
        await self.contender.release()

    async def _hold(self, contender: Contender) -> None:
        """Acquire the lock, and grant the admission until the lock is lost."""
        await contender.acquire()
        token = contender.token
        head = await self._lock.core.read_queue(self._lock.prefix, 1, None, None)
        if head.items:
            oldest = fencing_token(head.store_id, head.items[0].create_revision)
            await self._worker.repository.update(lambda state: state.admit(token, oldest))
            self.is_granted = contender.held
            self._on_start()
            assert contender.lease is not None
            await contender.lease.expired.wait()

    async def _until_unneeded(self) -> None:
        """Wait until the job must not run in this worker, and none of its shards has its lock."""
        versions = self._worker.versions
        while True:
            state = versions.stored_state
            if state is None or (versions.is_active(state) and not state.is_paused):
                await versions.changed.wait()
            elif self._holds_shard():
                await asyncio.sleep(POLL_S)
            else:
                return
