"""Fixtures for the tests of atomic commit."""

import contextlib
from collections.abc import Iterator

import pytest

import quorate
import quorate.sql
from support.servers.marks import database_cases
from support.servers.server import Database, Server
from support.sql.two_phase.accounts import Accounts
from support.waiting import HANG_S


@pytest.fixture(scope="package")
def store(tmp_path_factory: pytest.TempPathFactory) -> Iterator[quorate.LocalCluster]:
    with quorate.LocalCluster(tmp_path_factory.mktemp("store"), nodes=1, port=0) as cluster:
        yield cluster


@pytest.fixture(scope="package", params=database_cases(["mariadb", "mysql"]))
def databases(postgres_server: Server, request: pytest.FixtureRequest) -> tuple[Database, Database]:
    """The tests share them, because a new database costs more than most of these tests."""
    server = request.getfixturevalue(f"{request.param}_server")
    return postgres_server.create_database(), server.create_database()


@pytest.fixture
def accounts(
    databases: tuple[Database, Database], store: quorate.LocalCluster
) -> Iterator[Accounts]:
    """Every test must leave nothing prepared."""
    postgres, mariadb = databases
    with contextlib.ExitStack() as stack:
        client = stack.enter_context(quorate.Client(store.endpoints, timeout=HANG_S))
        client.delete_range(prefix="quorate/")
        accounts = Accounts(postgres, mariadb, client, stack)
        yield accounts
    left = accounts.prepared()
    for name in left:  # the next test shares the server
        with contextlib.suppress(Exception):
            mariadb.sql(f"XA ROLLBACK '{name}'")
        with contextlib.suppress(Exception):
            postgres.sql(f"ROLLBACK PREPARED '{name}'")
    assert left == []


@pytest.fixture
def coordinator(accounts: Accounts) -> quorate.sql.Coordinator:
    return accounts.coordinator()
