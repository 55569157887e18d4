"""A real database server that belongs to the tests, and the databases in it."""

import abc
import contextlib
import itertools
import os
import secrets
import shutil
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any, ClassVar, Self

from support.servers.ports import HOST, free_port
from support.servers.process import Process

ACCOUNT = "nobody" if os.getuid() == 0 else None  # the servers refuse to run as root


class Server(Process, abc.ABC):
    """A server on a free port, with its data in a temporary folder. It runs in a `with` block.

    The fixtures `postgres`, `mariadb` and `mysql` share one server among the tests of a worker. A
    test that needs other settings, or that kills or pauses the server, starts its own:

        with Postgres(max_prepared_transactions=0) as server:
            database = server.create_database()
            server.restart()
            database.sql("SELECT 1")
    """

    scheme: ClassVar[str]
    """The name of the dialect in a URL of SQLAlchemy."""
    user: ClassVar[str]
    account: ClassVar[str | None] = ACCOUNT
    """The user of the operating system that runs the server, if not the current one."""
    defaults: ClassVar[dict[str, object]]

    def __init__(self, **settings: object) -> None:
        self.settings = {**self.defaults, **settings}
        self.port = free_port(1)
        self.directory = Path(
            tempfile.gettempdir(), f"quorate-{self.scheme}-{secrets.token_hex(4)}"
        )
        super().__init__((), self.directory / "log", user=self.account, cwd=self.directory)
        self._numbers = itertools.count(1)

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as stack:
            self.directory.mkdir(0o700)
            stack.callback(shutil.rmtree, self.directory)
            if self.account:
                shutil.chown(self.directory, self.account)
            self._initialize()
            self.start()
            self._cleanup = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        with self._cleanup:
            self._stop()

    def create_database(self) -> Database:
        """A new, empty database. It stays until the server ends: dropping it could block."""
        name = f"test{next(self._numbers)}"
        Database(self, None).sql(f"CREATE DATABASE {name}")
        return Database(self, name)

    def start(self) -> None:
        """Start the server with the present `settings`, and wait until it accepts connections."""
        self.command = self._command()
        super().start()

    def run(self, command: list[str]) -> None:
        """Run a tool as the server's user, in `directory`. It must succeed."""
        done = subprocess.run(command, input=b"", capture_output=True, **self._options)
        assert done.returncode == 0, (done.stdout + done.stderr).decode()

    @abc.abstractmethod
    def connect(self, database: str | None, **options: Any) -> Any:
        """Open a blocking DB-API connection, to a database or only to the server."""

    @abc.abstractmethod
    def _initialize(self) -> None:
        """Prepare `directory` for the first start."""

    @abc.abstractmethod
    def _command(self) -> list[str]: ...

    def _stop(self) -> None:
        self.kill()


@dataclass(frozen=True)
class Database:
    """A database in a server."""

    server: Server
    name: str | None

    def url(self, driver: str | None = None) -> str:
        """Its URL. SQLAlchemy needs the name of a driver; psycopg and asyncpg need none."""
        scheme = f"{self.server.scheme}+{driver}" if driver else self.server.scheme
        return f"{scheme}://{self.server.user}@{HOST}:{self.server.port}/{self.name}"

    def connect(self, **options: Any) -> Any:
        """Open a connection of psycopg or PyMySQL."""
        return self.server.connect(self.name, **options)

    def sql(self, *statements: str) -> list[tuple[Any, ...]]:
        """Run statements in autocommit mode, and return the rows of the last."""
        with self.connect(autocommit=True) as connection, connection.cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)
            return list(cursor.fetchall()) if cursor.description else []
