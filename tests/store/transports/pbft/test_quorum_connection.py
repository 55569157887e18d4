"""What a client of a Byzantine cluster sends when it is closed."""

from __future__ import annotations

import asyncio

from quorate import AsyncClient
from quorate.testing import World
from support.system.simulated_pbft import WAIT_S, SimulatedCluster, beside_cluster


def test_a_revocation_that_is_queued_when_the_client_closes_is_sent() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        async with AsyncClient(cluster.members, timeout=WAIT_S) as leaving:
            lease = leaving.lease(600)
            await lease.grant()
            await leaving.put("k", "v", lease=lease)
            revoking = asyncio.create_task(lease.revoke())
            await asyncio.sleep(0)
        await asyncio.gather(revoking, return_exceptions=True)
        await asyncio.sleep(1)
        assert await client.get("k") is None

    beside_cluster(work)


def test_closing_the_client_frees_the_results_of_its_session() -> None:
    async def work(world: World, cluster: SimulatedCluster, client: AsyncClient) -> None:
        await client.put("k", "v")
        await client.close()
        await asyncio.sleep(1)
        [(_, session)] = cluster.replicator("n1").machine.sessions.snapshot()
        assert not session.results

    beside_cluster(work)
