"""Creates the tables of the fence, the outbox, the inbox and atomic commit."""

import contextlib
from typing import Any

from django.db import migrations, models

from quorate.sql import fence
from quorate.sql.outbox.inbox import create_inbox
from quorate.sql.outbox.outbox import create_outbox
from quorate.sql.outbox.schema import INBOX, KEYS, MESSAGES, SCHEDULED
from quorate.sql.two_phase.databases import TABLES, create_tables
from quorate.sql.two_phase.dialects import dialect_of
from quorate.sql.two_phase.errors import DatabaseUnsuitable


def _create(_: Any, editor: Any) -> None:
    connection = editor.connection
    create_outbox(connection)  # with the table of the fence
    create_inbox(connection)
    with contextlib.suppress(DatabaseUnsuitable):  # SQLite, for example, has no atomic commit
        create_tables(dialect_of(connection))


def _drop(_: Any, editor: Any) -> None:
    for table in (fence.TABLE, MESSAGES, SCHEDULED, KEYS, INBOX, *TABLES):
        editor.execute(f"DROP TABLE IF EXISTS {table}")


def _model(name: str, table: str, key: str, length: int, permissions: tuple[str, ...]) -> Any:
    return migrations.CreateModel(
        name=name,
        fields=[(key, models.CharField(max_length=length, primary_key=True, serialize=False))],
        options={
            "db_table": table,
            "default_permissions": permissions,
            "base_manager_name": "objects",
        },
    )


class Migration(migrations.Migration):
    """The fence has no model, so that `flush` and `loaddata` cannot reset its tokens.
    The model `Job` has no table: it gives the admin's pages their permissions."""

    initial = True
    operations = (
        migrations.RunPython(_create, _drop, atomic=False),
        migrations.CreateModel(
            name="Job",
            fields=[("name", models.CharField(max_length=200, primary_key=True, serialize=False))],
            options={
                "managed": False,
                "default_permissions": ("view", "change"),
                "base_manager_name": "objects",
            },
        ),
        migrations.SeparateDatabaseAndState(
            state_operations=[
                _model("DeadMessage", MESSAGES, "id", 36, ("view", "change", "delete")),
                _model("ScheduledMessage", SCHEDULED, "slot", 250, ()),
                _model("InboxEntry", INBOX, "name", 250, ()),
            ]
        ),
    )
