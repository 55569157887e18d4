"""`quorate restore` into the directory of `quorate init`, and the backups that it needs."""

import asyncio
import contextlib
import shutil
from collections.abc import AsyncIterator
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import (
    AsyncClient,
    Client,
    Identity,
    OutcomeUnknown,
    PermissionDenied,
    UsageError,
    WritesLost,
)
from quorate.admin.backups import restore
from quorate.admin.backups.backup import save_store
from quorate.admin.backups.restore import ClusterRestore
from quorate.admin.setup.bootstrap import StoreCreation
from quorate.admin.setup.cluster_init import init_cluster, init_embedded
from quorate.admin.store_admin import admin_of
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.cli.service.backup import ONLY_THE_STORE
from quorate.runtime import run
from quorate.server import data_directory
from quorate.server.generation_check import generation_in
from quorate.server.replica import Server
from quorate.store.api import messages
from quorate.store.api.auth_tokens import hash_token, new_token
from quorate.store.api.pbft.credentials import node_credentials
from quorate.store.api.pbft.signed_config import encode_config
from quorate.store.config.files import load_config, load_members, read_config
from quorate.store.state.backup_file import read_backup
from quorate.store.state.log_entry import new_origin
from quorate.store.state.permissions import Permissions
from quorate.store.state.state_machine import StateMachine
from quorate.store.transports.kinds import find_target
from quorate.testing import temporary_store
from support.servers.ports import free_port
from support.store.audit_events import AuditEvents
from support.store.state.machines import write
from support.waiting import HANG_S

PBFT_HOSTS = ["a:7001", "b:7001", "c:7001", "d:7001"]


@contextlib.asynccontextmanager
async def running(directory: Path) -> AsyncIterator[None]:
    async with contextlib.AsyncExitStack() as stack:
        for file in sorted(directory.glob("n*.toml")):
            server = Server(load_config(file), lambda _: None)
            await server.start()
            stack.push_async_callback(server.stop)
        yield


def contents(directory: Path) -> dict[Path, bytes]:
    return {file: file.read_bytes() for file in directory.rglob("*") if file.is_file()}


@pytest.fixture
def stopped(monkeypatch: pytest.MonkeyPatch) -> mock.Mock:
    """No replica responds. The mock replaces the command's wait."""
    monkeypatch.setattr(ClusterRestore, "check_is_stopped", mock.AsyncMock())
    monkeypatch.setattr("quorate.cli.service.backup.time.sleep", sleep := mock.Mock())
    return sleep


def save(file: Path, cluster: str, lock_ttl_ms: int = 10_000) -> str:
    store = StateMachine()
    store.store_id = new_origin()
    lock = messages.Put(b"quorate/locks/a/", b"", ttl_ms=lock_ttl_ms, sequential=True)
    write(store, 1, messages.OpenSession(), lock)
    save_store(store, cluster, file)
    return str(file)


@pytest.mark.parametrize(("protocol", "replicas"), [("multi_paxos", 3), ("pbft", 4)])
def test_a_running_program_continues_with_its_connection_string(
    protocol: str, replicas: int, tmp_path: Path, audit_events: AuditEvents
) -> None:
    directory, file = tmp_path / "cluster", tmp_path / "backup"
    port = free_port(replicas)
    hosts = [f"127.0.0.1:{port + number}" for number in range(replicas)]
    connection = init_cluster(directory, hosts, protocol=protocol)

    def with_token(token: str) -> str:
        return connection.reveal().replace(connection.credentials.token, token)

    async def body() -> None:
        root, idle = (AsyncClient(connection.reveal(), timeout=HANG_S) for _ in range(2))
        async with root, idle:
            async with running(directory):
                await StoreCreation(find_target(connection)).run(HANG_S, print)
                await root.users.set_role("backup", read=["quorate/backup"])
                await root.users.set("backup", roles=["backup"])
                await root.users.set_quota("backup", 5 << 20)
                limited = with_token((await root.users.create_token("backup")).secret)
                await root.put("colour", "green")
                await admin_of(find_target(limited)).backup(file, HANG_S)
                await root.put("colour", "red")
                async with root.lock("report", ttl=HANG_S) as lock:
                    token = lock.token
                with pytest.raises(UsageError, match=hosts[0]):
                    await ClusterRestore(directory).check_is_stopped()
                if protocol == "pbft":  # its link stays open, so its first write will be in doubt
                    await idle.get("colour")
            doubt = None
            if protocol == "pbft":
                with pytest.raises(OutcomeUnknown) as doubt:
                    await idle.put("colour", "blue", timeout=0.2)
            shutil.rmtree(directory / "n2")  # its mark stays, and the others keep their old data
            ClusterRestore(directory).write(read_backup(file)[1])
            async with running(directory):
                with pytest.raises(WritesLost):
                    await root.get("colour")
                assert (await root.get("colour")).value == b"green"
                quotas = {usage.user: usage.quota_bytes for usage in await root.users.usage()}
                assert quotas["backup"] == 5 << 20
                async with root.lock("report", ttl=HANG_S) as lock:
                    assert lock.token > token
                if doubt is not None:
                    with pytest.raises(OutcomeUnknown):
                        await idle.resolve(doubt.value, timeout=HANG_S)
                async with AsyncClient(limited, timeout=HANG_S) as user:
                    with pytest.raises(PermissionDenied):
                        await user.get("colour")

    run(body())
    assert audit_events.find("backup.started", user="backup")
    assert [event["node"] for event in audit_events.find("backup.restored")] == ["n1"]


def test_a_restore_without_the_file_of_a_former_member_names_the_option(stopped, tmp_path):
    """n1 was removed on another machine, so cluster.toml still lists it."""
    init_cluster(tmp_path / "cluster", ["a", "b", "c"], name="orders")
    (tmp_path / "cluster/n1.toml").unlink()
    with pytest.raises(UsageError, match="--without n1"):
        ClusterRestore(tmp_path / "cluster")
    assert [*ClusterRestore(tmp_path / "cluster", ["n1"]).members.replicas] == ["n2", "n3"]


def test_a_mistake_in_the_arguments_changes_nothing(stopped: mock.Mock, tmp_path: Path) -> None:
    paxos, pbft = str(tmp_path / "paxos"), str(tmp_path / "pbft")
    init_cluster(Path(paxos), ["a", "b", "c"], name="orders")
    init_cluster(Path(pbft), PBFT_HOSTS, name="orders", protocol="pbft")
    good, other = save(tmp_path / "good", "orders"), save(tmp_path / "other", "billing")
    (tmp_path / "torn").write_bytes(Path(good).read_bytes()[:-1])
    before = contents(tmp_path)
    for arguments in (
        [other, paxos],
        [str(tmp_path / "torn"), paxos],
        [good, paxos, "a", "b", "c"],
        [good, paxos, "--protocol", "pbft"],
        [good, paxos, "--without", "n4"],
        [good, pbft, "--without", "n4"],
        [good, str(tmp_path / "typo"), "--wait", "0"],
        [good, str(tmp_path / "new"), "a", "ca=b"],
        [str(tmp_path / "torn"), str(tmp_path / "new"), "a"],
    ):
        assert quorate(["restore", *arguments]) == BAD_ARGUMENTS, arguments
    ClusterRestore.check_is_stopped.side_effect = UsageError("running")
    assert quorate(["restore", good, paxos, "--wait", "0"]) == BAD_ARGUMENTS
    ClusterRestore.check_is_stopped.side_effect = None, UsageError("started during the wait")
    assert quorate(["restore", good, paxos]) == BAD_ARGUMENTS
    assert contents(tmp_path) == before
    assert len(list(tmp_path.iterdir())) == 5


@pytest.mark.parametrize(
    ("ttl_ms", "options", "wait_s"),
    [(10_000, [], 60), (90_000, [], 90), (1, ["--wait", "2m"], 120)],
)
def test_the_command_waits_until_no_program_relies_on_an_old_lock(
    ttl_ms: int, options: list[str], wait_s: int, stopped: mock.Mock, tmp_path: Path
) -> None:
    directory = tmp_path / "cluster"
    init_cluster(directory, ["a", "b", "c"], name="orders")
    file = save(tmp_path / "backup", "orders", ttl_ms)
    before = contents(directory)
    seen = []
    stopped.side_effect = lambda seconds: seen.append((seconds, contents(directory) == before))
    assert quorate(["restore", file, str(directory), *options]) == 0
    assert seen == [(wait_s, True)]


@pytest.mark.usefixtures("stopped")
def test_the_command_says_that_the_programs_databases_are_not_restored(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """The same cluster and a new store print their results in different places."""
    init_cluster(tmp_path / "cluster", ["a", "b", "c"], name="orders")
    file = save(tmp_path / "backup", "orders")
    for destination in (["cluster"], ["new", "a", "b", "c"]):
        assert quorate(["restore", file, str(tmp_path / destination[0]), *destination[1:]]) == 0
        assert ONLY_THE_STORE in capsys.readouterr().out


def test_only_the_generation_and_the_members_change(stopped: mock.Mock, tmp_path: Path) -> None:
    directory = tmp_path / "cluster"
    init_cluster(directory, ["a", "b", "c"], name="orders", etcd=True)
    former, before = read_config(directory / "n2.toml"), contents(directory)
    file = save(tmp_path / "backup", "orders")
    generations = []
    for options in (["--without", "n1"], []):
        assert quorate(["restore", file, str(directory), *options]) == 0
        generations.append(load_members(directory / "cluster.toml").generation)
    assert 0 < generations[0] < generations[1]
    replicas = {node: former.replicas[node] for node in ("n2", "n3")}
    expected = replace(former, generation=generations[1], replicas=replicas)
    assert read_config(directory / "n2.toml") == expected
    changed = {file.name for file, data in contents(directory).items() if before.get(file) != data}
    assert changed == {"cluster.toml", "n2.toml", "n3.toml", "n2.restore"}


def test_a_replica_loads_only_the_file_of_its_own_generation(tmp_path: Path) -> None:
    directory = tmp_path / "cluster"
    init_cluster(directory, ["a"], name="orders")
    configs = []
    for _ in range(2):
        ClusterRestore(directory).write(StateMachine())
        configs.append(load_config(directory / "n1.toml"))
    for config, is_loaded in zip(configs, (False, True), strict=True):
        asyncio.run(data_directory.prepare(config))
        assert data_directory.has_data(directory / "n1") is is_loaded
    with pytest.raises(UsageError, match=str(configs[1].generation)):
        asyncio.run(data_directory.prepare(configs[0]))


def test_each_byzantine_replica_needs_the_id_of_the_restored_store(tmp_path: Path) -> None:
    """Without the id, a replica would wait for the first one forever, and not say why."""
    init_cluster(tmp_path, PBFT_HOSTS, name="orders", protocol="pbft")
    ClusterRestore(tmp_path).write(StateMachine())
    _, store = read_backup(tmp_path / "n1.restore")
    config = read_config(tmp_path / "n4.toml")
    assert config.first_id == store.initial_id > 0
    with pytest.raises(UsageError, match="first_id"):
        replace(config, first_id=0).validate()


def test_a_byzantine_cluster_gets_new_keys_and_trusts_only_a_signed_generation(
    tmp_path: Path,
) -> None:
    init_cluster(tmp_path, PBFT_HOSTS, name="orders", protocol="pbft")
    old = read_config(tmp_path / "n1.toml")
    ClusterRestore(tmp_path).write(StateMachine())
    new = read_config(tmp_path / "n1.toml")
    assert set(old.keys().values()).isdisjoint(new.keys().values())
    assert new.epoch > new.generation > 0
    assert generation_in(messages.Hello(signed_config=encode_config(new)), old) == new.generation
    forged = encode_config(replace(old, generation=9))
    assert (
        generation_in(messages.Hello(cluster="orders", signed_config=forged, generation=9), old)
        == 0
    )
    with mock.patch("quorate.store.api.pbft.credentials.Authenticator") as authenticator:
        for config in (old, new):
            node_credentials("n1", bytes(32), config)
    assert len({call.args[1] for call in authenticator.call_args_list}) == 2


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_restore_prints_the_path_of_the_connection_string_and_not_its_token(
    protocol: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file, new = save(tmp_path / "backup", "c"), tmp_path / "new"
    assert quorate(["restore", file, str(new), *PBFT_HOSTS, "--protocol", protocol]) == 0
    printed = "".join(capsys.readouterr())
    assert f"export QUORATE={new / 'connection'}\n" in printed
    assert "qrt_" in (new / "connection").read_text()
    assert "qrt_" not in printed


def test_a_new_cluster_may_have_any_names(tmp_path: Path) -> None:
    hosts = [f"quorate-{n}=quorate-{n}.quorate.svc" for n in range(3)]
    assert quorate(["restore", save(tmp_path / "backup", "c"), str(tmp_path / "new"), *hosts]) == 0
    assert [file.name for file in tmp_path.glob("new/*.restore")] == ["quorate-0.restore"]
    assert len(list(tmp_path.glob("new/quorate-?.toml"))) == 3


@pytest.mark.parametrize("pattern", [b"*", b"quorate/*", b"quorate/backup*", b"quorate/backups"])
def test_no_other_read_permission_allows_a_backup(pattern: bytes) -> None:
    with pytest.raises(PermissionDenied):
        Permissions(Identity("viewer", read=(pattern,))).check(messages.ReadSnapshot())


def test_keep_deletes_only_the_oldest_dated_backups_and_only_after_a_success(
    tmp_path: Path,
) -> None:
    names = [f"quorate-{year}0101T000000Z.backup" for year in (2001, 2002, 2998, 2999)]
    command = ["backup", str(tmp_path), "--keep", "2"]
    with temporary_store(), Client(timeout=HANG_S) as client:
        client.put("colour", "green")
        for name in (*names, "monday.backup"):
            assert quorate(["backup", str(tmp_path / name)]) == 0
        down = f"127.0.0.1:{free_port()}"
        assert quorate([*command, "--endpoints", down, "--timeout", "0.05"]) != 0
        assert len(list(tmp_path.iterdir())) == 5
        assert quorate(["backup", str(tmp_path / "typo"), "--keep", "2"]) == BAD_ARGUMENTS
        assert quorate(command) == 0
    other, new, future = sorted(tmp_path.iterdir())
    assert (other.name, future.name) == ("monday.backup", names[-1])
    assert read_backup(new)[0].keys == 1


def test_keep_deletes_only_backups_of_the_same_store(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    files = [tmp_path / f"quorate-200{year}0101T000000Z.backup" for year in range(5)]
    own, dumped, staging, truncated, empty = files
    with temporary_store(), Client(timeout=HANG_S) as client:
        client.put("colour", "green")
        assert quorate(["backup", str(own)]) == 0
        info, store = read_backup(own)
        save_store(store, "postgresql://staging/orders", dumped)
        store.detach_from_original(new_origin())
        save_store(store, info.cluster, staging)
        truncated.write_bytes(own.read_bytes()[:20])
        empty.touch()
        assert quorate(["raise-tokens", str(1 << 52)]) == 0
        assert quorate(["backup", str(tmp_path), "--keep", "1"]) == 0
    assert [file for file in files if not file.exists()] == [own]
    assert "--keep ignores 4 of the backups" in capsys.readouterr().err


@pytest.mark.parametrize("is_rotated", [False, True])
def test_a_restore_revokes_a_token_of_root_that_was_replaced_after_the_backup(
    is_rotated: bool, tmp_path: Path
) -> None:
    init_cluster(tmp_path, ["a", "b", "c"], name="orders")
    auth = read_config(tmp_path / "n1.toml").auth
    assert auth is not None
    backed_up = hash_token(new_token()) if is_rotated else auth.root_token_hash
    store = StateMachine()
    store.users.apply(messages.AdoptRootToken(backed_up))
    ClusterRestore(tmp_path).write(store)
    _, restored = read_backup(tmp_path / "n1.restore")
    assert bool(restored.users.tokens) != is_rotated


def test_a_restore_to_embedded_replicas_revokes_the_former_token_of_root(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise, the string of the backed-up cluster would also control the new one."""
    store = StateMachine()
    store.users.apply(messages.AdoptRootToken(hash_token(new_token())))
    assert store.users.tokens
    connection = init_embedded(["localhost:7001"], directory=tmp_path)
    monkeypatch.setattr(restore, "read_backup", mock.Mock(return_value=(None, store)))
    monkeypatch.setattr(restore, "write_data_directory", written := mock.AsyncMock())
    asyncio.run(restore.restore_embedded(tmp_path / "backup", connection))
    assert not written.call_args.args[0].users.tokens
