"""Creates the tables for stores in PostgreSQL. They stay empty unless a client uses them."""

from typing import Any

from django.db import migrations

from quorate.service.client.postgres.schema import DROP_SQL, SCHEMA_SQL


def _create(_: Any, editor: Any) -> None:
    if editor.connection.vendor == "postgresql":
        editor.execute(SCHEMA_SQL, params=None)


def _drop(_: Any, editor: Any) -> None:
    if editor.connection.vendor == "postgresql":
        editor.execute(DROP_SQL, params=None)


class Migration(migrations.Migration):
    """The tables have no models, so that `flush` and `loaddata` cannot change a store.

    They are created whatever the setting `QUORATE` says, because it may name the database later.
    """

    dependencies = (("quorate", "0005_scheduled_messages"),)
    operations = (migrations.RunPython(_create, _drop),)
