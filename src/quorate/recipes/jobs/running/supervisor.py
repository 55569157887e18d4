"""Restarts the background tasks of a job when they fail, as they do during an outage."""

import asyncio
import random
from collections.abc import Awaitable, Callable

from quorate._util.backoff import Backoff
from quorate.store.api.errors import ACCESS_ERRORS, ServiceError
from quorate.store.health.registry import HealthIndicator

RETRY_S = 1.0
RETRY_MAX_S = 60.0


async def supervise(
    work: Callable[[], Awaitable[None]], health: HealthIndicator, effect: str
) -> None:
    """Retry `work` until it returns, and report each failure. Raises ACCESS_ERRORS."""
    loop = asyncio.get_running_loop()
    task = asyncio.current_task()
    assert task is not None
    backoff = Backoff(RETRY_S, RETRY_MAX_S)
    while True:
        began = loop.time()
        try:
            return await work()
        except ACCESS_ERRORS:
            raise
        except (Exception, asyncio.CancelledError) as error:  # it may have awaited a cancelled task
            if task.cancelling():  # even if `work` has turned the cancellation into an error
                raise asyncio.CancelledError from error
            health.report_error(error, effect)
            if isinstance(error, ServiceError):  # an outage: resume promptly when it is over
                await asyncio.sleep(random.uniform(0, RETRY_S))
                continue
            if loop.time() - began > RETRY_MAX_S:
                backoff.reset()
            await backoff.wait()


class JobSupervisor:
    """Runs the background tasks of a client's jobs with `supervise`.

    Attributes:
        denial: Resolves to the first denial of access, which stops all jobs of the client.
    """

    def __init__(self) -> None:
        self.denial: asyncio.Future[ServiceError] = asyncio.get_running_loop().create_future()

    def spawn(
        self, work: Callable[[], Awaitable[None]], health: HealthIndicator, effect: str
    ) -> asyncio.Task[None]:
        """Start a task that retries `work` until it returns, or is denied access."""

        async def run() -> None:
            try:
                await supervise(work, health, effect)
            except ACCESS_ERRORS as error:
                if not self.denial.done():
                    self.denial.set_result(error)

        return asyncio.create_task(run())
