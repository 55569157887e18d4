"""The connection string of an embedded cluster, and what is derived from it."""

from __future__ import annotations

import pickle
import socket
import sys
from pathlib import Path
from unittest import mock

import pytest

from quorate import Client, UsageError
from quorate.admin.cluster_init import init_embedded
from quorate.cli import BAD_ARGUMENTS
from quorate.cli import run as quorate
from quorate.store.config import embedded
from quorate.store.config.certificates import Authority
from quorate.store.config.location import resolve

STRING = (
    "quorate+embedded://qrt_2c63e2ea862f9550b7351e39270fa5b28b1720dacd6d29fb872c2cafa"
    "4f36d0b27618706a6614b40@host1:7001,host2:7001,host3:7001/shop"
)
SECRET = STRING.partition("qrt_")[2].partition("@")[0]


def test_every_release_derives_the_same_credentials() -> None:
    connection = resolve(STRING)
    assert connection.credentials.ca == (
        "sha256:28d5551a93f74b49a9891fe7d7e5d78358f7df6e815cd382340ccc11a857e0cc",
    )
    assert connection.credentials.token.endswith("cb0a578fa71ab224")
    assert connection.secret.peer_secret().endswith("17580aa92e0f3023")
    assert connection.secret.was_generated_for(["host3", "host1:7001", "host2"])
    assert not connection.secret.was_generated_for(["host1", "host2"])


def test_only_a_derived_certificate_has_a_constant_serial_number() -> None:
    """Some clients reject two certificates with the same issuer and serial number."""
    one, other = (Authority.create("orders")._certificate for _ in range(2))
    assert one.serial_number != other.serial_number


def test_a_string_survives_a_file_and_a_pickle_and_shows_no_secret(tmp_path: Path) -> None:
    (tmp_path / "connection").write_text(f"{STRING}?bootstrap=false\n")
    connection = pickle.loads(pickle.dumps(resolve(tmp_path / "connection")))
    assert connection.reveal() == f"{STRING}?bootstrap=false"
    assert resolve(STRING).reveal() == STRING
    assert SECRET[:16] not in f"{connection} {connection!r} {connection.__rich_repr__()}"


MISTAKES = {
    "short secret": (SECRET, SECRET[:20], "got 24"),
    "changed secret": (SECRET, SECRET[:20] + "x" + SECRET[21:], "--embedded"),
    "changed name": ("/shop", "/shops", "--embedded"),
    "no name": ("/shop", "", "/CLUSTER"),
    "no separator": ("@", ",", "SECRET@"),
    "unknown option": ("/shop", "/shop?bootstrap=no", "bootstrap=false"),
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


def test_the_data_never_depends_on_the_working_directory(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("XDG_STATE_HOME", raising=False)
    assert embedded.replica_folder("shop", "a") == Path.home() / ".local/state/quorate/shop/a"
    monkeypatch.setenv("QUORATE_DIRECTORY", "data")
    with pytest.raises(UsageError, match="QUORATE_DIRECTORY"):
        embedded.replica_folder("shop", "a")


def test_a_machine_owns_only_the_address_from_which_it_would_send() -> None:
    connection = init_embedded(["192.0.2.1", "192.0.2.2", "192.0.2.3"])
    with mock.patch.object(socket, "socket") as create:
        probe = create.return_value.__enter__.return_value
        probe.getsockname = lambda: ("192.0.2.2" if probe.connect.called else "0.0.0.0", 0)
        assert embedded.own_nodes(connection) == ["192.0.2.2"]
