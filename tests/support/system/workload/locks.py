"""Clients that take one lock in turn, and check that they are alone and that tokens rise."""

import asyncio
import random
from functools import partial

from quorate import AsyncClient, AsyncLock, ServiceError
from support.system.workload.setting import Setting, Violated

PAUSE_S = 0.1


class Locks:
    """Clients that take the same lock, and use a resource while they hold it."""

    def __init__(self, setting: Setting) -> None:
        self._setting = setting
        self._latest = 0  # the highest token that has used the resource

    async def work(self, name: str) -> None:
        """Run a client."""
        await self._setting.repeat(name, partial(self._take, name), PAUSE_S)

    async def _take(self, name: str, client: AsyncClient) -> None:
        setting = self._setting
        # The ttl grows with the time that requests may take, or a slow machine would get nowhere.
        lock = client.lock("it", ttl=setting.timeout_s)
        try:
            async with asyncio.timeout(setting.wait_max_s), lock:
                await self._hold(name, client, lock)
        except (ServiceError, TimeoutError) as error:
            if setting.calm:
                raise Violated("calm", f"{name} lost the lock: {error!r}") from error
            raise
        setting.counts["locks"] += 1

    async def _hold(self, name: str, client: AsyncClient, lock: AsyncLock) -> None:
        queue = await client.locks()
        if lock.held and (not queue or queue[0].token != lock.token):
            raise Violated("order", f"{name} has the lock with {lock.token}, ahead of {queue[:1]}")
        for use in range(random.choice((1, 3, 15))):
            if lock.held:
                self._use(name, lock.token, is_first=use == 0)
            await asyncio.sleep(PAUSE_S)
            if self._setting.now() > self._setting.until_s:
                return  # give the others a chance

    def _use(self, name: str, token: int, *, is_first: bool) -> None:
        if token < self._latest or (is_first and token == self._latest):
            raise Violated(
                "exclusion", f"{name} uses the lock as {token}, after {self._latest} did"
            )
        self._latest = token
