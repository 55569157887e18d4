"""Alembic leaves Quorate's tables alone, with the env.py that `alembic init` writes."""

import contextlib
import sqlite3
import subprocess
import sys
from importlib import metadata
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
import sqlalchemy

import quorate
import quorate.sql
from support.servers.marks import database_cases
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


@pytest.mark.slow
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
        for create in quorate.create_fence, quorate.sql.create_outbox, quorate.sql.create_inbox:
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


def test_the_entry_point_suits_each_version_of_alembic_that_has_plugins() -> None:
    """Version 1.18.0 iterates over it, and today's version requires a module."""
    [entry_point] = metadata.entry_points(group="alembic.plugins", module="quorate.contrib.alembic")
    plugin = entry_point.load()
    assert isinstance(plugin, ModuleType)
    assert list(plugin) == [plugin]
