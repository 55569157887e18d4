"""A client that abandons leases, and checks that they end neither early nor late."""

import asyncio
import contextlib
import itertools
import random
from collections.abc import Sequence

from quorate import AsyncClient, Key, RequestFailed, ServiceError
from support.system.workload.setting import Setting, Violated

PREFIX = b"leased/"
NAMES = (b"a", b"b")
"""The keys of each lease."""
SAFE_FRACTION = 0.9
"""The share of its ttl that a lease must last, given that a replica's clock may be fast."""
POLL_S = 0.2
BREAK_S = 0.2
"""If a read takes longer than this, the leader may have changed."""
CHANGE_S = 1.2
"""How much a change of leader may prolong a lease, besides the time without one: the second that is
promised, and a change that is too quick to be noticed."""


class Leases:
    """Binds keys to a lease, perhaps renews it, and then only reads them until they are gone."""

    def __init__(self, setting: Setting, ttls_s: Sequence[float]) -> None:
        self._setting = setting
        self._ttls_s = ttls_s
        self._numbers = itertools.count()

    async def work(self, name: str) -> None:
        """Run a client."""
        await self._setting.repeat(name, self._abandon, self._setting.think_s)

    async def _abandon(self, client: AsyncClient) -> None:
        now = self._setting.now
        prefix = b"%s%d/" % (PREFIX, next(self._numbers))
        ttl_s = random.choice(self._ttls_s)
        asked_s = now()
        lease = client.lease(ttl_s)
        await lease.grant()
        await client.txn(then=[Key(prefix + name).put("", lease=lease) for name in NAMES])
        if random.random() < 0.3:
            await asyncio.sleep(ttl_s / 2)
            renewed_s = now()
            with contextlib.suppress(RequestFailed):  # it may have ended already
                await lease.keep_alive()
                asked_s = renewed_s
        await self._await_end(client, prefix, ttl_s)
        if (lasted_s := now() - asked_s) < SAFE_FRACTION * ttl_s:
            raise Violated("lease", f"one of {ttl_s} s has ended after {lasted_s:.2f} s")
        self._setting.counts["leases"] += 1

    async def _await_end(self, client: AsyncClient, prefix: bytes, ttl_s: float) -> None:
        """The bound is measured in the time during which reads were answered promptly. So it does
        not depend on how long elections take, or on the speed of the machine."""
        now = self._setting.now
        served_s = 0.0  # in earlier stretches without a break, less CHANGE_S for each
        since_s = now()  # the start of the present stretch
        latest_s = since_s
        while True:
            stretch_s = max(latest_s - since_s - CHANGE_S, 0)
            is_late = served_s + stretch_s > ttl_s
            try:
                if is_late:  # a slow disk may still be writing the entry that ends the lease
                    await client.delete("nothing")
                items = await client.range(prefix=prefix)
            except ServiceError as error:
                self._setting.check_patience("a tenant", error)
            else:
                if not items:
                    return
                if is_late:
                    text = f"one of {ttl_s} s has outlasted {served_s + stretch_s:.2f} s of service"
                    raise Violated("lease", text)
                if now() > latest_s + POLL_S + BREAK_S:
                    served_s += stretch_s
                    since_s = now()
                latest_s = now()
            await asyncio.sleep(POLL_S)
