"""The connection string of an embedded cluster, and what is derived from it."""

import contextlib
import os
import pickle
import socket
import sys
from pathlib import Path
from unittest import mock

import pytest

from quorate import Client, UsageError
from quorate.admin.setup.cluster_init import init_embedded
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.store.config import embedded
from quorate.store.config.certificates import Authority
from quorate.store.config.location import resolve

STRING = (
    "quorate+embedded://qrt_2c63e2ea862f9550b7351e39270fa5b28b1720dacd6d29fb872c2cafa"
    "4f36d0bba7e11f6@host1:7001,host2:7001,host3:7001/shop?dir=/var/lib/quorate"
)
SECRET = STRING.partition("qrt_")[2].partition("@")[0]


def test_every_release_derives_the_same_credentials() -> None:
    connection = resolve(STRING)
    assert connection.credentials.ca == (
        "sha256:2c2dd3387b5d0d01b5fec5f9d5013444d9ed993cda590b2f6b65c34ced8514ee",
    )
    assert connection.credentials.token.endswith("a36c0b9b970bcf36")
    assert connection.secret.peer_secret().endswith("5229a9508d122140")


def test_only_a_derived_certificate_has_a_constant_serial_number() -> None:
    """Some clients reject two certificates with the same issuer and serial number."""
    one, other = (Authority.create("orders")._certificate for _ in range(2))
    assert one.serial_number != other.serial_number


def test_a_string_survives_a_file_and_a_pickle_and_shows_no_secret(tmp_path: Path) -> None:
    (tmp_path / "connection").write_text(f"{STRING}/a%20%26%40b\n")
    connection = pickle.loads(pickle.dumps(resolve(tmp_path / "connection")))
    assert connection.reveal() == f"{STRING}/a%20%26%40b"
    assert resolve(STRING).reveal() == STRING
    assert SECRET[:16] not in f"{connection} {connection!r} {connection.__rich_repr__()}"


MISTAKES = {
    "short secret": (SECRET, SECRET[:20], "got 24"),
    "changed secret": (SECRET, SECRET[:20] + "x" + SECRET[21:], "--embedded"),
    "changed name": ("/shop", "/shops", "--embedded"),
    "no name": ("/shop", "", "/CLUSTER"),
    "no separator": ("@", ",", "SECRET@"),
    "unknown option": ("lib/quorate", "lib/quorate&insecure", "no other option"),
    "no directory": ("?dir=/var/lib/quorate", "", "dir=PATH"),
    "relative directory": ("=/var", "=var", "absolute path"),
    "misspelled scheme": ("embedded", "embeded", "quorate init"),
}


@pytest.mark.parametrize(("old", "new", "remedy"), MISTAKES.values(), ids=MISTAKES)
def test_a_damaged_string_is_rejected_and_not_quoted(old: str, new: str, remedy: str) -> None:
    with pytest.raises(UsageError, match=remedy) as caught:
        Client(STRING.replace(old, new))
    assert SECRET[:16] not in str(caught.value)


def test_a_missing_extra_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    string = init_embedded(["host1"]).reveal()
    monkeypatch.setitem(sys.modules, "cryptography.hazmat.primitives.hashes", None)
    with pytest.raises(UsageError, match=r"quorate\[server\]"):
        Client(string)


@pytest.mark.parametrize(
    "more", ["--protocol pbft", "--insecure", "--etcd", "--dir x", "localhost", "a=host5", "host1"]
)
def test_init_rejects_what_an_embedded_cluster_cannot_do(
    more: str, capsys: pytest.CaptureFixture[str]
) -> None:
    arguments = ["init", "--embedded", "host1", "host2", "host3", "host4"]
    assert quorate(arguments) == 0
    assert len(resolve(capsys.readouterr().out).endpoints) == 4
    assert quorate([*arguments, *more.split()]) == BAD_ARGUMENTS


def test_another_host_renames_no_replica() -> None:
    before = embedded.replicas_of(resolve(STRING))
    after = embedded.replicas_of(resolve(STRING.replace("@", "@host0:7002,")))
    assert after.keys() - before.keys() == {"host0-7002"}
    assert before.items() < after.items()


def test_a_machine_finds_its_entry_or_is_told(monkeypatch: pytest.MonkeyPatch) -> None:
    def lookup(host: str, port: int, **_: object) -> list[tuple[object, ...]]:
        if host not in local_names:
            raise socket.gaierror
        return [(socket.AF_INET, socket.SOCK_DGRAM, 0, "", ("127.0.1.1", port))]

    monkeypatch.setattr(socket, "getaddrinfo", lookup)
    local_names = {"host2"}
    assert embedded.own_nodes(resolve(STRING)) == ["host2"]
    local_names.clear()
    with pytest.raises(UsageError, match="QUORATE_NODE"):
        embedded.own_nodes(resolve(STRING))

    monkeypatch.setenv("QUORATE_NODE", "host3:7001")
    assert embedded.own_nodes(resolve(STRING)) == ["host3"]
    monkeypatch.setenv("QUORATE_NODE", "none")
    assert embedded.chosen_nodes(resolve(STRING)) == []
    monkeypatch.setenv("QUORATE_NODE", "hots3")
    with pytest.raises(UsageError, match=r"host3.*hots3"):
        Client(STRING)


def test_init_fixes_the_directory_for_all_users(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("XDG_STATE_HOME", raising=False)
    expected = Path.home() / ".local/state/quorate/shop/a"
    string = init_embedded(["a"], name="shop").reveal()
    monkeypatch.setenv("HOME", "/another")
    assert embedded.replica_folder(resolve(string), "a") == expected
    with pytest.raises(UsageError, match="--dir"):
        embedded.replica_folder(resolve(STRING.replace("=/var", "=C:/var")), "a")


ROOT, APP, WORKER = 0, 61001, 61002


@pytest.mark.parametrize(
    ("nearest", "owner", "mode", "is_sudo", "allowed"),
    [
        ("/var/lib/quorate/shop/a", APP, 0o700, False, {APP}),
        ("/var/lib/quorate", APP, 0o777, False, {APP}),
        ("/var/lib/quorate", ROOT, 0o755, True, {ROOT}),
        ("/var/lib", APP, 0o755, False, {APP}),
        ("/var/lib", ROOT, 0o700, False, {ROOT}),
        ("/var/lib", ROOT, 0o755, False, {ROOT, APP, WORKER}),
        ("/var/lib", ROOT, 0o755, True, {APP, WORKER}),
        ("/var/lib", ROOT, 0o775, False, {APP, WORKER}),
        ("/var", ROOT, 0o775, False, {ROOT, APP, WORKER}),  # its group is root's own
    ],
)
def test_only_the_owner_may_try_to_start_a_replica(
    nearest: str, owner: int, mode: int, is_sudo: bool, allowed: set[int]
) -> None:
    def stat(path: Path) -> object:
        if path == Path(nearest):
            return mock.Mock(st_uid=owner, st_gid=ROOT if nearest == "/var" else APP, st_mode=mode)
        raise FileNotFoundError if mode & 1 or user in (ROOT, owner) else PermissionError

    connection = resolve(STRING)
    for user in ROOT, APP, WORKER:
        with (
            mock.patch.dict(os.environ, {"SUDO_UID": "1"} if is_sudo else {}, clear=True),
            mock.patch.object(embedded, "user_id", return_value=user),
            mock.patch.object(embedded, "make_directory") as create,
            mock.patch.object(Path, "stat", stat),
            contextlib.suppress(UsageError),
        ):
            embedded.prepare_folder(connection, "a")
        assert create.called == (user in allowed)


def test_a_directory_that_cannot_be_created_names_the_option(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    with pytest.raises(UsageError, match=r"cannot create .*--dir"):
        embedded.prepare_folder(init_embedded(["a"], directory=tmp_path / "file"), "a")


def test_a_machine_owns_only_the_address_from_which_it_would_send() -> None:
    connection = init_embedded(["192.0.2.1", "192.0.2.2", "192.0.2.3"])
    with mock.patch.object(socket, "socket") as create:
        probe = create.return_value.__enter__.return_value
        probe.getsockname = lambda: ("192.0.2.2" if probe.connect.called else "0.0.0.0", 0)
        assert embedded.own_nodes(connection) == ["192.0.2.2"]


def test_a_system_without_user_ids_lets_every_program_start_a_replica(tmp_path: Path) -> None:
    with mock.patch.object(embedded, "user_id", return_value=None):
        assert embedded.ownership_problem(init_embedded(["a"], directory=tmp_path), "a") is None
