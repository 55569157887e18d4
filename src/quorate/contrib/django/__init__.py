"""The Django app. Add `"quorate.contrib.django"` to `INSTALLED_APPS`.

It provides `client`, imports the module `jobs` of each installed app, creates the tables of the
fence, the outbox and the inbox, and adds the command `manage.py quorate_worker`.
"""

from __future__ import annotations

from django.utils.functional import SimpleLazyObject

from quorate.contrib.django.conf import create_client
from quorate.service.client.sync_client import Client

__all__ = ["client"]

client: Client = SimpleLazyObject(create_client)
"""The project's client, as the setting `QUORATE` describes it. It connects on first use."""
