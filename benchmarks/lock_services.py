"""The services that locks.py compares, with default settings: one server, or three replicas."""

import contextlib
import socket
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from functools import partial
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
LOCK_TABLE = """
CREATE TABLE locks (name text PRIMARY KEY, holder uuid, until timestamptz);
INSERT INTO locks VALUES ('ledger', NULL, now());
INSERT INTO locks SELECT number::text, NULL, now() FROM generate_series(0, 99) AS number;
GRANT ALL ON locks TO PUBLIC
"""
SECURE_CLUSTER = """
import sys, tempfile, quorate
with tempfile.TemporaryDirectory() as folder, quorate.LocalCluster(folder, 3, 0, secure=True) as it:
    print(it.connection_string, flush=True)
    sys.stdin.read()
"""


class Service(NamedTuple):
    """A running service: the address for each of its clients, a function that restarts it, and the
    id of its main process if its processor time is measured."""

    places: list[str]
    restart: Callable[[], None] | None
    pid: int | None = None


def free_port() -> int:
    """An unused port."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
        return port


@contextlib.contextmanager
def server(command: list[Any], place: str, port: int) -> Iterator[Service]:
    """A service that is a single process. It accepts connections once it is ready."""
    quiet = {
        "stdin": subprocess.DEVNULL,
        "stdout": subprocess.DEVNULL,
        "stderr": subprocess.DEVNULL,
    }

    def start() -> None:
        running.append(subprocess.Popen(command, **quiet))
        while True:
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", port)):
                return
            assert running[-1].poll() is None, f"{command[0]} has ended"

    def end() -> None:
        running[-1].kill()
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


@contextlib.contextmanager
def postgresql(_: Path, *, pooled: bool = False, **settings: int) -> Iterator[Service]:
    """PostgreSQL with more connections, and otherwise the defaults; perhaps behind PgBouncer."""
    from support.servers.pgbouncer import PgBouncer
    from support.servers.postgres import Postgres, role_url

    with contextlib.ExitStack() as stack:
        database = stack.enter_context(
            Postgres(shared_buffers="128MB", max_connections=200, **settings)
        )
        port = database.port
        if pooled:
            pooler = PgBouncer(database, default_pool_size=20, server_round_robin=0)
            port = stack.enter_context(pooler).port
        created = database.create_role_database()
        created.sql(LOCK_TABLE)
        yield Service([role_url(created, port)] * 2, database.restart, database.pid)


def path(directory: Path) -> AbstractContextManager[Service]:
    """No server, but a path for a lock file or for Quorate's folder."""
    return contextlib.nullcontext(Service([str(directory / "locks")], None))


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
def secure_cluster() -> Iterator[str]:
    """The connection string of three replicas with TLS."""
    command, pipe = [sys.executable, "-c", SECURE_CLUSTER], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True) as process:
        assert process.stdout is not None
        connection_string = process.stdout.readline().strip()
        assert connection_string, "the cluster did not start"
        yield connection_string


@contextlib.contextmanager
def pysyncobj(_: Path) -> Iterator[Service]:
    """Only addresses, because the workers themselves are the three replicas."""
    nodes = [f"127.0.0.1:{free_port()}" for _ in range(3)]
    yield Service([",".join([me, *(node for node in nodes if node != me)]) for me in nodes], None)


SERVICES: dict[str, Callable[..., AbstractContextManager[Service]]] = {
    "quorate": quorate, "redis_py": redis, "pottery": redis, "postgresql": postgresql,
    "kazoo": zookeeper, "pysyncobj": pysyncobj, "lock_table": postgresql,
    "quorate_postgres": postgresql, "quorate_pgbouncer": partial(postgresql, pooled=True),
    "filelock": path, "quorate_folder": path,
}  # fmt: skip
