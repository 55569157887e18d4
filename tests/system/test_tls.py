"""TLS on both kinds of link: who is let in, what the errors say, and renewal."""

import asyncio
import contextlib
import socket
import ssl
import time
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from msgspec.structs import replace

from quorate import AsyncClient, Client, LocalCluster, TlsError, Unauthenticated
from quorate._util import tls
from quorate._util.files import write_file
from quorate.admin.setup.cluster_init import init_cluster
from quorate.cli import run
from quorate.errors import UsageError
from quorate.server.auth import Principal
from quorate.server.connection_limits import HANDSHAKE_S
from quorate.server.replica import load_tls
from quorate.server.tls import ReplicaTls
from quorate.store.api import messages, status_report
from quorate.store.config.addresses import address
from quorate.store.config.certificates import Authority
from quorate.store.config.connection_string import ConnectionString, Credentials
from quorate.store.config.files import Tls, load_config, save_config
from quorate.store.transports.native.admin import collect_reports
from quorate.store.transports.native.connection import ReplicaConnection
from support.simulator import World, run_seed, simulate, start_service
from support.system.bootstrap import serve_on
from support.system.relays import relayed_status
from support.waiting import wait_until

EXPIRED = timedelta(hours=-1)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalCluster]:
    with LocalCluster(tmp_path_factory.mktemp("tls"), port=0, secure=True) as running:
        yield running


def credentials_of(cluster: LocalCluster) -> Credentials:
    return ConnectionString.parse(cluster.connection_string).credentials


def client_with(cluster: LocalCluster, **changes: Any) -> Client:
    credentials = replace(credentials_of(cluster), **changes)
    return Client(ConnectionString(tuple(cluster.endpoints), "", credentials), timeout=30)


def test_the_connection_string_is_enough_for_programs_and_commands(
    cluster: LocalCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    value = bytes(range(256)) * 2000  # many records
    with Client(cluster.directory / "connection", timeout=30) as client:
        client.put("large", value)
        assert [item.value for item in client.range(prefix="large")] == [value]
    monkeypatch.setenv("QUORATE", cluster.connection_string)
    for command in ("status", "member lead n2", f"backup {tmp_path}/b"):
        assert run(command.split()) == 0, command


def test_tls_1_2_is_rejected(cluster: LocalCluster) -> None:
    context = ssl.create_default_context(cafile=cluster.directory / "ca.pem")
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    with (
        socket.create_connection(address(cluster.addresses["n1"]), 30) as raw,
        pytest.raises((ssl.SSLError, ConnectionError)),
    ):
        context.wrap_socket(raw, server_hostname="127.0.0.1").close()


def test_a_relayed_client_logs_in_at_the_leader(cluster: LocalCluster) -> None:
    """The follower forwards bytes, so the handshake, the token and the status are the leader's."""
    follower, report = relayed_status(cluster, credentials_of(cluster))
    assert report.node != follower
    assert report.node == cluster.leader()


def test_a_certificate_names_a_user_but_that_of_a_replica_does_not(
    cluster: LocalCluster, tmp_path: Path
) -> None:
    file = str(tmp_path / "root.pem")
    assert run(["cert", "issue", "root", file, "--dir", str(cluster.directory)]) == 0
    own_ca = {"ca": (), "ca_file": str(cluster.directory / "ca.pem")}
    with client_with(cluster, token="", cert=file, **own_ca) as client:
        assert client.get("nothing") is None
    replica = str(cluster.directory / "n1.pem")
    with client_with(cluster, token="", cert=replica) as client, pytest.raises(Unauthenticated):
        client.get("nothing")


def test_the_secret_alone_does_not_allow_acting_for_a_user(
    cluster: LocalCluster, tmp_path: Path
) -> None:
    user = tmp_path / "user.pem"
    user.write_bytes(Authority.load(cluster.directory).issue_client("user"))
    leader = address(cluster.addresses[cluster.leader()])
    identity = Principal(common_name="root").to_forwarded(cluster.configs[0].secret)

    async def response_with(cert: str) -> Any:
        responses = asyncio.Queue[Any]()
        credentials = Credentials(ca_file=str(cluster.directory / "ca.pem"), cert=cert)
        link = ReplicaConnection(
            lambda _, it: responses.put_nowait(it), credentials, leader, identity
        )
        await asyncio.get_running_loop().create_connection(lambda: link.secured(leader), *leader)
        link.write(messages.Status())
        with contextlib.closing(link):
            return await responses.get()

    with client_with(cluster) as root:
        root.put("root exists", "")
    assert (
        type(asyncio.run(response_with(str(cluster.directory / "n1.pem")))) is status_report.Report
    )
    for cert in ("", str(user)):
        assert isinstance(asyncio.run(response_with(cert)).error(), Unauthenticated)


def test_each_mistake_of_a_client_has_its_own_error(cluster: LocalCluster, tmp_path: Path) -> None:
    other = Authority.create("other")
    other.save(tmp_path)
    expired = tmp_path / "expired.pem"
    expired.write_bytes(Authority.load(cluster.directory).issue_client("root", lifetime=EXPIRED))
    mistakes: dict[str, dict[str, Any]] = {
        "requires TLS": {"ca": ()},
        "CA .*quorate init": {"ca": (other.fingerprint,)},
        "certificate is not valid": {"ca": (), "ca_file": str(tmp_path / "ca.pem")},
        "certificate expired": {"cert": str(expired)},
    }
    for message, changes in mistakes.items():
        with client_with(cluster, **changes) as client, pytest.raises(TlsError, match=message):
            client.put("never", "written")


def test_a_user_cannot_pass_for_a_peer(cluster: LocalCluster, tmp_path: Path) -> None:
    file = tmp_path / "user.pem"
    file.write_bytes(Authority.load(cluster.directory).issue_client("n2"))
    context = tls.new_context(server_side=False)
    context.load_verify_locations(cluster.directory / "ca.pem")
    context.load_cert_chain(file)
    raw = socket.create_connection(address(cluster.configs[0].replicas["n1"].peer), 30)
    with (
        context.wrap_socket(raw, server_hostname="127.0.0.1") as link,
        contextlib.suppress(ssl.SSLError, ConnectionError),
    ):
        assert link.recv(1) == b""
    assert "serverAuth" in (cluster.directory / "n1.log").read_text()
    with pytest.raises(UsageError, match="certificate"):
        ReplicaTls(Tls(str(file)), "127.0.0.1")


def test_certificates_are_renewed_without_a_restart(
    cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def days_left() -> list[int]:
        asked = collect_reports(cluster.endpoints, 30, credentials=credentials_of(cluster))
        return [round((it.certificate_expires - it.clock) / 86_400) for it in asyncio.run(asked)]

    file = cluster.directory / "n1.pem"
    file.write_bytes(file.read_bytes()[:600])
    wait_until(lambda: f"certificate {file}" in (cluster.directory / "n1.log").read_text())
    assert days_left() == [730] * 3
    assert run(["cert", "renew", "--days", "10", "--dir", str(cluster.directory)]) == 0
    wait_until(lambda: days_left() == [10] * 3)
    monkeypatch.setenv("QUORATE", cluster.connection_string)
    capsys.readouterr()
    assert run(["doctor", "--json"]) == 1
    assert capsys.readouterr().out.count('"certificate_expiry"') == 3


def test_a_new_member_gets_a_certificate(
    cluster: LocalCluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORATE", cluster.connection_string)
    like = cluster.directory / "n1.toml"
    add = ["member", "add", "n4", "--peer", "127.0.0.4:1", "--client", "127.0.0.4:2", "--like"]
    assert run([*add, str(like)]) == 0
    assert load_tls(load_config(like.with_name("n4.toml"))) is not None
    assert 'cert = "n1.pem"' in like.read_text()
    assert run(["member", "remove", "n4"]) == 0


def test_a_member_is_replaced_on_a_host_that_has_only_its_own_files(
    cluster: LocalCluster,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    with cluster.client(timeout=30) as client:
        client.put("before", "the replacement")
    cluster.crash("n3")
    cluster.leader()
    save_config(load_config(cluster.directory / "n3.toml"), tmp_path / "n3.toml")
    command = ["member", "replace", "n3", "--dir", str(tmp_path)]
    monkeypatch.delenv("QUORATE", raising=False)
    assert run(command) != 0
    assert "QUORATE" in capsys.readouterr().err
    monkeypatch.setenv("QUORATE", cluster.connection_string)
    assert run(command) == 0
    assert (cluster.directory / "n3/old-1").exists()
    cluster.start()
    wait_until(lambda: run(["member", "lead", "n3"]) == 0)
    with cluster.client(timeout=30) as client:
        assert [item.value for item in client.range(prefix="before")] == [b"the replacement"]


def test_a_replica_rejects_to_start_unprotected_or_with_a_bad_certificate(tmp_path: Path) -> None:
    init_cluster(tmp_path, ["host1", "host2"])
    config = load_config(tmp_path / "n1.toml")
    with pytest.raises(UsageError, match="insecure = true"):
        load_tls(replace(config, tls=None))
    assert load_tls(replace(config, tls=None, insecure=True)) is None
    with pytest.raises(UsageError, match="'host1'"):
        load_tls(replace(config, tls=Tls(str(tmp_path / "n2.pem"))))
    expired = Authority.load(tmp_path).issue_replica("n1", ["host1"], lifetime=EXPIRED)
    (tmp_path / "n1.pem").write_bytes(expired)
    with pytest.raises(UsageError, match="expired"):
        load_tls(config)


@pytest.mark.parametrize(("old", "new"), [("host1", "host9"), ("127.0.0.2", "127.0.0.3")])
def test_a_replica_at_a_new_address_names_the_command_that_lets_it_start(old, new, tmp_path):
    """The operator has corrected the address in the TOML file, but the certificate has the old."""
    init_cluster(tmp_path, [old])
    file = tmp_path / "n1.toml"
    file.write_text(file.read_text().replace(old, new))
    with pytest.raises(UsageError, match="quorate cert renew"):
        load_tls(load_config(file))
    assert run(["cert", "renew", "--dir", str(tmp_path)]) == 0
    assert load_tls(load_config(file)) is not None


def test_a_client_uses_no_plain_text_beyond_loopback_unless_told_to(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    pin = Authority.create("other").fingerprint

    async def program() -> None:
        for where, message in (("n1", r"\?insecure"), (f"n1?ca={pin}", "does not use TLS")):
            async with AsyncClient(where) as client:
                with pytest.raises(TlsError, match=message):
                    await client.put("key", "value")
        async with AsyncClient("n1,n2,n3?insecure") as client:
            assert await client.get("key") is None

    async def scenario(world: World) -> None:
        start_service(world)
        await asyncio.sleep(1)  # the replicas have started by then
        with monkeypatch.context() as patch:
            patch.delenv("QUORATE_INSECURE")
            await world.host("client").run(program)

    simulate(scenario, seeds=1)


def test_a_handshake_has_a_time_limit(tmp_path: Path) -> None:
    connection = init_cluster(tmp_path, ["n1"])
    config = load_config(tmp_path / "n1.toml")

    async def program() -> float:
        async with AsyncClient(connection) as client:
            await client.put("key", "value")
        began = time.monotonic()
        reader, _ = await asyncio.open_connection("n1", 7001)
        with contextlib.suppress(ConnectionError):
            assert await asyncio.wait_for(reader.read(), 60) == b""
        return time.monotonic() - began

    async def scenario(world: World) -> float:
        host = world.host("n1")
        host.run(serve_on, host, replace(config, directory=str(host.directory / "data")))
        return await world.host("client").run(program)

    assert run_seed(scenario, 0).result == pytest.approx(HANDSHAKE_S, abs=1)


def test_a_replica_starts_although_its_certificate_is_renewed_while_it_loads(
    cluster: LocalCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    authority = Authority.load(cluster.directory)
    file = tmp_path / "n1.pem"
    old = tmp_path / "old.pem"
    write_file(file, authority.issue_replica("n1", ["127.0.0.1"]))
    load_cert_chain = ssl.SSLContext.load_cert_chain

    def renew_before_the_key(context: ssl.SSLContext, *_: object, **__: object) -> None:
        monkeypatch.undo()
        file.rename(old)
        write_file(file, authority.issue_replica("n1", ["127.0.0.1"]))
        load_cert_chain(context, old, file)

    monkeypatch.setattr(ssl.SSLContext, "load_cert_chain", renew_before_the_key)
    assert ReplicaTls(Tls(str(file)), "127.0.0.1").expires > time.time()
    assert old.exists()
