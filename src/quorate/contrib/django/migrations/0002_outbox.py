"""Creates the tables that `quorate.sql.Outbox` and `quorate.sql.record_once` need."""

from typing import Any

from django.db import migrations

from quorate.service.sql.outbox.inbox import create_inbox
from quorate.service.sql.outbox.outbox import create_outbox
from quorate.service.sql.outbox.schema import INBOX, KEYS, MESSAGES, SCHEDULED


def _create(_: Any, editor: Any) -> None:
    create_outbox(editor.connection)
    create_inbox(editor.connection)


def _drop(_: Any, editor: Any) -> None:
    for table in (MESSAGES, SCHEDULED, KEYS, INBOX):
        editor.execute(f"DROP TABLE IF EXISTS {table}")


class Migration(migrations.Migration):
    """The tables have no models: programs without Django use the same ones."""

    dependencies = (("quorate", "0001_fence"),)
    operations = (migrations.RunPython(_create, _drop, atomic=False),)
