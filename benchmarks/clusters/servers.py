"""Three replicas of each system on loopback, which flush a write before they acknowledge it."""

import contextlib
import json
import re
import socket
import subprocess
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from benchmarks.clusters import PEERS
from benchmarks.counters import TIMEOUT_S
from benchmarks.lock_services import JARS
from quorate import LocalCluster
from support.prerequisites import program
from support.servers.ports import HOST, OFFSETS, free_port
from support.servers.postgres import Postgres

REPLICAS = range(3)
ETCD, NATS = PEERS / "bin/etcd", PEERS / "bin/nats-server"
JAVA = "java", "-Xmx1000m", "-cp", ":".join(f"/usr/share/java/{name}.jar" for name in JARS)
QUICK_START = "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"
"""Options with which a JVM starts in about half the CPU time, but never reaches its full speed."""
RETRY_DELAY_S = 0.05


class Cluster(NamedTuple):
    """Running replicas: the address and the process of each, and a way to get the leader's index.

    If a system's client finds the leader by itself, `addresses` has only a connection string.
    """

    addresses: list[str]
    pids: list[int]
    find_leader: Callable[[], int]

    def address_from(self, first: int) -> str:
        """Join the addresses, so that a client tries the given replica first."""
        return ",".join(self.addresses[first:] + self.addresses[:first])


def retry[T](operation: Callable[[], T], errors: list[str] | None = None) -> T:
    """Call an operation until it returns, and add the types of its exceptions to `errors`."""
    deadline = time.monotonic() + TIMEOUT_S
    while True:
        try:
            return operation()
        except Exception as error:
            if time.monotonic() > deadline:
                raise
            if errors is not None:
                errors.append(type(error).__name__)
            time.sleep(RETRY_DELAY_S)


def versions() -> dict[str, str]:
    """Ask each peer's server for its version."""
    commands = {
        "etcd": [ETCD, "--version"],
        "ZooKeeper": [*JAVA, "org.apache.zookeeper.Version"],
        "NATS": [NATS, "--version"],
        "PostgreSQL": [program("postgres"), "--version"],
    }
    return {name: version_of(command) for name, command in commands.items()}


def version_of(command: Sequence[str | Path]) -> str:
    """Return the first version that a command prints."""
    return re.findall(r"\d+\.[\d.]+", subprocess.check_output(command, text=True))[0]


@contextlib.contextmanager
def quorate(directory: Path) -> Iterator[Cluster]:
    """Run Multi-Paxos with TLS and authentication."""
    with LocalCluster(directory, len(REPLICAS), 0, secure=True) as cluster:
        names = list(cluster.processes)
        pids = [cluster.processes[name].pid for name in names]
        yield Cluster([cluster.connection_string], pids, lambda: names.index(cluster.leader()))


@contextlib.contextmanager
def etcd(directory: Path, *, is_tuned: bool = False) -> Iterator[Cluster]:
    """Run etcd. If tuned, it has Quorate's heartbeat interval and election timeout."""

    def is_leader(address: str) -> bool:
        status = _fetch_json(f"http://{address}/v3/maintenance/status", b"{}")
        return status["leader"] == status["header"]["member_id"]

    clients, peers, _ = _free_addresses()
    members = ",".join(f"n{index}=http://{peers[index]}" for index in REPLICAS)
    commands = [
        [
            ETCD,
            f"--name=n{index}",
            f"--listen-client-urls=http://{clients[index]}",
            f"--advertise-client-urls=http://{clients[index]}",
            f"--listen-peer-urls=http://{peers[index]}",
            f"--initial-advertise-peer-urls=http://{peers[index]}",
            f"--initial-cluster={members}",
            *(["--heartbeat-interval=50", "--election-timeout=300"] if is_tuned else []),
        ]
        for index in REPLICAS
    ]
    with _running(commands, directory) as pids:
        yield Cluster(clients, pids, lambda: list(map(is_leader, clients)).index(True))


@contextlib.contextmanager
def zookeeper(
    directory: Path, *, is_tuned: bool = False, jvm_options: Sequence[str] = QUICK_START
) -> Iterator[Cluster]:
    """Run ZooKeeper with the timeouts of its sample configuration, or with Quorate's if tuned."""

    def mode_of(address: str) -> bytes:
        with socket.create_connection((HOST, _port_of(address)), 2) as connection:
            connection.sendall(b"srvr")
            return re.findall(rb"Mode: (\w+)", connection.makefile("rb").read())[0]

    clients, peers, elections = _free_addresses()
    shared = ["tickTime=2000", "syncLimit=5", "initLimit=10"]
    if is_tuned:
        shared = ["tickTime=100", "syncLimit=3", "initLimit=50", "cnxTimeout=300"]
    shared += ["admin.enableServer=false", f"clientPortAddress={HOST}"]
    shared += [f"server.{index}={peers[index]}:{_port_of(elections[index])}" for index in REPLICAS]

    commands = []
    for index in REPLICAS:
        data = directory / str(index)
        data.mkdir()
        (data / "myid").write_text(str(index))
        own = [f"dataDir={data}", f"clientPort={_port_of(clients[index])}"]
        (data / "zoo.cfg").write_text("\n".join(shared + own))
        main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
        commands.append([*JAVA, *jvm_options, main, data / "zoo.cfg"])
    with _running(commands, directory) as pids:
        yield Cluster(clients, pids, lambda: list(map(mode_of, clients)).index(b"leader"))


@contextlib.contextmanager
def nats(directory: Path) -> Iterator[Cluster]:
    """Run NATS with JetStream, whose election timeout cannot be configured."""

    def find_leader() -> int:
        """Find the leader of the bucket, or that of the cluster while there is no bucket."""
        state = _fetch_json(f"http://{monitors[0]}/jsz?streams=1")
        for account in state.get("account_details", ()):
            for stream in account.get("stream_detail", ()):
                return names.index(stream["cluster"]["leader"])
        return names.index(state["meta_cluster"]["leader"])

    clients, peers, monitors = _free_addresses()
    names, routes = [f"n{index}" for index in REPLICAS], [f"nats://{peer}" for peer in peers]
    for index, name in enumerate(names):
        settings = {
            "server_name": name,
            "listen": clients[index],
            "http": monitors[index],
            # By default, NATS acknowledges a write without waiting for the disk.
            "jetstream": {"store_dir": str(directory / name), "sync_interval": "always"},
            "cluster": {"name": "board", "listen": peers[index], "routes": routes},
        }
        (directory / f"{name}.conf").write_text(json.dumps(settings))
    with _running([[NATS, "-c", f"{name}.conf"] for name in names], directory) as pids:
        yield Cluster(clients, pids, find_leader)


class _DirectStandby(Postgres):
    """A standby without the proxy of the tests' `Standby`, which would delay every commit."""

    def __init__(self, primary: Postgres, url: str) -> None:
        super().__init__(**primary.settings)
        self._primary_url = url

    def _initialize(self) -> None:
        options = ["--write-recovery-conf", "--checkpoint=fast", "--no-sync"]
        self.run([program("pg_basebackup"), "-D", "data", "-d", self._primary_url, *options])


@contextlib.contextmanager
def postgresql(_: Path) -> Iterator[Cluster]:
    """Run a primary whose commits wait for either of two standbys. There is no failover."""
    with Postgres(
        shared_buffers="128MB", shared_preload_libraries="", synchronous_standby_names="ANY 1 (*)"
    ) as primary:
        url = f"postgresql://{primary.user}@{HOST}:{primary.port}/postgres"
        with _DirectStandby(primary, url), _DirectStandby(primary, url):
            yield Cluster([url], [primary.pid], lambda: 0)


@contextlib.contextmanager
def _running(commands: Sequence[Sequence[str | Path]], directory: Path) -> Iterator[list[int]]:
    with contextlib.ExitStack() as stack:
        pids, quiet = [], subprocess.DEVNULL
        for command in commands:
            process = subprocess.Popen(command, cwd=directory, stdout=quiet, stderr=quiet)
            stack.callback(process.wait)
            stack.callback(process.kill)
            pids.append(process.pid)
        yield pids


def _free_addresses() -> list[list[str]]:
    """Return three lists, each of which has an address for every replica."""
    first = free_port(len(REPLICAS))
    return [[f"{HOST}:{first + offset + index}" for index in REPLICAS] for offset in OFFSETS]


def _port_of(address: str) -> int:
    return int(address.rpartition(":")[2])


def _fetch_json(url: str, body: bytes | None = None) -> Any:
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with without_proxy.open(url, body, timeout=2) as response:
        return json.load(response)
