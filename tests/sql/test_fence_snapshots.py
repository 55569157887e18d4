"""A transaction that has passed a fence sees all that earlier writers have committed behind it."""

import contextlib
import sqlite3
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from unittest import mock

import psycopg
import pytest

from quorate import Fenced, create_fence, fence
from quorate.sql import former_holders
from quorate.sql.connection import adapt, resolve
from quorate.sql.drivers import error_code
from quorate.testing import shard_run, singleton_run
from support.client.helpers import Held
from support.servers.drivers import DRIVERS
from support.servers.mariadb import imitate_mysql, rewrite_statements
from support.servers.marks import MARKS, driver_cases
from support.waiting import HANG_S, wait_until

LEVELS = "READ UNCOMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"
SERVERS = {
    "postgres": "postgres",
    "mariadb": "mariadb",
    "mariadb-strict": "mariadb",  # with innodb_snapshot_isolation, the default since 11.6
    "mariadb-as-mysql": "mariadb",
    "mysql": "mysql",
}
SUCCESSIONS = {
    "writers": lambda name: (writer(5, name), writer(7, name)),
    "writer, reader": lambda name: (writer(5, name), reader(7, name)),
    "owners of a shard": lambda name: [shard_run(name, shard=0, shards=3) for _ in range(2)],
    "singleton, shard": lambda name: (singleton_run(name), shard_run(name, shard=0, shards=4)),
}

writer = partial(Held, lineage=1)
reader = partial(Held, lineage=1, shared=True)


def servers(*names):
    cases = [pytest.param(name, marks=MARKS[SERVERS[name]]) for name in names or SERVERS]
    return pytest.mark.parametrize("server", cases)


class Shop:
    """A database with a counter, which the lock protects, and a table that it does not."""

    def __init__(self, server, database, stack):
        self.server, self.database, self._stack = server, database, stack
        database.sql(
            "CREATE TABLE users AS SELECT 0 AS visits", "CREATE TABLE counter AS SELECT 0 AS n"
        )
        with database.connect() as connection:
            create_fence(connection)

    def connect(self, level="REPEATABLE READ"):
        connection = self.database.connect()
        self._stack.callback(connection.close)
        if self.server == "postgres":
            connection.isolation_level = psycopg.IsolationLevel[level.replace(" ", "_")]
            return connection
        connection.query(f"SET SESSION TRANSACTION ISOLATION LEVEL {level}")
        if self.server != "mysql":
            connection.query(f"SET innodb_snapshot_isolation = {self.server == 'mariadb-strict'}")
        return imitate_mysql(connection) if self.server == "mariadb-as-mysql" else connection

    def increment(self, lock):
        """Return a connection with a fenced increment that is not yet committed."""
        connection = self.connect()
        fence(connection, lock)
        query(connection, "UPDATE counter SET n = n + 1")
        return connection


@pytest.fixture
def shop(server, request):
    with contextlib.ExitStack() as stack:
        yield Shop(server, request.getfixturevalue(SERVERS[server]), stack)


def query(connection, statement):
    return adapt(connection).execute_raw(statement)


def assert_is_explained(error):
    """The error must be one on which programs retry, and must give the remedy."""
    assert error_code(error) in ("40001", 1213, 1020)
    assert "fence()" in "".join([str(error), *getattr(error, "__notes__", ())])


@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize("succession", SUCCESSIONS)
@servers()
def test_a_transaction_that_has_read_first_sees_the_former_holders_commit_or_fails(
    shop, succession, level
):
    """The former holder commits twice, so the old snapshot already shows its token.

    InnoDB's SERIALIZABLE takes locks instead of a snapshot, unless MariaDB is strict."""
    former, successor = SUCCESSIONS[succession](
        f"{shop.server}-{succession}-{level}".replace(" ", "")
    )
    shop.increment(former).commit()
    request = shop.connect(level)
    query(request, "SELECT * FROM users")
    shop.increment(former).commit()
    has_snapshot = level == "REPEATABLE READ" or (
        level == "SERIALIZABLE" and shop.server in ("postgres", "mariadb-strict")
    )
    if has_snapshot:
        with pytest.raises(Exception, match="fence") as caught:
            fence(request, successor)
        assert_is_explained(caught.value)
        request.rollback()
        query(request, "SELECT * FROM users")  # without contention, the retry may read first again
    fence(request, successor)
    assert query(request, "SELECT n FROM counter") == [(2,)]


@pytest.mark.parametrize("begin", ["SELECT 1", "BEGIN"])
@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize("successor", [writer(5), writer(7), reader(7)], ids=repr)
@servers("mariadb", "mariadb-strict", "mariadb-as-mysql", "mysql")
def test_a_transaction_that_calls_the_fence_first_waits_and_gets_no_error(
    shop, successor, level, begin, monkeypatch
):
    """It waits for a commit of its own holder, or for one that follows a release."""
    monkeypatch.setattr(former_holders, "GRACE_S", HANG_S)
    shop.increment(writer(5)).commit()
    late, request = shop.increment(writer(5)), shop.connect(level)
    query(request, begin)
    listed = f"SELECT info FROM information_schema.processlist WHERE id = {request.thread_id()}"
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(fence, request, successor)
        wait_until(lambda: ".id'" in str(shop.database.sql(listed)))  # the first row that it locks
        late.commit()
        waiting.result()
    assert query(request, "SELECT n FROM counter") == [(2,)]


@pytest.mark.parametrize(
    ("server", "begin", "fences"),
    [
        pytest.param("mariadb", "BEGIN", 3, marks=MARKS["mariadb"]),
        pytest.param("mariadb-strict", "BEGIN", 3, marks=MARKS["mariadb"]),
        pytest.param("mariadb-as-mysql", "SELECT 1", 2, marks=MARKS["mariadb"]),
        pytest.param("mysql", "SELECT 1", 2, marks=MARKS["mysql"]),
    ],
)
def test_a_fence_takes_no_snapshot_that_would_fail_the_next_one(shop, begin, fences):
    """A transaction takes nested locks. Each has had another holder since the fence before it."""
    request = shop.connect()
    query(request, begin)
    for number in range(fences):
        shop.increment(writer(5, f"account/{number}")).commit()
        fence(request, writer(7, f"account/{number}"))
    assert query(request, "SELECT n FROM counter") == [(fences,)]


@servers("mariadb", "mariadb-as-mysql", "mysql")
def test_the_error_rolls_back_like_the_deadlock_whose_code_it_has(shop):
    """A program that retries without a rollback of its own must not count the visit twice."""
    request = shop.connect()
    query(request, "SELECT * FROM users")
    query(request, "UPDATE users SET visits = visits + 1")
    shop.increment(writer(5)).commit()
    with pytest.raises(Exception, match="1213"):
        fence(request, writer(7))
    assert query(request, "SELECT visits FROM users") == [(0,)]


@servers("mariadb", "mariadb-as-mysql", "mysql")
def test_a_later_fence_fails_with_a_remedy_that_works(shop):
    """A transfer fences the payer first, and reads the payee. Another transfer then pays that one.

    MySQL would answer a message of over 128 characters with another error."""

    def transfer(level, token):
        request = shop.connect(level)
        fence(request, writer(token, "payer"))
        query(request, "SELECT * FROM users")
        shop.increment(writer(token, "payee")).commit()
        fence(request, writer(token + 1, "payee"))
        return query(request, "SELECT n FROM counter")

    with pytest.raises(Exception, match=r"1213.*READ COMMITTED"):
        transfer("REPEATABLE READ", 5)
    assert transfer("READ COMMITTED", 7) == [(2,)]


@servers("mariadb", "mariadb-as-mysql", "mysql")
def test_a_branch_of_an_atomic_commit_gets_the_same_error(shop):
    request = shop.connect()
    query(request, "XA START 'old snapshot'")
    query(request, "SELECT * FROM users")
    shop.increment(writer(5)).commit()
    with pytest.raises(Exception, match="1213"):
        fence(request, writer(7))


@servers("mariadb", "mariadb-strict")
def test_a_fence_restores_the_sessions_snapshot_isolation(shop):
    request, setting = shop.connect(), "SELECT @@innodb_snapshot_isolation"
    before = query(request, setting)
    fence(request, writer(7))
    assert query(request, setting) == before
    with pytest.raises(Fenced):
        fence(request, writer(5))
    assert query(request, setting) == before


@pytest.mark.parametrize("level", ["REPEATABLE READ", "SERIALIZABLE"])
@pytest.mark.parametrize("has_read_before", [False, True])
@servers("postgres")
def test_a_former_writer_does_not_overlook_a_reader_that_its_snapshot_lacks(
    shop, level, has_read_before
):
    """The reader inserts its row, or updates the one that its session has left earlier."""
    successor, paused = shop.connect("READ COMMITTED"), shop.connect(level)
    if has_read_before:
        fence(successor, reader(3))
        successor.commit()
    shop.increment(writer(5)).commit()
    query(paused, "SELECT * FROM users")
    fence(successor, reader(7))
    successor.commit()
    with pytest.raises(psycopg.errors.SerializationFailure) as caught:
        fence(paused, writer(5, held=False))
    assert_is_explained(caught.value)
    paused.rollback()
    with pytest.raises(Fenced):
        fence(paused, writer(5, held=False))


@servers("postgres")
def test_a_former_writer_without_a_successor_passes_and_leaves_no_rows(shop):
    shop.increment(reader(3)).commit()
    rows = shop.database.sql("SELECT count(*) FROM quorate_fence")
    shop.increment(writer(5, held=False)).commit()
    assert shop.database.sql("SELECT count(*) FROM quorate_fence") == rows
    assert shop.database.sql("SELECT n FROM counter") == [(2,)]


@pytest.mark.parametrize(
    ("first", "second"), [(writer(5), writer(7)), (writer(9), reader(7))], ids=["former", "newer"]
)
@servers("postgres")
def test_a_wait_for_a_writer_that_rolls_back_is_no_serialization_failure(
    shop, first, second, monkeypatch
):
    """The snapshot lacks nothing. After a commit, the server would notice the changed token."""
    monkeypatch.setattr(former_holders, "GRACE_S", HANG_S)
    late, request = shop.increment(first), shop.connect()
    is_waiting = (
        f"SELECT 1 FROM pg_stat_activity WHERE pid = {request.info.backend_pid} "
        "AND wait_event IN ('PgSleep', 'advisory')"
    )
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(fence, request, second)
        wait_until(lambda: shop.database.sql(is_waiting))
        late.rollback()
        waiting.result()


@servers("postgres")
def test_the_search_for_an_unseen_reader_leaves_no_savepoint(shop):
    with pytest.raises(psycopg.errors.InvalidSavepointSpecification):
        query(shop.increment(writer(5, held=False)), "RELEASE SAVEPOINT quorate_readers")


@pytest.mark.parametrize(("level", "held"), [("REPEATABLE READ", True), ("READ COMMITTED", False)])
@servers("postgres")
def test_only_a_former_writer_with_one_snapshot_searches_for_an_unseen_reader(shop, level, held):
    """The search inserts 1,000 rows."""
    with mock.patch("quorate.sql.fence._require_no_unseen_reader") as search:
        fence(shop.connect(level), writer(5, held=held))
    assert not search.called


@servers("mariadb")
def test_a_deadlock_during_the_check_of_the_snapshot_fails_the_fence(shop):
    """The server has rolled the transaction back, so the fence's rows are no longer locked."""
    deadlock = "SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213, MESSAGE_TEXT = 'a deadlock'"
    request = rewrite_statements(shop.connect(), lambda it: deadlock if "STATEMENT" in it else it)
    query(request, "BEGIN")
    with pytest.raises(Exception, match="a deadlock"):
        fence(request, writer(7))


@servers("mariadb")
def test_a_mariadb_without_snapshot_isolation_is_checked_like_mysql(shop):
    request = rewrite_statements(shop.connect(), lambda it: it.replace("_isolation", "_unknown"))
    query(request, "SELECT * FROM users")
    shop.increment(writer(5)).commit()
    with pytest.raises(Exception, match="1213"):
        fence(request, writer(7))


@servers("mariadb", "mariadb-as-mysql", "mysql")
def test_readers_that_have_read_first_pass_side_by_side(shop):
    """No writer has ever counted, and each reader adds a row next to where the count belongs.

    For that, each row must sort before the earlier ones. It is named after its session."""
    requests = [shop.connect() for _ in range(4)]
    requests.sort(key=lambda it: str(it.thread_id() % 1000), reverse=True)
    for request, has_committed in zip(requests, [True, False, False, False], strict=True):
        query(request, "SET innodb_lock_wait_timeout = 1")
        query(request, "SELECT * FROM users")
        fence(request, reader(7))
        if has_committed:
            request.commit()
    assert query(request, "SELECT n FROM counter") == [(0,)]


@pytest.mark.parametrize("name", driver_cases(it for it in DRIVERS if "mysql" in it))
def test_no_driver_hides_that_its_transaction_has_begun(name, request):
    """Django chooses READ COMMITTED by default, and then has no old snapshot."""

    async def read_first(connection):
        await adapt(connection).fetch("SELECT * FROM users")
        shop.increment(writer(5)).commit()
        await resolve(fence(connection, writer(7)))
        return await adapt(connection).fetch("SELECT n FROM counter")

    kind = DRIVERS[name].database
    with contextlib.ExitStack() as stack:
        shop = Shop(kind, request.getfixturevalue(kind), stack)
        if "django" in name:
            assert DRIVERS[name].run(shop.database.url(), read_first) == [(1,)]
        else:
            with pytest.raises(Exception, match="1213"):
                DRIVERS[name].run(shop.database.url(), read_first)


@pytest.mark.parametrize("level", ["READ COMMITTED", "REPEATABLE READ"])
@servers("postgres", "mariadb", "mysql")
def test_a_django_view_with_atomic_requests_loses_no_update(shop, level):
    """The view loads its user, and fences in an inner block, which is only a savepoint."""
    from django.core.handlers.base import BaseHandler
    from django.db import OperationalError, transaction

    def view(contended):
        with connection.cursor() as cursor:
            cursor.execute("SELECT * FROM users")
            if contended:
                shop.increment(writer(5)).commit()
            with transaction.atomic():
                fence(connection, writer(7))
                cursor.execute("SELECT n FROM counter")
                cursor.execute("UPDATE counter SET n = %s", [cursor.fetchone()[0] + 1])

    is_postgres = shop.server == "postgres"
    driver = DRIVERS["django-psycopg" if is_postgres else "django-pymysql-mysql"]
    with driver.connect(shop.database.url().replace("mariadb:", "mysql:"), False) as connection:
        scope = "SESSION CHARACTERISTICS AS" if is_postgres else "SESSION"
        connection.cursor().execute(f"SET {scope} TRANSACTION ISOLATION LEVEL {level}")
        with pytest.MonkeyPatch.context() as patch:
            patch.setitem(connection.settings_dict, "ATOMIC_REQUESTS", True)
            patch.setattr("django.db.connections.settings", {"default": connection.settings_dict})
            handle = BaseHandler().make_view_atomic(view)
        if level == "REPEATABLE READ":
            with pytest.raises(OperationalError) as caught:
                handle(contended=True)
            assert_is_explained(caught.value)
        handle(contended=level == "READ COMMITTED")
    assert shop.database.sql("SELECT n FROM counter") == [(2,)]


def test_sqlite_with_a_write_ahead_log_explains_its_own_error(tmp_path):
    with (
        contextlib.closing(sqlite3.connect(tmp_path / "shop.db")) as former,
        contextlib.closing(sqlite3.connect(tmp_path / "shop.db")) as request,
    ):
        former.execute("PRAGMA journal_mode = WAL")
        create_fence(former)
        request.execute("BEGIN")
        request.execute("SELECT * FROM quorate_fence").fetchall()
        with former:
            fence(former, writer(5))
        with pytest.raises(sqlite3.OperationalError, match=r"fence\(\)"):
            fence(request, writer(7))


@pytest.mark.parametrize(
    ("server", "expected"),
    [
        pytest.param("postgres", [4, 6, 7], marks=MARKS["postgres"]),
        pytest.param("mariadb", [11, 10, 15], marks=MARKS["mariadb"]),
        pytest.param("mysql", [11, 10, 15], marks=MARKS["mysql"]),
    ],
)
def test_the_statements_of_a_writer_a_reader_and_a_shard(shop, expected):
    """Each is a round trip. The first transaction of a lock also creates rows, and is left out."""
    counts = []
    for lock in writer(5), reader(7), shard_run("job", shard=0, shards=2):
        shop.increment(lock).commit()
        connection, sent = shop.connect(), []
        cursor = connection.cursor
        connection.cursor = lambda cursor=cursor, sent=sent: sent.append(1) or cursor()
        fence(connection, lock)
        counts.append(len(sent))
        connection.commit()
    assert counts == expected
