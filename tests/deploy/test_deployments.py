"""The command lines, variables and probes of deploy/, run as plain processes.

Temporary directories stand in for volumes, and free ports on loopback for the hosts. The Compose
file is only read here, because `make nightly PART=containers` runs it with Docker.
"""

import contextlib
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from quorate import Client, Unauthenticated, WritesLost
from quorate.cli import run as quorate
from quorate.store.config.addresses import DEFAULT_PORT
from quorate.store.config.files import load_config
from quorate.store.state.backup_file import read_backup
from quorate.testing import temporary_store
from support.deploy import files
from support.deploy.files import Deployment, Replica
from support.meta.source import ROOT
from support.servers.ports import free_port
from support.waiting import HANG_S, wait_until

Describe = Callable[[Path], Deployment]
PROGRAMS = {"quorate": [sys.executable, "-m", "quorate"], "python": [sys.executable]}
each_deployment = pytest.mark.parametrize(
    "describe", [files.compose, files.kubernetes, files.systemd]
)
each_imitated = pytest.mark.parametrize("describe", [files.kubernetes, files.systemd])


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
    deployment.copy_files()
    hosts = {name: Host(replica) for name, replica in deployment.replicas.items()}
    assert len({host.writable for host in hosts.values()}) == 3
    for name, host in hosts.items():
        file = host.environment.get("QUORATE_CONFIG", host.command[-1])
        config = load_config(Path(file), host.environment)
        assert config.node == name
        assert Path(config.directory).parent == host.writable
        listeners = [config.client_listener(), config.peer_listener(), config.http_listener()]
        assert listeners == [("", int(port)) for port in files.instruction("EXPOSE").split()]


@pytest.mark.nightly(except_for=["kubernetes"])
@each_imitated
def test_the_replicas_form_a_secured_cluster_and_stop_on_sigterm(
    describe: Describe, tmp_path: Path
) -> None:
    deployment = describe(tmp_path)
    replicas = deployment.replicas
    ports = {name: port for port, name in enumerate(replicas, free_port())}
    addresses = [f"{name}=127.0.0.1:{port}" for name, port in ports.items()]
    assert quorate(["init", *addresses, "--dir", str(tmp_path / "cluster")]) == 0
    deployment.copy_files()
    connection = (tmp_path / "cluster" / "connection").read_text().strip()
    hosts = [Host(replica, ports[name]) for name, replica in replicas.items()]

    with contextlib.ExitStack() as stack:
        processes = []
        for host in hosts:
            processes.append(stack.enter_context(host.start()))
            stack.callback(processes[-1].kill)
        assert quorate(["bootstrap", "--endpoints", connection]) == 0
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


@each_deployment
def test_no_replica_can_read_roots_token_or_the_key_of_the_ca(
    describe: Describe, tmp_path: Path
) -> None:
    deployment = describe(tmp_path)
    assert quorate(["init", *deployment.hosts, "--dir", str(tmp_path / "cluster")]) == 0
    deployment.copy_files()
    (token,) = re.findall(r"qrt_\w+", (tmp_path / "cluster" / "connection").read_text())
    key = (tmp_path / "cluster" / "ca.key").read_text()
    for replica in deployment.replicas.values():
        found = [it for at in replica.volumes.values() for it in at.rglob("*") if it.is_file()]
        assert len(found) >= 2
        assert [it for it in found if token in it.read_text() or key in it.read_text()] == []


@pytest.mark.nightly
@each_imitated
def test_a_backup_is_restored_into_the_volumes(describe: Describe, tmp_path: Path) -> None:
    """One volume survives. The replicas start before the data arrives, as Kubernetes needs it."""
    deployment = describe(tmp_path)
    cluster = tmp_path / "cluster"
    ports = {name: port for port, name in enumerate(deployment.replicas, free_port())}
    addresses = [f"{name}=127.0.0.1:{port}" for name, port in ports.items()]
    assert quorate(["init", *addresses, "--dir", str(cluster)]) == 0
    deployment.copy_files()
    connection = (cluster / "connection").read_text().strip()
    hosts = [Host(replica, ports[name]) for name, replica in deployment.replicas.items()]

    with contextlib.ExitStack() as stack, Client(connection, timeout=HANG_S) as client:

        def start(host: Host) -> subprocess.Popen[bytes]:
            process = stack.enter_context(host.start())
            stack.callback(process.kill)
            return process

        processes = [start(host) for host in hosts]
        assert quorate(["bootstrap", "--endpoints", connection]) == 0
        client.put("colour", "green")
        assert quorate(["backup", str(tmp_path / "saved"), "--endpoints", connection]) == 0
        client.put("colour", "red")
        for process in processes:
            process.kill()
            process.wait()
        for host in hosts[:2]:
            shutil.rmtree(next(path for path in host.writable.iterdir() if path.is_dir()))
        assert quorate(["restore", str(tmp_path / "saved"), str(cluster), "--wait", "0"]) == 0
        deployment.copy_files()
        first, *_ = (start(host) for host in hosts)
        wait_until(lambda: list(hosts[0].writable.glob("*/*.wal")))
        (file,) = cluster.glob("*.restore")
        shutil.copy(file, hosts[0].writable)
        first.terminate()
        first.wait(HANG_S)
        start(hosts[0])
        with pytest.raises(WritesLost):
            client.get("colour")
        assert client.get("colour").value == b"green"
        for host in hosts:
            wait_until(host.is_healthy)


def test_each_scheduled_backup_writes_a_file(tmp_path: Path) -> None:
    commands = files.backup_commands()
    assert len(commands) == 3
    with temporary_store(), Client(timeout=HANG_S) as client:
        client.put("colour", "green")
        (tmp_path / "connection").symlink_to(os.environ["QUORATE"])  # stands for the credential
        for number, (command, _, *words) in enumerate(commands):
            options = [word.replace("${CREDENTIALS_DIRECTORY}", str(tmp_path)) for word in words]
            (directory := tmp_path / str(number)).mkdir()
            assert quorate([command, str(directory), *options]) == 0
            assert [read_backup(file)[0].keys for file in directory.iterdir()] == [1]


def test_the_backup_unit_names_its_credential_as_systemd_247_can() -> None:
    """Debian 11 has that version. It loads credentials, but lacks the specifier %d."""
    lines = files.BACKUP_UNIT.read_text().splitlines()
    settings = "\n".join(line for line in lines if not line.startswith("#"))
    assert "%d" not in settings
    assert "LoadCredential=connection:" in settings
    assert files.backup_commands()[-1][-2:] == [
        "--endpoints",
        "${CREDENTIALS_DIRECTORY}/connection",
    ]


def test_the_network_policy_admits_the_backup_job_but_only_replicas_to_the_peer_port() -> None:
    objects = {each["kind"]: each for each in yaml.safe_load_all(files.KUBERNETES.read_text())}
    policy = objects["NetworkPolicy"]["spec"]
    replica = objects["StatefulSet"]["spec"]["template"]["metadata"]["labels"]
    _, job = yaml.safe_load_all(files.BACKUP_JOB.read_text())

    def open_ports(labels: dict[str, str]) -> set[int]:
        """The ports for a pod with these labels in the replicas' own namespace."""
        return {
            port["port"]
            for rule in policy["ingress"]
            for source in rule["from"]
            if not source.get("namespaceSelector")
            and source["podSelector"]["matchLabels"].items() <= labels.items()
            for port in rule["ports"]
        }

    assert policy["podSelector"]["matchLabels"] == replica
    assert open_ports(replica) == {7001, 7101}
    assert open_ports(job["spec"]["jobTemplate"]["spec"]["template"]["metadata"]["labels"]) == {
        7001
    }
    assert open_ports({}) == set()


def test_the_image_is_built_from_files_that_exist_and_are_not_ignored() -> None:
    copies = re.findall(r"^COPY (?!--from)(.*) \S+$", files.DOCKERFILE.read_text(), re.MULTILINE)
    sources = set(" ".join(copies).split())
    ignore_file = files.DOCKERFILE.with_suffix(".dockerignore")
    assert sources == set(re.findall(r"^!(.*)", ignore_file.read_text(), re.MULTILINE))
    assert all((ROOT / source).exists() for source in sources)
