"""The Django app. Add `"quorate.contrib.django"` to `INSTALLED_APPS`.

The app provides `client` and `coordinator`, and imports the `jobs` module of each installed app. It
adds a migration for Quorate's tables, pages in Django's admin, and the commands `manage.py
quorate_worker` and `manage.py quorate`. The app also gives each test of `manage.py test` an empty
store.
"""

from django.utils.functional import SimpleLazyObject

from quorate.client.blocking.client import Client
from quorate.contrib.django.conf import create_client, create_coordinator
lazy from quorate.sql.two_phase.coordinator import Coordinator

__all__ = ["client", "coordinator"]

client: Client = SimpleLazyObject(create_client)
"""The project's client, configured by the `QUORATE` setting. It connects on first use."""

coordinator: Coordinator = SimpleLazyObject(lambda: create_coordinator(client))
"""The coordinator of the project's databases, configured by the `QUORATE_COORDINATOR` setting.
Recovery starts on first use."""
