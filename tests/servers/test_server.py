"""The database servers of the tests take settings, and can be paused, killed and restarted."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor, wait

import psycopg
import pymysql
import pytest

from servers.mariadb import MariaDB
from servers.postgres import Postgres
from servers.server import Server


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
