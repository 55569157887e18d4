"""The model that represents jobs in Django's admin and permissions. It has no table."""

from __future__ import annotations

from typing import Any

from django.db import models


class _NoRows(models.Manager):
    """Keeps commands that read every model, such as `dumpdata`, from querying the missing table."""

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
