"""Declares the model that the admin's page of jobs uses. This creates no table."""

from django.db import migrations, models


class Migration(migrations.Migration):
    """After migrating, Django creates the model's permissions."""

    dependencies = (("quorate", "0003_coordinator"),)
    operations = (
        migrations.CreateModel(
            name="Job",
            fields=[("name", models.CharField(max_length=200, primary_key=True, serialize=False))],
            options={
                "managed": False,
                "default_permissions": ("view", "change"),
                "base_manager_name": "objects",
            },
        ),
    )
