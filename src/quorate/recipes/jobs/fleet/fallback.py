"""Lets the former release work again if the new one, with another definition, fails everywhere.

Only the workers of the active definition run a job (`versions`). If a deployment brings another
number of shards and a wrong password, the healthy old workers would stand by forever. So the new
release gives up its rank, which looks like a rollback to all others, and tries again later.
"""

import asyncio
import logging
import time

from quorate._util.tasks import first_of
from quorate.recipes.jobs.fleet.versions import JobVersions
from quorate.recipes.jobs.status import JobKind

log = logging.getLogger("quorate")

FALLBACK_FAILURES = 3
"""The fewest failed calls in a row after which a release leaves the job to another."""
FIRST_WAIT_S = 60.0
LONGEST_WAIT_S = 3600.0
GROWTH = 4
"""Each new try interrupts the former release, so the wait grows quickly."""


class Fallback:
    """One worker's part in standing its release down, and in trying it again."""

    def __init__(self, job: str, versions: JobVersions) -> None:
        self._job = job
        self._versions = versions
        self._task: asyncio.Task[None] | None = None

    def begin(self) -> None:
        """Stand down, if live workers have another definition. Call this when all work fails."""
        if (self._task is None or self._task.done()) and self._versions.has_rival:
            self._task = asyncio.create_task(self._stand_down())

    def close(self) -> None:
        """Leave the next try to the other workers of this release."""
        if self._task is not None:
            self._task.cancel()

    async def _stand_down(self) -> None:
        versions = self._versions
        count = await versions.stand_down()
        wait_s = min(FIRST_WAIT_S * GROWTH ** min(count - 1, GROWTH), LONGEST_WAIT_S)
        message = "job %r keeps failing in this release, so another one runs it for at least %g s"
        log.error(message, self._job, wait_s)
        await first_of(self._rest(wait_s), versions.until_triggered(), self._until_restored())
        await versions.stand_up()

    async def _rest(self, wait_s: float) -> None:
        """Wait for a time, and until a rival with a schedule has ended a run."""
        # Otherwise a daily job would be back in the broken release long before each run.
        versions, seen = self._versions, None
        until = time.monotonic() + wait_s
        while versions.has_rival:
            if (state := versions.stored_state) and not versions.is_active(state):
                has_run = seen not in (None, state.last_ended)
                if has_run or state.definition.kind is not JobKind.SCHEDULE:
                    break
                seen = state.last_ended
            await versions.changed.wait()
        await asyncio.sleep(until - time.monotonic())

    async def _until_restored(self) -> None:
        while self._versions.has_stood_down:
            await self._versions.changed.wait()
