"""Creates the table that `quorate.fence` needs."""

from typing import Any

from django.db import migrations

from quorate.service.sql.fence import TABLE, create_fence


def _create(_: Any, editor: Any) -> None:
    create_fence(editor.connection)


def _drop(_: Any, editor: Any) -> None:
    editor.execute(f"DROP TABLE {TABLE}")


class Migration(migrations.Migration):
    """The table has no model, so that `flush` and `loaddata` cannot reset its tokens."""

    initial = True
    operations = (migrations.RunPython(_create, _drop, atomic=False),)
