"""Alembic leaves Quorate's tables alone, or Quorate refuses to create them."""

import contextlib
import sqlite3
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from importlib import metadata
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
import sqlalchemy

import quorate
import quorate.sql
from quorate.sql.connection import adapt, resolve
from support.servers.drivers import DRIVERS
from support.servers.marks import database_cases, driver_cases
from support.waiting import HANG_S

MODELS = """
import sqlalchemy as sa
target_metadata = sa.MetaData()
for name in "orders", "quorate_notes":
    sa.Table(name, target_metadata, sa.Column("id", sa.Integer, primary_key=True))
"""
MIGRATE = """
from alembic import command, config
settings = config.Config("alembic.ini")
command.revision(settings, autogenerate=True)
command.upgrade(settings, "head")
"""


def migrate(folder: Path, url: str) -> None:
    """Generate and apply a migration, in a process whose own code never mentions Quorate."""
    from alembic import command, config

    command.init(config.Config(folder / "alembic.ini"), str(folder / "migrations"))
    for name, old, new in (
        ("alembic.ini", "driver://user:pass@localhost/dbname", url),
        ("migrations/env.py", "target_metadata = None", MODELS),
    ):
        (folder / name).write_text((folder / name).read_text().replace(old, new))
    subprocess.run([sys.executable, "-c", MIGRATE], cwd=folder, check=True, timeout=HANG_S)


@pytest.mark.parametrize("kind", ["sqlite", *database_cases(["postgres", "mariadb"])])
def test_a_migration_changes_only_the_tables_of_the_application(
    kind: str, tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    """The application has dropped the model of `carts`, has added that of `orders`, and has kept
    `quorate_notes`, whose name only looks like one of Quorate's."""
    connection: Any
    if kind == "sqlite":
        url, connection = f"sqlite:///{tmp_path}/shop.db", sqlite3.connect(tmp_path / "shop.db")
    else:
        database = request.getfixturevalue(kind)
        url = database.url("psycopg" if kind == "postgres" else "pymysql")
        connection = database.connect()
        store = f"{database.url()}?schema=public" if kind == "postgres" else tmp_path / "store"
        with (
            quorate.Client(store, timeout=HANG_S) as client,
            quorate.sql.Coordinator(client, {"shop": database.connect}, recover=False) as it,
        ):
            it.install()
            if kind == "postgres":
                client.put("creates", "the store")
    with contextlib.closing(connection):
        for create in CREATORS:
            create(connection)
        for name in "carts", "quorate_notes":
            connection.cursor().execute(f"CREATE TABLE {name} (id INTEGER NOT NULL PRIMARY KEY)")
        connection.commit()
    engine = sqlalchemy.create_engine(url, poolclass=sqlalchemy.NullPool)
    before = set(sqlalchemy.inspect(engine).get_table_names())
    # The fence, the outbox and the inbox have 5 tables. Atomic commit and the store have 3 each.
    assert len(before) == 2 + {"sqlite": 5, "mariadb": 8, "postgres": 11}[kind]

    migrate(tmp_path, url)

    after = set(sqlalchemy.inspect(engine).get_table_names())
    assert (before - after, after - before) == ({"carts"}, {"orders", "alembic_version"})


CREATORS = quorate.create_fence, quorate.sql.create_outbox, quorate.sql.create_inbox
each_database = pytest.mark.parametrize(
    "name", driver_cases(["sqlite3", "Session-psycopg", "aiomysql", "pymysql-mysql"])
)


@pytest.fixture
def install(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str], None]:
    """Return a function that makes a version of Alembic appear to be the installed one."""

    def install(version: str) -> None:
        folder = tmp_path / version / f"alembic-{version}.dist-info"
        folder.mkdir(parents=True)
        (folder / "METADATA").write_text(f"Name: alembic\nVersion: {version}\n")
        monkeypatch.syspath_prepend(folder.parent)

    return install


async def create_all(connection: Any) -> None:
    for create in CREATORS:
        await resolve(create(connection))


async def create_version_table(connection: Any) -> None:
    await adapt(connection).execute("CREATE TABLE alembic_version (version_num VARCHAR(32))")


@each_database
def test_no_table_is_created_for_an_old_alembic_to_drop(
    name: str, install: Callable[[str], None], request: pytest.FixtureRequest
) -> None:
    """As a text, 1.9 would come after 1.18. Tables that exist by then are no reason to refuse."""
    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    run(create_version_table)
    install("1.9.4")
    for create in CREATORS:
        with pytest.raises(quorate.UsageError, match=r"1\.18.*1\.9\.4"):
            run(lambda connection, create=create: resolve(create(connection)))
    install("1.18.0")
    run(create_all)
    install("1.17.2")
    run(create_all)
    assert run(lambda connection: resolve(quorate.sql.record_once(connection, "a")))


@each_database
def test_an_old_alembic_does_not_matter_in_a_database_that_it_does_not_manage(
    name: str, install: Callable[[str], None], request: pytest.FixtureRequest
) -> None:
    """Another package, such as Airflow, may have brought Alembic along, and imported it."""
    import alembic.op  # noqa: F401

    run = partial(DRIVERS[name].run, DRIVERS[name].new_database(request))
    install("1.16.5")
    run(create_all)
    assert run(lambda connection: resolve(quorate.sql.record_once(connection, "a")))


@pytest.mark.parametrize("is_offline", [False, True])
def test_a_migration_of_an_old_alembic_creates_no_table(
    is_offline: bool, install: Callable[[str], None]
) -> None:
    """No table shows Alembic here: it has another name, or there is no server to ask."""
    from alembic import op
    from alembic.migration import MigrationContext
    from alembic.operations import Operations

    install("1.16.5")
    options = {"version_table": "revisions", "as_sql": is_offline}
    with (
        sqlalchemy.create_engine("sqlite://", poolclass=sqlalchemy.NullPool).connect() as db,
        Operations.context(MigrationContext.configure(db, opts=options)),
        pytest.raises(quorate.UsageError, match=r"1\.16\.5"),
    ):
        quorate.sql.create_outbox(op.get_bind())


@pytest.mark.parametrize("kind", database_cases(["postgres", "mariadb"]))
def test_a_coordinator_creates_no_table_for_an_old_alembic_to_drop(
    kind: str, install: Callable[[str], None], tmp_path: Path, request: pytest.FixtureRequest
) -> None:
    database = request.getfixturevalue(kind)
    database.sql("CREATE TABLE alembic_version (version_num VARCHAR(32))")
    with (
        quorate.Client(tmp_path / "store", timeout=HANG_S) as client,
        quorate.sql.Coordinator(client, {"shop": database.connect}, recover=False) as coordinator,
    ):
        install("1.16.5")
        with pytest.raises(quorate.UsageError, match=r"1\.16\.5"):
            coordinator.install()
        install("1.18.0")
        coordinator.install()
        install("1.17.2")
        coordinator.install()


def test_the_entry_point_suits_each_version_of_alembic_that_has_plugins() -> None:
    """Version 1.18.0 iterates over it, and today's version requires a module."""
    [entry_point] = metadata.entry_points(group="alembic.plugins", module="quorate.contrib.alembic")
    plugin = entry_point.load()
    assert isinstance(plugin, ModuleType)
    assert list(plugin) == [plugin]
