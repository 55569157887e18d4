"""The services that locks.py compares, with default settings: one server, or three replicas."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any, NamedTuple

JARS = (
    "zookeeper",
    "zookeeper-jute",
    "slf4j-api",
    "slf4j-nop",
    "netty-all",
    "metrics-core",
    "snappy-java",
)
ZOOKEEPER = """dataDir={0}/zookeeper
clientPort={1}
tickTime=500
admin.enableServer=false
maxClientCnxns=200
"""


class Service(NamedTuple):
    """A running service: the address for each of its clients, and a function that restarts it."""

    places: list[str]
    restart: Callable[[], None] | None


def free_port() -> int:
    """An unused port."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
        return port


@contextlib.contextmanager
def server(
    command: list[Any], place: str, port: int, stop: int = signal.SIGKILL, **how: Any
) -> Iterator[Service]:
    """A service that is a single process. It accepts connections once it is ready."""
    quiet = {
        "stdin": subprocess.DEVNULL,
        "stdout": subprocess.DEVNULL,
        "stderr": subprocess.DEVNULL,
    }

    def start() -> None:
        running.append(subprocess.Popen(command, **quiet, **how))
        while True:
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)):
                return
            assert running[-1].poll() is None, f"{command[0]} has ended"

    def end() -> None:
        running[-1].send_signal(stop)
        running.pop().wait()

    def restart() -> None:
        end()
        start()

    running: list[subprocess.Popen[bytes]] = []
    start()
    try:
        yield Service([place] * 2, restart)
    finally:
        end()


def redis(directory: Path) -> AbstractContextManager[Service]:
    """Redis with its own defaults."""
    port = free_port()
    command = ["redis-server", "--port", str(port), "--dir", directory]
    return server(command, str(port), port)


def postgresql(directory: Path) -> AbstractContextManager[Service]:
    """PostgreSQL with its own defaults."""
    programs, port = max(Path("/usr/lib/postgresql").glob("*/bin")), free_port()
    how: dict[str, Any] = {"cwd": directory, "user": "postgres" if os.getuid() == 0 else None}
    if how["user"]:
        shutil.chown(directory, "postgres")
    data = directory / "data"
    subprocess.run(
        [programs / "initdb", "-D", data, "-U", "postgres"], check=True, capture_output=True, **how
    )
    command = [programs / "postgres", "-D", data, "-k", directory, "-p", str(port)]
    place = f"host=127.0.0.1 port={port} user=postgres"
    return server(command, place, port, signal.SIGQUIT, **how)


def zookeeper(directory: Path) -> AbstractContextManager[Service]:
    """One ZooKeeper server."""
    port, settings = free_port(), directory / "zoo.cfg"
    settings.write_text(ZOOKEEPER.format(directory, port))
    jars = ":".join(f"/usr/share/java/{name}.jar" for name in JARS)
    main = "org.apache.zookeeper.server.ZooKeeperServerMain"
    return server(["java", "-cp", jars, main, settings], f"127.0.0.1:{port}", port)


@contextlib.contextmanager
def quorate(directory: Path) -> Iterator[Service]:
    """Three replicas, all of which are restarted."""
    from quorate import LocalCluster

    with LocalCluster(directory / "cluster", 3, 0) as cluster:

        def restart() -> None:
            for node in list(cluster.processes):
                cluster.crash(node)
            cluster.start()

        yield Service([",".join(cluster.endpoints)] * 2, restart)


@contextlib.contextmanager
def pysyncobj(_: Path) -> Iterator[Service]:
    """Only addresses, because the workers themselves are the three replicas."""
    nodes = [f"127.0.0.1:{free_port()}" for _ in range(3)]
    yield Service([",".join([me, *(node for node in nodes if node != me)]) for me in nodes], None)


SERVICES: dict[str, Callable[[Path], AbstractContextManager[Service]]] = {
    "quorate": quorate, "redis_py": redis, "pottery": redis, "postgresql": postgresql,
    "kazoo": zookeeper, "pysyncobj": pysyncobj,
}  # fmt: skip
