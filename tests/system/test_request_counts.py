"""A read counts once, although a client repeats it when its first response is not confirmed."""

from quorate import AsyncClient
from quorate.store.api.auth_tokens import new_token
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.admin import reports_in
from support.simulator import World, simulate, start_service
from support.system.simulated_pbft import SimulatedCluster


@simulate(seeds=1)
async def test_a_read_that_a_follower_fails_to_confirm_counts_once(world: World) -> None:
    """After 100 reads in a row, the client asks the followers itself. Then it loses both."""
    where = start_service(world)
    target = find_target(where)

    async def read() -> None:
        async with AsyncClient(where) as client:
            for _ in range(100):
                await client.get("key")
            for report in reports_in(await target.replicas()):
                if not report.leads:
                    world.link("app", report.node).partition()
            for _ in range(10):
                await client.get("key")

    await world.host("app").run(read)
    assert sum(report.reads for report in reports_in(await target.replicas())) == 110


@simulate(seeds=1)
async def test_a_read_that_pbft_has_to_order_counts_once(world: World) -> None:
    """Only three replicas run, and n3 responds late. So the client has its read ordered."""
    where = SimulatedCluster(world, {}, root_token=new_token()).connection()

    async def read() -> None:
        async with AsyncClient(where, timeout=30) as client:
            await client.put("key", "")
            world.host("n4").pause()
            world.link("app", "n3").delay(1, 1)
            await client.get("key")

    await world.host("app").run(read)
    reports = reports_in(await find_target(where).replicas())
    assert [report.reads for report in reports] == [1, 1, 1]
