"""Creates the table that `quorate.fence` needs."""

from django.db import migrations

from quorate.service.sql.fence import CREATE_TABLE, TABLE


class Migration(migrations.Migration):
    """The table has no model, so that `flush` and `loaddata` cannot reset its tokens."""

    initial = True
    operations = (migrations.RunSQL([CREATE_TABLE], [f"DROP TABLE {TABLE}"]),)
