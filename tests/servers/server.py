"""A real database server that belongs to the tests, and the databases in it."""

from __future__ import annotations

import abc
import contextlib
import itertools
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, ClassVar, Self

HOST = "127.0.0.1"
START_MAX_S = 120
ACCOUNT = "nobody" if os.getuid() == 0 else None  # the servers refuse to run as root


class Process(abc.ABC):
    """The process of a server, and the faults that a test can cause in it."""

    _process: subprocess.Popen[bytes]
    _is_paused = False

    @property
    def pid(self) -> int:
        """The id of its main process."""
        return self._process.pid

    @property
    def is_running(self) -> bool:
        """Whether it is neither killed nor paused."""
        return self._process.poll() is None and not self._is_paused

    @abc.abstractmethod
    def start(self) -> None:
        """Start the server."""

    def kill(self) -> None:
        """Kill all processes of the server. Its data stays."""
        pids = self._signal(signal.SIGKILL)
        self._process.wait()
        self._is_paused = False
        while any(map(_is_alive, pids)):  # they would keep a new server from starting
            time.sleep(0.01)

    def restart(self) -> None:
        """Kill the server, and let it recover."""
        self.kill()
        self.start()

    def pause(self) -> None:
        """Stop all processes of the server. Its connections stay open."""
        self._signal(signal.SIGSTOP)
        self._is_paused = True

    def resume(self) -> None:
        """Let a paused server continue."""
        self._signal(signal.SIGCONT)
        self._is_paused = False

    def _signal(self, number: signal.Signals) -> list[int]:
        """Send a signal to all processes of the server, and return their ids."""
        if self._process.poll() is not None:
            return []
        main = self._process.pid
        os.kill(main, signal.SIGSTOP)  # so that it forks no more
        children = Path(f"/proc/{main}/task/{main}/children").read_text().split()
        pids = [*map(int, children), main]
        for pid in pids:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)
        return pids


class Server(Process):
    """A server on a free port, with its data in a temporary folder. It runs in a `with` block.

    The fixtures `postgres` and `mariadb` share one server among the tests of a pytest worker. A
    test that needs other settings, or that kills or pauses the server, starts its own:

        with Postgres(max_prepared_transactions=0) as server:
            database = server.create_database()
            server.restart()
            database.sql("SELECT 1")
    """

    scheme: ClassVar[str]
    """The name of the dialect in a URL of SQLAlchemy."""
    user: ClassVar[str]
    defaults: ClassVar[dict[str, object]]

    def __init__(self, **settings: object) -> None:
        self.settings = {**self.defaults, **settings}
        self.port = free_port()
        self._numbers = itertools.count(1)

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as stack:
            self.directory = Path(tempfile.mkdtemp(prefix=f"quorate-{self.scheme}-"))
            stack.callback(shutil.rmtree, self.directory)
            if ACCOUNT:
                shutil.chown(self.directory, ACCOUNT)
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
        deadline = time.monotonic() + START_MAX_S
        log = self.directory / "log"
        with log.open("a") as output:
            self._process = self._spawn(self._command(), stdout=output, stderr=output)
        while not self._is_ready():
            if self._process.poll() is not None or time.monotonic() > deadline:
                self.kill()
                raise RuntimeError(f"{self.scheme} did not start:\n{log.read_text()}")
            time.sleep(0.05)

    @abc.abstractmethod
    def connect(self, database: str | None, **options: Any) -> Any:
        """Open a blocking DB-API connection, to a database or only to the server."""

    @abc.abstractmethod
    def _initialize(self) -> None:
        """Prepare `directory` for the first start."""

    @abc.abstractmethod
    def _command(self) -> list[str]: ...

    @abc.abstractmethod
    def _is_ready(self) -> bool: ...

    def _stop(self) -> None:
        self.kill()

    def _run(self, command: list[str]) -> None:
        process = self._spawn(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        output, _ = process.communicate()
        assert process.returncode == 0, output.decode()

    def _spawn(self, command: list[str], **options: Any) -> subprocess.Popen[bytes]:
        return subprocess.Popen(
            command, user=ACCOUNT, cwd=self.directory, stdin=subprocess.DEVNULL, **options
        )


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


def free_port() -> int:
    """A port that the system chooses, so that test runs side by side get different ones."""
    with socket.create_server((HOST, 0)) as probe:
        return int(probe.getsockname()[1])


def _is_alive(pid: int) -> bool:
    try:
        status = Path(f"/proc/{pid}/status").read_text()
    except (FileNotFoundError, ProcessLookupError):
        return False
    return "(zombie)" not in status
