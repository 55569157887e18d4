"""The minimum throughput replaces a primary that is slow on purpose, and spares a correct one."""

import asyncio
from unittest import mock

from quorate import AsyncClient
from quorate.kernel import Context
from quorate.protocols.byzantine.pbft.replica import TimedReplica
from quorate.server.replica import Server
from store.replication.pbft.test_pbft_overload import slow_links
from store.replication.pbft.test_pbft_time import simulated, views
from support.simulator import World
from support.system.liars.time import LIARS, Clinging, becomes
from support.system.simulated_pbft import SimulatedCluster

PROPOSAL_INTERVAL_MS = 900
"""Shorter than a client's first retry and the view timeout together."""


class Slow(Clinging):
    """Proposes a batch only once in each interval."""

    def on_start(self, ctx: Context, recovered: bool) -> None:
        Clinging.on_start(self, ctx, recovered)
        self.on_timer(ctx, "propose")

    def propose(self, ctx: Context) -> None:
        pass

    def on_timer(self, ctx: Context, timer: str) -> None:
        if timer != "propose":
            return Clinging.on_timer(self, ctx, timer)
        if self.leads:
            TimedReplica.propose(self, ctx)
        ctx.set_timer("propose", (PROPOSAL_INTERVAL_MS, PROPOSAL_INTERVAL_MS))


def proposes_slowly(server: Server) -> None:
    becomes(server, Slow)


def test_a_light_load_does_not_replace_a_correct_primary() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> list[int]:
        slow_links(world, 0.04)
        while world.now < 60:
            await client.put("key", "value")
            await asyncio.sleep(world.draw.uniform(0, 0.1))
        return views(cluster)

    assert simulated(work) == [0] * 4


def test_a_slow_primary_is_replaced_although_no_request_times_out() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> list[int]:
        while world.now < 30 and not any(views(cluster)):
            await client.put("key", "value")
        await client.put("key", "value")
        return views(cluster)

    with mock.patch.dict(LIARS, slow=proposes_slowly):
        assert simulated(work, "slow") == [1] * 4
        with mock.patch.object(TimedReplica, "check_throughput"):
            assert simulated(work, "slow") == [0] * 4
