"""A MariaDB server for tests."""

import re
import socket
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any, ClassVar

import pymysql

from support.prerequisites import Missing, program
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


class MariaDBWithUsers(MariaDB):
    """MariaDB that checks privileges. It takes longer to create."""

    defaults: ClassVar[dict[str, object]] = {
        name: value for name, value in MariaDB.defaults.items() if name != "skip_grant_tables"
    }

    def _initialize(self) -> None:
        share = Path(program("mariadbd")).resolve().parents[1] / "share"
        scripts = sorted(share.glob("m*/m*_system_tables*.sql"))[:2]  # the tables and their rows
        if len(scripts) < 2:
            raise Missing("MariaDB lacks its system tables\nsudo apt install mariadb-server-core")
        text = "CREATE DATABASE mysql;\nUSE mysql;\nSET @auth_root_socket = NULL;\n"
        text += "".join(script.read_text() for script in scripts)
        command = [*self._command(), "--bootstrap"]
        subprocess.run(
            command, input=text.encode(), capture_output=True, check=True, **self._options
        )


def rewrite_statements(connection: Any, rewrite: Callable[[str], str]) -> Any:
    """Pass each statement of a PyMySQL connection through a function, as a proxy does."""
    send = connection.query
    connection.query = lambda statement: send(rewrite(statement))
    return connection


def imitate_mysql(connection: Any) -> Any:
    """Make MariaDB respond to a fence's statements as MySQL does, which the gate lacks."""

    def translate(statement: str) -> str:
        statement = re.sub(r"/\*M!.*?\*/| CONVERT XID", "", statement)
        return statement.replace("VERSION()", "'8.4.0'").replace("FOR SHARE", "LOCK IN SHARE MODE")

    return rewrite_statements(connection, translate)
