"""The command lines, variables and probes of deploy/, run as plain processes.

Temporary directories stand in for volumes, and free ports on loopback for the hosts.
"""

from __future__ import annotations

import contextlib
import os
import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from deploy import files
from deploy.files import Deployment, Replica
from meta.source import ROOT
from quorate import Client, Unauthenticated
from quorate.cli import run as quorate
from quorate.service.addresses import DEFAULT_PORT
from quorate.service.config import load_config
from servers.ports import free_port
from waiting import HANG_S, wait_until

Describe = Callable[[Path], Deployment]
PROGRAMS = {"quorate": [sys.executable, "-m", "quorate"], "python": [sys.executable]}
each_deployment = pytest.mark.parametrize(
    "describe", [files.compose, files.kubernetes, files.systemd]
)


class Host:
    """Runs one replica, with local paths and ports in place of those of the deployment."""

    def __init__(self, replica: Replica, port: int = DEFAULT_PORT) -> None:
        self._replica = replica
        self._port = port
        self.command = self._local_command(replica.command)
        self.environment = {name: self._local(it) for name, it in replica.environment.items()}
        self.writable = replica.volumes[replica.writable]

    def start(self) -> subprocess.Popen[bytes]:
        self.writable.mkdir(exist_ok=True)
        return subprocess.Popen(self.command, env=os.environ | self.environment, cwd="/")

    def is_healthy(self) -> bool:
        probes = dict.fromkeys(tuple(self._local_command(it)) for it in self._replica.probes)
        return all(subprocess.run(it, capture_output=True).returncode == 0 for it in probes)

    def _local_command(self, command: list[str]) -> list[str]:
        return [*PROGRAMS[Path(command[0]).name], *map(self._local, command[1:])]

    def _local(self, text: str) -> str:
        text = re.sub(
            r"(?<=:)7\d01\b", lambda port: str(int(port[0]) - DEFAULT_PORT + self._port), text
        )
        for path, directory in self._replica.volumes.items():
            text = text.replace(path, str(directory))
        return text


@each_deployment
def test_replicas_listen_on_the_exposed_ports_and_write_to_their_own_volumes(
    describe: Describe, tmp_path: Path
) -> None:
    deployment = describe(tmp_path)
    assert quorate(["init", *deployment.hosts, "--dir", str(tmp_path / "cluster")]) == 0
    hosts = {name: Host(replica) for name, replica in deployment.replicas.items()}
    assert len({host.writable for host in hosts.values()}) == 3
    for name, host in hosts.items():
        file = host.environment.get("QUORATE_CONFIG", host.command[-1])
        config = load_config(Path(file), host.environment)
        assert config.node == name
        assert Path(config.directory).parent == host.writable
        listeners = [config.client_listener(), config.peer_listener(), config.http_listener()]
        assert listeners == [("", int(port)) for port in files.instruction("EXPOSE").split()]


@pytest.mark.nightly(except_for=["compose"])
@pytest.mark.slow
@each_deployment
def test_the_replicas_form_a_secured_cluster_and_stop_on_sigterm(
    describe: Describe, tmp_path: Path
) -> None:
    replicas = describe(tmp_path).replicas
    ports = {name: port for port, name in enumerate(replicas, free_port())}
    addresses = [f"{name}=127.0.0.1:{port}" for name, port in ports.items()]
    assert quorate(["init", *addresses, "--dir", str(tmp_path / "cluster")]) == 0
    connection = (tmp_path / "cluster" / "connection").read_text().strip()
    hosts = [Host(replica, ports[name]) for name, replica in replicas.items()]

    with contextlib.ExitStack() as stack:
        processes = []
        for host in hosts:
            processes.append(stack.enter_context(host.start()))
            stack.callback(processes[-1].kill)
        with Client(connection, timeout=HANG_S) as client, client.lock("report") as lock:
            assert lock.token > 0
        without_token = re.sub(r"qrt_\w+@", "", connection)
        with pytest.raises(Unauthenticated), Client(without_token, timeout=HANG_S) as stranger:
            stranger.get("colour")
        for host in hosts:
            wait_until(host.is_healthy)
        for process in processes:
            process.terminate()
        assert [process.wait(HANG_S) for process in processes] == [0, 0, 0]


def test_the_image_is_built_from_files_that_exist_and_are_not_ignored() -> None:
    copies = re.findall(r"^COPY (?!--from)(.*) \S+$", files.DOCKERFILE.read_text(), re.MULTILINE)
    sources = set(" ".join(copies).split())
    ignore_file = files.DOCKERFILE.with_suffix(".dockerignore")
    assert sources == set(re.findall(r"^!(.*)", ignore_file.read_text(), re.MULTILINE))
    assert all((ROOT / source).exists() for source in sources)
