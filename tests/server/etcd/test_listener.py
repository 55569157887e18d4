"""The port for etcd's API on replicas: its settings, its TLS, and its absence."""

import asyncio
import re
import socket
import ssl
import subprocess
import sys
from pathlib import Path
from unittest import mock

import pytest
from msgspec.structs import replace

from quorate import LocalCluster
from quorate.admin.setup.local_cluster_configs import prepare
from quorate.cli import run
from quorate.errors import UsageError
from quorate.server.metrics import registry_of
from quorate.server.replica import Server, load_tls
from quorate.store.config.certificates import Authority
from quorate.store.config.files import Etcd, Listen, load_config, read_config, save_config
from quorate.store.etcd import schema
from quorate.store.etcd.grpc import StatusCode
from quorate.store.etcd.schema import Method
from support.prerequisites import program
from support.server.etcd_wire import GrpcClient, ScriptedApi, post, read_response
from support.simulator import World
from support.system.simulated import ETCD_PORT, NAMES, beside_replicas


def test_every_simulated_replica_responds() -> None:
    async def work(_: World) -> None:
        await asyncio.sleep(5)
        for name in NAMES:
            client = await GrpcClient.connect((name, ETCD_PORT))
            reply = await client.call(Method.HEALTH_CHECK, schema.HealthCheckRequest())
            response = schema.HealthCheckResponse.FromString(*reply.messages)
            assert response.status == schema.ServingStatus.SERVING

    beside_replicas(work, seeds=1, etcd=True)


def test_addresses_follow_from_those_for_clients(tmp_path: Path) -> None:
    assert run(["init", "a", "[::1]:8001", "--etcd", "--dir", str(tmp_path)]) == 0
    config = load_config(tmp_path / "n1.toml")
    assert config.etcd_urls() == ["https://a:7301", "https://[::1]:8301"]
    assert config.etcd_listener() == ("", 7301)
    config = load_config(tmp_path / "n1.toml", {"QUORATE_ETCD_PORT": "2379"})
    assert config.etcd_url("added-later:7001") == "https://added-later:2379"
    assert replace(config, listen=Listen(etcd="10.0.0.1")).etcd_listener() == ("10.0.0.1", 2379)


def test_it_can_be_turned_on_for_a_cluster_that_has_run(tmp_path: Path) -> None:
    (file,) = prepare(tmp_path, 1, 0, None, False)
    before = load_config(file)
    (tmp_path / "n1").mkdir()
    prepare(tmp_path, 0, None, None, False, etcd=True)
    assert load_config(file) == replace(before, etcd=Etcd())


def test_it_is_rejected_with_pbft_without_tls_and_without_the_extra(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(UsageError, match="pbft"):
        prepare(tmp_path / "pbft", 0, 0, "pbft", False, etcd=True)
    file = prepare(tmp_path / "pbft", 0, 0, "pbft", False)[0]
    save_config(replace(read_config(file), etcd=Etcd()), file)
    with pytest.raises(UsageError, match="pbft"):
        load_config(file)

    config = load_config(*prepare(tmp_path / "paxos", 1, 0, None, False, etcd=True))
    with pytest.raises(UsageError, match="insecure = true"):
        load_tls(replace(config, listen=Listen(etcd="*")))
    monkeypatch.setitem(sys.modules, "h2", None)
    with pytest.raises(UsageError, match=r"quorate\[etcd\]"):
        Server(config, mock.Mock())


def test_a_port_that_is_taken_is_named(tmp_path: Path) -> None:
    config = load_config(*prepare(tmp_path, 1, 0, None, False, etcd=True))

    async def main() -> None:
        await Server(config, mock.Mock()).start()

    with (
        socket.create_server(config.etcd_listener()),
        pytest.raises(UsageError, match="etcd's API"),
    ):
        asyncio.run(main())


def test_over_tls_both_protocols_name_the_certificate_and_are_counted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config = load_config(*prepare(tmp_path, 1, 0, None, False, secure=True, etcd=True))
    (tmp_path / "alice.pem").write_bytes(Authority.load(tmp_path).issue_client("alice"))
    address = config.etcd_listener()

    def context(*protocols: str) -> ssl.SSLContext:
        made = ssl.create_default_context(cafile=tmp_path / "ca.pem")
        made.load_cert_chain(tmp_path / "alice.pem")
        made.set_alpn_protocols(protocols)
        return made

    async def main() -> None:
        scripted = ScriptedApi()
        monkeypatch.setattr("quorate.server.replica.EtcdApi", lambda *_: scripted)
        server = Server(config, mock.Mock())
        await server.start()
        client = await GrpcClient.connect(address, ssl=context("h2"))
        assert client.writer.get_extra_info("ssl_object").selected_alpn_protocol() == "h2"
        assert (await client.call(Method.PUT, schema.PutRequest())).status is StatusCode.OK
        reader, writer = await asyncio.open_connection(*address, ssl=context("h2", "http/1.1"))
        assert writer.get_extra_info("ssl_object").selected_alpn_protocol() == "http/1.1"
        writer.write(post("/v3/kv/put", b"{}"))
        assert (await read_response(reader))[0] == 200
        plain_reader, plain_writer = await asyncio.open_connection(*address)
        plain_writer.write(post("/v3/kv/put", b"{}"))
        assert b"needs https" in await plain_reader.read()

        assert [caller.common_name for caller in scripted.callers] == ["alice", "alice"]
        labels = {"method": "put", "status": "ok"}
        assert registry_of(server).get_sample_value("quorate_etcd_calls_total", labels) == 2
        for each in (client.writer, writer, plain_writer):
            each.transport.abort()
        await server.stop()

    asyncio.run(main())


@pytest.mark.external
def test_etcdctl_reaches_a_local_cluster(tmp_path: Path) -> None:
    with LocalCluster(tmp_path, 1, port=0, etcd=True) as cluster:
        (endpoint,) = cluster.etcd_endpoints
        command = [
            program("etcdctl"),
            "--endpoints",
            endpoint,
            "--command-timeout",
            "60s",
            "user",
            "list",
        ]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert re.search(r"code = Unimplemented\b.*/etcdserverpb\.Auth/UserList", done.stderr)


def test_a_replica_without_it_loads_none_of_its_code(tmp_path: Path) -> None:
    (file,) = prepare(tmp_path, 1, 0, None, False)
    program = f"""
import asyncio, pathlib, sys
from quorate.server.main import Server, load_config

async def main():
    server = Server(load_config(pathlib.Path({str(file)!r})), lambda _: None)
    await server.start()
    await server.stop()

asyncio.run(main())
print(*sys.modules)
"""
    loaded = subprocess.check_output([sys.executable, "-c", program], text=True).split()
    assert "quorate.server.native" in loaded
    unwanted = "h11", "h2", "hpack", "google.protobuf", "quorate.server.etcd"
    assert [name for name in loaded if name.startswith(unwanted)] == []
