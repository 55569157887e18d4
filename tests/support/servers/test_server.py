"""The database servers of the tests take settings, and can be paused, killed and restarted."""

from concurrent.futures import ThreadPoolExecutor, wait

import psycopg
import pymysql
import pytest

from support.servers.mariadb import MariaDB
from support.servers.pgbouncer import PgBouncer
from support.servers.postgres import Postgres, Standby, dump, restore, role_url
from support.servers.server import Database, Server


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("kind", "query"), [(Postgres, "SHOW max_connections"), (MariaDB, "SELECT @@max_connections")]
)
def test_a_server_keeps_its_data_through_faults(kind: type[Server], query: str) -> None:
    with ThreadPoolExecutor() as pool, kind(max_connections=37) as server:
        database = server.create_database()
        assert int(database.sql(query)[0][0]) == 37
        database.sql("CREATE TABLE numbers (n INT)")

        server.pause()
        insert = pool.submit(database.sql, "INSERT INTO numbers VALUES (1)")
        assert not wait([insert], timeout=0.5).done
        server.resume()
        insert.result()

        server.kill()
        with pytest.raises((psycopg.OperationalError, pymysql.OperationalError)):
            database.connect()
        server.restart()
        assert database.sql("SELECT n FROM numbers") == [(1,)]
    assert not server.directory.exists()


@pytest.mark.nightly
def test_the_pooler_shares_sessions_among_the_clients_of_an_unprivileged_role() -> None:
    with Postgres() as server, PgBouncer(server, default_pool_size=1) as pooler:
        url = role_url(server.create_role_database(), pooler.port)
        query = "SELECT pg_backend_pid(), current_setting('is_superuser')"
        with (
            psycopg.connect(url, autocommit=True) as first,
            psycopg.connect(url, autocommit=True) as second,
        ):
            session, is_superuser = first.execute(query).fetchone()
            assert second.execute(query).fetchone() == (session, is_superuser) == (session, "off")


@pytest.mark.nightly
def test_a_standby_that_was_cut_off_lacks_later_rows_and_so_does_a_dump() -> None:
    with Postgres() as primary:
        database = primary.create_role_database()
        with Standby(primary) as standby:
            database.sql("CREATE TABLE numbers AS SELECT 1 AS n")
            file = dump(database)
            standby.catch_up()
            standby.cut_off()
            database.sql("INSERT INTO numbers VALUES (2)")
            restore(file, database)
            assert database.sql("SELECT n FROM numbers") == [(1,)]
            primary.kill()
            standby.promote()
            promoted = Database(standby, database.name)
            query = "SELECT n FROM numbers ORDER BY n"
            assert promoted.sql("INSERT INTO numbers VALUES (3)", query) == [(1,), (3,)]
