"""Creates the tables that `quorate.sql.Coordinator` needs, if the database is supported."""

import contextlib
from typing import Any

from django.db import migrations

from quorate.service.sql.two_phase.databases import TABLES, create_tables
from quorate.service.sql.two_phase.dialects import dialect_of
from quorate.service.sql.two_phase.errors import DatabaseUnsuitable


def _create(_: Any, editor: Any) -> None:
    editor.connection.ensure_connection()
    with contextlib.suppress(DatabaseUnsuitable):  # SQLite, for example
        create_tables(dialect_of(editor.connection))


def _drop(_: Any, editor: Any) -> None:
    for table in TABLES:
        editor.execute(f"DROP TABLE IF EXISTS {table}")


class Migration(migrations.Migration):
    """The tables have no models: programs without Django use the same ones."""

    dependencies = (("quorate", "0002_outbox"),)
    operations = (migrations.RunPython(_create, _drop, atomic=False),)
