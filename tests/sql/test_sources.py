"""A coordinator and a relay accept the same kinds of database, and reject the same mistakes."""

import sqlite3
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
import sqlalchemy
from django.db.utils import ConnectionHandler

from quorate import Client
from quorate.errors import InvalidType, InvalidValue
from quorate.sql import Coordinator, Outbox
from quorate.sql.sources import connector
from quorate.sql.two_phase.databases import Database
from support.servers.postgres import role_url


def test_a_connection_is_not_a_source_although_it_is_callable(tmp_path: Path) -> None:
    with Client(str(tmp_path)) as client, closing(sqlite3.connect(":memory:")) as connection:
        with pytest.raises(InvalidType, match="Connection"):
            Coordinator(client, {"orders": connection})
        with pytest.raises(InvalidType, match="Connection"):
            Outbox("orders").relay(client, connection)


@pytest.mark.parametrize("source", ["oracle://me:hunter2@host/orders", "me:hunter2@host/orders"])
def test_a_bad_url_is_rejected_without_quoting_its_password(source: str, tmp_path: Path) -> None:
    with Client(str(tmp_path)) as client, pytest.raises(InvalidValue) as raised:
        Coordinator(client, {"orders": source})
    assert "hunter2" not in str(raised.value)


def test_recovery_and_a_relay_can_connect_while_the_pool_is_exhausted(tmp_path: Path) -> None:
    url = f"sqlite:///{tmp_path / 'shop.db'}"
    engine = sqlalchemy.create_engine(url, pool_size=1, max_overflow=0, pool_timeout=0)
    with engine.connect():
        with closing(connector(engine)()) as connection:
            assert isinstance(connection, sqlite3.Connection)
        with connector(engine, wrapped=True)() as wrapped:
            assert wrapped.exec_driver_sql("SELECT 1").scalar() == 1
            wrapped.invalidate()
    engine.dispose()


@pytest.mark.external
def test_the_url_of_a_store_is_a_source_and_keeps_its_timeout(postgres_server: Any) -> None:
    url = role_url(postgres_server.create_role_database()) + "?store=billing&connect_timeout=60"
    with connector(url)() as connection:
        assert connection.info.get_parameters()["connect_timeout"] == "60"


@pytest.mark.external
def test_coordinators_that_start_together_install_one_set_of_tables(postgres: Any) -> None:
    def install(database: Database) -> str:
        with closing(database):
            database.install()
        return database.id

    databases = [Database("orders", postgres.connect) for _ in range(8)]
    for database in databases:
        database.prepared()  # this connects, so that all begin at the same moment
    with ThreadPoolExecutor(len(databases)) as pool:
        assert len(set(pool.map(install, databases))) == 1


def test_a_mistyped_django_alias_lists_the_aliases(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("django.db.connections", ConnectionHandler({"default": {}}))
    with pytest.raises(InvalidValue, match="'default'"):
        connector("defualt", wrapped=True)()


def test_a_relay_bypasses_the_pool_of_django(monkeypatch: pytest.MonkeyPatch) -> None:
    database = mock.Mock(settings_dict={"OPTIONS": {"pool": True, "sslmode": "require"}})
    connections = ConnectionHandler({"default": {}})
    monkeypatch.setattr(connections, "create_connection", lambda _: database)
    monkeypatch.setattr("django.db.connections", connections)
    assert connector("default", wrapped=True)().settings_dict == {"OPTIONS": {"sslmode": "require"}}
