"""Creates the tables that `quorate.Outbox` and `quorate.first_time` need."""

from typing import Any

from django.db import migrations

from quorate.service.sql.outbox.inbox import create_inbox
from quorate.service.sql.outbox.outbox import create_outbox
from quorate.service.sql.outbox.schema import KEYS, MESSAGES, RECEIPTS


def _create(_: Any, editor: Any) -> None:
    create_outbox(editor.connection)
    create_inbox(editor.connection)


def _drop(_: Any, editor: Any) -> None:
    for table in (MESSAGES, KEYS, RECEIPTS):
        editor.execute(f"DROP TABLE {table}")


class Migration(migrations.Migration):
    """The tables have no models: programs without Django use the same ones."""

    dependencies = (("quorate", "0001_fence"),)
    operations = (migrations.RunPython(_create, _drop, atomic=False),)
