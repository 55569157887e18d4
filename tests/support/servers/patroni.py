"""A PostgreSQL server that Patroni manages."""

import contextlib
import json
import signal
import sys
import sysconfig
from collections.abc import Mapping
from pathlib import Path
from subprocess import TimeoutExpired

import psutil
from psycopg import OperationalError

from support.prerequisites import program
from support.servers.ports import HOST, free_port
from support.servers.postgres import Postgres

SCOPE = "shop"
LEADER_KEY = f"/service/{SCOPE}/leader"
TTL_S = 30
"""How long the primary's key outlasts its last renewal; Patroni's default."""


class Patroni(Postgres):
    """Patroni and its PostgreSQL. The first to start becomes the primary, and others copy it.

    Args:
        name: Its name in the cluster.
        etcd3: The section of that name in its configuration.
        ca: The certificate of the CA of etcd's API.
    """

    def __init__(self, name: str, etcd3: Mapping[str, object], ca: str) -> None:
        super().__init__()
        self.name = name
        self._etcd3 = etcd3
        self._ca = ca

    @property
    def is_primary(self) -> bool:
        """Whether PostgreSQL runs, and accepts writes."""
        with contextlib.suppress(OperationalError), self.connect(None) as connection:
            return connection.execute("SELECT pg_is_in_recovery()").fetchone() == (False,)
        return False

    @property
    def remote_ports(self) -> list[int]:
        """The ports to which Patroni is connected."""
        links = psutil.Process(self.pid).net_connections()
        return [link.raddr.port for link in links if link.status == psutil.CONN_ESTABLISHED]

    def _initialize(self) -> None:
        api = f"{HOST}:{free_port(1)}"
        address = f"{HOST}:{self.port}"
        config = {
            "scope": SCOPE,
            "name": self.name,
            "etcd3": {**self._etcd3, "cacert": "ca.pem"},
            "restapi": {"listen": api, "connect_address": api},
            "bootstrap": {
                "dcs": {"ttl": TTL_S, "loop_wait": 2, "retry_timeout": 14},
                "initdb": ["no-sync", "no-locale", {"encoding": "UTF8"}, {"auth": "trust"}],
            },
            "postgresql": {
                "listen": address,
                "connect_address": address,
                "data_dir": str(self.directory / "data"),
                "bin_dir": str(Path(program("postgres")).parent),
                "pgpass": str(self.directory / "pgpass"),
                "authentication": {
                    "superuser": {"username": self.user},
                    "replication": {"username": "replicator"},
                },
                "basebackup": [{"checkpoint": "fast"}, "no-sync"],
                "parameters": {**self.settings, "unix_socket_directories": ""},
            },
        }
        (self.directory / "ca.pem").write_text(self._ca)
        (self.directory / "patroni.yml").write_text(json.dumps(config))

    def _command(self) -> list[str]:
        # The environment's Python may be a link that leads through /root, as with pyenv, and the
        # server's user cannot follow that.
        python, packages = Path(sys.executable).resolve(), sysconfig.get_path("purelib")
        return ["env", f"PYTHONPATH={packages}", str(python), "-m", "patroni", "patroni.yml"]

    def _signal(self, number: signal.Signals) -> list[int]:
        """Also reach PostgreSQL, which Patroni detaches from itself."""
        pids = super()._signal(number)
        for process in psutil.process_iter():
            with contextlib.suppress(psutil.Error):
                if Path(process.cwd()) == self.directory / "data":
                    process.send_signal(number)
                    pids.append(process.pid)
        return pids

    def _stop(self) -> None:
        self.resume()
        with contextlib.suppress(TimeoutExpired):
            self.stop()  # it stops PostgreSQL, which then frees its shared memory
        self.kill()
