"""A MySQL server for tests. Debian has no package of it, so only nightly tests may use it."""

import functools
import os
import subprocess
from typing import ClassVar

from support.prerequisites import MYSQL, Missing, program
from support.servers.mariadb import MariaDB
from support.servers.server import Database


@functools.cache
def mysqld() -> str:
    """The path of MySQL's server. MariaDB installs a program of the same name."""
    found = program("mysqld")
    if b"MariaDB" in subprocess.check_output([found, "--version"]):
        raise Missing(f"{found} is not MySQL\n{MYSQL.advice}")
    return os.path.realpath(found)


class MySQL(MariaDB):
    """MySQL, with its default authentication and binary log. Keyword arguments are settings."""

    scheme = "mysql"
    account = None  # the program may be in a folder that only root can read
    defaults: ClassVar[dict[str, object]] = {
        "user": "root",  # ignored for any other user
        "mysqlx": "OFF",
        "innodb_redo_log_capacity": "8M",
        "innodb_buffer_pool_size": "32M",
        "innodb_use_native_aio": "OFF",  # many servers would use up the kernel's contexts
    }

    def _initialize(self) -> None:
        self.run([*self._command(), "--initialize-insecure", "--innodb_flush_method=nosync"])

    def _command(self) -> list[str]:
        return self._command_of(mysqld(), self.directory / "data")


def with_password(database: Database, *privileges: str) -> str:
    """Create a user with all privileges on a database and these global ones. Return its URL."""
    user = f"{database.name}_user"
    database.sql(
        f"CREATE USER {user} IDENTIFIED WITH caching_sha2_password BY 'secret'",
        f"GRANT ALL ON {database.name}.* TO {user}",
        *(f"GRANT {privilege} ON *.* TO {user}" for privilege in privileges),
    )
    return database.url().replace("//root@", f"//{user}:secret@")
