"""A client stays with its cluster, whichever other one answers at its addresses."""

import asyncio
import pickle
from pathlib import Path

import pytest

from quorate import AsyncClient, Client, LocalCluster, Unavailable
from quorate.admin.members.reconfigure import reconfigure
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.errors import UsageError
from quorate.server.folder_daemon import folder_config
from quorate.store.api.messages import MemberAction, Reconfigure, Status
from quorate.store.config.addresses import address
from quorate.store.config.files import CLUSTER_FILE, load_config
from quorate.store.replication.paxos.replicator import PaxosReplicator
from quorate.store.transports.native.admin import send_request, status
from quorate.store.transports.native.cluster_pin import ClusterPin, WrongCluster
from support.simulator import World, simulate, start_service
from support.system.members import until
from support.system.simulated import ENDPOINTS, NAMES, start_replicas
from support.waiting import HANG_S

STAGING = "s1:7001"


async def start_both(world: World) -> str:
    """Start the usual cluster, and another one. Returns the leader of the former."""
    start_replicas(world)
    start_service(world, ["s1"], cluster="staging")
    async with AsyncClient(STAGING, timeout=10) as client:
        await client.put("owner", "staging")
    await until("n1", lambda it: it.leader != "")
    return (await status(ENDPOINTS[0])).leader


@simulate(seeds=3)
async def test_calls_and_watches_stay_with_the_first_cluster_when_its_leader_dies(
    world: World,
) -> None:
    leader = await start_both(world)
    async with AsyncClient([f"{leader}:7001", STAGING, *ENDPOINTS], timeout=20) as client:
        changes = client.watch("order")
        await anext(changes)
        world.host(leader).crash()
        await client.put("order", "paid")
        await anext(changes)
        assert await client.get("owner") is None
    assert (await status(STAGING)).keys == 1


@simulate(seeds=1)
async def test_a_client_and_its_copies_say_that_only_another_cluster_responds(world: World) -> None:
    await start_both(world)
    async with AsyncClient([*ENDPOINTS, STAGING], timeout=5) as client:
        await client.get("owner")
        for name in NAMES:
            world.host(name).crash()
        async with pickle.loads(pickle.dumps(client)) as copy:
            for each in (client, copy):
                with pytest.raises(Unavailable, match=r"simulated .*s1:7001.* staging"):
                    await each.get("owner")


@simulate(seeds=1)
async def test_endpoints_can_name_their_cluster(world: World) -> None:
    await start_both(world)
    async with AsyncClient(f"simulated@{STAGING},n1,n2,n3", timeout=10) as client:
        assert await client.get("owner") is None


@simulate(seeds=1)
async def test_a_relay_to_another_cluster_is_not_used(world: World) -> None:
    leader = await start_both(world)
    follower = next(name for name in NAMES if name != leader)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(PaxosReplicator, "leader_address", lambda _: STAGING)
        with pytest.raises(Unavailable):
            await send_request(f"{follower}:7001", Status(), 5, relay=True)
        async with AsyncClient(f"{follower}:7001", timeout=5) as client:
            assert await client.get("owner") is None  # from the real leader, one of the members


@simulate(seeds=1)
async def test_members_are_changed_only_if_it_is_clear_in_which_cluster(world: World) -> None:
    await start_both(world)
    await asyncio.sleep(2)
    removal = Reconfigure(MemberAction.REMOVE, "n3")
    with pytest.raises(UsageError, match=r"simulated.*staging"):
        await reconfigure(f"{STAGING},n1", removal)
    with pytest.raises(WrongCluster):
        await reconfigure("staging@n1,n2", removal)
    with pytest.raises(WrongCluster):
        await send_request(ENDPOINTS[0], removal, 5, pin=ClusterPin(cluster="staging"))
    assert "n3" in (await status(ENDPOINTS[0])).members
    await reconfigure(f"simulated@{STAGING},n1,n2", removal)
    await until("n1", lambda it: "n3" not in it.members)


def test_a_client_follows_its_file_and_remembers_it_when_it_is_gone(tmp_path: Path) -> None:
    file = tmp_path / CLUSTER_FILE
    pin = ClusterPin(file)
    for name in ("first", "second"):
        file.write_text(f'cluster = "{name}"\n[replicas]\n')
        pin.check("host:7001", name)
    file.unlink()
    with pytest.raises(WrongCluster):
        pin.check("host:7001", "first")


def test_clusters_and_folders_with_default_settings_have_different_names(tmp_path: Path) -> None:
    clusters = [load_config(prepare(tmp_path / it, 0, None, None, False)[0]) for it in "ab"]
    folders = [folder_config(tmp_path / it) for it in "cd"]
    assert len({config.cluster for config in clusters + folders}) == 4


def test_a_new_cluster_at_the_same_port_is_rejected(tmp_path: Path) -> None:
    with LocalCluster(tmp_path / "first", 1, port=0) as first:
        client = first.client(timeout=HANG_S)
        client.put("order", "paid")
    _, port = address(first.endpoints[0])
    with client, LocalCluster(tmp_path / "second", 1, port) as second:
        while second.configs[0].cluster not in str(failure_of(client)):
            pass
        with second.client(timeout=HANG_S) as other:
            assert other.get("order") is None


def failure_of(client: Client) -> Unavailable:
    with pytest.raises(Unavailable) as caught:
        client.put("order", "paid", timeout=0.5)
    return caught.value
