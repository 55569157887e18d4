"""The procedures of the guide to rotation, on real processes and while a program is at work."""

import contextlib
import json
import os
import shlex
import shutil
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from quorate import Client, LocalCluster, TlsError, Unauthenticated
from quorate.cli import run
from quorate.store.config.connection_string import ConnectionString
from support.prerequisites import program
from support.system.relays import relayed_status
from support.waiting import HANG_S


class Operator:
    """Has the directory of `quorate init`. The replicas have only copies of their own files."""

    def __init__(self, cluster: LocalCluster, directory: Path) -> None:
        self.directory = directory
        directory.mkdir()
        for pattern in ("*.toml", "n?.pem", "ca.*", "operator.key", "connection"):
            for file in cluster.directory.glob(pattern):
                shutil.copy(file, directory)
        here, there = shlex.quote(str(directory)), shlex.quote(str(cluster.directory))
        self._deploy = f"cp {here}/n?.toml {here}/n?.pem {there}"

    def __call__(self, command: str) -> int:
        return run([*command.split(), "--dir", str(self.directory), "--deploy", self._deploy])


@contextlib.contextmanager
def working(connection: str) -> Iterator[None]:
    """Hold a lock and write during the block. Fails if a write fails, or the lock is lost."""
    done = threading.Event()

    def write() -> int:
        client.delete("count")
        count = 0
        while not done.wait(0.02):
            count += 1
            client.put("count", str(count))
        return count

    with (
        Client(connection, timeout=HANG_S) as client,
        client.lock("held", ttl=HANG_S),
        ThreadPoolExecutor() as pool,
    ):
        writer = pool.submit(write)
        try:
            yield
        finally:
            done.set()
        assert writer.result() == client.get("count").version


def put_from_a_new_process(connection: str) -> int:
    """Return the exit code. A new process has not seen the certificate of the pinned CA."""
    command = [sys.executable, "-m", "quorate", "put", "new", "process", "--timeout", str(HANG_S)]
    return subprocess.run(command, env={"QUORATE": connection}, check=False).returncode


@pytest.mark.external
def test_rotation_and_revocation_under_paxos(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with LocalCluster(tmp_path / "hosts", port=0, secure=True, etcd=True) as cluster:
        operator = Operator(cluster, tmp_path / "cluster")
        old = cluster.connection_string
        with working(old):
            assert operator("rotate ca secret") == 0
        assert put_from_a_new_process(old) == 0

        node, report = relayed_status(cluster, ConnectionString.parse(old).credentials)
        assert report.node != node

        pem, where = tmp_path / "root.pem", ["--dir", str(operator.directory)]
        capsys.readouterr()
        assert run(["cert", "issue", "root", str(pem), *where]) == 0
        by_certificate = capsys.readouterr().out.strip()
        follower = cluster.etcd_endpoints[list(cluster.addresses).index(node)]
        etcdctl = [program("etcdctl"), f"--endpoints={follower}", f"--command-timeout={HANG_S}s"]
        etcdctl += [f"--cacert={cluster.directory / 'ca.pem'}", f"--cert={pem}", f"--key={pem}"]
        subprocess.run([*etcdctl, "put", "etcd", "with the old CA"], check=True)

        with Client(by_certificate, timeout=HANG_S) as client:
            assert client.get("etcd")
            assert operator("cert revoke --user root") == 0
            with pytest.raises(TlsError, match=r"root\.pem"):
                client.get("etcd")
        capsys.readouterr()
        assert run(["cert", "list", "--json", *where]) == 0
        listed = [(it["kind"], it["status"]) for it in json.loads(capsys.readouterr().out)]
        replicas = [("replica", "revoked")] * 3 + [("replica", "valid")] * 3
        assert listed == [*replicas, ("user", "revoked")]

    lines = (operator.directory / "audit.jsonl").read_text().splitlines()
    rotated, issued, revoked = map(json.loads, lines)
    assert (rotated["audit"], rotated["ca"], rotated["secret"]) == ("rotation.started", True, True)
    assert (issued["audit"], issued["name"]) == ("certificate.issued", "root")
    assert (revoked["audit"], revoked["ids"]) == ("revocation.started", [issued["id"]])
    assert (issued["uid"], issued["host"]) == (os.getuid(), socket.gethostname())


@pytest.mark.nightly
def test_rotation_under_pbft(tmp_path: Path) -> None:
    with LocalCluster(tmp_path / "hosts", port=0, secure=True, protocol="pbft") as cluster:
        operator = Operator(cluster, tmp_path / "cluster")
        with working(cluster.connection_string):
            assert operator("rotate ca") == 0
            assert operator("cert revoke --replica n2") == 0
        assert put_from_a_new_process(cluster.connection_string) == 0


def test_a_lost_directory_is_rebuilt(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with LocalCluster(tmp_path / "hosts", port=0, secure=True) as cluster:
        lost = cluster.connection_string
        with cluster.client(timeout=HANG_S) as root:
            token = root.users.create_token("root").secret
        program = lost.replace(ConnectionString.parse(lost).credentials.token, token)
        operator = Operator(cluster, tmp_path / "cluster")
        for file in operator.directory.iterdir():
            if not file.name.startswith("n"):
                file.unlink()

        with working(program):
            assert operator("cert rebuild") == 0
            assert operator("rotate ca secret") != 0
        with Client(lost, timeout=HANG_S) as client, pytest.raises(Unauthenticated):
            client.get("count")
        (option,) = (word for word in capsys.readouterr().err.split() if word.startswith("&ca="))
        with working(program + option):
            assert operator("rotate ca secret --confirm switch") != 0
            assert "retire" in capsys.readouterr().err.split()
            assert operator("rotate ca secret --confirm retire") == 0
        assert put_from_a_new_process(program + option) == 0
        assert run(["cert", "renew", "--dir", str(operator.directory)]) == 0
