"""A Byzantine cluster's store is created once, and never mixed with another."""

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

from campaigns.wrong_volumes import PRODUCTION, Volume
from campaigns.wrong_volumes_pbft import PbftSite, scenario
from quorate import AsyncClient, LocalCluster, Unavailable, UsageError, WritesLost
from quorate.admin.doctor.findings import FindingCode
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.admin.status import cluster_status
from quorate.admin.store_admin import admin_of
from quorate.store.api.pbft.labels import Stage
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.transports.kinds import find_target
from quorate.store.transports.target import StoreTarget
from support.simulator import World, run_seed
from support.system.simulated_pbft import with_small_window

SETTLE_S = 5.0


def on_site(test: Callable[[PbftSite], Awaitable[None]]) -> Callable[[], None]:
    """Run a test beside four simulated hosts."""

    async def start(world: World) -> None:
        await test(PbftSite(world))

    def run() -> None:
        if (error := run_seed(start, 0).error) is not None:
            raise error

    return run


def target_of(site: PbftSite) -> StoreTarget:
    credentials = Credentials(operator=site.members.operator, epoch=site.members.epoch)
    return find_target(replace(ConnectionString.of(site.members), credentials=credentials))


async def findings(site: PbftSite) -> dict[FindingCode, str]:
    return {it.code: it.problem for it in (await admin_of(target_of(site)).examine()).findings}


async def purpose(client: AsyncClient) -> str:
    item = await client.get("purpose")
    assert item is not None
    return item.value.decode()


@pytest.mark.parametrize("seed", range(3))
def test_seeds_with_wrong_volumes(seed: int) -> None:
    if (error := run_seed(scenario, seed).error) is not None:
        raise error


@on_site
async def test_an_interrupted_bootstrap_is_finished_by_another(site: PbftSite) -> None:
    site.mount(site.names, PRODUCTION)
    await asyncio.sleep(1)
    for name in site.names[:3]:
        site.servers[name][PRODUCTION].replicator.bootstrap(5)
    assert FindingCode.NOT_BOOTSTRAPPED in await findings(site)
    assert await site.create_store(PRODUCTION) == site.label("n4").store_id != 5


@on_site
async def test_a_bootstrap_never_sends_an_id_twice(site: PbftSite) -> None:
    creation = StoreCreation(target_of(site))
    ids = set()
    for _ in range(2):
        site.mount(site.names, Volume.NONE)
        await creation.run(2 * SETTLE_S, print)
        ids.add(site.label("n1").store_id)
    assert len(ids) == 2


@on_site
async def test_a_bootstrap_changes_nothing_if_one_volume_is_left(site: PbftSite) -> None:
    await site.create_store(PRODUCTION)
    creation = StoreCreation(target_of(site))
    await creation.attempt()
    assert not creation.is_created
    site.mount(site.names[1:], Volume.NONE)
    with pytest.raises(Unavailable, match="only n1 reported having a store"):
        await creation.run(SETTLE_S, print)
    assert {site.label(name).stage for name in site.names[1:]} == {Stage.BLANK}


@on_site
async def test_a_bootstrap_gives_the_remedy_if_half_of_the_directories_were_moved(
    site: PbftSite,
) -> None:
    """Two copies need three members to catch up with, and only two are left."""
    await site.create_store(PRODUCTION)
    site.stop()
    site.copy_volumes()
    site.mount(site.names[:2], PRODUCTION)
    site.mount(site.names[2:], Volume.COPY)
    with pytest.raises(Unavailable, match=r"n3, n4 have .* all replicas") as raised:
        await StoreCreation(target_of(site)).run(600, print)
    assert not raised.value.retryable  # it has not waited for its timeout


@on_site
async def test_all_disks_of_an_idle_cluster_are_replaced_in_turn(site: PbftSite) -> None:
    with with_small_window():
        site.store_id = await site.create_store(PRODUCTION)
        for name in site.names:
            site.mount([name], Volume.NONE)
            await asyncio.sleep(SETTLE_S)
            assert site.label(name).stage is Stage.MEMBER
        site.mount(site.names, Volume.LATEST)
        async with AsyncClient(site.members) as client:
            assert await purpose(client) == PRODUCTION


@on_site
async def test_a_primary_of_another_store_is_named_and_left_unchanged(site: PbftSite) -> None:
    await site.create_store(Volume.OTHER_STORE)
    await site.create_store(PRODUCTION)
    site.stop()
    site.mount(["n1"], Volume.OTHER_STORE)
    await asyncio.sleep(1)
    foreign = site.servers["n1"][Volume.OTHER_STORE].replicator
    before = foreign.status()
    async with AsyncClient(site.members) as client:
        write = asyncio.ensure_future(client.put("key", "value"))
        await asyncio.sleep(1)  # the client connects to n1 first
        site.mount(site.names[1:], PRODUCTION)
        await write
        assert await purpose(client) == PRODUCTION
    problem = "n1 has another store than n2, n3, n4, or a copy that has diverged"
    assert await findings(site) == {FindingCode.FOREIGN_STORE: problem}
    roles = [row[2] for row in (await cluster_status(target_of(site))).rows]
    assert roles == ["other store", "primary", "backup", "backup"]
    assert foreign.status() == before


@on_site
async def test_copies_become_a_store_that_originals_do_not_join(site: PbftSite) -> None:
    store_id = await site.create_store(PRODUCTION)
    async with AsyncClient(site.members) as client:
        assert await purpose(client) == PRODUCTION
        site.stop()
        site.copy_volumes()
        site.mount(site.names, Volume.COPY)
        with pytest.raises(WritesLost):
            await purpose(client)
        await client.put("purpose", "rehearsal")
        assert (await client.info()).store_id > store_id
        for name in site.names:
            site.mount([name], PRODUCTION)
            await asyncio.sleep(2)
        with pytest.raises(WritesLost):
            await purpose(client)
        assert await purpose(client) == PRODUCTION


def test_processes_without_volumes_serve_nothing_until_the_volumes_return(tmp_path: Path) -> None:
    def move_volumes(source: Path, target: Path) -> None:
        target.mkdir(exist_ok=True)
        for path in [*source.glob("n?"), *source.glob("n?.used")]:
            path.rename(target / path.name)

    with LocalCluster(tmp_path / "cluster", 4, port=0, protocol="pbft") as cluster:
        with cluster.client(timeout=60) as client:
            client.put("balance", "1000")
        cluster.stop()
        move_volumes(cluster.directory, tmp_path / "real")
        with pytest.raises(UsageError, match="have no data"):
            cluster.start()
        cluster.stop()
        move_volumes(cluster.directory, tmp_path / "blank")
        move_volumes(tmp_path / "real", cluster.directory)
        cluster.start()
        with cluster.client(timeout=60) as client:
            assert client.get("balance") is not None


@on_site
async def test_a_running_client_gets_no_empty_store(site: PbftSite) -> None:
    await site.create_store(PRODUCTION)
    async with AsyncClient(site.members, timeout=SETTLE_S) as client:
        assert await purpose(client) == PRODUCTION
        site.mount(site.names, Volume.NONE)
        with pytest.raises(Unavailable, match="n1, n2, n3, n4 reported having no store"):
            await purpose(client)
        await site.create_store(Volume.OTHER_STORE)
        with pytest.raises(WritesLost):
            await purpose(client)


@on_site
async def test_one_replica_cannot_get_another_called_foreign(site: PbftSite) -> None:
    await site.create_store(PRODUCTION)
    primary = site.servers["n1"][PRODUCTION].replicator
    with mock.patch.object(primary.foreign, "names", return_value=["n2"]):
        assert await findings(site) == {}
        assert (await cluster_status(target_of(site))).warnings == []
