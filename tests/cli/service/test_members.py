"""`quorate member`, depending on what the replicas report."""

import asyncio
import errno
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import msgspec
import pytest

from quorate._util import terminal
from quorate.admin.members import reconfigure
from quorate.admin.setup.cluster_init import init_cluster, replicas_on, with_keys
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.cli import BAD_ARGUMENTS, run
from quorate.cli.service import failures, members
from quorate.store.api.errors import Unavailable
from quorate.store.api.messages import Done
from quorate.store.api.status_report import Report
from quorate.store.config.files import Members, Replica, load_config, load_members, save_config
from quorate.store.transports.native import admin
from quorate.store.transports.native.dispatcher import Dispatcher

NAMES = ("n1", "n2", "n3")


@pytest.mark.parametrize(
    ("roles", "code"),
    [
        ({"n2": "leader", "n3": "follower"}, 0),
        # They run on copies of their disks, and need the copy of n1 unless n1 is a learner.
        ({"n2": "joining", "n3": "joining"}, BAD_ARGUMENTS),
        ({"learner": "", "n2": "joining", "n3": "joining"}, 0),
        ({"learner": "", "n2": "joining"}, BAD_ARGUMENTS),
        # With PBFT, n1 was the primary, and there have been no requests since.
        ({"n2": "backup", "n3": "backup"}, 0),
        ({"n2": "backup"}, BAD_ARGUMENTS),
        ({"n1": "leader", "n2": "follower", "n3": "follower"}, BAD_ARGUMENTS),
        ({"n2": "follower", "n3": "joining"}, BAD_ARGUMENTS),
        ({}, BAD_ARGUMENTS),
        # Another cluster now uses the same ports.
        ({"another": "", "n2": "leader", "n3": "follower"}, BAD_ARGUMENTS),
    ],
)
def test_data_are_set_aside_only_if_the_other_members_do_not_need_them(
    roles: dict[str, str],
    code: int,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    endpoints = {name: f"{name}:7001" for name in NAMES}
    config = Members(cluster="c", replicas={n: Replica(p, p) for n, p in endpoints.items()})
    save_config(config.of("n1", "a secret of all replicas"), tmp_path / "n1.toml")
    log = tmp_path / "n1/000000000001.wal"
    log.parent.mkdir()
    log.touch()

    async def status(endpoint: str, *_: object, **_options: object) -> Report:
        node = endpoint.partition(":")[0]
        if node not in roles:
            raise Unavailable("it is down")
        cluster = "another" if "another" in roles else "c"
        report = Report(node, cluster, roles[node], "", "", 1, 1, 1, 1, 0, endpoints)
        members = dict.fromkeys(NAMES, "voter") | ({"n1": "learner"} if "learner" in roles else {})
        return msgspec.structs.replace(report, members=members, peers=endpoints)

    monkeypatch.setattr(admin, "status", status)
    monkeypatch.setattr(admin, "send_request", AsyncMock(side_effect=Unavailable))
    assert run(["member", "replace", "n1", "--dir", str(tmp_path)]) == code
    assert log.exists() is (code != 0)
    assert ("stop it" in capsys.readouterr().err) is ("n1" in roles)


@pytest.mark.parametrize(
    ("roles", "is_replaced"),
    [
        ("primary backup backup", True),
        ("primary backup joining", False),
        ("backup backup joining", False),
        ("primary backup backup backup backup joining", True),
        ("primary backup backup backup joining joining", False),
        # These are moves. No write depends on a single disk, so the copies need not wait for n1's.
        ("joining joining joining", True),
        ("joining joining joining joining joining backup", True),
    ],
)
def test_a_byzantine_replica_is_replaced_only_if_the_others_can_readmit_it(
    roles: str,
    is_replaced: bool,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    """`roles` are those of the replicas after n1. A new disk needs three of four replicas that
    vote, or five of seven."""
    others = {f"n{number}": role for number, role in enumerate(roles.split(), 2)}
    hosts = {node: f"{node}:7001" for node in ("n1", *others)}
    assert run(["init", *hosts.values(), "--protocol", "pbft", "--dir", str(tmp_path)]) == 0
    log = tmp_path / "n1/000000000001.wal"
    log.parent.mkdir()
    log.touch()
    voters = dict.fromkeys(hosts, "voter")
    reports = {
        node: Report(node, "c", role, "", "", 1, 1, 1, 1, 0, hosts, members=voters)
        for node, role in others.items()
    }
    monkeypatch.setattr(
        "quorate.cli.service.members.reports_by_node", AsyncMock(return_value=reports)
    )
    code = run(["member", "replace", "n1", "--dir", str(tmp_path)])
    assert code == (0 if is_replaced else BAD_ARGUMENTS)
    assert log.exists() is not is_replaced
    assert ("as joining" in capsys.readouterr().err) is not is_replaced


@pytest.mark.parametrize("protocol", ["multi_paxos", "pbft"])
def test_replacing_a_pbft_replica_warns_of_a_second_replacement(
    protocol: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    members = Members(cluster="c", replicas=replicas_on([*NAMES, "n4"]), insecure=True)
    config = members.of("n1", "a secret of all replicas")
    if protocol == "pbft":
        config = with_keys(msgspec.structs.replace(members, protocol="pbft")).configs[0]
    save_config(config, tmp_path / "n1.toml")
    (tmp_path / "n1").mkdir()
    (tmp_path / "n1/000000000001.wal").touch()
    survivor = Report("n2", "c", "backup", "", "", 1, 1, 1, 1, 0, {})
    monkeypatch.setattr("quorate.cli.service.members._check_replaceable", lambda *_: survivor)
    assert run(["member", "replace", "n1", "--dir", str(tmp_path)]) == 0
    assert ("replace no other disk" in capsys.readouterr().out) == (protocol == "pbft")


def test_members_of_another_cluster_at_the_same_ports_are_not_changed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    place = {"n1": "127.0.0.1:1"}
    save_config(
        Members(cluster="c", replicas={"n1": Replica(*2 * [place["n1"]])}), tmp_path / "c.toml"
    )
    leader = Report("n1", "another", "leader", "", "", 1, 1, 1, 1, 0, place)
    monkeypatch.setattr(admin, "status", AsyncMock(return_value=leader))
    monkeypatch.setattr(reconfigure, "send_request", AsyncMock(side_effect=AssertionError))
    where = str(tmp_path / "c.toml")
    for words in (["remove", "n1"], ["lead", "n1"]):
        assert run(["member", *words, "--endpoints", where]) == BAD_ARGUMENTS
        assert "got another" in " ".join(capsys.readouterr().err.split())
    for command, code in (("status", failures.UNAVAILABLE), ("doctor", 1)):
        assert run([command, "--endpoints", where]) == code
        said = " ".join("".join(capsys.readouterr()).split())
        assert said.count("got another") == 1


@pytest.mark.parametrize(("file", "data"), [("n1.toml", "."), ("config.toml", "../volume")])
def test_data_are_set_aside_wherever_they_are(
    file: str, data: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """They may be next to the configuration, or on a volume, which cannot be renamed."""
    endpoints = dict.fromkeys(NAMES, "127.0.0.1:1")
    config = Members(cluster="c", replicas={n: Replica(p, p) for n, p in endpoints.items()})
    directory = tmp_path / "etc"
    directory.mkdir()
    mine = msgspec.structs.replace(config.of("n1", "a secret of all replicas"), directory=data)
    save_config(mine, directory / file)
    volume = directory / data
    volume.mkdir(exist_ok=True)
    (volume / "000000000001.wal").touch()
    before = volume.stat().st_ino, (directory / file).read_text()
    report = Report(
        "n2", "c", "leader", "", "", 1, 1, 1, 1, 0, endpoints, members=endpoints, peers=endpoints
    )

    async def reports(*_: object, **_options: object) -> dict[str, Report]:
        return {"n2": report}

    monkeypatch.setattr(members, "reports_by_node", reports)
    assert run(["member", "replace", "n1", "--dir", str(directory)]) == 0
    assert (volume.stat().st_ino, (directory / file).read_text()) == before
    assert not list(volume.glob("*.wal"))
    assert (volume / "old-1/000000000001.wal").exists()


def test_what_prevents_a_new_file_or_a_copy_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    endpoints = dict.fromkeys(NAMES, "127.0.0.1:1")
    config = Members(cluster="c", replicas={n: Replica(p, p) for n, p in endpoints.items()})
    save_config(config.of("n1", "a secret of all replicas"), tmp_path / "n1.toml")
    (tmp_path / "n1").mkdir()
    (tmp_path / "n1/000000000001.wal").write_bytes(bytes(200))
    report = Report("n2", "c", "leader", "", "", 1, 1, 1, 1, 0, endpoints, members=endpoints)

    async def reports(*_: object, **_options: object) -> dict[str, Report]:
        return {"n2": report}

    monkeypatch.setattr(members, "reports_by_node", reports)
    with monkeypatch.context() as full:
        full.setattr("os.mkdir", Mock(side_effect=OSError(errno.ENOSPC, "No space left")))
        assert run(["member", "replace", "n1", "--dir", str(tmp_path)]) == BAD_ARGUMENTS
    assert "No space left" in " ".join(capsys.readouterr().err.split())
    monkeypatch.setattr("shutil.disk_usage", lambda _: SimpleNamespace(free=100))
    assert run(["member", "replace", "n1", "--dir", str(tmp_path)]) == 0
    assert "old-1. " in capsys.readouterr().out  # a warning follows the name of the directory

    monkeypatch.setattr(members, "_change", lambda *_: 0)
    (tmp_path / "n4.toml").mkdir()
    new = ["--peer", "a:1", "--client", "a:2", "--like", str(tmp_path / "n1.toml")]
    monkeypatch.setenv("QUORATE", "127.0.0.1:1")
    assert run(["member", "add", "n4", *new]) == BAD_ARGUMENTS
    assert "n4.toml: Is a directory" in " ".join(capsys.readouterr().err.split())


def test_new_members_are_added_to_the_files_of_existing_ones(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Otherwise, the first members would found another cluster after losing their disks, and
    programs would know only them."""
    first, second = prepare(tmp_path, 2, 0, None, signed=False)
    save_config(msgspec.structs.replace(load_config(first), directory="/a/volume"), first)
    (tmp_path / "pyproject.toml").write_text("[project]")
    before = load_config(first)
    monkeypatch.setattr(members, "_change", lambda *_: 0)
    new = ["--peer", "host3:7101", "--client", "host3:7001", "--like", str(second)]
    assert run(["member", "add", "n3", *new, "--endpoints", "127.0.0.1:1"]) == 0
    replicas = {**before.replicas, "n3": Replica("host3:7101", "host3:7001")}
    assert load_config(first) == msgspec.structs.replace(before, replicas=replicas)
    assert 'directory = "/a/volume"' in first.read_text()  # so it may be copied elsewhere
    assert (
        load_config(second).replicas == load_members(tmp_path / "cluster.toml").replicas == replicas
    )
    for node in ("n1", "n2"):
        (tmp_path / node).mkdir()  # both have run
    (tmp_path / "n3.toml").unlink()  # as after n3 was removed again
    assert prepare(tmp_path, 2, None, None, signed=False) == [first, second]


@pytest.mark.parametrize("is_this_cluster", [True, False])
def test_a_removed_member_leaves_the_directory_of_init(is_this_cluster, tmp_path, monkeypatch):
    """n1 is removed from a cluster that n4 has joined in the meantime. The directory ./cluster is
    that of this cluster, or that of another one with the same name."""
    monkeypatch.chdir(tmp_path)
    directory = tmp_path / "cluster"
    init_cluster(directory, ["a", "b", "c"] if is_this_cluster else ["x", "y", "z"], name="shop")
    hosts = {"n2": "b", "n3": "c", "n4": "d"}

    async def status(*_, **_options):
        endpoints = {node: f"{host}:7001" for node, host in hosts.items()}
        report = Report("n2", "shop", "leader", "n2", "", 1, 1, 1, 1, 0, endpoints)
        peers = {node: f"{host}:7101" for node, host in hosts.items()}
        return msgspec.structs.replace(report, members=dict.fromkeys(hosts, "voter"), peers=peers)

    monkeypatch.setattr(admin, "status", status)
    monkeypatch.setattr(members, "_change", lambda *_: 0)
    assert run(["member", "remove", "n1", "--endpoints", "b:7001"]) == 0
    expected = {"n2", "n3", "n4"} if is_this_cluster else {"n1", "n2", "n3"}
    for name in "cluster", "n2", "n3":
        assert load_members(directory / f"{name}.toml").replicas.keys() == expected
    assert "n1" in load_config(directory / "n1.toml").replicas


def test_no_member_can_join_a_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "folder-01234567").mkdir()
    monkeypatch.setattr(admin, "status", AsyncMock(side_effect=Unavailable))
    new = ["--peer", "host2:7101", "--client", "host2:7001"]
    assert run(["member", "add", "n2", *new, "--endpoints", str(tmp_path)]) == BAD_ARGUMENTS
    assert "`quorate restore" in " ".join(capsys.readouterr().err.split())


def test_the_status_of_a_cluster_does_not_depend_on_the_replica_that_is_asked(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    endpoints = {"n1": "host1:7001", "n2": "host2:7001", "n3": "host3:7001"}
    asked = []

    async def status(endpoint: str, *_: object, **_options: object) -> Report:
        asked.append(endpoint)
        node = f"n{endpoint[4]}"
        if node == "n3":
            raise Unavailable("it is down")
        role = "leader" if node == "n2" else "follower"
        members = {"n2": "voter", "n3": "learner"}
        versions = {"version": f"0.{node[1]}.0", "format": 1, "newest_format": int(node[1])}
        return Report(node, "c", role, "n2", "", 1, 1, 1, 1, 0, endpoints, {}, members, **versions)

    monkeypatch.setattr("quorate.store.transports.native.admin.status", status)
    monkeypatch.setattr(Dispatcher, "read", AsyncMock(side_effect=Unavailable))
    monkeypatch.setattr(terminal, "width", lambda: 200)
    assert run(["status", "--endpoints", "host1"]) == 0
    assert asked == ["host1", "host2:7001", "host3:7001"]
    removed, leader, down = (
        " ".join(it.split()) for it in capsys.readouterr().out.splitlines()[-3:]
    )
    assert removed == "host1 n1 follower (not a member) 1 1 1 0.1.0 1"
    assert leader == "host2:7001 n2 leader 1 1 1 0.2.0 1 (can apply 2)"
    assert down == "host3:7001 n3 no response (learner)"


def test_a_change_is_made_by_the_next_leader_if_the_first_one_hangs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """If the command kept waiting for n1, it would report that there is no leader."""
    leads, asked = ["n1"], []
    voters = dict.fromkeys(NAMES, "voter")

    async def survey_cluster(*_: object, **_options: object) -> list[admin.ReplicaStatus]:
        (node,) = leads
        report = Report(node, "c", "leader", node, "", 1, 1, 1, 1, 0, {}, members=voters)
        return [admin.ReplicaStatus(node, report)]

    async def ask(way: str, *_: object, **__: object) -> Done:
        asked.append(way)
        if way == "n1":
            leads[:] = ["n2"]
            await asyncio.Event().wait()
        return Done()

    monkeypatch.setattr("quorate.store.transports.native.target.survey_cluster", survey_cluster)
    monkeypatch.setattr(reconfigure, "send_request", ask)
    monkeypatch.setattr(reconfigure, "LEADER_TIMEOUT_S", 0.0)
    monkeypatch.setattr(reconfigure, "POLL_INTERVAL_S", 0.01)
    assert run(["member", "remove", "n3", "--endpoints", "host1,host2"]) == 0
    assert asked == ["n1", "n2"]


@pytest.mark.parametrize("source", ["--dir", "QUORATE_CONFIG", "QUORATE_NODE"])
def test_a_member_is_replaced_with_the_settings_that_its_server_has(
    source: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    endpoints = dict.fromkeys(NAMES, "127.0.0.1:1")
    config = Members(cluster="c", replicas={n: Replica(p, p) for n, p in endpoints.items()})
    secret = "a secret of all replicas"
    report = Report("n2", "c", "leader", "", "", 1, 1, 1, 1, 0, endpoints, members=endpoints)
    monkeypatch.setattr(members, "reports_by_node", AsyncMock(return_value={"n2": report}))
    options = ["--dir", str(tmp_path)] if source == "--dir" else []
    if source == "QUORATE_NODE":
        replicas = msgspec.json.encode(config.replicas).decode()
        variables = {"NODE": "n1", "CLUSTER": "c", "SECRET": secret, "REPLICAS": replicas}
    else:
        save_config(config.of("n1", secret), tmp_path / "n1.toml")
        variables = {} if options else {"CONFIG": str(tmp_path / "n1.toml")}
    for name, value in (variables | {"DIRECTORY": str(tmp_path / "data")}).items():
        monkeypatch.setenv(f"QUORATE_{name}", value)

    assert run(["member", "replace", "n1", *options]) == BAD_ARGUMENTS  # there is nothing to do
    assert "QUORATE_DIRECTORY" in capsys.readouterr().err
    (tmp_path / "data").mkdir()
    (tmp_path / "data/000000000001.wal").touch()
    assert run(["member", "replace", "n3", *options]) == BAD_ARGUMENTS
    assert run(["member", "replace", "n1", *options]) == 0
    assert [file.parent.name for file in tmp_path.rglob("*.wal")] == ["old-1"]
