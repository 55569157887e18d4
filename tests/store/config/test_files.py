"""A replica's configuration, and errors that say what is wrong with it."""

import os
from pathlib import Path

import msgspec
import pytest

from quorate.admin.setup.local_cluster_configs import prepare
from quorate.client.async_client import AsyncClient, core_of
from quorate.client.blocking.client import Client
from quorate.errors import UsageError
from quorate.store.api.errors import Unavailable
from quorate.store.config.addresses import address
from quorate.store.config.files import Config, Protocol, Replica, load_config, save_config
from quorate.store.config.location import locate, resolve, split_endpoints
from quorate.store.transports.native.paxos import PaxosCluster
from quorate.store.transports.pbft.target import PbftCluster
from quorate.store.transports.target import StoreTarget
from support.store.fakes import config_of

REPLICAS = {
    "n1": Replica("127.0.0.1:7101", "127.0.0.1:7001"),
    "n2": Replica("127.0.0.1:7102", "127.0.0.1:7002"),
}
GOOD = Config(
    node="n1", cluster="test", secret='s"ecret-of-sixteen', directory="n1", replicas=REPLICAS
)


def test_a_written_configuration_can_be_read_again(tmp_path: Path) -> None:
    path = tmp_path / "n1.toml"
    save_config(GOOD, path)
    read = load_config(path)
    assert (read.node, read.secret, read.replicas) == (GOOD.node, GOOD.secret, GOOD.replicas)
    assert read.directory == str(tmp_path / "n1")
    assert path.stat().st_mode & 0o077 == 0


def test_a_file_is_on_disk_before_it_gets_its_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise, it might be empty after a power failure, and the cluster's secret lost."""
    path, synced = tmp_path / "n1.toml", []
    monkeypatch.setattr(os, "fsync", lambda fd: synced.append((path.exists(), os.fstat(fd))))
    save_config(GOOD, path)
    (named, file), _ = synced  # and then the directory
    assert not named
    assert (file.st_ino, file.st_size) == (path.stat().st_ino, path.stat().st_size)


def test_replicas_may_be_named_after_hosts(tmp_path: Path) -> None:
    replicas = {"db1.example.com": REPLICAS["n1"], "Größe 1": REPLICAS["n2"]}
    config = msgspec.structs.replace(GOOD, node="db1.example.com", replicas=replicas)
    save_config(config, tmp_path / "n1.toml")
    assert load_config(tmp_path / "n1.toml").replicas == replicas


def test_a_file_rewritten_by_root_keeps_its_owner(tmp_path: Path) -> None:
    """Otherwise, the replica could no longer read it after `sudo quorate member replace`."""
    path = tmp_path / "n1.toml"
    save_config(GOOD, path)
    owner = os.geteuid() or 1234  # only root can give a file away
    os.chown(path, owner, -1)
    save_config(GOOD, path)
    assert path.stat().st_uid == owner


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ('node = "n1"', 'node = "n9"', "'n9'"),
        ('node = "n1"', "node = 7", "Expected `str`, got `int` - at `$.node`"),
        ('node = "n1"', "", "missing required field `node`"),
        ('node = "n1"', 'node = "n1"\nnoode = 1', "unknown field `noode`"),
        ("127.0.0.1:7101", "127.0.0.1", "'127.0.0.1'"),
        ("127.0.0.1:7101", "127.0.0.1:99999", "'127.0.0.1:99999'"),
        ("ecret-of-sixteen", "hort", "16"),
        ("node =", "node ==", "Invalid value"),
    ],
)
def test_a_mistake_is_reported_with_the_file(
    tmp_path: Path, old: str, new: str, problem: str
) -> None:
    path = tmp_path / "n1.toml"
    save_config(GOOD, path)
    path.write_text(path.read_text().replace(old, new, 1))
    with pytest.raises(UsageError) as caught:
        load_config(path)
    assert str(caught.value).startswith(f"{path}: ")
    assert problem in str(caught.value)


def test_a_file_may_have_been_saved_by_a_windows_editor(tmp_path: Path) -> None:
    path = tmp_path / "n1.toml"
    save_config(GOOD, path)
    text = path.read_text()
    path.write_text(text, encoding="utf-8-sig")
    assert load_config(path).secret == GOOD.secret
    path.write_text(text, encoding="utf-16")
    with pytest.raises(UsageError, match=r"n1.toml: .* can't decode"):
        load_config(path)


def test_clients_may_use_the_file_of_a_replica(tmp_path: Path) -> None:
    save_config(GOOD, tmp_path / "n1.toml")
    assert resolve(tmp_path / "n1.toml").endpoints == tuple(GOOD.clients().values())


@pytest.mark.parametrize("typed", ["~/store", '"~/store"', "~/store\r"])
def test_a_path_may_begin_with_a_tilde_and_have_quotes(
    monkeypatch: pytest.MonkeyPatch, typed: str
) -> None:
    monkeypatch.setenv("HOME", "/somewhere")
    monkeypatch.setenv("QUORATE", typed)
    assert locate(None) == "/somewhere/store"


@pytest.mark.parametrize("typed", ["", " ", '""', ",,"])
def test_an_empty_variable_is_not_taken_for_the_default_folder(
    monkeypatch: pytest.MonkeyPatch, typed: str
) -> None:
    monkeypatch.setenv("QUORATE", typed)
    with pytest.raises(UsageError, match="QUORATE"):
        locate(None)
    assert locate("/elsewhere") == "/elsewhere"


def test_data_may_be_in_the_home_directory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HOME", "/somewhere")
    save_config(msgspec.structs.replace(GOOD, directory="~/data"), tmp_path / "n1.toml")
    assert load_config(tmp_path / "n1.toml").directory == "/somewhere/data"


def test_a_missing_file_is_named(tmp_path: Path) -> None:
    with pytest.raises(UsageError, match=r"nothing.toml: No such file"):
        load_config(tmp_path / "nothing.toml")


def test_an_address_may_be_ipv6() -> None:
    for text in ("[::1]:7001", "::1:7001"):
        assert address(text) == ("::1", 7001)
    assert address("[fe80::1%br-lan.5]:7001") == ("fe80::1%br-lan.5", 7001)
    assert Replica.at("[::1]:7001") == Replica("[::1]:7101", "[::1]:7001")


@pytest.mark.parametrize(
    "where",
    [
        "host1:7001/",
        "a:1,b:2/",
        ["a:1,b:2"],
        "tcp:host1:7001",
        "::1",
        ["http://host1"],
        "10.0.0.1:7001:1",
        "7001:7001",
    ],
)
def test_an_invalid_address_is_rejected_and_not_taken_for_a_folder(where: str | list[str]) -> None:
    """Otherwise, programs would continue with a new and empty store of their own."""
    with pytest.raises(UsageError, match="host:port"):
        AsyncClient(where)


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ("secret = ", 'secret = "short" #', "secret"),
        ("key = ", 'key = "" #', "key of n1"),
        ('"pbft"', '"raft"', "Invalid enum value 'raft' - at `$.protocol`"),
    ],
)
def test_each_pbft_replica_has_a_key(tmp_path: Path, old: str, new: str, problem: str) -> None:
    path = prepare(tmp_path, 4, 7001, "pbft", signed=False)[0]
    assert load_config(path).keys().keys() == {"n1", "n2", "n3", "n4"}
    path.write_text(path.read_text().replace(old, new, 1))
    with pytest.raises(UsageError) as caught:
        load_config(path)
    assert problem in str(caught.value)


@pytest.mark.parametrize(
    ("protocol", "kind"), [("multi_paxos", PaxosCluster), ("pbft", PbftCluster)]
)
def test_a_cluster_file_creates_the_right_client_and_holds_no_secret(
    tmp_path: Path, protocol: Protocol, kind: type[StoreTarget]
) -> None:
    paths = prepare(tmp_path, 0, 7001, protocol, signed=False)
    assert type(core_of(AsyncClient(tmp_path / "cluster.toml")).target) is kind
    public = (tmp_path / "cluster.toml").read_text()
    assert all(load_config(path).secret not in public for path in paths)


def test_the_error_for_an_unknown_host_mentions_folders() -> None:
    with (
        Client("no-such-host-or-folder", timeout=0.3) as client,
        pytest.raises(Unavailable) as caught,
    ):
        client.get("colour")
    assert "a folder would be ./no-such-host-or-folder" in str(caught.value)


@pytest.mark.parametrize(
    "typed",
    ["a:1,b:2", "a:1, b:2", "a:1,b:2,", '"a:1, b:2"', "'a:1','b:2'", " a:1 b:2\n", "a:1;b:2"],
)
def test_endpoints_are_read_as_people_type_them(typed: str) -> None:
    assert split_endpoints(typed) == ["a:1", "b:2"]


def test_the_environment_overrides_the_file(tmp_path: Path) -> None:
    save_config(GOOD, tmp_path / "n1.toml")
    environ = {"QUORATE_INSECURE": "true", "QUORATE_LISTEN_CLIENT": "*", "QUORATE_PORT": "other"}
    config = load_config(tmp_path / "n1.toml", environ)
    assert (config.insecure, config.client_listener()) == (True, ("", 7001))
    assert config.secret not in repr(config)
    with pytest.raises(UsageError, match=r"\$QUORATE_INSECURE: Expected `bool`"):
        load_config(tmp_path / "n1.toml", {"QUORATE_INSECURE": "perhaps"})


def test_the_environment_may_have_all_settings() -> None:
    environ = {f"QUORATE_{name.upper()}": getattr(GOOD, name) for name in ("node", "cluster")}
    environ |= {"QUORATE_SECRET": GOOD.secret, "QUORATE_DIRECTORY": "n1"}
    environ["QUORATE_REPLICAS"] = msgspec.json.encode(REPLICAS).decode()
    assert load_config(None, environ) == GOOD


def test_root_follows_no_link_of_another_user(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    precious = tmp_path / "private/n1.toml"
    precious.parent.mkdir()
    precious.write_text("precious")
    for name, target in (("n1.toml", precious), ("folder", precious.parent)):
        (tmp_path / name).symlink_to(target)
        os.lchown(tmp_path / name, os.geteuid() or 1234, -1)
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    with pytest.raises(UsageError, match="symlink"):
        load_config(tmp_path / "n1.toml")
    with pytest.raises(PermissionError, match="symlink"):
        save_config(GOOD, tmp_path / "folder/n1.toml")
    save_config(GOOD, tmp_path / "n1.toml")
    assert precious.read_text() == "precious"


@pytest.mark.parametrize(
    "number", [str(2**64), "9" * 400, "9" * 5_000, "0x" + "f" * 5_000], ids=len
)
@pytest.mark.parametrize(
    "setting", ["epoch", "generation", "limits.connections", "timing.election_timeout", "node"]
)
def test_a_huge_integer_is_a_usage_error(tmp_path: Path, setting: str, number: str) -> None:
    path = tmp_path / "n1.toml"
    save_config(config_of(), path)
    others = (it for it in path.read_text().splitlines() if not it.startswith(f"{setting} ="))
    path.write_text("\n".join((f"{setting} = {number}", *others)))
    with pytest.raises(UsageError, match=r"n1\.toml"):
        load_config(path, {})
