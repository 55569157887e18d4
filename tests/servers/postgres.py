"""A PostgreSQL server for tests."""

from __future__ import annotations

import signal
from pathlib import Path
from typing import Any, ClassVar

import psycopg

from servers.ports import HOST
from servers.server import Server


class Postgres(Server):
    """PostgreSQL. Keyword arguments are settings, as in postgresql.conf."""

    scheme = "postgresql"
    user = "postgres"
    defaults: ClassVar[dict[str, object]] = {
        "max_prepared_transactions": 100,
        "shared_buffers": "16MB",
        "dynamic_shared_memory_type": "mmap",  # a killed server leaves nothing in /dev/shm
    }

    def connect(self, database: str | None, **options: Any) -> psycopg.Connection[Any]:
        name = database or "postgres"
        return psycopg.connect(host=HOST, port=self.port, user=self.user, dbname=name, **options)

    def _initialize(self) -> None:
        command = [program("initdb"), "data", "-U", self.user, "-A", "trust", "--no-sync"]
        self._run([*command, "--no-locale", "--encoding=UTF8"])

    def _command(self) -> list[str]:
        settings = [f"--{name}={value}" for name, value in self.settings.items()]
        address = ["-h", HOST, "-p", str(self.port), "-k", ""]
        return [program("postgres"), "-D", "data", *address, *settings]

    def is_ready(self) -> bool:
        try:
            self.connect(None).close()
        except psycopg.OperationalError:
            return False
        return True

    def _stop(self) -> None:
        self.resume()
        self.stop(signal.SIGQUIT)  # unlike SIGKILL, this frees its shared memory


def program(name: str) -> str:
    """The path of one of the programs of the newest PostgreSQL."""
    path = max(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"), default=None)
    assert path, "PostgreSQL is missing: sudo apt-get install postgresql"
    return str(path)
