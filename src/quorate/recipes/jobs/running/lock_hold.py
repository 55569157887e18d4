"""One acquisition of a job's lock, and what the end of its function means."""

from quorate.recipes.jobs.context import StopReason, StopSignal
from quorate.recipes.jobs.running.failure import Failure
from quorate.recipes.jobs.running.invocation import JobInvocation
from quorate.recipes.locks.lock_ownership import record_end_of_job, record_job_as_holder
from quorate.recipes.locks.lock_queue import Contender
from quorate.store.api.errors import LockLost
from quorate.store.health.problems import LockRevoked


class LockHold:
    """One acquisition of a job's lock, during which the function is called at most once.

    Attributes:
        contender: The holder of the lock.
        admission: For a shard, its worker's share of the job's lock; otherwise None.
        token: The fencing token. Unlike the contender's, it is kept after the release.
        signal: The request to stop.
        call: The invocation of the function, once it has started.
        started: When the function has started, as a Unix timestamp.
        obstacle: What blocks the function's fence, as noted in the key of the lock.
        is_left_behind: Whether the work may start again beside the function, which hangs.
    """

    def __init__(self, contender: Contender, admission: Contender | None = None) -> None:
        self.contender = contender
        self.admission = admission
        self.token = contender.token
        self.signal = StopSignal(contender)
        self.call: JobInvocation | None = None
        self.started = 0.0
        self.obstacle = ""
        self.is_left_behind = False

    @property
    def is_running(self) -> bool:
        """Whether the function has started, and its task or thread has not finished."""
        return self.call is not None and not self.call.ended.done()

    @property
    def interruption(self) -> StopReason | None:
        """Why the function was interrupted; None if it never learned of a request to stop."""
        return self.signal.reason if self.signal.is_delivered else None

    @property
    def failure(self) -> Failure | None:
        """The failure of a function that has ended, unless that only passes on why it had to."""
        assert self.call is not None
        failure = self.call.failure
        if failure is None or (failure.is_cancellation and self.signal.is_delivered):
            return None
        return failure.hidden if failure.is_loss and not self.contender.held else failure

    @property
    def was_lost(self) -> bool:
        """Whether the function has ended without finishing its work, and without its lock."""
        assert self.call is not None
        has_raised = self.call.failure is not None
        return self.interruption is StopReason.LOCK_LOST or (has_raised and not self.contender.held)

    def count_as_holder(self) -> None:
        """Count the calling thread or task as the holder, so that it cannot wait for itself."""
        for contender in self.contender, self.admission:
            if contender is not None:
                record_job_as_holder(contender)

    def let_helpers_wait(self) -> None:
        """Let the tasks that the function has left behind queue for the lock."""
        record_end_of_job(self.contender)

    def cancel(self, reason: StopReason) -> None:
        """Ask the function to stop, and cancel it if it is a coroutine, but only once."""
        self.signal.set(reason)
        if self.call is not None and self.call.cancel():
            self.signal.is_delivered = True

    def ask_to_stop(self, reason: StopReason) -> None:
        """Set `should_stop`. A coroutine that never reads it is cancelled at once."""
        if self.signal.is_polled:
            self.signal.set(reason)
        else:
            self.cancel(reason)

    def end_grace(self, reason: StopReason) -> None:
        """Cancel the function, or its cleanup if the function has been cancelled before."""
        self.signal.set(reason)
        if self.call is not None and self.call.end_grace():
            self.signal.is_delivered = True

    def loss(self) -> LockLost:
        """Return the exception for the loss of the lock, with the cause if that is known."""
        lease = self.contender.lease
        message = self.contender.explain_loss(
            f"lock {self.contender.spec.name!r} was lost while in use"
        )
        return LockRevoked(message) if lease and lease.was_revoked else LockLost(message)

    def check(self) -> None:
        """Raise `loss` unless the lock is held."""
        if not self.contender.held:
            raise self.loss()

    async def lock_lost(self) -> None:
        """Wait until the lease of the lock has expired."""
        assert self.contender.lease is not None
        await self.contender.lease.expired.wait()
