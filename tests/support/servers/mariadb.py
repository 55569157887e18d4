"""A MariaDB server for tests."""

import socket
from pathlib import Path
from typing import Any, ClassVar

import pymysql

from support.prerequisites import program
from support.servers.ports import HOST
from support.servers.server import Server


class MariaDB(Server):
    """MariaDB. Keyword arguments are settings, as in my.cnf."""

    scheme = "mariadb"
    user = "root"
    defaults: ClassVar[dict[str, object]] = {
        "skip_grant_tables": "ON",  # saves the seconds that creating the system tables takes
        "innodb_log_file_size": "8M",
        "innodb_buffer_pool_size": "32M",
        "character_set_server": "utf8mb4",
    }

    def connect(self, database: str | None, **options: Any) -> pymysql.Connection[Any]:
        return pymysql.connect(
            host=HOST,
            port=self.port,
            user=self.user,
            database=database,
            ssl_disabled=True,  # preparing for TLS is most of the cost of a connection
            **options,
        )

    def _initialize(self) -> None:
        # InnoDB cannot recover from a crash until it has written its new files, as at a shutdown.
        self.run([*self._command(), "--bootstrap"])

    def _command(self) -> list[str]:
        return self._command_of(program("mariadbd"), self.directory)

    def _command_of(self, server: str, data: Path) -> list[str]:
        settings = {
            "datadir": data,
            "tmpdir": self.directory,
            "socket": self.directory / "socket",
            "bind_address": HOST,
            "port": self.port,
            **self.settings,
        }
        options = [f"--{name}={value}" for name, value in settings.items()]
        return [server, "--no-defaults", *options]

    def is_ready(self) -> bool:
        try:
            with socket.create_connection((HOST, self.port)) as probe:
                return bool(probe.recv(1))  # its greeting
        except ConnectionError:
            return False
