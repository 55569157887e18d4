"""The models that represent jobs and messages in Django's admin, permissions and `flush`.

None of them returns rows. `flush` empties the tables that have a model, and so gives each
`TransactionTestCase` an empty outbox and inbox.
"""

from typing import Any

from django.db import models

from quorate.sql.outbox.schema import INBOX, MESSAGES, SCHEDULED


class _NoRows(models.Manager):
    """Keeps commands that read every model, such as `dumpdata`, from querying a table."""

    def get_queryset(self) -> Any:
        return super().get_queryset().none()


class Job(models.Model):
    """Provides the permissions `quorate.view_job` and `quorate.change_job`.

    The jobs themselves are in the store: read them with `client.jobs.list()`.
    """

    name = models.CharField(primary_key=True, max_length=200)
    objects = _NoRows()

    class Meta:
        managed = False
        default_permissions = ("view", "change")
        base_manager_name = "objects"

    def __str__(self) -> str:
        return str(self.name)


class DeadMessage(models.Model):
    """Provides `quorate.view_deadmessage`, `change_deadmessage` and `delete_deadmessage`."""

    id = models.CharField(primary_key=True, max_length=36)
    objects = _NoRows()

    class Meta:
        db_table = MESSAGES
        default_permissions = ("view", "change", "delete")
        base_manager_name = "objects"

    def __str__(self) -> str:
        return str(self.id)


class ScheduledMessage(models.Model):
    """Lets `flush` delete the messages that wait for their time."""

    slot = models.CharField(primary_key=True, max_length=250)
    objects = _NoRows()

    class Meta:
        db_table = SCHEDULED
        default_permissions = ()
        base_manager_name = "objects"


class InboxEntry(models.Model):
    """Lets `flush` delete the ids that `record_once` has seen."""

    name = models.CharField(primary_key=True, max_length=250)
    objects = _NoRows()

    class Meta:
        db_table = INBOX
        default_permissions = ()
        base_manager_name = "objects"
