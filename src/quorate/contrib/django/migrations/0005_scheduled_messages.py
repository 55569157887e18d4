"""Upgrades the tables of `quorate.sql.Outbox`, for scheduled messages and headers."""

from typing import Any

from django.db import migrations

from quorate.service.sql.outbox.outbox import create_outbox


def _upgrade(_: Any, editor: Any) -> None:
    create_outbox(editor.connection)


class Migration(migrations.Migration):
    """Going back changes nothing: earlier versions ignore the additions, and no message is lost."""

    dependencies = (("quorate", "0004_job"),)
    operations = (migrations.RunPython(_upgrade, migrations.RunPython.noop, atomic=False),)
