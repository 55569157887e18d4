"""Backups of Byzantine clusters: no replica is trusted, and either kind restores into either."""

import asyncio
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

from campaigns.pbft_guards import without
from quorate import AsyncClient, Client, LocalCluster, PermissionDenied, Unauthenticated
from quorate._util.progress import no_progress
from quorate.admin.backups.backup import save_store
from quorate.admin.backups.pbft_backup import copy_store
from quorate.admin.backups.restore import restore_new_cluster
from quorate.admin.setup.cluster_init import replicas_on, with_keys
from quorate.admin.store_admin import admin_of
from quorate.cli import run as quorate
from quorate.errors import UsageError
from quorate.kernel import Signed
from quorate.protocols.byzantine.pbft.messages import Request
from quorate.protocols.byzantine.pbft.state import Operation
from quorate.runtime import run
from quorate.server.auth import Principal
from quorate.server.replica import Server
from quorate.store.api.auth_tokens import hash_token, new_token
from quorate.store.api.messages import (
    AddToken,
    AdoptRootToken,
    OpenSession,
    Put,
    SetRole,
    SetUser,
)
from quorate.store.api.pbft import size_limits
from quorate.store.api.pbft.credentials import client_name, node_credentials
from quorate.store.api.store_ids import fencing_token
from quorate.store.api.users import Role, User
from quorate.store.config.files import Members, load_config
from quorate.store.replication.pbft import state_chunks, state_tree
from quorate.store.state.backup_file import read_backup
from quorate.store.state.log_entry import new_origin
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from quorate.store.transports.native.cluster_pin import ClusterPin
from quorate.store.transports.pbft.quorum_connection import PbftConnector
from support.servers.ports import free_port
from support.simulator import World, simulate
from support.store.state.machines import write
from support.system.liars.state import FORGED, LIARS
from support.system.simulated_pbft import NAMES, SimulatedCluster

PATIENT_S = 300.0


def backed_up_values(liar: str) -> set[bytes]:
    """The values in a backup of a cluster that has only "true" ones, and whose n1 lies."""

    async def scenario(world: World) -> set[bytes]:
        cluster = SimulatedCluster(world, {"n1": LIARS[liar]})
        async with AsyncClient(cluster.members, timeout=30) as client:
            await asyncio.gather(*(client.put(f"k{number}", "true") for number in range(20)))
        for name in ("n2", "n3", "n4"):
            world.host(name).disk.slow(0.01, 0.02)  # so the liar answers first
        _, tree = await copy_store(PbftConnector(cluster.members), 30, no_progress)
        items = [item for chunk in state_tree.snapshot_of(tree)[1] for _, item in chunk.items]
        assert len(items) == 20
        return {item[0] for item in items}

    with mock.patch.object(state_chunks, "RESPONSE_BYTES", 50):
        [finished] = simulate(scenario, seeds=1)
    assert finished.result is not None
    return finished.result


@pytest.mark.parametrize(
    ("liar", "guard"),
    [
        ("offers a false backup", "f + 1 replicas name the digest of a backup"),
        ("corrupts pieces", "each piece of a state is checked"),
    ],
)
def test_a_faulty_replica_gets_nothing_into_a_backup(liar: str, guard: str) -> None:
    assert backed_up_values(liar) == {b"true"}
    with without(guard):
        assert FORGED in backed_up_values(liar)


def test_a_backup_reconnects_after_an_outdated_configuration() -> None:
    """A faulty replica can give the backup the configuration of epoch 1, when 2 is current."""

    async def scenario(world: World) -> int:
        cluster = SimulatedCluster(world, root_token=new_token())
        outdated, where = cluster.members, cluster.connection()
        async with AsyncClient(where, timeout=30) as client:
            await client.put("key", "")
        cluster.replace_key("n4")
        world.host("n4").crash()
        world.host("n4").restart()
        await asyncio.sleep(5)
        connector = PbftConnector(outdated, where.endpoints, ClusterPin(where))
        _, tree = await copy_store(connector, 30, no_progress)
        return state_tree.key_count(tree)

    [finished] = simulate(scenario, seeds=1)
    assert finished.result == 1


def test_a_request_from_before_a_restore_cannot_be_replayed() -> None:
    members = with_keys(Members(cluster="c", protocol="pbft", replicas=replicas_on(NAMES))).members
    key = bytes(32)
    name = client_name(key, members.cluster, "")
    request = node_credentials(name, key, members)[1].sign(
        Request(Signed(name, Operation(name, 1, b"")))
    )
    assert node_credentials("n1", key, members)[1].verify(request) == request
    replayed = node_credentials("n1", key, replace(members, generation=1))[1].verify(request)
    assert not replayed.sealed.convinces("n1")


def hosts() -> list[str]:
    port = free_port(4)
    return [f"127.0.0.1:{port + number}" for number in range(4)]


def test_a_backup_with_a_value_that_pbft_cannot_serve_is_rejected(tmp_path: Path) -> None:
    store = StateMachine()
    write(store, 1, OpenSession(), Put(b"huge", bytes(size_limits.VALUE_BYTES_MAX + 1)))
    save_store(store, "former", tmp_path / "backup")
    with pytest.raises(UsageError, match="huge"):
        run(
            restore_new_cluster(tmp_path / "backup", tmp_path / "cluster", hosts(), protocol="pbft")
        )
    assert not (tmp_path / "cluster").exists()


def test_a_backup_of_a_paxos_store_becomes_a_secure_byzantine_cluster(tmp_path: Path) -> None:
    store = StateMachine()
    store.store_id = new_origin()
    write(store, 1, OpenSession(), Put(b"colour", b"green"), Put(b"brief", b"", ttl_ms=3_600_000))
    former_root, app = new_token(), new_token()
    store.users.apply(AdoptRootToken(hash_token(former_root)))
    store.users.apply(SetRole(Role("reader", read=(b"colour",))))
    store.users.apply(SetUser(User("app", ("reader",))))
    store.users.apply(AddToken(hash=hash_token(app), user="app", expires=None))
    save_store(store, "former", tmp_path / "first")
    folder = tmp_path / "cluster"

    async def body() -> None:
        _, connection = await restore_new_cluster(
            tmp_path / "first", folder, hosts(), protocol="pbft"
        )
        configs = [load_config(path) for path in sorted(folder.glob("n*.toml"))]
        for _ in range(2):  # the second time, each replica has the store on its own disk
            servers = [Server(config, lambda _: None) for config in configs]
            try:
                for server in servers:
                    await server.start()
                async with AsyncClient(connection.reveal(), timeout=PATIENT_S) as root:
                    await root.put("new", "")
                    assert [it.key for it in await root.range()] == [b"brief", b"colour", b"new"]
                    info = await root.info()
                    assert fencing_token(info.store_id, info.revision) > fencing_token(
                        store.store_id, 3
                    )
                await admin_of(find_target(connection)).backup(tmp_path / "second", PATIENT_S)
                token = connection.credentials.token
                async with AsyncClient(
                    connection.reveal().replace(token, app), timeout=PATIENT_S
                ) as user:
                    assert await user.get("colour") is not None
                    with pytest.raises(PermissionDenied):
                        await user.get("new")
                stranger = connection.reveal().replace(token, former_root)
                with pytest.raises(Unauthenticated):
                    await admin_of(find_target(stranger)).backup(tmp_path / "third", PATIENT_S)
            finally:
                for server in servers:
                    await server.stop()

    run(body())
    info, saved = read_backup(tmp_path / "second")
    assert info.keys == 3
    # A replica of a Paxos cluster, to which the token is sent, finds the same user.
    assert saved.users.user_of(Principal.of(token=app).token_hash, 0) == "app"


def test_a_byzantine_cluster_needs_four_hosts(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert quorate(["restore", "backup", str(tmp_path / "new"), "a", "b", "--protocol", "pbft"])
    assert "got 2" in capsys.readouterr().err
    assert not list(tmp_path.iterdir())


@pytest.mark.nightly
def test_a_local_byzantine_cluster_is_backed_up_and_restored_as_a_folder(
    tmp_path: Path, folder: Path
) -> None:
    file = str(tmp_path / "saved")
    with (
        LocalCluster(tmp_path / "c", port=0, protocol="pbft") as cluster,
        cluster.client(timeout=PATIENT_S) as client,
        client.lock("job") as held,
    ):
        client.put("colour", "green")
        former_token = held.token
        assert not quorate(["backup", file, "--endpoints", str(cluster.cluster_file)])
    assert not quorate(["restore", file, str(folder)])
    with Client(folder, timeout=PATIENT_S) as client, client.lock("job") as held:
        assert [item.value for item in client.range("colour", "colous")] == [b"green"]
        assert held.token > former_token
    assert not quorate(["restore", file, str(tmp_path / "again"), *hosts(), "--protocol", "pbft"])
    assert [path.name for path in (tmp_path / "again").glob("*.restore")] == ["n1.restore"]
