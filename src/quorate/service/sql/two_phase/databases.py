"""The coordinator's view of its databases: their ids, prepared branches and receipts."""

from __future__ import annotations

import contextlib
import logging
import secrets
import threading
from collections.abc import Callable, Iterator, Mapping
from concurrent import futures
from typing import TypeVar

from quorate.service.sql.connection import Row
from quorate.service.sql.two_phase import requirements
from quorate.service.sql.two_phase.dialects import TwoPhaseDialect, dialect_of, error_code
from quorate.service.sql.two_phase.errors import Aborted, DatabaseUnsuitable
from quorate.service.sql.two_phase.ids import TransactionId, is_key_id
from quorate.service.sql.two_phase.links import Link
from quorate.service.sql.two_phase.requirements import Problem
from quorate.service.sql.two_phase.sources import NETWORK_TIMEOUT_S, Source, connector

log = logging.getLogger("quorate")
T = TypeVar("T")

TABLES = {
    # The id has its own table: reading that of the receipts would make SERIALIZABLE branches
    # conflict.
    "quorate_database": "one INT PRIMARY KEY, id VARCHAR(32) NOT NULL",
    "quorate_receipts": "lane VARCHAR(48) PRIMARY KEY, number BIGINT NOT NULL",
    "quorate_keys": "id VARCHAR(48) PRIMARY KEY, created BIGINT NOT NULL",
}
NOT_INSTALLED = "lacks the coordinator's tables: call install() once"


class Database:
    """A database, and one connection to it that any thread may use.

    Attributes:
        name: Its name in the coordinator's `databases`.
        id: The random id that `install` has given it; "" until it has been read.
        problems: The reasons why it cannot take part, as of the last `inspect`.
    """

    def __init__(self, name: str, source: Source) -> None:
        self.name = name
        self.id = ""
        self.problems: list[Problem] = []
        self._connect = connector(source)
        self._dialect: TwoPhaseDialect | None = None
        self._lock = threading.RLock()

    def install(self) -> None:
        """Create the tables. Raises DatabaseUnsuitable if the database cannot take part."""
        with self._connection() as dialect:
            self.problems = dialect.problems()
            self.require_suitable()
            create_tables(dialect)
        self.inspect()

    def inspect(self) -> None:
        """Read the id and the settings."""
        with self._connection() as dialect:
            self.problems = dialect.problems()
            try:
                [(self.id,)] = dialect.link.run("SELECT id FROM quorate_database")
            except Exception as error:
                if error_code(error) == dialect.missing_table:
                    raise DatabaseUnsuitable(f"{self.name} {NOT_INSTALLED}") from error
                raise

    def require_suitable(self) -> None:
        """Raise DatabaseUnsuitable if there are problems."""
        if self.problems:
            raise DatabaseUnsuitable(
                f"{self.name} cannot take part: {'; '.join(map(str, self.problems))}"
            )

    def prepared(self) -> dict[str, tuple[TransactionId, float | None]]:
        """Quorate's prepared branches by name, with transaction and age. Others are left out."""
        with self._connection() as dialect:
            ages = dialect.prepared()
        return {name: (id, age) for name, age in ages.items() if (id := TransactionId.parse(name))}

    def has_commit_marker(self, id: TransactionId) -> bool:
        """Whether the database has committed its branch of a transaction, or a later one."""
        where = f"lane = '{id.counter_name}' AND number >= {id.number}"
        return bool(self._run(f"SELECT 1 FROM quorate_receipts WHERE {where}"))

    def has_key(self, key_id: str) -> bool:
        """Whether the database has committed a transaction with an idempotency key."""
        return bool(self._run(f"SELECT 1 FROM quorate_keys WHERE id = '{key_id}'"))

    def take_over(self, commits: Mapping[str, bool]) -> None:
        """Try to commit or roll back branches. Only a receipt shows that a commit has succeeded."""
        with self._connection() as dialect:
            for name in dialect.detach(commits):
                try:
                    dialect.finish(name, commit=commits[name])
                except Exception as error:  # as when another process has been faster
                    log.info("could not finish %s in %s: %s", name, self.name, error)

    def delete_commit_marker(self, id: TransactionId) -> None:
        """Delete the receipt of a lane that has been forgotten."""
        with self._connection() as dialect:
            delete = f"DELETE FROM quorate_receipts WHERE lane = '{id.counter_name}'"
            dialect.link.run(dialect.with_short_lock_timeout(delete))

    def delete_old_keys(self, age_s: float) -> bool:
        """Delete some idempotency keys that are older than this. Returns whether there were any."""
        with self._connection() as dialect:
            old = f"created < {dialect.now} - {age_s:.0f}"
            rows = dialect.link.run(f"SELECT id FROM quorate_keys WHERE {old} LIMIT 1000")
            ids = ", ".join(f"'{id}'" for (id,) in rows if is_key_id(id))
            if ids:
                delete = f"DELETE FROM quorate_keys WHERE id IN ({ids}) AND {old}"
                dialect.link.run(dialect.with_short_lock_timeout(delete))
            return bool(ids)

    def close(self) -> None:
        """Close the connection, unless a statement hangs on it."""
        if self._lock.acquire(timeout=1):
            self._disconnect()
            self._lock.release()

    def _run(self, query: str) -> list[Row]:
        with self._connection() as dialect:
            return dialect.link.run(query)

    @contextlib.contextmanager
    def _connection(self) -> Iterator[TwoPhaseDialect]:
        if not self._lock.acquire(timeout=NETWORK_TIMEOUT_S):
            raise TimeoutError(f"{self.name} does not answer")
        try:
            if self._dialect is None:
                self._dialect = _open(self._connect)
            yield self._dialect
        except BaseException:
            self._disconnect()
            raise
        finally:
            self._lock.release()

    def _disconnect(self) -> None:
        dialect, self._dialect = self._dialect, None
        if dialect is not None:
            with contextlib.suppress(Exception):
                dialect.link.discard()


class Databases:
    """The databases of a coordinator. They are asked concurrently, because one may hang."""

    def __init__(self, sources: Mapping[str, Source]) -> None:
        self._all = [Database(name, source) for name, source in sources.items()]

    def __iter__(self) -> Iterator[Database]:
        return iter(self._all)

    def install(self) -> None:
        """Create the tables in each. Raises DatabaseUnsuitable if one cannot take part."""
        names: dict[str, str] = {}
        for database in self:
            database.install()
            other = names.setdefault(database.id, database.name)
            if other != database.name:
                raise DatabaseUnsuitable(
                    f"{other} and {database.name} are one database, or copies of one: name it "
                    "once; or, in a copy, empty the tables quorate_database and quorate_receipts"
                )

    def known(self, id: str) -> Database | None:
        """The database with this id, if it is known to be fit. This does not block."""
        return next((each for each in self if each.id == id and not each.problems), None)

    def find(self, id: str) -> Database:
        """The database with this id. Raises Aborted unless it can take part."""
        inspections = {in_background(each.inspect): each for each in self}
        silent = {each.name for each in self}
        with contextlib.suppress(TimeoutError):
            for inspection in futures.as_completed(inspections, NETWORK_TIMEOUT_S):
                database = inspections[inspection]
                if database.id == id:
                    database.require_suitable()
                    return database
                if isinstance(inspection.exception(), DatabaseUnsuitable | None):
                    silent.discard(database.name)
        if silent:
            raise Aborted(f"nothing was committed: cannot reach {', '.join(sorted(silent))}")
        raise DatabaseUnsuitable(
            "an enlisted database is not among the coordinator's `databases`, so nobody would "
            "recover it: add it there"
        )

    def any_confirms(self, question: Callable[[Database], bool], timeout_s: float) -> bool:
        """Whether some database answers yes in time."""
        answers = [in_background(question, each) for each in self]
        with contextlib.suppress(TimeoutError):
            for answer in futures.as_completed(answers, timeout_s):
                if not answer.exception() and answer.result():
                    return True
        return False


def create_tables(dialect: TwoPhaseDialect) -> None:
    """Create the tables that a database lacks, and give it an id unless it has one."""
    run = dialect.link.run
    for name, columns in TABLES.items():
        run(f"CREATE TABLE IF NOT EXISTS {name} ({columns}){dialect.table_options}")
    if not run("SELECT 1 FROM quorate_database"):
        run(f"INSERT INTO quorate_database (one, id) VALUES (1, '{secrets.token_hex(8)}')")


def in_background(function: Callable[..., T], *arguments: object) -> futures.Future[T]:
    """Call a function in a thread that does not keep the program alive, unlike an executor's."""
    future: futures.Future[T] = futures.Future()

    def run() -> None:
        try:
            future.set_result(function(*arguments))
        except Exception as error:
            future.set_exception(error)

    threading.Thread(target=run, name="quorate database", daemon=True).start()
    return future


def check_database(source: Source) -> list[Problem]:
    """Find the reasons why a database cannot take part in atomic commit. This changes nothing.

    Args:
        source: A URL, an engine of SQLAlchemy, or a function that returns a new connection.

    Returns:
        The problems; none if the database is fit. If it cannot be reached, the driver's error is
        raised.
    """
    try:
        dialect = _open(connector(source))
    except DatabaseUnsuitable as refusal:
        if refusal.args == (str(requirements.SQLITE),):
            return [requirements.SQLITE]
        raise
    try:
        return dialect.problems()
    finally:
        dialect.link.discard()


def _open(connect: Callable[[], object]) -> TwoPhaseDialect:
    link = Link(connect())
    try:
        dialect = dialect_of(link)
        dialect.configure_for_recovery()
    except BaseException:
        link.discard()
        raise
    return dialect
