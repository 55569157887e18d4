"""A MySQL server for tests. Debian has no package of it, so only nightly tests may use it."""

from __future__ import annotations

import functools
import os
import shutil
import subprocess
from pathlib import Path
from typing import ClassVar

from support.servers.mariadb import MariaDB
from support.servers.server import Database

INSTALLED = Path(__file__).parents[3] / "build/mysql/bin/mysqld"


@functools.cache
def program() -> Path:
    """`QUORATE_TEST_MYSQL`, or else what `scripts/mysql` has installed, or else the PATH's."""
    found = (
        os.environ.get("QUORATE_TEST_MYSQL") or shutil.which(INSTALLED) or shutil.which("mysqld")
    )
    # MariaDB also installs a program named mysqld.
    if not found or b"MariaDB" in subprocess.check_output([found, "--version"]):
        raise AssertionError(
            "MySQL is missing: run `bash scripts/mysql`, or set QUORATE_TEST_MYSQL"
        )
    return Path(found).resolve()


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
        return self._command_of(program(), self.directory / "data")


def with_password(database: Database, *privileges: str) -> str:
    """Create a user with all privileges on a database and these global ones. Return its URL."""
    user = f"{database.name}_user"
    database.sql(
        f"CREATE USER {user} IDENTIFIED WITH caching_sha2_password BY 'secret'",
        f"GRANT ALL ON {database.name}.* TO {user}",
        *(f"GRANT {privilege} ON *.* TO {user}" for privilege in privileges),
    )
    return database.url().replace("//root@", f"//{user}:secret@")
