"""Clients that take locks and watch, with checks of what they see and of the final replicas."""

from __future__ import annotations

import asyncio
import contextlib
import random
from collections.abc import Sequence

from quorate.service.api.errors import ServiceError, Unavailable
from quorate.service.api.items import Change, Item
from quorate.service.client.async_client import AsyncClient
from quorate.service.client.recipes.lock import Lock
from quorate.service.client.rpc.admin import status
from quorate.testing import World
from service.simulated import ENDPOINTS, TIMEOUT_S, WAIT_MAX_S, Violated

TTL_S = 1.0
LAST_KEY = b"the last one"
MESSAGES_PER_S_MAX = 500  # of one replica, on average; usually it is a hundred


class Holders:
    """Clients that take the same lock, and use it while they hold it."""

    def __init__(self, world: World, until_s: float, calm: bool) -> None:
        self._world, self._until_s, self._calm = world, until_s, calm
        self._latest = 0  # the highest token that has used the protected resource

    async def work(self, name: str) -> None:
        """Take the lock repeatedly, until that succeeds after the last fault."""
        async with AsyncClient(ENDPOINTS, timeout=TIMEOUT_S) as client:
            while True:
                lock = client.lock("it", ttl=TTL_S)
                try:
                    async with asyncio.timeout(WAIT_MAX_S), lock:
                        await self._hold(client, name, lock)
                    if self._world.now > self._until_s:
                        return
                except (ServiceError, TimeoutError) as error:
                    if self._calm:
                        raise Violated("renewal", f"{name} lost the lock: {error!r}") from error
                    if self._world.now > self._until_s + 2 * WAIT_MAX_S:
                        raise Violated("progress", f"{name} cannot get the lock") from error
                await asyncio.sleep(random.uniform(0, 0.2))

    async def _hold(self, client: AsyncClient, name: str, lock: Lock) -> None:
        places = await client.locks()
        if lock.held and (not places or places[0].token != lock.token):
            raise Violated("order", f"{name} has the lock with {lock.token}, ahead of {places[:1]}")
        for _ in range(random.choice((1, 3, 15))):
            if lock.held:
                if lock.token < self._latest:
                    after = f"after {self._latest} did"
                    raise Violated("exclusion", f"{name} uses the lock as {lock.token}, {after}")
                self._latest = lock.token
            await asyncio.sleep(0.1)
            if self._world.now > self._until_s:
                return  # give the others a chance


class Watchers:
    """Clients that watch every key. Each revision is one change."""

    def __init__(self) -> None:
        self._seen: dict[int, tuple[bytes, Item | None]] = {}

    async def work(self, name: str) -> None:
        """Watch until the last key is written. Now and then, a new client resumes where the
        previous one stopped."""
        revision: int | None = None
        while True:
            with contextlib.suppress(Unavailable):  # no replica is reachable: another client tries
                async with (
                    AsyncClient(ENDPOINTS, timeout=TIMEOUT_S) as client,
                    contextlib.aclosing(client.watch(since=revision, resync=True)) as changes,
                ):
                    async for change in changes:
                        revision = self._take(name, change, revision)
                        if any(event.key == LAST_KEY for event in change.events):
                            return
                        if random.random() < 0.01:
                            break

    def _take(self, name: str, change: Change, revision: int | None) -> int:
        if not change.is_snapshot:
            if revision is None or change.revision != revision + 1:
                text = f"{name} is told {change.revision} after {revision}"
                raise Violated("watch", text)
            told = [(change.revision, key, item) for key, item, _ in change.events]
        else:
            if change.revision < (revision or 0):
                raise Violated("watch", f"{name} goes back from {revision} to {change.revision}")
            told = [(item.mod_revision, key, item) for key, item, _ in change.events if item]
        for at, key, item in told:
            if self._seen.setdefault(at, (key, item)) != (key, item):
                raise Violated("watch", f"{name} got another change at {at} than others")
        return change.revision

    def compare(self, written: Sequence[tuple[int, str]]) -> None:
        """Compare with the acknowledged writes: their revisions and their writers."""
        for revision, writer in written:
            key, item = self._seen.get(revision, (b"", None))
            if key and (item is None or item.value.partition(b" ")[0].decode() != writer):
                raise Violated("watch", f"{writer} wrote at {revision}, but watches got {item}")


async def write_last() -> None:
    """Write the last key. This must succeed, because all faults are over."""
    async with AsyncClient(ENDPOINTS, timeout=2 * WAIT_MAX_S) as client:
        try:
            await client.put(LAST_KEY, b"")
        except ServiceError as error:
            raise Violated("progress", f"a new client cannot write: {error}") from error


async def meet(world: World) -> None:
    """Wait until all replicas are in the same state."""
    until_s = world.now + 2 * WAIT_MAX_S
    while True:
        reports, problem = [], ""
        for endpoint in ENDPOINTS:
            try:
                reports.append(await status(endpoint, TIMEOUT_S))
            except Unavailable as error:
                problem = str(error)
        warnings = [each.warning for each in reports if each.warning]
        if warnings:
            raise Violated("replicas", warnings[0])
        talker = max(reports, key=lambda each: sum(each.sent.values()), default=None)
        if talker and sum(talker.sent.values()) > MESSAGES_PER_S_MAX * world.now:
            raise Violated("traffic", f"{talker.node} has sent {talker.sent} in {world.now:.1f} s")
        if not problem and len({(each.applied, each.revision) for each in reports}) == 1:
            return
        if world.now > until_s:
            applied = {each.node: (each.applied, each.role) for each in reports}
            raise Violated("replicas", problem or f"their states still differ: {applied}")
        await asyncio.sleep(0.1)
